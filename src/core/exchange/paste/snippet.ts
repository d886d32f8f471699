import { t } from '../../../i18n/index.ts'
import { isObject, type Json, type Path } from '../../text/json.ts'
import { memoizeRecent } from '../../text/memoize-recent.ts'
import { mergeRepeatedKeys } from '../../text/merge/merge-repeated-keys.ts'
import { cleanPaste, type DamageKind } from '../../text/paste/clean-paste.ts'
import { type AmbiguousLine, indentFlatLines, isFlatText } from '../../text/paste/flat-lines.ts'
import { alignFirstLine, describeLostIndentation, removeCommonIndent } from '../../text/paste/indent.ts'
import { matchShape, type Shape, type ShapeMatch } from '../../text/paste/shape.ts'
import { parseTolerantly } from '../../text/values/syntax/tolerant-reader.ts'
import { isSameJson } from '../../text/values/tree.ts'
import { getYamlErrorReason, parseYaml } from '../../text/values/yaml.ts'
import { repairYamlForHelm } from '../../text/paste/helm-yaml-repair.ts'
import { parseValuesDocumentCached } from '../../text/values/read-document.ts'
import { findRepeatedKeys, findSourceLine } from '../../text/values/syntax/nodes.ts'
import { memoizePerObject } from '../../text/memoize-per-object.ts'
import { inputLimits } from '../../text/values/limits.ts'
import { isKeyLine } from '../../text/paste/paste-repair.ts'

// Repairs and parses a pasted text. Lost indentation depends on the place, so each place has its own reading.

export type SnippetRepair = DamageKind | 'tabs' | 'shift' | 'dash'

export interface SnippetReading {
  /** The repaired text, which starts at the left margin. */
  readonly text: string
  /** A map or a list. */
  readonly value: Json
  readonly repairs: readonly SnippetRepair[]
  readonly ambiguousLines: readonly AmbiguousLine[]
  /** The settings that the text itself repeats with another value. */
  readonly repeatedPaths: readonly Path[]
}

export interface PastedSnippet {
  /** `value` also stands for comments. `braces` can be a value, or settings in JSON. */
  readonly kind: 'value' | 'braces' | 'map' | 'list'
  /** The first key, of a list's first item too. */
  readonly firstKey: string | undefined
  /** Copying has added or replaced characters. */
  readonly isDamaged: boolean
  /** Lines such as a prompt or a fence, which the repairs have left out. */
  readonly removedLineCount: number
  /** What a diff removes, without marks and indentation. */
  readonly diffRemovals: readonly string[]
  readonly isDiff: boolean
  readonly hasHunkHeader: boolean
  /** Why there is no reading, if there is none. */
  readonly explainAt: (shape: Shape) => string | null
  readonly readAt: (shape: Shape) => (SnippetReading & ShapeMatch) | null
}

type Variant = readonly [lines: readonly string[], repairs: readonly SnippetRepair[]]

const tabWidths = [2, 4, 8]
/** Helm merges the documents of a file, so their markers can go. */
const documentMarkerPattern = /^(?:---|\.\.\.)(?:\s+|$)/

export const rateMatch = ({ known, misfits }: ShapeMatch): number => known - misfits

export function readSnippet(pastedText: string): PastedSnippet {
  const cleaned = cleanPaste(pastedText)
  const repairs: SnippetRepair[] = [...(cleaned.damageKinds ?? [])]
  const indentedLines = cleaned.text.split('\n')
  const shiftedLines = removeCommonIndent(indentedLines)
  if (!isSameJson(shiftedLines, indentedLines)) repairs.push('shift')
  const lines = shiftedLines.map((line) => line.replace(documentMarkerPattern, ''))
  const text = lines.join('\n')
  const facts = {
    ...classifySnippet(text),
    diffRemovals: listDiffRemovals(pastedText, indentedLines),
    isDiff: repairs.includes('marks') && /^[> ]*\+/m.test(pastedText),
    hasHunkHeader: /^[> ]*@@ .* @@ \w/m.test(pastedText),
    isDamaged: cleaned.repairedDamage.length > 0,
    removedLineCount: lines.length - cleaned.textWithoutRemovedLines.split('\n').length,
  }
  const { unrepairableDamage } = cleaned
  if (unrepairableDamage) return { ...facts, explainAt: () => unrepairableDamage.message, readAt: () => null }
  if (facts.kind !== 'braces' && isFlatText(lines))
    return {
      ...facts,
      explainAt: (shape) => explainFlatLines(lines, shape),
      readAt: memoizePerObject(createFlatReader([lines, repairs])),
    }

  const readings = listVariants([lines, repairs]).flatMap(([variant, variantRepairs]) => {
    const reading = parseSnippet(variant.join('\n'))
    return reading ? [{ ...reading, repairs: [...variantRepairs, ...reading.repairs] }] : []
  })
  const parsed = parseYaml(text)
  return {
    ...facts,
    explainAt: () =>
      parsed.ok ? null : t`Line ${parsed.line} of the text cannot be read: ${getYamlErrorReason(parsed)}`,
    readAt: (shape) =>
      readings
        .map((reading) => ({ ...reading, ...matchShape(reading.value, shape) }))
        .toSorted((a, b) => rateMatch(b) - rateMatch(a))[0] ?? null,
  }
}

/** The repairs leave an empty line for each line that they drop. A mail may quote the diff. */
function listDiffRemovals(pastedText: string, cleanedLines: readonly string[]): readonly string[] {
  return pastedText
    .split('\n')
    .filter((_, index) => cleanedLines[index] === '')
    .map((line) => /^[> ]*-(?!--)(.*)/.exec(line)?.[1]?.trim() ?? '')
    .filter((line) => line !== '')
}

function classifySnippet(text: string): Pick<PastedSnippet, 'kind' | 'firstKey'> {
  const parsed = /^\s*\{/.test(text) ? parseYaml(text) : null
  if (parsed?.ok && isObject(parsed.value)) return { kind: 'braces', firstKey: Object.keys(parsed.value)[0] }
  const [first] = parseTolerantly(text).root.children
  if (!first) return { kind: 'value', firstKey: undefined }
  return first.isItem
    ? { kind: 'list', firstKey: first.children[0]?.keyOrIndex }
    : { kind: 'map', firstKey: first.keyOrIndex }
}

function explainFlatLines(lines: readonly string[], shape: Shape): string {
  const result = indentFlatLines(lines, shape)
  const hasStarted =
    !result.ok && lines.length <= inputLimits.flatLines && lines.slice(0, result.line - 1).some(isKeyLine)
  return hasStarted
    ? t`The text has lost its indentation, which cannot be restored from its line ${result.line} on. Check that line, or copy the text again from the raw view.`
    : describeLostIndentation(lines)
}

function createFlatReader([lines, repairs]: Variant): PastedSnippet['readAt'] {
  const parseCached = memoizeRecent(parseSnippet)
  return (shape) => {
    const indented = indentFlatLines(lines, shape)
    const reading = indented.ok && parseCached(indented.lines.join('\n'))
    if (!reading) return null
    const { known, misfits } = matchShape(reading.value, shape)
    // A block with free keys could take any text as a row of empty keys.
    if (indented.forcedLineCount > known / 2) return null
    return {
      ...reading,
      known,
      misfits: Math.max(misfits, indented.forcedLineCount),
      repairs: isSameJson(indented.lines, lines) ? repairs : [...repairs, 'indentation'],
      ambiguousLines: indented.ambiguousLines,
    }
  }
}

/** Lists the ways in which the text may have been indented, the likeliest first. */
function listVariants([lines, repairs]: Variant): readonly Variant[] {
  const hasTabs =
    lines.some((line) => line.startsWith('\t') && line.trim() !== '') ||
    (lines.some((line) => /^ +\t/.test(line)) && !parseYaml(lines.join('\n')).ok)
  const variants: readonly Variant[] = hasTabs
    ? tabWidths.map((width) => [
        removeCommonIndent(lines.map((line) => expandTabs(line, width))),
        [...repairs, 'tabs'],
      ])
    : [[lines, repairs]]
  return variants.flatMap((variant): readonly Variant[] => {
    const aligned = alignFirstLine(variant[0])
    if (!aligned || isOneBlock(variant[0])) return [variant]
    const repaired: Variant = [removeCommonIndent(aligned), [...variant[1], 'indentation']]
    // As it is, `- a` with an indented `- b` below it would be one string.
    return [repaired, variant]
  })
}

/** If the first line opens a block, and no line is left of the second one, all lines are in that block. */
function isOneBlock(lines: readonly string[]): boolean {
  const content = parseTolerantly(lines.join('\n')).lines.filter(
    ({ kind, start, indent, end }) => kind !== 'comment' && start + indent < end,
  )
  const [first, second, ...others] = content
  const opensBlock = first?.nodes.at(-1)?.valueKind === 'none' || second?.kind !== 'entries'
  return (
    opensBlock &&
    others.every(({ indent }) => indent >= (second?.indent ?? 0)) &&
    parseYaml(lines.join('\n')).ok
  )
}

const expandTabs = (line: string, width: number): string =>
  line.replace(/^[ \t]+/, (indent) => indent.replaceAll('\t', ' '.repeat(width)))

/** Puts a text below some keys. */
export function nestSnippet(text: string, path: Path): string {
  return path.reduceRight(
    (inner, key) =>
      `${/^[a-z][\w./-]*$/i.test(key) ? key : JSON.stringify(key)}:\n${inner.replaceAll(/(?<=^|\n)(?=[^\n])/g, '  ')}`,
    text,
  )
}

/** Our reader takes only maps, so the text is parsed below this key. */
export const snippetKey = 'snippet'

function parseSnippet(source: string): SnippetReading | null {
  const { end } = findSourceLine(source, source.trimEnd().length)
  const trimmed = `${source.slice(0, end).replace(/^\n+/, '')}\n`
  // The blank lines at the end of a `|+` block are part of its value.
  const written = nestSnippet(/[|>]\d?\+/.test(source) && source.endsWith('\n') ? source : trimmed, [
    snippetKey,
  ])
  const forHelm = repairYamlForHelm(written).text
  const merged = mergeRepeatedKeys(forHelm)
  const document = parseValuesDocumentCached(merged?.text ?? forHelm)
  const value = document?.values[snippetKey]
  if (!document?.root || typeof value !== 'object' || value === null) return null
  if (findRepeatedKeys(document.root).length > 0) return null
  const repairs: SnippetRepair[] = []
  if (forHelm !== written) repairs.push('characters')
  if (merged?.hasAddedDashes) repairs.push('dash')
  return {
    text: removeCommonIndent(document.source.split('\n').slice(1)).join('\n'),
    value,
    repairs,
    ambiguousLines: [],
    repeatedPaths: merged?.replacedPaths.map((path) => path.slice(1)) ?? [],
  }
}
