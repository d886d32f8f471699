import { t } from '../../../i18n/index.ts'
import { isKeyLine, type PasteRepairResult, repairEachLine } from './paste-repair.ts'

// Repairs pasted lines that start with `>`, because they were quoted in a mail or an issue, or typed at the
// `>` prompt of a shell.

const quoteMarkPattern = /^> ?/
/** Matches `<<EOF` and `<<- 'EOF'`. */
const hereDocumentPattern = /<<-?[ \t]*\\?["']?\w/
/** Matches a line that starts with a further quote mark, the sign of a diff, or a line number. */
const furtherPrefixPattern = /^[>+-]|^ *\d+\b/

/**
 * Removes the quote marks. If there are both quoted and unquoted lines, the part with more settings is kept,
 * and the lines of the other part are emptied. Returns null if there is nothing to repair.
 */
export function removeMailQuoting(lines: readonly string[]): PasteRepairResult | null {
  const quotedLines = lines.filter(isQuoted)
  if (quotedLines.length === 0) return null
  // The lines of a here-document belong to the unquoted command above them, so both parts are kept.
  const hasHereDocument = lines.some((line) => hereDocumentPattern.test(line))
  if (hasHereDocument) return repairEachLine(lines, describeRemovedMarks, stripQuoteMark)

  const quotedSettingCount = quotedLines.map(stripQuoteMark).filter(mayBeSetting).length
  const unquotedSettingCount = lines.filter((line) => !isQuoted(line) && isKeyLine(line)).length
  if (unquotedSettingCount > quotedSettingCount) return keepUnquotedLines(lines)
  return quotedSettingCount > 0 ? keepQuotedLines(lines) : null
}

function keepQuotedLines(lines: readonly string[]): PasteRepairResult | null {
  return repairEachLine(lines, describeRemovedMarks, (line) => (isQuoted(line) ? stripQuoteMark(line) : ''))
}

function keepUnquotedLines(lines: readonly string[]): PasteRepairResult | null {
  return repairEachLine(lines, describeRemovedQuotation, (line) => (isQuoted(line) ? '' : line))
}

/**
 * Checks for a key, or for a line that may turn out to be a key once another repair has removed its prefix.
 */
function mayBeSetting(line: string): boolean {
  return isKeyLine(line) || furtherPrefixPattern.test(line)
}

function isQuoted(line: string): boolean {
  return quoteMarkPattern.test(line)
}

function stripQuoteMark(line: string): string {
  return line.replace(quoteMarkPattern, '')
}

function describeRemovedMarks(): string {
  return t`Each line begins with the mark ">" of quoted text, as in mails. These marks are not part of the file.`
}

function describeRemovedQuotation(): string {
  return t`Quoted text (">") of a mail is not part of the file.`
}
