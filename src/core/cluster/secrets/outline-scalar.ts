import { findEndOfQuotedText } from '../../text/values/syntax/scan-line.ts'
import { createScalarNode, type PositionedNode } from './text-node.ts'

// Reads one scalar from a text that looks like YAML, but may be invalid. Reading never fails: what is not a
// block scalar or a properly quoted text counts as plain text.

/** Where a scalar starts, and the key to which it belongs. */
interface ScalarPosition {
  /** The key, or '' if the line has none. */
  readonly key: string
  readonly keyColumn: number
  /** The offset of the scalar in the text. */
  readonly valueStart: number
}

/** Matches the start of a block scalar, such as `|-` or `> # comment`. */
const blockIndicatorPattern = /^[|>][-+\d]*\s*(?:#.*\s*)?$/
const trailingCommentPattern = /\s#/
const wordCharacterPattern = /\w/

/**
 * Reads the value of a line as a block scalar, a quoted text or plain text. If the line has a key, the value
 * includes the following lines that are indented more than the key.
 */
export function readScalar(
  source: string,
  { key, keyColumn, valueStart: start }: ScalarPosition,
): PositionedNode {
  const lineEnd = findLineEnd(source, start)
  const firstLine = source.slice(start, lineEnd)
  const blockEnd = key === '' ? lineEnd : findIndentedBlockEnd(source, lineEnd, keyColumn)

  if (blockIndicatorPattern.test(firstLine)) {
    const contentStart = Math.min(lineEnd + 1, blockEnd)
    return {
      ...createScalarNode(source, key, { start: contentStart, end: blockEnd }),
      blockIndicatorOffset: start,
    }
  }

  const [firstCharacter] = firstLine
  if (firstCharacter === '"' || firstCharacter === "'") {
    const afterClosingQuote = findEndOfQuotedText(source, start + 1, blockEnd, firstCharacter)
    const hasClosingQuote = afterClosingQuote !== -1
    // In `'it's'`, the value continues after the second quote, so it is read as plain text below.
    const isProperlyClosed = hasClosingQuote && !wordCharacterPattern.test(source[afterClosingQuote] ?? '')
    const betweenQuotes = { start: start + 1, end: afterClosingQuote - 1 }
    if (isProperlyClosed) return createScalarNode(source, key, betweenQuotes, firstCharacter)
  }

  const commentIndex = firstLine.search(trailingCommentPattern)
  const untrimmedEnd = commentIndex < 0 ? blockEnd : start + commentIndex
  const plainText = source.slice(start, untrimmedEnd).trimEnd()
  return createScalarNode(source, key, { start, end: start + plainText.length })
}

/** Returns the end of the last non-blank line in the run of lines that are indented more than the key. */
function findIndentedBlockEnd(source: string, keyLineEnd: number, keyColumn: number): number {
  let blockEnd = keyLineEnd
  let lineStart = keyLineEnd + 1
  while (lineStart < source.length) {
    const lineEnd = findLineEnd(source, lineStart)
    const indent = source.slice(lineStart, lineEnd).search(/\S/)
    const isBlank = indent < 0
    if (!isBlank) {
      if (indent <= keyColumn) break
      blockEnd = lineEnd
    }
    lineStart = lineEnd + 1
  }
  return blockEnd
}

export function findLineEnd(source: string, offset: number): number {
  const lineBreakIndex = source.indexOf('\n', offset)
  return lineBreakIndex < 0 ? source.length : lineBreakIndex
}
