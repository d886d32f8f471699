import { t } from '../../../i18n/index.ts'
import { type ImportNote, noteOpen } from './result.ts'
import type { ShellCommand } from './shell.ts'
import { unquoted, type ShellVariables } from './shell-words.ts'
import type { WrittenFile } from './written-files.ts'
import { baseName } from '../../text/basics.ts'

/** A line that changes a file in a way that is not evaluated, such as `sed -i`. */
interface Edit {
  readonly line: number
  readonly words: readonly string[]
}

/** The files that the commands of a text can name. */
export interface KnownFiles {
  readonly files: readonly WrittenFile[]
  /** Code blocks with values for vCluster. */
  readonly blocks: readonly WrittenFile[]
  readonly edits: readonly Edit[]
}

export const isInput = (name: string): boolean => name === '-' || name === '/dev/stdin'

/**
 * The parts of the file that a command names: written earlier, passed on directly, or shown in a guide. Empty if it is not in the text.
 * @param isOnly whether the command has no other values file
 */
export function namedFileParts(
  name: string,
  { line, lastLine }: ShellCommand,
  { files, blocks }: KnownFiles,
  isOnly: boolean,
): readonly WrittenFile[] {
  if (isInput(name)) {
    const isPassed = (file: WrittenFile): boolean =>
      file.name === null &&
      !file.isBlock &&
      file.line <= lastLine + 1 &&
      (file.isEchoed ? file.line + file.text.split('\n').length > line : file.line > line)
    return files.filter(isPassed).slice(-1)
  }
  const same = files.filter((file) => file.name === name)
  const isScratch = (file: WrittenFile): boolean =>
    Boolean(file.isEchoed && file.name?.startsWith('/tmp/') && !name.includes('/'))
  const named =
    same.length > 0
      ? same
      : files.filter((file) => baseName(file.name ?? '') === baseName(name) && !isScratch(file))
  // A function can write the file further down.
  const earlier = named.filter((file) => file.line <= line)
  const written = (earlier.length > 0 ? earlier : named).filter(
    (file) => !file.isBlock || blocks.includes(file),
  )
  const start = written.findLastIndex(({ isAdded }) => !isAdded)
  if (written.length > 0) return written.slice(Math.max(start, 0))
  return isOnly && blocks.length === 1 ? blocks : []
}

/** The text of a file. Parts that are added can begin further in. */
export const fileContent = (parts: readonly WrittenFile[]): string =>
  parts
    .map(({ text, indent }) =>
      text.replaceAll(/^(?=.)/gm, ' '.repeat(Math.max(0, indent - (parts[0]?.indent ?? 0)))),
    )
    .join('')

/** More than in any real script. */
const maxEdits = 100

/** The lines that change a file in place, or add the output of a command to it. */
export const editedFiles = (text: string, variablesAt: (line: number) => ShellVariables): readonly Edit[] =>
  text
    .split('\n')
    .flatMap((own, line) => {
      const isEdit = /\b(?:sed|yq|perl)\b/.test(own)
        ? /\s(?:-\w?i|--in-?place)\b/.test(own)
        : own.includes('>>') && !own.includes('<<')
      if (!isEdit || own.trimStart().startsWith('#')) return []
      return [
        {
          line,
          words: own
            .slice(-500)
            .split(/[\s>]+/)
            .map((one) => unquoted(one, variablesAt(line))),
        },
      ]
    })
    .slice(0, maxEdits)

/** Notes about what else decides the content of a file between its first part and the command. */
export function noteEdits(
  parts: readonly WrittenFile[],
  command: ShellCommand,
  { edits }: KnownFiles,
): readonly ImportNote[] {
  const [first] = parts
  if (!first?.name) return []
  const { name } = first
  const isRead = (line: number): boolean => parts.some((part) => part.line === line)
  const lines = edits.filter(
    ({ line, words }) => line > first.line && line < command.line && !isRead(line) && words.includes(name),
  )
  const messages = [
    ...(first.isAdded
      ? [t`The script adds to ${name}. The earlier content of that file is not in this text.`]
      : []),
    ...lines.map(({ line }) => t`Line ${line + 1} changes ${name}. That change is not read.`),
  ]
  return messages.map((message) => noteOpen(message))
}
