import { isObject, type Json, type JsonObject } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'

// Implements the functions and operators of Terraform's language (HCL) that we evaluate. Each returns
// undefined for unknown input.

/**
 * A value, or undefined if only Terraform can evaluate it. A known collection can have unknown items, which
 * are texts with `${...}`.
 */
export type HclValueOrUnknown = Json | undefined

/** Matches the start of an interpolation (`${`) or of a template directive (`%{`). */
const templateStartPattern = /[$%]\{/

/** Checks whether a value is a string without a `${...}` or `%{...}` that is still to be evaluated. */
export const isKnownHclString = (value: HclValueOrUnknown): value is string =>
  typeof value === 'string' && !templateStartPattern.test(value)

/** Marks the lists that are sets. When Terraform iterates over a set, each item is also its key. */
const listsThatAreSets = new WeakSet<readonly Json[]>()

const isList = (value: HclValueOrUnknown): value is readonly Json[] => Array.isArray(value)
const isListOfKnownStrings = (value: HclValueOrUnknown): value is readonly string[] =>
  isList(value) && value.every(isKnownHclString)
const isMapWithKnownKeys = (value: HclValueOrUnknown): value is JsonObject =>
  isObject(value) && isListOfKnownStrings(Object.keys(value))

/** Returns the keys and values of a collection, in Terraform's order. */
export function listHclEntries(
  value: HclValueOrUnknown,
): readonly (readonly [string | number, Json])[] | undefined {
  if (isList(value)) {
    const isSet = listsThatAreSets.has(value)
    return value.map((item, index) => {
      const key = isSet && isKnownHclString(item) ? item : index
      return [key, item]
    })
  }
  if (!isMapWithKnownKeys(value)) return undefined
  return Object.entries(value).toSorted(([keyA], [keyB]) => (keyA < keyB ? -1 : 1))
}

export function toHclSet(items: HclValueOrUnknown): HclValueOrUnknown {
  if (!isListOfKnownStrings(items)) return undefined
  const set = [...new Set(items)].toSorted()
  listsThatAreSets.add(set)
  return set
}

type HclFunction = (...values: readonly HclValueOrUnknown[]) => HclValueOrUnknown

/** Source: developer.hashicorp.com/terraform/language/functions. */
export const hclFunctions: ReadonlyMap<string, HclFunction> = new Map(
  Object.entries<HclFunction>({
    toset: toHclSet,
    tomap: (map) => map,
    // The copy is not marked as a set.
    tolist: (list) => (isList(list) ? [...list] : undefined),
    // `try(a, fallback)` is unknown if `a` is. We cannot use the fallback, because an attribute that seems to
    // be missing may get a default from the type of its variable.
    try: (firstChoice) => firstChoice,
    length: (collection) => listHclEntries(collection)?.length,
    keys: (map) => listHclEntries(map)?.map(([key]) => key),
    values: (map) => listHclEntries(map)?.map(([, value]) => value),
    concat: (...lists) => (lists.every(isList) ? lists.flat() : undefined),
    merge: (...maps) =>
      maps.every(isMapWithKnownKeys)
        ? Object.fromEntries(maps.flatMap((map) => Object.entries(map)))
        : undefined,
    contains: (list, item) =>
      isListOfKnownStrings(list) && isKnownHclString(item) ? list.includes(item) : undefined,
    lookup(map, key, fallback) {
      if (!isMapWithKnownKeys(map) || !isKnownHclString(key)) return undefined
      return Object.hasOwn(map, key) ? getAtPath(map, [key]) : fallback
    },
    lower: (text) => (isKnownHclString(text) ? text.toLowerCase() : undefined),
  }),
)

/** The operators, grouped from the lowest to the highest precedence. */
export const hclOperatorsByPrecedence = [
  ['||'],
  ['&&'],
  ['==', '!='],
  ['<', '>', '<=', '>='],
  ['+', '-'],
  ['*'],
]

export function applyHclOperator(
  operator: string,
  left: HclValueOrUnknown,
  right: HclValueOrUnknown,
): HclValueOrUnknown {
  if (operator === '==' || operator === '!=') {
    if (!canCompare(left, right)) return undefined
    return operator === '==' ? left === right : left !== right
  }
  if (typeof left === 'boolean' && typeof right === 'boolean')
    return applyLogicalOperator(operator, left, right)
  if (typeof left === 'number' && typeof right === 'number')
    return applyNumericOperator(operator, left, right)
  return undefined
}

/**
 * Terraform converts variables to their declared type first, so we cannot tell whether values of different
 * types, such as `"1"` and `1`, end up equal.
 */
function canCompare(left: HclValueOrUnknown, right: HclValueOrUnknown): boolean {
  if (!isKnownScalar(left) || !isKnownScalar(right)) return false
  return typeof left === typeof right || left === null || right === null
}

function isKnownScalar(value: HclValueOrUnknown): boolean {
  return value === null || isKnownHclString(value) || typeof value === 'number' || typeof value === 'boolean'
}

function applyLogicalOperator(operator: string, left: boolean, right: boolean): HclValueOrUnknown {
  if (operator === '&&') return left && right
  if (operator === '||') return left || right
  return undefined
}

function applyNumericOperator(operator: string, left: number, right: number): HclValueOrUnknown {
  if (operator === '<') return left < right
  if (operator === '>') return left > right
  if (operator === '<=') return left <= right
  if (operator === '>=') return left >= right
  if (operator === '+') return left + right
  if (operator === '-') return left - right
  if (operator === '*') return left * right
  return undefined
}
