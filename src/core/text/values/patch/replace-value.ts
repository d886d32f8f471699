import type { Json } from '../../json.ts'
import { dropAnchors, type PatchState, type ValuePlace } from './edit-children.ts'
import { type BlockValueLines, detectFlowStyle, formatBlockValue, formatFlowValue } from './format-value.ts'
import { findSourceLine, type YamlNode } from '../syntax/nodes.ts'
import type { YamlComment } from '../read-document.ts'

// Rewrites a whole value in a YAML text, where it cannot be edited child by child. "Flow" style uses braces
// and brackets, and "block" style uses indentation. A "block scalar" is a multi-line string that starts with
// `|` or `>`.
//
// A `ValuePlace` is the old value (`node`) with its surroundings, such as the `column` of its key or dash.
// `state.valuesByAnchor` records the new value of each changed anchor (`&name`), so that its aliases
// (`*name`) can be checked afterwards.

/**
 * Adds the text replacement for a new value to `state`. It keeps comments that have their own lines, and the
 * comment after the value. After the key or dash of a block, the value's own anchor usually stays too.
 */
export function replaceWholeValue(state: PatchState, place: ValuePlace, newValue: Json): void {
  // All anchors in the old value count as removed, unless a later step records that it has kept one.
  dropAnchors(state, place.node)
  if (place.depth === 0) replaceRoot(state, place.node, newValue)
  else if (place.isInFlow) replaceInFlow(state, place, newValue)
  else replaceInBlock(state, place, newValue)
}

function replaceRoot({ document, replacements }: PatchState, root: YamlNode, newValue: Json): void {
  // The root has no key, so the formatter returns all of its lines as `linesBelow`.
  const { linesBelow: lines } = formatBlockValue(newValue, document.style, 'own-lines')
  const text = lines.length > 0 ? lines.join(document.eol) : '{}'
  replacements.push({ start: root.start, end: root.end, text })
}

/**
 * Replaces a value within braces or brackets. The comments inside the old value move in front of the new one.
 */
function replaceInFlow(state: PatchState, place: ValuePlace, newValue: Json): void {
  const { document, replacements } = state
  const { node } = place
  const surroundingStyle = detectFlowStyle(document, node)
  const shouldKeepDoubleQuotes = typeof newValue === 'string' && node.quote === '"'
  // The JSON style writes strings in double quotes.
  const style: typeof surroundingStyle = shouldKeepDoubleQuotes
    ? { ...surroundingStyle, isJson: true }
    : surroundingStyle
  const valueText = formatFlowValue(newValue, style)
  if (node.kind === 'empty') {
    const separator = place.hasColon ? ' ' : ': '
    replacements.push({ start: node.end, end: node.end, text: separator + valueText })
    return
  }
  const newlineWithIndent = document.eol + ' '.repeat(place.column)
  const commentLines = findCommentsInRange(state, node.start, node.end).map(
    ({ start, end }) => document.source.slice(start, end) + newlineWithIndent,
  )
  replacements.push({ start: node.start, end: node.end, text: commentLines.join('') + valueText })
}

/**
 * Replaces a value after the key or dash of a block. If the old and the new value both follow the key or dash
 * directly, only the text of the value changes. Otherwise, all its lines are rewritten.
 */
function replaceInBlock(state: PatchState, place: ValuePlace, newValue: Json): void {
  const { node } = place
  const position = place.isItem ? 'after-dash' : 'after-key'
  // The formatted value has two parts. For a block scalar, `inlineText` is the `|` after the key, and
  // `linesBelow` is the text. A number has only `inlineText`, and a map below a key has only `linesBelow`.
  const formattedValue = formatBlockValue(newValue, state.document.style, position, node.quote)
  const areBothInline = !isBlockStyle(node) && node.kind !== 'empty' && formattedValue.linesBelow.length === 0
  const canReplaceInline =
    areBothInline && findCommentsInRange(state, node.startAfterAnchorAndTag, node.end).length === 0
  if (canReplaceInline) swapInlineText(state, node, newValue, formattedValue.inlineText)
  else rewriteAllLines(state, place, newValue, formattedValue)
}

/**
 * Replaces only the value itself, and keeps its anchor. If the value has a tag such as `!!str`, the tag and
 * the anchor are dropped, because the tag could change the type of the new value.
 */
function swapInlineText(state: PatchState, node: YamlNode, newValue: Json, text: string): void {
  const start = node.isTagged ? node.start : node.startAfterAnchorAndTag
  state.replacements.push({ start, end: node.end, text })
  const keptAnchor = node.isTagged ? null : getDefinedAnchor(node)
  if (keptAnchor !== null) state.valuesByAnchor.set(keptAnchor, newValue)
}

/** Replaces everything from the colon or dash to the end of the old value's last line. */
function rewriteAllLines(
  state: PatchState,
  place: ValuePlace,
  newValue: Json,
  formattedValue: BlockValueLines,
): void {
  const { source, eol } = state.document
  const start = place.offsetAfterColonOrDash
  const { end } = findSourceLine(source, place.node.end)
  const oldComments = findCommentsInRange(state, start, end)

  // In a list item with several lines, an anchor would belong to the first key.
  const isMultilineItem = place.isItem && formattedValue.linesBelow.length > 0
  const keptAnchor = isMultilineItem ? null : getDefinedAnchor(place.node)
  if (keptAnchor !== null) state.valuesByAnchor.set(keptAnchor, newValue)

  const firstLine =
    formatFirstLine(source, place, formattedValue, keptAnchor) +
    findTrailingCommentText(source, place, oldComments)
  const linesBelow = formatLinesBelow(source, place, formattedValue, oldComments)
  state.replacements.push({ start, end, text: [firstLine, ...linesBelow].join(eol) })
}

const onlySpacesPattern = /^ +$/

/**
 * Formats the text after the colon or dash. If the new value has only one line, the old spaces before the
 * value are kept.
 */
function formatFirstLine(
  source: string,
  place: ValuePlace,
  formattedValue: BlockValueLines,
  anchor: string | null,
): string {
  const parts: string[] = []
  if (anchor !== null) parts.push(`&${anchor}`)
  if (formattedValue.inlineText !== '') parts.push(formattedValue.inlineText)
  if (parts.length === 0) return ''
  const oldSpacing = source.slice(place.offsetAfterColonOrDash, place.node.start)
  const canKeepSpacing = formattedValue.linesBelow.length === 0 && onlySpacesPattern.test(oldSpacing)
  return (canKeepSpacing ? oldSpacing : ' ') + parts.join(' ')
}

/**
 * Returns the comment for the end of the new first line, with the spaces before it, or else an empty string.
 * That is the comment on the old first line, or else the one after a closing bracket or quote.
 */
function findTrailingCommentText(
  source: string,
  place: ValuePlace,
  oldComments: readonly YamlComment[],
): string {
  const firstLineEnd = findSourceLine(source, place.offsetAfterColonOrDash).end
  const lastLineEnd = findSourceLine(source, place.node.end).end
  const firstLineComment = oldComments.find(({ start }) => start < firstLineEnd)
  const lastLineComment = oldComments.find((comment) => comment.end === lastLineEnd && !comment.isOnOwnLine)
  // In block style, the comment on the last line is about the last child only.
  const comment = isBlockStyle(place.node) ? firstLineComment : (firstLineComment ?? lastLineComment)
  return comment ? source.slice(findWhiteSpaceStart(source, comment.start), comment.end) : ''
}

/**
 * Returns the lines below the key or dash: the rest of the new value, and the old comments that had lines of
 * their own.
 */
function formatLinesBelow(
  source: string,
  place: ValuePlace,
  formattedValue: BlockValueLines,
  oldComments: readonly YamlComment[],
): readonly string[] {
  const valueLines = indentValueLines(place, formattedValue)
  const ownLineComments = oldComments.filter((comment) => comment.isOnOwnLine)
  const hasTextInlineAndBelow = formattedValue.inlineText !== '' && valueLines.length > 0
  if (hasTextInlineAndBelow) {
    // A comment must not split the value, so the comments come last. They move to the column of the key or
    // dash, so that they do not become part of a block scalar:
    //   key: |
    //     text
    //   # comment
    const indentation = ' '.repeat(place.column)
    return [...valueLines, ...ownLineComments.map(({ start, end }) => indentation + source.slice(start, end))]
  }
  // The comments come first, with their old indentation:
  //   key:
  //     # comment
  //     child: 1
  const commentLines = ownLineComments.map(({ lineStart, end }) => source.slice(lineStart, end))
  return [...commentLines, ...valueLines]
}

/** Matches `|` and `|-`, with which a new block scalar starts. */
const blockScalarHeaderPattern = /^\|-?$/

/**
 * Indents the lines of the new value relative to its key or dash. If a block scalar replaces another block
 * scalar, its text stays in the old column.
 */
function indentValueLines(
  { node: oldNode, column: keyColumn }: ValuePlace,
  { inlineText, linesBelow }: BlockValueLines,
): readonly string[] {
  const isNewValueBlockScalar = blockScalarHeaderPattern.test(inlineText)
  // This is the column at which the text of the old block scalar starts. It is -1 for any other old value.
  const oldTextColumn = oldNode.blockScalarColumn
  const canKeepOldTextColumn = isNewValueBlockScalar && oldTextColumn > keyColumn
  if (!canKeepOldTextColumn) return shiftLines(linesBelow, keyColumn)
  // For example, if the old text starts in column 6 and the new text in column 2, the new text moves by 4.
  const firstTextLine = linesBelow.find((line) => line !== '')
  const newTextColumn = firstTextLine?.search(/[^ ]/) ?? 0
  return shiftLines(linesBelow, oldTextColumn - newTextColumn)
}

/** Moves the lines that are not empty to the right, or to the left if `columnCount` is negative. */
function shiftLines(lines: readonly string[], columnCount: number): readonly string[] {
  if (columnCount < 0) return lines.map((line) => line.slice(Math.abs(columnCount)))
  return lines.map((line) => (line === '' ? '' : ' '.repeat(columnCount) + line))
}

/**
 * Returns the name of the anchor (`&name`) that a value defines. An alias only refers to one, and gives null.
 */
function getDefinedAnchor(node: YamlNode): string | null {
  return node.kind === 'alias' ? null : node.anchor
}

function isBlockStyle({ kind, isFlow }: YamlNode): boolean {
  const isCollection = kind === 'map' || kind === 'list'
  return kind === 'block-scalar' || (isCollection && !isFlow)
}

function findCommentsInRange({ document }: PatchState, start: number, end: number): readonly YamlComment[] {
  return document.comments.filter((comment) => comment.start >= start && comment.start < end)
}

/** Returns the start of the spaces and tabs that end at an offset. */
function findWhiteSpaceStart(source: string, offset: number): number {
  let start = offset
  while (source[start - 1] === ' ' || source[start - 1] === '\t') start--
  return start
}
