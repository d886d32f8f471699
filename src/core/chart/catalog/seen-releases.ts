import { t } from '../../../i18n/index.ts'
import {
  isLaterPatchOfSameMinor,
  isChartPackageId,
  isMinorAtLeast,
  toMinor,
} from '../../text/formats/minor.ts'
import { getListedCharts } from '../releases/chart-source.ts'
import { type Catalog, getLatestPatchCatalog } from './catalog.ts'
import { findBuiltInVersion } from '../releases/newest-patch.ts'

// Tells whether we have verified our templates against the real chart of a patch version. Each minor version
// has one "built-in" patch version: the latest one for which we have a catalog. An unverified patch version
// is rendered like the built-in one, so its real manifests and images may differ.

/**
 * Up to this minor version, all patch versions before the built-in one are verified.
 * Source: chart/ at each tag of loft-sh/vcluster.
 */
const lastFullySeenMinor = '0.36'

/** See "Reconstructed charts" in docs/accuracy.md. */
export const reconstructedVersions: ReadonlySet<string> = new Set(['0.37.7', '0.38.0'])

/** Matches a final version such as `0.31.1`, but not `0.31.1-rc.1`. */
const finalVersionPattern = /^\d+\.\d+\.\d+$/

/**
 * Checks whether the manifests and images that we render are exactly those of the catalog's chart version.
 * That is always so for a chart package that the user supplied.
 */
export function canRenderChartExactly(catalog: Catalog): boolean {
  if (catalog.isPackageMissing) return false
  const { minor, chartVersion } = catalog
  const builtInVersion = getLatestPatchCatalog(catalog).chartVersion
  if (catalog.userChart || chartVersion === builtInVersion || isConfirmedByPackage(chartVersion)) return true
  return (
    finalVersionPattern.test(chartVersion) &&
    isMinorAtLeast(lastFullySeenMinor, minor) &&
    isLaterPatchOfSameMinor(builtInVersion, chartVersion)
  )
}

function isConfirmedByPackage(chartVersion: string): boolean {
  return getListedCharts().some(
    ({ version, verified, replacesBuiltIn }) => version === chartVersion && verified && !replacesBuiltIn,
  )
}

/** Says why Helm may render other manifests than ours. Returns null if there is no such reason. */
export function describeChartDoubt(catalog: Catalog): string | null {
  const { minor, chartVersion } = catalog
  if (catalog.isPackageMissing)
    return t`The package of chart ${chartVersion} could not be loaded, so the built-in chart is used. Its settings and manifests may differ.`
  if (!canRenderChartExactly(catalog))
    return t`We have not seen chart ${chartVersion}, so its manifests may differ from ours.`
  if (
    isChartPackageId(minor) ||
    !reconstructedVersions.has(chartVersion) ||
    isConfirmedByPackage(chartVersion)
  )
    return null
  return t`These manifests were not compared with chart ${chartVersion} and may differ. Check them with helm template.`
}

/** An unseen patch release after the built-in one may have settings of later charts. */
export function mayHaveBackports(catalog: Catalog): boolean {
  const { chartVersion } = catalog
  const builtInVersion = findBuiltInVersion(toMinor(chartVersion)) ?? chartVersion
  return isLaterPatchOfSameMinor(chartVersion, builtInVersion) && !canRenderChartExactly(catalog)
}
