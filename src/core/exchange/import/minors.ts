import { chartMinorsNewestStableFirst } from '../../chart/catalog/catalog.ts'
import { type KnownSettingsTree, loadKnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { memoizePerObject } from '../../text/once-for.ts'
import { findChildForSegment } from '../../text/values/pattern-tree.ts'
import { walkSettingKeys } from '../../text/values/walk-keys.ts'
import { isAtLeast } from '../../text/formats/minor.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { getAtPath, splitDottedPath } from '../../text/values/tree.ts'
import type { ImportedRelease } from './result.ts'

// Works out which minor versions of the chart (such as 0.36) fit a set of values. `Lifetimes` is a tree of
// all settings with the first and last minor version that has each (`last` is null if it still exists).

/**
 * Returns the minor version of a chart version or of a range of patch releases: `0.30.1`, `v0.30.1-rc.2`,
 * `0.30.x`, `~0.30.0` and `^0.30.0` are 0.30. Returns null for wider ranges and invalid versions.
 */
export function parseChartMinor(version: string): string | null {
  const match = /^[~^=v\s]*(0|[1-9]\d{0,3})\.(0|[1-9]\d{0,3})(?:\.(?:[xX*]|\d+(?:[-+].*)?))?$/.exec(version)
  return match ? `${match[1]}.${match[2]}` : null
}

/** Checks whether a chart minor has a setting. */
export function existsInMinor(node: KnownSettingsTree | null | undefined, minor: string): boolean {
  if (!node?.data) return false
  const { first, last } = node.data
  return isAtLeast(minor, first) && (last === null || isAtLeast(last, minor))
}

/**
 * Lists the minor versions that lack a setting. The result is cached, because it is needed for every key of
 * every file.
 */
const listMinorsWithoutSetting = memoizePerObject((node: KnownSettingsTree) =>
  chartMinorsNewestStableFirst.filter((minor) => !existsInMinor(node, minor)),
)

/** Returns the setting or section at a path, or undefined if no chart version has it. */
export const findSettingLifetimes = (tree: KnownSettingsTree, path: Path): KnownSettingsTree | undefined =>
  path.reduce<KnownSettingsTree | undefined>(
    (parent, key) => parent && findChildForSegment(parent, key),
    tree,
  )

/**
 * Settings that a schema still lists while the templates reject them. Source: chart/templates/_validate.tpl
 * of these versions.
 */
const rejectedSettings: readonly (readonly [path: string, first: string, last: string | null])[] = [
  ['deploy.volumeSnapshotController', '0.36', null],
  ['sync.toHost.volumeSnapshots', '0.36', '0.36'],
  ['sync.toHost.volumeSnapshotContents', '0.36', '0.36'],
  ['sync.fromHost.volumeSnapshotClasses', '0.36', '0.36'],
  ['rbac.enableVolumeSnapshotRules', '0.36', '0.36'],
]

/** Returns the number of settings in the values that a chart minor version lists but rejects. */
const countRejected = (values: JsonObject, minor: string): number =>
  rejectedSettings.filter(([path, first, last]) => {
    const isRejected = isAtLeast(minor, first) && (last === null || isAtLeast(last, minor))
    return isRejected && getAtPath(values, splitDottedPath(path)) !== undefined
  }).length

/**
 * Lists the minor versions that accept every key of the values, newest first and release candidates last. The
 * list is empty if no version has one of the keys.
 */
export function listFittingMinors(values: JsonObject, tree: KnownSettingsTree): readonly string[] {
  let fits = chartMinorsNewestStableFirst.filter((minor) => countRejected(values, minor) === 0)
  for (const { node } of walkSettingKeys(values, tree)) {
    // A key has no node if no chart version has it.
    if (!node) return []
    const lackingMinors = listMinorsWithoutSetting(node)
    if (lackingMinors.length > 0) fits = fits.filter((minor) => !lackingMinors.includes(minor))
  }
  return fits
}

/**
 * Returns the minor version that lacks the fewest keys of the values; in a tie, the newest. Keys that no
 * version has are ignored.
 */
export function findNewestFittingMinor(values: JsonObject, tree: KnownSettingsTree): string {
  const missingCounts = new Map(
    chartMinorsNewestStableFirst.map((minor) => [minor, countRejected(values, minor)]),
  )
  for (const { node } of walkSettingKeys(values, tree))
    for (const minor of node ? listMinorsWithoutSetting(node) : [])
      missingCounts.set(minor, (missingCounts.get(minor) ?? 0) + 1)
  const fewestMissing = Math.min(...missingCounts.values())
  return chartMinorsNewestStableFirst.find((minor) => missingCounts.get(minor) === fewestMissing) ?? ''
}

/**
 * Returns the best minor version (`target`) and all fitting ones for values that were merged from several
 * sources.
 */
export async function findFittingCharts(
  values: JsonObject,
): Promise<Pick<ImportedRelease, 'targetMinor' | 'compatibleMinors'>> {
  const tree = await loadKnownSettingsTree()
  return {
    targetMinor: findNewestFittingMinor(values, tree),
    compatibleMinors: listFittingMinors(values, tree),
  }
}
