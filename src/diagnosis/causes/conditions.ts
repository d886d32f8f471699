import type { SettingCondition } from '../symptoms/symptom.ts'
import { type Json, type JsonObject, isEmptyValue } from '../../core/text/json.ts'
import { getAtPath, splitDottedPath } from '../../core/text/values/tree.ts'

// A cause in the symptom tables can depend on the user's values, through conditions of the form
// `[path, operator, expected]`. This file evaluates them.

/** The chart's templates read switches that may be `auto` as text, so "false" equals false. */
const isSame = (value: Json, expected?: Json): boolean =>
  value === expected || (typeof expected === 'boolean' && value === String(expected))

/** The test for each operator of a condition. */
const testsByOperator: Readonly<Record<SettingCondition[1], (value: Json, expected?: Json) => boolean>> = {
  set: (value) => !isEmptyValue(value) && value !== 0 && value !== false,
  unset: isEmptyValue,
  is: isSame,
  not: (value, expected) => !isSame(value, expected),
  gt: (value, expected) => Number(value) > Number(expected),
  contains: (value, expected) =>
    typeof value === 'string' && typeof expected === 'string' && value.includes(expected),
}

/** Checks whether the values meet all conditions. */
export const meetsSettingConditions = (
  conditions: readonly SettingCondition[],
  values: JsonObject,
): boolean =>
  conditions.every(([path, operator, expected]) =>
    testsByOperator[operator](getAtPath(values, splitDottedPath(path)) ?? null, expected),
  )

/**
 * Checks whether the values rule a condition out. If the chart's defaults are unknown (`effective` is null),
 * a setting that the values omit decides nothing.
 */
export function contradictsValues(
  [path, operator, expected]: SettingCondition,
  values: JsonObject,
  effective: JsonObject | null,
): boolean {
  const value = getAtPath(effective ?? values, splitDottedPath(path))
  if (value === undefined && effective === null) return false
  // The chart decides whether `auto` is on.
  if (value === 'auto' && operator === 'is' && expected === true) return false
  return !testsByOperator[operator](value ?? null, expected)
}
