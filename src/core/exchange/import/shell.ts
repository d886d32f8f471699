import { findLineIndex, indexTextPositions } from '../../text/values/positions.ts'
import { convertToShellLines } from './command-lines.ts'
import { parseCommandPrefix, type CommandPrefix } from './command-start.ts'
import {
  expandShellArguments,
  createShellPlaceholder,
  unquoteShellWord,
  type ShellVariableLookup,
  readShellWords,
} from './shell-words.ts'

// Finds the `helm` and `vcluster` commands in any text, such as a script, Makefile, pipeline or guide, and
// splits them into words.

/** A simple command of a shell script. */
export interface ShellCommand {
  readonly words: readonly string[]
  /** The file or variable that standard input comes from; null if the text does not name one. */
  readonly input: string | null
  /** From 0, like all lines here. */
  readonly line: number
  /** The line in which it ends. */
  readonly lastLine: number
  /** A line of options that is read as part of it, although the backslash before it is missing. */
  readonly joinedLine: number | null
}

/**
 * Matches the program by its `name` (`vcluster-linux-amd64`) or as a `variable` (`$(HELM)`). The groups
 * `quote` and `end` capture a closing quote after either.
 */
const programPattern =
  /(?:(?<![\w-])|(?<=\s-|microk8s\.))(?<name>helm|vcluster)(?:[34]|-cli|[-_][\w.-]{0,40}(?:linux|darwin|windows)[-_]\w+)?(?:\.exe|:[\w.]+)?(?<quote>["']?)(?=[ \t])|\$[{(]?(?:\w{0,40}_)?(?<variable>HELM|helm|VCLUSTER|vcluster)\w{0,40}[)}]?(?<end>["']?)(?=[ \t])/g

/** A prefix of a program name: its folder, `microk8s.`, or the `@`, `+` and `-` of a Makefile recipe. */
const programPrefix =
  /(?<![^\s"'`;&|(])(?:(?:[A-Za-z]:)?(?:\$\(\w+\)|[^\s"'`;&|()<>=:#])*[/\\]|microk8s\.|[@+-]+)$/

/** More than any real command has before its program. */
const maxPrefixLength = 300

/**
 * Returns all `helm` and `vcluster` commands of a text, with known variables filled in.
 * @param hasComments whether a line that starts with `#` is always a comment; otherwise `#` counts as root's
 *   prompt if all commands have it
 */
export function findShellCommands(
  source: string,
  getLineVariables: (line: number) => ShellVariableLookup,
  hasComments: boolean,
): readonly ShellCommand[] {
  const text = convertToShellLines(source)
  const { lineStarts } = indexTextPositions(text)
  const hasConditions = /(?:;|^)[ \t]*(?:then|do)\b/m.test(text)
  const commands: (ShellCommand & Pick<CommandPrefix, 'hasHash'>)[] = []
  let consumedOffset = 0
  for (const { index, 0: programText, groups = {} } of text.matchAll(programPattern)) {
    const line = findLineIndex(lineStarts, index)
    const lineStart = lineStarts[line] ?? 0
    if (index < consumedOffset || index - lineStart > maxPrefixLength) continue
    // 1. Check that the text before the program really runs it.
    const textBefore = text.slice(lineStart, index).replace(programPrefix, '')
    const prefix = parseCommandPrefix(
      groups['quote'] || groups['end'] ? textBefore.replace(/["']$/, '') : textBefore,
      hasConditions,
    )
    if (!prefix) continue
    // 2. Read the arguments, from the text or from the string that contains the command.
    const argumentsStart = index + programText.length
    const enclosingString =
      prefix.quote === null ? null : readRestOfString(text, argumentsStart, prefix.quote)
    const { words, stdinWord, end, missingBackslashOffset } =
      enclosingString === null ? readShellWords(text, argumentsStart) : readShellWords(enclosingString, 0)
    consumedOffset = enclosingString === null ? end : argumentsStart + end
    const variables = getLineVariables(line)
    // 3. Find the command that is piped into it, which can also end the line before.
    const previousLine = text.slice(
      Math.max(lineStarts[line - 1] ?? lineStart, lineStart - maxPrefixLength),
      lineStart,
    )
    const piped = prefix.piped ?? /^([^|]*)\|[ \t]*\\?\n$/.exec(previousLine)?.[1] ?? null
    commands.push({
      words: [
        groups['name'] ?? groups['variable']?.toLowerCase() ?? '',
        ...words.flatMap((word) =>
          // `<(cat a.yaml)` stands for the file that it prints. `-` is standard input.
          word.startsWith('<(')
            ? [findPrintedSource(word.slice(2, -1), variables) ?? '-']
            : expandShellArguments(word, variables),
        ),
      ],
      input:
        stdinWord === null
          ? piped && findPrintedSource(piped, variables)
          : resolveInputName(stdinWord, variables),
      line,
      lastLine: findLineIndex(lineStarts, consumedOffset),
      joinedLine:
        missingBackslashOffset === null || enclosingString !== null
          ? null
          : findLineIndex(lineStarts, missingBackslashOffset),
      hasHash: prefix.hasHash,
    })
  }
  const isPrompt = !hasComments && commands.every(({ hasHash }) => hasHash)
  return commands.filter(({ hasHash }) => isPrompt || !hasHash)
}

/** More than any real command in a string. */
const maxStringLength = 4000

/** Reads the rest of a string of another language, such as `sh 'helm …'`, and unescapes its quotes. */
function readRestOfString(text: string, offset: number, quote: string): string {
  const rest = new RegExp(String.raw`^(?:\\.|[^${quote}\\])*`, 's').exec(
    text.slice(offset, offset + maxStringLength),
  )
  return (rest?.[0] ?? '').replaceAll(`\\${quote}`, quote)
}

/**
 * Returns the name of the file that a word stands for. A variable with several lines is itself the file, so
 * it keeps its name, `${NAME}`.
 */
function resolveInputName(word: string, variables: ShellVariableLookup): string {
  const name = unquoteShellWord(word, variables)
  return name.includes('\n') ? unquoteShellWord(word, () => undefined) : name
}

/** Returns the file or variable that a command prints, or null if the printed text is part of the command. */
function findPrintedSource(command: string, variables: ShellVariableLookup): string | null {
  if (command.includes('<<')) return null
  const { words, stdinWord } = readShellWords(command, 0)
  // Drop list dashes and prompts.
  const [first = '', ...rest] = words.filter((word) => !/^[-$>]$/.test(word))
  const last = rest.at(-1) ?? ''
  if (/^@?(?:echo|printf)$/.test(first))
    // Only a variable, as in `echo "$VALUES"`, names a source.
    return /^"?\$\{?\w+\}?"?$/.test(last) ? resolveInputName(last, variables) : null
  const file = stdinWord ?? (first === 'cat' && rest.length === 1 ? last : null)
  return file === null ? createShellPlaceholder(command) : unquoteShellWord(file, variables)
}
