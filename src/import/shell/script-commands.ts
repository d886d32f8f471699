import { t } from '../../i18n/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { findFileEdits } from '../commands/command-files.ts'
import { type FoundCommand, type CommandRelease, buildCommandRelease } from '../commands/command-release.ts'
import { findInstallCommands, type SearchedScript } from '../commands/find-install-commands.ts'
import { createImportFailure, type ImportFailure } from '../result.ts'
import type { ValuesFormat } from '../versions/values-format.ts'
import { createVariableLookupByLine } from './variables.ts'
import { type FileWrite, findInlineFiles } from './inline-files.ts'
import type { ChartTest } from '../vcluster-chart-name.ts'

// Works out the values of each command in a script or guide that installs vCluster.
//
// Values can come from an "inline file", whose content is written in the text itself. That is a
// here-document, the string of an `echo` command, or a code block in a guide. Each of them counts as a write
// to a file, so the type of an inline file is `FileWrite`.

interface ScriptOptions {
  /** Whether the text is YAML, such as a workflow. */
  readonly isYaml: boolean
  readonly detectFormat: (inlineFile: FileWrite) => ValuesFormat
  readonly installsVcluster?: ChartTest | undefined
}

interface Installation {
  readonly command: FoundCommand
  /** What the command installs, including the values. */
  readonly release: CommandRelease
}

interface EvaluatedScript {
  readonly ok: true
  readonly installations: readonly Installation[]
  /** The inline files with values for vCluster 0.20 or later, even if no command uses them. */
  readonly inlineValuesFiles: readonly FileWrite[]
  /** Whether the commands only appear between backticks in sentences, where a shell would not run them. */
  readonly areCommandsOnlyQuoted: boolean
}

/** The inline files that contain values, by the format of those values. */
interface FilesByFormat {
  /** The format of vCluster 0.20 and later. */
  readonly current: readonly FileWrite[]
  /** The format before 0.20, or only keys that both formats have. Such a file may belong to another chart. */
  readonly doubtful: readonly FileWrite[]
}

function groupFilesByFormat(
  inlineFiles: readonly FileWrite[],
  detectFormat: ScriptOptions['detectFormat'],
): FilesByFormat {
  const current: FileWrite[] = []
  const doubtful: FileWrite[] = []
  for (const inlineFile of inlineFiles) {
    const format = detectFormat(inlineFile)
    if (format === 'unrelated' || format === 'empty') continue
    // The string of an `echo` is left out. Its quotes and escapes were removed, so we could not point to the
    // line and column of a value.
    if (inlineFile.isQuotedString) continue
    if (format === 'current') current.push(inlineFile)
    else doubtful.push(inlineFile)
  }
  return { current, doubtful }
}

/**
 * Returns the code blocks that a guide may mean by `values.yaml` in `helm install -f values.yaml`. Doubtful
 * blocks count only if there is no block in the current format.
 */
function chooseValuesBlocks({ current, doubtful }: FilesByFormat): readonly FileWrite[] {
  const currentBlocks = current.filter((file) => file.isCodeBlock)
  return currentBlocks.length > 0 ? currentBlocks : doubtful.filter((file) => file.isCodeBlock)
}

/** Limits the work, because each command is compared with all inline files. No real script has this many. */
const maxCommands = 1000

/** Returns each command that installs vCluster with its release, in the order of the text. */
export function evaluateInstallCommands(
  text: string,
  { isYaml, detectFormat, installsVcluster }: ScriptOptions,
): EvaluatedScript | ImportFailure {
  // 1. Find the inline files.
  const getLineVariables = createVariableLookupByLine(text)
  const inlineFiles = findInlineFiles(text, getLineVariables)
  const filesByFormat = groupFilesByFormat(inlineFiles, detectFormat)

  // 2. Find the commands. If a guide shows values, the search prefers the commands that take a values file.
  const showsValues = filesByFormat.current.length > 0
  const script: SearchedScript = {
    text,
    isYaml,
    getLineVariables,
    inlineFiles,
    showsValues,
    installsVcluster,
  }
  const { commands: allCommands, areCommandsOnlyQuoted } = findInstallCommands(script)
  const commands = dropRedundantPreviews(allCommands)
  if (commands.length > maxCommands) {
    return createImportFailure(
      'unreadable',
      t`This text has more than ${maxCommands} commands that install vCluster.`,
    )
  }

  // 3. Work out what each command installs.
  const result = buildInstallations(commands, script, chooseValuesBlocks(filesByFormat))
  if (!result.ok) return result
  const { installations } = result
  return { ok: true, installations, inlineValuesFiles: filesByFormat.current, areCommandsOnlyQuoted }
}

/** Identifies the release of a command as `namespace/name`. An unknown part is empty. */
export function formatReleaseKey(command: Pick<FoundCommand, 'release'>): string {
  // A command knows only the name and the namespace of its release.
  const { namespace, name } = command.release
  return `${namespace ?? ''}/${name ?? ''}`
}

/** Drops each preview, such as `helm template`, whose release is installed by another command. */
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
  script: SearchedScript,
  valuesBlocks: readonly FileWrite[],
): Pick<EvaluatedScript, 'ok' | 'installations'> | ImportFailure {
  if (commands.length === 0) return { ok: true, installations: [] }
  const scriptContext = {
    // The script is the whole pasted text, so no lines come before it.
    document: { text: script.text, linesBefore: 0 },
    writes: script.inlineFiles,
    valuesBlocks,
    // The lines that change a file, such as `sed -i`.
    edits: findFileEdits(script.text, script.getLineVariables),
    isYaml: script.isYaml,
  }
  const installations: Installation[] = []
  const valuesByReleaseKey = new Map<string, JsonObject>()
  for (const [index, command] of commands.entries()) {
    const releaseKey = formatReleaseKey(command)
    const previousValues = valuesByReleaseKey.get(releaseKey)
    const releaseOrFailure = buildCommandRelease(command, scriptContext, previousValues)
    if (!releaseOrFailure.ok) return releaseOrFailure
    valuesByReleaseKey.set(releaseKey, releaseOrFailure.values)
    installations.push({ command, release: addRevisionIfUpgrade(releaseOrFailure, command, index) })
  }
  return { ok: true, installations }
}

/**
 * Gives the release of an upgrade a revision. If several commands have the same release, the import later
 * keeps the one with the highest revision. A release without a revision counts as revision 0.
 *
 * So the last upgrade wins against earlier upgrades, and against every `helm install`. Only the order of the
 * revisions matters, so the position of the command in the script serves as its revision.
 */
function addRevisionIfUpgrade(
  release: CommandRelease,
  command: FoundCommand,
  commandIndex: number,
): CommandRelease {
  const isUpgrade = command.operation !== 'install'
  return isUpgrade ? { ...release, revision: commandIndex + 1 } : release
}
