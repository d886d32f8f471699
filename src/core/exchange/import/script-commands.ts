import { t } from '../../../i18n/index.ts'
import type { JsonObject } from '../../text/json.ts'
import { findFileEdits } from './command-files.ts'
import { type FoundCommand, type CommandRelease, buildCommandRelease } from './command-release.ts'
import { findInstallCommands, type Script } from './find-install-commands.ts'
import { createImportFailure, type ImportFailure } from './result.ts'
import type { ValuesFormat } from './values-format.ts'
import { createVariableLookupByLine } from './variables.ts'
import { type FileWrite, findInlineFiles } from './inline-files.ts'

// Works out the values of each command in a script or guide that installs vCluster.
//
// Values can come from an "inline file", whose content is written in the text itself. That is a
// here-document, the string of an `echo` command, or a code block in a guide.

interface ScriptOptions {
  /** Whether the text is YAML, such as a workflow. */
  readonly isYaml: boolean
  readonly detectFormat: (inlineFile: FileWrite) => ValuesFormat
}

interface Installation {
  readonly command: FoundCommand
  /** What the command installs, including the values. */
  readonly release: CommandRelease
}

interface EvaluatedScript {
  readonly ok: true
  readonly installations: readonly Installation[]
  /**
   * The here-documents and code blocks with values for vCluster 0.20 or later, even if no command uses them.
   */
  readonly inlineValuesFiles: readonly FileWrite[]
  /** Whether the commands only appear between backticks in sentences, where a shell would not run them. */
  readonly areCommandsOnlyQuoted: boolean
}

/** Limits the work, because each command is compared with all inline files. No real script has this many. */
const maxCommands = 1000

/** Returns each command that installs vCluster with its release, in the order of the text. */
export function evaluateInstallCommands(
  text: string,
  { isYaml, detectFormat }: ScriptOptions,
): EvaluatedScript | ImportFailure {
  const getLineVariables = createVariableLookupByLine(text)
  const inlineFiles = findInlineFiles(text, getLineVariables)
  const { inlineValuesFiles, plausibleCodeBlocks } = classifyInlineFiles(inlineFiles, detectFormat)
  const script = { text, isYaml, getLineVariables, inlineFiles, showsValues: inlineValuesFiles.length > 0 }

  const { commands: allCommands, areCommandsOnlyQuoted } = findInstallCommands(script)
  const commands = dropRedundantPreviews(allCommands)
  if (commands.length > maxCommands) {
    return createImportFailure(
      'unreadable',
      t`This text has more than ${maxCommands} commands that install vCluster.`,
    )
  }

  const result = buildInstallations(commands, script, plausibleCodeBlocks)
  if (!result.ok) return result
  return { ok: true, installations: result.installations, inlineValuesFiles, areCommandsOnlyQuoted }
}

interface ClassifiedFiles extends Pick<EvaluatedScript, 'inlineValuesFiles'> {
  /** The code blocks that a guide may mean by `values.yaml` in `helm install -f values.yaml`. */
  readonly plausibleCodeBlocks: readonly FileWrite[]
}

function classifyInlineFiles(
  inlineFiles: readonly FileWrite[],
  detectFormat: ScriptOptions['detectFormat'],
): ClassifiedFiles {
  const inlineValuesFiles: FileWrite[] = []
  const doubtfulFiles: FileWrite[] = []
  for (const inlineFile of inlineFiles) {
    const format = detectFormat(inlineFile)
    if (format === 'unrelated' || format === 'empty') continue
    // The string of an `echo` is left out. Its quotes and escapes were removed, so we could not point to the
    // line and column of a value.
    if (inlineFile.isQuotedString) continue
    // `current` is the format of vCluster 0.20 and later. A file in the older format may belong to another
    // chart with similar keys.
    if (format === 'current') inlineValuesFiles.push(inlineFile)
    else doubtfulFiles.push(inlineFile)
  }

  // A doubtful code block counts only if the guide has no better one.
  const bestFiles = inlineValuesFiles.some((file) => file.isCodeBlock) ? inlineValuesFiles : doubtfulFiles
  return { inlineValuesFiles, plausibleCodeBlocks: bestFiles.filter((file) => file.isCodeBlock) }
}

/** Identifies the release of a command as `namespace/name`. An unknown part is empty. */
export function formatReleaseKey(command: Pick<FoundCommand, 'release'>): string {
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
  script: Script,
  plausibleCodeBlocks: readonly FileWrite[],
): Pick<EvaluatedScript, 'ok' | 'installations'> | ImportFailure {
  if (commands.length === 0) return { ok: true, installations: [] }
  const scriptContext = {
    // The script is the whole pasted text, so no lines come before it.
    document: { text: script.text, linesBefore: 0 },
    writes: script.inlineFiles,
    valuesBlocks: plausibleCodeBlocks,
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
    const release = releaseOrFailure
    valuesByReleaseKey.set(releaseKey, release.values)
    // As in Helm, each upgrade gets a higher revision than the commands before it. The highest revision marks
    // the final state of a release.
    const isUpgrade = command.operation !== 'install'
    const revision = index + 1
    installations.push({ command, release: isUpgrade ? { ...release, revision } : release })
  }
  return { ok: true, installations }
}
