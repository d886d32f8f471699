import { sortedKeys, compareText } from '../../print.ts'
import { define, variadic, withMust, type Functions } from '../function.ts'
import {
  formatValue,
  toInt64,
  bare,
  deepCopy,
  mapEntry,
  GoInt,
  isList,
  isMap,
  isTrue,
  own,
  goError,
  goTypeOf,
  type GoMap,
  type GoValue,
  sameValue,
  goKindOf,
  nilList,
  type GoFunction,
  type Engine,
  mapOf,
} from '../value.ts'
import { put } from '../../../json.ts'
import { textList, texts } from './strings.ts'

function dict(values: readonly GoValue[]): GoMap {
  const map: GoMap = {}
  for (let i = 0; i < values.length; i += 2)
    put(map, formatValue(values[i]), i + 1 < values.length ? values[i + 1] : '')
  return map
}

/**
 * mergo's merge: adds what the target lacks or has empty; with `overwrite`, the source wins. Values are shared instead of copied, and nulls
 * are only copied with `overwrite`.
 */
function mergeInto(target: GoMap, source: GoMap, overwrite: boolean, budget: Engine['budget']): GoMap {
  for (const key of Object.keys(source)) {
    budget.spend(1)
    const value = source[key]
    const current = own(target, key)
    if (value === null || value === undefined) {
      if (overwrite) put(target, key, null)
      continue
    }
    if (isMap(current) && isMap(value)) {
      mergeInto(current, value, overwrite, budget)
      if (isTrue(current)) continue
    }
    if (overwrite || !isTrue(current)) put(target, key, value)
  }
  return target
}

const merge = (overwrite: boolean): GoFunction =>
  variadic(['map'], 'map', ([first], rest, { budget }) => {
    for (const from of rest) mergeInto(first, from, overwrite, budget)
    return first
  })

function set(map: GoMap, key: string, value: GoValue): GoMap {
  put(map, key, value)
  return map
}

function unset(map: GoMap, key: string): GoMap {
  delete map[key]
  return map
}

function dig(args: readonly GoValue[]): GoValue {
  const [map, fallback, ...keys] = args.toReversed()
  if (keys.length === 0) throw goError('dig needs at least three arguments')
  let value: GoValue = map
  for (const key of keys.toReversed()) {
    if (goTypeOf(value) !== 'map[string]interface {}' || !isMap(value) || typeof key !== 'string')
      throw goError(`interface conversion: interface {} is ${goTypeOf(value)}, not map[string]interface {}`)
    if (!Object.hasOwn(value, key)) return fallback
    value = value[key]
  }
  return value
}

function index(raw: GoValue, key: GoValue): GoValue {
  const value = bare(raw)
  if (value === undefined || value === null) throw goError('index of untyped nil')
  if (isMap(value)) {
    if (typeof key !== 'string') throw goError('value has wrong type for a map key; should be string')
    return mapEntry(value, key)
  }
  if (!isList(value) && typeof value !== 'string')
    throw goError(`can't index item of type ${goTypeOf(value)}`)
  if (!(key instanceof GoInt)) throw goError(`cannot index slice/array with type ${goTypeOf(key)}`)
  const place = Number(toInt64(key))
  if (place < 0 || place >= value.length) throw goError(`index out of range: ${place}`)
  return typeof value === 'string' ? new GoInt(value.charCodeAt(place), 'int') : value[place]
}

const select = (map: GoMap, keep: (key: string) => boolean): GoMap =>
  mapOf(Object.entries(map).filter(([key]) => keep(key)))

/** sprig's map functions. `set`, `unset` and `merge` change their first argument, as in sprig. */
export const maps: Functions = withMust(
  {
    dict: variadic([], 'any', (_, values) => dict(values)),
    get: define(['map', 'string'], ([map, key]) => (Object.hasOwn(map, key) ? map[key] : '')),
    hasKey: define(['map', 'string'], ([map, key]) => Object.hasOwn(map, key)),
    // Go returns the keys and values of a map in random order.
    keys: variadic([], 'map', (_, all) => textList(all.flatMap((map) => sortedKeys(map as never)))),
    values: define(['map'], ([map]) => sortedKeys(map as never).map((key) => map[key])),
    pluck: variadic(['string'], 'map', ([key], all) =>
      all.filter((map) => Object.hasOwn(map, key)).map((map) => map[key]),
    ),
    pick: variadic(['map'], 'string', ([map], keys) => select(map, (key) => keys.includes(key))),
    omit: variadic(['map'], 'string', ([map], keys) => select(map, (key) => !keys.includes(key))),
    merge: merge(false),
    mergeOverwrite: merge(true),
    dig: variadic([], 'any', (_, values) => dig(values)),
    deepCopy: define(['any'], ([value]) => deepCopy(value)),
    set: define(['map', 'string', 'any'], (args) => set(...args)),
    unset: define(['map', 'string'], (args) => unset(...args)),
    index: variadic(['any'], 'any', ([value], keys) => keys.reduce(index, value)),
  },
  ['merge', 'mergeOverwrite', 'deepCopy'],
)

function items(value: GoValue, what: string): readonly GoValue[] {
  const list = bare(value)
  if (isList(list)) return list
  throw goError(`Cannot ${what} on type ${goKindOf(value)}`)
}

const includes = (list: readonly GoValue[], value: GoValue): boolean =>
  list.some((item) => sameValue(item, value))

function unique(list: readonly GoValue[]): readonly GoValue[] {
  const kept: GoValue[] = []
  for (const item of list) if (!includes(kept, item)) kept.push(item)
  return kept
}

function slice(value: GoValue, indices: readonly GoValue[]): GoValue {
  const list = items(value, 'slice')
  if (list.length === 0) return null
  const start = indices.length > 0 ? Number(toInt64(indices[0])) : 0
  const end = indices.length > 1 ? Number(toInt64(indices[1])) : list.length
  if (start < 0 || end < start || end > list.length) throw goError('slice index out of bounds')
  return list.slice(start, end)
}

const inner = (value: GoValue, start: number, end: number, what: string): GoValue => {
  const list = items(value, what)
  return list.length === 0 ? nilList : list.slice(start, list.length + end)
}

function chunk(size: number, list: readonly GoValue[]): GoValue {
  if (size <= 0) throw goError('chunk size must be positive')
  return Array.from({ length: Math.ceil(list.length / size) }, (_, i) => list.slice(i * size, (i + 1) * size))
}

function concat(lists: readonly GoValue[]): GoValue {
  const all = lists.flatMap((list) => items(list, 'concat'))
  return all.length === 0 ? nilList : all
}

const append = define(['any', 'any'], ([list, value]) => [...items(list, 'push'), value])

/** sprig's list functions. None changes its argument. */
export const lists: Functions = withMust(
  {
    list: variadic([], 'any', (_, values) => values),
    tuple: variadic([], 'any', (_, values) => values),
    first: define(['any'], ([list]) => items(list, 'find first')[0]),
    last: define(['any'], ([list]) => items(list, 'find last').at(-1)),
    rest: define(['any'], ([list]) => inner(list, 1, 0, 'find rest')),
    initial: define(['any'], ([list]) => inner(list, 0, -1, 'find initial')),
    append,
    push: append,
    prepend: define(['any', 'any'], ([list, value]) => [value, ...items(list, 'prepend')]),
    concat: variadic([], 'any', (_, values) => concat(values)),
    reverse: define(['any'], ([list]) => items(list, 'find reverse').toReversed()),
    uniq: define(['any'], ([list], { budget }) => {
      const all = items(list, 'find uniq')
      budget.spend(all.length * all.length)
      return unique(all)
    }),
    without: variadic(['any'], 'any', ([list], omitted) =>
      items(list, 'find without').filter((item) => !includes(omitted, item)),
    ),
    has: define(['any', 'any'], ([value, list]) =>
      list === null ? false : includes(items(list, 'find has'), value),
    ),
    compact: define(['any'], ([list]) => items(list, 'compact').filter(isTrue)),
    slice: variadic(['any'], 'any', ([list], indices) => slice(list, indices)),
    chunk: define(['int', 'any'], ([size, list]) => chunk(size, items(list, 'chunk'))),
    sortAlpha: define(['any'], ([list]) =>
      textList(isList(bare(list)) ? texts(list).toSorted(compareText) : [formatValue(list)]),
    ),
  },
  'append push prepend first rest last initial reverse uniq without has compact slice chunk'.split(' '),
)
