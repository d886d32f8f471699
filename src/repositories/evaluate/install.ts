import { t } from '../../i18n/index.ts'
import { isArgoObject, syncApplications } from './argo/index.ts'
import { NotEvaluatedError, EvaluatorLimitationError } from './argo/not-evaluated.ts'
import { installHelmRelease, isHelmRelease } from './flux/helm-release.ts'
import { applyKustomization, scoreUnmetNeeds } from './flux/kustomization.ts'
import { type FallbackObjectFinder, ObjectStore } from './flux/object-store.ts'
import { findFluxSources } from './flux/referred-sources.ts'
import { expandResourceSet, isResourceSet } from './flux/resource-set.ts'
import { isFluxKustomization } from './flux/sources.ts'
import type { AppliedObject, TracedCluster, InstalledContent } from './traced-cluster.ts'
import { installRenderedChart, isRenderedChart } from './kustomize/chart-cluster.ts'
import { memoize } from './memoize.ts'
import { listOwnerLinks, addClusterOwners } from './ownership.ts'
import { metadataNamePath, metadataNamespacePath, formatObjectTitle, type Repository } from './repository.ts'
import { toObjectFields } from './traced-fields.ts'
import {
  formatFileLine,
  setInTracedMap,
  getStringOrEmpty,
  getTracedString,
  type TracedMap,
  type TracedString,
} from './traced.ts'

// Simulates what happens after `kubectl apply`. An "installer" is an object that installs other objects: an
// Argo CD Application or ApplicationSet, a Flux Kustomization, ResourceSet or HelmRelease, or a chart that
// Kustomize renders. We run each installer, queue the installers that it creates, and collect the virtual
// clusters on the way. Objects are "traced": the `at` of each is its file and line. `repository.spend` counts
// work, and throws once a repository has caused too much.

/** Everything that gets installed, directly or indirectly, when some objects are applied. */
export interface AppliedObjects {
  readonly clusters: readonly ClusterInstallation[]
  /**
   * The paths of the installed files and charts, and the file and line of each applied Flux Kustomization.
   */
  readonly paths: ReadonlySet<string>
  /** The releases, Applications and Flux Kustomizations that other objects install. */
  readonly children: readonly TracedMap[]
}

/** Records where a virtual cluster is installed, and by which objects. */
export interface ClusterInstallation {
  readonly cluster: TracedCluster
  /** Identifies its host cluster. It is empty for the cluster to which the first objects are applied. */
  readonly host: string
  /** The object that installs it directly. */
  readonly installedBy: TracedMap
  /** The object passed to `simulateApply` that leads to it. */
  readonly origin: TracedMap
}

/** An installer that is waiting to run, or has run. */
interface InstallTask {
  readonly object: TracedMap
  /**
   * Identifies the host cluster that has the object. It is empty for the cluster to which the first objects
   * are applied.
   */
  readonly host: string
  readonly parent: InstallTask | null
  /** The Application through which an ApplicationSet installs. */
  readonly application?: TracedMap
}

export const isInstallerObject = (object: TracedMap): boolean =>
  isArgoObject(object) ||
  isFluxKustomization(object) ||
  isResourceSet(object) ||
  isHelmRelease(object) ||
  isRenderedChart(object)

/**
 * Applies objects to a host cluster, and follows all that they install, with whichever tool.
 * @throws TooMuchWorkError
 */
export function simulateApply(
  objects: readonly TracedMap[],
  repository: Repository,
  fallback?: FallbackObjectFinder,
): AppliedObjects {
  const installer = new Installer(repository, fallback)
  installer.add(objects, firstHost, null)
  installer.runAll()
  const { clusters, paths, children, namespaces } = installer
  const addNamespaceObject = ({ cluster, ...rest }: ClusterInstallation): ClusterInstallation => ({
    ...rest,
    cluster: { ...cluster, namespaceObject: namespaces.get(`${rest.host}/${cluster.namespace?.value}`) },
  })
  return { clusters: clusters.map(addNamespaceObject), paths, children }
}

/**
 * How often the same object may occur among its own ancestors. A chart of Applications may be used on several
 * levels, but one that installs itself under new names would never end.
 */
const maxRepetitions = 3

/**
 * The `host` of the cluster to which the first objects are applied. Each further cluster appends its address.
 */
const firstHost = ''

/** Running an installer counts as much work as this many objects. */
const workPerTask = 10

class Installer implements AppliedObjects {
  readonly clusters: ClusterInstallation[] = []
  readonly paths = new Set<string>()
  readonly children: TracedMap[] = []
  /** The Namespace objects, by `HOST/NAME`. */
  readonly namespaces = new Map<string, TracedCluster['namespaceObject']>()
  private readonly repository: Repository
  private readonly getStore: (host: string) => ObjectStore
  private readonly finishedKeys = new Set<string>()
  /** For the key of each task, all objects that apply it. Only one of them becomes its parent. */
  private readonly appliers = new Map<string, TracedMap[]>()
  /** Releases come last, because any other object may provide their values. */
  private readonly queues = {
    applications: new Map<string, InstallTask>(),
    kustomizations: new Map<string, InstallTask>(),
    releases: new Map<string, InstallTask>(),
  }

  constructor(repository: Repository, fallback: FallbackObjectFinder | undefined) {
    this.repository = repository
    this.getStore = memoize(() => new ObjectStore(fallback))
  }

  /**
   * Queues the objects that install something, and stores the others. If an object is queued twice, the later
   * one wins.
   */
  add(objects: readonly TracedMap[], host: string, parent: InstallTask | null): void {
    this.repository.chargeWorkBudget(objects.length)
    for (const object of objects) {
      if (!isInstallerObject(object)) {
        this.storeObject(object, host, parent)
        continue
      }
      const task = { object, host, parent }
      const key = formatTaskKey(task)
      if (parent && key !== formatTaskKey(parent)) this.children.push(object)
      if (parent) this.addApplier(key, parent)
      if (this.finishedKeys.has(key) || this.isEndless(task)) continue
      this.chooseQueue(object).set(key, task)
    }
  }

  /** Runs the waiting tasks in batches, until none are left. */
  runAll(): void {
    for (let queue = this.findNextQueue(); queue; queue = this.findNextQueue()) {
      const waitingTasks = [...queue.values()]
      const batch = queue === this.queues.kustomizations ? this.pickReadyTasks(waitingTasks) : waitingTasks
      for (const task of batch) {
        queue.delete(formatTaskKey(task))
        this.finishedKeys.add(formatTaskKey(task))
      }
      for (const task of batch) this.run(task)
    }
  }

  private findNextQueue(): Map<string, InstallTask> | undefined {
    return Object.values(this.queues).find(({ size }) => size > 0)
  }

  private chooseQueue(object: TracedMap): Map<string, InstallTask> {
    if (isArgoObject(object)) return this.queues.applications
    if (isFluxKustomization(object) || isResourceSet(object)) return this.queues.kustomizations
    return this.queues.releases
  }

  /** Keeps an object that installs nothing, such as a ConfigMap, for the installers that refer to it. */
  private storeObject(object: TracedMap, host: string, parent: InstallTask | null): void {
    this.getStore(host).add(object)
    if (!parent || getStringOrEmpty(object, ['kind']) !== 'Namespace') return
    const [owner] = listOwnerLinks(listOwners(parent))
    if (owner)
      this.namespaces.set(`${host}/${getStringOrEmpty(object, metadataNamePath)}`, {
        fields: toObjectFields(object),
        owner,
      })
  }

  /**
   * Picks the Flux Kustomizations with the fewest unmet needs. They run first, because they may create
   * variables that the others need.
   */
  private pickReadyTasks(tasks: readonly InstallTask[]): readonly InstallTask[] {
    this.repository.chargeWorkBudget(tasks.length)
    const needs = tasks.map(({ object, host }) => scoreUnmetNeeds(object, this.getStore(host)))
    const fewestNeeds = needs.reduce((a, b) => Math.min(a, b))
    return tasks.filter((_, index) => needs[index] === fewestNeeds)
  }

  private run(task: InstallTask): void {
    const { repository, paths } = this
    const { object, host } = task
    repository.chargeWorkBudget(workPerTask)
    if (isArgoObject(object)) {
      // `server` is null for the cluster in which Argo CD itself runs.
      for (const { server, namespace, application, ...content } of syncApplications(
        object,
        repository,
        paths,
      ))
        this.addInstalledContent(
          { ...task, application },
          content,
          server === null ? host : `${host} ${server}`,
          namespace,
        )
      return
    }
    if (isResourceSet(object)) {
      this.add(expandResourceSet(object, repository), host, task)
      return
    }
    // With a kubeConfig, Flux installs into another cluster.
    const kubeConfigSecret = getTracedString(object, ['spec', 'kubeConfig', 'secretRef', 'name'])?.value
    const targetHost =
      kubeConfigSecret === undefined
        ? host
        : `${host} ${getTracedString(object, metadataNamespacePath)?.value}/${kubeConfigSecret}`
    const site = { repository, installedPaths: paths, store: this.getStore(host) }
    if (isFluxKustomization(object)) {
      paths.add(formatFileLine(object.location))
      site.store.add(object)
      this.add(applyKustomization(object, site), targetHost, task)
      return
    }
    try {
      const content = isHelmRelease(object)
        ? installHelmRelease(object, site)
        : installRenderedChart(object, site)
      this.addInstalledContent(
        task,
        content,
        targetHost,
        getTracedString(object, ['spec', 'targetNamespace']) ??
          getTracedString(object, metadataNamespacePath),
      )
    } catch (error) {
      if (!(error instanceof NotEvaluatedError)) throw error
      repository.reportGap({
        ...object.location,
        reason: t`${formatObjectTitle(object)} is not fully evaluated. ${error.message}`,
        isOurLimitation: error instanceof EvaluatorLimitationError,
      })
    }
  }

  /** Records the virtual clusters that a task has installed, and applies its other objects. */
  private addInstalledContent(
    task: InstallTask,
    { clusters, objects }: InstalledContent,
    host: string,
    namespace: TracedString | null,
  ): void {
    const ancestry = listAncestry(task)
    for (const cluster of clusters)
      this.clusters.push({
        cluster: {
          ...addClusterOwners(cluster, listOwners(task)),
          tracedOwnerObjects: this.listApplied(task),
        },
        host,
        installedBy: task.object,
        origin: ancestry.at(-1) ?? task.object,
      })
    this.add(
      objects.map((object) => applyDefaultNamespace(object, namespace)),
      host,
      task,
    )
  }

  private addApplier(key: string, { object, application = object }: InstallTask): void {
    const appliers = this.appliers.get(key) ?? []
    appliers.push(application)
    this.appliers.set(key, appliers)
  }

  /**
   * Lists the objects that lead to a task, the nearest first, each with the Flux sources that it refers to.
   */
  private listApplied(task: InstallTask): readonly AppliedObject[] {
    const { object, application = object, host, parent } = task
    const sources = findFluxSources(object, this.getStore(host))
    return [
      ...(application === object ? [] : [{ object: application, sources: [] }]),
      { object, sources, directOwners: this.appliers.get(formatTaskKey(task)) },
      ...(parent ? this.listApplied(parent) : []),
    ]
  }

  /** Checks whether an object keeps installing itself, and reports it if so. */
  private isEndless({ object, parent }: InstallTask): boolean {
    const place = formatFileLine(object.location)
    const ancestors = parent ? listAncestry(parent) : []
    this.repository.chargeWorkBudget(ancestors.length)
    if (ancestors.filter(({ location }) => formatFileLine(location) === place).length < maxRepetitions)
      return false
    const kind = getStringOrEmpty(object, ['kind'])
    this.repository.reportGap({
      ...object.location,
      reason: t`This ${kind} keeps installing itself under new names. It is not followed further.`,
    })
    return true
  }
}

/**
 * Identifies a task. Position and name are both needed: one file can create several objects, and several
 * files can use the same name. The namespace is ignored for Argo CD, which keeps its Applications in one.
 */
const formatTaskKey = ({ object, host }: InstallTask): string =>
  [
    host,
    formatFileLine(object.location),
    isArgoObject(object) ? '' : getTracedString(object, metadataNamespacePath)?.value,
    formatObjectTitle(object),
  ].join('\n')

/** Lists the object of a task, followed by those of its ancestors, the nearest first. */
function listAncestry(task: InstallTask): readonly TracedMap[] {
  const objects = []
  for (let current: InstallTask | null = task; current; current = current.parent) objects.push(current.object)
  return objects
}

/** Like `listAncestry`, but also includes the Application that each ApplicationSet generates. */
const listOwners = ({ object, application = object, parent }: InstallTask): readonly TracedMap[] => [
  ...new Set([application, object]),
  ...(parent ? listOwners(parent) : []),
]

/** Gives an object without a namespace that of its release, as Argo CD and Helm do. */
const applyDefaultNamespace = (object: TracedMap, namespace: TracedString | null): TracedMap =>
  namespace && !isArgoObject(object) && !getTracedString(object, metadataNamespacePath)
    ? setInTracedMap(object, metadataNamespacePath, namespace)
    : object
