import { findLineIndex } from '../../core/text/values/positions.ts'
import {
  createShellText,
  findProgramMentions,
  maxPrefixLength,
  parseProgramCall,
  type CallInScript,
  type ShellText,
} from './program-calls.ts'
import { findPrintedSource, resolveInputSource } from './shell-input.ts'
import {
  expandShellArguments,
  type RawWords,
  type ShellVariableLookup,
  readShellWords,
} from './shell-words.ts'

// Finds the `helm` and `vcluster` commands in any text, such as a script, Makefile, pipeline or guide, and
// splits them into words. For each mention of one of these programs, it takes three steps:
// 1. It reads the "prefix", the text before the program's name. The mention is a "call" if the prefix shows
//    that the program is run. For example, `sudo helm list` is a call, but `echo "Run helm list"` is not.
// 2. It reads the arguments after the name.
// 3. It fills in variables, and finds out where standard input comes from.

/** A simple command of a shell script. Its lines count from 0. */
export interface ShellCommand {
  /** The program, `helm` or `vcluster`, followed by its arguments. */
  readonly words: readonly string[]
  /**
   * The file or variable that standard input comes from, or null if the text names none. The name is empty if
   * the command follows a `|` with nothing before it, as in the Markdown table row `| | helm install a`.
   */
  readonly stdinSource: string | null
  readonly firstLineIndex: number
  readonly lastLineIndex: number
  /**
   * If a line lacks its final backslash but lines with options follow, the options are read anyway. This is
   * the index of the first line after the missing backslash.
   */
  readonly lineAfterMissingBackslash: number | null
}

/**
 * Returns all `helm` and `vcluster` commands of a text, with known variables filled in. A command in a line
 * that starts with `#` is a comment and is left out. But if all commands are in such lines, `#` is read as
 * the prompt of the root user, unless `isHashAlwaysComment` is set.
 */
export function findShellCommands(
  originalText: string,
  getLineVariables: (lineIndex: number) => ShellVariableLookup,
  { isHashAlwaysComment }: { readonly isHashAlwaysComment: boolean },
): readonly ShellCommand[] {
  const shellText = createShellText(originalText)
  const allCommands: ShellCommand[] = []
  const commandsWithoutHash: ShellCommand[] = []
  let previousCommandEnd = 0
  for (const mention of findProgramMentions(shellText.text)) {
    const isArgumentOfPreviousCommand = mention.startOffset < previousCommandEnd
    if (isArgumentOfPreviousCommand) continue
    const call = parseProgramCall(shellText, mention)
    if (!call) continue
    const rawArguments = readArguments(shellText.text, call)
    previousCommandEnd = rawArguments.end
    const command = buildCommand(shellText, call, rawArguments, getLineVariables(call.lineIndex))
    allCommands.push(command)
    if (!call.prefix.isAfterLeadingHash) commandsWithoutHash.push(command)
  }
  const isHashRootPrompt = !isHashAlwaysComment && commandsWithoutHash.length === 0
  return isHashRootPrompt ? allCommands : commandsWithoutHash
}

/** Reads the arguments of a call. The result's `end` is an offset in `text`. */
function readArguments(text: string, { argumentsOffset, prefix }: CallInScript): RawWords {
  if (prefix.enclosingQuote === null) return readShellWords(text, argumentsOffset)

  // The command is within a string, as in `sh 'helm list'`, so it ends with that string.
  const restOfString = readRestOfString(text, argumentsOffset, prefix.enclosingQuote)
  const argumentsInString = readShellWords(restOfString, /* startOffset */ 0)
  return {
    ...argumentsInString,
    // This is one character too early for each escaped quote, because `restOfString` has lost that backslash.
    end: argumentsOffset + argumentsInString.end,
    // Options after a missing backslash are reported only for commands outside a string.
    missingBackslashOffset: null,
  }
}

/** No real command within a string is this long. */
const maxStringLength = 4000

/** Returns the text from an offset up to the closing quote, with its escaped quotes unescaped. */
function readRestOfString(text: string, offset: number, quote: string): string {
  const stringContentPattern = new RegExp(String.raw`^(?:\\.|[^${quote}\\])*`, 's')
  const content = stringContentPattern.exec(text.slice(offset, offset + maxStringLength))?.[0] ?? ''
  return content.replaceAll(`\\${quote}`, quote)
}

function buildCommand(
  shellText: ShellText,
  call: CallInScript,
  rawArguments: RawWords,
  findVariable: ShellVariableLookup,
): ShellCommand {
  const { words, stdinWord, end, missingBackslashOffset } = rawArguments
  const { lineStarts } = shellText
  return {
    words: [call.programName, ...words.flatMap((word) => expandArgument(word, findVariable))],
    stdinSource:
      stdinWord === null
        ? findPipedSource(shellText, call, findVariable)
        : resolveInputSource(stdinWord, findVariable),
    firstLineIndex: call.lineIndex,
    lastLineIndex: findLineIndex(lineStarts, end),
    lineAfterMissingBackslash:
      missingBackslashOffset === null ? null : findLineIndex(lineStarts, missingBackslashOffset),
  }
}

const standardInputName = '-'

/** Expands the variables of a word. `<(cat a.yaml)` becomes the name of the file that it prints. */
function expandArgument(word: string, findVariable: ShellVariableLookup): readonly string[] {
  const isProcessSubstitution = word.startsWith('<(')
  if (!isProcessSubstitution) return expandShellArguments(word, findVariable)
  const innerCommand = word.slice('<('.length, -')'.length)
  // In `<(echo "a: 1")`, there is no file to name. Such a text is treated as if it came from standard input.
  return [findPrintedSource(innerCommand, findVariable) ?? standardInputName]
}

/**
 * Returns the file or variable that is piped into a call, from the same line or from the end of the line
 * before.
 */
function findPipedSource(
  shellText: ShellText,
  { prefix, lineIndex }: CallInScript,
  findVariable: ShellVariableLookup,
): string | null {
  const pipedInCommand = prefix.pipedInCommand ?? findPipeInPreviousLine(shellText, lineIndex)
  if (pipedInCommand === null) return null
  const isNothingBeforePipe = pipedInCommand === ''
  if (isNothingBeforePipe) return ''
  return findPrintedSource(pipedInCommand, findVariable)
}

/** Matches a line that ends with its only pipe: `cat a.yaml |` or `cat a.yaml | \`. */
const trailingPipePattern = /^(?<pipedInCommand>[^|]*)\|[ \t]*\\?\n$/

/** Returns the command before the `|` that ends the previous line, or null if there is none. */
function findPipeInPreviousLine({ text, lineStarts }: ShellText, lineIndex: number): string | null {
  const lineStart = lineStarts[lineIndex] ?? 0
  const previousLineStart = lineStarts[lineIndex - 1] ?? lineStart
  const previousLine = text.slice(Math.max(previousLineStart, lineStart - maxPrefixLength), lineStart)
  return trailingPipePattern.exec(previousLine)?.groups?.['pipedInCommand'] ?? null
}
