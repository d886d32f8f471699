import { t } from '../../i18n/index.ts'
import { isArgoObject } from './argo/index.ts'
import { scoreMissingPrerequisites } from './flux/kustomization.ts'
import type { ObjectStore } from './flux/object-store.ts'
import { isResourceSet } from './flux/resource-set.ts'
import { isFluxKustomization } from './flux/sources.ts'
import { formatInstallerTaskKey, type InstallerTask, listTaskAndAncestors } from './installer-tasks.ts'
import type { Repository } from './repository.ts'
import { formatFileLine, getStringOrEmpty, type TracedMap } from './traced.ts'

// Decides in which order the simulation of `kubectl apply` runs its tasks. A task evaluates one object that
// installs others. The ancestors of a task are the tasks that have led to the creation of its object.
//
// There are three queues. A queue is served only while all earlier queues are empty:
// 1. Argo CD Applications and ApplicationSets.
// 2. Flux Kustomizations and ResourceSets.
// 3. Releases: Flux HelmReleases, and Helm charts that Kustomize renders. They come last, because any other
//    object may provide their values.

/** The waiting tasks, by their key. */
type TaskQueue = Map<string, InstallerTask>

/**
 * How often the same object may occur among its own ancestors. A chart of Applications may be used on several
 * levels, but one that installs itself under new names would never end.
 */
const maxRepetitions = 3

export class TaskScheduler {
  private readonly repository: Repository
  /** Returns the objects that have been applied to one host cluster so far. */
  private readonly getObjectStore: (hostClusterId: string) => ObjectStore

  private readonly argoQueue: TaskQueue = new Map()
  private readonly kustomizationQueue: TaskQueue = new Map()
  private readonly releaseQueue: TaskQueue = new Map()
  private readonly startedTaskKeys = new Set<string>()

  constructor(repository: Repository, getObjectStore: (hostClusterId: string) => ObjectStore) {
    this.repository = repository
    this.getObjectStore = getObjectStore
  }

  /** Queues a task, unless it has already started. If the same task is queued twice, the later one wins. */
  queueTask(task: InstallerTask): void {
    const taskKey = formatInstallerTaskKey(task)
    if (this.startedTaskKeys.has(taskKey)) return
    const repetitions = this.countRepetitions(task)
    if (repetitions < maxRepetitions) this.chooseQueue(task.object).set(taskKey, task)
    else this.reportEndlessInstaller(task.object)
  }

  /** Counts the ancestors of a task whose object comes from the same line as the task's own object. */
  private countRepetitions({ object, parent }: InstallerTask): number {
    const ancestors = listTaskAndAncestors(parent)
    this.repository.chargeWorkBudget(ancestors.length)
    const fileLine = formatFileLine(object.location)
    return ancestors.filter((ancestor) => formatFileLine(ancestor.object.location) === fileLine).length
  }

  private chooseQueue(object: TracedMap): TaskQueue {
    if (isArgoObject(object)) return this.argoQueue
    if (isFluxKustomization(object) || isResourceSet(object)) return this.kustomizationQueue
    return this.releaseQueue
  }

  private reportEndlessInstaller(object: TracedMap): void {
    const kind = getStringOrEmpty(object, ['kind'])
    this.repository.reportGap({
      ...object.location,
      reason: t`This ${kind} keeps installing itself under new names. It is not followed further.`,
    })
  }

  /** Takes the tasks that should run next out of their queue. Returns null if no task is waiting. */
  takeNextBatch(): readonly InstallerTask[] | null {
    const queue = [this.argoQueue, this.kustomizationQueue, this.releaseQueue].find(({ size }) => size > 0)
    if (!queue) return null
    const waitingTasks = [...queue.values()]
    const batch = queue === this.kustomizationQueue ? this.pickLeastBlockedTasks(waitingTasks) : waitingTasks
    for (const taskKey of batch.map(formatInstallerTaskKey)) {
      queue.delete(taskKey)
      this.startedTaskKeys.add(taskKey)
    }
    return batch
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
}
