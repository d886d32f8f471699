import { structuredPatch, type StructuredPatchHunk } from 'diff'

// Computes the changed lines of a file as the hunks of a unified diff, in a limited time even for large
// files.

/** A run of changed lines with those around them. Each line begins with `+`, `-` or a space. */
export type Hunk = Readonly<StructuredPatchHunk>

/**
 * Finding the shortest diff takes quadratic time. Beyond this many edits, `createSingleHunk` is used instead.
 */
const maxEdits = 1000

/** Computes the changed lines of a file, each run with some unchanged lines above and below it. */
export function computeHunks(before: string, after: string, contextLineCount = 3): readonly Hunk[] {
  const options = { context: contextLineCount, maxEditLength: maxEdits }
  // The empty texts are the names and headers of the files, which are not needed.
  const patch = structuredPatch('', '', before, after, '', '', options)
  return patch?.hunks ?? [createSingleHunk(before, after, contextLineCount)]
}

/**
 * Creates one hunk that replaces everything from the first changed line to the last. The hunk also has the
 * unchanged lines around the change, because `git apply` rejects it without them.
 */
function createSingleHunk(before: string, after: string, contextLineCount: number): Hunk {
  const linesBefore = splitLines(before)
  const linesAfter = splitLines(after)
  const { prefixLength, suffixLength } = countCommonLines(linesBefore, linesAfter)
  const removedLines = linesBefore.slice(prefixLength, linesBefore.length - suffixLength)
  const addedLines = linesAfter.slice(prefixLength, linesAfter.length - suffixLength)
  const contextAbove = linesBefore.slice(Math.max(0, prefixLength - contextLineCount), prefixLength)
  const contextBelow = linesBefore.slice(linesBefore.length - suffixLength).slice(0, contextLineCount)
  const firstLineNumber = prefixLength - contextAbove.length + 1
  const unchangedLineCount = contextAbove.length + contextBelow.length
  return {
    oldStart: firstLineNumber,
    oldLines: removedLines.length + unchangedLineCount,
    newStart: firstLineNumber,
    newLines: addedLines.length + unchangedLineCount,
    lines: [
      ...toDiffLines(' ', contextAbove),
      ...toDiffLines('-', removedLines),
      ...toDiffLines('+', addedLines),
      ...toDiffLines(' ', contextBelow),
    ],
  }
}

/** Counts the equal lines at the start and at the end of two files. No line counts for both. */
function countCommonLines(first: readonly string[], second: readonly string[]) {
  const maxLength = Math.min(first.length, second.length)
  let prefixLength = 0
  while (prefixLength < maxLength && first[prefixLength] === second[prefixLength]) {
    prefixLength++
  }
  let suffixLength = 0
  while (
    prefixLength + suffixLength < maxLength &&
    first.at(-1 - suffixLength) === second.at(-1 - suffixLength)
  ) {
    suffixLength++
  }
  return { prefixLength, suffixLength }
}

/** Splits a text into lines, each with its line break. */
function splitLines(text: string): readonly string[] {
  return text.match(/[^\n]*\n|[^\n]+/g) ?? []
}

/** Puts the sign before each line and removes its line break. A missing line break is marked as in Git. */
function toDiffLines(sign: '+' | '-' | ' ', lines: readonly string[]): string[] {
  return lines.flatMap((line) =>
    line.endsWith('\n') ? [sign + line.slice(0, -1)] : [sign + line, '\\ No newline at end of file'],
  )
}
