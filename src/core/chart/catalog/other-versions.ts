import { t } from '../../../i18n/index.ts'
import { patchSettings } from '../facts/patch-settings.ts'
import { compareMinors, isAtLeast, isPackageId, minorAfter } from '../../text/formats/minor.ts'
import type { Json, Path } from '../../text/json.ts'
import { formatPath } from '../../text/values/tree.ts'
import type { Catalog } from './catalog.ts'
import type { Lifetime } from './lifetimes.ts'
import { patternBelow, type PatternNode, patternTree } from '../../text/values/pattern-tree.ts'
import spans from './setting-spans.json'

/** A setting and the minor versions that have it. */
interface Dated extends Lifetime {
  readonly path: Path
}

/** A setting that only other chart versions have. */
export interface OtherVersions extends Dated {
  /** Otherwise it was removed. */
  readonly isTooNew: boolean
  /** The newest setting in the user's value of a section, if it came after the section. */
  readonly newest: Dated | null
}

type Spans = PatternNode<Lifetime>

let tree: Spans | undefined

/** `scripts/add-version/lifetimes.ts` explains the table. */
const spanTree = (): Spans =>
  (tree ??= patternTree(
    Object.entries(spans).flatMap(([span, paths]) => {
      const [first = '', last] = span.split('-')
      return paths.split(' ').map((path) => [path, { first, last: last || null }] as const)
    }),
  ))

/** The minor version of a chart; undefined for a package, whose version and settings may be anybody's. */
export const releasedMinor = ({ minor }: Catalog): string | undefined =>
  isPackageId(minor) ? undefined : minor

/**
 * The versions of the topmost key that a chart minor version (`0.30`) lacks; null if no version has it.
 * @param value the user's value at that path
 */
export function otherVersionsOf(minor: string | undefined, path: Path, value?: Json): OtherVersions | null {
  if (minor === undefined) return null
  const node = path.reduce<Spans | undefined>((above, key) => above && patternBelow(above, key), spanTree())
  if (!node?.value) return null
  const { first, last } = node.value
  const isLater = !isAtLeast(minor, first)
  if (!isLater && isAtLeast(last ?? minor, minor)) return null
  const [newest = null] = [...datedBelow(node, path, isLater ? value : null)]
    .filter((below) => compareMinors(below.first, first) > 0)
    .toSorted((a, b) => compareMinors(b.first, a.first))
  return { path, first, last, isTooNew: isLater, newest }
}

/** Whether a setting, or a section above it, came after a chart minor version. */
export const cameAfter = (minor: string, path: Path): boolean =>
  !isPackageId(minor) && path.some((_, last) => otherVersionsOf(minor, path.slice(0, last + 1))?.isTooNew)

function* datedBelow(above: Spans, at: Path, value: Json | undefined): Generator<Dated> {
  if (typeof value !== 'object' || value === null) return
  for (const [key, inner] of Object.entries(value)) {
    const node = patternBelow(above, key)
    if (node?.value) yield { path: [...at, key], ...node.value }
    if (node) yield* datedBelow(node, [...at, key], inner)
  }
}

/** Says which versions have the setting: `integrations.kubeVirt exists only in 0.21 and later.` */
export function describeVersions(found: OtherVersions): string {
  const { path, last, isTooNew, newest } = found
  if (!isTooNew && last !== null)
    return t`${formatPath(path)} was removed in ${minorAfter(last)}: it exists only in ${rangeOf(found)}.`
  return newest ? `${existsOnlyIn(found)} ${existsOnlyIn(newest)}` : existsOnlyIn(found)
}

const existsOnlyIn = (setting: Dated): string =>
  t`${formatPath(setting.path)} exists only in ${rangeOf(setting)}.`

/** The first minor version with a setting, or the patch release that brought it. */
const firstRelease = ({ path, first }: Dated): string =>
  patchSettings.find((one) => one.path === path.join('.'))?.since ?? first

function rangeOf(setting: Dated): string {
  const { last } = setting
  const since = firstRelease(setting)
  if (last === null) return t`${since} and later`
  return since === last ? last : t`${since} to ${last}`
}
