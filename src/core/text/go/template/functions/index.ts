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
import { encodingFunctions, pathFunctions, secretFunctions } from './encodings.ts'
import { listFunctions, mapFunctions } from './maps.ts'
import { numberFunctions } from './numbers.ts'
import { patternFunctions } from './patterns.ts'
import { stringFunctions, wordFunctions } from './strings.ts'

// Collects all functions that Helm's templates can call, and defines those for comparisons and logic.

/** Go compares by basic kind, and never a float with an integer. The kind of nil is `invalid`. */
function getBasicKind(value: GoValue): string {
  if (value instanceof GoInt) return 'int'
  return isGoList(value) || isGoMap(value) || value instanceof GoObject ? 'other' : getGoKind(value)
}

function isEqual(a: GoValue, b: GoValue): boolean {
  const [left, right] = [getBasicKind(a), getBasicKind(b)]
  if (left === 'invalid' || right === 'invalid') return left === right
  if (left !== right) throw createGoError('incompatible types for comparison')
  if (left === 'other' && !(a instanceof GoObject)) throw createGoError(`non-comparable type ${getGoType(a)}`)
  return a instanceof GoInt && b instanceof GoInt ? a.value === b.value : a === b
}

function equalsAny(value: GoValue, others: readonly GoValue[]): boolean {
  if (others.length === 0) throw createGoError('missing argument for comparison')
  return others.some((other) => isEqual(value, other))
}

/** Returns a negative number if `a` is less than `b`, 0 if they are equal, else a positive one. */
function compareValues(a: GoValue, b: GoValue): number {
  const [left, right] = [getBasicKind(a), getBasicKind(b)]
  for (const kind of [left, right])
    if (!['int', 'float64', 'string'].includes(kind)) throw createGoError('invalid type for comparison')
  if (left !== right) throw createGoError('incompatible types for comparison')
  if (a instanceof GoInt && b instanceof GoInt) return Math.sign(Number(a.value - b.value))
  return typeof a === 'string' && typeof b === 'string' ? compareUtf8Bytes(a, b) : Number(a) - Number(b)
}

const defineComparison = (holds: (order: number) => boolean): GoFunction =>
  defineGoFunction(['any', 'any'], ([a, b]) => holds(compareValues(a, b)))

const andOrPlaceholder = defineGoFunctionWithRestArgs(['any'], 'any', ([first]) => first)

/** Conditions, defaults and types. The engine evaluates `and` and `or`, because they may skip arguments. */
const logicFunctions: GoFunctionTable = {
  and: andOrPlaceholder,
  or: andOrPlaceholder,
  not: defineGoFunction(['any'], ([value]) => !isGoValueNonEmpty(value)),
  eq: defineGoFunctionWithRestArgs(['any'], 'any', ([first], others) => equalsAny(first, others)),
  ne: defineGoFunction(['any', 'any'], ([a, b]) => !isEqual(a, b)),
  lt: defineComparison((sign) => sign < 0),
  le: defineComparison((sign) => sign <= 0),
  gt: defineComparison((sign) => sign > 0),
  ge: defineComparison((sign) => sign >= 0),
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
  include: defineGoFunction(['string', 'any'], ([name, data], run) => run.include(name, data)),
  tpl: defineGoFunction(['string', 'any'], ([text, data], run) => run.renderString(text, data)),
  // There is no cluster to ask, so `lookup` finds nothing, as in `helm template`.
  lookup: defineGoFunction(['string', 'string', 'string', 'string'], () => ({})),
}

/** Helm functions that are not supported here: templates may contain them, but not call them. */
const unsupportedFunctions = Object.fromEntries(
  `ago b32dec b32enc call decryptAES duration durationRound encryptAES fromToml hello htmlDateInZone js mustToDate toDate toToml
  toYamlPretty`
    .split(/\s+/)
    .map((name) => [
      name,
      defineGoFunctionWithRestArgs([], 'any', () => {
        throw createUnsupportedError(`function ${name}`)
      }),
    ]),
)

/** All supported functions of Go, sprig and Helm, by name. */
export const templateFunctions: ReadonlyMap<string, GoFunctionTable[string]> = new Map(
  [
    unsupportedFunctions,
    engineFunctions,
    dateFunctions,
    encodingFunctions,
    listFunctions,
    logicFunctions,
    mapFunctions,
    numberFunctions,
    pathFunctions,
    patternFunctions,
    secretFunctions,
    stringFunctions,
    wordFunctions,
  ].flatMap((family) => Object.entries(family)),
)
