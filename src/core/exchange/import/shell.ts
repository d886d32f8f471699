import { findLineIndex, indexTextPositions } from '../../text/values/positions.ts'
import { rewriteYamlCommandsAsShell } from './command-lines.ts'
import { parseCommandPrefix, type CommandPrefix } from './command-start.ts'
import { findPrintedSource, resolveInputSource } from './shell-input.ts'
import {
  expandShellArguments,
  type RawWords,
  type ShellVariableLookup,
  readShellWords,
} from './shell-words.ts'

// Finds the `helm` and `vcluster` commands in any text, such as a script, Makefile, pipeline or guide, and
// splits them into words. For each place that names one of these programs, it takes three steps:
// 1. It reads the text before the name, to see whether the program is run or only mentioned.
// 2. It reads the arguments after the name.
// 3. It fills in variables, and finds out where standard input comes from.

/** A simple command of a shell script. Its lines count from 0. */
export interface ShellCommand {
  /** The program, `helm` or `vcluster`, followed by its arguments. */
  readonly words: readonly string[]
  /**
   * The file or variable that standard input comes from, or null if the text names none. It is empty for a
   * `|` without a command before it.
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

/** The text in the syntax of a shell. It has the same line numbers as the original text. */
interface ShellText {
  readonly text: string
  readonly lineStarts: ReturnType<typeof indexTextPositions>['lineStarts']
  /**
   * Whether the text has a `then` or `do` anywhere. If so, `if helm …` is a condition of the shell. Otherwise
   * that `if` starts an English sentence.
   */
  readonly hasShellConditions: boolean
}

/** A place where the text runs `helm` or `vcluster`. */
interface ProgramCall {
  readonly programName: string
  readonly lineIndex: number
  readonly argumentsOffset: number
  /** What the text before the program says about the command. */
  readonly prefix: CommandPrefix
}

/** Matches `helm`, `helm3`, `helm.exe`, `vcluster-linux-amd64` and the image `helm:3.17`. */
const programNameSource = [
  // The name starts a word, or follows the `-` of a Makefile recipe, or follows `microk8s.`.
  /(?:(?<![\w-])|(?<=\s-|microk8s\.))/.source,
  /(?<name>helm|vcluster)/.source,
  // A major version, or the rest of a download's name.
  /(?:[34]|-cli|[-_][\w.-]{0,40}(?:linux|darwin|windows)[-_]\w+)?/.source,
  // An extension or image tag.
  /(?:\.exe|:[\w.]+)?/.source,
].join('')
/** Matches a variable that is named after the program: `$HELM`, `$(HELM)` or `${MY_VCLUSTER_BIN}`. */
const programVariableSource =
  /\$[{(]?(?:\w{0,40}_)?(?<nameInVariable>HELM|helm|VCLUSTER|vcluster)\w{0,40}[)}]?/.source
/** Matches either form of the program, if a space follows. `closingQuote` is the last quote of `"$HELM"`. */
const programPattern = new RegExp(
  String.raw`(?:${programNameSource}|${programVariableSource})(?<closingQuote>["']?)(?=[ \t])`,
  'g',
)

/** No real command has this many characters before its program. */
const maxPrefixLength = 300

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
  for (const programMatch of shellText.text.matchAll(programPattern)) {
    const isArgumentOfPreviousCommand = programMatch.index < previousCommandEnd
    if (isArgumentOfPreviousCommand) continue
    const call = parseProgramCall(shellText, programMatch)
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

/** Matches a `then` or `do` that starts a statement. */
const thenOrDoPattern = /(?:;|^)[ \t]*(?:then|do)\b/m

function createShellText(originalText: string): ShellText {
  const text = rewriteYamlCommandsAsShell(originalText)
  return {
    text,
    lineStarts: indexTextPositions(text).lineStarts,
    hasShellConditions: thenOrDoPattern.test(text),
  }
}

/** Matches `/usr/bin/`, `C:\tools\` and `$(BIN)/`. */
const folderSource = /(?:[A-Za-z]:)?(?:\$\(\w+\)|[^\s"'`;&|()<>=:#])*[/\\]/.source
/** Matches at the start of the text, and after a space, a quote or an operator of the shell. */
const wordStartSource = /(?<![^\s"'`;&|(])/.source
/**
 * Matches what is attached to the front of a program's name: its folder, `microk8s.`, or the `@`, `+` and `-`
 * of a Makefile recipe.
 */
const attachedTextPattern = new RegExp(String.raw`${wordStartSource}(?:${folderSource}|microk8s\.|[@+-]+)$`)

const trailingQuotePattern = /["']$/

/** Returns null if the text before the program does not run it, as in `echo "Run helm install"`. */
function parseProgramCall(
  { text, lineStarts, hasShellConditions }: ShellText,
  programMatch: RegExpExecArray,
): ProgramCall | null {
  const programOffset = programMatch.index
  const lineIndex = findLineIndex(lineStarts, programOffset)
  const lineStart = lineStarts[lineIndex] ?? 0
  if (programOffset - lineStart > maxPrefixLength) return null

  const { name, nameInVariable, closingQuote } = programMatch.groups ?? {}
  let textBeforeProgram = text.slice(lineStart, programOffset).replace(attachedTextPattern, '')
  // In `"$HELM" install`, the opening quote belongs to the program.
  if (closingQuote) textBeforeProgram = textBeforeProgram.replace(trailingQuotePattern, '')
  const prefix = parseCommandPrefix(textBeforeProgram, hasShellConditions)
  if (!prefix) return null

  const programName = name ?? nameInVariable?.toLowerCase() ?? ''
  return { programName, lineIndex, argumentsOffset: programOffset + programMatch[0].length, prefix }
}

/**
 * Reads the arguments of a call. The offsets in the result refer to `text`, also for a command within a
 * string, as in `sh 'helm …'`.
 */
function readArguments(text: string, { argumentsOffset, prefix }: ProgramCall): RawWords {
  if (prefix.enclosingQuote === null) return readShellWords(text, argumentsOffset)
  const argumentsInString = readShellWords(readRestOfString(text, argumentsOffset, prefix.enclosingQuote), 0)
  // Options after a missing backslash are reported only for commands outside a string.
  return { ...argumentsInString, end: argumentsOffset + argumentsInString.end, missingBackslashOffset: null }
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
  call: ProgramCall,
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
  { prefix, lineIndex }: ProgramCall,
  findVariable: ShellVariableLookup,
): string | null {
  const pipedInCommand = prefix.pipedInCommand ?? findPipeInPreviousLine(shellText, lineIndex)
  if (pipedInCommand === null) return null
  // A `|` without a command before it has a source, but we cannot name it.
  if (pipedInCommand === '') return ''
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
