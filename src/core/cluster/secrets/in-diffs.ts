import type { OffsetRange } from '../../text/values/positions.ts'
import { findSecretsInDocument } from './in-text.ts'
import { type SecretSpan, findSecretsInJoinedParts, shiftSpans } from './spans.ts'

// Finds the secrets in a text that may contain diffs or Markdown quotes, such as a bug report. A "block" is a
// diff or a quote. Each of its lines starts with a mark: `+`, `-`, a space or `>`. The marks hide the
// structure of the YAML, so a block is searched without its marks.

interface MarkedLine {
  readonly mark: string
  /** The range of the line in the whole text, without the mark. */
  readonly content: OffsetRange
}

interface Block extends OffsetRange {
  readonly lines: readonly MarkedLine[]
  /** False for a quote. */
  readonly isDiff: boolean
  /**
   * Whether the marks may really be part of plain YAML, whose lines can start with a space or `-` too. We
   * rule that out only if the line above the block mentions a diff.
   */
  readonly mayBePlainText: boolean
}

/**
 * Searches each block without its marks, and the plain text around the blocks as it is. A block that may be
 * plain text is searched in both ways.
 */
export function findSecretsInAnyText(text: string): readonly SecretSpan[] {
  const spanLists: (readonly SecretSpan[])[] = []
  let plainTextStart = 0
  for (const block of findBlocks(text)) {
    spanLists.push(block.isDiff ? searchBothDiffSides(text, block.lines) : searchLines(text, block.lines))
    const interruptsPlainText = !block.mayBePlainText
    if (interruptsPlainText) {
      // Search the plain text up to the block. The next piece of plain text starts after the block.
      spanLists.push(searchRange(text, { start: plainTextStart, end: block.start }))
      plainTextStart = block.end
    }
  }
  const lastPlainText = { start: plainTextStart, end: text.length }
  spanLists.push(searchRange(text, lastPlainText))
  return spanLists.flat()
}

/**
 * Matches consecutive lines that start with a space, `+` or `-`, except the file names (`+++ b`, `--- a`).
 */
const diffLinesPattern = /(?:^(?!\+\+\+ |--- )[ +-].*(?:\r?\n|$)){1,5000}/
/** Matches consecutive lines that start with `>`. */
const quoteLinesPattern = /(?:^>.*(?:\r?\n|$)){1,5000}/
/** A block has at most 5000 lines, which bounds the work for one match. Further lines form the next block. */
const markedLinesPattern = new RegExp(`${diffLinesPattern.source}|${quoteLinesPattern.source}`, 'gm')

/** The line above a block is looked for in this many characters before the block. */
const maxLineAboveLength = 200

function findBlocks(text: string): readonly Block[] {
  const blocks: Block[] = []
  for (const match of text.matchAll(markedLinesPattern)) {
    const [blockText] = match
    const start = match.index
    const textBefore = text.slice(Math.max(0, start - maxLineAboveLength), start)
    const isDiff = looksLikeDiff(blockText, textBefore)
    const isQuote = blockText.startsWith('>')
    if (!isDiff && !isQuote) continue
    blocks.push({
      start,
      end: start + blockText.length,
      lines: splitMarkedLines(blockText, start),
      isDiff,
      mayBePlainText: !doesLastLineMentionDiff(textBefore),
    })
  }
  return blocks
}

const addedLinePattern = /^\+/m
/**
 * Matches a text whose last line is a hunk header (`@@ -1 +1 @@`), or a code fence for the language `diff`.
 */
const diffHeaderPattern = /(?:^|\n)(?:@@.*|`+diff)\r?\n$/

/**
 * Checks whether marked lines have a sign of a diff that indented YAML lacks: an added line, or a diff
 * header.
 */
function looksLikeDiff(blockText: string, textBefore: string): boolean {
  return addedLinePattern.test(blockText) || diffHeaderPattern.test(textBefore)
}

const diffMentionPattern = /(?:@@.*|diff)\r?\n$/

/**
 * Checks whether the last line of a text contains `@@` or ends in `diff`. This accepts more than a diff
 * header, such as the command `$ git diff`. Such a line is too weak to make the lines below it a diff, but it
 * confirms lines that already look like one.
 */
function doesLastLineMentionDiff(text: string): boolean {
  return diffMentionPattern.test(text)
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

function searchRange(text: string, { start, end }: OffsetRange): readonly SecretSpan[] {
  return shiftSpans(findSecretsInDocument(text.slice(start, end)), start)
}
