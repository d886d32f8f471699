import { asList, isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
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

// Converts the user's overrides when they switch to another chart version, newer or older.
//
// Newer charts have some settings at a new path, or with a new type. `migrateValues` returns the "moves" that
// adapt values to a newer chart. A move is a list of edits that takes one setting from its old path to its
// new path. This file applies such moves, and adds the way back to an older chart.

/**
 * Returns the overrides with the paths and types that the target chart has for them. Settings that cannot be
 * converted without loss stay unchanged, for the user to decide.
 * @param runningValues the values of the running release, if there is one
 */
export function convertOverrides(
  overrides: JsonObject,
  currentCatalog: Catalog,
  targetCatalog: Catalog,
  runningValues: JsonObject = {},
): JsonObject {
  let values = undoEarlierConversion(overrides, runningValues, currentCatalog)
  // These two steps act on settings that are too new for the target chart.
  values = restoreOldPaths(values, targetCatalog)
  values = restoreOldTypes(values, targetCatalog)
  // This step acts on settings that are too old for the target chart.
  return findLosslessMoves(values, targetCatalog).reduce(applyMove, values)
}

/** Finds the moves to a newer chart that lose no part of their setting. */
function findLosslessMoves(overrides: JsonObject, catalog: Catalog): readonly SettingMove[] {
  const { moves, droppedPaths } = migrateValues(overrides, catalog)
  return moves.filter((move) => !droppedPaths.some((path) => isPathPrefix(move.oldPath, path)))
}

/**
 * Undoes the moves of an earlier switch of the chart version, so that the settings are again written as in
 * the running release.
 *
 * For example, the release runs 0.31 with `sleepMode`. The user switched to 0.32, the current chart, which
 * moved the setting to `sleep.auto`. If the user now switches back, they should get their exact `sleepMode`
 * again.
 */
function undoEarlierConversion(
  overrides: JsonObject,
  runningValues: JsonObject,
  currentCatalog: Catalog,
): JsonObject {
  // The earlier moves were not recorded, so we compute them again.
  const movesLastFirst = findLosslessMoves(runningValues, currentCatalog).toReversed()
  let values = overrides
  for (const move of movesLastFirst) values = undoMoveIfUnedited(values, move, runningValues)
  return values
}

/** Puts the original value back at its old path, unless the user has edited the setting since the move. */
function undoMoveIfUnedited(values: JsonObject, move: SettingMove, runningValues: JsonObject): JsonObject {
  const originalValue = getAtPath(runningValues, move.oldPath)
  if (originalValue === undefined) return values
  const setEdits = move.edits.filter((edit) => edit.op === 'set')
  const isUnedited = setEdits.every(({ path, value }) => isSameJson(getAtPath(values, path), value))
  if (!isUnedited) return values

  let valuesWithoutMove = values
  for (const { path } of setEdits) valuesWithoutMove = unsetAtPath(valuesWithoutMove, path)
  const isOldPathFree = getAtPath(valuesWithoutMove, move.oldPath) === undefined
  return isOldPathFree ? setAtPath(valuesWithoutMove, move.oldPath, originalValue) : values
}

/** How a setting of newer charts is written for an older one. */
interface ReverseMove {
  readonly newPath: Path
  readonly oldPath: Path
  readonly convert?: (value: Json) => Json
}

const reverseMoves: readonly ReverseMove[] = [
  { newPath: splitDottedPath('sleep.auto'), oldPath: splitDottedPath('sleepMode'), convert: toSleepMode },
  { newPath: splitDottedPath('platform.apiKey'), oldPath: splitDottedPath('external.platform.apiKey') },
  { newPath: splitDottedPath('platform.project'), oldPath: splitDottedPath('external.platform.project') },
  ...listReversalsOfPlainMoves(),
]

/** Converts a value of `sleep.auto` back to the older `sleepMode`. */
function toSleepMode(sleepAuto: Json): Json {
  if (!isObject(sleepAuto)) return sleepAuto
  const { timezone, wakeup, ...autoSleep } = sleepAuto
  const sleepMode: Record<string, Json> = { enabled: true }
  if (timezone !== undefined) sleepMode['timeZone'] = timezone
  sleepMode['autoSleep'] = autoSleep
  if (wakeup !== undefined) sleepMode['autoWakeup'] = wakeup
  return sleepMode
}

/** Lists the way back for each setting whose value moved unchanged to a new path. */
function listReversalsOfPlainMoves(): readonly ReverseMove[] {
  const reversals: ReverseMove[] = []
  for (const setting of movedSettings) {
    // A setting that was removed has no successor.
    const [newPath] = setting.successorPaths
    // Only a setting whose value needs a conversion has a function that takes the value apart.
    const needsConversion = setting.listMigratableParts !== undefined
    if (newPath && !needsConversion) reversals.push({ newPath, oldPath: setting.oldPath })
  }
  return reversals
}

/** Moves each setting back that the chart only has under its old path. */
function restoreOldPaths(overrides: JsonObject, catalog: Catalog): JsonObject {
  let values = overrides
  for (const { newPath, oldPath, convert } of reverseMoves) {
    const value = getAtPath(values, newPath)
    if (value === undefined) continue
    const hasOnlyOldPath = !supportsSetting(catalog, newPath) && supportsSetting(catalog, oldPath)
    const isOldPathFree = getAtPath(values, oldPath) === undefined
    if (!hasOnlyOldPath || !isOldPathFree) continue
    const oldValue = convert ? convert(value) : value
    values = setAtPath(unsetAtPath(values, newPath), oldPath, oldValue)
  }
  return values
}

/** Only two settings have ever changed their type, so the old type is enough to tell them apart. */
const convertersByOldType = {
  /** `sync.toHost.pods.rewriteHosts.initContainer.image` was a string, and is now a map. */
  string: joinImageReference,
  /** `privateNodes.autoNodes` was a map, and is now a list. */
  object: ungroupNodePools,
}

/** Converts each setting back for which the chart still expects the old type. */
function restoreOldTypes(overrides: JsonObject, catalog: Catalog): JsonObject {
  let values = overrides
  for (const { oldPath: path, oldType } of movedSettings) {
    const expectsOldType = oldType !== undefined && findChartSetting(catalog, path)?.type === oldType
    if (!expectsOldType) continue
    const value = getAtPath(values, path)
    if (!value) continue
    const oldValue = convertersByOldType[oldType](value)
    if (oldValue) values = setAtPath(values, path, oldValue)
  }
  return values
}

/**
 * Joins registry, repository and tag into one string. Returns undefined if one of them is left to the chart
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
 * Undoes the grouping of node pools by provider: `[{provider: aws, static: [{name: a}]}]` becomes
 * `{static: [{name: a, provider: aws}]}`. Returns undefined if a provider has settings besides its lists of
 * pools.
 */
function ungroupNodePools(providerGroups: Json): Json | undefined {
  let poolsByType: JsonObject = {}
  for (const { provider = '', ...groupPoolsByType } of asList(providerGroups).filter(isObject)) {
    for (const [poolType, pools] of Object.entries(groupPoolsByType)) {
      if (!Array.isArray(pools)) return undefined
      const olderPools = asList(pools)
        .filter(isObject)
        .map((pool) => toOlderNodePool(pool, provider))
      poolsByType = { ...poolsByType, [poolType]: [...read.list(poolsByType, [poolType]), ...olderPools] }
    }
  }
  return Object.keys(poolsByType).length > 0 ? poolsByType : undefined
}

/** In older charts, each pool names its provider, and `nodeTypeSelector` is called `requirements`. */
function toOlderNodePool({ nodeTypeSelector, ...otherFields }: JsonObject, provider: Json): JsonObject {
  const pool = { ...otherFields, provider }
  return nodeTypeSelector ? { ...pool, requirements: nodeTypeSelector } : pool
}
