import { compareMinors, isChartPackageId, parsePatchNumber, toMinor } from '../../text/formats/minor.ts'
import { chartMinorsNewestFirst } from '../catalog/catalog.ts'
import { getListedCharts, findListedChart } from './chart-source.ts'
import type { ListedChart } from './listed-chart.ts'

/** `id` is what `Config.chart` stores, and `minor` is always a plain minor version. */
export type ResolvedVersion =
  | { readonly kind: 'built-in'; readonly id: string; readonly minor: string }
  | { readonly kind: 'listed'; readonly id: string; readonly minor: string; readonly entry: ListedChart }
  | { readonly kind: 'unknown'; readonly id: null; readonly minor: string }

/**
 * Finds the chart for a version (`v0.39.1`), a minor version (its newest final release) or a package ID. A
 * built-in chart is faster than a package, so it wins unless the two differ. A package never stands in for
 * another patch release, because that would change the user's version.
 */
export function resolveVersion(version: string, listed = getListedCharts()): ResolvedVersion {
  const minor = toMinor(version)
  const isId = isChartPackageId(version)
  const entry = isId ? findListedChart(version, listed) : findVerifiedRelease(version, listed)
  if (!isId && chartMinorsNewestFirst.includes(minor) && !entry?.replacesBuiltIn)
    return { kind: 'built-in', id: minor, minor }
  return entry ? { kind: 'listed', id: entry.id, minor, entry } : { kind: 'unknown', id: null, minor }
}

function findVerifiedRelease(version: string, listed: readonly ListedChart[]): ListedChart | undefined {
  const releases = listed.filter((entry) => entry.verified && toMinor(entry.version) === toMinor(version))
  if (parsePatchNumber(version) === null) return releases.find((entry) => !entry.version.includes('-'))
  // Flux appends a digest as build metadata.
  return releases.find((entry) => entry.version === version.replace(/^v|\+.*/g, ''))
}

/** Lists the ID of one chart for each minor version, built in or listed, newest first. */
export function listOfferedChartIds(listed = getListedCharts()): string[] {
  const minors = new Set([...listed.map(({ version }) => toMinor(version)), ...chartMinorsNewestFirst])
  return [...minors]
    .toSorted((a, b) => compareMinors(b, a))
    .flatMap((minor) => resolveVersion(minor, listed).id ?? [])
}

/** Our rules and upgrade notes end with the newest built-in minor version. */
export const isNewerThanRules = (version: string): boolean =>
  compareMinors(toMinor(version), chartMinorsNewestFirst[0] ?? '') > 0

/** Takes a version, a minor version or a package ID. A minor version's news are in its first release. */
export const getReleaseNotesUrl = (version: string): string =>
  `https://github.com/loft-sh/vcluster/releases/tag/v${toMinor(version)}.0`
