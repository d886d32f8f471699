import type { Catalog } from '../catalog/catalog.ts'
import type { Chart } from '../render/chart.ts'
import type { ListedChart } from './listed-chart.ts'

// The core cannot read files, so the page and the command line give it the releases that are not built in.

export interface ChartSource {
  /** Newest first. */
  readonly listed: readonly ListedChart[]
  /**
   * Reads a package and opens it, as `openChartPackage` does. Returns null if it is not available now. The
   * core keeps the result for as long as the entry exists.
   */
  readonly openPackage: (
    entry: ListedChart,
  ) => Promise<{ readonly catalog: Catalog; readonly chart: Chart } | null>
}

const noCharts: readonly ListedChart[] = []

export let getChartSource: () => ChartSource | undefined = () => undefined

/** Takes a function, so that library calls that run at the same time can each have a source of their own. */
export function provideChartSource(getSource: typeof getChartSource): void {
  getChartSource = getSource
}

export const getListedCharts = (): readonly ListedChart[] => getChartSource()?.listed ?? noCharts

/** Compares the version first, because a source may have to read a package to tell its ID. */
export const findListedChart = (chartId: string, listed = getListedCharts()): ListedChart | undefined =>
  listed.find((entry) => chartId.startsWith(`${entry.version}@`) && entry.id === chartId)
