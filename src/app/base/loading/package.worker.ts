import { traceInSteps } from '../../../core/chart/origins/index.ts'
import { ChartRejection, openPackage, type PackageVersion } from '../../../core/chart/package/open-package.ts'
import { t } from '../../../i18n/index.ts'
import { loadLocale } from '../../../i18n/languages.ts'
import type { PackageReply, PackageRequest } from './package-client.ts'

/** Reads and renders the user's chart in a worker. A chart is a program, so it must be possible to terminate it. */

const send = (reply: PackageReply): void => postMessage(reply)
const reason = (error: unknown): string => (error instanceof Error ? error.message : String(error))

/** The maximum size of a chart's catalog as JSON, in characters. That of vCluster has 200,000. */
const largest = 4_000_000

let opened: PackageVersion | null = null

let search: { readonly key: string; readonly steps: ReturnType<typeof traceInSteps> } | undefined

async function answer(request: PackageRequest): Promise<void> {
  if (request.kind === 'open') {
    await loadLocale(request.language)
    // Starts the time limit only now, so that it does not include loading the script.
    send({ kind: 'started' })
    try {
      opened = await openPackage(request.source, request.now)
      if (JSON.stringify(opened.catalog).length > largest)
        throw new ChartRejection(t`The chart has too many settings.`)
      send({ kind: 'opened', catalog: opened.catalog })
    } catch (error) {
      send({ kind: 'refused', message: reason(error) })
    }
    return
  }
  const { key, overrides, ...input } = request
  if (!opened) return
  if (request.kind === 'trace') {
    if (search?.key !== key) search = { key, steps: traceInSteps(opened, request) }
    send({ kind: 'traced', progress: search.steps.next().value })
    return
  }
  const { chart } = opened
  const values = chart.effective(overrides)
  const rejections = chart.rejections(values)
  const result = rejections.length > 0 ? null : chart.render({ ...input, values })
  send({ kind: 'rendered', key, rejections, result })
}

let done = Promise.resolve()
addEventListener('message', ({ data }: MessageEvent<PackageRequest>) => {
  done = done.then(() => answer(data))
})
