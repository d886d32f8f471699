import type { TraceInput, TraceProgress } from '../../../core/chart/origins/index.ts'
import {
  type Catalog,
  type Chart,
  computeEffectiveValues,
  type JsonObject,
  type HelmRejection,
  type RenderInput,
  type RenderResult,
  type LoadedChart,
} from '../../../core/index.ts'
import type { ChartPackageFile } from '../../../core/chart/package/open-package.ts'
import { getLanguageId, t, type LanguageId } from '../../../i18n/index.ts'
import { holdExportsDuringLoad } from '../../../ui/pending-loads.ts'
import { type WorkerConnector, WorkerClient } from './worker-client.ts'

// The main-thread side of `package.worker.ts`. A chart package is rendered in a worker, so that it can be
// stopped if it takes too long. To the rest of the page, it looks like any other `Chart`.

/** The bytes of a `.tgz` file, or the files of a chart's folder. */
export type PackageSource = Uint8Array | readonly ChartPackageFile[]

export type PackageRequest = OpenRequest | RenderRequest

export interface OpenRequest {
  readonly kind: 'open'
  readonly source: PackageSource
  /** The current time for templates, in milliseconds since 1970. */
  readonly now: number
  readonly language: LanguageId
}

export interface RenderRequest extends Omit<RenderInput, 'values'> {
  /**
   * A trace finds the settings behind each line of the manifests. It advances by one step for each request.
   */
  readonly kind: 'render' | 'trace'
  /** Identifies the input of a rendering, or the trace to continue. */
  readonly key: string
  readonly overrides: JsonObject
}

export type PackageReply =
  | { readonly kind: 'started' }
  /** `progress` is undefined when the trace is complete. */
  | { readonly kind: 'traced'; readonly progress: TraceProgress | undefined }
  | { readonly kind: 'opened'; readonly catalog: Catalog }
  | { readonly kind: 'refused'; readonly message: string }
  | ({ readonly kind: 'rendered'; readonly key: string } & Rendering)

/** What the chart makes of some values. */
interface Rendering {
  /** The violations of the chart's schema. */
  readonly rejections: readonly HelmRejection[]
  /** The manifests or a template error; null if the schema rejects the values. */
  readonly result: RenderResult | null
}

type PackageWorkerConnector = WorkerConnector<PackageRequest, PackageReply>

/**
 * Talks to a worker that has one chart open, one request at a time. A reply is null after a failure or
 * timeout.
 */
interface ChartClient {
  readonly open: () => Promise<PackageReply | null>
  readonly send: (request: RenderRequest) => Promise<PackageReply | null>
}

type Tracer = (input: TraceInput) => AsyncIterable<TraceProgress>

/** The time limit for one reply. Public charts need less than a tenth of it. */
const timeoutMs = 2000

/** This is enough to undo many steps quickly without rendering again. */
const maxCachedRenderings = 30

const describeTimeout = (): string => t`The chart took longer than 2 seconds, so it was stopped.`

/** The result that is shown until the chart has rendered once. */
const emptyResult: RenderResult = { ok: true, manifests: [] }

/**
 * The tracer of each chart that renders in a worker. Tracing takes seconds, so it has its own worker, started
 * on demand.
 */
export const remoteTracers = new WeakMap<Chart, Tracer>()

/**
 * Opens a chart package in a worker. The returned chart responds at once with what has been rendered so far;
 * `onRendered` is called when there is a new result.
 * @throws Error with a message for the user
 */
export async function openPackageInWorker(
  source: PackageSource,
  connectWorker: PackageWorkerConnector,
  onRendered: () => void,
): Promise<LoadedChart> {
  const renderClient = createChartClient(connectWorker, source)
  const reply = await renderClient.open()
  if (reply?.kind === 'refused') throw new Error(reply.message)
  if (reply?.kind !== 'opened') throw new Error(describeTimeout())
  const chart = createRemoteChart(reply.catalog, renderClient, onRendered)
  const traceClient = createChartClient(connectWorker, source)
  remoteTracers.set(chart, createRemoteTracer(traceClient))
  return { catalog: reply.catalog, chart }
}

/**
 * Creates a client that starts its worker on demand. The messages come in this order:
 * 1. We start the worker, and post `open`.
 * 2. The worker replies `started` when it has loaded its script.
 * 3. The worker replies `opened` when it has opened the chart. That is the result of `open()`.
 * 4. We post a request, and the worker replies. That is the result of `send()`.
 *
 * If `send()` finds no running worker, it goes through steps 1 to 3 first.
 */
function createChartClient(connectWorker: PackageWorkerConnector, source: PackageSource): ChartClient {
  const worker = new WorkerClient<PackageRequest, PackageReply, PackageReply>(connectWorker, { onReply })
  const now = Date.now()
  let requestToSendAfterOpening: RenderRequest | null = null

  // `sendAndAwaitResult` runs its callback at once, and returns a promise. `onReply` resolves that promise.
  return {
    open: () => worker.sendAndAwaitResult(() => startWorker({ thenSend: null })),
    send: (request) =>
      worker.sendAndAwaitResult(() => {
        // The worker does not run if it was never started, or was stopped after a failure or timeout.
        if (worker.isRunning) postWithTimeLimit(request)
        else startWorker({ thenSend: request })
      }),
  }

  function startWorker({ thenSend }: { readonly thenSend: RenderRequest | null }): void {
    requestToSendAfterOpening = thenSend
    worker.start()
    worker.post({ kind: 'open', source, now, language: getLanguageId() })
  }

  function onReply(reply: PackageReply): void {
    if (reply.kind === 'started') {
      // The time limit for opening the chart begins now, so that loading the script does not count.
      worker.startFailureTimer(timeoutMs)
      return
    }
    worker.stopFailureTimer()
    if (reply.kind === 'opened' && requestToSendAfterOpening) postWithTimeLimit(requestToSendAfterOpening)
    else worker.resolvePendingRequests(reply)
  }

  function postWithTimeLimit(request: RenderRequest): void {
    worker.startFailureTimer(timeoutMs)
    worker.post(request)
  }
}

/**
 * Returns a function that asks the worker for one step of a trace after the other, and yields each result.
 */
function createRemoteTracer(client: ChartClient): Tracer {
  let traceCount = 0
  let latestReply: Promise<PackageReply | null> = Promise.resolve(null)
  return async function* (input) {
    traceCount++
    const nextStepRequest = { ...input, kind: 'trace', key: String(traceCount) } as const
    for (;;) {
      // The worker takes one request at a time. A step of an earlier trace may still run, so wait for its
      // reply.
      latestReply = latestReply.then(() => client.send(nextStepRequest))
      const reply = await latestReply
      // Any other reply, such as null after a timeout, is reported as a chart that is too large to trace.
      const progress = reply?.kind === 'traced' ? reply.progress : 'too-large'
      const isTraceComplete = progress === undefined
      if (isTraceComplete) return
      yield progress
      if (progress === 'too-large') return
    }
  }
}

/**
 * Returns a `Chart` with synchronous methods for a chart in a worker. `render` returns the cached result if
 * there is one. Otherwise it asks the worker, and returns the last successful result in the meantime.
 */
function createRemoteChart(catalog: Catalog, client: ChartClient, onRendered: () => void): Chart {
  const cache = new RenderingCache()
  const requestRendering = createRenderQueue(client, cache, onRendered)
  // `validate` and `render` receive effective values, which are long. Cache keys and requests use the much
  // shorter overrides instead. So `mergeWithDefaults` records from which overrides it made the values.
  const overridesByValues = new WeakMap<JsonObject, JsonObject>()
  // If there is no record, the effective values serve as overrides.
  const findOverrides = (values: JsonObject): JsonObject => overridesByValues.get(values) ?? values
  // A cache key looks like `{overrides} [release, kubeVersion]`. This returns the part up to the `[`.
  const buildKeyPrefix = (values: JsonObject): string => `${JSON.stringify(findOverrides(values))} `
  return {
    mergeWithDefaults(overrides) {
      const values = computeEffectiveValues(catalog.defaults, overrides)
      overridesByValues.set(values, overrides)
      return values
    },
    validate(values) {
      // The release does not affect schema errors, so any rendering of these values will do.
      const rendering = cache.findLatestByKeyPrefix(buildKeyPrefix(values))
      return rendering?.rejections ?? []
    },
    render({ values, release, kubeVersion }) {
      const key = buildKeyPrefix(values) + JSON.stringify([release, kubeVersion])
      const rendering = cache.get(key)
      if (!rendering)
        requestRendering({ kind: 'render', key, overrides: findOverrides(values), release, kubeVersion })
      return rendering?.result ?? cache.lastSuccessfulResult
    },
    // Other charts run their templates once in advance, to be faster later. These templates run in the
    // worker, so there are no such steps.
    warmUpInSteps: () => [],
  }
}

/**
 * Returns a function that has the worker render a request, and caches the reply. Of the requests that arrive
 * while the worker is busy, only the latest is sent afterwards.
 */
function createRenderQueue(
  client: ChartClient,
  cache: RenderingCache,
  onRendered: () => void,
): (request: RenderRequest) => void {
  let runningKey: string | null = null
  let waitingRequest: RenderRequest | null = null

  function requestRendering(request: RenderRequest): void {
    if (runningKey === null) {
      runningKey = request.key
      void holdExportsDuringLoad(client.send(request).then((reply) => handleReply(request, reply)))
    } else if (runningKey !== request.key) {
      waitingRequest = request
    }
  }
  function handleReply(request: RenderRequest, reply: PackageReply | null): void {
    cache.add(request.key, reply?.kind === 'rendered' ? reply : buildTimeoutRendering())
    const nextRequest = waitingRequest
    runningKey = null
    waitingRequest = null
    if (nextRequest && !cache.get(nextRequest.key)) requestRendering(nextRequest)
    onRendered()
  }
  return requestRendering
}

function buildTimeoutRendering(): Rendering {
  return { rejections: [], result: { ok: false, kind: 'render', message: describeTimeout() } }
}

/** Keeps the latest renderings of one chart. When it is full, the oldest is dropped. */
class RenderingCache {
  lastSuccessfulResult: RenderResult = emptyResult
  readonly #renderingsByKey = new Map<string, Rendering>()

  get(key: string): Rendering | undefined {
    return this.#renderingsByKey.get(key)
  }

  findLatestByKeyPrefix(prefix: string): Rendering | undefined {
    const latestKey = [...this.#renderingsByKey.keys()].findLast((key) => key.startsWith(prefix))
    return latestKey === undefined ? undefined : this.get(latestKey)
  }

  add(key: string, rendering: Rendering): void {
    const [oldestKey] = this.#renderingsByKey.keys()
    const isFull = this.#renderingsByKey.size >= maxCachedRenderings
    if (isFull && oldestKey !== undefined) this.#renderingsByKey.delete(oldestKey)
    this.#renderingsByKey.set(key, rendering)
    if (rendering.result?.ok) this.lastSuccessfulResult = rendering.result
  }
}
