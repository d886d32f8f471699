import { finalsFirst } from '../../chart/catalog/catalog.ts'
import { type Lifetimes, lifetimeTree } from '../../chart/catalog/lifetimes.ts'
import { onceFor } from '../../text/once-for.ts'
import { patternBelow } from '../../text/values/pattern-tree.ts'
import { walkKeys } from '../../text/values/walk-keys.ts'
import { isAtLeast } from '../../text/formats/minor.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { get, pathOf } from '../../text/values/tree.ts'
import type { ImportedRelease } from './result.ts'

/**
 * The minor version of a chart version or of a range of patch releases: `0.30.1`, `v0.30.1-rc.2`, `0.30.x`, `~0.30.0` and `^0.30.0` are
 * 0.30. Null for wider ranges and invalid versions.
 */
export function chartMinor(version: string): string | null {
  const match = /^[~^=v\s]*(0|[1-9]\d{0,3})\.(0|[1-9]\d{0,3})(?:\.(?:[xX*]|\d+(?:[-+].*)?))?$/.exec(version)
  return match ? `${match[1]}.${match[2]}` : null
}

/** Whether a chart minor has a setting. */
export function isAlive(node: Lifetimes | null | undefined, minor: string): boolean {
  if (!node?.value) return false
  const { first, last } = node.value
  return isAtLeast(minor, first) && (last === null || isAtLeast(last, minor))
}

/** The chart minor versions that lack a setting. Every key of every file asks, so the answer is kept. */
const absentFrom = onceFor((node: Lifetimes) => finalsFirst.filter((minor) => !isAlive(node, minor)))

/** The setting or section at a path; undefined if no chart version has it. */
export const lifetimesAt = (tree: Lifetimes, path: Path): Lifetimes | undefined =>
  path.reduce<Lifetimes | undefined>((above, key) => above && patternBelow(above, key), tree)

/** Settings that a schema still lists while the templates reject them. Source: chart/templates/_validate.tpl of these versions. */
const rejected: readonly (readonly [path: string, first: string, last: string | null])[] = [
  ['deploy.volumeSnapshotController', '0.36', null],
  ['sync.toHost.volumeSnapshots', '0.36', '0.36'],
  ['sync.toHost.volumeSnapshotContents', '0.36', '0.36'],
  ['sync.fromHost.volumeSnapshotClasses', '0.36', '0.36'],
  ['rbac.enableVolumeSnapshotRules', '0.36', '0.36'],
]

/** The number of settings in the values that a chart minor version lists but rejects. */
const countRejected = (values: JsonObject, minor: string): number =>
  rejected.filter(
    ([path, first, last]) =>
      isAtLeast(minor, first) && isAtLeast(last ?? minor, minor) && get(values, pathOf(path)) !== undefined,
  ).length

/** Chart minor versions that accept every key of the values, newest first and candidates last; empty if a key is in no version. */
export function fittingMinors(values: JsonObject, tree: Lifetimes): readonly string[] {
  let fits = finalsFirst.filter((minor) => countRejected(values, minor) === 0)
  for (const { node } of walkKeys(values, tree)) {
    if (!node) return []
    const absent = absentFrom(node)
    if (absent.length > 0) fits = fits.filter((minor) => !absent.includes(minor))
  }
  return fits
}

/** The newest chart minor version that has every key of the values, ignoring keys that no version has. */
export function newestFitting(values: JsonObject, tree: Lifetimes): string {
  const missing = new Map(finalsFirst.map((minor) => [minor, countRejected(values, minor)]))
  for (const { node } of walkKeys(values, tree))
    for (const minor of node ? absentFrom(node) : []) missing.set(minor, (missing.get(minor) ?? 0) + 1)
  const least = Math.min(...missing.values())
  return finalsFirst.find((minor) => missing.get(minor) === least) ?? ''
}

/** The chart minor versions for values that are merged from several sources. */
export async function chartsWith(values: JsonObject): Promise<Pick<ImportedRelease, 'target' | 'fits'>> {
  const tree = await lifetimeTree()
  return { target: newestFitting(values, tree), fits: fittingMinors(values, tree) }
}
