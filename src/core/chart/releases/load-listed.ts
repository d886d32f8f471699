import type { LoadedChart } from '../render-config.ts'
import { getChartSource } from './chart-source.ts'
import type { ListedChart } from './listed-chart.ts'

const chartsByEntry = new WeakMap<ListedChart, Promise<LoadedChart | null>>()

/** Returns null if no package with this ID is listed, or if it is not available now. */
export async function loadListedChart(packageId: string): Promise<LoadedChart | null> {
  const source = getChartSource()
  const entry = source?.listed.find(({ id }) => id === packageId)
  if (!source || !entry) return null
  const loading =
    chartsByEntry.get(entry) ?? source.openPackage(entry).then((opened) => applyEntry(opened, entry))
  chartsByEntry.set(entry, loading)
  // A failed download may succeed later.
  if (!(await loading.catch(() => null))) chartsByEntry.delete(entry)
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
