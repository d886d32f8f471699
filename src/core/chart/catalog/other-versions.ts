import { t } from '../../../i18n/index.ts'
import { patchSettings } from '../facts/patch-settings.ts'
import { compareMinors, isAtLeast, isPackageId, getNextMinor } from '../../text/formats/minor.ts'
import type { Json, Path } from '../../text/json.ts'
import { formatPath } from '../../text/values/tree.ts'
import type { Catalog } from './catalog.ts'
import type { Lifetime } from './lifetimes.ts'
import { findChildForSegment, type PathTreeNode, buildPathTree } from '../../text/values/pattern-tree.ts'
import spans from './setting-spans.json'

// When a chart version does not know a setting, finds out which other versions have it, so that the message
// can say "too new" or "removed" instead of "unknown".

/** A setting and the minor versions that have it. */
interface SettingLifetime extends Lifetime {
  readonly path: Path
}

/** A setting that only other chart versions have. */
export interface OtherVersions extends SettingLifetime {
  /** True if the setting was added in a later version, false if it was removed. */
  readonly isTooNew: boolean
  /**
   * If the setting is a section: the newest of the user's keys in it, provided that this key is newer than
   * the section.
   */
  readonly newest: SettingLifetime | null
}

type LifetimeNode = PathTreeNode<Lifetime>

let cachedTree: LifetimeNode | undefined

/**
 * Builds the tree of all settings on first use. The table `spans` maps a range of versions (`0.21-0.25`, or
 * `0.30-` if it is still open) to the paths of its settings, separated by spaces.
 */
const getLifetimeTree = (): LifetimeNode =>
  (cachedTree ??= buildPathTree(
    Object.entries(spans).flatMap(([span, paths]) => {
      const [first = '', last] = span.split('-')
      return paths.split(' ').map((path) => [path, { first, last: last || null }] as const)
    }),
  ))

/**
 * Returns the minor version of an official chart. Returns undefined for a chart package from the user, which
 * can have any version and settings.
 */
export const getReleasedMinor = ({ minor }: Catalog): string | undefined =>
  isPackageId(minor) ? undefined : minor

/**
 * Finds the versions that have a setting which a chart minor version (`0.30`) lacks. Returns null if no
 * version has it.
 * @param path the path up to the first key that the chart lacks
 * @param value the user's value at that path
 */
export function findOtherVersions(minor: string | undefined, path: Path, value?: Json): OtherVersions | null {
  if (minor === undefined) return null
  const node = path.reduce<LifetimeNode | undefined>(
    (parent, key) => parent && findChildForSegment(parent, key),
    getLifetimeTree(),
  )
  if (!node?.data) return null
  const { first, last } = node.data
  const isAddedLater = !isAtLeast(minor, first)
  const isRemoved = last !== null && !isAtLeast(last, minor)
  if (!isAddedLater && !isRemoved) return null
  const [newest = null] = [...listNestedLifetimes(node, path, isAddedLater ? value : null)]
    .filter((setting) => compareMinors(setting.first, first) > 0)
    .toSorted((a, b) => compareMinors(b.first, a.first))
  return { path, first, last, isTooNew: isAddedLater, newest }
}

/** Checks whether a setting, or a section above it, was added after a chart minor version. */
export const isNewerThanChart = (minor: string, path: Path): boolean =>
  !isPackageId(minor) && path.some((_, index) => findOtherVersions(minor, path.slice(0, index + 1))?.isTooNew)

function* listNestedLifetimes(
  parent: LifetimeNode,
  path: Path,
  value: Json | undefined,
): Generator<SettingLifetime> {
  if (typeof value !== 'object' || value === null) return
  for (const [key, child] of Object.entries(value)) {
    const node = findChildForSegment(parent, key)
    if (node?.data) yield { path: [...path, key], ...node.data }
    if (node) yield* listNestedLifetimes(node, [...path, key], child)
  }
}

/** Says which versions have the setting: `integrations.kubeVirt exists only in 0.21 and later.` */
export function describeVersions(setting: OtherVersions): string {
  const { path, last, isTooNew, newest } = setting
  if (!isTooNew && last !== null)
    return t`${formatPath(path)} was removed in ${getNextMinor(last)}: it exists only in ${formatVersionRange(setting)}.`
  return newest ? `${describeLifetime(setting)} ${describeLifetime(newest)}` : describeLifetime(setting)
}

const describeLifetime = (setting: SettingLifetime): string =>
  t`${formatPath(setting.path)} exists only in ${formatVersionRange(setting)}.`

/** Returns the first minor version with a setting, or the patch release that added it. */
const findFirstRelease = ({ path, first }: SettingLifetime): string =>
  patchSettings.find((setting) => setting.path === path.join('.'))?.since ?? first

function formatVersionRange(setting: SettingLifetime): string {
  const { last } = setting
  const since = findFirstRelease(setting)
  if (last === null) return t`${since} and later`
  return since === last ? last : t`${since} to ${last}`
}
