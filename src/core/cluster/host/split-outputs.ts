import { createClosingFenceTest } from '../../text/paste/code-block.ts'
import { normalizeOutputLine, splitLinesWithoutPasteMarks } from '../../text/paste/clean-output.ts'
import { startsWithPrompt } from '../../text/paste/terminal.ts'
import { readForbiddenList, readGetCommands, startsDescription } from './read-line.ts'
import { isKubectlTableHeading } from './read-table.ts'
import { countWrappedHeaderLines } from './repair-wrapped-tables.ts'

// Splits a text that was copied from a terminal into its parts: tables, JSON, YAML, and single lines such as
// commands and messages.

/** A part of a text with several outputs, and the commands and messages around them. */
export type OutputPart = { readonly kind: 'json' | 'yaml'; readonly text: string } | TablePart | LinePart

interface TablePart {
  readonly kind: 'table'
  readonly lines: readonly string[]
  /** This is more than 1 if a terminal has wrapped the table. It is measured at the header. */
  readonly linesPerRow: number
}

interface LinePart {
  readonly kind: 'line'
  readonly text: string
}

interface ScannedPart {
  /** This is null for a blank line. */
  readonly part: OutputPart | null
  /** The index of the first line after the part. */
  readonly endIndex: number
}

/** The start of an error or warning of kubectl or helm. `E0102 ` and `W0102 ` start their log lines. */
const messagePattern =
  /^(?:error: |Error: |Error from server|[EW]\d{4} |No resources found|Warning: |Unable to )/
/** A command such as `kubectl -n a get` or `helm list`. */
const listCommandPattern = /\b(?:kubectl|oc|helm)\b[^|;]{0,200} (?:get|list|ls)\b/

/** A bracket alone on its line starts or ends indented JSON. */
const indentedJsonStartPattern = /^[{[]\s*$/
const indentedJsonEndPattern = /^[}\]]\s*$/
/** `{"` or `[{`. */
const compactJsonStartPattern = /^[{[]["{]/
/** The first line of `kubectl get -o yaml` or `helm list -o yaml`. */
const yamlStartPattern = /^(?:---|apiVersion:|items:|kind:|- app_version:)/
/** An indented line, a list item, a key, or an empty line. */
const yamlLinePattern = /^(?:\s|- |[A-Za-z]+:|$)/

const nonBreakingSpacePattern = /[\u00a0\u202f]/g

/**
 * The header of the wizard's own kubectl commands wraps to at most this many lines, in a terminal that is 40
 * characters wide.
 */
const maxHeaderLines = 32

/** Separates the outputs in a copied text. */
export function splitOutputs(text: string): readonly OutputPart[] {
  const pastedLines = splitLinesWithoutPasteMarks(text.replaceAll(nonBreakingSpacePattern, ' '))
  const lines = stripMargin(pastedLines)
  const parts: OutputPart[] = []
  let startIndex = 0
  while (startIndex < lines.length) {
    const { part, endIndex } = scanPart(lines, startIndex)
    if (part) parts.push(part)
    startIndex = endIndex
  }
  return parts
}

/** Removes the `>` marks of a quoted mail, and the indentation that all lines share. */
function stripMargin(lines: readonly string[]): readonly string[] {
  const textLines = lines.filter((line) => !isBlank(line))
  const isQuoted = textLines.length > 0 && textLines.every((line) => line.startsWith('>'))
  if (isQuoted) return stripMargin(lines.map((line) => line.replace(/^> ?/, '')))
  const margin = textLines.reduce((minIndent, line) => Math.min(minIndent, line.search(/\S/)), Infinity)
  return margin > 0 ? lines.map((line) => line.slice(margin)) : lines
}

/**
 * Reads the part that begins at `startIndex`. The lines of JSON and YAML are not normalized, because quotes
 * and backslashes belong to their syntax.
 */
function scanPart(lines: readonly string[], startIndex: number): ScannedPart {
  const firstLine = lines[startIndex] ?? ''
  if (indentedJsonStartPattern.test(firstLine)) return scanIndentedJson(lines, startIndex)
  if (compactJsonStartPattern.test(firstLine)) {
    return { part: { kind: 'json', text: firstLine }, endIndex: startIndex + 1 }
  }
  if (yamlStartPattern.test(firstLine)) return scanYaml(lines, startIndex)
  if (isKubectlTableHeading(normalizeOutputLine(firstLine))) return scanTable(lines, startIndex)
  return scanSingleLine(lines, startIndex)
}

function scanIndentedJson(lines: readonly string[], startIndex: number): ScannedPart {
  const closingIndex = findLineIndex(lines, startIndex + 1, (line) => indentedJsonEndPattern.test(line))
  // If the paste was cut off, there is no closing line.
  const jsonLines = [...lines.slice(startIndex, closingIndex), lines[closingIndex] ?? '']
  return { part: { kind: 'json', text: jsonLines.join('\n') }, endIndex: closingIndex + 1 }
}

function scanYaml(lines: readonly string[], startIndex: number): ScannedPart {
  const endIndex = findLineIndex(lines, startIndex + 1, (line) => !yamlLinePattern.test(line))
  return { part: { kind: 'yaml', text: lines.slice(startIndex, endIndex).join('\n') }, endIndex }
}

function scanTable(lines: readonly string[], startIndex: number): ScannedPart {
  const headerLineCount = countWrappedHeaderLines(lines.slice(startIndex, startIndex + maxHeaderLines))
  const isWrapped = headerLineCount > 1
  const endIndex = findLineIndex(
    lines,
    startIndex + headerLineCount,
    isWrapped ? endsWrappedTable : endsUnwrappedTable,
  )
  const tableLines = lines.slice(startIndex, endIndex)
  // A wrapped table is not normalized, because the rest of a row can begin with ">" like a quoted line.
  const part: TablePart = {
    kind: 'table',
    lines: isWrapped ? tableLines : tableLines.map(normalizeOutputLine),
    linesPerRow: headerLineCount,
  }
  return { part, endIndex }
}

function scanSingleLine(lines: readonly string[], startIndex: number): ScannedPart {
  const text = normalizeOutputLine(lines[startIndex] ?? '')
  const endIndex = startIndex + 1
  if (isBlank(text)) return { part: null, endIndex }
  return { part: { kind: 'line', text }, endIndex }
}

/**
 * Returns the index of the first matching line from `startIndex` on, or the number of lines if none matches.
 */
function findLineIndex(
  lines: readonly string[],
  startIndex: number,
  isMatch: (line: string) => boolean,
): number {
  let index = startIndex
  while (index < lines.length && !isMatch(lines[index] ?? '')) index++
  return index
}

function endsUnwrappedTable(line: string): boolean {
  const normalizedLine = normalizeOutputLine(line)
  return isBlank(normalizedLine) || startsOtherPart(normalizedLine)
}

/** A blank line does not end a wrapped table, because the rest of a row can consist of spaces. */
function endsWrappedTable(line: string): boolean {
  return !isBlank(line) && startsOtherPart(line)
}

function startsOtherPart(line: string): boolean {
  const isCommand =
    startsWithPrompt(line) || listCommandPattern.test(line) || readGetCommands(line).length > 0
  // PowerShell puts the name of the program before an error.
  const isMessage = messagePattern.test(line) || readForbiddenList(line) !== null
  // The function returns null for any line that is no fence of a code block, such as three backticks.
  const isCodeFence = createClosingFenceTest(line) !== null
  // Install's checks print `kubectl describe` directly below a table.
  return startsDescription(line) || isKubectlTableHeading(line) || isMessage || isCommand || isCodeFence
}

function isBlank(line: string): boolean {
  return line.trim() === ''
}
