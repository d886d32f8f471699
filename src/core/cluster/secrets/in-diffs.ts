import type { OffsetRange } from '../../text/values/positions.ts'
import { findSecretsInDocument } from './in-text.ts'
import { type SecretSpan, findSecretsInJoinedParts, shiftSpans } from './spans.ts'

// Finds the secrets in a text that may contain diffs or Markdown quotes, such as a bug report. A "block" is a
// run of lines that each start with a mark: `+`, `-`, a space or `>`. The marks hide the structure of the
// YAML, so two kinds of search are needed:
// - Each diff and each quote is searched without its marks.
// - The text around them is searched as it is.

/**
 * Matches consecutive lines that start with a space, `+` or `-`, except the file names (`+++ b`, `--- a`).
 */
const diffLinesPattern = /(?:^(?!\+\+\+ |--- )[ +-].*(?:\r?\n|$)){1,5000}/
/** Matches consecutive lines that start with `>`. */
const quoteLinesPattern = /(?:^>.*(?:\r?\n|$)){1,5000}/
/** A block has at most 5000 lines, which bounds the work for one match. Further lines form the next block. */
const markedBlockPattern = new RegExp(`${diffLinesPattern.source}|${quoteLinesPattern.source}`, 'gm')
const linePattern = /.+(?:\r?\n|$)/gm
const addedLinePattern = /^\+/m

/** How many characters before a block are searched for a line that announces a diff. */
const maxHeaderLength = 200
/**
 * Matches a text that ends with a hunk header (`@@ -1 +1 @@`), or with a code fence for the language `diff`.
 */
const certainDiffHeaderPattern = /(?:^|\n)(?:@@.*|`+diff)\r?\n$/
/** Matches a text whose last line contains `@@` or ends in `diff`, such as `$ git diff`. */
const possibleDiffHeaderPattern = /(?:@@.*|diff)\r?\n$/

interface MarkedLine {
  readonly mark: string
  /** The range of the line in the whole text, without the mark. */
  readonly content: OffsetRange
}

/** Searches the diffs and quotes without their marks, and the text around them as it is. */
export function findSecretsInAnyText(text: string): readonly SecretSpan[] {
  const spanLists: (readonly SecretSpan[])[] = []
  // The search of the surrounding text has reached this offset.
  let unsearchedStart = 0
  for (const match of text.matchAll(markedBlockPattern)) {
    const [block] = match
    const blockStart = match.index
    const textBefore = text.slice(Math.max(0, blockStart - maxHeaderLength), blockStart)
    // Lines of plain YAML also start with a space or `-`, so a diff needs an added line or a certain header.
    const isDiff = addedLinePattern.test(block) || certainDiffHeaderPattern.test(textBefore)
    const isQuote = block.startsWith('>')
    if (!isDiff && !isQuote) continue
    const lines = splitMarkedLines(block, blockStart)
    spanLists.push(isDiff ? searchBothDiffSides(text, lines) : searchLines(text, lines))

    // Without any header, the block may still be plain YAML. It is then searched a second time, as a part of
    // the text around it. With a header, that search skips the block.
    if (possibleDiffHeaderPattern.test(textBefore)) {
      spanLists.push(searchRange(text, { start: unsearchedStart, end: blockStart }))
      unsearchedStart = blockStart + block.length
    }
  }
  spanLists.push(searchRange(text, { start: unsearchedStart, end: text.length }))
  return spanLists.flat()
}

function splitMarkedLines(block: string, blockStart: number): readonly MarkedLine[] {
  return [...block.matchAll(linePattern)].map((match) => {
    const [line] = match
    const lineStart = blockStart + match.index
    return { mark: line.charAt(0), content: { start: lineStart + 1, end: lineStart + line.length } }
  })
}

function searchBothDiffSides(text: string, lines: readonly MarkedLine[]): readonly SecretSpan[] {
  const oldLines = lines.filter(({ mark }) => mark !== '+')
  const newLines = lines.filter(({ mark }) => mark !== '-')
  return [...searchLines(text, oldLines), ...searchLines(text, newLines)]
}

/** Searches the lines as one document, without their marks. */
function searchLines(text: string, lines: readonly MarkedLine[]): readonly SecretSpan[] {
  const contents = lines.map(({ content }) => content)
  return findSecretsInJoinedParts(text, contents, findSecretsInDocument)
}

function searchRange(text: string, { start, end }: OffsetRange): readonly SecretSpan[] {
  return shiftSpans(findSecretsInDocument(text.slice(start, end)), start)
}
