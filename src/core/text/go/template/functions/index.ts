import { compareUtf8Bytes } from '../../print.ts'
import { HelmError } from '../../helm-error.ts'
import { defineGoFunction, defineGoFunctionWithRestArgs, type GoFunctionTable } from '../function.ts'
import {
  isSameGoValue,
  GoInt,
  GoObject,
  isGoList,
  isGoMap,
  isGoValueNonEmpty,
  getGoKind,
  createGoError,
  getGoType,
  type GoValue,
  createUnsupportedError,
  type GoFunction,
} from '../value.ts'
import { dateFunctions } from './dates.ts'
import { encodingFunctions } from './encodings.ts'
import { listFunctions } from './lists.ts'
import { mapFunctions } from './maps.ts'
import { numberFunctions } from './numbers.ts'
import { pathFunctions } from './paths.ts'
import { randomPlaceholderFunctions } from './random.ts'
import { regexFunctions } from './patterns.ts'
import { stringFunctions } from './strings.ts'
import { caseAndWrapFunctions } from './text-layout.ts'
import { semverFunctions } from './versions.ts'
import { urlAndHtmlFunctions } from './web.ts'

// Collects all functions that Helm's templates can call, and defines those for comparisons and logic.
//
// A definition starts with the list of the parameter types, and ends with the implementation.
// `defineGoFunctionWithRestArgs` takes the type of any further arguments in between.

/**
 * Returns the kind by which Go decides whether two values can be compared: `int`, `float64`, `string` and so
 * on, `invalid` for nil, or `other` for a list, map or object.
 */
function getBasicKind(value: GoValue): string {
  if (value instanceof GoInt) return 'int'
  return isGoList(value) || isGoMap(value) || value instanceof GoObject ? 'other' : getGoKind(value)
}

function isEqual(a: GoValue, b: GoValue): boolean {
  const kindOfA = getBasicKind(a)
  const kindOfB = getBasicKind(b)
  const isEitherNil = kindOfA === 'invalid' || kindOfB === 'invalid'
  if (isEitherNil) return kindOfA === kindOfB
  if (kindOfA !== kindOfB) throw createGoError('incompatible types for comparison')
  if (isGoList(a) || isGoMap(a)) throw createGoError(`non-comparable type ${getGoType(a)}`)
  return a instanceof GoInt && b instanceof GoInt ? a.value === b.value : a === b
}

function equalsAny(value: GoValue, others: readonly GoValue[]): boolean {
  if (others.length === 0) throw createGoError('missing argument for comparison')
  return others.some((other) => isEqual(value, other))
}

/** Returns a negative number if `a` is less than `b`, 0 if they are equal, else a positive one. */
function compareValues(a: GoValue, b: GoValue): number {
  const kindOfA = getBasicKind(a)
  const kindOfB = getBasicKind(b)
  const canBeOrdered = [kindOfA, kindOfB].every((kind) => ['int', 'float64', 'string'].includes(kind))
  if (!canBeOrdered) throw createGoError('invalid type for comparison')
  if (kindOfA !== kindOfB) throw createGoError('incompatible types for comparison')
  if (a instanceof GoInt && b instanceof GoInt) return Math.sign(Number(a.value - b.value))
  return typeof a === 'string' && typeof b === 'string' ? compareUtf8Bytes(a, b) : Number(a) - Number(b)
}

const defineComparison = (acceptsOrder: (order: number) => boolean): GoFunction =>
  defineGoFunction(['any', 'any'], ([a, b]) => acceptsOrder(compareValues(a, b)))

/**
 * This only makes `and` and `or` known to the parser. The evaluator handles them itself, because they may
 * skip arguments.
 */
const andOrPlaceholder = defineGoFunctionWithRestArgs(['any'], 'any', ([first]) => first)

/** The functions for conditions, defaults and types. */
const logicFunctions: GoFunctionTable = {
  and: andOrPlaceholder,
  or: andOrPlaceholder,
  not: defineGoFunction(['any'], ([value]) => !isGoValueNonEmpty(value)),
  eq: defineGoFunctionWithRestArgs(['any'], 'any', ([first], others) => equalsAny(first, others)),
  ne: defineGoFunction(['any', 'any'], ([a, b]) => !isEqual(a, b)),
  lt: defineComparison((order) => order < 0),
  le: defineComparison((order) => order <= 0),
  gt: defineComparison((order) => order > 0),
  ge: defineComparison((order) => order >= 0),
  default: defineGoFunctionWithRestArgs(['any'], 'any', ([fallback], [value]) =>
    isGoValueNonEmpty(value) ? value : fallback,
  ),
  empty: defineGoFunction(['any'], ([value]) => !isGoValueNonEmpty(value)),
  coalesce: defineGoFunctionWithRestArgs([], 'any', (_, values) => values.find(isGoValueNonEmpty)),
  all: defineGoFunctionWithRestArgs([], 'any', (_, values) => values.every(isGoValueNonEmpty)),
  any: defineGoFunctionWithRestArgs([], 'any', (_, values) => values.some(isGoValueNonEmpty)),
  ternary: defineGoFunction(['any', 'any', 'bool'], ([yes, no, condition]) => (condition ? yes : no)),
  kindOf: defineGoFunction(['any'], ([value]) => getGoKind(value)),
  kindIs: defineGoFunction(['string', 'any'], ([kind, value]) => getGoKind(value) === kind),
  typeOf: defineGoFunction(['any'], ([value]) => getGoType(value)),
  typeIs: defineGoFunction(['string', 'any'], ([type, value]) => getGoType(value) === type),
  typeIsLike: defineGoFunction(['string', 'any'], ([type, value]) =>
    [type, `*${type}`].includes(getGoType(value)),
  ),
  deepEqual: defineGoFunction(['any', 'any'], ([a, b]) => isSameGoValue(a, b)),
  required: defineGoFunction(['string', 'any'], ([message, value]) => {
    if (value === null || value === '') throw new HelmError('fail', message)
    return value
  }),
  fail: defineGoFunction(['string'], ([message]) => {
    throw new HelmError('fail', message)
  }),
}

const engineFunctions: GoFunctionTable = {
  include: defineGoFunction(['string', 'any'], ([name, data], engine) => engine.include(name, data)),
  tpl: defineGoFunction(['string', 'any'], ([text, data], engine) => engine.renderString(text, data)),
}

/** There is no cluster or DNS server to ask, so these find nothing, as in `helm template`. */
const networkFunctions: GoFunctionTable = {
  lookup: defineGoFunction(['string', 'string', 'string', 'string'], (_, engine) => {
    engine.noteLookup()
    return {}
  }),
  getHostByName: defineGoFunction(['string'], () => ''),
}

/**
 * Templates may contain these functions of Helm, but a call fails.
 * Source: pkg/engine/funcs.go of helm/helm (August 2026), and functions.go of Masterminds/sprig.
 * @checked 2026-12-31
 */
export const unsupportedFunctionNames = [
  'ago',
  'b32dec',
  'b32enc',
  'call',
  'decryptAES',
  'duration',
  'durationDays',
  'durationHours',
  'durationMicroseconds',
  'durationMilliseconds',
  'durationMinutes',
  'durationNanoseconds',
  'durationRound',
  'durationRoundTo',
  'durationSeconds',
  'durationTruncateTo',
  'durationWeeks',
  'encryptAES',
  'fromToml',
  'hello',
  'htmlDateInZone',
  'js',
  'mustToDate',
  'mustToDuration',
  'mustToToml',
  'toDate',
  'toToml',
  'toYamlPretty',
]

const unsupportedFunctions: GoFunctionTable = Object.fromEntries(
  unsupportedFunctionNames.map((name) => [name, defineUnsupportedFunction(name)]),
)

function defineUnsupportedFunction(name: string): GoFunction {
  return defineGoFunctionWithRestArgs([], 'any', () => {
    throw createUnsupportedError(`function ${name}`)
  })
}

/** All functions of Go, sprig and Helm that a template may contain, by name. */
export const templateFunctions: ReadonlyMap<string, GoFunction> = new Map(
  [
    unsupportedFunctions,
    caseAndWrapFunctions,
    dateFunctions,
    encodingFunctions,
    engineFunctions,
    listFunctions,
    logicFunctions,
    mapFunctions,
    networkFunctions,
    numberFunctions,
    pathFunctions,
    randomPlaceholderFunctions,
    regexFunctions,
    semverFunctions,
    stringFunctions,
    urlAndHtmlFunctions,
  ].flatMap((table) => Object.entries(table)),
)
