import type { Catalog } from '../catalog/catalog.ts'
import type { LoadedChart } from '../render-config.ts'
import { getChartSource, findListedChart } from './chart-source.ts'
import type { ListedChart } from './listed-chart.ts'

const chartsByEntry = new WeakMap<ListedChart, Promise<LoadedChart | null>>()
const loadedCatalogsByEntry = new WeakMap<ListedChart, Catalog>()

export function getLoadedListedCatalog(chartId: string): Catalog | undefined {
  const entry = findListedChart(chartId)
  return entry && loadedCatalogsByEntry.get(entry)
}

/** Returns null if no package with this ID is listed, or if it is not available now. */
export async function loadListedChart(packageId: string): Promise<LoadedChart | null> {
  const source = getChartSource()
  const entry = findListedChart(packageId)
  if (!source || !entry) return null
  const loading =
    chartsByEntry.get(entry) ?? source.openPackage(entry).then((opened) => applyEntry(opened, entry))
  chartsByEntry.set(entry, loading)
  const loadedChart = await loading.catch(() => null)
  if (loadedChart) loadedCatalogsByEntry.set(entry, loadedChart.catalog)
  // A failed download may succeed later.
  else chartsByEntry.delete(entry)
  return loading
}

function applyEntry(opened: LoadedChart | null, entry: ListedChart): LoadedChart | null {
  // The hash in the ID differs if the file is not the listed one.
  if (opened?.catalog.minor !== entry.id) return null
  // A release is installed from vCluster's repository, not from a file of the user.
  const { userChart: _, ...catalog } = opened.catalog
  const kubernetesVersionSupport = entry.kubernetesImages ?? catalog.kubernetesVersionSupport
  return { ...opened, catalog: { ...catalog, kubernetesVersionSupport } }
}
