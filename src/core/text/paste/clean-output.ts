import { removeInvisibleCharacters } from './characters.ts'
import { removeCodeFence } from './code-block.ts'
import { removeLineNumbers } from './line-numbers.ts'
import type { PasteRepair } from './paste-repair.ts'
import { removeColourCodes } from './terminal.ts'

// Cleans the pasted output of a program, such as Helm or kubectl, of what was added on its way through
// terminals, mails and web pages.

const steps: readonly PasteRepair[] = [
  removeColourCodes,
  removeInvisibleCharacters,
  removeCodeFence,
  // A single line may begin with a time, so short texts are skipped. The callback accepts any content after
  // the numbers.
  (lines) => (lines.length > 2 ? removeLineNumbers(lines, () => true) : null),
]

const entities: Readonly<Record<string, string>> = { quot: '"', '#34': '"', '#39': "'", lt: '<', gt: '>' }

/**
 * Removes the quote marks of a mail from a line, and restores the plain spaces, quotes and characters that
 * the program printed.
 */
export const normalizeOutputLine = (line: string): string =>
  line
    .replace(/^[ \t]{0,9}(?:[>│┃] ?)+/, '')
    .replaceAll(/[\u00a0\u2000-\u200a\u202f\u205f\u3000]/g, ' ')
    .replaceAll(/[“”„‟″]/g, '"')
    .replaceAll(/[‘’‚‛′]/g, "'")
    .replaceAll(/&(quot|#34|#39|lt|gt);/g, (match, name: string) => entities[name] ?? match)
    // Quotes that a log has escaped: `\"`.
    .replaceAll(/\\{1,9}(?=")/g, '')

/**
 * Returns the lines of a text without colours, invisible characters, line numbers and code fences. Each line
 * keeps its number.
 */
export function removePasteMarks(text: string): readonly string[] {
  let lines: readonly string[] = text.replace(/^\ufeff/, '').split(/\r\n?|\n/)
  for (const step of steps) {
    const outcome = step(lines)
    if (outcome && 'lines' in outcome) lines = outcome.lines
  }
  return lines
}

/**
 * Returns the cleaned lines of an output. Each line keeps its number. Unlike in `cleanPaste`, the text is not
 * YAML, so commands and indentation are kept.
 */
export const cleanPastedOutput = (text: string): readonly string[] =>
  removePasteMarks(text).map((line) => (line === '' ? line : normalizeOutputLine(line)))
