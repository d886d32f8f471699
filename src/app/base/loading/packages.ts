import { type Catalog, formatChartVersion, isChartPackageId, type LoadedChart } from '../../../core/index.ts'
import { chartPackageMessages, addToVersionList, callPackageRenderedHandler } from './offered-charts.ts'
import { type PackageSource, openPackageInWorker } from './package-client.ts'
import { readStoredPackageSource, storePackageSource } from './stored-packages.ts'
import { createWorkerConnector } from './worker-client.ts'
// Vite resolves this URL at build time, so the linter cannot find it.
// oxlint-disable-next-line import/default
import packageWorkerUrl from './package.worker.ts?worker&url'

// Finds and opens charts that are not built in. Each comes from a package, which is the archive of a chart.
// The user can supply a package, and the site has packages for vCluster releases that are newer than this
// build.
//
// The ID of a package consists of its version and a hash of its content, such as `0.38.0@9f86d081884c7d65`.

/** An entry of `charts/index.json`, the list of the packages that are deployed with the site. */
export interface SiteChart {
  readonly version: string
  readonly id: string
  readonly file: string
}

const connectWorker = createWorkerConnector({
  // The name of the Trusted Types policy with which the browser allows the worker's script.
  policyName: 'wizard-package',
  scriptUrl: packageWorkerUrl,
  workerName: 'package',
})

const openedChartsById = new Map<string, LoadedChart>()

/**
 * Finds a packaged chart: already open, stored in this browser, or deployed with the site. Returns null if
 * the user has to provide it.
 */
export async function loadPackagedChart(packageId: string): Promise<LoadedChart | null> {
  const openedChart = openedChartsById.get(packageId)
  if (openedChart) return openedChart
  if (!isChartPackageId(packageId)) return null
  const storedSource = await readStoredPackageSource(packageId)
  if (storedSource) return openPackageSource(storedSource)
  return loadSiteChart(packageId)
}

/**
 * Opens the user's package, adds it to the version list, and stores it for later visits.
 * @throws Error with a message for the user
 */
export async function openPackageSource(source: PackageSource): Promise<LoadedChart> {
  const loadedChart = await openChart(source)
  const packageId = getPackageId(loadedChart.catalog)
  openedChartsById.set(packageId, loadedChart)
  addToVersionList({
    id: packageId,
    title: chartPackageMessages.fromPackage(formatPackageTitle(loadedChart.catalog)),
  })
  await storePackageSource(packageId, source)
  return loadedChart
}

/**
 * Opens a package in a worker. The worker renders manifests in the background, and notifies the page whenever
 * new manifests are ready.
 */
function openChart(source: PackageSource): Promise<LoadedChart> {
  return openPackageInWorker(source, connectWorker, callPackageRenderedHandler)
}

/**
 * Returns the ID of the package that a catalog comes from. Such a catalog has the ID in its field `minor`,
 * because configs and links refer to every chart by that field.
 */
export function getPackageId(catalog: Catalog): string {
  return catalog.minor
}

/** Returns a title such as `0.38.0`, or the name and version of a chart that has vCluster as a subchart. */
export function formatPackageTitle(catalog: Catalog): string {
  const { userChart } = catalog
  // The values of a subchart are nested below a prefix, such as `['vcluster']`.
  const hasVClusterAsSubchart = userChart && userChart.valuesPrefix.length > 0
  if (hasVClusterAsSubchart) return `${userChart.name} ${userChart.version}`
  return formatChartVersion(getPackageId(catalog))
}

let siteChartsPromise: Promise<readonly SiteChart[]> | null = null

/**
 * Lists the packages of this site, latest first. The first call fetches them and adds them to the version
 * list.
 */
export function listSiteCharts(): Promise<readonly SiteChart[]> {
  siteChartsPromise ??= fetchSiteCharts()
  return siteChartsPromise
}

async function loadSiteChart(packageId: string): Promise<LoadedChart | null> {
  const source = await downloadSitePackage(packageId)
  if (!source) return null
  const openedChart = await openChart(source)
  // The worker marks every package as supplied by the user, with `userChart`. A package of the site is not.
  const { userChart: _, ...catalog } = openedChart.catalog
  // The hash in the ID differs if the downloaded file is not the one that the index lists.
  if (getPackageId(catalog) !== packageId) return null
  openedChartsById.set(packageId, { ...openedChart, catalog })
  return { ...openedChart, catalog }
}

async function downloadSitePackage(packageId: string): Promise<PackageSource | null> {
  const siteCharts = await listSiteCharts()
  const siteChart = siteCharts.find(({ id }) => id === packageId)
  if (!siteChart) return null
  const response = await fetch(`${import.meta.env.BASE_URL}charts/${siteChart.file}`)
  return response.ok ? new Uint8Array(await response.arrayBuffer()) : null
}

async function fetchSiteCharts(): Promise<readonly SiteChart[]> {
  try {
    const response = await fetch(`${import.meta.env.BASE_URL}charts/index.json`)
    const entries: unknown = response.ok ? await response.json() : []
    const siteCharts = Array.isArray(entries) ? entries.filter(isSiteChart) : []
    addToVersionList(...siteCharts.map(({ id, version }) => ({ id, title: version })))
    return siteCharts
  } catch {
    // Without the list, only the built-in versions are offered.
    return []
  }
}

/** Matches the name of a package without a folder, such as `vcluster-0.38.0.tgz`. */
const packageFileNamePattern = /^[\w.+-]+\.tgz$/

function isSiteChart(entry: unknown): entry is SiteChart {
  if (typeof entry !== 'object' || entry === null) return false
  const hasAllFields = ['version', 'id', 'file'].every((key) => typeof Reflect.get(entry, key) === 'string')
  return hasAllFields && packageFileNamePattern.test(Reflect.get(entry, 'file') as string)
}
