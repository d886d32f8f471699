import { defineGoFunction, defineGoFunctionWithRestArgs, type GoFunctionTable } from '../function.ts'
import {
  createGoError,
  toInt64,
  GoInt,
  registerGoTypeName,
  createUnsupportedError,
  type GoValue,
} from '../value.ts'

// The arithmetic functions of Helm's templates, which come from the Go library sprig. Its functions for
// floats, such as `addf`, convert their arguments to exact decimal numbers first, so that 0.1 plus 0.2 is
// 0.3.

/** A decimal number: 1.25 has the digits 125 and 2 places. */
interface Decimal {
  readonly digits: bigint
  readonly places: number
}

/** A quotient is rounded to this many decimal places. */
const quotientPlaces = 16
/** A longer list of numbers is reported as unsupported. */
const maxListLength = 10_000

/** Matches `1`, `-.5` and `1.5e3`. */
const floatPattern = /^[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d+)?$/

/** Returns the shortest decimal that represents the float, like Go's decimal library. */
function floatToDecimal(value: number): Decimal {
  const [mantissa = '0', exponent = '0'] = String(value).split('e')
  const [integerPart = '0', fraction = ''] = mantissa.split('.')
  const places = fraction.length - Number(exponent)
  const digits = BigInt(integerPart + fraction)
  return places < 0 ? { digits: digits * 10n ** BigInt(-places), places: 0 } : { digits, places }
}

const decimalToFloat = ({ digits, places }: Decimal): number => Number(`${digits}e-${places}`)

/**
 * Converts two floats to decimals with the same number of places: 1.5 and 0.25 yield the digits 150 and 25.
 */
function alignDecimals(a: number, b: number): { digitsOfA: bigint; digitsOfB: bigint; places: number } {
  const decimalA = floatToDecimal(a)
  const decimalB = floatToDecimal(b)
  const places = Math.max(decimalA.places, decimalB.places)
  const scaleDigits = (decimal: Decimal): bigint => decimal.digits * 10n ** BigInt(places - decimal.places)
  return { digitsOfA: scaleDigits(decimalA), digitsOfB: scaleDigits(decimalB), places }
}

function addAsDecimals(a: number, b: number): number {
  const { digitsOfA, digitsOfB, places } = alignDecimals(a, b)
  return decimalToFloat({ digits: digitsOfA + digitsOfB, places })
}

const subtractAsDecimals = (a: number, b: number): number => addAsDecimals(a, -b)

function multiplyAsDecimals(a: number, b: number): number {
  const decimalA = floatToDecimal(a)
  const decimalB = floatToDecimal(b)
  return decimalToFloat({
    digits: decimalA.digits * decimalB.digits,
    places: decimalA.places + decimalB.places,
  })
}

function divideAsDecimals(a: number, b: number): number {
  const { digitsOfA: dividend, digitsOfB: divisor } = alignDecimals(a, b)
  if (divisor === 0n) throw createGoError('decimal division by 0')
  // One extra place is computed, and then rounded half away from zero.
  const digitsWithExtraPlace = (dividend * 10n ** BigInt(quotientPlaces + 1)) / divisor
  const signedHalf = digitsWithExtraPlace < 0n ? -5n : 5n
  return decimalToFloat({ digits: (digitsWithExtraPlace + signedHalf) / 10n, places: quotientPlaces })
}

const createInt64 = (value: bigint): GoInt => new GoInt(value, 'int64')

function requireDivisor(value: GoValue): bigint {
  const divisor = toInt64(value)
  if (divisor === 0n) throw createGoError('integer divide by zero')
  return divisor
}

/**
 * Lists the numbers from `start` to `stop`, which is not included. The list is empty if the step leads away
 * from it.
 */
function listRange(start: number, stop: number, step: number): readonly number[] {
  const direction = Math.sign(stop - start)
  const leadsTowardsStop = step * direction > 0
  if (!leadsTowardsStop) return []
  if ((stop - start) / step > maxListLength)
    throw createUnsupportedError(`lists of more than ${maxListLength} numbers`)
  const numbers: number[] = []
  const isBeforeStop = (number: number): boolean => (stop - number) * direction > 0
  for (let number = start; isBeforeStop(number); number += step) numbers.push(number)
  return numbers
}

function createIntList(numbers: readonly number[]): GoValue {
  const integers = numbers.map((number) => new GoInt(number, 'int'))
  return registerGoTypeName('[]int', integers)
}

/** Ports sprig's `seq`, which includes its last number: `seq 0 2 4` yields `0 2 4`. */
function formatSequence(args: readonly number[]): string {
  const sequence = readSequenceArguments(args)
  if (!sequence) return ''
  const direction = sequence.last < sequence.first ? -1 : 1
  const { first, last, step = direction } = sequence
  const leadsTowardsLast = step * direction > 0
  if (!leadsTowardsLast) return ''
  const exclusiveStop = last + direction
  return listRange(first, exclusiveStop, step).join(' ')
}

/** The arguments of `seq` are `last`, `first last` or `first step last`. Returns null for any other count. */
function readSequenceArguments(
  args: readonly number[],
): { first: number; last: number; step?: number } | null {
  const last = args.at(-1)
  if (last === undefined || args.length > 3) return null
  const argsBeforeLast = args.slice(0, -1)
  const [first = 1, step] = argsBeforeLast
  return step === undefined ? { first, last } : { first, last, step }
}

/** sprig's conversion to a float; anything that is not a number is 0. */
function toFloat(value: GoValue): number {
  if (value instanceof GoInt) return Number(value.value)
  if (typeof value === 'number' || typeof value === 'boolean') return Number(value)
  if (typeof value !== 'string') return 0
  return floatPattern.test(value) ? Number(value) : 0
}

/** Returns 0 for a text that is not an integer of up to 18 digits. */
function parseDecimalInteger(text: string): bigint {
  return /^[-+]?[0-9]{1,18}$/.test(text) ? BigInt(text.replace('+', '')) : 0n
}

/** Reads the digits of a number as octal: the file mode 755 becomes 493. Returns 0 if they are not octal. */
function readDigitsAsOctal(value: GoValue): bigint {
  const digits = String(toInt64(value))
  return /^[0-7]{1,20}$/.test(digits) ? BigInt(`0o${digits}`) : 0n
}

/** Ports sprig's `round`. Unlike `Math.round`, it always rounds a negative number down: -1.2 becomes -2. */
function roundToPlaces(value: GoValue, places: number): number {
  const scale = 10 ** places
  const scaledValue = scale * toFloat(value)
  const shouldRoundUp = scaledValue - Math.trunc(scaledValue) >= 0.5
  return (shouldRoundUp ? Math.ceil(scaledValue) : Math.floor(scaledValue)) / scale
}

function pickExtremeInteger(
  values: readonly GoValue[],
  isMoreExtreme: (a: bigint, b: bigint) => boolean,
): GoInt {
  const integers = values.map(toInt64)
  return createInt64(
    integers.reduce((extreme, integer) => (isMoreExtreme(integer, extreme) ? integer : extreme)),
  )
}

/** Takes one argument of any type, followed by any number of further arguments of any type. */
const max = defineGoFunctionWithRestArgs(['any'], 'any', ([first], rest) =>
  pickExtremeInteger([first, ...rest], (a, b) => a > b),
)

/**
 * Maps the name of each template function to its argument types and its implementation. Most compute with
 * 64-bit integers, whatever their input; those whose names end with `f` compute with fractions.
 */
export const numberFunctions: GoFunctionTable = {
  int: defineGoFunction(['any'], ([value]) => new GoInt(toInt64(value), 'int')),
  int64: defineGoFunction(['any'], ([value]) => createInt64(toInt64(value))),
  float64: defineGoFunction(['any'], ([value]) => toFloat(value)),
  atoi: defineGoFunction(['string'], ([text]) => new GoInt(parseDecimalInteger(text), 'int')),
  toDecimal: defineGoFunction(['any'], ([value]) => createInt64(readDigitsAsOctal(value))),
  add: defineGoFunctionWithRestArgs([], 'any', (_, values) =>
    createInt64(values.reduce<bigint>((sum, value) => sum + toInt64(value), 0n)),
  ),
  add1: defineGoFunction(['any'], ([value]) => createInt64(toInt64(value) + 1n)),
  sub: defineGoFunction(['any', 'any'], ([a, b]) => createInt64(toInt64(a) - toInt64(b))),
  mul: defineGoFunctionWithRestArgs(['any'], 'any', ([first], rest) =>
    createInt64(
      rest.reduce<bigint>((product, value) => BigInt.asIntN(64, product * toInt64(value)), toInt64(first)),
    ),
  ),
  div: defineGoFunction(['any', 'any'], ([a, b]) => createInt64(toInt64(a) / requireDivisor(b))),
  mod: defineGoFunction(['any', 'any'], ([a, b]) => createInt64(toInt64(a) % requireDivisor(b))),
  add1f: defineGoFunction(['any'], ([value]) => addAsDecimals(toFloat(value), 1)),
  addf: defineGoFunctionWithRestArgs([], 'any', (_, values) => values.map(toFloat).reduce(addAsDecimals, 0)),
  subf: defineGoFunctionWithRestArgs(['any'], 'any', ([first], rest) =>
    rest.map(toFloat).reduce(subtractAsDecimals, toFloat(first)),
  ),
  mulf: defineGoFunctionWithRestArgs(['any'], 'any', ([first], rest) =>
    rest.map(toFloat).reduce(multiplyAsDecimals, toFloat(first)),
  ),
  divf: defineGoFunctionWithRestArgs(['any'], 'any', ([first], rest) =>
    rest.map(toFloat).reduce(divideAsDecimals, toFloat(first)),
  ),
  max,
  biggest: max,
  min: defineGoFunctionWithRestArgs(['any'], 'any', ([first], rest) =>
    pickExtremeInteger([first, ...rest], (a, b) => a < b),
  ),
  maxf: defineGoFunctionWithRestArgs(['any'], 'any', ([first], rest) =>
    Math.max(toFloat(first), ...rest.map(toFloat)),
  ),
  minf: defineGoFunctionWithRestArgs(['any'], 'any', ([first], rest) =>
    Math.min(toFloat(first), ...rest.map(toFloat)),
  ),
  floor: defineGoFunction(['any'], ([value]) => Math.floor(toFloat(value))),
  ceil: defineGoFunction(['any'], ([value]) => Math.ceil(toFloat(value))),
  round: defineGoFunction(['any', 'int'], ([value, places]) => roundToPlaces(value, places)),
  until: defineGoFunction(['int'], ([count]) => createIntList(listRange(0, count, count < 0 ? -1 : 1))),
  untilStep: defineGoFunction(['int', 'int', 'int'], ([start, stop, step]) =>
    createIntList(listRange(start, stop, step)),
  ),
  seq: defineGoFunctionWithRestArgs([], 'int', (_, args) => formatSequence(args)),
}
