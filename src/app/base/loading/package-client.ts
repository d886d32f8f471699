import type { TraceInput, TraceProgress } from '../../../core/chart/origins/index.ts'
import {
  type Catalog,
  type Chart,
  coalesceValues,
  type JsonObject,
  type HelmRejection,
  type RenderInput,
  type RenderResult,
  type LoadedChart,
} from '../../../core/index.ts'
import type { PackedFile } from '../../../core/chart/package/open-package.ts'
import { getLanguageId, t, type LanguageId } from '../../../i18n/index.ts'
import { trackLoad } from '../../../ui/pending-loads.ts'
import { type WorkerConnector, WorkerClient } from './worker-client.ts'

// The main-thread side of `package.worker.ts`. A chart package that the user opens is rendered in a worker,
// so that it can be stopped if it takes too long.

export type PackageSource = Uint8Array | readonly PackedFile[]

/** A request to the worker. The reply repeats its `key`. */
export type PackageRequest = OpenRequest | RenderRequest

interface OpenRequest {
  readonly kind: 'open'
  readonly source: PackageSource
  readonly now: number
  readonly language: LanguageId
}

interface RenderRequest extends Omit<RenderInput, 'values'> {
  /** `trace` requests the next step of the search for line origins that `key` identifies. */
  readonly kind: 'render' | 'trace'
  readonly key: string
  readonly overrides: JsonObject
}

export type PackageReply =
  | { readonly kind: 'started' }
  | { readonly kind: 'traced'; readonly progress: TraceProgress | undefined }
  | { readonly kind: 'opened'; readonly catalog: Catalog }
  | { readonly kind: 'refused'; readonly message: string }
  | ({ readonly kind: 'rendered'; readonly key: string } & RenderAnswer)

/** The chart's result for some values: an error or its objects. */
interface RenderAnswer {
  readonly rejections: readonly HelmRejection[]
  /** Null if the schema rejects the values. */
  readonly result: RenderResult | null
}

type StartPackageWorker = WorkerConnector<PackageRequest, PackageReply>

/**
 * Renders the chart, or only opens it if the request is null. The reply is null after a failure or timeout.
 * One request at a time.
 */
type AskChart = (request: RenderRequest | null) => Promise<PackageReply | null>

/** Time limit for one answer, in milliseconds. Public charts need less than a tenth of it. */
const timeoutMs = 2000

/** Enough to undo many steps quickly without rendering again. */
const maxCachedAnswers = 30

const describeTimeout = (): string => t`The chart took longer than 2 seconds, so it was stopped.`

/**
 * A client for a worker that has one chart open. If the worker was terminated, the next request restarts it.
 */
function createChartClient(start: StartPackageWorker, source: PackageSource): AskChart {
  const now = Date.now()
  /** The request that waits for the chart to open. */
  let queuedRequest: RenderRequest | null = null
  const send = (request: RenderRequest): void => {
    worker.startFailureTimer(timeoutMs)
    worker.post(request)
  }
  const onReply = (reply: PackageReply): void => {
    if (reply.kind === 'started') return worker.startFailureTimer(timeoutMs)
    worker.stopFailureTimer()
    if (reply.kind === 'opened' && queuedRequest) send(queuedRequest)
    else worker.resolvePendingRequests(reply)
  }
  const worker = new WorkerClient<PackageRequest, PackageReply, PackageReply>(start, { onReply })
  return (request) =>
    worker.sendAndAwaitResult(() => {
      if (worker.isRunning && request) return send(request)
      queuedRequest = request
      worker.start()
      worker.post({ kind: 'open', source, now, language: getLanguageId() })
    })
}

/**
 * Opens the user's chart in a worker. The returned version answers synchronously from its latest results;
 * `onAnswer` is called when new ones are available.
 * @throws Error with a message for the user
 */
export async function openInWorker(
  source: PackageSource,
  start: StartPackageWorker,
  onAnswer: () => void,
): Promise<LoadedChart> {
  const askChart = createChartClient(start, source)
  const openOnly = null
  const reply = await askChart(openOnly)
  if (reply?.kind !== 'opened') throw new Error(reply?.kind === 'refused' ? reply.message : describeTimeout())
  const chart = createRemoteChart(reply.catalog, askChart, onAnswer)
  remoteTracers.set(chart, createRemoteTracer(createChartClient(start, source)))
  return { catalog: reply.catalog, chart }
}

type Tracer = (input: TraceInput) => AsyncIterable<TraceProgress>

/**
 * Maps each chart that renders in a worker to its tracer, which finds the settings behind each line of the
 * manifests. Tracing takes seconds, so it has its own worker, started on demand.
 */
export const remoteTracers = new WeakMap<Chart, Tracer>()

function createRemoteTracer(askChart: AskChart): Tracer {
  let searchCount = 0
  let latestReply: Promise<PackageReply | null> = Promise.resolve(null)
  return async function* (input) {
    const request = { ...input, kind: 'trace', key: String(++searchCount) } as const
    for (;;) {
      // The worker takes one request at a time, and that of an abandoned search may still be running.
      latestReply = latestReply.then(() => askChart(request))
      const reply = await latestReply
      // Any other reply, such as null after a timeout, is reported as a chart that is too large to trace.
      const progress = reply?.kind === 'traced' ? reply.progress : 'too-large'
      if (progress === undefined) return
      // Undefined progress has ended the search above; `too-large` ends it after it was reported.
      yield progress
      if (progress === 'too-large') return
    }
  }
}

/** Result until the chart has rendered once. Later, the previous manifests are shown while it renders. */
const emptyResult: RenderResult = { ok: true, manifests: [] }

/**
 * Returns a `Chart` with synchronous methods for a chart in a worker. `render` returns the cached answer if
 * there is one. Otherwise it asks the worker, and returns the last good result in the meantime.
 */
function createRemoteChart(catalog: Catalog, askChart: AskChart, onAnswer: () => void): Chart {
  const answers = new Map<string, RenderAnswer>()
  const overridesByValues = new WeakMap<JsonObject, JsonObject>()
  let lastGoodResult: RenderResult = emptyResult
  let runningKey: string | null = null
  let nextRequest: RenderRequest | null = null
  const cacheAnswer = (key: string, answer: RenderAnswer): void => {
    const [oldest] = answers.keys()
    if (answers.size >= maxCachedAnswers && oldest !== undefined) answers.delete(oldest)
    answers.set(key, answer)
    if (answer.result?.ok) lastGoodResult = answer.result
  }
  /** Requests made while one is running are queued; only the latest is sent. */
  const ask = (request: RenderRequest): void => {
    if (runningKey !== null) {
      nextRequest = request
      return
    }
    runningKey = request.key
    void trackLoad(askChart(request).then((reply) => receive(request, reply)))
  }
  const receive = (request: RenderRequest, reply: PackageReply | null): void => {
    const timeoutResult: RenderResult = { ok: false, kind: 'render', message: describeTimeout() }
    cacheAnswer(request.key, reply?.kind === 'rendered' ? reply : { rejections: [], result: timeoutResult })
    runningKey = null
    const next = nextRequest
    nextRequest = null
    if (next && !answers.has(next.key)) ask(next)
    onAnswer()
  }
  // Effective values are identified by the overrides that they were merged from, which are much shorter.
  const buildValuesKey = (values: JsonObject): string =>
    JSON.stringify(overridesByValues.get(values) ?? values)
  return {
    mergeWithDefaults(overrides) {
      const values = coalesceValues(catalog.defaults, overrides)
      overridesByValues.set(values, overrides)
      return values
    },
    // The release does not affect schema errors.
    validate(values) {
      const keyPrefix = `${buildValuesKey(values)} `
      return [...answers].findLast(([key]) => key.startsWith(keyPrefix))?.[1].rejections ?? []
    },
    render({ values, release, kubeVersion }) {
      const key = `${buildValuesKey(values)} ${JSON.stringify([release, kubeVersion])}`
      const answer = answers.get(key)
      const overrides = overridesByValues.get(values) ?? values
      if (!answer && runningKey !== key) ask({ kind: 'render', key, overrides, release, kubeVersion })
      return answer?.result ?? lastGoodResult
    },
    warmUpInSteps: () => [],
  }
}
