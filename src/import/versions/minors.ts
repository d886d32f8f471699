import { chartMinorsNewestStableFirst } from '../../core/chart/catalog/catalog.ts'
import { loadCatalog } from '../../core/chart/catalog/load-catalog.ts'
import { type KnownSettingsTree, loadKnownSettingsTree } from '../../core/chart/catalog/lifetimes.ts'
import { memoizePerObject } from '../../core/text/memoize-per-object.ts'
import { findChildForSegment } from '../../core/text/values/pattern-tree.ts'
import { walkSettingKeys } from '../../core/text/values/walk-setting-keys.ts'
import { isMinorAtLeast } from '../../core/text/formats/minor.ts'
import type { JsonObject, Path } from '../../core/text/json.ts'
import { getAtPath, splitDottedPath } from '../../core/text/values/tree.ts'
import type { ImportedRelease } from '../result.ts'
import { getListedCharts } from '../../core/chart/releases/chart-source.ts'
import { isNewerThanRules } from '../../core/chart/releases/resolve-version.ts'
import { findChartSetting } from '../../core/chart/catalog/fields.ts'

// Works out which minor versions of the chart (such as 0.36) accept a set of values. It uses the tree of
// known settings, in which each node has the first and the last minor version with that setting.

/** From 0.36, the schema still lists this setting, but templates/_validate.tpl rejects it. */
const rejectedPath = splitDottedPath('deploy.volumeSnapshotController')

/** The result is cached, because it is needed for every key of every file. */
const listMinorsWithoutSetting = memoizePerObject((setting: KnownSettingsTree) =>
  chartMinorsNewestStableFirst.filter((minor) => !existsInMinor(setting, minor)),
)

/** Lists the minor versions that accept every key of the values, newest first and release candidates last. */
export function listCompatibleMinors(
  values: JsonObject,
  knownSettings: KnownSettingsTree,
): readonly string[] {
  let minors = chartMinorsNewestStableFirst.filter((minor) => countRejectedSettings(values, minor) === 0)
  for (const { settingInAnyMinor } of walkSettingKeys(values, knownSettings)) {
    // No version accepts a key that is unknown to all of them, such as a typo.
    if (!settingInAnyMinor) return []
    const lackingMinors = listMinorsWithoutSetting(settingInAnyMinor)
    if (lackingMinors.length > 0) minors = minors.filter((minor) => !lackingMinors.includes(minor))
  }
  return minors
}

/**
 * Returns the minor version that lacks or rejects the fewest keys of the values; in a tie, the newest stable
 * one. Keys that no version has are ignored.
 */
function findBestMatchingMinor(values: JsonObject, knownSettings: KnownSettingsTree): string {
  let bestMinor = ''
  let fewestKeys = Infinity
  for (const [minor, keyCount] of countUnacceptedKeysByMinor(values, knownSettings)) {
    if (keyCount < fewestKeys) {
      bestMinor = minor
      fewestKeys = keyCount
    }
  }
  return bestMinor
}

/** Like `findBestMatchingMinor`, but takes the newest listed release if only it has one of the keys. */
export async function findBestMatchingChart(
  values: JsonObject,
  knownSettings: KnownSettingsTree,
): Promise<string> {
  const newest = getListedCharts().find(({ verified, version }) => verified && !version.includes('-'))
  if (newest && isNewerThanRules(newest.version)) {
    const newKeys = [...walkSettingKeys(values, knownSettings)].filter((key) => !key.settingInAnyMinor)
    const catalog = newKeys.length > 0 ? await loadCatalog(newest.id) : null
    if (catalog && newKeys.some(({ path }) => findChartSetting(catalog, path))) return newest.id
  }
  return findBestMatchingMinor(values, knownSettings)
}

/** The map has an entry for each minor version, newest first and release candidates last. */
function countUnacceptedKeysByMinor(
  values: JsonObject,
  knownSettings: KnownSettingsTree,
): ReadonlyMap<string, number> {
  const keyCountsByMinor = new Map<string, number>()
  for (const minor of chartMinorsNewestStableFirst) {
    keyCountsByMinor.set(minor, countRejectedSettings(values, minor))
  }
  for (const { settingInAnyMinor } of walkSettingKeys(values, knownSettings)) {
    if (!settingInAnyMinor) continue
    for (const minor of listMinorsWithoutSetting(settingInAnyMinor)) {
      keyCountsByMinor.set(minor, (keyCountsByMinor.get(minor) ?? 0) + 1)
    }
  }
  return keyCountsByMinor
}

/**
 * Computes the two fields of an imported release that must be updated when its values change, as after
 * merging several files.
 */
export async function findTargetAndCompatibleMinors(
  values: JsonObject,
): Promise<Pick<ImportedRelease, 'targetMinor' | 'compatibleMinors'>> {
  const knownSettings = await loadKnownSettingsTree()
  return {
    targetMinor: await findBestMatchingChart(values, knownSettings),
    compatibleMinors: listCompatibleMinors(values, knownSettings),
  }
}

const countRejectedSettings = (values: JsonObject, minor: string): number =>
  Number(isMinorAtLeast(minor, '0.36') && getAtPath(values, rejectedPath) !== undefined)

/** Checks whether a minor version of the chart has a setting. */
export function existsInMinor(setting: KnownSettingsTree | null | undefined, minor: string): boolean {
  const lifetime = setting?.data
  if (!lifetime) return false
  return isMinorInRange(minor, lifetime.first, lifetime.last)
}

/** Both ends are included. A `lastMinor` of null means that the range has no end. */
function isMinorInRange(minor: string, firstMinor: string, lastMinor: string | null): boolean {
  if (!isMinorAtLeast(minor, firstMinor)) return false
  return lastMinor === null || isMinorAtLeast(lastMinor, minor)
}

/** Returns the node of the setting or section at a path, or undefined if no chart version has it. */
export function findKnownSettingNode(
  knownSettings: KnownSettingsTree,
  path: Path,
): KnownSettingsTree | undefined {
  let node = knownSettings
  for (const key of path) {
    const child = findChildForSegment(node, key)
    if (!child) return undefined
    node = child
  }
  return node
}

/**
 * Matches the versions and ranges that lie within one minor version, such as `v0.30.1-rc.2`, `0.30.x` or
 * `~0.30`.
 */
const singleMinorVersionPattern =
  /^[~^=v\s]*(?<major>0|[1-9]\d{0,3})\.(?<minor>0|[1-9]\d{0,3})(?:\.(?:[xX*]|\d+(?:[-+].*)?))?$/

/**
 * Returns the minor version of a chart version or of a range of patch releases: `0.30.1`, `v0.30.1-rc.2`,
 * `0.30.x`, `~0.30.0` and `^0.30.0` are 0.30. Returns null for wider ranges and invalid versions.
 */
export function parseChartMinor(version: string): string | null {
  const numbers = singleMinorVersionPattern.exec(version)?.groups
  return numbers ? `${numbers['major']}.${numbers['minor']}` : null
}
