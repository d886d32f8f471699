import { setOwnProperty } from '../../../json.ts'
import { sortGoKeys } from '../../print.ts'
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
  type GoFunction,
  type FunctionBudget,
  createGoMap,
} from '../value.ts'
import { createGoStringList } from './strings.ts'

// The map functions of Helm's templates. All come from the Go library sprig, except `index`, which is built
// into Go and also reads lists and strings. `set`, `unset` and the merges change their first argument, as in
// sprig.

interface MergeOptions {
  readonly shouldOverwrite: boolean
  /** Limits the work that a template may cause. */
  readonly budget: FunctionBudget
}

/** sprig offers these a second time, under names such as `mustMerge`. */
const namesWithMustAlias = ['merge', 'mergeOverwrite', 'deepCopy']

/**
 * Each definition starts with the types of the fixed parameters. `defineGoFunctionWithRestArgs` then takes
 * the type of all further arguments.
 */
export const mapFunctions: GoFunctionTable = addMustPrefixedAliases(
  {
    dict: defineGoFunctionWithRestArgs([], 'any', (_, keysAndValues) => buildMap(keysAndValues)),
    get: defineGoFunction(['map', 'string'], ([map, key]) => (Object.hasOwn(map, key) ? map[key] : '')),
    hasKey: defineGoFunction(['map', 'string'], ([map, key]) => Object.hasOwn(map, key)),
    // Go returns keys and values in random order. They are sorted here, so that the output is always the
    // same.
    keys: defineGoFunctionWithRestArgs([], 'map', (_, maps) =>
      createGoStringList(maps.flatMap((map) => sortGoKeys(map))),
    ),
    values: defineGoFunction(['map'], ([map]) => sortGoKeys(map).map((key) => map[key])),
    pluck: defineGoFunctionWithRestArgs(['string'], 'map', ([key], maps) =>
      maps.filter((map) => Object.hasOwn(map, key)).map((map) => map[key]),
    ),
    pick: defineGoFunctionWithRestArgs(['map'], 'string', ([map], keys) =>
      filterKeys(map, (key) => keys.includes(key)),
    ),
    omit: defineGoFunctionWithRestArgs(['map'], 'string', ([map], keys) =>
      filterKeys(map, (key) => !keys.includes(key)),
    ),
    merge: defineMerge({ shouldOverwrite: false }),
    mergeOverwrite: defineMerge({ shouldOverwrite: true }),
    dig: defineGoFunctionWithRestArgs([], 'any', (_, args) => readNestedKey(args)),
    deepCopy: defineGoFunction(['any'], ([value]) => deepCopyGoValue(value)),
    set: defineGoFunction(['map', 'string', 'any'], ([map, key, value]) => {
      setOwnProperty(map, key, value)
      return map
    }),
    unset: defineGoFunction(['map', 'string'], ([map, key]) => {
      delete map[key]
      return map
    }),
    index: defineGoFunctionWithRestArgs(['any'], 'any', ([collection], keys) =>
      keys.reduce(readIndex, collection),
    ),
  },
  namesWithMustAlias,
)

/** A last key without a value gets an empty string: `dict "a" 1 "b"` yields `{ a: 1, b: '' }`. */
function buildMap(keysAndValues: readonly GoValue[]): GoMap {
  const map: GoMap = {}
  for (let keyIndex = 0; keyIndex < keysAndValues.length; keyIndex += 2) {
    const valueIndex = keyIndex + 1
    const value = valueIndex < keysAndValues.length ? keysAndValues[valueIndex] : ''
    setOwnProperty(map, formatGoValue(keysAndValues[keyIndex]), value)
  }
  return map
}

function filterKeys(map: GoMap, shouldKeep: (key: string) => boolean): GoMap {
  return createGoMap(Object.entries(map).filter(([key]) => shouldKeep(key)))
}

function defineMerge({ shouldOverwrite }: Pick<MergeOptions, 'shouldOverwrite'>): GoFunction {
  return defineGoFunctionWithRestArgs(['map'], 'map', ([target], sources, { budget }) => {
    for (const source of sources) mergeMaps(target, source, { shouldOverwrite, budget })
    return target
  })
}

/**
 * Merges like the Go library mergo: it adds the keys that are missing or empty in the target. With
 * `shouldOverwrite`, the source always wins, even with a null. Values are shared instead of copied.
 */
function mergeMaps(target: GoMap, source: GoMap, options: MergeOptions): void {
  const { shouldOverwrite, budget } = options
  for (const key of Object.keys(source)) {
    budget.chargeSteps(1)
    const sourceValue = source[key]
    const targetValue = getMapEntryOrUndefined(target, key)
    if (sourceValue === null || sourceValue === undefined) {
      if (shouldOverwrite) setOwnProperty(target, key, null)
    } else if (isGoMap(targetValue) && isGoMap(sourceValue)) {
      mergeMaps(targetValue, sourceValue, options)
      // A map that is still empty counts as not set, and is replaced like any other empty value.
      if (!isGoValueNonEmpty(targetValue)) setOwnProperty(target, key, sourceValue)
    } else if (shouldOverwrite || !isGoValueNonEmpty(targetValue)) {
      setOwnProperty(target, key, sourceValue)
    }
  }
}

/** `dig "a" "b" fallback $map` reads `a.b` of the map, or yields the fallback if a key is missing. */
function readNestedKey(args: readonly GoValue[]): GoValue {
  const keys = args.slice(0, -2)
  if (keys.length === 0) throw createGoError('dig needs at least three arguments')
  const [fallback, rootMap] = args.slice(-2)
  let value = rootMap
  for (const key of keys) {
    if (!isOrdinaryMap(value) || typeof key !== 'string') {
      throw createGoError(
        `interface conversion: interface {} is ${getGoType(value)}, not map[string]interface {}`,
      )
    }
    if (!Object.hasOwn(value, key)) return fallback
    value = value[key]
  }
  return value
}

/** Checks for the Go type `map[string]interface {}`. A `map[string]string`, for example, does not count. */
function isOrdinaryMap(value: GoValue): value is GoMap {
  return isGoMap(value) && getGoType(value) === 'map[string]interface {}'
}

/** Does one step of `index`: reads a key of a map, or a position in a list or string. */
function readIndex(collection: GoValue, key: GoValue): GoValue {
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
