import { type Catalog, listPatchCatalogs } from '../../core/chart/catalog/catalog.ts'
import { loadCatalog, loadExactCatalog } from '../../core/chart/catalog/load-catalog.ts'
import { resolveVersion } from '../../core/chart/releases/resolve-version.ts'
import { isLaterRelease, toMinor } from '../../core/text/formats/minor.ts'
import type { JsonObject, Path } from '../../core/text/json.ts'
import { getAtPath, isPathPrefix, type PathChange } from '../../core/text/values/tree.ts'
import type { ReleaseRange } from '../result.ts'

// Finds the release that printed values with their defaults. The defaults of another patch release would pin
// its images, or drop the user's.

/** A release that may have printed the values, and what its user would have set. */
interface Reading {
  readonly catalog: Catalog
  readonly differences: readonly PathChange[]
}

/**
 * Each criterion decides only where those before it tie. A single release is overruled only by keys that fit
 * another minor version better, because `--reuse-values` keeps old keys too.
 */
export async function findPrintingRelease(
  values: JsonObject,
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
  const releases = catalogs.flatMap((catalog) => (catalog ? listPatchCatalogs(catalog) : []))
  const readings = [latest, ...releases, earliest]
    .filter((catalog) => catalog !== null)
    .map((catalog) => ({ catalog, differences: listDifferences(catalog.defaults) }))

  // Users rarely add or remove a key that has a default.
  const fitting = keepCheapest(readings, countChangedKeys)
  const isStated = latest?.chartVersion === printedBy
  if (isStated && fitting.some(({ catalog }) => toMinor(catalog.minor) === toMinor(latest.minor)))
    return latest

  const measureDistance = ({ catalog }: Reading): number => {
    if (catalog === latest || catalog === earliest) return 0
    const { chartVersion, minor } = catalog
    if (isLaterRelease(chartVersion, latest?.chartVersion ?? chartVersion)) return 2
    if (range.earliest === undefined || range.earliest === minor) return 0
    return isLaterRelease(range.earliest, chartVersion) ? 2 : 1
  }
  const costs: readonly ((reading: Reading) => number)[] = [
    measureDistance,
    ({ differences }) => differences.length,
    // If two releases differ in two images, one pinned image fits both. Few pin one that does not run.
    ({ differences }) => differences.filter(({ path }) => isSwitchedOff(values, path)).length,
    // With the target's defaults, the result renders exactly as the values do.
    ({ catalog }) => Number(catalog !== latest),
    // Far more users choose the version of Kubernetes than that of etcd.
    ({ differences }) => Number(!differences.some(({ path }) => isPathPrefix(distroPath, path))),
  ]
  return costs.reduce(keepCheapest, fitting)[0]?.catalog ?? null
}

const distroPath = ['controlPlane', 'distro']

function keepCheapest(
  readings: readonly Reading[],
  getCost: (reading: Reading) => number,
): readonly Reading[] {
  if (readings.length < 2) return readings
  const costs = readings.map(getCost)
  const lowestCost = Math.min(...costs)
  return readings.filter((_, index) => costs[index] === lowestCost)
}

const countChangedKeys = ({ differences }: Reading): number =>
  differences.filter(({ before, after }) => before === undefined || after === undefined).length

/** The distribution runs even if its switch is off. */
const isSwitchedOff = (values: JsonObject, path: Path): boolean =>
  !isPathPrefix(distroPath, path) &&
  path.some((_, depth) => getAtPath(values, [...path.slice(0, depth), 'enabled']) === false)
