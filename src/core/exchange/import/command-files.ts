import { t } from '../../../i18n/index.ts'
import { type ImportNote, createMissingValuesNote } from './result.ts'
import type { ShellCommand } from './shell.ts'
import { unquoteShellWord, type ShellVariableLookup } from './shell-words.ts'
import type { WrittenFile } from './written-files.ts'
import { getBaseName } from '../../text/basics.ts'

// Finds the content of the values files that a shell command names (`-f values.yaml`) in the script or guide
// around the command. A file can have several parts: one that creates it (`>`) and others that append (`>>`).

/** A line that changes a file in a way that is not evaluated, such as `sed -i`. */
interface FileEdit {
  readonly line: number
  readonly words: readonly string[]
}

/** The files that the commands of a text can name. */
export interface KnownFiles {
  readonly files: readonly WrittenFile[]
  /** Code blocks with values for vCluster. */
  readonly blocks: readonly WrittenFile[]
  readonly edits: readonly FileEdit[]
}

export const isStandardInput = (name: string): boolean => name === '-' || name === '/dev/stdin'

/**
 * Finds the parts of the file that a command names. The file may be written earlier, passed on standard
 * input, or shown in a guide. Returns an empty list if it is not in the text.
 * @param isOnlyValuesFile whether the command has no other values file
 */
export function findFileParts(
  name: string,
  { line, lastLine }: ShellCommand,
  { files, blocks }: KnownFiles,
  isOnlyValuesFile: boolean,
): readonly WrittenFile[] {
  if (isStandardInput(name)) {
    // Standard input has no name. A here-document starts below the command; echoed text reaches into its
    // line.
    const isPassedToCommand = (file: WrittenFile): boolean =>
      file.name === null &&
      !file.isBlock &&
      file.line <= lastLine + 1 &&
      (file.isEchoed ? file.line + file.text.split('\n').length > line : file.line > line)
    return files.filter(isPassedToCommand).slice(-1)
  }
  const filesWithSameName = files.filter((file) => file.name === name)
  const isUnrelatedTempFile = (file: WrittenFile): boolean =>
    Boolean(file.isEchoed && file.name?.startsWith('/tmp/') && !name.includes('/'))
  const matchingFiles =
    filesWithSameName.length > 0
      ? filesWithSameName
      : files.filter(
          (file) => getBaseName(file.name ?? '') === getBaseName(name) && !isUnrelatedTempFile(file),
        )
  // A function can write the file further down.
  const earlierFiles = matchingFiles.filter((file) => file.line <= line)
  const parts = (earlierFiles.length > 0 ? earlierFiles : matchingFiles).filter(
    (file) => !file.isBlock || blocks.includes(file),
  )
  // The last part that overwrites the file discards all earlier ones.
  const start = parts.findLastIndex(({ isAppended }) => !isAppended)
  if (parts.length > 0) return parts.slice(Math.max(start, 0))
  // If a guide has only one block of values, that block is taken for the command's only file.
  return isOnlyValuesFile && blocks.length === 1 ? blocks : []
}

/**
 * Returns the text of a file. An appended part keeps the indentation that it has beyond that of the first
 * part.
 */
export const joinFileParts = (parts: readonly WrittenFile[]): string =>
  parts
    .map(({ text, indent }) =>
      text.replaceAll(/^(?=.)/gm, ' '.repeat(Math.max(0, indent - (parts[0]?.indent ?? 0)))),
    )
    .join('')

/** More than in any real script. */
const maxEdits = 100

/** Finds the lines that change a file in place, or append the output of a command to it. */
export const findFileEdits = (
  text: string,
  getLineVariables: (line: number) => ShellVariableLookup,
): readonly FileEdit[] =>
  text
    .split('\n')
    .flatMap((lineText, line) => {
      // Matches `sed -i` or `yq --inplace`, and `>>` without a here-document.
      const isEdit = /\b(?:sed|yq|perl)\b/.test(lineText)
        ? /\s(?:-\w?i|--in-?place)\b/.test(lineText)
        : lineText.includes('>>') && !lineText.includes('<<')
      if (!isEdit || lineText.trimStart().startsWith('#')) return []
      return [
        {
          line,
          words: lineText
            .slice(-500)
            .split(/[\s>]+/)
            .map((word) => unquoteShellWord(word, getLineVariables(line))),
        },
      ]
    })
    .slice(0, maxEdits)

/**
 * Returns notes about changes to a file that we cannot follow: content before its first part, and edits
 * before the command.
 */
export function noteEdits(
  parts: readonly WrittenFile[],
  command: ShellCommand,
  { edits }: KnownFiles,
): readonly ImportNote[] {
  const [firstPart] = parts
  if (!firstPart?.name) return []
  const { name } = firstPart
  const isRead = (line: number): boolean => parts.some((part) => part.line === line)
  const lines = edits.filter(
    ({ line, words }) =>
      line > firstPart.line && line < command.line && !isRead(line) && words.includes(name),
  )
  const messages = [
    ...(firstPart.isAppended
      ? [t`The script adds to ${name}. The earlier content of that file is not in this text.`]
      : []),
    ...lines.map(({ line }) => t`Line ${line + 1} changes ${name}. That change is not read.`),
  ]
  return messages.map((message) => createMissingValuesNote(message))
}
