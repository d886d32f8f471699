import { getCatalogOfExactVersion } from '../../core/chart/catalog/catalog.ts'
import { adviseVersion, getSupportStatus, type SupportContext } from '../../core/chart/facts/support.ts'
import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import { getListedCharts } from '../../core/chart/releases/chart-source.ts'
import type { ListedChart } from '../../core/chart/releases/listed-chart.ts'
import {
  isNewerThanRules,
  listOfferedChartIds,
  resolveVersion,
} from '../../core/chart/releases/resolve-version.ts'
import type { LoadedChart } from '../../core/chart/render-config.ts'
import { isLaterPatchOfSameMinor, parsePatchNumber, toMinor } from '../../core/text/formats/minor.ts'
import { memoize } from '../trace/memoize.ts'

// The versions to which a virtual cluster can be upgraded, whether they are built in or listed packages.

// Packages are not kept here, because each call of the library has its own.
const loadBuiltInChart = memoize(loadChartOfMinor)

/** Loads the chart of a version, a minor version or a package ID. Returns null if we do not have it. */
export async function loadChartOfVersion(version: string): Promise<LoadedChart | null> {
  const { kind, id } = resolveVersion(version)
  if (kind === 'unknown') return null
  if (kind === 'listed') return loadChartOfMinor(id)
  const chart = await loadBuiltInChart(id)
  if (!chart || parsePatchNumber(version) === null) return chart
  return { ...chart, catalog: getCatalogOfExactVersion(chart.catalog, version) }
}

/** Finds the newest listed patch release that follows a version. */
export function findLaterListedPatch(baseVersion: string): ListedChart | undefined {
  return getListedCharts().find(
    ({ version, verified }) =>
      verified && !version.includes('-') && isLaterPatchOfSameMinor(version, baseVersion),
  )
}

/**
 * Returns the minor version at which upgrades end. The advice needs support dates, which the packages in a
 * folder lack, so a newer one of those counts too.
 */
export function findLastUpgradeMinor(context: SupportContext): string {
  const newestMinor = toMinor(listOfferedChartIds()[0] ?? '')
  if (isNewerThanRules(newestMinor) && !getSupportStatus(newestMinor, context)) return newestMinor
  return adviseVersion(context, { isNewCluster: false }).minor
}
