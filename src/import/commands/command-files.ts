import { t } from '../../i18n/index.ts'
import { type ImportNote, createMissingValuesNote } from '../result.ts'
import type { ShellCommand } from '../shell/shell.ts'
import { unquoteShellWord, type ShellVariableLookup } from '../shell/shell-words.ts'
import type { FileWrite } from '../shell/inline-files.ts'
import { getBaseName } from '../../core/text/basics.ts'

// Finds the content of a values file that a shell command names (`-f values.yaml`) in the script or guide
// around the command. Two terms are used here:
// - A "write" is content that we can read: a here-document, the quoted string of an `echo`, or a code block
//   of a guide. One write creates the file (`>`), and others may append to it (`>>`).
// - An "edit" is a line that changes a file, such as `sed -i`. We do not evaluate edits, and only warn.
//
// Line indices start at 0. The `firstLineIndex` of a write is the first line of its content.

interface FileEdit {
  readonly lineIndex: number
  readonly words: readonly string[]
}

/** What a script or guide reveals about the files that its commands can name. */
export interface KnownFiles {
  /** All writes, to any file. */
  readonly writes: readonly FileWrite[]
  /** The code blocks among these writes that contain values for vCluster. */
  readonly valuesBlocks: readonly FileWrite[]
  readonly edits: readonly FileEdit[]
}

export function isStandardInput(fileName: string): boolean {
  return fileName === '-' || fileName === '/dev/stdin'
}

/**
 * Finds the writes that make up the file that a command names. Returns none if the script does not contain
 * that file.
 * @param isOnlyValuesFile whether the command has no other values file
 */
export function findWritesToFile(
  fileName: string,
  command: ShellCommand,
  knownFiles: KnownFiles,
  isOnlyValuesFile: boolean,
): readonly FileWrite[] {
  const { valuesBlocks } = knownFiles
  if (isStandardInput(fileName)) {
    const input = knownFiles.writes.findLast((write) => isInputOfCommand(write, command))
    return input ? [input] : []
  }

  const candidates = preferEarlierWrites(findWritesByName(knownFiles.writes, fileName), command)
  // A code block counts only if it contains values for vCluster.
  const writes = candidates.filter((write) => !write.isCodeBlock || valuesBlocks.includes(write))
  if (writes.length > 0) return dropOverwrittenWrites(writes)

  // If a guide has only one block of values, that block is taken for the command's only file.
  return isOnlyValuesFile && valuesBlocks.length === 1 ? valuesBlocks : []
}

/** Checks whether a write is the standard input of a command: its here-document, or a text piped into it. */
function isInputOfCommand(write: FileWrite, command: ShellCommand): boolean {
  // A write has no name if it goes to a command instead of a file. A code block may simply lack a name.
  const isPassedToSomeCommand = write.name === null && !write.isCodeBlock
  if (!isPassedToSomeCommand) return false
  return write.isQuotedString
    ? isStringPipedIntoCommand(write, command)
    : isHereDocumentOfCommand(write, command)
}

/**
 * Checks whether a quoted string reaches down to the command, as here:
 *
 *     echo "sync:
 *       toHost: {}" | helm install … -f -
 */
function isStringPipedIntoCommand(write: FileWrite, command: ShellCommand): boolean {
  const lastStringLineIndex = write.firstLineIndex + write.text.split('\n').length - 1
  const reachesCommand = lastStringLineIndex >= command.firstLineIndex
  return reachesCommand && !startsTooLate(write, command)
}

/**
 * Checks whether a here-document starts right below a line of the command, as here:
 *
 *     helm install … -f - <<EOF
 *     sync: {}
 *     EOF
 */
function isHereDocumentOfCommand(write: FileWrite, command: ShellCommand): boolean {
  const startsBelowFirstLine = write.firstLineIndex > command.firstLineIndex
  if (startsBelowFirstLine) return !startsTooLate(write, command)
  // PowerShell has the command in the line that closes the here-string.
  const closingLineIndex = write.firstLineIndex + write.text.split('\n').length - 1
  return closingLineIndex === command.firstLineIndex
}

/** A write that starts below the line that follows a command belongs to a later command. */
function startsTooLate(write: FileWrite, command: ShellCommand): boolean {
  const lineIndexAfterCommand = command.lastLineIndex + 1
  return write.firstLineIndex > lineIndexAfterCommand
}

/** Finds the writes to exactly this file, or else to files with the same name in any folder. */
function findWritesByName(writes: readonly FileWrite[], fileName: string): readonly FileWrite[] {
  const exactMatches = writes.filter((write) => write.name === fileName)
  if (exactMatches.length > 0) return exactMatches
  const namesakes = writes.filter((write) => getBaseName(write.name ?? '') === getBaseName(fileName))
  // There is one exception: `echo … > /tmp/values.yaml` is not taken for the file of `-f values.yaml`.
  const isInWorkingDirectory = !fileName.includes('/')
  return isInWorkingDirectory ? namesakes.filter((write) => !isEchoToTempFolder(write)) : namesakes
}

function isEchoToTempFolder(write: FileWrite): boolean {
  return write.isQuotedString === true && write.name?.startsWith('/tmp/') === true
}

/**
 * Returns the writes above the command. Only if there are none, it returns the writes below the command,
 * which may be in a shell function that runs first.
 */
function preferEarlierWrites(writes: readonly FileWrite[], command: ShellCommand): readonly FileWrite[] {
  const earlierWrites = writes.filter((write) => write.firstLineIndex <= command.firstLineIndex)
  return earlierWrites.length > 0 ? earlierWrites : writes
}

function dropOverwrittenWrites(writes: readonly FileWrite[]): readonly FileWrite[] {
  const lastOverwriteIndex = writes.findLastIndex((write) => !write.isAppended)
  return lastOverwriteIndex < 0 ? writes : writes.slice(lastOverwriteIndex)
}

const nonEmptyLineStartPattern = /^(?=.)/gm

/**
 * Returns the text of a file. An appended text keeps the indentation that it has beyond that of the first
 * write.
 */
export function joinWritesIntoText(writes: readonly FileWrite[]): string {
  const baseIndent = writes[0]?.indent ?? 0
  const texts = writes.map((write) => {
    const extraIndent = Math.max(0, write.indent - baseIndent)
    return write.text.replaceAll(nonEmptyLineStartPattern, ' '.repeat(extraIndent))
  })
  return texts.join('')
}

/** This limits the work. No real script has this many edits. */
const maxEdits = 100
/** Only this many characters at the end of a line are searched for the name of the edited file. */
const maxEditLineLength = 500
const wordSeparatorPattern = /[\s>]+/

/** Finds the lines that change a file in place, or append the output of a command to it. */
export function findFileEdits(
  text: string,
  getLineVariables: (lineIndex: number) => ShellVariableLookup,
): readonly FileEdit[] {
  const edits: FileEdit[] = []
  for (const [lineIndex, line] of text.split('\n').entries()) {
    if (!doesLineEditFile(line)) continue
    const quotedWords = line.slice(-maxEditLineLength).split(wordSeparatorPattern)
    const words = quotedWords.map((word) => unquoteShellWord(word, getLineVariables(lineIndex)))
    edits.push({ lineIndex, words })
  }
  return edits.slice(0, maxEdits)
}

const editingToolPattern = /\b(?:sed|yq|perl)\b/
/** Matches `-i`, `-pi`, `--inplace` and `--in-place`. */
const inPlaceFlagPattern = /\s(?:-\w?i|--in-?place)\b/

function doesLineEditFile(line: string): boolean {
  const isComment = line.trimStart().startsWith('#')
  if (isComment) return false
  if (editingToolPattern.test(line)) return inPlaceFlagPattern.test(line)
  const hasHereDocument = line.includes('<<')
  return line.includes('>>') && !hasHereDocument
}

/**
 * Returns notes about content of a file that we cannot know: what it had before the script appended to it,
 * and the edits between its first write and the command.
 */
export function listUnknownContentNotes(
  writes: readonly FileWrite[],
  command: ShellCommand,
  { edits }: KnownFiles,
): readonly ImportNote[] {
  const [firstWrite] = writes
  if (!firstWrite?.name) return []
  const fileName = firstWrite.name
  const messages: string[] = []
  if (firstWrite.isAppended) {
    messages.push(t`The script adds to ${fileName}. The earlier content of that file is not in this text.`)
  }
  for (const { lineIndex, words } of edits) {
    const isBetweenWriteAndCommand =
      firstWrite.firstLineIndex < lineIndex && lineIndex < command.firstLineIndex
    if (!isBetweenWriteAndCommand || !words.includes(fileName)) continue
    // `echo "a: 1" >> values.yaml` was listed as an edit because of the `>>`. If we have read it as a write,
    // it needs no note.
    const isKnownWrite = writes.some((write) => write.firstLineIndex === lineIndex)
    if (!isKnownWrite) messages.push(t`Line ${lineIndex + 1} changes ${fileName}. That change is not read.`)
  }
  return messages.map((message) => createMissingValuesNote(message))
}
