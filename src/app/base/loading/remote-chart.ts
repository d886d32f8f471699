import {
  type Catalog,
  type Chart,
  computeEffectiveValues,
  type JsonObject,
  type HelmRejection,
  type RenderInput,
  type RenderResult,
} from '../../../core/index.ts'
import { holdExportsDuringLoad } from '../../../ui/pending-loads.ts'

// Makes a chart that renders in a worker look like any other `Chart`. The methods of a `Chart` must answer at
// once, but a worker answers later. So the methods answer from a cache, which the worker fills.

/** What the worker needs to render the chart once. */
export interface RenderJob extends Omit<RenderInput, 'values'> {
  /** Jobs with the same input have the same key. */
  readonly key: string
  readonly overrides: JsonObject
}

/** What the chart makes of some values. */
export interface Rendering {
  /** The violations of the chart's schema. */
  readonly rejections: readonly HelmRejection[]
  /** The manifests or a template error; null if the schema rejects the values. */
  readonly result: RenderResult | null
}

type RenderInWorker = (job: RenderJob) => Promise<Rendering>

/** This is enough to undo many steps quickly without rendering again. */
const maxCachedRenderings = 30

/** The result that is shown until the chart has rendered once. */
const emptyResult: RenderResult = { ok: true, manifests: [] }

/** Keeps the latest renderings of one chart. When the cache is full, the oldest rendering is dropped. */
class RenderingCache {
  lastSuccessfulResult: RenderResult = emptyResult
  readonly #entriesByJobKey = new Map<string, { overridesJson: string; rendering: Rendering }>()

  get(jobKey: string): Rendering | undefined {
    return this.#entriesByJobKey.get(jobKey)?.rendering
  }

  findLatestWithOverrides(overrides: JsonObject): Rendering | undefined {
    const overridesJson = JSON.stringify(overrides)
    return [...this.#entriesByJobKey.values()].findLast((entry) => entry.overridesJson === overridesJson)
      ?.rendering
  }

  add(job: RenderJob, rendering: Rendering): void {
    const [oldestKey] = this.#entriesByJobKey.keys()
    const isFull = this.#entriesByJobKey.size >= maxCachedRenderings
    if (isFull && oldestKey !== undefined) this.#entriesByJobKey.delete(oldestKey)
    this.#entriesByJobKey.set(job.key, { overridesJson: JSON.stringify(job.overrides), rendering })
    if (rendering.result?.ok) this.lastSuccessfulResult = rendering.result
  }
}

/**
 * Returns the chart. If its `render` finds no cached result, it asks the worker, and returns the last
 * successful result in the meantime. `onRendered` is called when the worker has answered.
 */
export function createRemoteChart(
  catalog: Catalog,
  renderInWorker: RenderInWorker,
  onRendered: () => void,
): Chart {
  const cache = new RenderingCache()
  const queueJob = createJobQueue(renderInWorker, cache, onRendered)

  // A caller first turns its overrides into effective values with `mergeWithDefaults`. It then passes these
  // values to `validate` and `render`. The cache and the worker want the overrides back, because they are
  // much shorter.
  const overridesByValues = new WeakMap<JsonObject, JsonObject>()
  // Values from another source serve as their own overrides.
  const findOverrides = (values: JsonObject): JsonObject => overridesByValues.get(values) ?? values

  return {
    mergeWithDefaults(overrides) {
      const values = computeEffectiveValues(catalog.defaults, overrides)
      overridesByValues.set(values, overrides)
      return values
    },
    validate(values) {
      // The release does not affect schema errors, so any rendering of these values will do.
      return cache.findLatestWithOverrides(findOverrides(values))?.rejections ?? []
    },
    render({ values, release, kubeVersion }) {
      const overrides = findOverrides(values)
      const key = `${JSON.stringify(overrides)} ${JSON.stringify([release, kubeVersion])}`
      const rendering = cache.get(key)
      if (!rendering) queueJob({ key, overrides, release, kubeVersion })
      return rendering?.result ?? cache.lastSuccessfulResult
    },
    // Other charts run their templates once in advance, to be faster later. These templates run in the
    // worker, so there are no such steps.
    warmUpInSteps: () => [],
  }
}

/**
 * Returns a function that has the worker render a job, and caches the result. Of the jobs that arrive while
 * the worker is busy, only the latest is sent afterwards.
 */
function createJobQueue(
  renderInWorker: RenderInWorker,
  cache: RenderingCache,
  onRendered: () => void,
): (job: RenderJob) => void {
  let runningJob: RenderJob | null = null
  let waitingJob: RenderJob | null = null

  function queueJob(job: RenderJob): void {
    if (runningJob === null) {
      runningJob = job
      void holdExportsDuringLoad(renderInWorker(job).then((rendering) => finishJob(job, rendering)))
    } else if (runningJob.key !== job.key) {
      waitingJob = job
    }
  }
  function finishJob(job: RenderJob, rendering: Rendering): void {
    cache.add(job, rendering)
    const nextJob = waitingJob
    runningJob = null
    waitingJob = null
    if (nextJob && !cache.get(nextJob.key)) queueJob(nextJob)
    onRendered()
  }
  return queueJob
}
