import { t } from '../../../../i18n/index.ts'
import type { TextSpan } from '../positions.ts'
import { parseTolerantly } from './tolerant-reader.ts'
import type { TolerantLine, TolerantNode, TolerantTree } from './tolerant-tree.ts'

// Finds the actual mistake in an invalid YAML text, using a tolerant parser, and offers a fix where one is
// obvious. Line numbers count from 1, and line indexes from 0.

/** A text change that solves a problem; its edits do not overlap. */
export interface TextFix {
  readonly title: string
  readonly edits: readonly { readonly range: TextSpan; readonly text: string }[]
}

/** A mistake in a YAML text. Its line and columns count from 1. */
export interface YamlMistake {
  readonly reason: string
  readonly line: number
  readonly column: number
  readonly endColumn: number
  readonly fix?: TextFix
}

type MistakePosition = Pick<YamlMistake, 'line' | 'column' | 'endColumn'>

const tabReplacement = '  '
/** Matches the indentation of a line with content, if it contains a tab. */
const indentWithTabPattern = /^ *\t[ \t]*(?=\S)/
/** Matches the indentation and the dashes before a key. */
const indentAndDashesPattern = /^\s*(?:- +)*/
/** Matches the `replicas:` in `replicas:3`, but neither `a::b` nor `https://`. */
const keyWithoutSpacePattern = /^\s*(?:- +)*[A-Za-z][\w-]*:(?=[^\s:/])/
/** Matches a line with a single word, such as `replicas`. */
const singleWordPattern = /^\s*[A-Za-z][\w.-]*$/

/**
 * Returns the mistake that makes a text unreadable, or null if we cannot tell. `errorLineNumber` is where the
 * YAML parser failed, which is often a line or more after the mistake.
 */
export function findYamlMistake(text: string, errorLineNumber: number): YamlMistake | null {
  const tree = parseTolerantly(text)
  return (
    findTabIndentation(tree, errorLineNumber) ??
    findUnclosedValue(tree, errorLineNumber) ??
    findMalformedSetting(tree, errorLineNumber) ??
    findMisplacedLine(tree, errorLineNumber)
  )
}

/**
 * Finds the first line that is indented with a tab. The fix replaces the tabs on all lines, because fixing
 * only one would leave the text unreadable.
 */
function findTabIndentation(tree: TolerantTree, errorLineNumber: number): YamlMistake | null {
  const edits: TextFix['edits'][number][] = []
  for (const [lineIndex, line] of tree.lines.entries()) {
    // Tabs are allowed within a multi-line string (the kind `text`) and before a comment.
    if (line.kind === 'text' || line.kind === 'comment') continue
    const indent = indentWithTabPattern.exec(tree.text.slice(line.start, line.end))?.[0]
    if (indent === undefined) continue
    const lineNumber = lineIndex + 1
    const range = { startLine: lineNumber, startColumn: 1, endLine: lineNumber, endColumn: indent.length + 1 }
    edits.push({ range, text: indent.replaceAll('\t', tabReplacement) })
  }
  const firstRange = edits[0]?.range
  if (!firstRange || firstRange.startLine > errorLineNumber) return null
  return {
    reason: t`YAML does not allow tabs for indentation; use spaces.`,
    line: firstRange.startLine,
    column: firstRange.startColumn,
    endColumn: firstRange.endColumn,
    fix: { title: t`Indent with spaces`, edits },
  }
}

/** Finds the first quote, bracket or brace up to the error that is never closed. */
function findUnclosedValue(
  { text, lines, unclosedNodes }: TolerantTree,
  errorLineNumber: number,
): YamlMistake | null {
  const errorLineIndex = errorLineNumber - 1
  const node = unclosedNodes.find(({ lineIndex }) => lineIndex <= errorLineIndex)
  const line = node && lines[node.lineIndex]
  if (!node || !line) return null
  const column = node.valueStart - line.start + 1
  return {
    reason: describeUnclosedValue(text.charAt(node.valueStart)),
    line: node.lineIndex + 1,
    column,
    endColumn: column + 1,
  }
}

function describeUnclosedValue(openingCharacter: string): string {
  if (openingCharacter === '[') return t`this bracket is never closed.`
  if (openingCharacter === '{') return t`this brace is never closed.`
  return t`this quote is never closed.`
}

/**
 * Finds a line that lacks its colon, or the space after it. It checks the last two lines with content up to
 * the error, the later one first.
 */
function findMalformedSetting(tree: TolerantTree, errorLineNumber: number): YamlMistake | null {
  // A marker is a line such as `---`.
  const contentLines = tree.lines
    .slice(0, errorLineNumber)
    .filter(({ kind }) => kind !== 'blank' && kind !== 'comment' && kind !== 'marker')
  const findMistakeAtIndex = (index: number): YamlMistake | null => {
    const line = contentLines[index]
    return line ? findMistakeInSettingLine(tree, line, contentLines[index - 1]) : null
  }
  const lastIndex = contentLines.length - 1
  return findMistakeAtIndex(lastIndex) ?? findMistakeAtIndex(lastIndex - 1)
}

function findMistakeInSettingLine(
  tree: TolerantTree,
  line: TolerantLine,
  previousLine: TolerantLine | undefined,
): YamlMistake | null {
  const content = tree.text.slice(line.start, line.commentStart).trimEnd()
  const indentAndDashes = indentAndDashesPattern.exec(content)?.[0] ?? ''
  const position: MistakePosition = {
    line: tree.lines.indexOf(line) + 1,
    column: indentAndDashes.length + 1,
    endColumn: content.length + 1,
  }
  const missingSpace = findMissingSpace(content, position)
  if (missingSpace) return missingSpace
  if (line.kind !== 'without-colon') return null
  const reason = explainLineWithoutColon(content, { mayContinueText: mayContinueLine(line, previousLine) })
  return reason === null ? null : { reason, ...position }
}

function findMissingSpace(content: string, position: MistakePosition): YamlMistake | null {
  const textThroughColon = keyWithoutSpacePattern.exec(content)?.[0]
  if (textThroughColon === undefined) return null
  const spaceColumn = textThroughColon.length + 1
  const range = {
    startLine: position.line,
    startColumn: spaceColumn,
    endLine: position.line,
    endColumn: spaceColumn,
  }
  const fix = { title: t`Put a space after the colon`, edits: [{ range, text: ' ' }] }
  return { reason: t`a space is missing after the colon.`, ...position, fix }
}

/**
 * Checks whether a line is indented deeper than the key or dash above it, so that it may continue that value.
 */
function mayContinueLine(line: TolerantLine, previousLine: TolerantLine | undefined): boolean {
  if (!previousLine) return false
  const lastKeyOrDash = previousLine.nodes.at(-1)
  return line.indent > (lastKeyOrDash?.column ?? previousLine.indent)
}

/**
 * Returns what is wrong with a line that has no colon, or null if it may be the valid continuation of a text.
 */
function explainLineWithoutColon(
  content: string,
  { mayContinueText }: { readonly mayContinueText: boolean },
): string | null {
  const firstCharacter = content.trim().charAt(0)
  if (firstCharacter === '"' || firstCharacter === "'") return describeUnclosedValue(firstCharacter)
  if (firstCharacter === ']' || firstCharacter === '}') return t`this bracket was never opened.`
  if (singleWordPattern.test(content)) return t`this is not a complete setting; it needs a colon and a value.`
  if (mayContinueText) return null
  return t`this line has no colon, so it is not a setting. If it is a comment, begin it with #.`
}

/** Checks whether the indentation of the line with the error contradicts the lines above it. */
function findMisplacedLine({ lines }: TolerantTree, errorLineNumber: number): YamlMistake | null {
  const line = lines[errorLineNumber - 1]
  const hasKeyOrDash = line?.kind === 'entries'
  if (!hasKeyOrDash) return null
  const [node] = line.nodes
  if (!node) return null
  const reason = explainMisplacedNode(node)
  if (reason === null) return null
  return { reason, line: errorLineNumber, column: node.column + 1, endColumn: line.end - line.start + 1 }
}

/** Returns why a key or list item does not fit its parent or its first sibling, or null if it does. */
function explainMisplacedNode(node: TolerantNode): string | null {
  const { parent, column, isItem } = node
  if (!parent) return null
  const hasParentValue = parent.valueKind === 'scalar' || parent.valueKind === 'flow'
  if (hasParentValue) {
    return t`this line is indented as if it belonged to "${parent.keyOrIndex}", which already has a value.`
  }
  const [firstSibling] = parent.children
  if (!firstSibling || firstSibling === node) return null
  if (firstSibling.isItem !== isItem)
    return t`list items (-) and settings cannot be mixed below the same key.`
  if (firstSibling.column === column) return null
  return t`this line is indented by ${column} spaces, but line ${firstSibling.lineIndex + 1} on the same level by ${firstSibling.column}.`
}
