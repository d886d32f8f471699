import type { TraceInput, TraceProgress } from '../../../core/chart/origins/index.ts'
import {
  type Catalog,
  type Chart,
  coalesce,
  type JsonObject,
  type HelmRejection,
  type RenderInput,
  type RenderResult,
  type LoadedChart,
} from '../../../core/index.ts'
import type { PackedFile } from '../../../core/chart/package/open-package.ts'
import { languageId, t, type LanguageId } from '../../../i18n/index.ts'
import { trackLoad } from '../../../ui/pending-loads.ts'
import { type StartWorker, WorkerClient } from './worker-client.ts'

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
  | ({ readonly kind: 'rendered'; readonly key: string } & Answer)

/** The chart's result for some values: an error or its objects. */
interface Answer {
  readonly rejections: readonly HelmRejection[]
  /** Null if the schema rejects the values. */
  readonly result: RenderResult | null
}

type StartPackageWorker = StartWorker<PackageRequest, PackageReply>

/** Renders the chart, or only opens it if the request is null. The reply is null after a failure or timeout. One request at a time. */
type AskChart = (request: RenderRequest | null) => Promise<PackageReply | null>

/** Time limit for one answer, in milliseconds. Public charts need less than a tenth of it. */
const timeoutMs = 2000

/** Enough to undo many steps quickly without rendering again. */
const maxKept = 30

const tooLong = (): string => t`The chart took longer than 2 seconds, so it was stopped.`

/** A client for a worker that has one chart open. If the worker was terminated, the next request restarts it. */
function chartClient(start: StartPackageWorker, source: PackageSource): AskChart {
  const now = Date.now()
  /** The request that waits for the chart to open. */
  let queued: RenderRequest | null = null
  const send = (request: RenderRequest): void => {
    worker.setTimeout(timeoutMs)
    worker.post(request)
  }
  const onReply = (reply: PackageReply): void => {
    if (reply.kind === 'started') return worker.setTimeout(timeoutMs)
    worker.clearTimeout()
    if (reply.kind === 'opened' && queued) send(queued)
    else worker.resolveAll(reply)
  }
  const worker = new WorkerClient<PackageRequest, PackageReply, PackageReply>(start, { onReply })
  return (request) =>
    worker.request(() => {
      if (worker.isRunning && request) return send(request)
      queued = request
      worker.start()
      worker.post({ kind: 'open', source, now, language: languageId() })
    })
}

/**
 * Opens the user's chart in a worker. The returned version answers synchronously from its latest results; `onAnswer` is called when new
 * ones are available.
 * @throws Error with a message for the user
 */
export async function openInWorker(
  source: PackageSource,
  start: StartPackageWorker,
  onAnswer: () => void,
): Promise<LoadedChart> {
  const askChart = chartClient(start, source)
  const reply = await askChart(null)
  if (reply?.kind !== 'opened') throw new Error(reply?.kind === 'refused' ? reply.message : tooLong())
  const chart = remoteChart(reply.catalog, askChart, onAnswer)
  remoteTracers.set(chart, remoteTracer(chartClient(start, source)))
  return { catalog: reply.catalog, chart }
}

type Tracer = (input: TraceInput) => AsyncIterable<TraceProgress>

/** The origin tracer of each chart that renders in a worker. Tracing takes seconds, so it has its own worker, started on demand. */
export const remoteTracers = new WeakMap<Chart, Tracer>()

function remoteTracer(askChart: AskChart): Tracer {
  let searches = 0
  let last: Promise<PackageReply | null> = Promise.resolve(null)
  return async function* (input) {
    const request = { ...input, kind: 'trace', key: String(++searches) } as const
    for (;;) {
      // The worker takes one request at a time, and that of an abandoned search may still be running.
      last = last.then(() => askChart(request))
      const reply = await last
      const progress = reply?.kind === 'traced' ? reply.progress : 'too-large'
      if (progress === undefined) return
      yield progress
      if (progress === 'too-large') return
    }
  }
}

/** Result until the chart has rendered once. Later, the previous manifests are shown while it renders. */
const nothing: RenderResult = { ok: true, manifests: [] }

function remoteChart(catalog: Catalog, askChart: AskChart, onAnswer: () => void): Chart {
  const answers = new Map<string, Answer>()
  const overridesOf = new WeakMap<JsonObject, JsonObject>()
  let shown: RenderResult = nothing
  let [asked, wanted] = [null as string | null, null as RenderRequest | null]
  const keep = (key: string, answer: Answer): void => {
    const [oldest] = answers.keys()
    if (answers.size >= maxKept && oldest !== undefined) answers.delete(oldest)
    answers.set(key, answer)
    if (answer.result?.ok) shown = answer.result
  }
  /** Requests made while one is running are queued; only the latest is sent. */
  const ask = (request: RenderRequest): void => {
    if (asked !== null) {
      wanted = request
      return
    }
    asked = request.key
    void trackLoad(askChart(request).then((reply) => receive(request, reply)))
  }
  const receive = (request: RenderRequest, reply: PackageReply | null): void => {
    const stopped: RenderResult = { ok: false, kind: 'render', message: tooLong() }
    keep(request.key, reply?.kind === 'rendered' ? reply : { rejections: [], result: stopped })
    asked = null
    const next = wanted
    wanted = null
    if (next && !answers.has(next.key)) ask(next)
    onAnswer()
  }
  const keyOf = (values: JsonObject): string => JSON.stringify(overridesOf.get(values) ?? values)
  return {
    effective(overrides) {
      const values = coalesce(catalog.defaults, overrides)
      overridesOf.set(values, overrides)
      return values
    },
    // The release does not affect schema errors.
    rejections(values) {
      const start = `${keyOf(values)} `
      return [...answers].findLast(([key]) => key.startsWith(start))?.[1].rejections ?? []
    },
    render({ values, release, kubeVersion }) {
      const key = `${keyOf(values)} ${JSON.stringify([release, kubeVersion])}`
      const answer = answers.get(key)
      const overrides = overridesOf.get(values) ?? values
      if (!answer && asked !== key) ask({ kind: 'render', key, overrides, release, kubeVersion })
      return answer?.result ?? shown
    },
    warmUp: () => [],
  }
}
