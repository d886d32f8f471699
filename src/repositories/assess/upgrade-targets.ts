import { getCatalogOfExactVersion } from '../../core/chart/catalog/catalog.ts'
import { adviseVersion, getSupportStatus, type SupportContext } from '../../core/chart/facts/support.ts'
import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import {
  isNewerThanRules,
  resolveVersion,
  listWorkingMinors,
} from '../../core/chart/releases/resolve-version.ts'
import type { LoadedChart } from '../../core/chart/render-config.ts'
import { parsePatchNumber } from '../../core/text/formats/minor.ts'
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

/**
 * Returns the minor version at which upgrades end. The advice needs support dates, which the packages in a
 * folder lack, so a newer one of those counts too.
 */
export function findLastUpgradeMinor(context: SupportContext): string {
  const [newestMinor = ''] = listWorkingMinors()
  if (isNewerThanRules(newestMinor) && !getSupportStatus(newestMinor, context)) return newestMinor
  return adviseVersion(context, { isNewCluster: false }).minor
}
