import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import {
  isSameJson,
  getAtPath,
  isPathPrefix,
  splitDottedPath,
  read,
  setAtPath,
  unsetAtPath,
} from '../../text/values/tree.ts'
import type { Catalog } from './catalog.ts'
import { findChartSetting, supportsSetting } from './fields.ts'
import { migrateValues, type SettingMove } from './migrate.ts'
import { movedSettings } from './moved-settings.ts'
import { applyMove } from './moves.ts'

// Converts the user's overrides when they switch to another chart version, newer or older. `migrate.ts`
// handles the way forward; this file adds the way back.

/**
 * Finds the moves that lose no part of their setting. Other settings stay unchanged, for the user to decide.
 */
function findLosslessMoves(overrides: JsonObject, catalog: Catalog): readonly SettingMove[] {
  const { moves, dropped } = migrateValues(overrides, catalog)
  return moves.filter(({ from }) => !dropped.some((path) => isPathPrefix(from, path)))
}

/**
 * If the running release has old settings that were migrated and not edited since, restores them to their
 * original form.
 */
function undoUnchangedMoves(overrides: JsonObject, runningValues: JsonObject, catalog: Catalog): JsonObject {
  return findLosslessMoves(runningValues, catalog).reduceRight((values, { from, edits }) => {
    const addedValues = edits.flatMap((edit) => (edit.op === 'set' ? [edit] : []))
    const originalValue = getAtPath(runningValues, from)
    const isUnchanged = addedValues.every(({ path, value }) => isSameJson(getAtPath(values, path), value))
    const withoutAddedValues = addedValues.reduce((result, { path }) => unsetAtPath(result, path), values)
    const isOldPathFree = getAtPath(withoutAddedValues, from) === undefined
    if (originalValue === undefined || !isOldPathFree || !isUnchanged) return values
    return setAtPath(withoutAddedValues, from, originalValue)
  }, overrides)
}

/** Converts a value of `sleep.auto` back to the older `sleepMode`. */
function toSleepMode(value: Json): Json {
  if (!isObject(value)) return value
  const { timezone, wakeup, ...autoSleep } = value
  return {
    enabled: true,
    ...(timezone !== undefined && { timeZone: timezone }),
    autoSleep,
    ...(wakeup !== undefined && { autoWakeup: wakeup }),
  }
}

/**
 * Joins registry, repository and tag into one string. Returns undefined if a part is left to the chart
 * default.
 */
function joinImageReference(image: Json): Json | undefined {
  const [registry, repository, tag] = ['registry', 'repository', 'tag'].map((key) => getAtPath(image, [key]))
  if (typeof registry !== 'string' || typeof repository !== 'string' || typeof tag !== 'string')
    return undefined
  if (registry === '') return `${repository}:${tag}`
  // vCluster inserts `library/` between a registry and a repository without a slash.
  const prefix = repository.includes('/') ? `${registry}/` : `${registry}/library/`
  return `${prefix}${repository}:${tag}`
}

/**
 * Undoes the grouping of node pools by provider: `[{provider: aws, static: [pool]}]` becomes
 * `{static: [pool]}`, with the provider in each pool. Returns undefined if a provider has settings of its
 * own.
 */
function ungroupNodePools(groups: Json): Json | undefined {
  let pools: JsonObject = {}
  for (const { provider = '', ...kinds } of read.objectList(groups, []))
    for (const kind of Object.keys(kinds)) {
      if (!Array.isArray(kinds[kind])) return undefined
      const providerPools = read
        .objectList(kinds, [kind])
        .map(({ nodeTypeSelector: requirements, ...pool }) =>
          Object.assign(pool, { provider }, requirements && { requirements }),
        )
      pools = { ...pools, [kind]: [...read.list(pools, [kind]), ...providerPools] }
    }
  return Object.keys(pools).length > 0 ? pools : undefined
}

/** Gives settings the type that an older chart has for them. */
const restoreOldTypes = (overrides: JsonObject, catalog: Catalog): JsonObject =>
  movedSettings.reduce((values, { from, oldType }) => {
    const value =
      oldType && findChartSetting(catalog, from)?.type === oldType ? getAtPath(values, from) : undefined
    // Only two settings changed their type: an image that was a string, and the node pools that were a map.
    const oldValue = value && (oldType === 'string' ? joinImageReference(value) : ungroupNodePools(value))
    return oldValue ? setAtPath(values, from, oldValue) : values
  }, overrides)

type ReverseMove = readonly [newer: Path, older: Path, convert?: (value: Json) => Json]

const reverseMoves: readonly ReverseMove[] = [
  [splitDottedPath('sleep.auto'), splitDottedPath('sleepMode'), toSleepMode],
  [splitDottedPath('platform.apiKey'), splitDottedPath('external.platform.apiKey')],
  [splitDottedPath('platform.project'), splitDottedPath('external.platform.project')],
  // Settings that moved as a whole, without conversion, can simply move back.
  ...movedSettings.flatMap(({ from, to: [to], parts }): ReverseMove[] => (to && !parts ? [[to, from]] : [])),
]

/** Moves settings that an older chart has under their earlier names. */
const restoreOldNames = (overrides: JsonObject, catalog: Catalog): JsonObject =>
  reverseMoves.reduce((values, [newer, older, convert]) => {
    const value = getAtPath(values, newer)
    if (value === undefined || supportsSetting(catalog, newer) || !supportsSetting(catalog, older))
      return values
    if (getAtPath(values, older) !== undefined) return values
    return setAtPath(unsetAtPath(values, newer), older, convert ? convert(value) : value)
  }, overrides)

/**
 * Returns the overrides under the names that another chart version has for them.
 * @param runningValues the values of the running release, if there is one
 */
export function convertOverrides(
  overrides: JsonObject,
  from: Catalog,
  to: Catalog,
  runningValues: JsonObject = {},
): JsonObject {
  const restoredValues = undoUnchangedMoves(overrides, runningValues, from)
  const downgradedValues = restoreOldTypes(restoreOldNames(restoredValues, to), to)
  return findLosslessMoves(downgradedValues, to).reduce(applyMove, downgradedValues)
}
