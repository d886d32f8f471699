import { create } from 'zustand'
import { type ChartSource, provideChartSource } from '../../../core/chart/releases/chart-source.ts'
import { type ListedChart, parseListedCharts } from '../../../core/chart/releases/listed-chart.ts'
import {
  listSelectableChartIds,
  resolveVersion,
  getVersionOfChart,
} from '../../../core/chart/releases/resolve-version.ts'
import { type Config, isChartPackageId, type LoadedChart } from '../../../core/index.ts'

// Gives the core the releases that are published with the site, in `charts/`. Saved work depends on them, so
// the page keeps copies. The service worker cannot: it misses the first visit, and each build has a new
// cache.

const cacheName = 'vcluster-wizard.charts'
const listFileName = 'index.json'

/** A cached page must work while its server does not answer. A list that arrives later still applies. */
const listTimeoutMs = 5000

/** The first check waits for the package, so a download that hangs must end. */
const packageTimeoutMs = 15_000

const useChartSource = create<ChartSource>()(() => ({ listed: [], openPackage }))
provideChartSource(useChartSource.getState)

/** Newest first. The component renders again when the list arrives. */
export const useOfferedChartIds = (): readonly string[] => listSelectableChartIds(useChartSource().listed)

let whenListed: Promise<void> | undefined

/** Call this before resolving a version. It downloads no package, and never rejects. */
export function loadChartList(): Promise<void> {
  whenListed ??= new Promise((resolve, reject) => {
    setTimeout(reject, listTimeoutMs)
    downloadList().then(resolve, reject)
  }).then(() => {}, restoreList)
  return whenListed
}

async function downloadList(): Promise<void> {
  const response = await fetch(buildUrl(listFileName), { cache: 'no-cache' })
  if (!response.ok) throw new Error(response.statusText)
  const listed = parseListedCharts(await response.json())
  useChartSource.setState({ listed })
  if (listed.length > 0) void keepCopy(listFileName, JSON.stringify(listed))
}

async function restoreList(): Promise<void> {
  const json: unknown = await (await readCopy(listFileName))?.json().catch(() => null)
  if (useChartSource.getState().listed.length === 0)
    useChartSource.setState({ listed: parseListedCharts(json) })
}

/**
 * Unlike the user's packages, these come from the same server as the page's code, and run without a worker.
 * Plans, previews and Compare need their results at once.
 */
async function openPackage({ id, file }: ListedChart): Promise<LoadedChart | null> {
  try {
    const [{ openChartPackage }, response] = await Promise.all([
      import('../../../core/chart/package/open-package.ts'),
      readCopy(id).then(
        (copy) =>
          copy ?? fetch(buildUrl(file), { cache: 'no-cache', signal: AbortSignal.timeout(packageTimeoutMs) }),
      ),
    ])
    const bytes = new Uint8Array(await response.arrayBuffer())
    const chart = await openChartPackage(bytes, Date.now())
    if (chart.catalog.minor === id) await keepCopy(id, bytes)
    return chart
  } catch {
    return null
  }
}

const buildUrl = (name: string): string => `${import.meta.env.BASE_URL}charts/${name}`

async function keepCopy(name: string, body: BodyInit): Promise<void> {
  try {
    await (await caches.open(cacheName)).put(buildUrl(name), new Response(body))
  } catch {
    // Storage is full or blocked, or the site uses plain HTTP.
  }
}

async function readCopy(name: string): Promise<Response | undefined> {
  try {
    return await caches.match(buildUrl(name), { cacheName })
  } catch {
    return undefined
  }
}

/**
 * Moves work that has only a minor version to the newest patch release, and any work to the package of its
 * release if the site lists one. Returns the same object if nothing changes.
 */
export async function resolveSavedCharts(config: Config): Promise<Config> {
  await loadChartList()
  const { cluster } = config
  const { previous } = cluster
  const runningChart =
    previous && resolveChartId(previous.chart, previous.version ?? getVersionOfChart(previous.chart))
  const staysOnRunningChart = runningChart && previous.chart === config.chart && !previous.isPatched
  const chart = staysOnRunningChart ? runningChart : resolveChartId(config.chart, config.version ?? undefined)
  if (runningChart && runningChart !== previous.chart)
    return { ...config, chart, cluster: { ...cluster, previous: { ...previous, chart: runningChart } } }
  return chart === config.chart ? config : { ...config, chart, version: null }
}

function resolveChartId(chartId: string, version = chartId): string {
  if (isChartPackageId(chartId)) return chartId
  return resolveVersion(version).id ?? chartId
}
