import { type Catalog, getLatestPatchCatalog } from './catalog.ts'
import { getListedCharts } from '../releases/chart-source.ts'

// Tells whether we have verified our templates against the real chart of a patch version. Each minor version
// has one "built-in" patch version: the latest one for which we have a catalog. An unverified patch version
// is rendered like the built-in one, so its real manifests and images may differ.

/**
 * The number 6 for `0.20` means that the charts from 0.20.0 to 0.20.6 are all verified. There is no entry for
 * 0.37, of which only the built-in patch version is verified.
 * Source: chart/ at each tag of loft-sh/vcluster.
 */
const lastVerifiedPatchByMinor: Readonly<Record<string, number>> = {
  '0.20': 6,
  '0.21': 6,
  '0.22': 6,
  '0.23': 3,
  '0.24': 2,
  '0.25': 2,
  '0.26': 5,
  '0.27': 3,
  '0.28': 2,
  '0.29': 3,
  '0.30': 5,
  '0.31': 3,
  '0.32': 3,
  '0.33': 4,
  '0.34': 7,
  '0.35': 3,
  '0.36': 1,
  '0.38': 0,
}

/** Matches a final version such as `0.31.1`, but not `0.31.1-rc.1`. */
const finalVersionPattern = /^\d+\.\d+\.(?<patch>\d+)$/

/**
 * Checks whether the manifests and images that we render are exactly those of the catalog's chart version.
 * That is always so for a chart package that the user supplied.
 */
export function canRenderChartExactly(catalog: Catalog): boolean {
  const builtInVersion = getLatestPatchCatalog(catalog).chartVersion
  if (catalog.userChart || catalog.chartVersion === builtInVersion) return true
  const isVerifiedBySite = getListedCharts().some(
    ({ version, verified, replacesBuiltIn }) =>
      version === catalog.chartVersion && verified && !replacesBuiltIn,
  )
  if (isVerifiedBySite) return true
  const patchText = finalVersionPattern.exec(catalog.chartVersion)?.groups?.['patch']
  const lastVerifiedPatch = lastVerifiedPatchByMinor[catalog.minor]
  if (patchText === undefined || lastVerifiedPatch === undefined) return false
  return Number(patchText) <= lastVerifiedPatch
}
