import { t } from '../../../i18n/index.ts'
import type { Json, Path } from '../json.ts'
import { inputLimits } from '../values/limits.ts'
import { readValues } from '../values/yaml.ts'
import { type AmbiguousLine, indentFlatLines, isFlatText, parseFlatLines } from './flat-lines.ts'
import { isBlankLine, isKeyLine, type PasteRepairResult } from './paste-repair.ts'
import type { Shape } from './shape.ts'

// Restores the indentation of a values file that lost it when it was copied, either on its first line or on
// all lines. A repair only counts if every key of the result is a setting of the chart.

const isContentLine = (line: string): boolean => !isBlankLine(line) && !/^\s*#|^---/.test(line)

/**
 * Returns the indented lines, or a message for the user if the indentation is lost and cannot be restored.
 * Returns null if nothing shows that indentation was lost.
 */
export function restoreIndentation(lines: readonly string[], shape: Shape): PasteRepairResult | null {
  const firstContentIndex = lines.findIndex(isContentLine)
  const firstLine = lines[firstContentIndex] ?? ''
  const alignedLines = measureIndent(firstLine) === 0 && isKeyLine(firstLine) && alignFirstLine(lines)
  if (alignedLines && !hasOnlyChartSettings(lines, shape) && hasOnlyChartSettings(alignedLines, shape))
    return reportRestoredLines(lines, alignedLines, [])

  if (!hasLostAllIndentation(lines, shape)) return null
  const result = indentFlatLines(lines, shape)
  if (result.ok && !result.isGuess && hasOnlyChartSettings(result.lines, shape))
    return reportRestoredLines(lines, result.lines, result.ambiguousLines)
  return { problemForUser: { message: describeLostIndentation(lines), line: firstContentIndex + 1 } }
}

export function describeLostIndentation(lines: readonly string[]): string {
  return lines.length > inputLimits.flatLines
    ? t`The text has lost its indentation, which can be restored for at most ${inputLimits.flatLines} lines.`
    : t`The text has lost its indentation, and the structure of the chart is not enough to restore it. Copy it again from the file or from the page's raw view.`
}

/** A file of another kind may have no indentation either, so a section of the chart must show the loss. */
function hasLostAllIndentation(lines: readonly string[], { fields }: Shape): boolean {
  if (!isFlatText(lines)) return false
  const entries = parseFlatLines(lines).filter(({ dashWidth }) => dashWidth === 0)
  const opensSection = entries.some(
    ({ key = '', value }, index) =>
      value === '' && fields.get(key)?.fields.has(entries[index + 1]?.key ?? ''),
  )
  return opensSection && entries.some(({ key = '' }) => !fields.has(key))
}

function reportRestoredLines(
  pastedLines: readonly string[],
  restoredLines: readonly string[],
  ambiguousLines: readonly AmbiguousLine[],
): PasteRepairResult {
  const firstChangedIndex = restoredLines.findIndex((line, index) => line !== pastedLines[index])
  const message = [
    t`The text has lost its indentation. It can be restored from the structure of the chart; check the result before you use it.`,
    ...describeAmbiguousLines(ambiguousLines),
  ].join(' ')
  return { lines: restoredLines, repairedProblem: { message, line: firstChangedIndex + 1 } }
}

const maxListedLines = 5

export function describeAmbiguousLines([first, ...others]: readonly AmbiguousLine[]): readonly string[] {
  if (!first) return []
  const { line, key, path, otherPath } = first
  const sentence = t`Line ${line} of the text has two readings: it was read as ${nameKey(path, key)}, but may be ${nameKey(otherPath, key)}.`
  if (others.length === 0) return [sentence]
  const numbers = others.slice(0, maxListedLines).map((other) => String(other.line))
  if (others.length > maxListedLines) numbers.push('…')
  return [sentence, t`Other lines to check: ${numbers.join(', ')}.`]
}

function nameKey(path: Path, key: string): string {
  return [...path.filter((segment) => segment !== '[]').slice(-2), key].join('.')
}

/**
 * Repairs a selection that began after the indentation of its first line: that line gets the smallest
 * indentation of the lines below it. Returns null if that changes nothing.
 */
export function alignFirstLine(lines: readonly string[]): readonly string[] | null {
  const index = lines.findIndex(isContentLine)
  const content = lines[index]?.trimStart() ?? ''
  const laterLines = lines.slice(index + 1)
  const indent = measureCommonIndent(laterLines)
  // The keys of a list item line up with the key after its dash.
  const hasLaterItem = laterLines.some(
    (line) => measureIndent(line) === indent && line.startsWith('- ', indent),
  )
  const dashWidth = hasLaterItem ? 0 : (/^- +/.exec(content)?.[0].length ?? 0)
  const aligned = ' '.repeat(Math.max(0, indent - dashWidth)) + content
  return indent === 0 || aligned === lines[index] ? null : lines.with(index, aligned)
}

export function removeCommonIndent(lines: readonly string[]): readonly string[] {
  const indent = measureCommonIndent(lines)
  return lines.map((line) => line.slice(Math.min(indent, measureIndent(line))))
}

function measureCommonIndent(lines: readonly string[]): number {
  const indents = lines.filter(isContentLine).map(measureIndent)
  return indents.reduce((smallest, indent) => Math.min(smallest, indent), indents[0] ?? 0)
}

const measureIndent = (line: string): number => line.search(/[^ ]|$/)

/** Checks whether the lines are a readable values file without any key that is unknown to the chart. */
function hasOnlyChartSettings(lines: readonly string[], shape: Shape): boolean {
  const parsed = readValues(lines.join('\n'))
  return parsed.ok && hasOnlyKnownKeys(parsed.values, shape)
}

function hasOnlyKnownKeys(value: Json, shape: Shape): boolean {
  if (typeof value !== 'object' || value === null) return true
  return Object.entries(value).every(([key, child]) => {
    const childShape = shape.fields.get(key) ?? shape.entry
    return childShape ? hasOnlyKnownKeys(child, childShape) : shape.isOpen || Array.isArray(value)
  })
}
