import { streamTraceProgress } from '../../../core/chart/origins/index.ts'
import {
  ChartRejection,
  openChartPackage,
  type OpenedChartPackage,
} from '../../../core/chart/package/open-package.ts'
import { t } from '../../../i18n/index.ts'
import { loadLocale } from '../../../i18n/languages.ts'
import type { PackageReply, PackageRequest } from './package-client.ts'

// Reads and renders the user's chart in a worker. A chart is a program, so it must be possible to terminate
// it. `package-client.ts` sends the requests.

const send = (reply: PackageReply): void => postMessage(reply)
const describeError = (error: unknown): string => (error instanceof Error ? error.message : String(error))

/** The maximum size of a chart's catalog as JSON, in characters. That of vCluster has 200,000. */
const maxCatalogChars = 4_000_000

let openedChart: OpenedChartPackage | null = null

let activeTrace: { readonly key: string; readonly steps: ReturnType<typeof streamTraceProgress> } | undefined

async function handleRequest(request: PackageRequest): Promise<void> {
  if (request.kind === 'open') {
    await loadLocale(request.language)
    // Starts the time limit only now, so that it does not include loading the script.
    send({ kind: 'started' })
    try {
      openedChart = await openChartPackage(request.source, request.now)
      if (JSON.stringify(openedChart.catalog).length > maxCatalogChars)
        throw new ChartRejection(t`The chart has too many settings.`)
      send({ kind: 'opened', catalog: openedChart.catalog })
    } catch (error) {
      send({ kind: 'refused', message: describeError(error) })
    }
    return
  }
  const { key, overrides, ...input } = request
  if (!openedChart) return
  if (request.kind === 'trace') {
    if (activeTrace?.key !== key) activeTrace = { key, steps: streamTraceProgress(openedChart, request) }
    send({ kind: 'traced', progress: activeTrace.steps.next().value })
    return
  }
  const { chart } = openedChart
  const values = chart.mergeWithDefaults(overrides)
  const rejections = chart.validate(values)
  const result = rejections.length > 0 ? null : chart.render({ ...input, values })
  send({ kind: 'rendered', key, rejections, result })
}

let requestQueue = Promise.resolve()
addEventListener('message', ({ data }: MessageEvent<PackageRequest>) => {
  requestQueue = requestQueue.then(() => handleRequest(data))
})
