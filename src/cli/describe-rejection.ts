import type { Path, RejectedValues, TextSpan } from '../core/index.ts'

// Formats the reasons why values are rejected as a compiler would: `file:line:column: reason`.

/** A range of text. `file` is set if it may lie in one of several files. */
type FileSpan = TextSpan & { readonly file?: string }

/**
 * Returns one line for each reason, in the order of the file. Reasons without a span come last. `fileName` is
 * printed if a span names no other file.
 */
export function describeRejection(
  fileName: string,
  rejection: Pick<RejectedValues, 'message' | 'path' | 'line' | 'column' | 'more'>,
  findSpan: (path: Path) => FileSpan | null = () => null,
): string[] {
  // Only a YAML syntax error has a position of its own, and such an error is the only reason.
  const { line, column } = rejection
  if (line !== undefined && column !== undefined) {
    return [`${fileName}:${line}:${column}: ${stripLineAndColumnPrefix(rejection.message)}`]
  }
  const furtherReasons = rejection.more ?? []
  const reasons = [rejection, ...furtherReasons].map(({ message, path }) => ({
    message,
    span: path ? findSpan(path) : null,
  }))
  const sortedReasons = reasons.toSorted((a, b) => getSortLine(a.span) - getSortLine(b.span))
  return sortedReasons.map(({ message, span }) => {
    if (!span) return `${fileName}: ${message}`
    return `${span.file ?? fileName}:${span.startLine}:${span.startColumn}: ${message}`
  })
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
