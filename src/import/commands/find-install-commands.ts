import { parseInstallCommand } from './command.ts'
import { extractInlineCode } from '../shell/command-lines.ts'
import type { FoundCommand } from './command-release.ts'
import { createChartDownloadLookup } from './downloaded-charts.ts'
import type { FileWrite } from '../shell/inline-files.ts'
import { detectOtherLanguage } from '../notes/other-language.ts'
import { findShellCommands, type ShellCommand } from '../shell/shell.ts'
import { expandShellVariables, type ShellVariableLookup } from '../shell/shell-words.ts'
import type { ChartTest } from '../vcluster-chart-name.ts'

// Finds the commands that install vCluster in the text of a script or guide.

/** A script or a guide. */
export interface SearchedScript {
  readonly text: string
  /** Whether the text is YAML, such as a workflow. */
  readonly isYaml: boolean
  /** Returns the shell variables that are set at a line. */
  readonly getLineVariables: (lineIndex: number) => ShellVariableLookup
  /**
   * The files whose content is written in the text itself: here-documents, strings of `echo`, and code
   * blocks.
   */
  readonly inlineFiles: readonly FileWrite[]
  /** Whether one of the inline files contains values for vCluster. */
  readonly showsValues: boolean
  readonly installsVcluster?: ChartTest | undefined
}

interface CommandSearchResult {
  readonly commands: readonly FoundCommand[]
  /** Whether the commands only appear between backticks in sentences, where a shell would not run them. */
  readonly areCommandsOnlyQuoted: boolean
}

/**
 * Finds the install commands. If a guide has no command on a line of its own, finds the commands between
 * backticks in its sentences.
 */
export function findInstallCommands(script: SearchedScript): CommandSearchResult {
  const { text, isYaml, inlineFiles, getLineVariables } = script
  const cliVersion = findDownloadedCliVersion(script)

  // In a guide, `# helm install …` can be a command after the prompt of the root user. In YAML or program
  // code, such a line is always a comment.
  const isHashAlwaysComment = isYaml || detectOtherLanguage(text) !== null
  const shellCommands = findShellCommands(text, getLineVariables, { isHashAlwaysComment })
  const commands = pickInstallCommands(shellCommands, script, cliVersion)
  // A Markdown guide can happen to be valid YAML, so YAML that contains a code block may be a guide too.
  const mayBeGuide = !isYaml || inlineFiles.some((inlineFile) => inlineFile.isCodeBlock)
  if (commands.length > 0 || !mayBeGuide) return { commands, areCommandsOnlyQuoted: false }
  return { commands: findCommandsInBackticks(script, cliVersion), areCommandsOnlyQuoted: true }
}

/** Matches the address from which a script downloads the vcluster CLI. The tag is `v0.36.1` or a variable. */
const cliDownloadPattern = /loft-sh\/vcluster\/releases\/download\/(?<tag>[^/\n]+)\//
const versionTagPattern = /^v\d/

/**
 * Returns the version of the vcluster CLI that a script downloads, or null if there is none or more than one.
 */
function findDownloadedCliVersion({ text, getLineVariables }: SearchedScript): string | null {
  const tags = new Set<string>()
  for (const [lineIndex, line] of text.split('\n').entries()) {
    const writtenTag = cliDownloadPattern.exec(line)?.groups?.['tag']
    if (writtenTag !== undefined) tags.add(expandShellVariables(writtenTag, getLineVariables(lineIndex)))
  }
  const [tag = ''] = tags
  return tags.size === 1 && versionTagPattern.test(tag) ? tag.slice('v'.length) : null
}

/**
 * Parses the shell commands that install vCluster. Skips lines that the script only prints, such as its help.
 */
function pickInstallCommands(
  shellCommands: readonly ShellCommand[],
  { text, getLineVariables, inlineFiles, installsVcluster }: SearchedScript,
  cliVersion: string | null,
): readonly FoundCommand[] {
  const printedLineIndexes = collectLineIndexes(inlineFiles.filter((inlineFile) => inlineFile.isOnlyPrinted))
  const findChartDownload = createChartDownloadLookup(text, getLineVariables)
  const commands: FoundCommand[] = []
  for (const shellCommand of shellCommands) {
    if (printedLineIndexes.has(shellCommand.firstLineIndex)) continue
    const words = shellCommand.words.map(
      (word) => findChartDownload(word, shellCommand.firstLineIndex) ?? word,
    )
    const installCommand = parseInstallCommand({ ...shellCommand, words }, cliVersion, installsVcluster)
    if (installCommand) commands.push({ ...shellCommand, ...installCommand })
  }
  return commands
}

/** Returns the indexes of the script's lines that the inline files cover. */
function collectLineIndexes(inlineFiles: readonly FileWrite[]): ReadonlySet<number> {
  const lineIndexes = new Set<number>()
  for (const inlineFile of inlineFiles) {
    // The text ends with a line break, so the last piece of the split is not a line.
    const lineCount = inlineFile.text.split('\n').length - 1
    for (let offset = 0; offset < lineCount; offset++) lineIndexes.add(inlineFile.firstLineIndex + offset)
  }
  return lineIndexes
}

/** Finds the install commands in sentences such as "Then run `helm install …`". */
function findCommandsInBackticks(script: SearchedScript, cliVersion: string | null): readonly FoundCommand[] {
  // The extracted code keeps its line numbers.
  const code = extractInlineCode(script.text)
  const shellCommands = findShellCommands(code, script.getLineVariables, { isHashAlwaysComment: true })
  const commands = pickInstallCommands(shellCommands, script, cliVersion)
  // If the guide shows values, we assume that the real install command has a values file.
  return script.showsValues ? commands.filter((command) => command.valuesFileNames.length > 0) : commands
}
