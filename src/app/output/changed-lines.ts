import { diffArrays } from 'diff'
import { listPathsByLineIndex, isPathPrefix, type Path } from '../../core/index.ts'

// Compares the values file before and after an action, so that the editor can highlight the changed lines and
// scroll to the most relevant change. Line numbers start at 1, and refer to the new text unless stated
// otherwise.

export interface ValuesDifference {
  /** The lines that were added or modified. */
  readonly changedLines: readonly number[]
  /** The lines below which settings were removed. */
  readonly linesAboveRemovals: readonly number[]
  /** This is null if the texts are equal, or have too little in common. */
  readonly mainChange: MainChange | null
}

/** The change to which the editor scrolls. */
interface MainChange {
  /**
   * The first line to show. Removed lines are not in the new text, so for a removal, `firstLine` and
   * `lastLine` are both the line above the removal.
   */
  readonly firstLine: number
  readonly lastLine: number
  /** The path is empty if only comments have changed. */
  readonly path: Path
  readonly isRemoved: boolean
}

export type PathPredicate = (path: Path) => boolean

/** A line of the old or the new text, with the path of the setting to which it belongs. */
interface Line {
  readonly number: number
  readonly text: string
  readonly path: Path
}

/** Consecutive new lines, and the old lines that they replace. One of the two lists may be empty. */
interface Hunk {
  readonly addedLines: Line[]
  readonly removedLines: Line[]
  /** The line of the new text at which the hunk starts. */
  readonly startLineNumber: number
}

/**
 * Compares two values files line by line.
 *
 * `relevanceTests` choose the main change, and the most important test comes first. The main change is a
 * changed setting that passes the first test. If there is none, the second test is tried, and so on. As a
 * last resort, any changed setting is taken.
 */
export function compareValuesTexts(
  oldText: string,
  newText: string,
  relevanceTests: readonly PathPredicate[],
): ValuesDifference {
  const hunks = findHunks(oldText, newText)
  const [firstHunk] = hunks
  if (!firstHunk) return { changedLines: [], linesAboveRemovals: [], mainChange: null }
  const mainChange = findMainChange(hunks, relevanceTests) ?? buildChangeWithoutPath(firstHunk)
  const changedLines = hunks.flatMap(({ addedLines }) => addedLines.map((line) => line.number))
  const linesAboveRemovals = new Set(hunks.filter(onlyRemovesValues).map(findLineAboveRemoval))
  // The main change is marked as a removal even if its hunk also adds values.
  if (mainChange.isRemoved) linesAboveRemovals.add(mainChange.firstLine)
  return { changedLines, linesAboveRemovals: [...linesAboveRemovals], mainChange }
}

/** Checks, without parsing them, whether two texts are equal apart from one line. */
export function isOnlyChangedLine(oldText: string, newText: string, lineNumber: number): boolean {
  const oldLines = oldText.split('\n')
  const newLines = newText.split('\n')
  return (
    oldLines.length === newLines.length &&
    oldLines.every((line, index) => index === lineNumber - 1 || line === newLines[index])
  )
}

/** Texts that differ in more lines are different files, and comparing them would take long. */
const maxChangedLines = 1000

function findHunks(oldText: string, newText: string): readonly Hunk[] {
  const oldFile = parseLines(oldText)
  const newFile = parseLines(newText)
  const toComparedText = oldFile.hasPaths && newFile.hasPaths ? joinPathAndText : (line: Line) => line.text
  const diffParts = diffArrays(oldFile.lines.map(toComparedText), newFile.lines.map(toComparedText), {
    maxEditLength: maxChangedLines,
  })
  // There is no result if too many lines differ.
  return diffParts ? groupIntoHunks(diffParts, oldFile.lines, newFile.lines) : []
}

/**
 * Each part of a diff is a run of added, removed or unchanged lines. Changed runs that follow each other form
 * one hunk.
 */
function groupIntoHunks(
  diffParts: readonly { readonly added: boolean; readonly removed: boolean; readonly count: number }[],
  oldLines: readonly Line[],
  newLines: readonly Line[],
): readonly Hunk[] {
  const hunks: Hunk[] = []
  let currentHunk: Hunk | null = null
  let oldIndex = 0
  let newIndex = 0
  for (const part of diffParts) {
    const isUnchanged = !part.added && !part.removed
    if (isUnchanged) {
      currentHunk = null
      oldIndex += part.count
      newIndex += part.count
      continue
    }
    if (!currentHunk) {
      currentHunk = { addedLines: [], removedLines: [], startLineNumber: newIndex + 1 }
      hunks.push(currentHunk)
    }
    if (part.added) {
      currentHunk.addedLines.push(...newLines.slice(newIndex, newIndex + part.count))
      newIndex += part.count
    } else {
      currentHunk.removedLines.push(...oldLines.slice(oldIndex, oldIndex + part.count))
      oldIndex += part.count
    }
  }
  return hunks
}

/** `hasPaths` is false, and every path is empty, if the text cannot be parsed. */
function parseLines(text: string): { readonly lines: readonly Line[]; readonly hasPaths: boolean } {
  const paths = listPathsByLineIndex(text)
  const lines = text
    .split('\n')
    .map((lineText, index): Line => ({ number: index + 1, text: lineText, path: paths?.[index] ?? [] }))
  return { lines, hasPaths: paths !== null }
}

const listIndexPattern = /^\d+$/

/**
 * Puts the keys of a line's path before its text, so that `enabled: true` under one key differs from
 * `enabled: true` under another key. List indexes are left out, so that a list item stays the same if it
 * moves.
 */
function joinPathAndText(line: Line): string {
  if (isCommentOrBlank(line)) return line.text
  const keysWithoutIndexes = line.path.filter((key) => !listIndexPattern.test(key))
  return [...keysWithoutIndexes, line.text].join('\n')
}

/** Finds a changed value that passes the earliest possible test. Returns null if no value has changed. */
function findMainChange(hunks: readonly Hunk[], relevanceTests: readonly PathPredicate[]): MainChange | null {
  // If a hunk removes one value and adds another that passes any test, the user wants to see the new value.
  // So the removal in such a hunk is never chosen, even if it passes an earlier test.
  const hunksWithoutRelevantAddition = hunks.filter((hunk) => !addsRelevantValue(hunk, relevanceTests))
  for (const isRelevant of [...relevanceTests, acceptAnyPath]) {
    const addition = findAddition(hunks, isRelevant)
    if (addition) return addition
    const removal = findRemoval(hunksWithoutRelevantAddition, isRelevant)
    if (removal) return removal
  }
  return null
}

function addsRelevantValue({ addedLines }: Hunk, relevanceTests: readonly PathPredicate[]): boolean {
  return relevanceTests.some((isRelevant) => findValueLine(addedLines, isRelevant) !== undefined)
}

/**
 * At most this many new lines above a value, such as its parent keys and comments, are scrolled into view
 * with it.
 */
const maxLeadingLines = 6

function findAddition(hunks: readonly Hunk[], isRelevant: PathPredicate): MainChange | null {
  for (const { addedLines, startLineNumber } of hunks) {
    const valueLine = findValueLine(addedLines, isRelevant)
    if (!valueLine) continue
    return {
      firstLine: Math.max(startLineNumber, valueLine.number - maxLeadingLines),
      lastLine: startLineNumber + addedLines.length - 1,
      path: findCommonPathInSection(addedLines, valueLine.path),
      isRemoved: false,
    }
  }
  return null
}

function findRemoval(hunks: readonly Hunk[], isRelevant: PathPredicate): MainChange | null {
  for (const hunk of hunks) {
    const valueLine = findValueLine(hunk.removedLines, isRelevant)
    if (!valueLine) continue
    const lineNumber = findLineAboveRemoval(hunk)
    const path = findCommonPathInSection(hunk.removedLines, valueLine.path)
    return { firstLine: lineNumber, lastLine: lineNumber, path, isRemoved: true }
  }
  return null
}

/** Points to the start of a hunk. This is the fallback if no value has changed. */
function buildChangeWithoutPath(hunk: Hunk): MainChange {
  const lineNumber = hunk.addedLines[0]?.number ?? findLineAboveRemoval(hunk)
  return { firstLine: lineNumber, lastLine: lineNumber, path: [], isRemoved: hunk.addedLines.length === 0 }
}

/**
 * Settings belong to one section if their paths start with this many equal keys. Fewer keys, such as
 * `controlPlane.statefulSet`, would say too little about a change.
 */
const sectionDepth = 3

/**
 * Shortens `path` to the keys that it shares with all values in `lines` that belong to the same section. For
 * example, if `path` is `a.b.c.cpu` and the lines also set `a.b.c.memory`, the result is `a.b.c`.
 */
function findCommonPathInSection(lines: readonly Line[], path: Path): Path {
  const sectionPath = path.slice(0, sectionDepth)
  const sectionLines = lines.filter((line) => hasValue(line) && isPathPrefix(sectionPath, line.path))
  const firstDifferingIndex = path.findIndex((key, index) =>
    sectionLines.some((line) => line.path[index] !== key),
  )
  return firstDifferingIndex < 0 ? path : path.slice(0, firstDifferingIndex)
}

/** The removed lines of a hunk count as lying below its added lines. */
function findLineAboveRemoval({ startLineNumber, addedLines }: Hunk): number {
  return Math.max(1, startLineNumber + addedLines.length - 1)
}

function onlyRemovesValues({ addedLines, removedLines }: Hunk): boolean {
  return removedLines.some(hasValue) && !addedLines.some(hasValue)
}

function findValueLine(lines: readonly Line[], isRelevant: PathPredicate): Line | undefined {
  return lines.find((line) => hasValue(line) && isRelevant(line.path))
}

/** Matches a line that only opens a block, such as `etcd:`. */
const blockStartPattern = /:\s*$/
const commentOrBlankPattern = /^\s*(#|$)/

/** Returns true for `enabled: true`, and false for `etcd:`, a comment or a blank line. */
function hasValue(line: Line): boolean {
  return !isCommentOrBlank(line) && !blockStartPattern.test(line.text)
}

function isCommentOrBlank(line: Line): boolean {
  return commentOrBlankPattern.test(line.text)
}

function acceptAnyPath(): boolean {
  return true
}
