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
  readonly isDiff: boolean
  /** Whether the line above announces a diff. If it does not, the block may really be plain YAML. */
  readonly isAnnounced: boolean
}

/**
 * Searches each block without its marks, and the text between the announced blocks as it is. A block that is
 * not announced is thus searched in both ways.
 */
export function findSecretsInAnyText(text: string): readonly SecretSpan[] {
  const spanLists: (readonly SecretSpan[])[] = []
  let plainTextStart = 0
  for (const block of findBlocks(text)) {
    spanLists.push(block.isDiff ? searchBothDiffSides(text, block.lines) : searchLines(text, block.lines))
    if (!block.isAnnounced) continue
    spanLists.push(searchRange(text, { start: plainTextStart, end: block.start }))
    plainTextStart = block.end
  }
  spanLists.push(searchRange(text, { start: plainTextStart, end: text.length }))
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
const addedLinePattern = /^\+/m

/** How many characters before a block are searched for the line that announces it. */
const maxAnnouncementLength = 200
/**
 * Matches a text whose last line announces a diff: it contains `@@`, or ends in `diff`, as `$ git diff` does.
 */
const announcementPattern = /(?:@@.*|diff)\r?\n$/
/**
 * Matches a text whose last line is a hunk header (`@@ -1 +1 @@`), or a code fence for the language `diff`.
 */
const hunkHeaderOrFencePattern = /(?:^|\n)(?:@@.*|`+diff)\r?\n$/

function findBlocks(text: string): readonly Block[] {
  const blocks: Block[] = []
  for (const match of text.matchAll(markedLinesPattern)) {
    const [blockText] = match
    const start = match.index
    const textBefore = text.slice(Math.max(0, start - maxAnnouncementLength), start)
    // Lines of plain YAML also start with a space or `-`, so the marks alone do not make a diff.
    const isDiff = addedLinePattern.test(blockText) || hunkHeaderOrFencePattern.test(textBefore)
    const isQuote = blockText.startsWith('>')
    if (!isDiff && !isQuote) continue
    blocks.push({
      start,
      end: start + blockText.length,
      lines: splitMarkedLines(blockText, start),
      isDiff,
      isAnnounced: announcementPattern.test(textBefore),
    })
  }
  return blocks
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
