import { removeInvisibleCharacters } from './characters.ts'
import { removeCodeFence } from './code-block.ts'
import { removeLineNumbers } from './line-numbers.ts'
import type { PasteRepair, PasteRepairResult } from './paste-repair.ts'
import { removeColourCodes } from './terminal.ts'

// Cleans the pasted output of a program, such as Helm or kubectl, of what was added on its way through
// terminals, mails and web pages. `cleanPastedOutput` does this in two stages, which are also exported: the
// first looks at the whole text, and the second at single lines.

const pasteMarkRemovers: readonly PasteRepair[] = [
  removeColourCodes,
  removeInvisibleCharacters,
  removeCodeFence,
  removeOutputLineNumbers,
]

/**
 * Line numbers are not removed from a shorter text, where a leading number may well be content, such as a
 * time.
 */
const minLinesWithNumbers = 3

/** Matches the marks with which mails and chats quote a line, such as `> > `. */
const quoteMarksPattern = /^[ \t]{0,9}(?:[>│┃] ?)+/
const specialSpacePattern = /[\u00a0\u2000-\u200a\u202f\u205f\u3000]/g
const typographicDoubleQuotePattern = /[“”„‟″]/g
const typographicSingleQuotePattern = /[‘’‚‛′]/g
/** Matches the entities in `charactersByHtmlEntity`, such as `&lt;`, and captures their name. */
const htmlEntityPattern = /&(quot|#34|#39|lt|gt);/g
const byteOrderMarkPattern = /^\ufeff/
const lineBreakPattern = /\r\n?|\n/
/** Matches the backslashes with which a log has escaped a quote, as in `\"`. */
const quoteEscapePattern = /\\{1,9}(?=")/g

const charactersByHtmlEntity: Readonly<Record<string, string>> = {
  quot: '"',
  '#34': '"',
  '#39': "'",
  lt: '<',
  gt: '>',
}

/**
 * The first stage: returns the lines of a text without colours, invisible characters, line numbers and code
 * fences. A removed line stays as an empty one, so each line keeps its index.
 */
export function splitLinesWithoutPasteMarks(text: string): readonly string[] {
  let lines: readonly string[] = text.replace(byteOrderMarkPattern, '').split(lineBreakPattern)
  for (const removeMarks of pasteMarkRemovers) {
    const result = removeMarks(lines)
    // A step that finds nothing, or a problem that it cannot repair, leaves the lines as they are.
    if (result && 'lines' in result) lines = result.lines
  }
  return lines
}

/**
 * The second stage: removes the quote marks of a mail from a line, and restores the plain spaces, quotes and
 * characters that the program printed.
 */
export const normalizeOutputLine = (line: string): string =>
  line
    .replace(quoteMarksPattern, '')
    .replaceAll(specialSpacePattern, ' ')
    .replaceAll(typographicDoubleQuotePattern, '"')
    .replaceAll(typographicSingleQuotePattern, "'")
    .replaceAll(htmlEntityPattern, (match, name: string) => charactersByHtmlEntity[name] ?? match)
    .replaceAll(quoteEscapePattern, '')

/**
 * Returns the cleaned lines of an output, each at its original index. Commands and indentation are kept.
 */
export const cleanPastedOutput = (text: string): readonly string[] =>
  // Empty lines are skipped only to save time.
  splitLinesWithoutPasteMarks(text).map((line) => (line === '' ? line : normalizeOutputLine(line)))

function removeOutputLineNumbers(lines: readonly string[]): PasteRepairResult | null {
  return lines.length >= minLinesWithNumbers ? removeLineNumbers(lines, acceptAnyLineContent) : null
}

/** Unlike a YAML file, a program's output can have any text after a line number. */
function acceptAnyLineContent(): boolean {
  return true
}
