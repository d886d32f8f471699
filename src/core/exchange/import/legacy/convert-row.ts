import { t } from '../../../../i18n/index.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { isSameJson, getAtPath } from '../../../text/values/tree.ts'
import { createCautionNote } from '../result.ts'
import type { ConversionDraft, LegacyNote } from './draft.ts'
import { getDottedNewKey, type LegacyRow, type NewKey } from './row.ts'
import { hasNoLegacyEffect } from './value-types.ts'

// Applies one row of the conversion tables to values of a chart before 0.20. A row names an old key (`from`)
// and its possible targets in newer charts (`to`). A target is a dotted key, or a pair of a key and a
// function that converts the value for it.

/** Writes the converted value of a row's old key to the draft, or notes why it is dropped. */
export function convertLegacyRow(row: LegacyRow, legacyValues: JsonObject, draft: ConversionDraft): void {
  const oldPath = row.from.split('.')
  const oldValue = getAtPath(legacyValues, oldPath)
  if (oldValue === undefined || hasNoLegacyEffect(oldValue) || isSameJson(oldValue, row.oldDefault)) return

  // The old chart ignored some keys unless another key had a certain value.
  const { condition } = row
  if (condition && !isSameJson(getAtPath(legacyValues, condition.path.split('.')), condition.requiredValue))
    return draft.noteDropped(condition.reportedPath?.split('.') ?? oldPath, condition.dropReason())

  const target = chooseTarget(row, draft)
  if (target === null) return draft.noteDropped(oldPath, explainDroppedValue(row))
  const newKey = getDottedNewKey(target)
  const convert = typeof target === 'string' ? row.convert : target[1]
  const convertedValue = convert ? convert(oldValue) : oldValue
  // A conversion returns undefined if the old value had no effect, and null if it cannot be used.
  if (convertedValue === undefined) return
  const newValue = draft.coerceValue(newKey, convertedValue)
  if (newValue === null) return draft.noteDropped(oldPath, explainDroppedValue(row))

  if (convertedValue === 'false' && newValue === true) draft.notes.push(noteQuotedFalse(oldPath))
  const newPath = draft.write(newKey, newValue, { append: row.appendsToList })
  draft.noteMoved(oldPath, newPath, row.hint?.())
}

/** Returns null if the row has no targets, or says to drop its value when the new chart has none of them. */
function chooseTarget(row: LegacyRow, draft: ConversionDraft): NewKey | null {
  const targets = row.to ?? []
  const keys = targets.map(getDottedNewKey)
  if (row.dropReason !== undefined && !keys.some((key) => draft.chartHasSetting(key))) return null
  return targets[keys.indexOf(draft.chooseKey(keys))] ?? null
}

const explainDroppedValue = (row: LegacyRow): string =>
  row.dropReason?.() ?? t`This value cannot be converted.`

export const noteQuotedFalse = (path: Path): LegacyNote =>
  createCautionNote(t`The old chart read "false" in quotes as true, so this stays on.`, path)
