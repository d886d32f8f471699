import { t } from '../../i18n/index.ts'
import { isArgoObject, evaluateArgoObject } from './argo/index.ts'
import { NotEvaluatedError, EvaluatorLimitationError } from './argo/not-evaluated.ts'
import { evaluateHelmRelease, isHelmRelease } from './flux/helm-release.ts'
import { evaluateFluxKustomization } from './flux/kustomization.ts'
import { type ClosestFolderObjectFinder, ObjectStore } from './flux/object-store.ts'
import { expandResourceSet, isResourceSet } from './flux/resource-set.ts'
import { isFluxKustomization } from './flux/sources.ts'
import { formatInstallerTaskKey, type InstallerTask, listTaskAndAncestors } from './installer-tasks.ts'
import type { TracedCluster, InstalledContent } from './traced-cluster.ts'
import { evaluateKustomizeHelmChart, isKustomizeHelmChart } from './kustomize/chart-cluster.ts'
import { memoize } from './memoize.ts'
import { OwnerRecords } from './owner-records.ts'
import { metadataNamespacePath, formatObjectTitle, type Repository } from './repository.ts'
import { TaskScheduler } from './task-scheduler.ts'
import {
  formatFileLine,
  setInTracedMap,
  getTracedString,
  type TracedMap,
  type TracedString,
} from './traced.ts'

// Simulates what happens after `kubectl apply`, and collects the virtual clusters that get installed.
//
// An "installer" is an object that installs others. There are three groups:
// - Argo CD Applications and ApplicationSets.
// - Flux Kustomizations and ResourceSets.
// - Releases: a Flux HelmRelease, or a Helm chart that Kustomize renders.
//
// A "task" evaluates one installer on one host cluster. If the result contains more installers, they are
// queued as new tasks, with the first task as their `parent`. For example, a Kustomization creates a
// HelmRelease, which installs a virtual cluster. Both are "owners" of that virtual cluster.

/** Everything that gets installed, directly or indirectly, when some objects are applied. */
export interface ApplyResult {
  readonly installations: readonly ClusterInstallation[]
  /**
   * Identifies the parts of the repository that got installed. A file or chart is identified by its path, and
   * a Flux Kustomization by its `FILE:LINE`.
   */
  readonly installedSourceIds: ReadonlySet<string>
  /** The releases, Applications and Flux Kustomizations that other installers create. */
  readonly nestedInstallers: readonly TracedMap[]
  readonly appliedGroups: readonly AppliedGroup[]
}

/** Objects that are applied together. They are listed on demand, because that may render a chart. */
interface AppliedGroup {
  readonly listObjects: () => readonly TracedMap[]
  readonly hostClusterId: string
  readonly parent: InstallerTask | null
}

/** Records where a virtual cluster is installed, and by which objects. */
export interface ClusterInstallation {
  readonly cluster: TracedCluster
  readonly hostClusterId: string
  /** The nearest owner, which creates the virtual cluster. */
  readonly directInstaller: TracedMap
  /** The outermost owner, which is one of the objects passed to `simulateApply`. */
  readonly rootInstaller: TracedMap
}

/** Where an installer puts what it installs. */
interface Destination {
  readonly hostClusterId: string
  readonly defaultNamespace: TracedString | null
}

/**
 * The ID of the host cluster to which the first objects are applied. If an installer targets another cluster,
 * a space and the address of the target are appended to the ID.
 */
const firstHostClusterId = ''

/** Evaluating an installer counts as much work as this many objects. */
const workPerTask = 10

/**
 * Applies objects to a host cluster, and follows all that they install, with whichever tool.
 * @param findOutsideObject finds objects that the applied objects refer to, but that nothing applies
 * @throws TooMuchWorkError
 */
export function simulateApply(
  objects: readonly TracedMap[],
  repository: Repository,
  findOutsideObject?: ClosestFolderObjectFinder,
): ApplyResult {
  const simulation = new ApplySimulation(repository, findOutsideObject)
  simulation.applyObjects(objects, firstHostClusterId, null)
  simulation.runAllTasks()
  return simulation.getResult()
}

export function isInstallerObject(object: TracedMap): boolean {
  return (
    isArgoObject(object) ||
    isFluxKustomization(object) ||
    isResourceSet(object) ||
    isHelmRelease(object) ||
    isKustomizeHelmChart(object)
  )
}

class ApplySimulation {
  private readonly repository: Repository
  /** Returns the applied objects of one host cluster. The store is created on first use. */
  private readonly getObjectStore: (hostClusterId: string) => ObjectStore
  private readonly scheduler: TaskScheduler
  private readonly ownerRecords: OwnerRecords

  private readonly installations: ClusterInstallation[] = []
  private readonly nestedInstallers: TracedMap[] = []
  private readonly appliedGroups: AppliedGroup[] = []
  /** The paths of the installed files and charts. The `evaluate…` functions get this set, and add to it. */
  private readonly installedPaths = new Set<string>()
  /** The `FILE:LINE` of each Flux Kustomization that has run. */
  private readonly kustomizationFileLines = new Set<string>()

  constructor(repository: Repository, findOutsideObject: ClosestFolderObjectFinder | undefined) {
    this.repository = repository
    this.getObjectStore = memoize((_hostClusterId: string) => new ObjectStore(findOutsideObject))
    this.scheduler = new TaskScheduler(repository, this.getObjectStore)
    this.ownerRecords = new OwnerRecords(this.getObjectStore)
  }

  /**
   * Queues the installers among the objects, and stores the others. `parent` is the task that applies the
   * objects, or null for the first objects.
   */
  applyObjects(objects: readonly TracedMap[], hostClusterId: string, parent: InstallerTask | null): void {
    this.repository.chargeWorkBudget(objects.length)
    this.appliedGroups.push({ listObjects: () => objects, hostClusterId, parent })
    for (const object of objects) {
      if (isInstallerObject(object)) this.queueInstaller({ object, hostClusterId, parent })
      else this.getObjectStore(hostClusterId).add(object)
    }
  }

  private queueInstaller(task: InstallerTask): void {
    const { object, parent } = task
    if (parent) {
      const installsItself = formatInstallerTaskKey(task) === formatInstallerTaskKey(parent)
      if (!installsItself) this.nestedInstallers.push(object)
      this.ownerRecords.recordApplier(task, parent)
    }
    this.scheduler.queueTask(task)
  }

  /** Runs the waiting tasks in batches, until none are left. */
  runAllTasks(): void {
    for (let batch = this.scheduler.takeNextBatch(); batch; batch = this.scheduler.takeNextBatch()) {
      for (const task of batch) this.runTask(task)
    }
  }

  getResult(): ApplyResult {
    return {
      installations: this.installations,
      appliedGroups: this.appliedGroups,
      installedSourceIds: new Set([...this.installedPaths, ...this.kustomizationFileLines]),
      nestedInstallers: this.nestedInstallers,
    }
  }

  private runTask(task: InstallerTask): void {
    const { object, hostClusterId } = task
    this.repository.chargeWorkBudget(workPerTask)
    if (isArgoObject(object)) this.runArgoObject(task)
    else if (isResourceSet(object))
      this.applyObjects(expandResourceSet(object, this.repository), hostClusterId, task)
    else if (isFluxKustomization(object)) this.runFluxKustomization(task)
    else this.runRelease(task)
  }

  private runArgoObject(task: InstallerTask): void {
    // An Application gives one result. An ApplicationSet gives one for each Application that it generates.
    for (const content of evaluateArgoObject(task.object, this.repository, this.installedPaths)) {
      const { application, hostCluster, namespace } = content
      // `hostCluster` is null for the cluster in which Argo CD itself runs.
      const hostClusterId = hostCluster === null ? task.hostClusterId : `${task.hostClusterId} ${hostCluster}`
      // A generated Application gets no task of its own. It joins this task, so that it counts as an owner.
      const taskWithApplication = { ...task, application }
      this.addInstalledContent(taskWithApplication, content, { hostClusterId, defaultNamespace: namespace })
    }
  }

  private runFluxKustomization(task: InstallerTask): void {
    const context = this.createEvaluationContext(task)
    this.kustomizationFileLines.add(formatFileLine(task.object.location))
    // Other Kustomizations may wait for this one with `dependsOn`, and look for it in the store.
    context.store.add(task.object)
    const objects = evaluateFluxKustomization(task.object, context)
    this.applyObjects(objects, findFluxTargetClusterId(task), task)
  }

  /** Evaluates a HelmRelease, or a chart that Kustomize renders. */
  private runRelease(task: InstallerTask): void {
    const { object } = task
    const context = this.createEvaluationContext(task)
    const defaultNamespace =
      getTracedString(object, ['spec', 'targetNamespace']) ?? getTracedString(object, metadataNamespacePath)
    try {
      const content = isHelmRelease(object)
        ? evaluateHelmRelease(object, context)
        : evaluateKustomizeHelmChart(object, context)
      this.addInstalledContent(task, content, {
        hostClusterId: findFluxTargetClusterId(task),
        defaultNamespace,
      })
    } catch (error) {
      if (!(error instanceof NotEvaluatedError)) throw error
      this.repository.reportGap({
        ...object.location,
        reason: t`${formatObjectTitle(object)} is not fully evaluated. ${error.message}`,
        isOurLimitation: error instanceof EvaluatorLimitationError,
      })
    }
  }

  private createEvaluationContext({ hostClusterId }: InstallerTask) {
    return {
      repository: this.repository,
      installedPaths: this.installedPaths,
      store: this.getObjectStore(hostClusterId),
    }
  }

  /** Records the virtual clusters that a task has installed, and applies its other objects. */
  private addInstalledContent(
    task: InstallerTask,
    content: InstalledContent,
    { hostClusterId, defaultNamespace }: Destination,
  ): void {
    const rootTask = listTaskAndAncestors(task).at(-1) ?? task
    for (const cluster of content.clusters) {
      this.installations.push({
        cluster: this.ownerRecords.withOwners(cluster, task),
        hostClusterId,
        directInstaller: task.object,
        rootInstaller: rootTask.object,
      })
    }
    const addNamespace = (object: TracedMap): TracedMap => applyDefaultNamespace(object, defaultNamespace)
    this.applyObjects(content.objects.map(addNamespace), hostClusterId, task)
    const listObjects = (): readonly TracedMap[] => content.renderFoundations?.().map(addNamespace) ?? []
    this.appliedGroups.push({ listObjects, hostClusterId, parent: task })
  }
}

/**
 * With a kubeConfig, Flux installs into another cluster, which we identify by the namespace and name of that
 * Secret.
 */
function findFluxTargetClusterId({ object, hostClusterId }: InstallerTask): string {
  const secretName = getTracedString(object, ['spec', 'kubeConfig', 'secretRef', 'name'])?.value
  if (secretName === undefined) return hostClusterId
  const namespace = getTracedString(object, metadataNamespacePath)?.value
  return `${hostClusterId} ${namespace}/${secretName}`
}

/**
 * Gives an object without a namespace that of its release, as Argo CD and Helm do. Applications are left
 * alone, because we assume that they all are in the namespace of Argo CD.
 */
function applyDefaultNamespace(object: TracedMap, namespace: TracedString | null): TracedMap {
  if (!namespace || isArgoObject(object)) return object
  const ownNamespace = getTracedString(object, metadataNamespacePath)
  return ownNamespace ? object : setInTracedMap(object, metadataNamespacePath, namespace)
}
