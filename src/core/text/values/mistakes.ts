import { t } from '../../../i18n/index.ts'
import type { TextSpan } from './positions.ts'
import { parseTolerantly } from './tolerant-reader.ts'
import type { TolerantTree, TolerantLine } from './tolerant-tree.ts'

// Finds the actual mistake in an invalid YAML text, using a tolerant parser, and offers a fix where one is
// obvious. That parser gives each line a `kind`: `entries` has keys or dashes, `loose` has text without a
// colon, `text` continues a string, and `marker` is `---`. A line's `comment` is the offset of its `#`, or
// its end. The `line` of a node counts from 0, and its `segment` is its key.

/** A text change that solves a problem; its edits do not overlap. */
export interface TextFix {
  readonly title: string
  readonly edits: readonly { readonly range: TextSpan; readonly text: string }[]
}

/** A mistake in a YAML text; lines and columns from 1. */
export interface Mistake {
  readonly reason: string
  readonly line: number
  readonly column: number
  readonly endColumn: number
  readonly fix?: TextFix
}

/**
 * Returns the mistake that makes a text unreadable, or null if we cannot tell. `line` is where the YAML
 * parser failed, which is often a line or more after the mistake.
 */
export function findYamlMistake(text: string, line: number): Mistake | null {
  const parsed = parseTolerantly(text)
  return (
    findTabIndentation(parsed, line) ??
    findUnclosedValue(parsed, line) ??
    findMissingColon(parsed, line) ??
    findMisplacedLine(parsed, line)
  )
}

const getLineText = ({ text }: TolerantTree, { start, end }: TolerantLine): string => text.slice(start, end)

/**
 * Reports all tabs that are used for indentation at once, because fixing only one would leave the text
 * unreadable.
 */
function findTabIndentation(parsed: TolerantTree, reportedLine: number): Mistake | null {
  const edits = parsed.lines.flatMap((sourceLine, index) => {
    const indent = /^ *\t[ \t]*(?=\S)/.exec(getLineText(parsed, sourceLine))?.[0]
    if (indent === undefined || sourceLine.kind === 'text' || sourceLine.kind === 'comment') return []
    const line = index + 1
    const range = { startLine: line, startColumn: 1, endLine: line, endColumn: indent.length + 1 }
    return { range, text: indent.replaceAll('\t', '  ') }
  })
  const [first] = edits
  if (!first || first.range.startLine > reportedLine) return null
  const { startLine: line, startColumn: column, endColumn } = first.range
  const fix = { title: t`Indent with spaces`, edits }
  return { reason: t`YAML does not allow tabs for indentation; use spaces.`, line, column, endColumn, fix }
}

function findUnclosedValue(
  { text, lines, unclosedNodes: nodes }: TolerantTree,
  reportedLine: number,
): Mistake | null {
  const node = nodes.find((candidate) => candidate.lineIndex < reportedLine)
  const nodeLine = node && lines[node.lineIndex]
  if (!node || !nodeLine) return null
  const column = node.valueStart - nodeLine.start + 1
  return {
    reason: describeUnclosed(text[node.valueStart] ?? ''),
    line: node.lineIndex + 1,
    column,
    endColumn: column + 1,
  }
}

function describeUnclosed(mark: string): string {
  if (mark === '[') return t`this bracket is never closed.`
  return mark === '{' ? t`this brace is never closed.` : t`this quote is never closed.`
}

/**
 * Finds a key without a colon, or without a space after it, at the place that the parser reports or on the
 * line before.
 */
function findMissingColon(parsed: TolerantTree, reportedLine: number): Mistake | null {
  const contentLines = parsed.lines
    .slice(0, reportedLine)
    .filter(({ kind }) => kind !== 'blank' && kind !== 'comment' && kind !== 'marker')
  // Check the last two lines, starting with the later one.
  for (const [index, sourceLine] of [...contentLines.entries()].slice(-2).toReversed()) {
    const content = parsed.text.slice(sourceLine.start, sourceLine.commentStart).trimEnd()
    const column = (/^\s*(?:- +)*/.exec(content)?.[0].length ?? 0) + 1
    const place = { line: parsed.lines.indexOf(sourceLine) + 1, column, endColumn: content.length + 1 }
    const mistake =
      checkSpaceAfterColon(content, place) ?? checkColon(sourceLine, content, contentLines[index - 1], place)
    if (mistake) return mistake
  }
  return null
}

type Place = Pick<Mistake, 'line' | 'column' | 'endColumn'>

function checkSpaceAfterColon(content: string, place: Place): Mistake | null {
  const start = /^\s*(?:- +)*[A-Za-z][\w-]*:(?=[^\s:/])/.exec(content)?.[0]
  if (start === undefined) return null
  const column = start.length + 1
  const range = { startLine: place.line, startColumn: column, endLine: place.line, endColumn: column }
  const fix = { title: t`Put a space after the colon`, edits: [{ range, text: ' ' }] }
  return { reason: t`a space is missing after the colon.`, ...place, fix }
}

function checkColon(
  { kind, indent }: TolerantLine,
  content: string,
  previousLine: TolerantLine | undefined,
  place: Place,
): Mistake | null {
  if (kind !== 'without-colon') return null
  const mark = content.trim().charAt(0)
  if (mark === '"' || mark === "'") return { reason: describeUnclosed(mark), ...place }
  if (/^[\]}]/.test(mark)) return { reason: t`this bracket was never opened.`, ...place }
  if (/^\s*[A-Za-z][\w.-]*$/.test(content))
    return { reason: t`this is not a complete setting; it needs a colon and a value.`, ...place }
  // A deeper line may continue the text above it.
  const isContinued =
    previousLine !== undefined && indent > (previousLine.nodes.at(-1)?.column ?? previousLine.indent)
  if (isContinued) return null
  return {
    reason: t`this line has no colon, so it is not a setting. If it is a comment, begin it with #.`,
    ...place,
  }
}

/** Finds a line whose indentation contradicts the lines above it. */
function findMisplacedLine({ lines }: TolerantTree, reportedLine: number): Mistake | null {
  const line = lines[reportedLine - 1]
  const [node] = line?.nodes ?? []
  if (!line || line.kind !== 'entries' || !node?.parent) return null
  const { parent, column, isItem } = node
  const place = { line: reportedLine, column: column + 1, endColumn: line.end - line.start + 1 }
  if (parent.valueKind === 'scalar' || parent.valueKind === 'flow')
    return {
      reason: t`this line is indented as if it belonged to "${parent.keyOrIndex}", which already has a value.`,
      ...place,
    }
  const [first] = parent.children
  if (!first || first === node) return null
  if (first.isItem !== isItem)
    return { reason: t`list items (-) and settings cannot be mixed below the same key.`, ...place }
  if (first.column === column) return null
  return {
    reason: t`this line is indented by ${column} spaces, but line ${first.lineIndex + 1} on the same level by ${first.column}.`,
    ...place,
  }
}
