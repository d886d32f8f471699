import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'

// Implements the functions and operators of Terraform's language (HCL) that we evaluate. Each returns
// undefined for unknown input.

/**
 * A value, or undefined if only Terraform can evaluate it. A known collection can have unknown items, which
 * are texts with `${...}`.
 */
export type HclValue = Json | undefined

export const isResolvedHclText = (value: HclValue): value is string =>
  typeof value === 'string' && !/[$%]\{/.test(value)

/** Marks the lists that are sets. When Terraform iterates over a set, each item is also its key. */
const sets = new WeakSet<readonly Json[]>()

const isList = (value: HclValue): value is readonly Json[] => Array.isArray(value)
const isTextList = (value: HclValue): value is readonly string[] =>
  isList(value) && value.every(isResolvedHclText)
const isMap = (value: HclValue): value is JsonObject => isObject(value) && isTextList(Object.keys(value))

/** Returns the keys and values of a collection, in Terraform's order. */
export function listHclEntries(value: HclValue): readonly (readonly [string | number, Json])[] | undefined {
  if (isList(value))
    return value.map((item, index) => [sets.has(value) && isResolvedHclText(item) ? item : index, item])
  return isMap(value) ? Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)) : undefined
}

export function toHclSet(items: HclValue): HclValue {
  if (!isTextList(items)) return undefined
  const set = [...new Set(items)].toSorted()
  sets.add(set)
  return set
}

type HclFunction = (...values: readonly HclValue[]) => HclValue

/** Source: developer.hashicorp.com/terraform/language/functions. */
export const hclFunctions: ReadonlyMap<string, HclFunction> = new Map(
  Object.entries<HclFunction>({
    toset: toHclSet,
    tomap: (map) => map,
    tolist: (list) => (isList(list) ? [...list] : undefined),
    // A missing attribute can have a default in its type, so the fallback is not certain.
    try: (first) => first,
    length: (collection) => listHclEntries(collection)?.length,
    keys: (map) => listHclEntries(map)?.map(([key]) => key),
    values: (map) => listHclEntries(map)?.map(([, value]) => value),
    concat: (...lists) => (lists.every(isList) ? lists.flat() : undefined),
    merge: (...maps) =>
      maps.every(isMap) ? Object.fromEntries(maps.flatMap((map) => Object.entries(map))) : undefined,
    contains: (list, item) => (isTextList(list) && isResolvedHclText(item) ? list.includes(item) : undefined),
    lookup(map, key, fallback) {
      if (!isMap(map) || !isResolvedHclText(key)) return undefined
      return Object.hasOwn(map, key) ? getAtPath(map, [key]) : fallback
    },
    lower: (text) => (isResolvedHclText(text) ? text.toLowerCase() : undefined),
  }),
)

/** The operators, grouped from the lowest to the highest precedence. */
export const hclOperators = [['||'], ['&&'], ['==', '!='], ['<', '>', '<=', '>='], ['+', '-'], ['*']]

export function applyHclOperator(operator: string, a: HclValue, b: HclValue): HclValue {
  if (operator === '==' || operator === '!=') {
    const isPlain = [a, b].every(
      (operand) =>
        operand === null ||
        isResolvedHclText(operand) ||
        typeof operand === 'number' ||
        typeof operand === 'boolean',
    )
    // Terraform converts variables to their declared type first.
    const isComparable = typeof a === typeof b || a === null || b === null
    if (!isPlain || !isComparable) return undefined
    return operator === '==' ? a === b : a !== b
  }
  if (typeof a === 'boolean' && typeof b === 'boolean') return { '&&': a && b, '||': a || b }[operator]
  if (typeof a !== 'number' || typeof b !== 'number') return undefined
  return { '<': a < b, '>': a > b, '<=': a <= b, '>=': a >= b, '+': a + b, '-': a - b, '*': a * b }[operator]
}
