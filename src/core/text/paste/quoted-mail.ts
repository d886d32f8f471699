import { t } from '../../../i18n/index.ts'
import { isKeyLine, type PasteRepairResult, repairMatchingLines } from './paste-repair.ts'

const quoteMark = /^> ?/

const describeDamage = (): string =>
  t`Each line begins with the mark ">" of quoted text, as in mails. These marks are not part of the file.`

/**
 * Repairs pasted lines that start with `>`, because they were quoted in a mail or an issue, or typed at the
 * `>` prompt of a shell. If there are also unquoted lines, the part with more settings is kept. Returns null
 * if there is nothing to repair.
 */
export function removeMailQuoting(lines: readonly string[]): PasteRepairResult | null {
  const quotedLines = lines.filter((line) => quoteMark.test(line)).map((line) => line.replace(quoteMark, ''))
  if (quotedLines.length === 0) return null
  // The lines of a here-document belong to the command above them. In the callbacks, null keeps a line and
  // `''` empties it.
  if (lines.some((line) => /<<-?[ \t]*\\?["']?\w/.test(line)))
    return repairMatchingLines(lines, describeDamage, (line) =>
      quoteMark.test(line) ? line.replace(quoteMark, '') : null,
    )
  // A further quote mark, the sign of a diff or a line number may hide a setting, so these count too.
  const quotedSettingCount = quotedLines.filter(
    (line) => isKeyLine(line) || /^[>+-]|^ *\d+\b/.test(line),
  ).length
  const unquotedSettingCount = lines.filter((line) => !quoteMark.test(line) && isKeyLine(line)).length
  if (quotedSettingCount === 0 && unquotedSettingCount === 0) return null
  return quotedSettingCount >= unquotedSettingCount
    ? repairMatchingLines(lines, describeDamage, (line) =>
        quoteMark.test(line) ? line.replace(quoteMark, '') : '',
      )
    : repairMatchingLines(
        lines,
        () => t`Quoted text (">") of a mail is not part of the file.`,
        (line) => (quoteMark.test(line) ? '' : null),
      )
}
