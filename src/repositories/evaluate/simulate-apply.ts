import { t } from '../../i18n/index.ts'
import { isArgoObject, evaluateArgoObject } from './argo/index.ts'
import { NotEvaluatedError, EvaluatorLimitationError } from './argo/not-evaluated.ts'
import { evaluateHelmRelease, isHelmRelease } from './flux/helm-release.ts'
import { evaluateFluxKustomization, scoreMissingPrerequisites } from './flux/kustomization.ts'
import { type ClosestFolderObjectFinder, ObjectStore } from './flux/object-store.ts'
import { listFluxSourceChain } from './flux/referred-sources.ts'
import { expandResourceSet, isResourceSet } from './flux/resource-set.ts'
import { isFluxKustomization } from './flux/sources.ts'
import {
  findGeneratedApplication,
  formatInstallerTaskKey,
  type InstallerTask,
  listTaskAndAncestors,
  listTaskOwnerObjects,
} from './installer-tasks.ts'
import type { AppliedObject, TracedCluster, InstalledContent } from './traced-cluster.ts'
import { evaluateChartPlaceholder, isChartPlaceholder } from './kustomize/chart-cluster.ts'
import { memoize } from './memoize.ts'
import { describeGitOpsOwners, addClusterOwners } from './ownership.ts'
import { metadataNamePath, metadataNamespacePath, formatObjectTitle, type Repository } from './repository.ts'
import { createTracedFieldReader } from './traced-fields.ts'
import {
  formatFileLine,
  setInTracedMap,
  getStringOrEmpty,
  getTracedString,
  type TracedMap,
  type TracedString,
} from './traced.ts'

// Simulates what happens after `kubectl apply`, and collects the virtual clusters that get installed.
//
// An "installer" is an object that installs others. There are three groups, each with its own queue:
// - Argo CD Applications and ApplicationSets.
// - Flux Kustomizations and ResourceSets.
// - Releases: a Flux HelmRelease, or a Helm chart that Kustomize renders.
//
// A "task" evaluates one installer on one host cluster. If the result contains more installers, they are
// queued as new tasks, with the first task as their `parent`. For example, a Kustomization creates a
// HelmRelease, which installs a virtual cluster. Both are "owners" of that virtual cluster.
//
// An ApplicationSet installs through Applications that it generates. These get no tasks of their own.
// Instead, the task records the current Application in `application`, so that it counts as an owner too.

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
}

/** Records where a virtual cluster is installed, and by which objects. */
export interface ClusterInstallation {
  readonly cluster: TracedCluster
  readonly hostClusterId: string
  /** The installer that creates the virtual cluster. */
  readonly directInstaller: TracedMap
  /** The outermost owner, which is one of the objects passed to `simulateApply`. */
  readonly rootInstaller: TracedMap
}

/** Where an installer puts what it installs. */
interface Destination {
  readonly hostClusterId: string
  readonly defaultNamespace: TracedString | null
}

/** The waiting tasks, by their key. */
type TaskQueue = Map<string, InstallerTask>

/**
 * The ID of the host cluster to which the first objects are applied. If an installer targets another cluster,
 * a space and the address of the target are appended to the ID.
 */
const firstHostClusterId = ''

/**
 * How often the same object may occur among its own ancestors. A chart of Applications may be used on several
 * levels, but one that installs itself under new names would never end.
 */
const maxRepetitions = 3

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
    isChartPlaceholder(object)
  )
}

class ApplySimulation {
  private readonly repository: Repository
  /** Returns the applied objects of one host cluster. The store is created on first use. */
  private readonly getObjectStore: (hostClusterId: string) => ObjectStore

  private readonly argoQueue: TaskQueue = new Map()
  private readonly kustomizationQueue: TaskQueue = new Map()
  private readonly releaseQueue: TaskQueue = new Map()
  private readonly startedTaskKeys = new Set<string>()

  private readonly installations: ClusterInstallation[] = []
  private readonly installedSourceIds = new Set<string>()
  private readonly nestedInstallers: TracedMap[] = []
  private readonly namespaceByHostAndName = new Map<string, TracedCluster['namespaceObject']>()
  /**
   * The installers that create the installer of a task. There are several if, for example, two Kustomizations
   * apply the same folder.
   */
  private readonly directOwnersByTaskKey = new Map<string, TracedMap[]>()

  constructor(repository: Repository, findOutsideObject: ClosestFolderObjectFinder | undefined) {
    this.repository = repository
    this.getObjectStore = memoize(() => new ObjectStore(findOutsideObject))
  }

  /** Queues the objects that install something, and stores the others. */
  applyObjects(objects: readonly TracedMap[], hostClusterId: string, parent: InstallerTask | null): void {
    this.repository.chargeWorkBudget(objects.length)
    for (const object of objects) {
      if (isInstallerObject(object)) {
        this.queueTask({ object, hostClusterId, parent })
      } else {
        // Installers may refer to such an object, for example to a ConfigMap with values.
        this.getObjectStore(hostClusterId).add(object)
        this.recordIfGitOpsNamespace(object, hostClusterId, parent)
      }
    }
  }

  /** Runs the waiting tasks in batches, until none are left. */
  runAllTasks(): void {
    for (let queue = this.findNextQueue(); queue; queue = this.findNextQueue()) {
      const waitingTasks = [...queue.values()]
      const batch =
        queue === this.kustomizationQueue ? this.pickLeastBlockedTasks(waitingTasks) : waitingTasks
      for (const taskKey of batch.map(formatInstallerTaskKey)) {
        queue.delete(taskKey)
        this.startedTaskKeys.add(taskKey)
      }
      for (const task of batch) {
        this.runTask(task)
      }
    }
  }

  getResult(): ApplyResult {
    const installations = this.installations.map((installation) => {
      const { cluster, hostClusterId } = installation
      const namespaceObject = this.namespaceByHostAndName.get(`${hostClusterId}/${cluster.namespace?.value}`)
      return { ...installation, cluster: { ...cluster, namespaceObject } }
    })
    return {
      installations,
      installedSourceIds: this.installedSourceIds,
      nestedInstallers: this.nestedInstallers,
    }
  }

  /** Queues a task, unless it has already started. If the same task is queued twice, the later one wins. */
  private queueTask(task: InstallerTask): void {
    const { object, parent } = task
    const taskKey = formatInstallerTaskKey(task)
    if (parent) this.recordNestedInstaller(object, taskKey, parent)
    if (this.startedTaskKeys.has(taskKey)) return
    if (countRepetitions(task, this.repository) < maxRepetitions) this.chooseQueue(object).set(taskKey, task)
    else reportEndlessInstaller(object, this.repository)
  }

  /** Records an installer that the task `parent` has created, and its direct owner. */
  private recordNestedInstaller(installer: TracedMap, taskKey: string, parent: InstallerTask): void {
    const installsItself = taskKey === formatInstallerTaskKey(parent)
    if (!installsItself) this.nestedInstallers.push(installer)
    const directOwner = parent.application ?? parent.object
    const directOwners = this.directOwnersByTaskKey.get(taskKey) ?? []
    directOwners.push(directOwner)
    this.directOwnersByTaskKey.set(taskKey, directOwners)
  }

  /**
   * Records a Namespace that a GitOps tool installs, so that the virtual clusters in it can name its owner.
   */
  private recordIfGitOpsNamespace(
    object: TracedMap,
    hostClusterId: string,
    parent: InstallerTask | null,
  ): void {
    if (!parent || getStringOrEmpty(object, ['kind']) !== 'Namespace') return
    const [owner] = describeGitOpsOwners(listTaskOwnerObjects(parent))
    if (!owner) return
    const name = getStringOrEmpty(object, metadataNamePath)
    this.namespaceByHostAndName.set(`${hostClusterId}/${name}`, {
      fields: createTracedFieldReader(object),
      owner,
    })
  }

  private chooseQueue(object: TracedMap): TaskQueue {
    if (isArgoObject(object)) return this.argoQueue
    if (isFluxKustomization(object) || isResourceSet(object)) return this.kustomizationQueue
    return this.releaseQueue
  }

  /** Releases come last, because any other object may provide their values. */
  private findNextQueue(): TaskQueue | undefined {
    return [this.argoQueue, this.kustomizationQueue, this.releaseQueue].find(({ size }) => size > 0)
  }

  /**
   * Picks the Flux Kustomizations with the fewest unmet needs. They run first, because they may create
   * variables that the others need.
   */
  private pickLeastBlockedTasks(tasks: readonly InstallerTask[]): readonly InstallerTask[] {
    this.repository.chargeWorkBudget(tasks.length)
    const scoredTasks = tasks.map((task) => ({
      task,
      score: scoreMissingPrerequisites(task.object, this.getObjectStore(task.hostClusterId)),
    }))
    const lowestScore = scoredTasks.reduce((lowest, { score }) => Math.min(lowest, score), Infinity)
    return scoredTasks.filter(({ score }) => score === lowestScore).map(({ task }) => task)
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
    // The result has one item for each Application. The call also adds the paths that it installs to
    // `installedSourceIds`.
    for (const content of evaluateArgoObject(task.object, this.repository, this.installedSourceIds)) {
      const { application, hostCluster, namespace } = content
      // `hostCluster` is null for the cluster in which Argo CD itself runs.
      const hostClusterId = hostCluster === null ? task.hostClusterId : `${task.hostClusterId} ${hostCluster}`
      this.addInstalledContent({ ...task, application }, content, {
        hostClusterId,
        defaultNamespace: namespace,
      })
    }
  }

  private runFluxKustomization(task: InstallerTask): void {
    const context = this.createEvaluationContext(task)
    this.installedSourceIds.add(formatFileLine(task.object.location))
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
        : evaluateChartPlaceholder(object, context)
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
      // The evaluators add the path of each file or chart that they install to this set.
      installedPaths: this.installedSourceIds,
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
      const clusterWithOwners = addClusterOwners(cluster, listTaskOwnerObjects(task))
      this.installations.push({
        cluster: { ...clusterWithOwners, tracedOwnerObjects: this.listOwnersWithFluxSources(task) },
        hostClusterId,
        directInstaller: task.object,
        rootInstaller: rootTask.object,
      })
    }
    const objects = content.objects.map((object) => applyDefaultNamespace(object, defaultNamespace))
    this.applyObjects(objects, hostClusterId, task)
  }

  /**
   * Lists the owners of what a task installs, the nearest first. Each comes with the Flux sources that it
   * refers to, such as a GitRepository.
   */
  private listOwnersWithFluxSources(task: InstallerTask): readonly AppliedObject[] {
    const owners: AppliedObject[] = []
    for (const ancestor of listTaskAndAncestors(task)) {
      const application = findGeneratedApplication(ancestor)
      if (application) owners.push({ object: application, sources: [] })
      owners.push({
        object: ancestor.object,
        sources: listFluxSourceChain(ancestor.object, this.getObjectStore(ancestor.hostClusterId)),
        directOwners: this.directOwnersByTaskKey.get(formatInstallerTaskKey(ancestor)),
      })
    }
    return owners
  }
}

/** Counts the ancestors of a task whose object comes from the same line as its own. */
function countRepetitions({ object, parent }: InstallerTask, repository: Repository): number {
  const ancestors = listTaskAndAncestors(parent)
  repository.chargeWorkBudget(ancestors.length)
  const fileLine = formatFileLine(object.location)
  return ancestors.filter((ancestor) => formatFileLine(ancestor.object.location) === fileLine).length
}

function reportEndlessInstaller(object: TracedMap, repository: Repository): void {
  const kind = getStringOrEmpty(object, ['kind'])
  repository.reportGap({
    ...object.location,
    reason: t`This ${kind} keeps installing itself under new names. It is not followed further.`,
  })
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
