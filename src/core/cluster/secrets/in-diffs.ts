import type { OffsetRange } from '../../text/values/positions.ts'
import { findSecretsInDocument } from './in-text.ts'
import { type SecretSpan, findSecretsInJoinedParts, shiftSpans } from './spans.ts'

// Finds the secrets in a text that may contain diffs or Markdown quotes, such as a bug report. The `+`, `-`
// or `>` before their lines hides the structure of the YAML, so these lines are also searched without that
// mark.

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

/** Matches a last line that is a hunk header (`@@ -1 +1 @@`) or a code fence for the language `diff`. */
const strictDiffHeaderPattern = /(?:^|\n)(?:@@.*|`+diff)\r?\n$/
/**
 * Matches a last line that contains `@@` or ends in `diff`. Besides the strict headers, that includes
 * `$ git diff`.
 */
const looseDiffHeaderPattern = /(?:@@.*|diff)\r?\n$/
/** How many characters before a block are tested against these two patterns. */
const maxHeaderLength = 200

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
    // Indented YAML and YAML lists also start with a space or `-`. So a block counts as a diff only with
    // clear evidence: an added line, or a strict header.
    const isDiff = addedLinePattern.test(block) || strictDiffHeaderPattern.test(textBefore)
    const isQuote = block.startsWith('>')
    if (!isDiff && !isQuote) continue
    const lines = splitMarkedLines(block, blockStart)
    spanLists.push(isDiff ? searchBothDiffSides(text, lines) : searchLines(text, lines))

    // A block without even a loose header may still be plain YAML, so it also remains part of the surrounding
    // text. A block with a header is cut out: we search the text up to the block, and resume after the block.
    const hasLooseHeader = looseDiffHeaderPattern.test(textBefore)
    if (hasLooseHeader) {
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
