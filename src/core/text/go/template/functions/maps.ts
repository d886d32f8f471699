import { sortGoKeys, compareUtf8Bytes } from '../../print.ts'
import {
  defineGoFunction,
  defineGoFunctionWithRestArgs,
  addMustPrefixedAliases,
  type GoFunctionTable,
} from '../function.ts'
import {
  formatGoValue,
  toInt64,
  unwrapGoObject,
  deepCopyGoValue,
  getMapEntryOrZeroValue,
  GoInt,
  isGoList,
  isGoMap,
  isGoValueNonEmpty,
  getMapEntryOrUndefined,
  createGoError,
  getGoType,
  type GoMap,
  type GoValue,
  isSameGoValue,
  getGoKind,
  nilList,
  type GoFunction,
  type TemplateEngineServices,
  createGoMap,
} from '../value.ts'
import { setOwnProperty } from '../../../json.ts'
import { createGoStringList, toStringList } from './strings.ts'

// The map and list functions of Helm's templates, which come from the Go library sprig. Helpers such as
// `dict`, `dig` and `chunk` keep the names of the functions that they port.

function dict(values: readonly GoValue[]): GoMap {
  const map: GoMap = {}
  for (let i = 0; i < values.length; i += 2)
    setOwnProperty(map, formatGoValue(values[i]), i + 1 < values.length ? values[i + 1] : '')
  return map
}

/**
 * Merges like the Go library mergo: it adds the keys that are missing or empty in the target. With
 * `overwrite`, the source always wins. Values are shared instead of copied, and nulls are only copied with
 * `overwrite`.
 */
function mergeInto(
  target: GoMap,
  source: GoMap,
  overwrite: boolean,
  budget: TemplateEngineServices['budget'],
): GoMap {
  for (const key of Object.keys(source)) {
    budget.chargeSteps(1)
    const value = source[key]
    const current = getMapEntryOrUndefined(target, key)
    if (value === null || value === undefined) {
      if (overwrite) setOwnProperty(target, key, null)
      continue
    }
    if (isGoMap(current) && isGoMap(value)) {
      mergeInto(current, value, overwrite, budget)
      if (isGoValueNonEmpty(current)) continue
    }
    if (overwrite || !isGoValueNonEmpty(current)) setOwnProperty(target, key, value)
  }
  return target
}

const defineMerge = (overwrite: boolean): GoFunction =>
  defineGoFunctionWithRestArgs(['map'], 'map', ([first], rest, { budget }) => {
    for (const source of rest) mergeInto(first, source, overwrite, budget)
    return first
  })

function set(map: GoMap, key: string, value: GoValue): GoMap {
  setOwnProperty(map, key, value)
  return map
}

function unset(map: GoMap, key: string): GoMap {
  delete map[key]
  return map
}

/** `dig "a" "b" fallback $map` reads `a.b` of the map. */
function dig(args: readonly GoValue[]): GoValue {
  const [map, fallback, ...keys] = args.toReversed()
  if (keys.length === 0) throw createGoError('dig needs at least three arguments')
  let value: GoValue = map
  for (const key of keys.toReversed()) {
    if (getGoType(value) !== 'map[string]interface {}' || !isGoMap(value) || typeof key !== 'string')
      throw createGoError(
        `interface conversion: interface {} is ${getGoType(value)}, not map[string]interface {}`,
      )
    if (!Object.hasOwn(value, key)) return fallback
    value = value[key]
  }
  return value
}

function index(collection: GoValue, key: GoValue): GoValue {
  const value = unwrapGoObject(collection)
  if (value === undefined || value === null) throw createGoError('index of untyped nil')
  if (isGoMap(value)) {
    if (typeof key !== 'string') throw createGoError('value has wrong type for a map key; should be string')
    return getMapEntryOrZeroValue(value, key)
  }
  if (!isGoList(value) && typeof value !== 'string')
    throw createGoError(`can't index item of type ${getGoType(value)}`)
  if (!(key instanceof GoInt)) throw createGoError(`cannot index slice/array with type ${getGoType(key)}`)
  const position = Number(toInt64(key))
  if (position < 0 || position >= value.length) throw createGoError(`index out of range: ${position}`)
  return typeof value === 'string' ? new GoInt(value.charCodeAt(position), 'int') : value[position]
}

const filterKeys = (map: GoMap, shouldKeep: (key: string) => boolean): GoMap =>
  createGoMap(Object.entries(map).filter(([key]) => shouldKeep(key)))

/** sprig's map functions. `set`, `unset` and `merge` change their first argument, as in sprig. */
export const mapFunctions: GoFunctionTable = addMustPrefixedAliases(
  {
    dict: defineGoFunctionWithRestArgs([], 'any', (_, values) => dict(values)),
    get: defineGoFunction(['map', 'string'], ([map, key]) => (Object.hasOwn(map, key) ? map[key] : '')),
    hasKey: defineGoFunction(['map', 'string'], ([map, key]) => Object.hasOwn(map, key)),
    // Go returns the keys and values of a map in random order.
    keys: defineGoFunctionWithRestArgs([], 'map', (_, sources) =>
      createGoStringList(sources.flatMap((map) => sortGoKeys(map as never))),
    ),
    values: defineGoFunction(['map'], ([map]) => sortGoKeys(map as never).map((key) => map[key])),
    pluck: defineGoFunctionWithRestArgs(['string'], 'map', ([key], sources) =>
      sources.filter((map) => Object.hasOwn(map, key)).map((map) => map[key]),
    ),
    pick: defineGoFunctionWithRestArgs(['map'], 'string', ([map], keys) =>
      filterKeys(map, (key) => keys.includes(key)),
    ),
    omit: defineGoFunctionWithRestArgs(['map'], 'string', ([map], keys) =>
      filterKeys(map, (key) => !keys.includes(key)),
    ),
    merge: defineMerge(false),
    mergeOverwrite: defineMerge(true),
    dig: defineGoFunctionWithRestArgs([], 'any', (_, values) => dig(values)),
    deepCopy: defineGoFunction(['any'], ([value]) => deepCopyGoValue(value)),
    set: defineGoFunction(['map', 'string', 'any'], (args) => set(...args)),
    unset: defineGoFunction(['map', 'string'], (args) => unset(...args)),
    index: defineGoFunctionWithRestArgs(['any'], 'any', ([value], keys) => keys.reduce(index, value)),
  },
  ['merge', 'mergeOverwrite', 'deepCopy'],
)

function requireList(value: GoValue, operation: string): readonly GoValue[] {
  const list = unwrapGoObject(value)
  if (isGoList(list)) return list
  throw createGoError(`Cannot ${operation} on type ${getGoKind(value)}`)
}

const includesValue = (list: readonly GoValue[], value: GoValue): boolean =>
  list.some((item) => isSameGoValue(item, value))

function removeDuplicates(list: readonly GoValue[]): readonly GoValue[] {
  const distinctItems: GoValue[] = []
  for (const item of list) if (!includesValue(distinctItems, item)) distinctItems.push(item)
  return distinctItems
}

function slice(value: GoValue, indices: readonly GoValue[]): GoValue {
  const list = requireList(value, 'slice')
  if (list.length === 0) return null
  const start = indices.length > 0 ? Number(toInt64(indices[0])) : 0
  const end = indices.length > 1 ? Number(toInt64(indices[1])) : list.length
  if (start < 0 || end < start || end > list.length) throw createGoError('slice index out of bounds')
  return list.slice(start, end)
}

/** Returns a list without items at its start or end. `nilList` is Go's empty list that is null in JSON. */
const dropEnds = (value: GoValue, { fromStart = 0, fromEnd = 0 }, operation: string): GoValue => {
  const list = requireList(value, operation)
  return list.length === 0 ? nilList : list.slice(fromStart, list.length - fromEnd)
}

function chunk(size: number, list: readonly GoValue[]): GoValue {
  if (size <= 0) throw createGoError('chunk size must be positive')
  return Array.from({ length: Math.ceil(list.length / size) }, (_, i) => list.slice(i * size, (i + 1) * size))
}

function concat(lists: readonly GoValue[]): GoValue {
  const allItems = lists.flatMap((list) => requireList(list, 'concat'))
  return allItems.length === 0 ? nilList : allItems
}

const append = defineGoFunction(['any', 'any'], ([list, value]) => [...requireList(list, 'push'), value])

/** sprig's list functions. None changes its argument. */
export const listFunctions: GoFunctionTable = addMustPrefixedAliases(
  {
    list: defineGoFunctionWithRestArgs([], 'any', (_, values) => values),
    tuple: defineGoFunctionWithRestArgs([], 'any', (_, values) => values),
    first: defineGoFunction(['any'], ([list]) => requireList(list, 'find first')[0]),
    last: defineGoFunction(['any'], ([list]) => requireList(list, 'find last').at(-1)),
    rest: defineGoFunction(['any'], ([list]) => dropEnds(list, { fromStart: 1 }, 'find rest')),
    initial: defineGoFunction(['any'], ([list]) => dropEnds(list, { fromEnd: 1 }, 'find initial')),
    append,
    push: append,
    prepend: defineGoFunction(['any', 'any'], ([list, value]) => [value, ...requireList(list, 'prepend')]),
    concat: defineGoFunctionWithRestArgs([], 'any', (_, values) => concat(values)),
    reverse: defineGoFunction(['any'], ([list]) => requireList(list, 'find reverse').toReversed()),
    uniq: defineGoFunction(['any'], ([list], { budget }) => {
      const allItems = requireList(list, 'find uniq')
      budget.chargeSteps(allItems.length * allItems.length)
      return removeDuplicates(allItems)
    }),
    without: defineGoFunctionWithRestArgs(['any'], 'any', ([list], omitted) =>
      requireList(list, 'find without').filter((item) => !includesValue(omitted, item)),
    ),
    has: defineGoFunction(['any', 'any'], ([value, list]) =>
      list === null ? false : includesValue(requireList(list, 'find has'), value),
    ),
    compact: defineGoFunction(['any'], ([list]) => requireList(list, 'compact').filter(isGoValueNonEmpty)),
    slice: defineGoFunctionWithRestArgs(['any'], 'any', ([list], indices) => slice(list, indices)),
    chunk: defineGoFunction(['int', 'any'], ([size, list]) => chunk(size, requireList(list, 'chunk'))),
    sortAlpha: defineGoFunction(['any'], ([list]) =>
      createGoStringList(
        isGoList(unwrapGoObject(list))
          ? toStringList(list).toSorted(compareUtf8Bytes)
          : [formatGoValue(list)],
      ),
    ),
  },
  'append push prepend first rest last initial reverse uniq without has compact slice chunk'.split(' '),
)
