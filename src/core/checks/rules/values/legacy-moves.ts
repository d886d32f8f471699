import { t } from '../../../../i18n/index.ts'
import type { Json, JsonObject, Path, JsonArray } from '../../../text/json.ts'
import {
  formatPath,
  getAtPath,
  isPathPrefix,
  isSameJson,
  setAtPath,
  splitDottedPath,
} from '../../../text/values/tree.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { Fix, RuleContext } from '../../engine/rule.ts'
import { findDisabledMoveTarget, listLeafPaths } from '../../engine/switched-sections.ts'
import {
  describeRenamedSettings,
  listRenamedSettings,
  type RenamedSetting,
} from '../../../chart/legacy/renamed-settings.ts'
import type { Edit } from '../../../config.ts'
import { mergeValues } from '../../../text/values/coalesce.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import { supportsSetting } from '../../../chart/catalog/fields.ts'
import { tryFitEditsToSchema } from '../../engine/schema-valid-edits.ts'

// Moves settings from before 0.20 to their current paths.

interface LegacyMove {
  /** Names the new paths. */
  readonly message: string
  /** Missing if the move would lose or overwrite a value. */
  readonly fix?: Fix
}

/** Returns null if no setting at or below the paths has a new path in this chart. */
export function findLegacyMove(context: RuleContext, paths: readonly Path[]): LegacyMove | null {
  const { overrides, values, chartMinor, catalog } = context
  const chart = {
    distro: resolveDistro(values, chartMinor),
    hasSetting: (path: Path) => supportsSetting(catalog, path),
  }
  const settings = paths.flatMap((path) => listRenamedSettings(overrides, path, chart))
  if (settings.length === 0) return null
  const message = describeRenamedSettings(settings)
  const moveFix = buildMoveFix(context, paths, settings)
  return moveFix ? { message, fix: moveFix } : { message }
}

function buildMoveFix(
  context: RuleContext,
  paths: readonly Path[],
  settings: readonly RenamedSetting[],
): Fix | null {
  const { overrides } = context
  const movesEverything = paths
    .flatMap((path) => listLeafPaths(getAtPath(overrides, path), path))
    .every((leafPath) => settings.some(({ oldPath }) => isPathPrefix(oldPath, leafPath)))
  const newValues = movesEverything ? convertSettings(overrides, settings) : null
  const setEdits = newValues && buildSetEdits(overrides, newValues)
  if (!setEdits?.length) return null

  const edits = [...paths.map(editValue.unset), ...setEdits]
  if (findDisabledMoveTarget(context, edits)) return null
  // Any further edit would remove a key that the new path does not have.
  if (tryFitEditsToSchema(context, overrides, edits)?.length !== edits.length) return null
  const [newName = '', ...otherNames] = settings.map(({ newPath }) => formatPath(newPath))
  return fix.toConfirm(otherNames.length === 0 ? t`Move it to ${newName}` : t`Use the new format`, ...edits)
}

/** Returns null if a value cannot be converted, or if the old chart ignored it. */
function convertSettings(overrides: JsonObject, settings: readonly RenamedSetting[]): JsonObject | null {
  let newValues: JsonObject = {}
  for (const { row, newPath, newValue } of settings) {
    const { condition } = row
    const wasIgnored =
      condition && getAtPath(overrides, splitDottedPath(condition.path)) !== condition.requiredValue
    if (newValue === null || wasIgnored) return null
    if (newValue === undefined) continue
    const joinedValue = joinLists(getAtPath(newValues, newPath), newValue) ?? newValue
    newValues = mergeValues(newValues, setAtPath({}, newPath, joinedValue))
  }
  return newValues
}

/** Returns null if the user has set one of the new paths to another value. */
function buildSetEdits(overrides: JsonObject, newValues: JsonObject): readonly Edit[] | null {
  const edits: Edit[] = []
  for (const path of listLeafPaths(newValues, [])) {
    const currentValue = getAtPath(overrides, path)
    const newValue = getAtPath(newValues, path) ?? null
    const joinedList = joinLists(currentValue, newValue)
    if (!joinedList && currentValue !== undefined && currentValue !== newValue) return null
    edits.push(editValue.set(path, joinedList ?? newValue))
  }
  return edits
}

function joinLists(first: Json | undefined, second: Json): JsonArray | null {
  if (!Array.isArray(first) || !Array.isArray(second)) return null
  const firstItems: JsonArray = first
  const secondItems: JsonArray = second
  return [
    ...firstItems,
    ...secondItems.filter((item) => !firstItems.some((other) => isSameJson(other, item))),
  ]
}
