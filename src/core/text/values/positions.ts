import { countLeadingMatches } from '../basics.ts'

/** A range of a text in lines and columns, which count from 1. The end is exclusive. */
export interface TextSpan {
  readonly startLine: number
  readonly startColumn: number
  readonly endLine: number
  readonly endColumn: number
}

/** A range of a text in offsets. The end is exclusive. */
export interface OffsetRange {
  readonly start: number
  readonly end: number
}

interface Positions {
  /** The offset at which each line starts. */
  readonly lineStarts: readonly number[]
  /** Converts two offsets to lines and columns. */
  readonly toSpan: (startOffset: number, endOffset: number) => TextSpan
}

/**
 * Returns the last character of a text's lines. Old editors write only CR. Among more line feeds, a single CR
 * ends no line, as in Git and a shell.
 */
export function findLineSeparator(text: string): '\r' | '\n' {
  const returnCount = text.match(/\r[^\r\n]/g)?.length ?? 0
  return returnCount > 0 && returnCount >= text.split('\n').length ? '\r' : '\n'
}

/** Splits a text into the lines that `indexTextPositions` counts. A line keeps the CR of a CRLF. */
export const splitNumberedLines = (text: string): string[] => text.split(findLineSeparator(text))

/** Indexes the lines of a text, to convert offsets to lines and columns. */
export function indexTextPositions(text: string): Positions {
  const separator = findLineSeparator(text)
  const lineStarts = [0]
  for (let offset = text.indexOf(separator); offset >= 0; offset = text.indexOf(separator, offset + 1)) {
    lineStarts.push(offset + 1)
  }
  const toLineAndColumn = (offset: number): { readonly line: number; readonly column: number } => {
    const lineIndex = findLineIndex(lineStarts, offset)
    const columnIndex = offset - (lineStarts[lineIndex] ?? 0)
    return { line: lineIndex + 1, column: columnIndex + 1 }
  }
  const toSpan = (startOffset: number, endOffset: number): TextSpan => {
    const start = toLineAndColumn(startOffset)
    const end = toLineAndColumn(endOffset)
    return { startLine: start.line, startColumn: start.column, endLine: end.line, endColumn: end.column }
  }
  return { lineStarts, toSpan }
}

/** Returns the index (from 0) of the line that contains an offset, by binary search. */
export function findLineIndex(lineStarts: readonly number[], offset: number): number {
  const startedLineCount = countLeadingMatches(lineStarts, (lineStart) => lineStart <= offset)
  return Math.max(0, startedLineCount - 1)
}
