import type { OffsetRange } from '../../text/values/positions.ts'
import { findSecretsInDocument } from './in-text.ts'
import { type SecretSpan, findSecretsInJoinedParts, shiftSpans } from './spans.ts'

// Finds the secrets in a text that may contain diffs or Markdown quotes, such as a bug report. A "block" is a
// diff or a quote. Each of its lines starts with a mark: `+`, `-`, a space or `>`. The marks hide the
// structure of the YAML, so a block is searched without its marks.
//
// A block is often only a guess, because the lines of plain YAML can start with a space or `-` too. A guessed
// block is therefore searched a second time, with its marks, as part of the plain text around it.

interface MarkedLine {
  readonly mark: string
  /** The range of the line in the whole text, without the mark. */
  readonly content: OffsetRange
}

interface Block extends OffsetRange {
  readonly lines: readonly MarkedLine[]
  /** False for a quote. */
  readonly isDiff: boolean
  /** False if the block is only a guess. */
  readonly isCertain: boolean
}

export function findSecretsInAnyText(text: string): readonly SecretSpan[] {
  const blocks = findBlocks(text)
  const secretsInBlocks = blocks.flatMap(({ isDiff, lines }) =>
    isDiff ? searchBothDiffSides(text, lines) : searchLines(text, lines),
  )
  // The plain text is everything but the certain blocks, so it includes the guessed blocks.
  const certainBlocks = blocks.filter(({ isCertain }) => isCertain)
  const plainTextRanges = listRangesOutsideBlocks(text, certainBlocks)
  const secretsInPlainText = plainTextRanges.flatMap((range) => searchRange(text, range))
  return [...secretsInBlocks, ...secretsInPlainText]
}

/**
 * Matches consecutive lines that start with a space, `+` or `-`, except the file names (`+++ b`, `--- a`).
 */
const diffLinesPattern = /(?:^(?!\+\+\+ |--- )[ +-].*(?:\r?\n|$)){1,5000}/
/** Matches consecutive lines that start with `>`. */
const quoteLinesPattern = /(?:^>.*(?:\r?\n|$)){1,5000}/
/** A block has at most 5000 lines, which bounds the work for one match. Further lines form the next block. */
const markedLinesPattern = new RegExp(`${diffLinesPattern.source}|${quoteLinesPattern.source}`, 'gm')
const addedLinePattern = /^\+/m

/**
 * Finds the blocks. A run of marked lines is a block if it has one of these signs, which plain YAML lacks:
 * - A diff header stands above the lines.
 * - A line starts with `+`.
 * - The lines start with `>`.
 *
 * A block is certain only if the line above it says that a diff follows.
 */
function findBlocks(text: string): readonly Block[] {
  const blocks: Block[] = []
  for (const match of text.matchAll(markedLinesPattern)) {
    const [blockText] = match
    const start = match.index
    const lineAbove = classifyLineAbove(text, start)
    const isDiff = lineAbove === 'diff-header' || addedLinePattern.test(blockText)
    const isQuote = blockText.startsWith('>')
    if (!isDiff && !isQuote) continue
    blocks.push({
      start,
      end: start + blockText.length,
      lines: splitMarkedLines(blockText, start),
      isDiff,
      isCertain: lineAbove === 'diff-header' || lineAbove === 'mentions-diff',
    })
  }
  return blocks
}

/** The line above a block is looked for in this many characters before the block. */
const maxLineAboveLength = 200
/** Matches a last line that is a hunk header (`@@ -1 +1 @@`), or a code fence for the language `diff`. */
const diffHeaderPattern = /(?:^|\n)(?:@@.*|`+diff)\r?\n$/
/** Matches a last line that merely contains `@@` or ends in `diff`, such as the command `$ git diff`. */
const diffMentionPattern = /(?:@@.*|diff)\r?\n$/

function classifyLineAbove(text: string, blockStart: number): 'diff-header' | 'mentions-diff' | 'other' {
  const textBefore = text.slice(Math.max(0, blockStart - maxLineAboveLength), blockStart)
  if (diffHeaderPattern.test(textBefore)) return 'diff-header'
  if (diffMentionPattern.test(textBefore)) return 'mentions-diff'
  return 'other'
}

const linePattern = /.+(?:\r?\n|$)/gm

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

/** Returns the ranges before, between and after the blocks. */
function listRangesOutsideBlocks(text: string, blocks: readonly Block[]): readonly OffsetRange[] {
  const ranges: OffsetRange[] = []
  let start = 0
  for (const block of blocks) {
    ranges.push({ start, end: block.start })
    start = block.end
  }
  return [...ranges, { start, end: text.length }]
}

function searchRange(text: string, { start, end }: OffsetRange): readonly SecretSpan[] {
  return shiftSpans(findSecretsInDocument(text.slice(start, end)), start)
}
