import type { SettingCondition } from '../symptoms/symptom.ts'
import { type Json, type JsonObject, isEmptyValue } from '../../core/text/json.ts'
import { getAtPath, splitDottedPath } from '../../core/text/values/tree.ts'

// A possible cause of an error can depend on the user's values, through conditions such as
// `settingEquals('sync.toHost.services.enabled', false)`. This file evaluates them.

/** Checks whether the values meet all conditions. */
export function meetsSettingConditions(conditions: readonly SettingCondition[], values: JsonObject): boolean {
  return conditions.every((condition) => {
    const { path } = condition
    return meetsCondition(getAtPath(values, splitDottedPath(path)) ?? null, condition)
  })
}

/**
 * Checks whether the values rule a condition out. `effectiveValues` are the overrides with the chart
 * defaults, or null if the defaults are unknown.
 */
export function contradictsValues(
  condition: SettingCondition,
  overrides: JsonObject,
  effectiveValues: JsonObject | null,
): boolean {
  const { path, operator, expectedValue } = condition
  const value = getAtPath(effectiveValues ?? overrides, splitDottedPath(path))
  const isValueUnknown = value === undefined && effectiveValues === null
  if (isValueUnknown) return false
  // A switch with the value `auto` may be on, because the chart decides that.
  const mustBeOn = operator === 'is' && expectedValue === true
  if (mustBeOn && value === 'auto') return false
  return !meetsCondition(value ?? null, condition)
}

function meetsCondition(value: Json, condition: SettingCondition): boolean {
  const { operator, expectedValue } = condition
  switch (operator) {
    // 0 and false count as neither `set` nor `unset`.
    case 'set':
      return !isEmptyValue(value) && value !== 0 && value !== false
    case 'unset':
      return isEmptyValue(value)
    case 'is':
      return isSameValue(value, expectedValue)
    case 'not':
      return !isSameValue(value, expectedValue)
    case 'gt':
      return Number(value) > Number(expectedValue)
    case 'contains':
      return typeof value === 'string' && typeof expectedValue === 'string' && value.includes(expectedValue)
  }
}

/**
 * Some switches can be true, false or `auto`. The chart compares them as text, so the string "false" equals
 * false.
 */
function isSameValue(value: Json, expectedValue: Json | undefined): boolean {
  if (value === expectedValue) return true
  return typeof expectedValue === 'boolean' && value === String(expectedValue)
}
