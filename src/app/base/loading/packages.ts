import { type Catalog, formatChartTitle, isPackageId, type LoadedChart } from '../../../core/index.ts'
import { messages, offerCharts, reportPackageRendered } from './offered-charts.ts'
import { type PackageSource, openInWorker } from './package-client.ts'
import { createWorkerConnector } from './worker-client.ts'
// Vite resolves this URL at build time, so the linter cannot find it.
// oxlint-disable-next-line import/default
import packageWorkerUrl from './package.worker.ts?worker&url'

// Finds and opens charts that are not built in: packages that the user supplies, which are stored in
// IndexedDB, and packages that are deployed with the site. For a package, `catalog.minor` holds its ID
// instead of a minor version.

const maxStoredCharts = 5

/**
 * Null if the browser has no database, or blocks the data of sites: then even reading `indexedDB` can throw.
 */
function requestDatabase(): IDBOpenDBRequest | null {
  try {
    return 'indexedDB' in globalThis ? indexedDB.open('vcluster-wizard.charts', 1) : null
  } catch {
    return null
  }
}

/** Opens the database for data that is too large for a draft; null if the browser allows no storage. */
function openDatabase(): Promise<IDBDatabase | null> {
  return new Promise((resolve) => {
    const request = requestDatabase()
    if (!request) return resolve(null)
    request.addEventListener('upgradeneeded', () => request.result.createObjectStore('sources'))
    request.addEventListener('success', () => resolve(request.result))
    request.addEventListener('error', () => resolve(null))
  })
}

async function runStoreRequest<T>(
  mode: IDBTransactionMode,
  createRequest: (store: IDBObjectStore) => IDBRequest<T>,
): Promise<T | null> {
  const database = await openDatabase()
  if (!database) return null
  return new Promise((resolve) => {
    const request = createRequest(database.transaction('sources', mode).objectStore('sources'))
    request.addEventListener('success', () => resolve(request.result))
    request.addEventListener('error', () => resolve(null))
  })
}

/**
 * Stores a chart for drafts that use it and keeps only the latest few. If storage fails, the user has to open
 * the chart again.
 */
async function storeSource(id: string, source: PackageSource): Promise<void> {
  const keys = (await runStoreRequest('readonly', (store) => store.getAllKeys())) ?? []
  if (!keys.includes(id) && keys.length >= maxStoredCharts)
    await runStoreRequest('readwrite', (store) => store.delete(keys[0] ?? ''))
  await runStoreRequest('readwrite', (store) => store.put(source, id))
}

const startPort = createWorkerConnector({
  policyName: 'wizard-package',
  scriptUrl: packageWorkerUrl,
  workerName: 'package',
})

/** Charts opened on this page, by the id that configs use. */
const openedCharts = new Map<string, LoadedChart>()

/** Title of a chart: `0.38.0`, or name and version of a chart that has vCluster as a subchart. */
export function formatPackageTitle({ minor, userChart }: Catalog): string {
  // `below` is the path of vCluster's values within the user's chart; it is empty for vCluster's chart
  // itself.
  const wrapsVCluster = userChart && userChart.valuesPrefix.length > 0
  return wrapsVCluster ? `${userChart.name} ${userChart.version}` : formatChartTitle(minor)
}

/**
 * Opens the user's chart and stores it for later visits.
 * @throws Error with a message for the user
 */
export async function openPackageSource(source: PackageSource): Promise<LoadedChart> {
  const version = await openInWorker(source, startPort, reportPackageRendered)
  openedCharts.set(version.catalog.minor, version)
  offerCharts({ id: version.catalog.minor, title: messages.fromPackage(formatPackageTitle(version.catalog)) })
  await storeSource(version.catalog.minor, source)
  return version
}

/** A chart file deployed with the site. */
export interface SiteChart {
  readonly version: string
  readonly id: string
  readonly file: string
}

/** Checks an entry of `charts/index.json`. Its file must be a plain name such as `vcluster-0.38.0.tgz`. */
const isSiteChart = (entry: unknown): entry is SiteChart =>
  typeof entry === 'object' &&
  entry !== null &&
  ['version', 'id', 'file'].every((key) => typeof Reflect.get(entry, key) === 'string') &&
  /^[\w.+-]+\.tgz$/.test(Reflect.get(entry, 'file') as string)

let siteChartsPromise: Promise<readonly SiteChart[]> | null = null

async function fetchSiteCharts(): Promise<readonly SiteChart[]> {
  try {
    const response = await fetch(`${import.meta.env.BASE_URL}charts/index.json`)
    const list: unknown = response.ok ? await response.json() : []
    const charts = Array.isArray(list) ? list.filter(isSiteChart) : []
    offerCharts(...charts.map(({ id, version }) => ({ id, title: version })))
    return charts
  } catch {
    // Without the list, only the built-in versions are offered.
    return []
  }
}

/** Charts on this site that are newer than the built-in ones, latest first. */
export const listSiteCharts = (): Promise<readonly SiteChart[]> => (siteChartsPromise ??= fetchSiteCharts())

/**
 * Finds a chart by its id: already open, stored in this browser, or deployed with the site. Null if the user
 * has to provide it.
 */
export async function loadPackageVersion(id: string): Promise<LoadedChart | null> {
  const openedChart = openedCharts.get(id)
  if (openedChart || !isPackageId(id)) return openedChart ?? null
  const storedSource = await runStoreRequest(
    'readonly',
    (store) => store.get(id) as IDBRequest<PackageSource | undefined>,
  )
  if (storedSource) return openPackageSource(storedSource)
  const chart = (await listSiteCharts()).find((siteChart) => siteChart.id === id)
  const response = chart && (await fetch(`${import.meta.env.BASE_URL}charts/${chart.file}`))
  if (!response?.ok) return null
  // A vCluster release that is newer than this build.
  const version = await openInWorker(
    new Uint8Array(await response.arrayBuffer()),
    startPort,
    reportPackageRendered,
  )
  // `own` marks a chart that the user supplied. This one comes from the site, so the mark is removed.
  const { userChart: _, ...catalog } = version.catalog
  if (catalog.minor !== id) return null
  openedCharts.set(id, { ...version, catalog })
  return { ...version, catalog }
}
