import type { Config, Edit, Patch, ValuesStart } from './config.ts'
import type { JsonObject } from './text/json.ts'
import { isNameAssumed, nameBy } from './cluster/assumptions/assume.ts'
import { equals, type PathChange, set, unset } from './text/values/tree.ts'

const isSameStart = (one: ValuesStart, other: ValuesStart): boolean =>
  one.presetId === other.presetId &&
  one.text === other.text &&
  one.isGiven === other.isGiven &&
  equals([...one.presetOptions], [...other.presetOptions])

/**
 * Applies a patch to a config and returns the result; the input is never mutated. `patch.overrides` first replaces all overrides, then
 * `patch.edits` run in order. Unchanged fields keep their identity, and `config` itself is returned if nothing changes, so callers can
 * compare with `===`.
 */
export function apply(config: Config, patch: Patch): Config {
  const chart = patch.chart ?? config.chart
  const cluster = merged(config.cluster, patch.cluster)
  const replaced =
    patch.overrides && !equals(patch.overrides, config.overrides) ? patch.overrides : config.overrides
  const edited = (patch.edits ?? []).reduce(applyEdit, replaced)
  const overrides = equals(edited, config.overrides) ? config.overrides : edited
  const release = merged(
    overrides !== config.overrides && isNameAssumed(config)
      ? nameBy(overrides, config.release)
      : config.release,
    patch.release,
  )
  const {
    host = config.host,
    text = config.text,
    invalidText = config.invalidText,
    notSecret = config.notSecret,
  } = patch
  const mutes = patch.mutes && !equals(patch.mutes, config.mutes) ? patch.mutes : config.mutes
  const confirmedChecks =
    patch.confirmedChecks && !equals([...patch.confirmedChecks], [...config.confirmedChecks])
      ? patch.confirmedChecks
      : config.confirmedChecks
  const start = patch.start && !isSameStart(patch.start, config.start) ? patch.start : config.start
  const aside = patch.aside && patch.aside.length + config.aside.length > 0 ? patch.aside : config.aside
  const next: Config = {
    chart,
    release,
    cluster,
    host,
    overrides,
    text,
    invalidText,
    mutes,
    confirmedChecks,
    start,
    aside,
    ...(notSecret && notSecret.length > 0 && { notSecret }),
  }
  return fields.every((field) => next[field] === config[field]) ? config : next
}

const fields = [
  'chart',
  'release',
  'cluster',
  'host',
  'overrides',
  'text',
  'invalidText',
  'mutes',
  'confirmedChecks',
  'start',
  'aside',
  'notSecret',
] as const

/** Converts one entry of a `diff` to an edit: `set` the new value, or `unset` the path if the value was removed. */
export const toEdit = ({ path, after }: Pick<PathChange, 'path' | 'after'>): Edit =>
  after === undefined ? { op: 'unset', path } : { op: 'set', path, value: after }

/** Applies one edit to the overrides. */
export function applyEdit(overrides: JsonObject, change: Edit): JsonObject {
  return change.op === 'set' ? set(overrides, change.path, change.value) : unset(overrides, change.path)
}

/** Shallow-merges `changes` into `part` (the release or the cluster). Returns `part` itself if no field differs. */
function merged<Part extends object>(part: Part, changes: Partial<Part> | undefined): Part {
  const differs = Object.entries(changes ?? {}).some(
    ([key, value]) => !Object.is(part[key as keyof Part], value),
  )
  return differs ? { ...part, ...changes } : part
}
