import type { JsonObject, Json } from '../../json.ts'
import { findSourceLine, type YamlChild, type YamlNode, skipBlank } from '../syntax/nodes.ts'
import type { ValuesDocument } from '../read-document.ts'
import { dumpYaml } from '../write-yaml.ts'

// Removes and inserts the children of maps and lists in a YAML text, and keeps its comments. A child is an
// entry of a map or an item of a list. "Block" style uses indentation, and "flow" style uses braces and
// brackets.

/** A range of a text and its replacement. */
export interface TextReplacement {
  readonly start: number
  readonly end: number
  readonly text: string
}

/**
 * The state of one attempt to change a text to other values. Edits only collect replacements, which are
 * applied at the end.
 */
export interface PatchState {
  readonly document: ValuesDocument
  readonly replacements: TextReplacement[]
  /**
   * A changed value at this depth or deeper is written anew as a whole, instead of being edited part by part.
   */
  readonly wholeRewriteDepth: number
  /**
   * Whether comments move left to the column of their keys. For example, if `b` is removed from this text and
   * its comment stays indented, the comment becomes a line of the text in `a`:
   * ```yaml
   * a: |
   *   text
   * b:
   *   # comment
   *   c: 1
   * ```
   */
  readonly shouldAlignComments: boolean
  /** The value of each anchor after the attempt; undefined if it is removed. */
  readonly valuesByAnchor: Map<string, Json | undefined>
  hasChangedAnchors: boolean
}

/**
 * A value with its surroundings in the text. The value follows the colon of its key, or the dash of its list
 * item.
 */
export interface ValuePlace {
  readonly node: YamlNode
  /** The offset after the colon or dash. */
  readonly offsetAfterColonOrDash: number
  /** False for a key without value in a flow map. */
  readonly hasColon: boolean
  /** The column of the key or dash. */
  readonly column: number
  /** Whether it is an item of a block list, and therefore follows a dash. */
  readonly isItem: boolean
  /** Whether it is inside braces or brackets. */
  readonly isInFlow: boolean
  readonly depth: number
}

/**
 * Applies all replacements; insertions at the same offset keep their order. Returns null if two ranges
 * overlap.
 */
export function applyTextReplacements(
  source: string,
  replacements: readonly TextReplacement[],
): string | null {
  let text = ''
  let copiedLength = 0
  for (const replacement of replacements.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
    if (replacement.start < copiedLength) return null
    text += source.slice(copiedLength, replacement.start) + replacement.text
    copiedLength = replacement.end
  }
  return text + source.slice(copiedLength)
}

/**
 * Writes the values anew. Comments that had a line of their own move to the top, and later documents are
 * kept.
 */
export function rewriteWholeDocument(document: ValuesDocument, newValues: JsonObject): string {
  const { bom, source, eol, comments, textAfterFirstDocument: laterDocuments } = document
  const keptComments = comments
    .filter(({ isOnOwnLine }) => isOnOwnLine)
    .map(({ lineStart, end }) => source.slice(lineStart, end) + eol)
  // Empty values are written as `{}` if documents follow, so that the second document does not become the
  // first.
  const canOmitValues = laterDocuments === '' && Object.keys(newValues).length === 0
  const body = canOmitValues ? '' : dumpYaml(newValues).replaceAll('\n', eol)
  return bom + keptComments.join('') + body + laterDocuments
}

/** Returns the place of a child's value in a map or list. */
export function getChildPlace({ document }: PatchState, parent: ValuePlace, child: YamlChild): ValuePlace {
  const { isFlow, kind } = parent.node
  return {
    node: child.value,
    offsetAfterColonOrDash: child.afterIndicatorOffset,
    hasColon: child.hasColon,
    column: getColumn(document.source, child.start),
    isItem: kind === 'list' && !isFlow,
    isInFlow: parent.isInFlow || isFlow,
    depth: parent.depth + 1,
  }
}

/** Records that all anchors in a value are removed, so that aliases to them are replaced by their values. */
export function dropAnchors(state: PatchState, node: YamlNode): void {
  if (node.anchor !== null && node.kind !== 'alias') {
    state.valuesByAnchor.set(node.anchor, undefined)
    state.hasChangedAnchors = true
  }
  for (const child of node.children) dropAnchors(state, child.value)
}

/** Removes children of a block map or list, with their lines. At least one child must remain. */
export function removeBlockChildren(
  state: PatchState,
  node: YamlNode,
  removedChildren: ReadonlySet<YamlChild>,
): void {
  const [firstChild] = node.children
  const firstKeptChild = node.children.find((child) => !removedChildren.has(child))
  // In `- a: 1`, the child `a` shares its line with the dash of a list item. That line must not be removed.
  const isChildAfterDashRemoved =
    firstChild &&
    firstKeptChild &&
    removedChildren.has(firstChild) &&
    !isFirstOnLine(state.document.source, firstChild.start)
  if (isChildAfterDashRemoved) {
    // Moving the first kept child up removes all children above it. Only those below it are left to remove.
    moveChildUpToDash(state, firstChild, firstKeptChild)
    for (const child of removedChildren) {
      if (child.start >= firstKeptChild.start) removeChildLines(state, child)
    }
    if (state.shouldAlignComments) alignComments(state, node, firstKeptChild)
    return
  }

  for (const child of removedChildren) removeChildLines(state, child)
  if (firstChild && state.shouldAlignComments) alignComments(state, node, firstChild)
}

const trailingSpacePattern = /[ \t]*$/

/**
 * Removes everything from the child after a dash to the first one that is kept, so that `- a: 1\n  b: 2`
 * becomes `- b: 2`. If there are comments between them, these stay, and the dash is left alone on its line.
 */
function moveChildUpToDash(state: PatchState, firstChild: YamlChild, keptChild: YamlChild): void {
  const { source, eol } = state.document
  const commentLines = findCommentLines(state, firstChild.start, keptChild.start)
  if (commentLines.length === 0) {
    state.replacements.push({ start: firstChild.start, end: keptChild.start, text: '' })
    return
  }
  const spaceAfterDash = trailingSpacePattern.exec(source.slice(0, firstChild.start))?.[0] ?? ''
  const indentation = ' '.repeat(getColumn(source, keptChild.start))
  const text = eol + commentLines.join(eol) + eol + indentation
  state.replacements.push({ start: firstChild.start - spaceAfterDash.length, end: keptChild.start, text })
}

/** Removes the lines of a child, except for those that have only a comment. */
function removeChildLines(state: PatchState, child: YamlChild): void {
  const { source, eol } = state.document
  const { start } = findSourceLine(source, child.start)
  const end = findSourceLine(source, child.value.end).nextLineStart
  const indentation = ' '.repeat(getColumn(source, child.start))
  const keptLines = findCommentLines(state, start, end).map((line) =>
    state.shouldAlignComments ? indentation + line.trimStart() : line,
  )
  state.replacements.push({ start, end, text: keptLines.map((line) => line + eol).join('') })
}

/**
 * Moves comments left to the column of the children. Only comments that lie between two children, below
 * `topChild`, are moved. A comment inside a child's value stays.
 */
function alignComments(
  { document, replacements }: PatchState,
  { children }: YamlNode,
  topChild: YamlChild,
): void {
  const { source, comments } = document
  const column = getColumn(source, topChild.start)
  // Comments and children are both in the order of the text, so `childIndex` never has to go back.
  let childIndex = 0
  for (const { isOnOwnLine, lineStart, start } of comments) {
    // Skip the children above the comment. `child` then either contains the comment or follows it.
    let child = children[childIndex]
    while (child && child.value.end <= start) {
      childIndex++
      child = children[childIndex]
    }
    // This comment and all later ones are below the last child.
    if (!child) return
    const isBetweenChildren = lineStart >= topChild.start && start < child.start
    const isIndentedDeeper = start - lineStart > column
    if (isOnOwnLine && isBetweenChildren && isIndentedDeeper)
      replacements.push({ start: lineStart, end: start, text: ' '.repeat(column) })
  }
}

/** Returns the lines within a range that have only a comment. */
function findCommentLines({ document }: PatchState, from: number, to: number): readonly string[] {
  return document.comments
    .filter(({ isOnOwnLine, start }) => isOnOwnLine && start >= from && start < to)
    .map(({ lineStart, end }) => document.source.slice(lineStart, end))
}

/**
 * Indents lines and inserts them into a block map or list, after one of its children or before all of them.
 */
export function insertBlockLines(
  state: PatchState,
  node: YamlNode,
  previousChild: YamlChild | undefined,
  lines: readonly string[],
): void {
  const { source, eol } = state.document
  const [firstChild] = node.children
  if (!firstChild) return
  const column = getColumn(source, firstChild.start)
  const offset = previousChild
    ? findLineBelowChild(state, previousChild, column)
    : findSourceLine(source, firstChild.start).start
  const text = lines.map((line) => (line === '' ? '' : ' '.repeat(column) + line) + eol).join('')
  insertText(state, offset, text)
}

/** Returns the start of the line after a child and after the indented comments directly below it. */
function findLineBelowChild({ document }: PatchState, child: YamlChild, column: number): number {
  const { source, comments } = document
  // A comment without indentation never belongs to the child, even at the top level.
  const minCommentColumn = Math.max(1, column)
  let offset = findSourceLine(source, child.value.end).nextLineStart
  for (const comment of comments) {
    if (comment.lineStart < offset || !comment.isOnOwnLine) continue
    const belongsToChild =
      comment.lineStart === offset && comment.start - comment.lineStart >= minCommentColumn
    if (!belongsToChild) break
    offset = findSourceLine(source, comment.start).nextLineStart
  }
  return offset
}

/** Removes children of a flow map or list. At least one child must remain. */
export function removeFlowChildren(
  state: PatchState,
  node: YamlNode,
  removedChildren: ReadonlySet<YamlChild>,
): void {
  const lastKeptChild = node.children.findLast((child) => !removedChildren.has(child))
  const lastChild = node.children.at(-1)
  if (!lastKeptChild || !lastChild) return
  for (const [index, child] of node.children.entries()) {
    if (!removedChildren.has(child)) continue
    const nextChild = node.children[index + 1]
    const isBeforeKeptChild = child.start < lastKeptChild.start
    if (nextChild && isBeforeKeptChild) removeChildUpToNext(state, child, nextChild)
  }
  // In `[a, b, c]`, removing `b` and `c` must also remove the comma after `a`, so they are removed together.
  if (lastKeptChild !== lastChild) removeTrailingChildren(state, lastKeptChild, lastChild)
}

/** Removes a child up to the next one, which moves to its place. */
function removeChildUpToNext(
  { document, replacements }: PatchState,
  child: YamlChild,
  nextChild: YamlChild,
): void {
  const { source, eol, comments } = document
  const newlineWithIndent = eol + ' '.repeat(getColumn(source, nextChild.start))
  const keptComments = comments
    .filter(({ start, isOnOwnLine }) => isOnOwnLine && start > child.start && start < nextChild.start)
    .map(({ start, end }) => source.slice(start, end) + newlineWithIndent)
  replacements.push({ start: child.start, end: nextChild.start, text: keptComments.join('') })
}

const leadingLineBreakPattern = /^[ \t]*[\r\n]/

/** Removes the children after the last kept one, with the commas before them. */
function removeTrailingChildren(
  { document, replacements }: PatchState,
  lastKeptChild: YamlChild,
  lastChild: YamlChild,
): void {
  const { source, eol, comments } = document
  const start = lastKeptChild.value.end
  const { end } = lastChild.value
  const keptLineEnd = findSourceLine(source, start).end
  let keptComments = ''
  for (const comment of comments) {
    if (comment.start < start || comment.start >= end) continue
    // A comment at the end of a removed child's line is removed with that child.
    const isOnLineOfKeptChild = comment.start < keptLineEnd
    if (comment.isOnOwnLine) keptComments += eol + source.slice(comment.lineStart, comment.end)
    else if (isOnLineOfKeptChild) keptComments += ` ${source.slice(comment.start, comment.end)}`
  }
  // Without a line break, the closing bracket would become part of the last comment.
  const needsLineBreak = keptComments !== '' && !leadingLineBreakPattern.test(source.slice(end))
  replacements.push({ start, end, text: needsLineBreak ? keptComments + eol : keptComments })
}

/** Matches the rest of a line that has at most a comma and a comment, such as `, # why`. */
const commaAndCommentPattern = /^[ \t]*,?[ \t]*(?:#.*)?$/

/** Adds children to a flow map or list, after `previousChild`. Without `previousChild`, they come first. */
export function insertFlowChildren(
  state: PatchState,
  node: YamlNode,
  previousChild: YamlChild | undefined,
  childTexts: readonly string[],
): void {
  const { source, eol } = state.document
  const [firstChild] = node.children
  if (!firstChild) return
  // The new children follow the layout of the first child: each on a line of its own, or all on one line.
  const textBeforeFirstChild = source.slice(findSourceLine(source, firstChild.start).start, firstChild.start)
  const hasChildPerLine = textBeforeFirstChild.trim() === ''
  const spacing = hasChildPerLine ? eol + textBeforeFirstChild : ' '
  const text = childTexts.join(`,${spacing}`)

  // At the start: `[a]` becomes `[new, a]`.
  if (!previousChild) return insertText(state, firstChild.start, `${text},${spacing}`)

  const previousEnd = previousChild.value.end
  const lineEnd = findSourceLine(source, previousEnd).end
  const doesPreviousChildEndLine =
    hasChildPerLine && commaAndCommentPattern.test(source.slice(previousEnd, lineEnd))
  // Directly after the previous child: `[a]` becomes `[a, new]`.
  if (!doesPreviousChildEndLine) return insertText(state, previousEnd, `,${spacing}${text}`)

  // Below the line of the previous child, so that the comment in `a, # why` stays with `a`.
  const hasComma = source[skipBlank(source, previousEnd)] === ','
  if (!hasComma) insertText(state, previousEnd, ',')
  insertText(state, lineEnd, spacing + text + (hasComma ? ',' : ''))
}

function insertText({ replacements }: PatchState, offset: number, text: string): void {
  replacements.push({ start: offset, end: offset, text })
}

function getColumn(source: string, offset: number): number {
  return offset - findSourceLine(source, offset).start
}

function isFirstOnLine(source: string, offset: number): boolean {
  return source.slice(findSourceLine(source, offset).start, offset).trim() === ''
}
