import { t } from '../../../i18n/index.ts'
import type { JsonObject } from '../../text/json.ts'
import { parseInstallCommand } from './command.ts'
import { findFileEdits } from './command-files.ts'
import { extractInlineCode } from './command-lines.ts'
import { type FoundCommand, type CommandRelease, buildCommandRelease } from './command-release.ts'
import { detectOtherLanguage } from './other-language.ts'
import { createImportFailure, type ImportFailure } from './result.ts'
import { findShellCommands } from './shell.ts'
import { expandShellVariables, type ShellVariableLookup } from './shell-words.ts'
import type { ValuesFormat } from './values-format.ts'
import { createVariableLookupByLine } from './variables.ts'
import { type InlineFileContent, findInlineFiles } from './inline-files.ts'

// Finds the commands in a script or guide that install vCluster, and works out the values of each command.
//
// Values can come from an "inline file", whose content is written in the text itself. That is a
// here-document, the string of an `echo` command, or a code block in a guide.

interface ScriptOptions {
  /** Whether the text is YAML, such as a workflow. */
  readonly isYaml: boolean
  readonly detectFormat: (inlineFile: InlineFileContent) => ValuesFormat
}

interface Script {
  readonly text: string
  readonly isYaml: boolean
  readonly getLineVariables: (lineIndex: number) => ShellVariableLookup
  readonly inlineFiles: readonly InlineFileContent[]
  /** The inline files that certainly contain values for vCluster. */
  readonly inlineValuesFiles: readonly InlineFileContent[]
  /** The code blocks that a command in a guide may mean when it names a values file. */
  readonly valuesBlocks: readonly InlineFileContent[]
}

interface CommandWithRelease {
  /** The command as it is written. Its own `release` field has only the name and namespace. */
  readonly command: FoundCommand
  /** What the command installs, including the values. */
  readonly release: CommandRelease
}

interface EvaluatedScript extends Pick<Script, 'inlineValuesFiles'> {
  readonly ok: true
  readonly installations: readonly CommandWithRelease[]
  /** Whether the commands only appear between backticks in sentences, where a shell would not run them. */
  readonly areCommandsOnlyQuoted: boolean
}

/** Limits the work, because each command is compared with all inline files. No real script has this many. */
const maxCommands = 1000

/** Returns each command that installs vCluster with its release, in the order of the text. */
export function evaluateInstallCommands(
  text: string,
  options: ScriptOptions,
): EvaluatedScript | ImportFailure {
  const script = scanScript(text, options)
  const { commands: allCommands, areCommandsOnlyQuoted } = findInstallCommands(script)
  const commands = dropRedundantPreviews(allCommands)
  if (commands.length > maxCommands) {
    return createImportFailure(
      'unreadable',
      t`This text has more than ${maxCommands} commands that install vCluster.`,
    )
  }
  const result = buildInstallations(commands, script)
  if (!result.ok) return result
  return {
    ok: true,
    installations: result.installations,
    inlineValuesFiles: script.inlineValuesFiles,
    areCommandsOnlyQuoted,
  }
}

/** Identifies the release of a command as `namespace/name`. An unknown part is empty. */
export function formatReleaseKey({ release }: Pick<FoundCommand, 'release'>): string {
  return `${release.namespace ?? ''}/${release.name ?? ''}`
}

/** Collects the variables and inline files of a text, and recognises the inline files that are values. */
function scanScript(text: string, { isYaml, detectFormat }: ScriptOptions): Script {
  const getLineVariables = createVariableLookupByLine(text)
  const inlineFiles = findInlineFiles(text, getLineVariables)
  const inlineValuesFiles: InlineFileContent[] = []
  const blocksThatMayBeValues: InlineFileContent[] = []
  for (const inlineFile of inlineFiles) {
    const format = detectFormat(inlineFile)
    if (isCertainlyValuesFile(inlineFile, format)) inlineValuesFiles.push(inlineFile)
    const mayBeValues = format !== 'unrelated' && format !== 'empty'
    if (inlineFile.isCodeBlock && mayBeValues) blocksThatMayBeValues.push(inlineFile)
  }
  // A doubtful code block is only used if no code block certainly contains values.
  const blocksThatAreValues = inlineValuesFiles.filter((inlineFile) => inlineFile.isCodeBlock)
  const valuesBlocks = blocksThatAreValues.length > 0 ? blocksThatAreValues : blocksThatMayBeValues
  return {
    text,
    isYaml,
    getLineVariables,
    inlineFiles,
    inlineValuesFiles,
    valuesBlocks,
  }
}

/** Checks whether an inline file counts as values for vCluster even if no command names it. */
function isCertainlyValuesFile(inlineFile: InlineFileContent, format: ValuesFormat): boolean {
  // The string in `echo "sync: …"` has lost its quotes and escapes, so its positions do not match the script.
  if (inlineFile.isQuotedString) return false
  // vCluster has had its current format since 0.20. The older format proves nothing, because the values of
  // other charts resemble it.
  return format === 'current'
}

/**
 * Finds the install commands. If a guide has no command on a line of its own, finds the commands that its
 * sentences quote in backticks.
 */
function findInstallCommands(script: Script): {
  readonly commands: readonly FoundCommand[]
  readonly areCommandsOnlyQuoted: boolean
} {
  const { text, isYaml, inlineFiles, inlineValuesFiles } = script
  const findCommands = createCommandFinder(script)
  // In a guide, a `#` before a command can be the prompt of the root user. In YAML or program code, it
  // cannot.
  const isYamlOrProgramCode = isYaml || detectOtherLanguage(text) !== null
  const commands = findCommands(text, { isHashAlwaysComment: isYamlOrProgramCode })
  // A Markdown guide can happen to be valid YAML. A code block shows that the text may still be a guide.
  const mayBeGuide = !isYaml || inlineFiles.some((inlineFile) => inlineFile.isCodeBlock)
  if (commands.length > 0 || !mayBeGuide) return { commands, areCommandsOnlyQuoted: false }

  // This keeps only the code between backticks, each piece on its original line.
  const textInBackticks = extractInlineCode(text)
  const quotedCommands = findCommands(textInBackticks, { isHashAlwaysComment: true })
  // In a guide that shows values, a command without a values file is only a mention.
  const relevantCommands = quotedCommands.filter(
    (command) => inlineValuesFiles.length === 0 || command.valuesFileNames.length > 0,
  )
  return { commands: relevantCommands, areCommandsOnlyQuoted: true }
}

/**
 * Creates a function that finds the install commands in a text. That text must have the same line numbers as
 * the script. The function skips lines that the script only prints, such as its help.
 */
function createCommandFinder({ text, inlineFiles, getLineVariables }: Script) {
  const printedLineIndexes = collectLineIndexes(inlineFiles.filter((inlineFile) => inlineFile.isOnlyPrinted))
  const cliVersion = findDownloadedCliVersion(text, getLineVariables)
  return (
    searchedText: string,
    options: { readonly isHashAlwaysComment: boolean },
  ): readonly FoundCommand[] => {
    const commands: FoundCommand[] = []
    for (const shellCommand of findShellCommands(searchedText, getLineVariables, options)) {
      if (printedLineIndexes.has(shellCommand.firstLineIndex)) continue
      const installCommand = parseInstallCommand(shellCommand, cliVersion)
      if (installCommand) commands.push({ ...shellCommand, ...installCommand })
    }
    return commands
  }
}

/**
 * Returns the lines of the script that the inline files cover. Each line of such a file ends with a line
 * break.
 */
function collectLineIndexes(inlineFiles: readonly InlineFileContent[]): ReadonlySet<number> {
  const lineIndexes = new Set<number>()
  for (const inlineFile of inlineFiles) {
    const lineBreakCount = inlineFile.text.split('\n').length - 1
    for (let offset = 0; offset < lineBreakCount; offset++)
      lineIndexes.add(inlineFile.firstLineIndex + offset)
  }
  return lineIndexes
}

/** Matches the address from which a script downloads the vcluster CLI. The tag is `v0.36.1` or a variable. */
const cliDownloadPattern = /loft-sh\/vcluster\/releases\/download\/(?<tag>[^/\n]+)\//
const versionTagPattern = /^v\d/

/**
 * Returns the version of the vcluster CLI that a script downloads, or null if there is none or more than one.
 */
function findDownloadedCliVersion(text: string, getLineVariables: Script['getLineVariables']): string | null {
  const tags = new Set<string>()
  for (const [lineIndex, line] of text.split('\n').entries()) {
    const writtenTag = cliDownloadPattern.exec(line)?.groups?.['tag']
    if (writtenTag !== undefined) tags.add(expandShellVariables(writtenTag, getLineVariables(lineIndex)))
  }
  const [tag = ''] = tags
  return tags.size === 1 && versionTagPattern.test(tag) ? tag.slice('v'.length) : null
}

/** A preview, such as `helm template`, only counts if no command installs its release. */
function dropRedundantPreviews(commands: readonly FoundCommand[]): readonly FoundCommand[] {
  const installedKeys = new Set(commands.filter((command) => !command.isPreview).map(formatReleaseKey))
  return commands.filter((command) => !command.isPreview || !installedKeys.has(formatReleaseKey(command)))
}

/**
 * Works out the release of each command in order, because an upgrade can reuse the values of an earlier
 * command.
 */
function buildInstallations(
  commands: readonly FoundCommand[],
  script: Script,
): Pick<EvaluatedScript, 'ok' | 'installations'> | ImportFailure {
  if (commands.length === 0) return { ok: true, installations: [] }
  const context: Parameters<typeof buildCommandRelease>[1] = {
    document: { text: script.text, linesBefore: 0 },
    files: script.inlineFiles,
    valuesBlocks: script.valuesBlocks,
    edits: findFileEdits(script.text, script.getLineVariables),
    isYaml: script.isYaml,
  }
  const installations: CommandWithRelease[] = []
  const valuesByReleaseKey = new Map<string, JsonObject>()
  for (const [index, command] of commands.entries()) {
    const releaseKey = formatReleaseKey(command)
    const release = buildCommandRelease(command, context, valuesByReleaseKey.get(releaseKey))
    if (!release.ok) return release
    valuesByReleaseKey.set(releaseKey, release.values)
    // Of several releases with the same name, the import uses the highest Helm revision. A script has no
    // revisions, so each upgrade is numbered by its position, and thus wins over the commands before it.
    const isUpgrade = command.operation !== 'install'
    const revision = index + 1
    installations.push({ command, release: isUpgrade ? { ...release, revision } : release })
  }
  return { ok: true, installations }
}
