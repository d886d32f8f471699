import type { SettingCondition } from '../symptoms/symptom.ts'
import { type Json, type JsonObject, isEmptyValue } from '../../core/text/json.ts'
import { get, pathOf } from '../../core/text/values/tree.ts'

/** The templates read switches that may be `auto` as text, so "false" is false. */
const isSame = (value: Json, expected?: Json): boolean =>
  value === expected || (typeof expected === 'boolean' && value === String(expected))

const tests: Readonly<Record<SettingCondition[1], (value: Json, expected?: Json) => boolean>> = {
  set: (value) => !isEmptyValue(value) && value !== 0 && value !== false,
  unset: isEmptyValue,
  is: isSame,
  not: (value, expected) => !isSame(value, expected),
  gt: (value, expected) => Number(value) > Number(expected),
  contains: (value, expected) =>
    typeof value === 'string' && typeof expected === 'string' && value.includes(expected),
}

/** Whether the values are as a cause expects them. */
export const fitsValues = (conditions: readonly SettingCondition[], values: JsonObject): boolean =>
  conditions.every(([path, is, expected]) => tests[is](get(values, pathOf(path)) ?? null, expected))

/** Whether the values rule a condition out. Without the chart's defaults, a setting that they omit decides nothing. */
export function contradictsValues(
  [path, is, expected]: SettingCondition,
  values: JsonObject,
  effective: JsonObject | null,
): boolean {
  const value = get(effective ?? values, pathOf(path))
  if (value === undefined && effective === null) return false
  // The chart decides whether `auto` is on.
  if (value === 'auto' && is === 'is' && expected === true) return false
  return !tests[is](value ?? null, expected)
}
