import { streamTraceProgress } from '../../../core/chart/origins/index.ts'
import {
  ChartRejection,
  openChartPackage,
  type OpenedChartPackage,
} from '../../../core/chart/package/open-package.ts'
import { t } from '../../../i18n/index.ts'
import { loadLanguageInWorker } from '../../../i18n/languages.ts'
import type { OpenRequest, PackageReply, PackageRequest, RenderRequest } from './package-client.ts'

// Opens and renders a chart package in a worker. The templates of a chart are programs that may never finish,
// and only a worker can be terminated. `package-client.ts` sends the requests, and terminates the worker if a
// reply takes too long.

/** The maximum size of a chart's catalog as JSON, in characters. That of vCluster has 200,000. */
const maxCatalogChars = 4_000_000

/** A trace finds the settings behind each line of the manifests. It takes seconds, so it runs in steps. */
interface Trace {
  /** All requests for the same trace have this key. */
  readonly key: string
  readonly steps: ReturnType<typeof streamTraceProgress>
}

let openedPackage: OpenedChartPackage | null = null
let activeTrace: Trace | undefined

// Requests are handled one after the other.
let requestQueue = Promise.resolve()
addEventListener('message', ({ data }: MessageEvent<PackageRequest>) => {
  requestQueue = requestQueue.then(() => handleRequest(data))
})

async function handleRequest(request: PackageRequest): Promise<void> {
  if (request.kind === 'open') return openPackage(request)
  // Without a package there is no reply, and the client's time limit ends the request.
  if (!openedPackage) return
  if (request.kind === 'trace') advanceTrace(openedPackage, request)
  else renderValues(openedPackage, request)
}

async function openPackage({ source, now, language }: OpenRequest): Promise<void> {
  await loadLanguageInWorker(language)
  // The client starts its time limit at this reply, so that the limit does not include loading scripts.
  sendReply({ kind: 'started' })
  try {
    openedPackage = await openChartPackage(source, now)
    const { catalog } = openedPackage
    const isCatalogTooLarge = JSON.stringify(catalog).length > maxCatalogChars
    if (isCatalogTooLarge) throw new ChartRejection(t`The chart has too many settings.`)
    sendReply({ kind: 'opened', catalog })
  } catch (error) {
    sendReply({ kind: 'refused', message: error instanceof Error ? error.message : String(error) })
  }
}

/** Runs one step of a trace. A new key starts a new trace. After the last step, the progress is undefined. */
function advanceTrace(chartPackage: OpenedChartPackage, request: RenderRequest): void {
  const { key } = request
  if (activeTrace?.key !== key) activeTrace = { key, steps: streamTraceProgress(chartPackage, request) }
  const progress = activeTrace.steps.next().value
  sendReply({ kind: 'traced', progress })
}

/** Checks the values against the chart's schema, and renders them if they pass. */
function renderValues(
  { chart }: OpenedChartPackage,
  { key, overrides, ...renderInput }: RenderRequest,
): void {
  const values = chart.mergeWithDefaults(overrides)
  const schemaErrors = chart.validate(values)
  const result = schemaErrors.length > 0 ? null : chart.render({ ...renderInput, values })
  sendReply({ kind: 'rendered', key, rejections: schemaErrors, result })
}

function sendReply(reply: PackageReply): void {
  postMessage(reply)
}
