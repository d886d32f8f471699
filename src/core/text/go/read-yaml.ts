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
import { type Json, setOwnProperty } from '../json.ts'
import { decodeBase64 } from './encodings.ts'
import { hasUnicodeBreaks, restoreUnicodeBreaks, replaceUnicodeBreaks } from './line-breaks.ts'
import { reorderMergeKeys } from './merge-order.ts'
import { HelmError } from './helm-error.ts'

// Reads YAML exactly as Helm does (go-yaml v2, then JSON), on top of js-yaml. The file has three parts:
// repairs for texts that only Go accepts, Go's rules for scalars and map keys, and the js-yaml schema that
// applies them. To "widen" a text is to insert white space so that js-yaml accepts it.

type Options = Parameters<typeof parseEvents>[1]

/** Maximum number of repairs before a text counts as invalid. All closing brackets are repaired at once. */
const maxRepairs = 200
/**
 * Maximum number of characters parsed again for repairs, so that a long text with many of them ends early.
 */
const maxWork = 5_000_000

/**
 * Returns the parser events of a YAML text, with its original offsets. Go's parser accepts two things that
 * js-yaml rejects: brackets and quotes that continue with less indentation than their parent, as formatters
 * write a closing bracket, and a comment directly after a quote or bracket. White space is inserted in such
 * places before parsing, and removed from the events afterwards.
 * @throws YAMLException
 */
export function readYamlEvents(text: string, options: Options = {}): Event[] {
  try {
    return parseEvents(text, options)
  } catch (error) {
    return readWithRepairs(text, options, error)
  }
}

/** Wide enough to be deeper than the parent of any real line. */
const wideIndent = ' '.repeat(100)

interface WidenedText {
  readonly text: string
  /** Inserted white space: offsets in the widened text, in order, and lengths. */
  readonly gaps: readonly (readonly [at: number, length: number])[]
}

function readWithRepairs(source: string, options: Options, firstError: unknown): Event[] {
  let widened: WidenedText = { text: source, gaps: [] }
  let failure = firstError
  // The error to report. An error in the line that was just repaired only means that the repair did not help.
  let furthestError = { offset: 0, line: -1, reason: '' }
  const repairLimit = Math.min(maxRepairs, maxWork / source.length)
  for (let repairs = 0; failure instanceof YAMLException; repairs++) {
    const { mark, reason } = failure
    const line = mark?.line ?? 0
    if (line > furthestError.line)
      furthestError = { offset: toOriginalOffset(widened, mark?.position ?? 0), line, reason }
    const next = repairs < repairLimit ? widen(widened, failure) : null
    if (!next)
      return YAMLException.throwAt(
        source,
        Math.min(furthestError.offset, source.length),
        furthestError.reason,
      )
    widened = next
    try {
      return parseEvents(widened.text, options).map((event) => restoreEventOffsets(event, widened))
    } catch (error) {
      failure = error
    }
  }
  throw failure
}

/** Inserts white space if it can fix this error; null for other errors. */
function widen({ text, gaps }: WidenedText, { mark, reason }: YAMLException): WidenedText | null {
  const errorOffset = mark?.position ?? 0
  if (reason === 'deficient indentation') {
    // Tabs separate like spaces in brackets, but js-yaml does not count them as indentation.
    const lineStart = text.lastIndexOf('\n', errorOffset - 1) + 1
    const linePrefix = text.slice(lineStart, errorOffset)
    if (linePrefix.includes('\t') && linePrefix.trim() !== '')
      return {
        text: text.slice(0, lineStart) + linePrefix.replaceAll('\t', ' ') + text.slice(errorOffset),
        gaps,
      }
    // All closing brackets at once: additional white space in block or plain scalars is harmless, because it
    // is removed again.
    const closingBrackets = gaps.length === 0 ? [...text.matchAll(/(?<=[\r\n])[ \t]*[\]}]/g)] : []
    const places = closingBrackets.some(({ index, 0: match }) => index + match.length - 1 === errorOffset)
      ? closingBrackets.map(({ index }) => index)
      : [linePrefix.includes('\t') ? lineStart : errorOffset]
    return insertSpace({ text, gaps }, places, wideIndent)
  }
  // A comment directly after a quote or bracket.
  return /^["'\]}]#/.test(text.slice(errorOffset - 1, errorOffset + 1))
    ? insertSpace({ text, gaps }, [errorOffset], ' ')
    : null
}

function insertSpace({ text, gaps }: WidenedText, places: readonly number[], space: string): WidenedText {
  const pieces = places.map((place, index) => text.slice(places[index - 1] ?? 0, place))
  const shifted = gaps.map(
    ([gapOffset, length]) =>
      [gapOffset + space.length * places.filter((place) => place <= gapOffset).length, length] as const,
  )
  const added = places.map((place, index) => [place + index * space.length, space.length] as const)
  return {
    text: [...pieces, text.slice(places.at(-1))].join(space),
    gaps: [...shifted, ...added].toSorted(([a], [b]) => a - b),
  }
}

/** Converts an offset back to the original text. */
function toOriginalOffset({ gaps }: WidenedText, offset: number): number {
  let added = 0
  for (const [gapOffset, length] of gaps)
    if (gapOffset < offset) added += Math.min(length, offset - gapOffset)
  return offset - added
}

const offsetFields = ['start', 'valueStart', 'valueEnd', 'anchorStart', 'anchorEnd', 'tagStart', 'tagEnd']

function restoreEventOffsets(event: Event, widened: WidenedText): Event {
  const entries = Object.entries(event).map(([name, value]) => [
    name,
    offsetFields.includes(name) && Number(value) >= 0 ? toOriginalOffset(widened, Number(value)) : value,
  ])
  return Object.fromEntries(entries) as Event
}

interface MapBuilder {
  readonly map: Record<string, unknown>
  /** Keys written by the current merge; null outside of one. */
  mergedKeys: Set<string> | null
  /** The key that js-yaml looked up last, which it does only for merged keys. */
  lastLookedUpKey: string | null
}

/** Returns why a value cannot be converted to JSON. The result is empty if it can. */
const explainNonJsonValue = (value: unknown): string =>
  typeof value === 'number' && !Number.isFinite(value) ? 'infinity and not-a-number have no JSON form' : ''

function stringifyKey(key: unknown): string | null {
  if (typeof key === 'string') return key
  return typeof key === 'number' || typeof key === 'boolean' ? String(key) : null
}

/**
 * Returns js-yaml's options for maps that behave as in go-yaml 2.4 with its conversion to JSON. Keys become
 * strings, and null, lists and maps are not valid keys. A `<<` overrides the keys before it but not those
 * after it. Of several merged maps, the first wins. The two arguments supply the error messages.
 */
export const createJsonMapOptions = (
  explainInvalidKey: (key: unknown) => string,
  explainInvalidValue: (value: unknown) => string,
): MappingTagOptions<MapBuilder, Record<string, unknown>> => ({
  create: () => ({ map: {}, mergedKeys: null, lastLookedUpKey: null }),
  addPair: (builder, key, value) => {
    const text = stringifyKey(key)
    if (text === null) return explainInvalidKey(key)
    if (builder.lastLookedUpKey === text) builder.mergedKeys?.add(text)
    else builder.mergedKeys = null
    builder.lastLookedUpKey = null
    setOwnProperty(builder.map, text, value)
    return explainInvalidValue(value)
  },
  has: (builder, key) => {
    builder.mergedKeys ??= new Set()
    builder.lastLookedUpKey = stringifyKey(key)
    return builder.lastLookedUpKey !== null && builder.mergedKeys.has(builder.lastLookedUpKey)
  },
  keys: (map) => Object.keys(map),
  get: (map, key) => map[stringifyKey(key) ?? ''],
  finalize: (builder) => builder.map,
  identify: () => false,
})

const goIntPattern =
  /^([-+]?)(?:0[xX]([0-9a-fA-F_]+)|0[bB]([01_]+)|0[oO]([0-7_]+)|0(_?[0-7][0-7_]*)|(0|[1-9][0-9_]*))$/

/**
 * Go's `ParseInt` with base 0: decimal, `0x`, `0b`, `0o`, and a leading zero for octal. Null if the string is
 * not an integer.
 * @param allowsUnderscores whether single underscores may separate digits
 */
export function parseGoInt(text: string, allowsUnderscores: boolean): bigint | null {
  const match = goIntPattern.exec(text)
  if (!match) return null
  if (text.includes('_') && (!allowsUnderscores || /__|_$/.test(text))) return null
  // `zeroOctal` is the form with only a leading zero, such as `0644`.
  const [, sign, hex, binary, octal, zeroOctal, decimal] = match
  let digits = decimal
  if (hex) digits = `0x${hex}`
  else if (binary) digits = `0b${binary}`
  else if (octal || zeroOctal) digits = `0o${octal ?? zeroOctal}`
  const value = BigInt((digits ?? '0').replaceAll('_', ''))
  return sign === '-' ? -value : value
}

/** The value of an unquoted YAML scalar. A timestamp remains a string, but needs quotes when written. */
type ResolvedScalar =
  | { readonly type: 'text' | 'timestamp' | 'null' }
  | { readonly type: 'boolean'; readonly value: boolean }
  | { readonly type: 'int' | 'float'; readonly value: number }

const plainText: ResolvedScalar = { type: 'text' }
const timestamp: ResolvedScalar = { type: 'timestamp' }
const nullScalar: ResolvedScalar = { type: 'null' }

const reservedWords = ((): ReadonlyMap<string, ResolvedScalar> => {
  const scalarByWord = new Map<string, ResolvedScalar>([['', nullScalar]])
  const add = (spellings: string, resolved: ResolvedScalar): void => {
    for (const word of spellings.split(' ')) scalarByWord.set(word, resolved)
  }
  add('y Y yes Yes YES true True TRUE on On ON', { type: 'boolean', value: true })
  add('n N no No NO false False FALSE off Off OFF', { type: 'boolean', value: false })
  add('~ null Null NULL', nullScalar)
  add('.nan .NaN .NAN', { type: 'float', value: Number.NaN })
  add('.inf .Inf .INF +.inf +.Inf +.INF', { type: 'float', value: Number.POSITIVE_INFINITY })
  add('-.inf -.Inf -.INF', { type: 'float', value: Number.NEGATIVE_INFINITY })
  return scalarByWord
})()

/** Checks whether an unquoted scalar is a reserved word: `yes`, `null`, `.inf` and so on. */
export const isReservedWord = (source: string): boolean => reservedWords.has(source)

/** First characters of scalars that may not be strings. */
const nonStringStart = /^[-+.0-9yYnNtTfFoO~]/

/** Reads an unquoted scalar like go-yaml v2: YAML 1.1 words, Go integers, decimal floats and dates. */
export function resolveScalar(source: string): ResolvedScalar {
  if (source === '') return nullScalar
  if (!nonStringStart.test(source)) return plainText
  const word = reservedWords.get(source)
  if (word) return word
  const first = source.charCodeAt(0)
  // Numbers and dates start with a digit (up to 0x39), a sign or a dot (0x2e).
  if (first > 0x39) return plainText
  if (first === 0x2e) return resolveDotFloat(source)
  if (isTimestamp(source)) return timestamp
  return resolveNumber(source.replaceAll('_', ''))
}

const floatPattern = /^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$/
const minInt = -(2n ** 63n)
const maxInt = 2n ** 64n - 1n

function resolveNumber(digits: string): ResolvedScalar {
  const int = parseGoInt(digits, /* allowsUnderscores */ false)
  if (int !== null && int >= minInt && int <= maxInt) return { type: 'int', value: Number(int) }
  return floatPattern.test(digits) ? resolveFiniteFloat(Number(digits)) : plainText
}

/**
 * Scalars that start with a dot are parsed by Go's own float parser, which accepts single underscores between
 * digits.
 */
function resolveDotFloat(source: string): ResolvedScalar {
  if (!/^\.[0-9](_?[0-9])*([eE][-+]?[0-9](_?[0-9])*)?$/.test(source)) return plainText
  return resolveFiniteFloat(Number(source.replaceAll('_', '')))
}

/** Floats out of range are read as strings. */
const resolveFiniteFloat = (value: number): ResolvedScalar =>
  Number.isFinite(value) ? { type: 'float', value } : plainText

/** Matches a date, optionally with a time after `T` (with a zone) or after spaces (without one). */
const timestampPattern =
  /^(\d{4})-(\d{1,2})-(\d{1,2})(?:(?:[Tt](\d{1,2}):(\d{1,2}):(\d{1,2})(?:[.,]\d+)?(?:Z|[-+]\d\d:\d\d)| +(\d{1,2}):(\d{1,2}):(\d{1,2})(?:[.,]\d+)?))?$/

function isTimestamp(source: string): boolean {
  const match = timestampPattern.exec(source)
  if (!match) return false
  // The two forms of the time have separate groups, of which only one is set.
  const numbers = match.slice(1).map((part) => (part === undefined ? undefined : Number(part)))
  const [
    year = 0,
    month = 0,
    day = 0,
    zonedHour,
    zonedMinute,
    zonedSecond,
    hour = 0,
    minute = 0,
    second = 0,
  ] = numbers
  const isLeapYear = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0)
  const days = [31, isLeapYear ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1]
  if (days === undefined || day < 1 || day > days) return false
  return (zonedHour ?? hour) < 24 && (zonedMinute ?? minute) < 60 && (zonedSecond ?? second) < 60
}

const standardTagPrefix = 'tag:yaml.org,2002:'

// In js-yaml's tags, `identify` is only needed to write YAML, so it always returns false here.
const defineScalar = (
  name: string,
  types: readonly ResolvedScalar['type'][],
): ReturnType<typeof defineScalarTag<unknown>> =>
  defineScalarTag<unknown>(standardTagPrefix + name, {
    implicit: true,
    resolve: (source, isExplicit) => {
      const resolved = resolveScalar(source)
      const isIntAsFloat = isExplicit && name === 'float' && resolved.type === 'int'
      if (!isIntAsFloat && !types.includes(resolved.type)) return NOT_RESOLVED
      return 'value' in resolved ? resolved.value : null
    },
    identify: () => false,
  })

const binaryTag = defineScalarTag<string>(`${standardTagPrefix}binary`, {
  resolve: (source) => decodeBase64(source.replaceAll(/\s/g, '')) ?? NOT_RESOLVED,
  identify: () => false,
})

const defineList = (
  tag: string,
  matchByTagPrefix: boolean,
): ReturnType<typeof defineSequenceTag<unknown[]>> =>
  defineSequenceTag<unknown[]>(tag, {
    matchByTagPrefix,
    create: () => [],
    addItem: (items, item) => {
      items.push(item)
      return explainNonJsonValue(item)
    },
    identify: () => false,
  })

const defineMap = (tag: string, matchByTagPrefix: boolean) =>
  defineMappingTag(tag, {
    ...createJsonMapOptions(() => 'keys have to be plain values', explainNonJsonValue),
    matchByTagPrefix,
  })

/** Go ignores unknown tags of scalars, lists and maps. */
const unknownTags = ['!', 'tag:'].flatMap((prefix) => [
  defineScalarTag<string>(prefix, {
    matchByTagPrefix: true,
    resolve: (source) => source,
    identify: () => false,
  }),
  defineList(prefix, true),
  defineMap(prefix, true),
])

/**
 * js-yaml options that read YAML like Helm: YAML 1.1 words, Go's numbers, the last of duplicate keys, and
 * merge keys.
 */
export const helmYamlOptions: LoadOptions = {
  schema: FAILSAFE_SCHEMA.withTags(
    defineMap(`${standardTagPrefix}map`, false),
    defineList(`${standardTagPrefix}seq`, false),
    mergeTag,
    defineScalar('null', ['null']),
    defineScalar('bool', ['boolean']),
    defineScalar('int', ['int']),
    defineScalar('float', ['float']),
    binaryTag,
    ...unknownTags,
  ),
  json: true,
  maxAliases: 1000,
}

/**
 * Reads the first document of a YAML text like Helm's manifest parser. An empty text is null.
 * @throws TemplateError('manifest') if the text is not valid YAML or cannot be converted to JSON
 */
export function fromYaml(text: string): Json {
  const value = loadFirstDocument(text)
  const problem = explainNonJsonValue(value)
  if (problem) throw new HelmError('manifest', problem)
  return value
}

function loadFirstDocument(text: string): Json {
  try {
    const needsBreakRepair = hasUnicodeBreaks(text)
    const readable = needsBreakRepair ? replaceUnicodeBreaks(text) : text
    const events = readYamlEvents(readable, helmYamlOptions).map((event) =>
      endsInBlockScalar(event, readable) ? { ...event, chomping: CHOMPING_MODE.STRIP } : event,
    )
    const parsed = needsBreakRepair ? restoreUnicodeBreaks(events, text) : { events, source: text }
    return (constructFromEvents(reorderMergeKeys(parsed.source, parsed.events), {
      ...helmYamlOptions,
      source: parsed.source,
    })[0] ?? null) as Json
  } catch (error) {
    // The place is omitted, because the user never sees this text.
    if (error instanceof YAMLException) throw new HelmError('manifest', error.reason)
    throw error
  }
}

/**
 * Checks whether the text ends within a block scalar, without a newline. Go then adds none; js-yaml would.
 */
const endsInBlockScalar = (event: Event, text: string): event is ScalarEvent =>
  event.type === EVENT_ID.SCALAR &&
  (event.style === SCALAR_STYLE.LITERAL_BLOCK || event.style === SCALAR_STYLE.FOLDED_BLOCK) &&
  event.valueEnd >= text.length &&
  !text.endsWith('\n')
