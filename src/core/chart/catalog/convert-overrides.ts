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

// Converts the user's overrides when they switch to another chart version, newer or older. The way forward is
// the migration in `migrate.ts`; this file adds the way back.

/** How a setting of newer charts is written for an older one. */
interface ReverseMove {
  readonly newerPath: Path
  readonly olderPath: Path
  readonly convert?: (value: Json) => Json
}

const reverseMoves: readonly ReverseMove[] = [
  { newerPath: splitDottedPath('sleep.auto'), olderPath: splitDottedPath('sleepMode'), convert: toSleepMode },
  { newerPath: splitDottedPath('platform.apiKey'), olderPath: splitDottedPath('external.platform.apiKey') },
  { newerPath: splitDottedPath('platform.project'), olderPath: splitDottedPath('external.platform.project') },
  ...listReversalsOfPlainMoves(),
]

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
  // Start from the settings as the running release has them, wherever the user has not edited them.
  let values = undoUneditedMoves(overrides, runningValues, currentCatalog)
  // These two steps act on settings that are too new for the target chart.
  values = restoreOlderPaths(values, targetCatalog)
  values = restoreOlderTypes(values, targetCatalog)
  // This step acts on settings that are too old for it.
  return findLosslessMoves(values, targetCatalog).reduce(applyMove, values)
}

/** Finds the moves to a newer chart that lose no part of their setting. */
function findLosslessMoves(overrides: JsonObject, catalog: Catalog): readonly SettingMove[] {
  const { moves, droppedPaths } = migrateValues(overrides, catalog)
  return moves.filter((move) => !droppedPaths.some((path) => isPathPrefix(move.oldPath, path)))
}

/**
 * Choosing the current chart may have moved settings of the running release to new paths. This moves each
 * setting back, with its original value, unless the user has edited it since.
 */
function undoUneditedMoves(
  overrides: JsonObject,
  runningValues: JsonObject,
  currentCatalog: Catalog,
): JsonObject {
  const movesLastFirst = findLosslessMoves(runningValues, currentCatalog).toReversed()
  let values = overrides
  for (const move of movesLastFirst) values = undoMoveIfUnedited(values, move, runningValues)
  return values
}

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

/** Settings that moved as a whole, without conversion, can simply move back. */
function listReversalsOfPlainMoves(): readonly ReverseMove[] {
  const reversals: ReverseMove[] = []
  for (const { oldPath, successorPaths, listMigratableParts } of movedSettings) {
    const [newerPath] = successorPaths
    const movesInParts = listMigratableParts !== undefined
    if (newerPath && !movesInParts) reversals.push({ newerPath, olderPath: oldPath })
  }
  return reversals
}

/** Moves each setting back that the chart only has under its older path. */
function restoreOlderPaths(overrides: JsonObject, catalog: Catalog): JsonObject {
  let values = overrides
  for (const { newerPath, olderPath, convert } of reverseMoves) {
    const value = getAtPath(values, newerPath)
    if (value === undefined) continue
    const hasOnlyOlderPath = !supportsSetting(catalog, newerPath) && supportsSetting(catalog, olderPath)
    const isOlderPathFree = getAtPath(values, olderPath) === undefined
    if (!hasOnlyOlderPath || !isOlderPathFree) continue
    const olderValue = convert ? convert(value) : value
    values = setAtPath(unsetAtPath(values, newerPath), olderPath, olderValue)
  }
  return values
}

/** Converts each setting back for which the chart still expects the older type. */
function restoreOlderTypes(overrides: JsonObject, catalog: Catalog): JsonObject {
  let values = overrides
  for (const { oldPath: path, oldType } of movedSettings) {
    const expectsOldType = oldType !== undefined && findChartSetting(catalog, path)?.type === oldType
    if (!expectsOldType) continue
    const value = getAtPath(values, path)
    if (!value) continue
    // Only two settings changed their type: an image that was a string, and the node pools that were a map.
    const olderValue = oldType === 'string' ? joinImageReference(value) : ungroupNodePools(value)
    if (olderValue) values = setAtPath(values, path, olderValue)
  }
  return values
}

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
