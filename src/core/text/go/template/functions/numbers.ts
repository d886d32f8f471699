import { defineGoFunction, defineGoFunctionWithRestArgs, type GoFunctionTable } from '../function.ts'
import {
  createGoError,
  toInt64,
  GoInt,
  registerGoTypeName,
  createUnsupportedError,
  type GoValue,
} from '../value.ts'

// The arithmetic functions of Helm's templates, which come from the Go library sprig. It computes with floats
// as exact decimals, so 0.1 plus 0.2 is 0.3.

/** A decimal number: `digits` / 10 ** `places`. */
interface Decimal {
  readonly digits: bigint
  readonly places: number
}

/** Returns the shortest decimal that represents the float, like Go's decimal library. */
function toDecimal(value: number): Decimal {
  const [mantissa = '0', exponent = '0'] = String(value).split('e')
  const [integerPart = '0', fraction = ''] = mantissa.split('.')
  const places = fraction.length - Number(exponent)
  const digits = BigInt(integerPart + fraction)
  return places < 0 ? { digits: digits * 10n ** BigInt(-places), places: 0 } : { digits, places }
}

const toNumber = ({ digits, places }: Decimal): number => Number(`${digits}e-${places}`)

/** Returns the digits of two decimals, scaled to the same number of places. */
function alignDecimals(a: Decimal, b: Decimal): readonly [a: bigint, b: bigint, places: number] {
  const places = Math.max(a.places, b.places)
  return [a.digits * 10n ** BigInt(places - a.places), b.digits * 10n ** BigInt(places - b.places), places]
}

/** Decimal places of a quotient. */
const quotientPlaces = 16

function divide(a: number, b: number): number {
  const [dividend, divisorDigits] = alignDecimals(toDecimal(a), toDecimal(b))
  if (divisorDigits === 0n) throw createGoError('decimal division by 0')
  // Compute one more place, and round it half away from zero.
  const scaled = dividend * 10n ** BigInt(quotientPlaces + 1)
  const tenfold = scaled / divisorDigits
  return toNumber({ digits: (tenfold + (tenfold < 0n ? -5n : 5n)) / 10n, places: quotientPlaces })
}

function add(a: number, b: number): number {
  const [left, right, places] = alignDecimals(toDecimal(a), toDecimal(b))
  return toNumber({ digits: left + right, places })
}

const subtract = (a: number, b: number): number => add(a, -b)

function multiply(a: number, b: number): number {
  const [left, right] = [toDecimal(a), toDecimal(b)]
  return toNumber({ digits: left.digits * right.digits, places: left.places + right.places })
}

const createInt64 = (value: bigint): GoInt => new GoInt(value, 'int64')

function requireDivisor(value: GoValue): bigint {
  const number = toInt64(value)
  if (number === 0n) throw createGoError('integer divide by zero')
  return number
}

const maxListLength = 10_000

/**
 * Lists the numbers from `start` to `stop`, which is not included. The list is empty if the step leads away
 * from it.
 */
function listRange(start: number, stop: number, step: number): readonly number[] {
  if (stop < start ? step >= 0 : step <= 0) return []
  if (Math.abs(stop - start) / Math.abs(step) > maxListLength)
    throw createUnsupportedError(`lists of more than ${maxListLength} numbers`)
  const list: number[] = []
  for (let i = start; stop < start ? i > stop : i < stop; i += step) list.push(i)
  return list
}

const createIntList = (numbers: readonly number[]): GoValue =>
  registerGoTypeName(
    '[]int',
    numbers.map((number) => new GoInt(number, 'int')),
  )

/** Ports sprig's `seq`, whose arguments are `stop`, `start stop` or `start step stop`. */
function seq(bounds: readonly number[]): string {
  if (bounds.length === 0 || bounds.length > 3) return ''
  const [first = 1, second = first, third = 0] = bounds
  const start = bounds.length === 1 ? 1 : first
  const stop = bounds.length === 3 ? third : second
  const direction = stop < start ? -1 : 1
  const step = bounds.length === 3 ? second : direction
  return step * direction > 0 ? listRange(start, stop + direction, step).join(' ') : ''
}

function toFloat(value: GoValue): number {
  if (value instanceof GoInt) return Number(value.value)
  if (typeof value === 'number' || typeof value === 'boolean') return Number(value)
  if (typeof value !== 'string') return 0
  return /^[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d+)?$/.test(value) ? Number(value) : 0
}

function round(value: GoValue, places: number): number {
  const scale = 10 ** places
  const scaled = scale * toFloat(value)
  return (scaled - Math.trunc(scaled) >= 0.5 ? Math.ceil(scaled) : Math.floor(scaled)) / scale
}

const pickExtreme = (values: readonly GoValue[], wins: (a: bigint, b: bigint) => boolean): GoInt =>
  createInt64(values.map(toInt64).reduce((best, value) => (wins(value, best) ? value : best)))
const max = defineGoFunctionWithRestArgs(['any'], 'any', (first, rest) =>
  pickExtreme([...first, ...rest], (a, b) => a > b),
)

/** sprig's arithmetic: 64-bit integers for any input, and decimals for names that end with `f`. */
export const numberFunctions: GoFunctionTable = {
  int: defineGoFunction(['any'], ([value]) => new GoInt(toInt64(value), 'int')),
  int64: defineGoFunction(['any'], ([value]) => createInt64(toInt64(value))),
  float64: defineGoFunction(['any'], ([value]) => toFloat(value)),
  atoi: defineGoFunction(
    ['string'],
    ([text]) => new GoInt(/^[-+]?[0-9]{1,18}$/.test(text) ? BigInt(text.replace('+', '')) : 0n, 'int'),
  ),
  // Reads the digits as an octal number, such as the file mode `755`.
  toDecimal: defineGoFunction(['any'], ([value]) =>
    createInt64(/^[0-7]{1,20}$/.test(String(toInt64(value))) ? BigInt(`0o${toInt64(value)}`) : 0n),
  ),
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
  add1f: defineGoFunction(['any'], ([value]) => add(toFloat(value), 1)),
  addf: defineGoFunctionWithRestArgs([], 'any', (_, values) => values.map(toFloat).reduce(add, 0)),
  subf: defineGoFunctionWithRestArgs(['any'], 'any', ([first], rest) =>
    rest.map(toFloat).reduce(subtract, toFloat(first)),
  ),
  mulf: defineGoFunctionWithRestArgs(['any'], 'any', ([first], rest) =>
    rest.map(toFloat).reduce(multiply, toFloat(first)),
  ),
  divf: defineGoFunctionWithRestArgs(['any'], 'any', ([first], rest) =>
    rest.map(toFloat).reduce(divide, toFloat(first)),
  ),
  max,
  biggest: max,
  min: defineGoFunctionWithRestArgs(['any'], 'any', (first, rest) =>
    pickExtreme([...first, ...rest], (a, b) => a < b),
  ),
  maxf: defineGoFunctionWithRestArgs(['any'], 'any', (first, rest) =>
    Math.max(...[...first, ...rest].map(toFloat)),
  ),
  minf: defineGoFunctionWithRestArgs(['any'], 'any', (first, rest) =>
    Math.min(...[...first, ...rest].map(toFloat)),
  ),
  floor: defineGoFunction(['any'], ([value]) => Math.floor(toFloat(value))),
  ceil: defineGoFunction(['any'], ([value]) => Math.ceil(toFloat(value))),
  round: defineGoFunction(['any', 'int'], ([value, places]) => round(value, places)),
  until: defineGoFunction(['int'], ([count]) => createIntList(listRange(0, count, count < 0 ? -1 : 1))),
  untilStep: defineGoFunction(['int', 'int', 'int'], (args) => createIntList(listRange(...args))),
  seq: defineGoFunctionWithRestArgs([], 'int', (_, bounds) => seq(bounds)),
}
