import { t } from '../../../i18n/index.ts'
import { isBlankLine, isKeyLine, type PasteRepairResult, repairMatchingLines } from './paste-repair.ts'

// Repair steps for text that was copied from a terminal. Each returns the repaired lines with a message, or
// null if there is nothing to repair.

/**
 * Prompts of common shells, from `$ ` to `[root@node ~]# ` and `PS C:\> `. A single `#` begins a comment,
 * which is harmless.
 */
const prompt =
  /^(?:\([\w.-]+\) )?(?:[$%❯➜λ](?=\s|$)|[\w.-]+@[\w.-]+(?:[: ][^$#%>]{0,200})?[$#%>](?=\s|$)|\[[\w.-]+@[\w.-]+[^\]]{0,200}\][$#%]|PS [A-Za-z/~][^>]{0,200}>|[A-Z]:\\[^>]{0,200}>|(?:ba|z|k)?sh-[\d.]+[$#]|[~/][\w./~-]{0,200} ?[$#%❯](?=\s|$))[ \t]*/

export const startsWithPrompt = (line: string): boolean => prompt.test(line)

/** Programs that print a file or the values of a release. */
const printingCommand =
  /^(?:sudo )?(?:cat|less|more|bat|batcat|head|tail|nl|type|Get-Content|gc|vim?|nano|yq|sed|awk|grep|curl|wget|ssh|docker|kubectl|k|oc|helm|helmfile|git|argocd|flux|vcluster)[ \t]+[^\s:]/

const isInstallCommand = (line: string): boolean =>
  /\bhelm[ \t]/.test(line)
    ? /\b(?:install|upgrade|template)\b/.test(line)
    : /\bvcluster[ \t]+create\b/.test(line)
/** Matches `<<EOF`, or the `@'` of PowerShell. */
const hereDocumentStart = /<<-?[ \t]*\\?["']?\w|@["'][ \t]*$/

/**
 * Removes the command line above copied output. Commands that contain values themselves are kept, and only
 * lose their prompt.
 */
export function removeTerminalCommands(lines: readonly string[]): PasteRepairResult | null {
  const firstIndex = lines.findIndex((line) => !isBlankLine(line) && !line.startsWith('#'))
  // The first line may be a command whose prompt was not copied.
  const isCommand = lines.map(
    (line, index) =>
      prompt.test(line) ||
      (index === firstIndex && printingCommand.test(line) && !isKeyLine(line) && !/:[ \t]/.test(line)),
  )
  if (!isCommand.includes(true)) return null
  // A backslash, or a backtick in PowerShell, continues a command.
  for (const [index, line] of lines.entries())
    if (isCommand[index] && /[\\`]$/.test(line) && index + 1 < lines.length) isCommand[index + 1] = true
  const areCommandsNeeded = lines.some((line) => isInstallCommand(line) || hereDocumentStart.test(line))
  // If the commands matter, or there are no settings beside them, only prompts other than `$` are removed.
  // Null keeps a line.
  if (areCommandsNeeded || !lines.some((line, index) => !isCommand[index] && isKeyLine(line)))
    return repairMatchingLines(
      lines,
      () => t`The prompts of a terminal are not part of the commands.`,
      (line) => (line.startsWith('$') || !prompt.test(line) ? null : line.replace(prompt, '')),
    )
  return repairMatchingLines(
    lines,
    () => t`A command line was copied from the terminal with its output. It is not part of the file.`,
    (_, index) => (isCommand[index] ? '' : null),
  )
}

/** What `less`, `more` and `vi` show below the text. */
const pagerStatusLine =
  /^(?:(?:[^:]* )?\(END\)|-- ?More ?--(?:[ (].*)?|\.{3}skipping.*|-- INSERT --|:(?:q|wq|x)?!?|"[^"]+" (?:\[[^\]]*\] )?\d+L, \d+[BC].*)[ \t]*$/i

/** Removes the status line of a pager, and the `~` that stand for lines after the end. */
export function removePagerLines(lines: readonly string[]): PasteRepairResult | null {
  if (!lines.some(isKeyLine)) return null
  return repairMatchingLines(
    lines,
    () => t`The last line of a pager, such as (END) or --More--, is not part of the file.`,
    (line) => (pagerStatusLine.test(line) || /^~[ \t]*$/.test(line) ? '' : null),
  )
}

// eslint-disable-next-line no-control-regex -- the start of an escape sequence
const colourCodes = /\u001b\[[\d;?]*[A-Za-z]/g

export const removeColourCodes = (lines: readonly string[]): PasteRepairResult | null =>
  repairMatchingLines(
    lines,
    () => t`The colour codes of a terminal are not part of the file.`,
    (line) => (line.includes('\u001b') ? line.replaceAll(colourCodes, '') : null),
  )
