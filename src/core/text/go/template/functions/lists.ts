import { compareUtf8Bytes } from '../../print.ts'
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
  isGoList,
  isGoValueNonEmpty,
  createGoError,
  type GoValue,
  isSameGoValue,
  getGoKind,
  nilList,
} from '../value.ts'
import { createGoStringList, toStringList } from './strings.ts'

// The list functions of Helm's templates, which come from the Go library sprig. None changes its argument.
// Some return `nilList`, an empty list that is null in JSON, where sprig returns Go's nil slice. Each
// definition starts with the Go types of the function's parameters.

/** sprig offers these functions a second time, under names such as `mustAppend`. */
const namesWithMustAlias = [
  'append',
  'push',
  'prepend',
  'first',
  'rest',
  'last',
  'initial',
  'reverse',
  'uniq',
  'without',
  'has',
  'compact',
  'slice',
  'chunk',
]

/**
 * Returns the value as a list, or throws sprig's error. `errorPhrase` is sprig's wording for the function.
 * For example, `find has` gives "Cannot find has on type string".
 */
function requireList(value: GoValue, errorPhrase: string): readonly GoValue[] {
  const list = unwrapGoObject(value)
  if (isGoList(list)) return list
  throw createGoError(`Cannot ${errorPhrase} on type ${getGoKind(value)}`)
}

const append = defineGoFunction(['any', 'any'], ([list, value]) => [...requireList(list, 'push'), value])

export const listFunctions: GoFunctionTable = addMustPrefixedAliases(
  {
    list: defineGoFunctionWithRestArgs([], 'any', (_, items) => items),
    tuple: defineGoFunctionWithRestArgs([], 'any', (_, items) => items),
    first: defineGoFunction(['any'], ([list]) => requireList(list, 'find first')[0]),
    last: defineGoFunction(['any'], ([list]) => requireList(list, 'find last').at(-1)),
    rest: defineGoFunction(['any'], ([list]) => dropFirstItem(requireList(list, 'find rest'))),
    initial: defineGoFunction(['any'], ([list]) => dropLastItem(requireList(list, 'find initial'))),
    append,
    push: append,
    prepend: defineGoFunction(['any', 'any'], ([list, value]) => [value, ...requireList(list, 'prepend')]),
    concat: defineGoFunctionWithRestArgs([], 'any', (_, lists) => concatLists(lists)),
    reverse: defineGoFunction(['any'], ([list]) => requireList(list, 'find reverse').toReversed()),
    uniq: defineGoFunction(['any'], ([list], { budget }) => {
      const items = requireList(list, 'find uniq')
      // Each item may be compared with every other one, which counts towards the template's work limit.
      budget.chargeSteps(items.length * items.length)
      return removeDuplicates(items)
    }),
    without: defineGoFunctionWithRestArgs(['any'], 'any', ([list], omittedItems) =>
      requireList(list, 'find without').filter((item) => !includesValue(omittedItems, item)),
    ),
    has: defineGoFunction(['any', 'any'], ([value, list]) =>
      list === null ? false : includesValue(requireList(list, 'find has'), value),
    ),
    compact: defineGoFunction(['any'], ([list]) => requireList(list, 'compact').filter(isGoValueNonEmpty)),
    slice: defineGoFunctionWithRestArgs(['any'], 'any', ([list], bounds) =>
      sliceList(requireList(list, 'slice'), bounds),
    ),
    chunk: defineGoFunction(['int', 'any'], ([size, list]) =>
      splitIntoChunks(requireList(list, 'chunk'), size),
    ),
    sortAlpha: defineGoFunction(['any'], ([list]) => createGoStringList(sortAsStrings(list))),
  },
  namesWithMustAlias,
)

function dropFirstItem(list: readonly GoValue[]): GoValue {
  return list.length === 0 ? nilList : list.slice(1)
}

function dropLastItem(list: readonly GoValue[]): GoValue {
  return list.length === 0 ? nilList : list.slice(0, -1)
}

function concatLists(lists: readonly GoValue[]): GoValue {
  const allItems = lists.flatMap((list) => requireList(list, 'concat'))
  return allItems.length === 0 ? nilList : allItems
}

function includesValue(list: readonly GoValue[], value: GoValue): boolean {
  return list.some((item) => isSameGoValue(item, value))
}

function removeDuplicates(list: readonly GoValue[]): readonly GoValue[] {
  const distinctItems: GoValue[] = []
  for (const item of list) {
    if (!includesValue(distinctItems, item)) distinctItems.push(item)
  }
  return distinctItems
}

/** `bounds` are the optional start and end, as in `slice $list 1 3`. */
function sliceList(list: readonly GoValue[], bounds: readonly GoValue[]): GoValue {
  if (list.length === 0) return null
  const start = bounds.length > 0 ? Number(toInt64(bounds[0])) : 0
  const end = bounds.length > 1 ? Number(toInt64(bounds[1])) : list.length
  if (start < 0 || end < start || end > list.length) throw createGoError('slice index out of bounds')
  return list.slice(start, end)
}

function splitIntoChunks(list: readonly GoValue[], chunkSize: number): GoValue {
  if (chunkSize <= 0) throw createGoError('chunk size must be positive')
  const chunks: GoValue[] = []
  for (let start = 0; start < list.length; start += chunkSize) {
    chunks.push(list.slice(start, start + chunkSize))
  }
  return chunks
}

/** A value that is not a list counts as a list of one item. */
function sortAsStrings(value: GoValue): readonly string[] {
  if (!isGoList(unwrapGoObject(value))) return [formatGoValue(value)]
  return toStringList(value).toSorted(compareUtf8Bytes)
}
