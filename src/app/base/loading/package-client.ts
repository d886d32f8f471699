import type { TraceInput, TraceProgress } from '../../../core/chart/origins/index.ts'
import type { Catalog, Chart, LoadedChart } from '../../../core/index.ts'
import type { ChartPackageFile } from '../../../core/chart/package/open-package.ts'
import { getLanguageId, t, type LanguageId } from '../../../i18n/index.ts'
import { createRemoteChart, type Rendering, type RenderJob } from './remote-chart.ts'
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

/**
 * Asks the worker to render the chart, or to trace it. A trace finds the settings behind each line of the
 * manifests. It advances by one step for each request.
 */
export interface RenderRequest extends RenderJob {
  readonly kind: 'render' | 'trace'
}

export type PackageReply =
  /** The worker has loaded its script. */
  | { readonly kind: 'started' }
  /** `progress` is undefined when the trace is complete. */
  | { readonly kind: 'traced'; readonly progress: TraceProgress | undefined }
  | { readonly kind: 'opened'; readonly catalog: Catalog }
  | { readonly kind: 'refused'; readonly message: string }
  | ({ readonly kind: 'rendered'; readonly key: string } & Rendering)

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

const describeTimeout = (): string => t`The chart took longer than 2 seconds, so it was stopped.`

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
  const chart = createRemoteChart(reply.catalog, (job) => renderInWorker(renderClient, job), onRendered)
  const traceClient = createChartClient(connectWorker, source)
  remoteTracers.set(chart, createRemoteTracer(traceClient))
  return { catalog: reply.catalog, chart }
}

/** Creates a client that starts its worker on demand. */
function createChartClient(connectWorker: PackageWorkerConnector, source: PackageSource): ChartClient {
  const now = Date.now()
  // A `WorkerClient` keeps the pending requests of a worker, and has a failure timer. If the timer runs out
  // or the worker crashes, it stops the worker, and resolves the pending requests with null.
  type RequestResult = PackageReply
  const worker = new WorkerClient<PackageRequest, PackageReply, RequestResult>(connectWorker, {
    onReply: handleReply,
  })

  function handleReply(reply: PackageReply): void {
    if (reply.kind === 'started') {
      // The time limit for opening the chart begins now, so that loading the script does not count.
      worker.startFailureTimer(timeoutMs)
      return
    }
    // Only one request is pending at a time, so the reply belongs to that request.
    worker.stopFailureTimer()
    worker.resolvePendingRequests(reply)
  }

  /** Registers a request as pending, and then posts it to the worker. */
  function postAndAwaitReply(request: PackageRequest): Promise<PackageReply | null> {
    return worker.addPendingRequest(() => worker.post(request))
  }

  function open(): Promise<PackageReply | null> {
    worker.start()
    return postAndAwaitReply({ kind: 'open', source, now, language: getLanguageId() })
  }

  async function send(request: RenderRequest): Promise<PackageReply | null> {
    if (!worker.isRunning) {
      // The worker was never started, or was stopped after a failure or timeout.
      const openReply = await open()
      if (openReply?.kind !== 'opened') return openReply
    }
    worker.startFailureTimer(timeoutMs)
    return postAndAwaitReply(request)
  }

  return { open, send }
}

function renderInWorker(client: ChartClient, job: RenderJob): Promise<Rendering> {
  return client.send({ kind: 'render', ...job }).then((reply): Rendering => {
    if (reply?.kind === 'rendered') return reply
    return { rejections: [], result: { ok: false, kind: 'render', message: describeTimeout() } }
  })
}

/**
 * Returns a function that asks the worker for one step of a trace after the other, and yields each result.
 */
function createRemoteTracer(client: ChartClient): Tracer {
  // The worker takes one request at a time, and a step of an earlier trace may still run. So each request
  // waits for the reply to the previous request.
  let lastReply: Promise<PackageReply | null> = Promise.resolve(null)
  function sendInTurn(request: RenderRequest): Promise<PackageReply | null> {
    lastReply = lastReply.then(() => client.send(request))
    return lastReply
  }

  let traceCount = 0
  return async function* (input) {
    traceCount++
    // The worker continues a trace if a request has the same `key` as the one before.
    const nextStepRequest = { ...input, kind: 'trace', key: String(traceCount) } as const
    for (;;) {
      const reply = await sendInTurn(nextStepRequest)
      // The trace ends early if the worker fails or times out, or itself finds the chart too large.
      if (reply?.kind !== 'traced' || reply.progress === 'too-large') {
        yield 'too-large'
        return
      }
      if (reply.progress === undefined) return
      yield reply.progress
    }
  }
}
