import { type Catalog, listPatchCatalogs } from '../../core/chart/catalog/catalog.ts'
import { loadCatalog, loadExactCatalog } from '../../core/chart/catalog/load-catalog.ts'
import { resolveVersion } from '../../core/chart/releases/resolve-version.ts'
import { isLaterRelease, toMinor } from '../../core/text/formats/minor.ts'
import type { JsonObject } from '../../core/text/json.ts'
import type { PathChange } from '../../core/text/values/tree.ts'
import type { ReleaseRange } from '../result.ts'

// Finds the release that printed values with their defaults. The defaults of another patch release would pin
// its images, or drop the user's.

/**
 * Keys decide first, because users rarely add or remove one that has a default. Next comes `printedBy`, and
 * then the values that differ. In a tie, the end of the range wins, or the newest release of the first minor.
 * Only the keys of another minor version overrule a single release: `--reuse-values` keeps old keys too.
 */
export async function findPrintingRelease(
  minors: readonly string[],
  {
    printedBy,
    minorInText,
  }: { readonly printedBy: string | ReleaseRange; readonly minorInText: string | null },
  listDifferences: (defaults: JsonObject) => readonly PathChange[],
): Promise<Catalog | null> {
  const range = typeof printedBy === 'string' ? { earliest: printedBy, latest: printedBy } : printedBy
  // An end may be a package, or lie between two releases that changed the defaults.
  const loadEnd = async (version = '') => {
    const { id, minor } = resolveVersion(version)
    const fitsText = minorInText === null || toMinor(minorInText) === minor
    return id !== null && fitsText ? loadExactCatalog(id, version) : null
  }
  const [latest, earliest, ...catalogs] = await Promise.all([
    loadEnd(range.latest),
    loadEnd(range.earliest),
    ...minors.map(loadCatalog),
  ])
  const isOutside = ({ chartVersion }: Catalog): boolean =>
    isLaterRelease(chartVersion, latest?.chartVersion ?? chartVersion) ||
    isLaterRelease(range.earliest ?? chartVersion, chartVersion)

  const releases = catalogs.flatMap((catalog) => (catalog ? listPatchCatalogs(catalog) : []))
  const [best] = [latest, ...releases, earliest]
    .filter((catalog) => catalog !== null)
    .map((catalog) => {
      const differences = listDifferences(catalog.defaults)
      return {
        catalog,
        keys: differences.filter(({ before, after }) => before === undefined || after === undefined).length,
        outside: Number(catalog !== latest && catalog !== earliest && isOutside(catalog)),
        values: differences.length,
      }
    })
    .toSorted((a, b) => a.keys - b.keys || a.outside - b.outside || a.values - b.values)
  if (!best) return null
  const isStated = latest?.chartVersion === printedBy && toMinor(best.catalog.minor) === toMinor(latest.minor)
  return isStated ? latest : best.catalog
}
