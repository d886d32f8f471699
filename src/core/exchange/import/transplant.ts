import { isBlankLine } from '../../text/paste/paste-repair.ts'
import type { TextOrigin } from './embedded-text.ts'

// Values are often embedded in a larger text, such as a block of a HelmRelease. This file applies an edit of
// the embedded text to the larger one, and touches only the lines that changed.

/** A line, and its own line break: empty at the end of a text without one. */
interface Line {
  readonly text: string
  readonly end: string
}

const splitLinesWithBreaks = (text: string): readonly Line[] =>
  [...text.matchAll(/([^\r\n]*)(\r\n|\r|\n|$)/g)]
    .filter(({ 0: match }) => match !== '')
    .map(({ 1: line = '', 2: end = '' }) => ({ text: line, end }))

/** Returns the number of equal items at the start of two lists. */
function countCommonPrefix(a: readonly string[], b: readonly string[]): number {
  const maxLength = Math.min(a.length, b.length)
  let length = 0
  while (length < maxLength && a[length] === b[length]) length++
  return length
}

/**
 * Writes the changed lines of an embedded text into the text around it (`input`). All other lines keep their
 * line breaks, trailing spaces and indentation. `line` and `column` are the offset of the embedded text in
 * the input. Returns null if the lines to change do not appear literally, for example because they are
 * quoted, folded or encoded.
 */
export function replaceEmbeddedText(
  input: string,
  { text, lineOffset, columnOffset }: TextOrigin,
  changed: string,
): string | null {
  const oldLines = text.split(/\r\n?|\n/)
  const newLines = changed.split(/\r\n?|\n/)
  // Only the old lines from `start` to `end` differ from the new ones.
  const start = countCommonPrefix(oldLines, newLines)
  const commonSuffixLength = countCommonPrefix(
    oldLines.slice(start).toReversed(),
    newLines.slice(start).toReversed(),
  )
  const end = oldLines.length - commonSuffixLength
  if (start === end && oldLines.length === newLines.length) return input

  const outerLines = splitLinesWithBreaks(input)
  const indent = ' '.repeat(columnOffset)
  // A document may start on the line of its marker.
  const firstPrefix = outerLines[lineOffset]?.text === `---${oldLines[0]}` ? '---' : indent
  const getPrefix = (index: number): string => (index === 0 ? firstPrefix : indent)
  const firstContentIndex = oldLines.findIndex((oldLine) => !isBlankLine(oldLine))
  const lastContentIndex = oldLines.findLastIndex((oldLine) => !isBlankLine(oldLine))
  const appearsInInput = (oldLine: string, index: number): boolean => {
    const outerLine = outerLines[lineOffset + index]?.text ?? ''
    // Blank lines before and after the values stand for the text that contains them.
    const isPadding = isBlankLine(oldLine) && (index < firstContentIndex || index > lastContentIndex)
    return (
      isPadding ||
      outerLine === getPrefix(index) + oldLine ||
      (isBlankLine(oldLine) && isBlankLine(outerLine))
    )
  }
  // One more line on each side is checked, to confirm the place of added lines.
  for (let index = Math.max(0, start - 1); index < Math.min(oldLines.length, end + 1); index++)
    if (!appearsInInput(oldLines[index] ?? '', index)) return null

  // A line that is unchanged within the range is taken from the input, with its own line break.
  let nextOldIndex = start
  const replacement = newLines
    .slice(start, newLines.length - commonSuffixLength)
    .map((newLine, index): Line => {
      const distance = oldLines.slice(nextOldIndex, end).indexOf(newLine)
      if (distance >= 0) nextOldIndex += distance + 1
      const originalLine = distance < 0 ? undefined : outerLines[lineOffset + nextOldIndex - 1]
      return originalLine ?? { text: isBlankLine(newLine) ? '' : getPrefix(start + index) + newLine, end: '' }
    })
  const neighbour = outerLines[lineOffset + start] ?? outerLines[lineOffset + start - 1]
  return joinLines(
    [...outerLines.slice(0, lineOffset + start), ...replacement, ...outerLines.slice(lineOffset + end)],
    outerLines,
    neighbour,
  )
}

/**
 * Joins the lines. New lines get the line break of their neighbour, and the text ends with a line break only
 * if the original did.
 */
function joinLines(
  lines: readonly Line[],
  originalLines: readonly Line[],
  neighbour: Line | undefined,
): string {
  const defaultBreak = neighbour?.end || originalLines.find(({ end }) => end !== '')?.end || '\n'
  const lacksFinalBreak = originalLines.at(-1)?.end === ''
  const last = lines.length - 1
  return lines
    .map(({ text, end }, index) => text + (lacksFinalBreak && index === last ? '' : end || defaultBreak))
    .join('')
}
