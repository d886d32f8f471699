import { t } from '../../../i18n/index.ts'
import type { JsonObject } from '../../text/json.ts'
import { mergeValues } from '../../text/values/coalesce.ts'
import { getYamlErrorReason } from '../../text/values/yaml.ts'
import type { InstallCommand } from './command.ts'
import { isStandardInput, type KnownFiles, noteEdits, findFileParts, joinFileParts } from './command-files.ts'
import {
  type FoundRelease,
  buildValuesElsewhereNote,
  buildReusedValuesNote,
  type ValuesLayerSource,
} from './found-release.ts'
import { createImportFailure, type ImportFailure, type ImportNote, createCautionNote } from './result.ts'
import { applySetOptions, sortSetOptions } from './set-options.ts'
import type { ShellCommand } from './shell.ts'
import { readTemplatedValues } from './templates.ts'
import type { WrittenFile } from './written-files.ts'

// Works out which values a `helm` or `vcluster` command installs, by merging its values files and `--set`
// options.

/** A command that installs vCluster, with its position in the text. */
export type FoundCommand = ShellCommand & InstallCommand

interface ScriptContext extends Pick<FoundRelease, 'document'>, KnownFiles {
  readonly isYaml: boolean
}

export interface CommandRelease extends FoundRelease {
  /** The files of the text from which the command takes values. */
  readonly read: readonly WrittenFile[]
  /** The failure to report if all of the command's values are in files outside the text. */
  readonly externalValuesFailure: ImportFailure | null
}

/**
 * Returns the release that one command installs.
 * @param previousValues the values that the release already has from an earlier command
 */
export function buildCommandRelease(
  command: FoundCommand,
  script: ScriptContext,
  previousValues: JsonObject | undefined,
): CommandRelease | ImportFailure {
  const { sets, chart, release, mode, joinedLine } = command
  const fileNames = command.files.map((name) => (isStandardInput(name) ? (command.input ?? '-') : name))
  const notes: ImportNote[] = [...command.notes]
  const filesRead: WrittenFile[] = []
  const isReuse = mode === 'reuse'
  let values: JsonObject = (isReuse && previousValues) || {}
  const layers: ValuesLayerSource[] = [{ values }]
  if (isReuse && !previousValues) notes.push(buildReusedValuesNote())
  // `joinedLine` is a line that continues the command although no backslash precedes it. In YAML, that is
  // normal.
  if (joinedLine !== null && !script.isYaml) notes.push(noteMissingBackslash(joinedLine))
  for (const name of fileNames) {
    const parts = findFileParts(name, command, script, fileNames.length === 1)
    const [file] = parts
    if (!file) {
      const note = buildValuesElsewhereNote(name === '-' ? t`standard input` : name)
      notes.push(note)
      layers.push({ file: name, missingFileNote: note })
      continue
    }
    const content = readTemplatedValues(joinFileParts(parts))
    if (!content.ok)
      return createImportFailure(
        'unreadable',
        getYamlErrorReason(content),
        file.line + content.line,
        file.indent + content.column,
      )
    values = mergeValues(values, content.values)
    layers.push({ values: content.values })
    filesRead.push(...parts)
    notes.push(...noteEdits(parts, command, script))
  }
  // Apply the `--set` options. The callback supplies the content for `--set-file`.
  const merged = applySetOptions(values, sortSetOptions(sets), (name) => {
    const parts = findFileParts(name, command, script, false)
    return parts.length === 0 ? null : joinFileParts(parts)
  })
  const onlyFile = filesRead.length === 1 ? filesRead[0] : undefined
  const isAnyFileRead = filesRead.length > 0
  const areAllValuesExternal = fileNames.length > 0 && !isAnyFileRead && sets.length === 0 && !isReuse
  return {
    ok: true,
    kind: 'command',
    title: t`A command that installs vCluster`,
    values: merged.values,
    valuesText: onlyFile?.text ?? null,
    chart: { ...chart, versionSource: t`the version in the command` },
    release,
    hasOtherOptions: command.hasOtherOptions,
    valuesOrigin: onlyFile && !onlyFile.isEchoed ? getWrittenFileOrigin(onlyFile) : null,
    notes: [...notes, ...merged.notes],
    document: script.document,
    unmergedInputs: {
      tool: command.words[0] === 'vcluster' ? 'vcluster' : 'helm',
      rawReleaseName: command.writtenName,
      layers,
      setOptions: sortSetOptions(sets),
      firstLine: command.line,
      lastLine: command.lastLine,
    },
    read: filesRead,
    externalValuesFailure: areAllValuesExternal
      ? createImportFailure('unrecognised', explainExternalFiles(fileNames), command.line + 1)
      : null,
  }
}

function explainExternalFiles(fileNames: readonly string[]): string {
  const names = fileNames
    .slice(0, 9)
    .map((name) => name.slice(0, 80))
    .join(', ')
  if (names === '-')
    return t`This is a command. It reads its values from standard input, which is not in this text.`
  return fileNames.length === 1
    ? t`This is a command. Its values are in the file ${names}: open that one.`
    : t`This is a command. Its values are in the files ${names}: open those.`
}

const noteMissingBackslash = (line: number): ImportNote =>
  createCautionNote(
    t`Line ${line + 1} is read as part of the command. A shell will not do so, because line ${line} does not end with a backslash.`,
  )

export const getWrittenFileOrigin = ({ text, line, indent }: WrittenFile): FoundRelease['valuesOrigin'] => ({
  text,
  valuesPath: [],
  lineOffset: line,
  columnOffset: indent,
})
