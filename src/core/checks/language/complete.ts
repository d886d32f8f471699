import { t } from '../../../i18n/index.ts'
import { kubernetesSchemaVersion } from '../../chart/facts/kubernetes-types.ts'
import type { Json, Path } from '../../text/json.ts'
import { findLineIndex, indexTextPositions, type TextSpan } from '../../text/values/positions.ts'
import { formatPath } from '../../text/values/tree.ts'
import { dumpYamlFragment } from '../../text/values/write-yaml.ts'
import { type CursorContext, findCursorContext, getTolerantNodePath } from './cursor-context.ts'
import {
  type LanguageData,
  formatSpotDetail,
  isSpotRejected,
  listSpotKeys,
  findChildSpot,
  type Spot,
  getSpotType,
  type SpotType,
  listCommonSpotKeys,
  getSpotDefault,
  listCommonSpotValues,
  listSpotEnumValues,
  findSpot,
  formatSpotDefault,
  formatSettingLifetime,
  formatSpotType,
} from './spot.ts'
import { parseTolerantly } from '../../text/values/tolerant-reader.ts'
import type { TolerantNode, TolerantTree } from '../../text/values/tolerant-tree.ts'

// Provides completions and hover texts for a values file in an editor. A "spot" is a setting together with
// its types in the chart's schema and in Kubernetes.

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

/** The text and cursor position for which completions are requested. */
interface CompletionRequest {
  readonly text: string
  readonly language: LanguageData
  readonly context: CursorContext
  readonly range: Completion['range']
}

/** Suggests the keys that a map does not have yet. `dash` starts a new list item before them. */
function completeKeys(request: CompletionRequest, spot: Spot, dash: '' | '- '): readonly Completion[] {
  const { language, context, range } = request
  const isPresent = (key: string): boolean => dash === '' && context.present.includes(key)
  const keys = listSpotKeys(spot)
  const children = (keys.length > 0 ? keys : listCommonSpotKeys(language, spot)).flatMap((key) => {
    const child = isPresent(key) ? null : findChildSpot(language, spot, key)
    return child && !isSpotRejected(language, child) ? { key, child } : []
  })
  // Required keys come first.
  const sortedChildren = children.toSorted((a, b) => Number(b.child.isRequired) - Number(a.child.isRequired))
  return sortedChildren.map(({ key, child }) => {
    const suffix = formatKeySuffix(request, getSpotType(child), dash)
    return {
      kind: dash === '' ? ('key' as const) : ('item' as const),
      label: `${dash}${key}`,
      insert: `${dash}${dumpYamlFragment(key)}${suffix}`,
      range,
      detail: formatSpotDetail(language, child),
      documentation: language.help(child.path) ?? '',
      ...(child.chart.isDeprecated && { deprecated: true as const }),
      ...(child.chart.needsLicence && { pro: true as const }),
      isOpen: context.follows === 'nothing',
    }
  })
}

/** Returns the text to insert after a key: the colon, and the start of a map or list. */
function formatKeySuffix({ context }: CompletionRequest, type: SpotType, dash: string): string {
  // `follows` is what already stands after the cursor's word: nothing, a colon, or indented lines.
  if (context.follows !== 'nothing') return context.follows === 'colon' ? '' : ':'
  if (context.isFlow) {
    if (type === 'object') return ': {}'
    return type === 'array' ? ': []' : ': '
  }
  const indent = ' '.repeat(context.column + dash.length + 2)
  if (type === 'object') return `:\n${indent}`
  return type === 'array' ? `:\n${indent}- ` : ': '
}

/**
 * Suggests scalars: enum values, booleans, common values and the default. `dash` starts a new list item
 * before them.
 */
function completeValues(request: CompletionRequest, spot: Spot, dash: '' | '- '): readonly Completion[] {
  const { text, language, context, range } = request
  const defaultValue = getSpotDefault(language, spot)
  const values = listSuggestedValues(language, spot)
  // Directly after `key:`, without a space, the colon would become part of the value.
  const gap = context.kind === 'value' && /[:,]/.test(text[context.start - 1] ?? '') ? ' ' : ''
  return values.map((value) => ({
    kind: dash === '' ? ('value' as const) : ('item' as const),
    label: `${dash}${typeof value === 'string' ? value : JSON.stringify(value)}`,
    insert: `${gap}${dash}${dumpYamlFragment(value)}`,
    range,
    detail: value === defaultValue ? t`default` : '',
    documentation: '',
    isOpen: false,
  }))
}

/** Lists good values for a setting, the most likely first. */
function listSuggestedValues(language: LanguageData, spot: Spot): readonly Json[] {
  const type = getSpotType(spot)
  const defaultValue = getSpotDefault(language, spot)
  const isScalar = defaultValue !== undefined && defaultValue !== null && typeof defaultValue !== 'object'
  const choices = language.choices?.(spot.path) ?? []
  const suggestions = [
    ...listSwitchValues(type),
    ...listSpotEnumValues(spot),
    ...listCommonSpotValues(spot),
    ...choices.map((word) => parseSuggestion(word, type)),
  ]
  const candidates =
    type === 'array' || type === 'object'
      ? []
      : [...suggestions, ...(isScalar && defaultValue !== '' ? [defaultValue] : [])]
  return [...new Set(candidates)].filter((value) => value !== '')
}

function listSwitchValues(type: string): readonly Json[] {
  if (type === 'boolean') return [true, false]
  return type === 'string|boolean' ? ['auto', true, false] : []
}

/** Converts the suggestions `true` and `false` to booleans if the setting is a switch. */
function parseSuggestion(word: string, type: string): Json {
  const isSwitch = type === 'boolean' || type === 'string|boolean'
  return isSwitch && (word === 'true' || word === 'false') ? word === 'true' : word
}

/**
 * Lists the possible keys, values and items at an offset of a values text, in schema order. It does not
 * filter them by the typed prefix, and it also works for incomplete texts.
 */
export function listCompletions(text: string, offset: number, language: LanguageData): readonly Completion[] {
  const context = findCursorContext(text, offset)
  const spot = context && findSpot(language, context.path)
  if (!context || !spot) return []
  const request = {
    text,
    language,
    context,
    range: indexTextPositions(text).span(context.start, context.end),
  }
  if (context.kind === 'key') return completeKeys(request, spot, '')
  if (context.kind === 'value') return completeValues(request, spot, '')
  return completeContent(request, spot)
}

/** Completes the first line of a value, which may still become a key, a scalar or a list item. */
function completeContent(request: CompletionRequest, spot: Spot): readonly Completion[] {
  const type = getSpotType(spot)
  if (type !== 'array') return [...completeKeys(request, spot, ''), ...completeValues(request, spot, '')]
  const item = findChildSpot(request.language, spot, '0')
  if (!item) return []
  return [...completeKeys(request, item, '- '), ...completeValues(request, item, '- ')]
}

/** Information about a setting in a values text. */
export interface Hover {
  readonly path: Path
  readonly range: TextSpan
  /** Plain text, most important first. */
  readonly lines: readonly string[]
}

/** Describes the setting whose key or one-line value is at an offset. Returns null if there is none. */
export function findHover(text: string, offset: number, language: LanguageData): Hover | null {
  const word = findHoveredWord(text, offset)
  if (!word) return null
  const { path } = word
  const spot = findSpot(language, path)
  const lines = spot ? describeSetting(language, spot) : describeUnknownSetting(language, path)
  const range = indexTextPositions(text).span(word.start, word.end)
  return lines.length > 0 ? { path, range, lines: [formatPath(path), ...lines] } : null
}

/**
 * Finds the setting at an offset, and the word to highlight. Inside brackets, that is the innermost setting.
 */
function findHoveredWord(text: string, offset: number): Pick<CursorContext, 'path' | 'start' | 'end'> | null {
  const context = findCursorContext(text, offset)
  if (context?.isFlow) {
    const { kind, path, start, end } = context
    if (start === end) return null
    const key = text.slice(start, end).replaceAll(/^["']|["']$/g, '')
    return { path: kind === 'key' ? [...path, key] : path, start, end }
  }
  const node = findNodeAtOffset(parseTolerantly(text), offset)
  if (!node || (node.valueKind === 'flow' && offset > node.valueStart)) return null
  return { path: getTolerantNodePath(node), start: node.start, end: node.end }
}

function findNodeAtOffset({ lines, lineStarts }: TolerantTree, offset: number): TolerantNode | null {
  const line = lines[findLineIndex(lineStarts, offset)]
  if (line?.kind !== 'entries') return null
  const covers = (node: TolerantNode): boolean =>
    (offset >= node.start && offset <= node.end) ||
    (node.valueKind !== 'none' && offset >= node.valueStart && offset <= Math.min(node.valueEnd, line.end))
  const node = line.nodes.findLast(covers)
  return node?.isItem && node.valueKind === 'none' ? null : (node ?? null)
}

function describeSetting(language: LanguageData, spot: Spot): readonly string[] {
  const { chart, owner } = spot
  const type = formatSpotType(language, spot)
  const defaultValue = formatSpotDefault(language, spot)
  const words = [...new Set([...listSpotEnumValues(spot), ...(language.choices?.(spot.path) ?? [])])].filter(
    Boolean,
  )
  // Fields inside a Kubernetes type do not come and go with chart versions.
  const lifetime = spot.kubernetes && !spot.fields ? null : language.lifetimes(spot.path)
  return [
    language.help(spot.path),
    spot.isRequired ? t`Type: ${type}, required` : t`Type: ${type}`,
    words.length > 0 ? t`Values: ${words.join(', ')}` : undefined,
    defaultValue === null ? undefined : t`Default: ${defaultValue}`,
    lifetime ? formatSettingLifetime(lifetime) : undefined,
    owner ? `Kubernetes ${kubernetesSchemaVersion}: ${owner}` : undefined,
    chart.needsLicence ? t`Needs a licence (Pro).` : undefined,
    chart.isDeprecated ? t`Deprecated.` : undefined,
    isSpotRejected(language, spot)
      ? t`The schema still contains it, but chart ${language.catalog.minor} rejects it.`
      : undefined,
  ].filter((line) => line !== undefined)
}

function describeUnknownSetting(language: LanguageData, path: Path): readonly string[] {
  const lifetime = language.lifetimes(path)
  return lifetime
    ? [t`Chart ${language.catalog.minor} does not have this setting.`, formatSettingLifetime(lifetime)]
    : []
}
