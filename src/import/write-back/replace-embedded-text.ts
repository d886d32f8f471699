import { isBlankLine } from '../../core/text/paste/paste-repair.ts'
import type { TextOrigin } from '../embedded-text.ts'

// Values are often a text that is embedded in a file, such as an indented block of a HelmRelease. This module
// applies an edit of the embedded text to the file, and touches only the lines that changed.

interface FileLine {
  readonly text: string
  /** Empty if the line has none: it ends the file, or it is new, and `joinLines` will give it one. */
  readonly lineBreak: string
}

/**
 * The difference between two versions of the embedded text. The old lines from `startIndex` to just before
 * `oldEndIndex` become the new lines from `startIndex` to just before `newEndIndex`. All other lines are the
 * same in both versions.
 */
interface LineChange {
  readonly oldLines: readonly string[]
  readonly newLines: readonly string[]
  readonly startIndex: number
  readonly oldEndIndex: number
  readonly newEndIndex: number
}

/** Relates the lines of the embedded text, by their index, to the lines of the file. */
interface Embedding {
  readonly getFileLine: (embeddedIndex: number) => FileLine | undefined
  /** Returns what the file has before an embedded line, which is usually the indentation. */
  readonly getPrefix: (embeddedIndex: number) => string
}

const lineBreakPattern = /\r\n?|\n/
/** Matches one line with its line break, which is empty at the end of the file. */
const lineWithBreakPattern = /(?<text>[^\r\n]*)(?<lineBreak>\r\n|\r|\n|$)/g
const yamlDocumentMarker = '---'

/**
 * Returns the file with a new version of its embedded text. All unchanged lines keep their line breaks,
 * trailing spaces and indentation. Returns null if the lines to change do not appear literally in the file,
 * for example because they are quoted, folded or encoded.
 * @param origin the old embedded text, and where it is in the file
 */
export function replaceEmbeddedText(
  fileText: string,
  origin: TextOrigin,
  newEmbeddedText: string,
): string | null {
  const change = findLineChange(origin.text, newEmbeddedText)
  const isUnchanged = change.startIndex === change.oldEndIndex && change.startIndex === change.newEndIndex
  if (isUnchanged) return fileText

  const fileLines = splitLinesWithBreaks(fileText)
  const embedding = createEmbedding(fileLines, origin, change.oldLines)
  if (!appearsLiterallyInFile(change, embedding)) return null

  const newFileLines = [
    ...fileLines.slice(0, origin.lineOffset + change.startIndex),
    ...buildReplacementLines(change, embedding),
    ...fileLines.slice(origin.lineOffset + change.oldEndIndex),
  ]
  const neighbourLine =
    embedding.getFileLine(change.startIndex) ?? embedding.getFileLine(change.startIndex - 1)
  return joinLines(newFileLines, {
    defaultLineBreak: chooseLineBreak(neighbourLine, fileLines),
    shouldOmitFinalBreak: fileLines.at(-1)?.lineBreak === '',
  })
}

function findLineChange(oldText: string, newText: string): LineChange {
  const oldLines = oldText.split(lineBreakPattern)
  const newLines = newText.split(lineBreakPattern)
  const startIndex = countEqualLeadingLines(oldLines, newLines)
  const equalTrailingCount = countEqualLeadingLines(
    oldLines.slice(startIndex).toReversed(),
    newLines.slice(startIndex).toReversed(),
  )
  return {
    oldLines,
    newLines,
    startIndex,
    oldEndIndex: oldLines.length - equalTrailingCount,
    newEndIndex: newLines.length - equalTrailingCount,
  }
}

function countEqualLeadingLines(a: readonly string[], b: readonly string[]): number {
  const maxCount = Math.min(a.length, b.length)
  let count = 0
  while (count < maxCount && a[count] === b[count]) count++
  return count
}

function splitLinesWithBreaks(fileText: string): readonly FileLine[] {
  const lines: FileLine[] = []
  for (const match of fileText.matchAll(lineWithBreakPattern)) {
    const { text = '', lineBreak = '' } = match.groups ?? {}
    const isEndOfFile = text === '' && lineBreak === ''
    if (!isEndOfFile) lines.push({ text, lineBreak })
  }
  return lines
}

function createEmbedding(
  fileLines: readonly FileLine[],
  { lineOffset, columnOffset }: TextOrigin,
  oldLines: readonly string[],
): Embedding {
  const indent = ' '.repeat(columnOffset)
  // A YAML document can start in the line of its `---`. Its first line is then all that follows the dashes.
  const startsAfterMarker = fileLines[lineOffset]?.text === `${yamlDocumentMarker}${oldLines[0]}`
  return {
    getFileLine: (embeddedIndex) => fileLines[lineOffset + embeddedIndex],
    getPrefix: (embeddedIndex) => (embeddedIndex === 0 && startsAfterMarker ? yamlDocumentMarker : indent),
  }
}

/**
 * Checks whether the file has the old lines that change. One more line on each side is checked, to confirm
 * where added lines go.
 */
function appearsLiterallyInFile(
  { oldLines, startIndex, oldEndIndex }: LineChange,
  embedding: Embedding,
): boolean {
  // Blank lines around the content only pad the embedded text, and the file can have anything in their place.
  const firstContentIndex = oldLines.findIndex((line) => !isBlankLine(line))
  const lastContentIndex = oldLines.findLastIndex((line) => !isBlankLine(line))
  const hasContent = firstContentIndex !== -1
  if (!hasContent) return true

  const indexBeforeChange = startIndex - 1
  const indexAfterChange = oldEndIndex
  const firstCheckedIndex = Math.max(firstContentIndex, indexBeforeChange)
  const lastCheckedIndex = Math.min(lastContentIndex, indexAfterChange)
  for (let index = firstCheckedIndex; index <= lastCheckedIndex; index++) {
    const oldLine = oldLines[index] ?? ''
    const fileLineText = embedding.getFileLine(index)?.text ?? ''
    const areBothBlank = isBlankLine(oldLine) && isBlankLine(fileLineText)
    if (!areBothBlank && fileLineText !== embedding.getPrefix(index) + oldLine) return false
  }
  return true
}

/**
 * Returns the lines that replace the changed range. If a new line equals an old line of the range, the line
 * of the file is reused, so that it keeps its line break.
 */
function buildReplacementLines(change: LineChange, embedding: Embedding): readonly FileLine[] {
  const oldLinesUpToEnd = change.oldLines.slice(0, change.oldEndIndex)
  const replacementLines: FileLine[] = []
  // Each old line is reused at most once, and in order.
  let firstUnusedOldIndex = change.startIndex
  for (let newIndex = change.startIndex; newIndex < change.newEndIndex; newIndex++) {
    const newLine = change.newLines[newIndex] ?? ''
    const indentedText = isBlankLine(newLine) ? '' : embedding.getPrefix(newIndex) + newLine
    const addedLine: FileLine = { text: indentedText, lineBreak: '' }
    const equalOldIndex = oldLinesUpToEnd.indexOf(newLine, firstUnusedOldIndex)
    if (equalOldIndex === -1) {
      replacementLines.push(addedLine)
    } else {
      replacementLines.push(embedding.getFileLine(equalOldIndex) ?? addedLine)
      firstUnusedOldIndex = equalOldIndex + 1
    }
  }
  return replacementLines
}

/** New lines get the line break of their neighbour, else the first line break of the file. */
function chooseLineBreak(neighbourLine: FileLine | undefined, fileLines: readonly FileLine[]): string {
  if (neighbourLine && neighbourLine.lineBreak !== '') return neighbourLine.lineBreak
  return fileLines.find(({ lineBreak }) => lineBreak !== '')?.lineBreak ?? '\n'
}

function joinLines(
  lines: readonly FileLine[],
  {
    defaultLineBreak,
    shouldOmitFinalBreak,
  }: { readonly defaultLineBreak: string; readonly shouldOmitFinalBreak: boolean },
): string {
  const linesWithBreaks = lines.map(({ text, lineBreak }, index) => {
    const isLastLine = index === lines.length - 1
    if (isLastLine && shouldOmitFinalBreak) return text
    return text + (lineBreak === '' ? defaultLineBreak : lineBreak)
  })
  return linesWithBreaks.join('')
}
