// Computes which ranges of a YAML text are folded in the editor. Some are folded automatically, because they
// match a pattern, and others by the user. This file works on plain text and does not depend on Monaco.

/** A range of lines that can be folded. Its first line stays visible. Lines are counted from 1. */
export interface FoldRange {
  readonly firstLine: number
  readonly lastLine: number
}

/** A range that is folded automatically. Its name identifies it across changes of the text. */
interface AutoFoldRange extends FoldRange {
  readonly name: string
}

/**
 * Finds the ranges to fold automatically. Each begins on the last line of a match of the pattern, and is
 * named by the pattern's first group.
 */
export function findAutoFoldRanges(
  text: string,
  autoFoldPattern: RegExp | undefined,
): readonly AutoFoldRange[] {
  if (!autoFoldPattern) return []
  const lines = text.split('\n')
  return [...text.matchAll(autoFoldPattern)].map((match) => {
    const [matchedText, name = ''] = match
    const textThroughMatch = text.slice(0, match.index + matchedText.length)
    const firstLine = textThroughMatch.split('\n').length
    return { name, ...measureFoldRange(lines, firstLine) }
  })
}

export function isFoldHidingLine(fold: FoldRange, line: number): boolean {
  return line > fold.firstLine && line <= fold.lastLine
}

/** Returns the line itself, or the first line of the outermost fold that hides it. */
export function findVisibleLine(folds: readonly FoldRange[], line: number): number {
  const hidingFolds = folds.filter((fold) => isFoldHidingLine(fold, line))
  return Math.min(line, ...hidingFolds.map((fold) => fold.firstLine))
}

/**
 * Computes the folds after the text has changed, sorted by their first line. Ranges that match the pattern
 * are folded, unless the user has opened them. A fold that the user has made stays if its first line is found
 * again.
 */
export function carryOverFolds(
  oldText: string,
  newText: string,
  oldFolds: readonly FoldRange[],
  autoFoldPattern: RegExp | undefined,
): readonly FoldRange[] {
  const oldAutoRanges = findAutoFoldRanges(oldText, autoFoldPattern)
  const openedRanges = oldAutoRanges.filter((range) => !hasRangeAtLine(oldFolds, range.firstLine))
  const openedNames = new Set(openedRanges.map(({ name }) => name))
  const newAutoFolds = findAutoFoldRanges(newText, autoFoldPattern).filter(
    ({ name }) => !openedNames.has(name),
  )

  const oldUserFolds = oldFolds.filter((fold) => !hasRangeAtLine(oldAutoRanges, fold.firstLine))
  const newUserFolds = moveFolds(oldUserFolds, oldText.split('\n'), newText.split('\n'))
  return [...newUserFolds, ...newAutoFolds].toSorted((a, b) => a.firstLine - b.firstLine)
}

/**
 * Finds folds of the old text in the new one. A fold above the first change stays where it is. A later fold
 * has moved down if the lines were added above it, and has stayed if they were added below it. The text of
 * its first line tells which is the case. If neither position has that text, the fold is dropped.
 */
function moveFolds(
  folds: readonly FoldRange[],
  oldLines: readonly string[],
  newLines: readonly string[],
): FoldRange[] {
  const addedLineCount = newLines.length - oldLines.length
  const firstChangedIndex = oldLines.findIndex((text, index) => text !== newLines[index])
  const firstChangedLine = firstChangedIndex === -1 ? null : firstChangedIndex + 1
  const movedFolds: FoldRange[] = []
  for (const fold of folds) {
    const oldLine = fold.firstLine
    const oldLineText = getLineText(oldLines, oldLine)
    const isAboveFirstChange = firstChangedLine !== null && oldLine < firstChangedLine
    const candidateLines = isAboveFirstChange ? [oldLine] : [oldLine + addedLineCount, oldLine]
    const newLine = candidateLines.find((line) => getLineText(newLines, line) === oldLineText)
    if (newLine !== undefined) movedFolds.push(measureFoldRange(newLines, newLine))
  }
  return movedFolds
}

/**
 * Measures the range that begins at a line. It includes the following lines that are indented deeper, and
 * blank lines between them.
 */
function measureFoldRange(lines: readonly string[], firstLine: number): FoldRange {
  const firstIndentation = getLineText(lines, firstLine)?.search(/\S/) ?? 0
  let lastLine = firstLine
  for (let line = firstLine + 1; line <= lines.length; line++) {
    const indentation = (getLineText(lines, line) ?? '').search(/\S/)
    const isBlank = indentation === -1
    if (isBlank) continue
    if (indentation <= firstIndentation) break
    lastLine = line
  }
  return { firstLine, lastLine }
}

function hasRangeAtLine(ranges: readonly FoldRange[], firstLine: number): boolean {
  return ranges.some((range) => range.firstLine === firstLine)
}

function getLineText(lines: readonly string[], line: number): string | undefined {
  return lines[line - 1]
}
