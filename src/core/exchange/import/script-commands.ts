import { t } from '../../../i18n/index.ts'
import type { JsonObject } from '../../text/json.ts'
import { parseInstallCommand } from './command.ts'
import { findFileEdits } from './command-files.ts'
import { extractInlineCode } from './command-lines.ts'
import { type FoundCommand, type CommandRelease, buildCommandRelease } from './command-release.ts'
import { detectOtherLanguage } from './other-language.ts'
import { createImportFailure, type ImportFailure } from './result.ts'
import { findShellCommands, type ShellCommand } from './shell.ts'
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

/** A script or a guide. */
interface Script {
  readonly text: string
  readonly isYaml: boolean
  readonly getLineVariables: (lineIndex: number) => ShellVariableLookup
  readonly inlineFiles: readonly InlineFileContent[]
  readonly formatByInlineFile: ReadonlyMap<InlineFileContent, ValuesFormat>
}

interface Installation {
  readonly command: FoundCommand
  /** What the command installs, including the values. */
  readonly release: CommandRelease
}

interface EvaluatedScript {
  readonly ok: true
  readonly installations: readonly Installation[]
  /** The inline files that certainly contain values for vCluster, whether or not a command uses them. */
  readonly inlineValuesFiles: readonly InlineFileContent[]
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
    inlineValuesFiles: listInlineValuesFiles(script),
    areCommandsOnlyQuoted,
  }
}

/** Identifies the release of a command as `namespace/name`. An unknown part is empty. */
export function formatReleaseKey(command: Pick<FoundCommand, 'release'>): string {
  const { namespace, name } = command.release
  return `${namespace ?? ''}/${name ?? ''}`
}

/** Collects the variables and inline files of a text. */
function scanScript(text: string, { isYaml, detectFormat }: ScriptOptions): Script {
  const getLineVariables = createVariableLookupByLine(text)
  const inlineFiles = findInlineFiles(text, getLineVariables)
  const formatByInlineFile = new Map(inlineFiles.map((inlineFile) => [inlineFile, detectFormat(inlineFile)]))
  return { text, isYaml, getLineVariables, inlineFiles, formatByInlineFile }
}

/** Lists the inline files that certainly contain values for vCluster. */
function listInlineValuesFiles({ inlineFiles, formatByInlineFile }: Script): readonly InlineFileContent[] {
  return inlineFiles.filter((inlineFile) => {
    // The caller needs the line and column of each value in the script. These are unknown for the string in
    // `echo "sync: …"`, because its quotes and escapes were removed.
    if (inlineFile.isQuotedString) return false
    // `current` is the format of vCluster 0.20 and later. The older format is not certain enough, because
    // other charts have similar keys.
    return formatByInlineFile.get(inlineFile) === 'current'
  })
}

/**
 * Finds the install commands. If a guide has no command on a line of its own, finds the commands between
 * backticks in its sentences.
 */
function findInstallCommands(script: Script): {
  readonly commands: readonly FoundCommand[]
  readonly areCommandsOnlyQuoted: boolean
} {
  const { text, isYaml, inlineFiles, getLineVariables } = script
  const cliVersion = findDownloadedCliVersion(text, getLineVariables)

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

/** Finds the install commands in sentences such as "Then run `helm install …`". */
function findCommandsInBackticks(script: Script, cliVersion: string | null): readonly FoundCommand[] {
  // The extracted code keeps its line numbers.
  const code = extractInlineCode(script.text)
  const shellCommands = findShellCommands(code, script.getLineVariables, { isHashAlwaysComment: true })
  const commands = pickInstallCommands(shellCommands, script, cliVersion)
  // If the guide shows values, we assume that the real install command has a values file.
  const doesGuideShowValues = listInlineValuesFiles(script).length > 0
  return doesGuideShowValues ? commands.filter((command) => command.valuesFileNames.length > 0) : commands
}

/**
 * Parses the shell commands that install vCluster. Skips lines that the script only prints, such as its help.
 */
function pickInstallCommands(
  shellCommands: readonly ShellCommand[],
  { inlineFiles }: Script,
  cliVersion: string | null,
): readonly FoundCommand[] {
  const printedLineIndexes = collectLineIndexes(inlineFiles.filter((inlineFile) => inlineFile.isOnlyPrinted))
  const commands: FoundCommand[] = []
  for (const shellCommand of shellCommands) {
    if (printedLineIndexes.has(shellCommand.firstLineIndex)) continue
    const installCommand = parseInstallCommand(shellCommand, cliVersion)
    if (installCommand) commands.push({ ...shellCommand, ...installCommand })
  }
  return commands
}

/** Returns the indexes of the script's lines that the inline files cover. */
function collectLineIndexes(inlineFiles: readonly InlineFileContent[]): ReadonlySet<number> {
  const lineIndexes = new Set<number>()
  for (const inlineFile of inlineFiles) {
    // The text ends with a line break, so the last piece of the split is not a line.
    const lineCount = inlineFile.text.split('\n').length - 1
    for (let offset = 0; offset < lineCount; offset++) lineIndexes.add(inlineFile.firstLineIndex + offset)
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
    valuesBlocks: listCodeBlocksWithValues(script),
    edits: findFileEdits(script.text, script.getLineVariables),
    isYaml: script.isYaml,
  }
  const installations: Installation[] = []
  const valuesByReleaseKey = new Map<string, JsonObject>()
  for (const [index, command] of commands.entries()) {
    const releaseKey = formatReleaseKey(command)
    const previousValues = valuesByReleaseKey.get(releaseKey)
    const releaseOrFailure = buildCommandRelease(command, context, previousValues)
    if (!releaseOrFailure.ok) return releaseOrFailure
    const release = releaseOrFailure
    valuesByReleaseKey.set(releaseKey, release.values)
    // If several releases have the same name, the caller keeps the one with the highest Helm revision. A
    // script has no revisions, so we number each upgrade by its position. The last upgrade then wins.
    const isUpgrade = command.operation !== 'install'
    const revision = index + 1
    installations.push({ command, release: isUpgrade ? { ...release, revision } : release })
  }
  return { ok: true, installations }
}

/** Lists the code blocks of a guide that can be the content of a file in `helm install -f values.yaml`. */
function listCodeBlocksWithValues(script: Script): readonly InlineFileContent[] {
  const certainBlocks = listInlineValuesFiles(script).filter((inlineFile) => inlineFile.isCodeBlock)
  if (certainBlocks.length > 0) return certainBlocks
  // Otherwise, accept any code block that resembles values for vCluster, such as one in the older format.
  return script.inlineFiles.filter((inlineFile) => {
    const format = script.formatByInlineFile.get(inlineFile)
    return inlineFile.isCodeBlock && format !== 'unrelated' && format !== 'empty'
  })
}
