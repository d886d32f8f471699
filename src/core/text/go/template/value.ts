import { type Json, setOwnProperty } from '../../json.ts'
import { coerceTextToInt64, coerceToInt, formatGoFloat, compareUtf8Bytes } from '../print.ts'
import { HelmError } from '../helm-error.ts'

// Models the values of Go templates in JavaScript, including the distinctions of Go that change a template's
// output, such as int versus float. sprig is the library from which most of Helm's template functions come.

/** A whole number in templates. Go distinguishes `int` (literals, `len`, `int`) from `int64` (arithmetic). */
export class GoInt {
  readonly value: bigint
  readonly kind: 'int' | 'int64'

  constructor(value: bigint | number, kind: 'int' | 'int64') {
    this.value = BigInt.asIntN(64, BigInt(value))
    this.kind = kind
  }
}

interface GoObjectDefinition {
  readonly type: string
  readonly data: GoValue
  readonly methods: Readonly<Record<string, GoFunction>>
  readonly printedText?: string
}

/** A value with methods: `.Files`, the Kubernetes version, a semantic version or a time. */
export class GoObject {
  /** Go's name of the type, such as `time.Time`. */
  readonly type: string
  /**
   * What `range`, `index` and fields read, and what is written as JSON. If it is null, JSON gets the printed
   * text.
   */
  readonly data: GoValue
  readonly methods: Readonly<Record<string, GoFunction>>
  /** What `{{ }}` prints for the object. If it is undefined, the data is printed. */
  readonly printedText: string | undefined

  constructor({ type, data, methods, printedText }: GoObjectDefinition) {
    this.type = type
    this.data = data
    this.methods = methods
    this.printedText = printedText
  }
}

/**
 * The result of an expression in a template.
 * - `number` is a Go float. All numbers from a values file are floats.
 * - `null` is an empty entry of a map or list. Reading a field of `null` is an error.
 * - `undefined` means that an expression has no result. Reading a field of `undefined` is allowed.
 */
export type GoValue =
  | undefined
  | null
  | boolean
  | number
  | string
  | GoInt
  | GoObject
  | readonly GoValue[]
  | GoMap
/** Templates may change any map that they can access, and all references see the change. */
export interface GoMap {
  [key: string]: GoValue
}

/**
 * Go type of a parameter. `any` accepts everything; the others reject what Go rejects, for example a float
 * for an `int`.
 */
export type ParameterType = 'any' | 'string' | 'int' | 'bool' | 'map'

/** Lets a function report its work. Both methods throw if the rendering exceeds its limits. */
export interface FunctionBudget {
  chargeSteps(steps: number): void
  /** Charges for a string of this length. Call it before the string is created. */
  chargeForString(length: number): void
}

/** The services that the running template engine offers to functions. */
export interface TemplateEngineServices {
  readonly budget: FunctionBudget
  /** The current time in milliseconds since 1970. */
  readonly nowMs: number
  include(name: string, data: GoValue): string
  /** Notes that a template has asked for an object of the cluster. */
  noteLookup(): void
  /** Renders a string as a template. */
  renderString(text: string, data: GoValue): string
}

export interface GoFunction {
  readonly parameters: readonly ParameterType[]
  /** Type of additional arguments; null if there are none. */
  readonly restParameterType: ParameterType | null
  call(args: readonly unknown[], engine: TemplateEngineServices): GoValue
}

/** Creates the error for a Helm feature that this engine lacks. An error is better than wrong output. */
export const createUnsupportedError = (feature: string): HelmError =>
  new HelmError('render', `template ${feature} is not supported here`)

/** Creates an error that Go itself reports. */
export const createGoError = (message: string): HelmError => new HelmError('render', message)

/**
 * Go's nil slice. It works like any empty list, but is null in JSON. It is recognised by its identity, so do
 * not copy it.
 */
export const nilList: readonly GoValue[] = []

/** Returns the data of an object with methods, and any other value as it is. */
export const unwrapGoObject = (value: GoValue): GoValue => (value instanceof GoObject ? value.data : value)

export const isGoList = (value: GoValue): value is readonly GoValue[] => Array.isArray(value)

export const isGoMap = (value: GoValue): value is GoMap =>
  typeof value === 'object' &&
  value !== null &&
  !Array.isArray(value) &&
  !(value instanceof GoInt) &&
  !(value instanceof GoObject)

/** Go's name for the kind of a value, as in `kindOf` and messages. */
export function getGoKind(value: GoValue): string {
  if (value === undefined || value === null) return 'invalid'
  if (typeof value === 'boolean') return 'bool'
  if (typeof value === 'number') return 'float64'
  if (typeof value === 'string') return 'string'
  if (value instanceof GoInt) return value.kind
  if (value instanceof GoObject) {
    const isPointer = value.type.startsWith('*')
    return isPointer ? 'ptr' : getGoKind(value.data)
  }
  return isGoList(value) ? 'slice' : 'map'
}

/**
 * The Go types of lists and maps that have a special one, such as `[]string`. Template functions treat such a
 * value like any other list or map, unless they ask for its type.
 */
const typeNamesByValue = new WeakMap<object, string>()

/** Records the Go type of a list or map, such as `[]string`, and returns the same list or map. */
export function registerGoTypeName<T extends GoMap | readonly GoValue[]>(type: string, value: T): T {
  typeNamesByValue.set(value, type)
  return value
}

/** Go's name for the type of a value. */
export function getGoType(value: GoValue): string {
  if (value === undefined || value === null) return '<nil>'
  if (value instanceof GoObject) return value.type
  if (isGoList(value)) return typeNamesByValue.get(value) ?? '[]interface {}'
  return isGoMap(value) ? (typeNamesByValue.get(value) ?? 'map[string]interface {}') : getGoKind(value)
}

/** Returns the truth value in `if` and `default`. */
export function isGoValueNonEmpty(value: GoValue): boolean {
  if (value instanceof GoInt) return value.value !== 0n
  if (value instanceof GoObject)
    return value.printedText === undefined ? isGoValueNonEmpty(value.data) : value.printedText !== ''
  if (isGoList(value)) return value.length > 0
  if (!isGoMap(value)) return Boolean(value)
  for (const key in value) if (Object.hasOwn(value, key)) return true
  return false
}

/** Converts the engine's own types to plain values, for functions that write JSON or YAML. */
export function goValueToJson(value: GoValue): Json {
  if (value === undefined || value === null) return null
  if (typeof value !== 'object') return value
  if (value instanceof GoObject)
    return value.data === null ? (value.printedText ?? null) : goValueToJson(value.data)
  if (value instanceof GoInt) {
    const number = Number(value.value)
    if (!Number.isSafeInteger(number)) throw createUnsupportedError('use of integers beyond 53 bits')
    return number
  }
  if (value === nilList) return null
  if (isGoList(value)) return isPlainJson(value) ? (value as Json) : value.map(goValueToJson)
  if (isPlainJson(value)) return value as Json
  const map: Record<string, Json> = {}
  for (const key of Object.keys(value)) setOwnProperty(map, key, goValueToJson(value[key]))
  return map
}

/** Checks whether a tree is plain JSON, as in values files, and therefore needs no copy. */
function isPlainJson(value: GoValue): boolean {
  if (value === undefined || value instanceof GoInt || value instanceof GoObject) return false
  if (typeof value !== 'object' || value === null) return true
  if (isGoList(value)) return value !== nilList && value.every(isPlainJson)
  for (const key in value) if (!isPlainJson(value[key])) return false
  return true
}

export const createGoMap = (entries: Iterable<readonly [string, GoValue]>): GoMap =>
  Object.fromEntries(entries)

/** Returns the entry of a map, or undefined if there is none. */
export const getMapEntryOrUndefined = (map: GoMap, key: string): GoValue =>
  Object.hasOwn(map, key) ? map[key] : undefined

/**
 * Reads a key as templates do. A missing key yields null, or an empty string if the map's Go type is
 * `map[string]string`.
 */
export const getMapEntryOrZeroValue = (map: GoMap, key: string): GoValue =>
  getMapEntryOrUndefined(map, key) ?? (getGoType(map) === 'map[string]string' ? '' : null)

/** Ports sprig's `deepCopy`. */
export function deepCopyGoValue(value: GoValue): GoValue {
  if (isGoList(value)) return value.map(deepCopyGoValue)
  if (!isGoMap(value)) return value
  const copy: GoMap = {}
  for (const key of Object.keys(value)) setOwnProperty(copy, key, deepCopyGoValue(value[key]))
  return copy
}

/** Go's `reflect.DeepEqual`: types matter, so an `int` never equals a float. */
export function isSameGoValue(a: GoValue, b: GoValue): boolean {
  if (a instanceof GoInt) return b instanceof GoInt && a.kind === b.kind && a.value === b.value
  if (getGoType(a) !== getGoType(b)) return false
  if (isGoList(a))
    return isGoList(b) && a.length === b.length && a.every((item, i) => isSameGoValue(item, b[i]))
  if (!isGoMap(a)) return (a ?? null) === (b ?? null)
  if (!isGoMap(b)) return false
  const keys = Object.keys(a)
  return (
    keys.length === Object.keys(b).length &&
    keys.every((key) => Object.hasOwn(b, key) && isSameGoValue(a[key], b[key]))
  )
}

/** sprig's conversion to an integer; anything that is not a number is 0. */
export function toInt64(value: GoValue): bigint {
  if (value instanceof GoInt) return value.value
  if (typeof value === 'number' && !Number.isSafeInteger(Math.trunc(value)))
    throw createUnsupportedError('conversion of a huge float')
  if (typeof value === 'string') return coerceTextToInt64(value)
  return typeof value === 'number' || typeof value === 'boolean' ? BigInt(coerceToInt(value)) : 0n
}

/** Go's `%v`. */
export function formatGoValue(value: GoValue): string {
  if (typeof value === 'string') return value
  if (value === undefined || value === null) return '<nil>'
  if (typeof value === 'number') return formatGoFloat(value)
  if (typeof value === 'boolean') return value ? 'true' : 'false'
  if (value instanceof GoInt) return String(value.value)
  if (value instanceof GoObject) return value.printedText ?? formatGoValue(value.data)
  if (isGoList(value)) return `[${value.map(formatGoValue).join(' ')}]`
  const keys = Object.keys(value).toSorted(compareUtf8Bytes)
  return `map[${keys.map((key) => `${key}:${formatGoValue(value[key])}`).join(' ')}]`
}

/** Returns what Go prints for `{{ value }}`. Helm later removes `<no value>` from the rendered file. */
export const formatActionOutput = (value: GoValue): string =>
  value === undefined || value === null ? '<no value>' : formatGoValue(value)
