import { t } from '../../../i18n/index.ts'
import { schemaRelease } from '../../chart/facts/kubernetes-types.ts'
import type { Json, Path } from '../../text/json.ts'
import { lineIndexAt, positions, type TextSpan } from '../../text/values/positions.ts'
import { formatPath } from '../../text/values/tree.ts'
import { fragmentYaml } from '../../text/values/write-yaml.ts'
import { type CursorContext, contextAt, pathOfTolerantNode } from './context-at.ts'
import {
  type Language,
  detailOf,
  isRejected,
  keysOfSpot,
  spotBelow,
  type Spot,
  typeOfSpot,
  type SpotType,
  usualKeys,
  defaultOfSpot,
  usualText,
  wordsOfSpot,
  spotAt,
  defaultLine,
  lifetimeText,
  typeName,
} from './setting-at.ts'
import { type TolerantTree, type TolerantNode, parseTolerantly } from '../../text/values/tolerant-reader.ts'

/** A text offset to answer questions about, with the state shared by all parts of an answer. */
interface Asked {
  readonly text: string
  readonly language: Language
  readonly context: CursorContext
  readonly range: Completion['range']
}

/** The keys that a map does not have yet, each with the characters that must follow it; `dash` starts a new item before them. */
function completeKeys(asked: Asked, spot: Spot, dash: '' | '- '): readonly Completion[] {
  const { language, context, range } = asked
  const isTaken = (key: string): boolean => dash === '' && context.present.includes(key)
  const keys = keysOfSpot(spot)
  const spots = (keys.length > 0 ? keys : usualKeys(language, spot)).flatMap((key) => {
    const below = isTaken(key) ? null : spotBelow(language, spot, key)
    return below && !isRejected(language, below) ? { key, below } : []
  })
  // Required keys come first.
  const sorted = spots.toSorted((a, b) => Number(b.below.isRequired) - Number(a.below.isRequired))
  return sorted.map(({ key, below }) => {
    const rest = restOf(asked, typeOfSpot(below), dash)
    return {
      kind: dash === '' ? ('key' as const) : ('item' as const),
      label: `${dash}${key}`,
      insert: `${dash}${fragmentYaml(key)}${rest}`,
      range,
      detail: detailOf(language, below),
      documentation: language.help(below.path) ?? '',
      ...(below.chart.deprecated && { deprecated: true as const }),
      ...(below.chart.pro && { pro: true as const }),
      isOpen: context.follows === 'nothing',
    }
  })
}

function restOf({ context }: Asked, type: SpotType, dash: string): string {
  if (context.follows !== 'nothing') return context.follows === 'colon' ? '' : ':'
  if (context.isFlow) return type === 'object' ? ': {}' : type === 'array' ? ': []' : ': '
  const indent = ' '.repeat(context.column + dash.length + 2)
  if (type === 'object') return `:\n${indent}`
  return type === 'array' ? `:\n${indent}- ` : ': '
}

/** Possible scalars: enum values, booleans, suggestions and the default. `dash` starts a new item before them. */
function completeValues(asked: Asked, spot: Spot, dash: '' | '- '): readonly Completion[] {
  const { text, language, context, range } = asked
  const defaultValue = defaultOfSpot(language, spot)
  const values = valuesOf(language, spot)
  // Directly after `key:`, without a space, the colon would become part of the value.
  const gap = context.kind === 'value' && /[:,]/.test(text[context.start - 1] ?? '') ? ' ' : ''
  return values.map((value) => ({
    kind: dash === '' ? ('value' as const) : ('item' as const),
    label: `${dash}${typeof value === 'string' ? value : JSON.stringify(value)}`,
    insert: `${gap}${dash}${fragmentYaml(value)}`,
    range,
    detail: value === defaultValue ? t`default` : '',
    documentation: '',
    isOpen: false,
  }))
}

/** Known good values for a place, most likely first. */
function valuesOf(language: Language, spot: Spot): readonly Json[] {
  const type = typeOfSpot(spot)
  const defaultValue = defaultOfSpot(language, spot)
  const isScalar = defaultValue !== undefined && defaultValue !== null && typeof defaultValue !== 'object'
  const listed = language.choices?.(spot.path) ?? []
  const known = [
    ...switches(type),
    ...wordsOfSpot(spot),
    ...usualText(spot),
    ...listed.map((word) => typed(word, type)),
  ]
  const all =
    type === 'array' || type === 'object'
      ? []
      : [...known, ...(isScalar && defaultValue !== '' ? [defaultValue] : [])]
  return [...new Set(all)].filter((value) => value !== '')
}

function switches(type: string): readonly Json[] {
  if (type === 'boolean') return [true, false]
  return type === 'string|boolean' ? ['auto', true, false] : []
}

/** A suggestion is a string; for booleans and numbers it is parsed. */
function typed(word: string, type: string): Json {
  const isSwitch = type === 'boolean' || type === 'string|boolean'
  return isSwitch && (word === 'true' || word === 'false') ? word === 'true' : word
}

/** A possible key, value or item at a place of a values text. */
export interface Completion {
  readonly kind: 'key' | 'value' | 'item'
  readonly label: string
  /** The text that replaces `range`; further lines include their full indentation. */
  readonly insert: string
  readonly range: TextSpan
  /** Type and default: `boolean · default false`. */
  readonly detail: string
  /** Help text in the reader's language; empty if there is none. */
  readonly documentation: string
  readonly deprecated?: true
  readonly pro?: true
  /** Completion continues at the end of the inserted text. */
  readonly isOpen: boolean
}

/**
 * Possible keys, values and items at an offset of a values text, in schema order. Not filtered by the typed prefix; each entry has the
 * range that it replaces. Empty if nothing is known. Also works for incomplete texts.
 */
export function completionsAt(text: string, offset: number, language: Language): readonly Completion[] {
  const context = contextAt(text, offset)
  const spot = context && spotAt(language, context.path)
  if (!context || !spot) return []
  const place = { text, language, context, range: positions(text).span(context.start, context.end) }
  if (context.kind === 'key') return completeKeys(place, spot, '')
  if (context.kind === 'value') return completeValues(place, spot, '')
  return completeContent(place, spot)
}

function completeContent(place: Asked, spot: Spot): readonly Completion[] {
  const type = typeOfSpot(spot)
  if (type !== 'array') return [...completeKeys(place, spot, ''), ...completeValues(place, spot, '')]
  const item = spotBelow(place.language, spot, '0')
  if (!item) return []
  return [...completeKeys(place, item, '- '), ...completeValues(place, item, '- ')]
}

/** Information about a setting in a values text. */
export interface Hover {
  readonly path: Path
  readonly range: TextSpan
  /** Plain text, most important first. */
  readonly lines: readonly string[]
}

/** Information about the setting whose key or one-line value is at an offset; null if there is none. */
export function hoverAt(text: string, offset: number, language: Language): Hover | null {
  const word = wordAt(text, offset)
  if (!word) return null
  const { path } = word
  const spot = spotAt(language, path)
  const lines = spot ? linesOf(language, spot) : linesOfUnknown(language, path)
  const range = positions(text).span(word.start, word.end)
  return lines.length > 0 ? { path, range, lines: [formatPath(path), ...lines] } : null
}

/** The setting at an offset, and the word to highlight. Inside brackets, that is the innermost one. */
function wordAt(text: string, offset: number): Pick<CursorContext, 'path' | 'start' | 'end'> | null {
  const context = contextAt(text, offset)
  if (context?.isFlow) {
    const { kind, path, start, end } = context
    if (start === end) return null
    const key = text.slice(start, end).replaceAll(/^["']|["']$/g, '')
    return { path: kind === 'key' ? [...path, key] : path, start, end }
  }
  const node = nodeAtOffset(parseTolerantly(text), offset)
  if (!node || (node.value === 'flow' && offset > node.valueStart)) return null
  return { path: pathOfTolerantNode(node), start: node.start, end: node.end }
}

function nodeAtOffset({ lines, lineStarts }: TolerantTree, offset: number): TolerantNode | null {
  const line = lines[lineIndexAt(lineStarts, offset)]
  if (line?.kind !== 'entries') return null
  const covers = (node: TolerantNode): boolean =>
    (offset >= node.start && offset <= node.end) ||
    (node.value !== 'none' && offset >= node.valueStart && offset <= Math.min(node.valueEnd, line.end))
  const found = line.nodes.findLast(covers)
  return found?.isItem && found.value === 'none' ? null : (found ?? null)
}

function linesOf(language: Language, spot: Spot): readonly string[] {
  const { chart, owner } = spot
  const type = typeName(language, spot)
  const defaultValue = defaultLine(language, spot)
  const words = [...new Set([...wordsOfSpot(spot), ...(language.choices?.(spot.path) ?? [])])].filter(Boolean)
  const life = spot.kubernetes && !spot.fields ? null : language.lifetimes(spot.path)
  return [
    language.help(spot.path),
    spot.isRequired ? t`Type: ${type}, required` : t`Type: ${type}`,
    words.length > 0 ? t`Values: ${words.join(', ')}` : undefined,
    defaultValue === null ? undefined : t`Default: ${defaultValue}`,
    life ? lifetimeText(life) : undefined,
    owner ? `Kubernetes ${schemaRelease}: ${owner}` : undefined,
    chart.pro ? t`Needs a licence (Pro).` : undefined,
    chart.deprecated ? t`Deprecated.` : undefined,
    isRejected(language, spot)
      ? t`The schema still contains it, but chart ${language.catalog.minor} rejects it.`
      : undefined,
  ].filter((line) => line !== undefined)
}

function linesOfUnknown(language: Language, path: Path): readonly string[] {
  const life = language.lifetimes(path)
  return life ? [t`Chart ${language.catalog.minor} does not have this setting.`, lifetimeText(life)] : []
}
