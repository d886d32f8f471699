import { t } from '../../../i18n/index.ts'
import { isBlankLine, isKeyLine, type PasteRepairResult, repairEachLine } from './paste-repair.ts'

// Repairs text that was copied from a terminal, with its prompts, commands, pager lines or colour codes. Each
// repair returns the new lines with a message, or null if there is nothing to repair.

const joinAlternatives = (patterns: readonly RegExp[]): string =>
  patterns.map(({ source }) => source).join('|')

/** The prompts of common shells. A single `#` is left out, because it begins a comment, which is harmless. */
const promptForms = [
  /[$%❯➜λ](?=\s|$)/, // $
  /[\w.-]+@[\w.-]+(?:[: ][^$#%>]{0,200})?[$#%>](?=\s|$)/, // ann@laptop:~/charts$
  /\[[\w.-]+@[\w.-]+[^\]]{0,200}\][$#%]/, // [root@node ~]#
  /PS [A-Za-z/~][^>]{0,200}>/, // PS C:\>
  /[A-Z]:\\[^>]{0,200}>/, // C:\Users>
  /(?:ba|z|k)?sh-[\d.]+[$#]/, // bash-5.2$
  /[~/][\w./~-]{0,200} ?[$#%❯](?=\s|$)/, // ~/charts $
]
/** Matches the name of an environment before a prompt: `(venv) `. */
const environmentNamePattern = /\([\w.-]+\) /
const promptPattern = new RegExp(
  String.raw`^(?:${environmentNamePattern.source})?(?:${joinAlternatives(promptForms)})[ \t]*`,
)

/** What `less`, `more` and `vi` show below the text. */
const pagerStatusForms = [
  /(?:[^:]* )?\(END\)/, // values.yaml (END)
  /-- ?More ?--(?:[ (].*)?/, // --More--(40%)
  /\.{3}skipping.*/, // ...skipping...
  /-- INSERT --/,
  /:(?:q|wq|x)?!?/, // :wq
  /"[^"]+" (?:\[[^\]]*\] )?\d+L, \d+[BC].*/, // "values.yaml" [readonly] 12L, 240B
]
const pagerStatusPattern = new RegExp(String.raw`^(?:${joinAlternatives(pagerStatusForms)})[ \t]*$`, 'i')
/** Matches the `~` that a pager shows on each line after the end of the text. */
const pagerFillerPattern = /^~[ \t]*$/

/** Matches `<<EOF`, or the `@'` of PowerShell. */
const hereDocumentPattern = /<<-?[ \t]*\\?["']?\w|@["'][ \t]*$/

/**
 * Empties the command lines around copied output. But the commands themselves may be what the user wants to
 * import: they may contain values, or the output may have no settings. The commands then only lose their
 * prompt.
 */
export function removeTerminalCommands(lines: readonly string[]): PasteRepairResult | null {
  const commandIndexes = findCommandLineIndexes(lines)
  if (commandIndexes.size === 0) return null
  const hasValuesInCommands = lines.some((line) => isInstallCommand(line) || hereDocumentPattern.test(line))
  const hasSettingsInOutput = lines.some((line, index) => !commandIndexes.has(index) && isKeyLine(line))
  if (hasValuesInCommands || !hasSettingsInOutput) return removePrompts(lines)
  return repairEachLine(
    lines,
    () => t`A command line was copied from the terminal with its output. It is not part of the file.`,
    (line, index) => (commandIndexes.has(index) ? '' : line),
  )
}

/** Matches a final backslash, or the backtick of PowerShell, which continues a command on the next line. */
const lineContinuationPattern = /[\\`]$/

/**
 * Finds the lines with a prompt and their continuation lines. The first line may also be a command whose
 * prompt was not copied.
 */
function findCommandLineIndexes(lines: readonly string[]): ReadonlySet<number> {
  const firstContentIndex = lines.findIndex((line) => !isBlankLine(line) && !line.startsWith('#'))
  const commandIndexes = new Set<number>()
  for (const [index, line] of lines.entries()) {
    const startsCommand = startsWithPrompt(line) || (index === firstContentIndex && isPrintingCommand(line))
    const continuesCommand =
      commandIndexes.has(index - 1) && lineContinuationPattern.test(lines[index - 1] ?? '')
    if (startsCommand || continuesCommand) commandIndexes.add(index)
  }
  return commandIndexes
}

export function startsWithPrompt(line: string): boolean {
  return promptPattern.test(line)
}

export function stripPrompt(line: string): string {
  return line.replace(promptPattern, '')
}

/** Matches the call of a program that prints a file or the values of a release, such as `cat values.yaml`. */
const printingCommandPattern =
  /^(?:sudo )?(?:cat|less|more|bat|batcat|head|tail|nl|type|Get-Content|gc|vim?|nano|yq|sed|awk|grep|curl|wget|ssh|docker|kubectl|k|oc|helm|helmfile|git|argocd|flux|vcluster)[ \t]+[^\s:]/
const colonAndSpacePattern = /:[ \t]/

function isPrintingCommand(line: string): boolean {
  const looksLikeYaml = isKeyLine(line) || colonAndSpacePattern.test(line)
  return printingCommandPattern.test(line) && !looksLikeYaml
}

const helmCallPattern = /\bhelm[ \t]/
const helmInstallVerbPattern = /\b(?:install|upgrade|template)\b/
const vclusterCreatePattern = /\bvcluster[ \t]+create\b/

function isInstallCommand(line: string): boolean {
  return helmCallPattern.test(line) ? helmInstallVerbPattern.test(line) : vclusterCreatePattern.test(line)
}

/** Removes all prompts but a plain `$`, which the import of shell commands skips by itself. */
function removePrompts(lines: readonly string[]): PasteRepairResult | null {
  return repairEachLine(
    lines,
    () => t`The prompts of a terminal are not part of the commands.`,
    (line) => (line.startsWith('$') ? line : stripPrompt(line)),
  )
}

/** Empties the lines that a pager adds below a text with settings. */
export function removePagerLines(lines: readonly string[]): PasteRepairResult | null {
  if (!lines.some(isKeyLine)) return null
  return repairEachLine(
    lines,
    () => t`The last line of a pager, such as (END) or --More--, is not part of the file.`,
    (line) => (pagerStatusPattern.test(line) || pagerFillerPattern.test(line) ? '' : line),
  )
}

const escapeCharacter = '\u001b'
// eslint-disable-next-line no-control-regex -- the start of an escape sequence
const colourCodePattern = /\u001b\[[\d;?]*[A-Za-z]/g

export function removeColourCodes(lines: readonly string[]): PasteRepairResult | null {
  return repairEachLine(
    lines,
    () => t`The colour codes of a terminal are not part of the file.`,
    (line) => (line.includes(escapeCharacter) ? line.replaceAll(colourCodePattern, '') : line),
  )
}
