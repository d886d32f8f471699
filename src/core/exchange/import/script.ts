import { t } from '../../../i18n/index.ts'
import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import type { JsonObject } from '../../text/json.ts'
import type { SourceDocument } from '../../text/values/documents.ts'
import { parseInstallCommand } from './command.ts'
import { findFileEdits } from './command-files.ts'
import { extractInlineCode } from './command-lines.ts'
import {
  type FoundCommand,
  type CommandRelease,
  buildCommandRelease,
  getWrittenFileOrigin,
} from './command-release.ts'
import type { FoundRelease } from './found-release.ts'
import { detectOtherLanguage } from './other-language.ts'
import { createImportFailure, type ImportFailure, type ImportNote, createNotIncludedNote } from './result.ts'
import { findShellCommands } from './shell.ts'
import { expandShellVariables, type ShellVariableLookup } from './shell-words.ts'
import { readTemplatedValues } from './templates.ts'
import { createValuesRelease } from './values-file.ts'
import { detectValuesFormat } from './values-format.ts'
import { trackScriptVariables } from './variables.ts'
import { type WrittenFile, findWrittenFiles } from './written-files.ts'

// Imports releases from a shell script or a guide: it finds the commands that install vCluster and the values
// files that the text writes for them.

/**
 * Returns the virtual clusters that a script or guide installs with `helm` or `vcluster`. Without such a
 * command, each values file that the text writes is a candidate. The list is empty if there is neither.
 * @param isYaml whether the text is YAML, such as a workflow
 */
export function readScript(
  text: string,
  tree: KnownSettingsTree,
  isYaml: boolean,
): { readonly ok: true; readonly releases: readonly FoundRelease[] } | ImportFailure {
  const script = readCommands(text, (file) => detectFileFormat(file, tree), isYaml)
  if (!script.ok) return script
  const { results, vclusterFiles } = script
  if (results.length === 0)
    return {
      ok: true,
      releases: vclusterFiles.map((file) =>
        buildFileRelease(file, { text, linesBefore: 0 }, vclusterFiles.length > 1),
      ),
    }
  // A guide often shows the same command with and without its values file.
  const keysWithExternalFile = new Set(
    results.filter(({ externalValuesFailure }) => externalValuesFailure).map(getReleaseKey),
  )
  const relevantResults = results.filter(
    (result) =>
      result.externalValuesFailure !== null ||
      Object.keys(result.values).length > 0 ||
      !keysWithExternalFile.has(getReleaseKey(result)),
  )
  // `externalValuesFailure` is set if all values of a command are in files outside the text.
  const [first] = relevantResults
  if (
    first?.externalValuesFailure &&
    relevantResults.every(({ externalValuesFailure }) => externalValuesFailure)
  )
    return first.externalValuesFailure
  const usedFiles = new Set(results.flatMap(({ read: filesRead }) => filesRead))
  const unusedFileNotes = vclusterFiles
    .filter((file) => !usedFiles.has(file))
    .slice(0, 5)
    .map(noteUnusedFile)
  return {
    ok: true,
    releases: relevantResults.map((result) => ({ ...result, notes: [...result.notes, ...unusedFileNotes] })),
  }
}

/**
 * Returns the releases of the commands that a script really runs. A command that reuses the values of a
 * release replaces the earlier result and includes it.
 */
export function findCommandReleases(text: string, isYaml: boolean): readonly FoundRelease[] {
  // Only the files that the commands name count, so every file is treated as not being for vCluster
  // (`foreign`).
  const script = readCommands(text, () => 'foreign', isYaml)
  if (!script.ok) return []
  const lines = text.split('\n')
  // A release that a later command replaces becomes null.
  const releases: (FoundRelease | null)[] = []
  const latestIndexByKey = new Map<string, number>()
  for (const [index, result] of script.results.entries()) {
    const command = script.commands[index]
    // In a script, backticks in a message run nothing, and `#` starts a comment instead of being a prompt.
    if (!command || script.isMentioned) continue
    if (/^\s*#/.test(lines[command.line] ?? '')) continue
    if (command.isPreview && !isPipedToKubectl(command, lines)) continue
    const previousIndex = command.mode === 'reuse' ? latestIndexByKey.get(getReleaseKey(command)) : undefined
    const previous = previousIndex === undefined ? null : releases[previousIndex]
    if (previousIndex !== undefined) releases[previousIndex] = null
    latestIndexByKey.set(getReleaseKey(command), releases.length)
    releases.push(previous ? mergeWithPreviousRelease(previous, result) : result)
  }
  return releases.filter((release) => release !== null)
}

const isPipedToKubectl = ({ lastLine }: FoundCommand, lines: readonly string[]): boolean =>
  /\|[\s\\]*kubectl\b.{0,200}\b(?:apply|create)\b/.test(lines.slice(lastLine, lastLine + 2).join(' '))

function mergeWithPreviousRelease(previous: FoundRelease, next: FoundRelease): FoundRelease {
  if (!previous.unmergedInputs || !next.unmergedInputs) return next
  const files = previous.unmergedInputs.layers.filter((layer) => 'file' in layer)
  return {
    ...next,
    notes: [...new Set([...previous.notes, ...next.notes])],
    unmergedInputs: { ...next.unmergedInputs, layers: [...files, ...next.unmergedInputs.layers] },
  }
}

interface ScriptCommands {
  readonly ok: true
  readonly commands: readonly FoundCommand[]
  /** The release that each of the commands installs. */
  readonly results: readonly CommandRelease[]
  /** The files with values for vCluster that the text writes. */
  readonly vclusterFiles: readonly WrittenFile[]
  /** Whether the commands are only quoted in sentences. */
  readonly isMentioned?: boolean
}

function readCommands(
  text: string,
  detectFormat: (file: WrittenFile) => ReturnType<typeof detectValuesFormat>,
  isYaml: boolean,
): ScriptCommands | ImportFailure {
  // 1. Find the files that the text writes. Their format is `present` if they have current vCluster values.
  const getLineVariables = trackScriptVariables(text)
  const files = findWrittenFiles(text, getLineVariables)
  const document = { text, linesBefore: 0 }
  const formats = new Map(files.map((file) => [file, detectFormat(file)]))
  // Values of another chart may resemble those before 0.20.
  const vclusterFiles = files.filter((file) => formats.get(file) === 'present' && !file.isEchoed)
  const blocks = files.filter((file) => file.isBlock && !/^(?:foreign|empty)$/.test(formats.get(file) ?? ''))
  const helpTextLines = collectLineNumbers(files.filter(({ isShown }) => isShown))
  // 2. Find the commands. A preview (`helm template`) only counts if no command installs its release.
  const cliVersion = findDownloadedCliVersion(text, getLineVariables)
  const findInstallCommands = (part: string, hasComments: boolean): readonly FoundCommand[] =>
    findShellCommands(part, getLineVariables, hasComments).flatMap((command) => {
      const installation = helpTextLines.has(command.line) ? null : parseInstallCommand(command, cliVersion)
      return installation ? [{ ...command, ...installation }] : []
    })
  const scriptCommands = findInstallCommands(text, isYaml || detectOtherLanguage(text) !== null)
  const isGuide = scriptCommands.length === 0 && (!isYaml || files.some(({ isBlock }) => isBlock))
  // A guide with values may also just mention a command.
  const allCommands = isGuide
    ? findInstallCommands(extractInlineCode(text), true).filter(
        (command) => vclusterFiles.length === 0 || command.files.length > 0,
      )
    : scriptCommands
  const installedKeys = new Set(allCommands.filter((command) => !command.isPreview).map(getReleaseKey))
  const commands = allCommands.filter(
    (command) => !command.isPreview || !installedKeys.has(getReleaseKey(command)),
  )
  if (commands.length === 0) return { ok: true, commands, results: [], vclusterFiles }
  if (commands.length > maxCommands)
    return createImportFailure(
      'unreadable',
      t`This text has more than ${maxCommands} commands that install vCluster.`,
    )
  // 3. Work out the values of each command, in order.
  const context = {
    document,
    files,
    blocks: vclusterFiles.some(({ isBlock }) => isBlock)
      ? vclusterFiles.filter(({ isBlock }) => isBlock)
      : blocks,
    edits: findFileEdits(text, getLineVariables),
    isYaml,
  }
  const results: CommandRelease[] = []
  const valuesByRelease = new Map<string, JsonObject>()
  for (const command of commands) {
    const result = buildCommandRelease(command, context, valuesByRelease.get(getReleaseKey(command)))
    if (!result.ok) return result
    valuesByRelease.set(getReleaseKey(command), result.values)
    results.push({ ...result, ...(command.mode !== 'install' && { revision: results.length + 1 }) })
  }
  return { ok: true, commands, results, vclusterFiles, isMentioned: isGuide }
}

/** Limits the work, because each command is compared with all files. No real script has this many. */
const maxCommands = 1000

const getReleaseKey = ({ release }: Pick<FoundCommand, 'release'>): string =>
  `${release.namespace ?? ''}/${release.name ?? ''}`

function detectFileFormat(
  { text }: WrittenFile,
  tree: KnownSettingsTree,
): ReturnType<typeof detectValuesFormat> {
  const parsed = readTemplatedValues(text)
  return parsed.ok ? detectValuesFormat(parsed.values, tree) : 'foreign'
}

/**
 * Returns the numbers of the lines that the files cover. Each text ends with a line break, hence one item
 * less.
 */
const collectLineNumbers = (files: readonly WrittenFile[]): ReadonlySet<number> =>
  new Set(
    files.flatMap(({ text, line }) =>
      text
        .split('\n')
        .slice(1)
        .map((_, index) => line + index),
    ),
  )

/**
 * Returns the version of the vcluster CLI that a script downloads, or null if there is none or more than one.
 */
function findDownloadedCliVersion(
  text: string,
  getLineVariables: (line: number) => ShellVariableLookup,
): string | null {
  const versions = text.split('\n').flatMap((line, index) => {
    const versionText = /loft-sh\/vcluster\/releases\/download\/([^/\n]+)\//.exec(line)?.[1]
    return versionText === undefined ? [] : [expandShellVariables(versionText, getLineVariables(index))]
  })
  const [first = ''] = versions
  return /^v\d/.test(first) && versions.every((version) => version === first) ? first.slice(1) : null
}

const noteUnusedFile = ({ line }: WrittenFile): ImportNote =>
  createNotIncludedNote(
    t`The values in line ${line + 1} are not read, because no command in this text installs them.`,
  )

function buildFileRelease(file: WrittenFile, document: SourceDocument, needsOwnTitle: boolean): FoundRelease {
  const parsed = readTemplatedValues(file.text)
  const release = createValuesRelease(document, parsed.ok ? parsed.values : {}, {
    valuesText: parsed.text,
    valuesOrigin: getWrittenFileOrigin({ ...file, text: parsed.text }),
  })
  return needsOwnTitle ? { ...release, title: file.name ?? t`block in line ${file.line + 1}` } : release
}
