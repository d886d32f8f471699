import { t } from '../../i18n/index.ts'
import type { Json, JsonObject, Path } from '../../core/text/json.ts'
import { isSameJson, getAtPath } from '../../core/text/values/tree.ts'
import type { ConversionDraft } from './draft.ts'
import { getDottedNewKey, type LegacyRow, type NewKey } from '../../core/chart/legacy/row.ts'
import { isEmptyLegacyValue } from './value-types.ts'

// Applies one row of the conversion table to the values of a chart before 0.20. A row names an old key
// (`from`) and the keys that replace it in newer charts (`to`).

/** Writes the converted value of a row's old key to the draft, or notes why it is dropped. */
export function convertLegacyRow(row: LegacyRow, legacyValues: JsonObject, draft: ConversionDraft): void {
  const oldPath = row.from.split('.')
  const oldValue = getAtPath(legacyValues, oldPath)
  if (oldValue === undefined || isEmptyLegacyValue(oldValue) || isSameJson(oldValue, row.oldDefault)) return

  const { condition } = row
  if (condition && !isConditionMet(condition, legacyValues)) {
    draft.noteDropped(condition.reportedPath?.split('.') ?? oldPath, condition.dropReason())
    return
  }
  const newKey = chooseNewKey(row, draft)
  if (newKey === null) noteDroppedRow(row, draft)
  else moveValue(row, oldValue, newKey, draft)
}

export function noteQuotedFalse(path: Path, draft: ConversionDraft): void {
  draft.noteCaution(t`The old chart read "false" in quotes as true, so this stays on.`, path)
}

/** The old chart ignored some keys unless another key had a certain value. */
function isConditionMet(condition: NonNullable<LegacyRow['condition']>, legacyValues: JsonObject): boolean {
  const actualValue = getAtPath(legacyValues, condition.path.split('.'))
  return isSameJson(actualValue, condition.requiredValue)
}

/**
 * Chooses the key that gets the value, or returns null if the value must be dropped. The new chart may have
 * none of the row's keys:
 * - If the row has a `dropReason`, the value is then dropped.
 * - Otherwise, the key from the nearest chart version is used.
 */
function chooseNewKey(row: LegacyRow, draft: ConversionDraft): NewKey | null {
  const newKeys = row.to ?? []
  const dottedKeys = newKeys.map(getDottedNewKey)
  const shouldDrop = row.dropReason !== undefined && !dottedKeys.some((key) => draft.chartHasSetting(key))
  if (shouldDrop) return null
  const chosenKey = draft.chooseKeyForChart(dottedKeys)
  return newKeys.find((newKey) => getDottedNewKey(newKey) === chosenKey) ?? null
}

function moveValue(row: LegacyRow, oldValue: Json, newKey: NewKey, draft: ConversionDraft): void {
  const convert = findConversion(row, newKey)
  const convertedValue = convert ? convert(oldValue) : oldValue
  // A conversion returns undefined if the old value had no effect in the old chart.
  const hadNoEffect = convertedValue === undefined
  if (hadNoEffect) return

  const newPath = draft.toNewPath(getDottedNewKey(newKey))
  const newValue = draft.coerceValue(newPath, convertedValue)
  // Both the conversion and the coercion return null for a value that they reject.
  const isUnusable = newValue === null
  if (isUnusable) {
    noteDroppedRow(row, draft)
    return
  }
  const oldPath = row.from.split('.')
  const wasQuotedFalseReadAsTrue = convertedValue === 'false' && newValue === true
  if (wasQuotedFalseReadAsTrue) noteQuotedFalse(oldPath, draft)
  draft.writeValue(newPath, newValue, { shouldAppend: row.appendsToList })
  draft.noteMoved(oldPath, newPath, row.hint?.())
}

/** A new key may come as a pair with its own conversion, which replaces the conversion of the row. */
function findConversion(row: LegacyRow, newKey: NewKey): LegacyRow['convert'] {
  if (typeof newKey === 'string') return row.convert
  const [, conversionOfKey] = newKey
  return conversionOfKey
}

function noteDroppedRow(row: LegacyRow, draft: ConversionDraft): void {
  draft.noteDropped(row.from.split('.'), row.dropReason?.() ?? t`This value cannot be converted.`)
}
