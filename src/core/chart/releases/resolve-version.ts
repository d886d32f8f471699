import type { Config, RunningReleaseState } from '../../config.ts'
import {
  compareMinors,
  exactVersionPattern,
  isChartPackageId,
  parsePatchNumber,
  toMinor,
  formatChartVersion,
  isLaterPatchOfSameMinor,
} from '../../text/formats/minor.ts'
import { chartMinorsNewestFirst, releaseCandidateMinors } from '../catalog/catalog.ts'
import { getListedCharts, findListedChart } from './chart-source.ts'
import type { ListedChart } from './listed-chart.ts'
import { findBuiltInVersion, findNewestPatch, listFinalReleases } from './newest-patch.ts'

/** `id` is what `Config.chart` stores, and `minor` is always a plain minor version. */
export type ResolvedVersion =
  | { readonly kind: 'built-in'; readonly id: string; readonly minor: string }
  | { readonly kind: 'listed'; readonly id: string; readonly minor: string; readonly entry: ListedChart }
  | { readonly kind: 'unknown'; readonly id: null; readonly minor: string }

/**
 * Finds the chart for a version (`v0.39.1`), a minor version (its newest patch release) or a package ID. A
 * package never stands in for another patch release, because that would change the user's version.
 */
export function resolveVersion(version: string, listed = getListedCharts()): ResolvedVersion {
  const minor = toMinor(version)
  const isId = isChartPackageId(version)
  const entry = isId ? findListedChart(version, listed) : findVerifiedRelease(version, listed)
  if (entry && (isId || needsPackageId(entry, listed))) return { kind: 'listed', id: entry.id, minor, entry }
  if (!isId && chartMinorsNewestFirst.includes(minor)) return { kind: 'built-in', id: minor, minor }
  return { kind: 'unknown', id: null, minor }
}

function findVerifiedRelease(version: string, listed: readonly ListedChart[]): ListedChart | undefined {
  const minor = toMinor(version)
  // Flux appends a digest as build metadata.
  const exactVersion =
    parsePatchNumber(version) === null ? findNewestPatch(minor, listed) : version.replace(/^v|\+.*/g, '')
  // The user may ask for a minor version whose releases are all held back.
  if (exactVersion === undefined) return listFinalReleases(minor, listed)[0]
  return listed.find((entry) => entry.verified && entry.version === exactVersion)
}

/** As an ID, a minor version means the built-in release now, and the newest one when saved work is opened. */
function needsPackageId({ version, replacesBuiltIn }: ListedChart, listed: readonly ListedChart[]): boolean {
  const minor = toMinor(version)
  const isBuiltInRelease = version === findBuiltInVersion(minor) && !releaseCandidateMinors.includes(minor)
  return replacesBuiltIn === true || !isBuiltInRelease || version !== findNewestPatch(minor, listed)
}

/** Returns the ID of the newest patch release of a minor version. A package ID stays as it is. */
export const chooseChartId = (minor: string): string => resolveVersion(minor).id ?? minor

export type ChartFields = Pick<Config, 'chart' | 'version'>

/** Splits a built-in patch release, such as `0.36.1`, into the fields of a config. A chart ID stays whole. */
export const toChartFields = (versionOrId: string): ChartFields =>
  exactVersionPattern.test(versionOrId)
    ? { chart: toMinor(versionOrId), version: versionOrId }
    : { chart: versionOrId, version: null }

/** Like `resolveVersion`, but a patch release without a package stays too. Null if there is no such chart. */
export function resolveChartFields(version: string): ChartFields | null {
  const { kind, id } = resolveVersion(version)
  if (id === null) return null
  return { chart: id, version: kind === 'built-in' ? toChartFields(version).version : null }
}

/** Returns the stated patch release, or the chart ID if that stands for the same. */
export const getChartChoice = ({ chart, version }: ChartFields): string =>
  version === null || version === findBuiltInVersion(chart) ? chart : version

export const formatChartChoice = (fields: ChartFields): string => formatChartVersion(getChartChoice(fields))

/** For a minor version alone, we assume its newest patch release. The user's own package is exact. */
export const isPatchGuessed = ({ chart, version }: RunningReleaseState): boolean =>
  version === undefined && resolveVersion(chart).kind !== 'unknown'

/** Returns the exact version of a built-in chart or package. */
export const getVersionOfChart = (chartId: string): string =>
  findBuiltInVersion(chartId) ?? formatChartVersion(chartId)

/** Lists the ID of one chart for each minor version, built in or listed, newest first. */
export function listOfferedChartIds(listed = getListedCharts()): string[] {
  const minors = new Set([...listed.map(({ version }) => toMinor(version)), ...chartMinorsNewestFirst])
  return [...minors]
    .toSorted((a, b) => compareMinors(b, a))
    .flatMap((minor) => resolveVersion(minor, listed).id ?? [])
}

/** Like `listOfferedChartIds`, plus the newest release of each minor version even if it is held back. */
export function listSelectableChartIds(listed = getListedCharts()): string[] {
  return listOfferedChartIds(listed).flatMap((id) => {
    const [newest] = listFinalReleases(toMinor(id), listed)
    return newest && isLaterPatchOfSameMinor(newest.version, getVersionOfChart(id)) ? [newest.id, id] : [id]
  })
}

/** Lists the minor versions that the wizard may choose by itself, newest first. */
export const listWorkingMinors = (): string[] =>
  listOfferedChartIds()
    .map(toMinor)
    .filter((minor) => findNewestPatch(minor) !== undefined)

/** Our rules and upgrade notes end with the newest built-in minor version. */
export const isNewerThanRules = (version: string): boolean =>
  compareMinors(toMinor(version), chartMinorsNewestFirst[0] ?? '') > 0

/** Takes a version, a minor version or a package ID. A minor version's news are in its first release. */
export const getReleaseNotesUrl = (version: string): string =>
  `https://github.com/loft-sh/vcluster/releases/tag/v${toMinor(version)}.0`
