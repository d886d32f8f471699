import { t } from '../../i18n/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { mergeValues } from '../../core/text/values/coalesce.ts'
import { getYamlErrorReason } from '../../core/text/values/yaml.ts'
import {
  isStandardInput,
  type KnownFiles,
  listUnknownContentNotes,
  findWritesToFile,
  joinWritesIntoText,
} from './command-files.ts'
import {
  type FoundRelease,
  buildValuesElsewhereNote,
  buildReusedValuesNote,
  type ValuesOrFile,
} from '../found-release.ts'
import { createImportFailure, type ImportFailure, type ImportNote, createCautionNote } from '../result.ts'
import { applySetOptions, sortSetOptions } from '../set-options.ts'
import type { ShellCommand } from '../shell/shell.ts'
import { readTemplatedValues } from '../templates.ts'
import type { FileWrite } from '../shell/inline-files.ts'
import type { InstallCommand } from './install-command.ts'

// Works out which values a `helm` or `vcluster` command in a pasted script installs, by merging its values
// files and `--set` options.
//
// A file can only be read if the script writes it, as in `cat > values.yaml <<EOF`. One file may take several
// writes, because `>>` appends. A code block that shows the file in a guide also counts as a write. The type
// of a write is `FileWrite`.

/** A command that installs vCluster, with its position in the text. */
export type FoundCommand = ShellCommand & InstallCommand

/** The pasted text that contains the command, and the files that it writes. */
interface ScriptContext extends Pick<FoundRelease, 'document'>, KnownFiles {
  /** Whether the commands are embedded in YAML. */
  readonly isYaml: boolean
}

export interface CommandRelease extends FoundRelease {
  /** The writes that make up the command's values files. */
  readonly usedInlineFiles: readonly FileWrite[]
  /**
   * Set if all of the command's values are in files that the script does not write. This alone does not fail
   * the import, because another command of the script may have values. The caller reports this failure only
   * if every command has one.
   */
  readonly externalValuesFailure: ImportFailure | null
}

/** The result of merging the values files of a command. */
interface MergedFiles {
  readonly ok: true
  readonly values: JsonObject
  /** The values of each file on their own, in the order of merging. */
  readonly layers: readonly ValuesOrFile[]
  readonly usedWrites: readonly FileWrite[]
  readonly notes: readonly ImportNote[]
}

const standardInputName = '-'
const maxShownFileNames = 9
const maxShownFileNameLength = 80

/**
 * Returns the release that one command installs.
 * @param previousValues the values from an earlier command for the same release, which `--reuse-values` keeps
 */
export function buildCommandRelease(
  command: FoundCommand,
  script: ScriptContext,
  previousValues: JsonObject | undefined,
): CommandRelease | ImportFailure {
  const reusedValues = command.operation === 'reuse' ? previousValues : undefined
  const mergedFiles = mergeCommandFiles(command, script, reusedValues ?? {})
  if (!mergedFiles.ok) return mergedFiles

  const setOptions = sortSetOptions(command.setOptions)
  const readSetFile = (fileName: string): string | null => findSetFileText(fileName, command, script)
  const { values, notes: setOptionNotes } = applySetOptions(mergedFiles.values, setOptions, readSetFile)
  const { usedWrites } = mergedFiles
  return {
    ok: true,
    kind: 'command',
    title: t`A command that installs vCluster`,
    values,
    ...locateValuesText(usedWrites),
    chart: { ...command.chart, versionSource: t`the version in the command` },
    release: command.release,
    hasUnreproducibleOptions: command.hasUnreproducibleOptions,
    notes: [...listCommandNotes(command, script, previousValues), ...mergedFiles.notes, ...setOptionNotes],
    document: script.document,
    // The inputs are also kept one by one. A caller that has the whole repository can then read the missing
    // files, and merge again.
    unmergedInputs: {
      tool: command.words[0] === 'vcluster' ? 'vcluster' : 'helm',
      rawReleaseName: command.rawReleaseName,
      layers: mergedFiles.layers,
      setOptions,
      firstLine: command.firstLineIndex,
      lastLine: command.lastLineIndex,
    },
    usedInlineFiles: usedWrites,
    externalValuesFailure: createFailureIfValuesAreExternal(command, usedWrites),
  }
}

/** Merges the values files in order. A file that the script does not write gets a note instead. */
function mergeCommandFiles(
  command: FoundCommand,
  script: ScriptContext,
  baseValues: JsonObject,
): MergedFiles | ImportFailure {
  let values = baseValues
  const layers: ValuesOrFile[] = [{ values }]
  const usedWrites: FileWrite[] = []
  const notes: ImportNote[] = []
  // If the command has only one values file, a code block without a file name can stand for that file.
  const isOnlyValuesFile = command.valuesFileNames.length === 1
  for (const fileName of resolveValuesFileNames(command)) {
    const writes = findWritesToFile(fileName, command, script, isOnlyValuesFile)
    const [firstWrite] = writes
    if (!firstWrite) {
      const note = buildValuesElsewhereNote(fileName === standardInputName ? t`standard input` : fileName)
      notes.push(note)
      layers.push({ file: fileName, missingFileNote: note })
      continue
    }
    const parsedFile = readTemplatedValues(joinWritesIntoText(writes))
    if (!parsedFile.ok) {
      const errorLine = firstWrite.firstLineIndex + parsedFile.line
      const errorColumn = firstWrite.indent + parsedFile.column
      return createImportFailure('unreadable', getYamlErrorReason(parsedFile), errorLine, errorColumn)
    }
    values = mergeValues(values, parsedFile.values)
    layers.push({ values: parsedFile.values })
    usedWrites.push(...writes)
    notes.push(...listUnknownContentNotes(writes, command, script))
  }
  return { ok: true, values, layers, usedWrites, notes }
}

/** Replaces standard input with its source, if that is known: `-f - < a.yaml` reads `a.yaml`. */
function resolveValuesFileNames(command: FoundCommand): readonly string[] {
  const standardInputSource = command.stdinSource ?? standardInputName
  return command.valuesFileNames.map((fileName) =>
    isStandardInput(fileName) ? standardInputSource : fileName,
  )
}

/** Returns the content of a file that `--set-file` names, or null if the script does not write it. */
function findSetFileText(fileName: string, command: FoundCommand, script: ScriptContext): string | null {
  // A file for `--set-file` is not a values file, so an unnamed block of values never stands for it.
  const isOnlyValuesFile = false
  const writes = findWritesToFile(fileName, command, script, isOnlyValuesFile)
  return writes.length === 0 ? null : joinWritesIntoText(writes)
}

/**
 * Returns the YAML of the values and its position in the script, provided that it is written in one piece.
 */
function locateValuesText(writes: readonly FileWrite[]): Pick<FoundRelease, 'valuesText' | 'valuesOrigin'> {
  const [write] = writes
  if (!write || writes.length > 1) return { valuesText: null, valuesOrigin: null }
  // Removing the quotes and escapes of a string shifts its lines and columns.
  if (write.isQuotedString) return { valuesText: write.text, valuesOrigin: null }
  return { valuesText: write.text, valuesOrigin: getInlineContentOrigin(write) }
}

/** Returns the position of a file's content in the script. The values are at its top level. */
export function getInlineContentOrigin(content: FileWrite): FoundRelease['valuesOrigin'] {
  return {
    text: content.text,
    valuesPath: [],
    lineOffset: content.firstLineIndex,
    columnOffset: content.indent,
  }
}

function listCommandNotes(
  command: FoundCommand,
  script: ScriptContext,
  previousValues: JsonObject | undefined,
): readonly ImportNote[] {
  const notes = [...command.notes]
  const isReusingUnknownValues = command.operation === 'reuse' && !previousValues
  if (isReusingUnknownValues) notes.push(buildReusedValuesNote())
  // In YAML, it is normal that a command continues in the next line without a backslash.
  if (command.lineAfterMissingBackslash !== null && !script.isYaml)
    notes.push(createMissingBackslashNote(command.lineAfterMissingBackslash))
  return notes
}

function createMissingBackslashNote(continuationLineIndex: number): ImportNote {
  const lineNumber = continuationLineIndex + 1
  const previousLineNumber = lineNumber - 1
  return createCautionNote(
    t`Line ${lineNumber} is read as part of the command. A shell will not do so, because line ${previousLineNumber} does not end with a backslash.`,
  )
}

/** Returns a failure if the command takes values only from files that the script does not write. */
function createFailureIfValuesAreExternal(
  command: FoundCommand,
  usedWrites: readonly FileWrite[],
): ImportFailure | null {
  const hasOtherValues =
    usedWrites.length > 0 || command.setOptions.length > 0 || command.operation === 'reuse'
  if (command.valuesFileNames.length === 0 || hasOtherValues) return null
  const message = explainExternalFiles(resolveValuesFileNames(command))
  return createImportFailure('unrecognised', message, command.firstLineIndex + 1)
}

function explainExternalFiles(fileNames: readonly string[]): string {
  const shownNames = fileNames
    .slice(0, maxShownFileNames)
    .map((name) => name.slice(0, maxShownFileNameLength))
    .join(', ')
  if (shownNames === standardInputName)
    return t`This is a command. It reads its values from standard input, which is not in this text.`
  return fileNames.length === 1
    ? t`This is a command. Its values are in the file ${shownNames}: open that one.`
    : t`This is a command. Its values are in the files ${shownNames}: open those.`
}
