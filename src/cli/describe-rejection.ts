import type { Path, RejectedValues, TextSpan } from '../core/index.ts'

// Formats the reasons why values are rejected in the way of a compiler, as `file:line:column: reason`.

/** A place in one of several files. */
type FileSpan = TextSpan & { readonly file?: string }

/**
 * Returns one line for each reason, in the order of the file. Reasons without a position come last.
 * `fileName` is printed if a position names no other file.
 */
export function describeRejection(
  fileName: string,
  rejection: Pick<RejectedValues, 'message' | 'path' | 'line' | 'column' | 'more'>,
  findSpan: (path: Path) => FileSpan | null = () => null,
): string[] {
  const { line, column } = rejection
  if (line !== undefined && column !== undefined) {
    return [`${fileName}:${line}:${column}: ${stripLineAndColumnPrefix(rejection.message)}`]
  }
  const furtherReasons = rejection.more ?? []
  return [rejection, ...furtherReasons]
    .map(({ message, path }) => ({ message, span: path ? findSpan(path) : null }))
    .toSorted((a, b) => getSortLine(a.span) - getSortLine(b.span))
    .map(({ message, span }) =>
      span
        ? `${span.file ?? fileName}:${span.startLine}:${span.startColumn}: ${message}`
        : `${fileName}: ${message}`,
    )
}

/**
 * Removes the "Line 3, column 1: " from the start of a parser's message, for callers that print the position
 * themselves.
 */
export const stripLineAndColumnPrefix = (message: string): string =>
  message.replace(/^Line \d+, column \d+: /, '')

function getSortLine(span: TextSpan | null): number {
  return span ? span.startLine : Number.MAX_SAFE_INTEGER
}
