import type { Edit } from '../../config.ts'
import { isAtLeast } from '../../text/formats/minor.ts'
import { isObject, type Json, type JsonObject, type Path, type PathValue } from '../../text/json.ts'
import { equals, get, isPrefix, pathOf, set, unset } from '../../text/values/tree.ts'
import { groupBy } from '../../text/values/group-by.ts'
import type { Catalog } from './catalog.ts'
import { describe, knows } from './fields.ts'
import { type MovedSetting, movedSettings, type Part } from './moved-settings.ts'
import { releasedMinor } from './other-versions.ts'

/** A setting of an older chart, and the edits that rewrite it for a newer one. They leave its dropped parts in place. */
export interface SettingMove {
  readonly from: Path
  /** Empty if it was switched off or had no effect, so nothing is lost. */
  readonly to: readonly Path[]
  readonly edits: readonly Edit[]
}

/** The user's settings for a newer chart, and what happened to them. */
export interface Migration {
  /** With the moves applied and the dropped settings removed. */
  readonly values: JsonObject
  /** In order. They lose nothing. */
  readonly moves: readonly SettingMove[]
  /** The old paths of settings that were in effect and have no place in this chart. */
  readonly dropped: readonly Path[]
}

/**
 * Migrates the user's settings from any older chart to this one. A value that is already at the new path wins. Typos and settings of later
 * charts stay, so that the chart rejects them.
 *
 * The result is the same through any intermediate version, except for settings that one version rejects and the next accepts again (volume
 * snapshots in 0.36).
 */
export function migrateValues(overrides: JsonObject, catalog: Catalog): Migration {
  let values = overrides
  const moves: SettingMove[] = []
  const dropped: Path[] = []
  for (const setting of movedSettings) {
    const { from } = setting
    const value = get(values, from)
    if (value === undefined || !isOutdated(setting, value, catalog)) continue
    const parts = value === null ? [] : (setting.parts?.(value, overrides) ?? wholeOf(setting))
    const { kept, placed } = place(parts, from, values, catalog)
    const earlier = [...moves.map((move) => move.from), ...dropped]
    const rest = remainder(value, from, [...kept, ...earlier])
    const lost = rest.filter((path) => isInEffect(setting, get(values, path) ?? null))
    const isWhole = ![...lost, ...dropped].some((path) => isPrefix(from, path))
    const removed = isWhole ? [from] : [...kept, ...rest.filter((path) => !lost.includes(path))]
    const edits: readonly Edit[] = [
      ...removed.map((path) => ({ op: 'unset' as const, path })),
      ...placed
        .filter(({ path }) => isPrefix(from, path) || get(values, path) === undefined)
        .map((leaf) => ({ op: 'set' as const, ...leaf })),
    ]
    const to = setting.to.filter((section) => placed.some(({ path }) => isPrefix(section, path)))
    if (removed.length > 0) moves.push({ from, to, edits })
    dropped.push(...lost)
    values = edits.reduce(
      (all, edit) => (edit.op === 'set' ? set(all, edit.path, edit.value) : all),
      unset(values, from),
    )
  }
  return { values, moves, dropped }
}

/** Whether the chart rejects the value because it is for an older one, and this row has the chart's own successor. */
function isOutdated(setting: MovedSetting, value: Json, catalog: Catalog): boolean {
  const { from, gone, was } = setting
  const minor = releasedMinor(catalog)
  if (minor !== undefined && !isAtLeast(minor, `0.${gone}`)) return false
  if (was) {
    const isOld = was === 'object' ? isObject(value) : typeof value === 'string'
    return isOld && (describe(catalog, from)?.type ?? was) !== was
  }
  const rows = movedSettings.filter((other) => equals(other.from, from))
  const nearest = rows.find(({ to }) => to.some((path) => knows(catalog, path))) ?? rows[0]
  return nearest === setting && !knows(catalog, from)
}

const wholeOf = ({ to }: MovedSetting): readonly Part[] => to.map((path) => ['', path.join('.')])

const leavesOf = (value: Json, path: Path = []): readonly PathValue[] =>
  isObject(value) && Object.keys(value).length > 0
    ? Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, [...path, key]))
    : [{ path, value }]

/** The values that the chart has a free place for, at their new paths, and the old paths that are dealt with. */
function place(parts: readonly Part[], from: Path, values: JsonObject, catalog: Catalog) {
  const kept: Path[] = []
  const placed: PathValue[] = []
  for (const [key, to, convert] of parts) {
    const old = key === '' ? from : [...from, ...pathOf(key)]
    const given = get(values, old)
    if (given === undefined || given === null) continue
    if (to === '') kept.push(old)
    const converted = convert ? convert(given, catalog) : given
    if (to === '' || converted === undefined) continue
    for (const leaf of convert ? [{ path: [], value: converted }] : leavesOf(converted)) {
      const path = [...pathOf(to), ...leaf.path]
      const own = equals(path, from) ? undefined : get(values, path)
      if (!knows(catalog, path) || (own !== undefined && !equals(own, leaf.value))) continue
      kept.push([...old, ...leaf.path])
      placed.push({ path, value: leaf.value })
    }
  }
  return { kept, placed }
}

/** The largest sections of a value that contain none of these paths. */
function remainder(value: Json, at: Path, taken: readonly Path[]): readonly Path[] {
  const below = taken.filter((path) => isPrefix(at, path))
  if (below.length === 0) return [at]
  if (!isObject(value) || below.some((path) => path.length === at.length)) return []
  const byKey = groupBy(below, (path) => path[at.length] ?? '')
  return Object.entries(value).flatMap(([key, inner]) => remainder(inner, [...at, key], byKey.get(key) ?? []))
}

const isInEffect = ({ isAlwaysOn }: MovedSetting, value: Json): boolean =>
  isAlwaysOn ? (get(value, ['enabled']) ?? value) === false : !isOff(value)

/** Whether a section has no effect because its switch, or all of its switches, are off. */
function isOff(value: Json): boolean {
  if (!isObject(value)) return value === false || value === null || value === '' || equals(value, [])
  return value['enabled'] === false || Object.values(value).every(isOff)
}
