import type { Hover } from '../core/checks/language/index.ts'

// Converts texts for the editor: hover help to Markdown, line endings in both directions, and changes to
// minimal edits.

/** Matches each character that can have a meaning in Markdown, such as `*` or `[`. */
const markdownSyntaxPattern = /[\\`*_{}[\]()#+\-.!|<>~&:]/g

/** The editor would display a byte order mark (BOM) as a character. */
const byteOrderMark = '\ufeff'

/** Also matches the damaged form CR CR LF. The lookbehind keeps the search linear. */
const crlfPattern = /(?<!\r)\r+\n/g

/** In Markdown, two spaces at the end of a line force a line break. */
const markdownLineBreak = '  \n'

/** Formats hover help as Markdown. Its first line is the path of the setting, which becomes a bold title. */
export function formatHoverMarkdown(hover: Hover): string {
  const [title = '', ...bodyLines] = hover.lines.map(escapeMarkdown)
  return `**${title}**\n\n${bodyLines.join(markdownLineBreak)}`
}

function escapeMarkdown(text: string): string {
  return text.replaceAll(markdownSyntaxPattern, String.raw`\$&`)
}

/** Returns a text as the editor holds it: with LF line endings and without a byte order mark. */
export function stripBomAndCrlf(text: string): string {
  const textWithoutMark = text.startsWith(byteOrderMark) ? text.slice(byteOrderMark.length) : text
  return textWithoutMark.replaceAll(crlfPattern, '\n').replaceAll('\r', '\n')
}

/**
 * Restores the line endings and byte order mark of the original text. Only the edited part is replaced,
 * because a file may mix line endings.
 */
export function restoreFileFormat(editorText: string, originalText: string): string {
  const edit = findMinimalEdit(stripBomAndCrlf(originalText), editorText)
  if (!edit) return originalText
  const lineEnd = /\r?\n/.exec(originalText)?.[0] ?? '\n'
  return (
    originalText.slice(0, findOriginalOffset(originalText, edit.start)) +
    edit.text.replaceAll('\n', lineEnd) +
    originalText.slice(findOriginalOffset(originalText, edit.end))
  )
}

function findOriginalOffset(originalText: string, editorOffset: number): number {
  let offset = editorOffset + (originalText.startsWith(byteOrderMark) ? byteOrderMark.length : 0)
  for (const { index, 0: lineEnd } of originalText.matchAll(crlfPattern)) {
    if (index >= offset) break
    offset += lineEnd.length - 1
  }
  return offset
}

/** Replaces the text between the offsets `start` and `end`. */
interface TextEdit {
  readonly start: number
  readonly end: number
  readonly text: string
}

/**
 * Finds the smallest edit that converts one text into another, by skipping their common start and end.
 * Returns null if they are equal.
 */
export function findMinimalEdit(before: string, after: string): TextEdit | null {
  if (before === after) return null
  const shorterLength = Math.min(before.length, after.length)
  let start = 0
  while (start < shorterLength && before[start] === after[start]) start++
  const maxSuffixLength = shorterLength - start
  let suffixLength = 0
  while (
    suffixLength < maxSuffixLength &&
    before.charCodeAt(before.length - 1 - suffixLength) === after.charCodeAt(after.length - 1 - suffixLength)
  ) {
    suffixLength++
  }
  return { start, end: before.length - suffixLength, text: after.slice(start, after.length - suffixLength) }
}
