import { type Catalog, getLatestPatchCatalog } from './catalog.ts'

// Tells whether we have seen the chart of a release. If not, it is rendered with the templates of the
// built-in release of its minor version, and its real manifests and images may differ.

/**
 * For each minor version, the last of the patch releases that were all compared with each other, from `.0`
 * on. 0.37 is missing, because only its built-in release is known.
 * Source: chart/ at each tag of loft-sh/vcluster.
 */
const lastComparedPatches: Readonly<Record<string, number>> = {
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

/** Matches a final release such as `0.31.1`, but not `0.31.1-rc.1`, and captures its patch number. */
const finalRelease = /^\d+\.\d+\.(\d+)$/

/**
 * Checks whether we have seen the chart of a catalog's release, so that its manifests and images are exact.
 * That is always so for a chart package that the user supplied.
 */
export function hasSeenChart(catalog: Catalog): boolean {
  const builtInVersion = getLatestPatchCatalog(catalog).chartVersion
  if (catalog.userChart || catalog.chartVersion === builtInVersion) return true
  const patch = finalRelease.exec(catalog.chartVersion)?.[1]
  const lastPatch = lastComparedPatches[catalog.minor]
  return patch !== undefined && lastPatch !== undefined && Number(patch) <= lastPatch
}
