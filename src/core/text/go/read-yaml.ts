import {
  parseEvents,
  YAMLException,
  type Event,
  type MappingTagOptions,
  FAILSAFE_SCHEMA,
  NOT_RESOLVED,
  defineMappingTag,
  defineScalarTag,
  defineSequenceTag,
  mergeTag,
  type LoadOptions,
  CHOMPING_MODE,
  constructFromEvents,
  EVENT_ID,
  SCALAR_STYLE,
  type ScalarEvent,
} from 'js-yaml'
import { type Json, put } from '../json.ts'
import { decodeBase64 } from './encodings.ts'
import { hasUnicodeBreaks, restoreBreaks, withCommonBreaks } from './line-breaks.ts'
import { inMergeOrder } from './merge-order.ts'
import { TemplateError } from './template-error.ts'

type Options = Parameters<typeof parseEvents>[1]

/** Maximum number of repairs before a text counts as invalid. All closing brackets are repaired at once. */
const maxRepairs = 200
/** Maximum number of characters parsed again for repairs, so that a long text with many of them ends early. */
const maxWork = 5_000_000

/**
 * The parser events of a YAML text, with its original offsets. Go's parser accepts two things that js-yaml rejects: brackets and quotes
 * that continue with less indentation than their parent, as formatters write a closing bracket, and a comment directly after a quote or
 * bracket. White space is inserted in such places before parsing, and removed from the events afterwards.
 * @throws YAMLException
 */
export function readEvents(text: string, options: Options = {}): Event[] {
  try {
    return parseEvents(text, options)
  } catch (error) {
    return readWidened(text, options, error)
  }
}

const indent = ' '.repeat(100)

interface Widened {
  readonly text: string
  /** Inserted white space: offsets in the widened text, in order, and lengths. */
  readonly gaps: readonly (readonly [at: number, length: number])[]
}

function readWidened(source: string, options: Options, first: unknown): Event[] {
  let widened: Widened = { text: source, gaps: [] }
  let failure = first
  // The error to report. An error in the line that was just repaired only means that the repair did not help.
  let furthestError = { offset: 0, line: -1, reason: '' }
  const most = Math.min(maxRepairs, maxWork / source.length)
  for (let repairs = 0; failure instanceof YAMLException; repairs++) {
    const { mark, reason } = failure
    const line = mark?.line ?? 0
    if (line > furthestError.line)
      furthestError = { offset: offsetIn(widened, mark?.position ?? 0), line, reason }
    const next = repairs < most ? widen(widened, failure) : null
    if (!next)
      return YAMLException.throwAt(
        source,
        Math.min(furthestError.offset, source.length),
        furthestError.reason,
      )
    widened = next
    try {
      return parseEvents(widened.text, options).map((event) => narrowed(event, widened))
    } catch (again) {
      failure = again
    }
  }
  throw failure
}

/** Inserts white space if it can fix this error; null for other errors. */
function widen({ text, gaps }: Widened, { mark, reason }: YAMLException): Widened | null {
  const at = mark?.position ?? 0
  if (reason === 'deficient indentation') {
    // Tabs separate like spaces in brackets, but js-yaml does not count them as indentation.
    const lineStart = text.lastIndexOf('\n', at - 1) + 1
    const before = text.slice(lineStart, at)
    if (before.includes('\t') && before.trim() !== '')
      return { text: text.slice(0, lineStart) + before.replaceAll('\t', ' ') + text.slice(at), gaps }
    // All closing brackets at once: additional white space in block or plain scalars is harmless, because it is removed again.
    const closing = gaps.length === 0 ? [...text.matchAll(/(?<=[\r\n])[ \t]*[\]}]/g)] : []
    const places = closing.some(({ index, 0: found }) => index + found.length - 1 === at)
      ? closing.map(({ index }) => index)
      : [before.includes('\t') ? lineStart : at]
    return insert({ text, gaps }, places, indent)
  }
  return /^["'\]}]#/.test(text.slice(at - 1, at + 1)) ? insert({ text, gaps }, [at], ' ') : null
}

function insert({ text, gaps }: Widened, places: readonly number[], space: string): Widened {
  const pieces = places.map((place, index) => text.slice(places[index - 1] ?? 0, place))
  const shifted = gaps.map(
    ([at, length]) => [at + space.length * places.filter((place) => place <= at).length, length] as const,
  )
  const added = places.map((place, index) => [place + index * space.length, space.length] as const)
  return {
    text: [...pieces, text.slice(places.at(-1))].join(space),
    gaps: [...shifted, ...added].toSorted(([a], [b]) => a - b),
  }
}

/** Converts an offset back to the original text. */
function offsetIn({ gaps }: Widened, offset: number): number {
  let added = 0
  for (const [at, length] of gaps) if (at < offset) added += Math.min(length, offset - at)
  return offset - added
}

const offsets = ['start', 'valueStart', 'valueEnd', 'anchorStart', 'anchorEnd', 'tagStart', 'tagEnd']

function narrowed(event: Event, widened: Widened): Event {
  const moved = Object.entries(event).map(([name, value]) => [
    name,
    offsets.includes(name) && Number(value) >= 0 ? offsetIn(widened, Number(value)) : value,
  ])
  return Object.fromEntries(moved) as Event
}

interface Growing {
  readonly map: Record<string, unknown>
  /** Keys written by the current merge; null outside of one. */
  merged: Set<string> | null
  /** The key that js-yaml looked up last, which it does only for merged keys. */
  asked: string | null
}

/** Why a value cannot be converted to JSON; empty if it can. */
const obstacle = (value: unknown): string =>
  typeof value === 'number' && !Number.isFinite(value) ? 'infinity and not-a-number have no JSON form' : ''

const keyText = (key: unknown): string | null =>
  typeof key === 'string' ? key : typeof key === 'number' || typeof key === 'boolean' ? String(key) : null

/**
 * Maps as in go-yaml 2.4 with its conversion to JSON: keys become strings; null, lists and maps are not valid keys; and a `<<` overrides
 * the keys before it but not those after it. Of several merged maps, the first wins. The arguments word the errors.
 */
export const jsonMap = (
  invalidKey: (key: unknown) => string,
  obstacleOf: (value: unknown) => string,
): MappingTagOptions<Growing, Record<string, unknown>> => ({
  create: () => ({ map: {}, merged: null, asked: null }),
  addPair: (growing, key, value) => {
    const text = keyText(key)
    if (text === null) return invalidKey(key)
    if (growing.asked === text) growing.merged?.add(text)
    else growing.merged = null
    growing.asked = null
    put(growing.map, text, value)
    return obstacleOf(value)
  },
  has: (growing, key) => {
    growing.merged ??= new Set()
    growing.asked = keyText(key)
    return growing.asked !== null && growing.merged.has(growing.asked)
  },
  keys: (map) => Object.keys(map),
  get: (map, key) => map[keyText(key) ?? ''],
  finalize: (growing) => growing.map,
  identify: () => false,
})

const prefixed =
  /^([-+]?)(?:0[xX]([0-9a-fA-F_]+)|0[bB]([01_]+)|0[oO]([0-7_]+)|0(_?[0-7][0-7_]*)|(0|[1-9][0-9_]*))$/

/**
 * Go's `ParseInt` with base 0: decimal, `0x`, `0b`, `0o`, and a leading zero for octal. Null if the string is not an integer.
 * `underscores`: whether single underscores may separate digits.
 */
export function parseGoInt(text: string, underscores: boolean): bigint | null {
  const match = prefixed.exec(text)
  if (!match) return null
  if (text.includes('_') && (!underscores || /__|_$/.test(text))) return null
  const [, sign, hex, binary, octal, zeroOctal, decimal] = match
  const digits = hex
    ? `0x${hex}`
    : binary
      ? `0b${binary}`
      : octal || zeroOctal
        ? `0o${octal ?? zeroOctal}`
        : decimal
  const value = BigInt((digits ?? '0').replaceAll('_', ''))
  return sign === '-' ? -value : value
}

/** The value of an unquoted YAML scalar. A timestamp remains a string, but needs quotes when written. */
type Resolved =
  | { readonly type: 'text' | 'timestamp' | 'null' }
  | { readonly type: 'boolean'; readonly value: boolean }
  | { readonly type: 'int' | 'float'; readonly value: number }

const plainText: Resolved = { type: 'text' }
const timestamp: Resolved = { type: 'timestamp' }
const nothing: Resolved = { type: 'null' }

const words = ((): ReadonlyMap<string, Resolved> => {
  const all = new Map<string, Resolved>([['', nothing]])
  const add = (spellings: string, resolved: Resolved): void => {
    for (const word of spellings.split(' ')) all.set(word, resolved)
  }
  add('y Y yes Yes YES true True TRUE on On ON', { type: 'boolean', value: true })
  add('n N no No NO false False FALSE off Off OFF', { type: 'boolean', value: false })
  add('~ null Null NULL', nothing)
  add('.nan .NaN .NAN', { type: 'float', value: Number.NaN })
  add('.inf .Inf .INF +.inf +.Inf +.INF', { type: 'float', value: Number.POSITIVE_INFINITY })
  add('-.inf -.Inf -.INF', { type: 'float', value: Number.NEGATIVE_INFINITY })
  return all
})()

/** Whether an unquoted scalar is a reserved word: `yes`, `null`, `.inf` and so on. */
export const isReservedWord = (source: string): boolean => words.has(source)

/** First characters of scalars that may not be strings. */
const hint = /^[-+.0-9yYnNtTfFoO~]/

/** Reads an unquoted scalar like go-yaml v2: YAML 1.1 words, Go integers, decimal floats and dates. */
export function resolveScalar(source: string): Resolved {
  if (source === '') return nothing
  if (!hint.test(source)) return plainText
  const word = words.get(source)
  if (word) return word
  const first = source.charCodeAt(0)
  if (first > 0x39) return plainText
  if (first === 0x2e) return dotFloat(source)
  if (isTimestamp(source)) return timestamp
  return number(source.replaceAll('_', ''))
}

const float = /^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$/
const minInt = -(2n ** 63n)
const maxInt = 2n ** 64n - 1n

function number(digits: string): Resolved {
  const int = parseGoInt(digits, false)
  if (int !== null && int >= minInt && int <= maxInt) return { type: 'int', value: Number(int) }
  return float.test(digits) ? finite(Number(digits)) : plainText
}

/** Scalars that start with a dot are parsed by Go's own float parser, which accepts single underscores between digits. */
function dotFloat(source: string): Resolved {
  if (!/^\.[0-9](_?[0-9])*([eE][-+]?[0-9](_?[0-9])*)?$/.test(source)) return plainText
  return finite(Number(source.replaceAll('_', '')))
}

/** Floats out of range are read as strings. */
const finite = (value: number): Resolved => (Number.isFinite(value) ? { type: 'float', value } : plainText)

const date =
  /^(\d{4})-(\d{1,2})-(\d{1,2})(?:(?:[Tt](\d{1,2}):(\d{1,2}):(\d{1,2})(?:[.,]\d+)?(?:Z|[-+]\d\d:\d\d)| +(\d{1,2}):(\d{1,2}):(\d{1,2})(?:[.,]\d+)?))?$/

function isTimestamp(source: string): boolean {
  const match = date.exec(source)
  if (!match) return false
  const [year = 0, month = 0, day = 0, h1, m1, s1, h2, m2, s2] = match
    .slice(1)
    .map((part) => (part === undefined ? undefined : Number(part)))
  const leap = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0)
  const days = [31, leap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1]
  if (days === undefined || day < 1 || day > days) return false
  return (h1 ?? h2 ?? 0) < 24 && (m1 ?? m2 ?? 0) < 60 && (s1 ?? s2 ?? 0) < 60
}

const standard = 'tag:yaml.org,2002:'

const scalar = (
  name: string,
  types: readonly Resolved['type'][],
): ReturnType<typeof defineScalarTag<unknown>> =>
  defineScalarTag<unknown>(standard + name, {
    implicit: true,
    resolve: (source, isExplicit) => {
      const resolved = resolveScalar(source)
      const whole = isExplicit && name === 'float' && resolved.type === 'int'
      if (!whole && !types.includes(resolved.type)) return NOT_RESOLVED
      return 'value' in resolved ? resolved.value : null
    },
    identify: () => false,
  })

const binary = defineScalarTag<string>(`${standard}binary`, {
  resolve: (source) => decodeBase64(source.replaceAll(/\s/g, '')) ?? NOT_RESOLVED,
  identify: () => false,
})

const list = (tag: string, matchByTagPrefix: boolean): ReturnType<typeof defineSequenceTag<unknown[]>> =>
  defineSequenceTag<unknown[]>(tag, {
    matchByTagPrefix,
    create: () => [],
    addItem: (items, item) => {
      items.push(item)
      return obstacle(item)
    },
    identify: () => false,
  })

const map = (tag: string, matchByTagPrefix: boolean) =>
  defineMappingTag(tag, { ...jsonMap(() => 'keys have to be plain values', obstacle), matchByTagPrefix })

/** Go ignores unknown tags of scalars, lists and maps. */
const unknown = ['!', 'tag:'].flatMap((prefix) => [
  defineScalarTag<string>(prefix, {
    matchByTagPrefix: true,
    resolve: (source) => source,
    identify: () => false,
  }),
  list(prefix, true),
  map(prefix, true),
])

/** js-yaml options that read YAML like Helm: YAML 1.1 words, Go's numbers, the last of duplicate keys, and merge keys. */
export const yamlOptions: LoadOptions = {
  schema: FAILSAFE_SCHEMA.withTags(
    map(`${standard}map`, false),
    list(`${standard}seq`, false),
    mergeTag,
    scalar('null', ['null']),
    scalar('bool', ['boolean']),
    scalar('int', ['int']),
    scalar('float', ['float']),
    binary,
    ...unknown,
  ),
  json: true,
  maxAliases: 1000,
}

/**
 * Reads the first document of a YAML text like Helm's manifest parser. An empty text is null.
 * @throws TemplateError('manifest') if the text is not valid YAML or cannot be converted to JSON
 */
export function fromYaml(text: string): Json {
  const value = load(text)
  const problem = obstacle(value)
  if (problem) throw new TemplateError('manifest', problem)
  return value
}

function load(text: string): Json {
  try {
    const isUnusual = hasUnicodeBreaks(text)
    const readable = isUnusual ? withCommonBreaks(text) : text
    const events = readEvents(readable, yamlOptions).map((event) =>
      endsWithin(event, readable) ? { ...event, chomping: CHOMPING_MODE.STRIP } : event,
    )
    const read = isUnusual ? restoreBreaks(events, text) : { events, source: text }
    return (constructFromEvents(inMergeOrder(read.source, read.events), {
      ...yamlOptions,
      source: read.source,
    })[0] ?? null) as Json
  } catch (error) {
    // The place is omitted, because the user never sees this text.
    if (error instanceof YAMLException) throw new TemplateError('manifest', error.reason)
    throw error
  }
}

/** Whether the text ends within a block scalar, without a newline. Go then adds none; js-yaml would. */
const endsWithin = (event: Event, text: string): event is ScalarEvent =>
  event.type === EVENT_ID.SCALAR &&
  (event.style === SCALAR_STYLE.LITERAL_BLOCK || event.style === SCALAR_STYLE.FOLDED_BLOCK) &&
  event.valueEnd >= text.length &&
  !text.endsWith('\n')
