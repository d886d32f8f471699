import {
  type ProgramCall,
  type PrintedCommand,
  quotePlaceholder,
  shellQuote,
  type ShellWord,
  formatShellWord,
} from './command.ts'

// Combines shell commands into sequences, pipes, loops and subshells that work in bash and zsh. The user
// pastes the result into a terminal. Each function also passes on the list of programs that the commands
// call. A "fail-fast subshell" is one that ends at the first error, because it starts with `set -eu`.

export const isCommand = (part: PrintedCommand | ShellWord): part is PrintedCommand =>
  typeof part === 'object' && 'programCalls' in part

/**
 * A template tag for shell code. The literal parts and interpolated commands are kept as they are, and
 * interpolated strings are quoted.
 */
export const shellCode = (
  literalParts: TemplateStringsArray,
  ...parts: readonly (PrintedCommand | ShellWord)[]
): PrintedCommand => ({
  text: String.raw(
    literalParts,
    ...parts.map((part) => (isCommand(part) ? part.text : formatShellWord(part))),
  ),
  programCalls: parts.filter(isCommand).flatMap(({ programCalls }) => programCalls),
})

/**
 * Wraps ready-made shell text. We cannot tell which programs such a text calls. So the caller states in
 * `changeScope` what the text may change: `nothing`, the user's `machine`, or a `cluster`.
 */
export function wrapRawShellText(
  text: string,
  { changeScope }: Pick<ProgramCall, 'changeScope'>,
): PrintedCommand {
  const unknownCall = { program: '', args: [], readFiles: [], writtenFiles: [], changeScope, text }
  return { text, programCalls: [unknownCall] }
}

const joinCommands = (commands: readonly PrintedCommand[], separator: string): PrintedCommand => ({
  text: commands.map(({ text }) => text).join(separator),
  programCalls: commands.flatMap(({ programCalls }) => programCalls),
})

/** Commands that run one after the other, whether or not the previous one failed. */
export const joinCommandLines = (...commands: readonly PrintedCommand[]): PrintedCommand =>
  joinCommands(commands, '\n')

/**
 * Joins commands with `&&`, so that they stop at the first error. Leading variable assignments, which call no
 * program, stay on lines of their own, because they cannot fail. A fail-fast subshell must come last: `&&`
 * after it would turn off its `set -e`.
 */
export function chainCommands(...commands: readonly PrintedCommand[]): PrintedCommand {
  const firstCallIndex = commands.findIndex(({ programCalls }) => programCalls.length > 0)
  const assignments = firstCallIndex < 0 ? [] : commands.slice(0, firstCallIndex)
  const chain = joinCommands(commands.slice(assignments.length), ' &&\n')
  return joinCommandLines(...assignments, chain)
}

/**
 * Commands that pass their output to the next one. The exit status of the pipeline is that of the last
 * command.
 */
export const pipeCommands = (...commands: readonly PrintedCommand[]): PrintedCommand =>
  joinCommands(commands, ' |\n  ')

/** Sets a variable to a word, or to the output of a command. */
export const assignShellVariable = (name: string, value: ShellWord | PrintedCommand): PrintedCommand =>
  isCommand(value) ? shellCode`${name}=$(${value})` : shellCode`${name}=${value}`

/** Declares a variable with a placeholder that the user replaces. */
export const declarePlaceholderVariable = (name: string, placeholder: string): PrintedCommand =>
  assignShellVariable(name, quotePlaceholder(placeholder))

/** Matches an escaped quote, a whole single-quoted word, or a newline outside of such a word. */
const quotedTextOrNewlinePattern = /\\'|'[^']*'|\n/g

/**
 * Builds the body of a loop or a subshell: indented lines, with a newline before the first and after the
 * last.
 */
export function indentCommands(commands: readonly PrintedCommand[]): PrintedCommand {
  const { text, programCalls } = joinCommandLines(...commands)
  // Newlines within single quotes are part of a word, so they are not indented.
  const lines = `\n${text}`.replaceAll(quotedTextOrNewlinePattern, (match) =>
    match === '\n' ? '\n  ' : match,
  )
  return { text: `${lines}\n`, programCalls }
}

/** Without this trap, zsh skips the cleanup after Ctrl-C or a closed terminal. */
const failFastPreamble = [shellCode`set -eu`, shellCode`trap 'exit 130' INT HUP TERM`]

/**
 * Puts commands in a subshell that ends at the first error or unset variable, so that the user's own shell
 * stays open and unchanged. A shell reads all of it before it runs anything, so a password prompt cannot
 * swallow the rest.
 */
export const buildFailFastSubshell = (...commands: readonly PrintedCommand[]): PrintedCommand =>
  shellCode`(${indentCommands([...failFastPreamble, ...commands])})`

/**
 * Builds a loop for a fail-fast subshell. The words are written out, because zsh does not split variables.
 */
export function buildLoopOverWords(
  itemVariable: string,
  words: readonly string[],
  ...commands: readonly PrintedCommand[]
): PrintedCommand {
  const quotedWords = { shellText: words.map(shellQuote).join(' ') }
  return shellCode`for ${itemVariable} in ${quotedWords}; do${indentCommands(commands)}done`
}

const dollarSign = { shellText: '$' }

/**
 * Builds a loop over the words in a variable: `for pod in $(echo "$pods"); do … done`. It needs `echo`,
 * because zsh splits the output of a command, but not a variable.
 */
export const buildLoopOverVariable = (
  itemVariable: string,
  listVariable: string,
  ...commands: readonly PrintedCommand[]
): PrintedCommand =>
  shellCode`for ${itemVariable} in $(echo "${dollarSign}${listVariable}"); do${indentCommands(commands)}done`

/**
 * Builds shell code that, if `check` fails, runs `detailCommands`, prints `reason` and fails. It is meant for
 * checks that would fail silently, such as `test` or `grep -q`. For example:
 * ```sh
 * { test -s backup.db || {
 *   echo 'Stopped: the backup is empty.' >&2; false
 * }; }
 * ```
 */
export function buildShellAssertion(
  check: PrintedCommand,
  reason: string,
  ...detailCommands: readonly PrintedCommand[]
): PrintedCommand {
  const message = `Stopped: ${reason}`
  const printAndFail = shellCode`echo ${message} >&2; false`
  const failureGroup = wrapInBraces(indentCommands([...detailCommands, printAndFail]))
  return wrapInBraces(shellCode` ${check} || ${failureGroup}; `)
}

export const defineShellFunction = (name: string, ...commands: readonly PrintedCommand[]): PrintedCommand =>
  shellCode`${name}() ${wrapInBraces(indentCommands(commands))}`

function wrapInBraces({ text, programCalls }: PrintedCommand): PrintedCommand {
  return { text: ['{', text, '}'].join(''), programCalls }
}

/** Matches the lines such as `NAME='value'` at the start of a script. */
const variableLinesPattern = /^(?:\w+='[^']*'\n)*/

/**
 * Matches the first three lines of a fail-fast subshell: `(`, `set -eu`, and any third line, which is the
 * trap.
 */
const subshellStartPattern = /^\(\n {2}set -eu\n.*/

/**
 * Makes a script run only after a check has passed. The check goes below the variables that the user fills
 * in. The script is already joined into one text, so the place for the check is searched in that text.
 */
export function prependShellCheck(check: PrintedCommand, script: PrintedCommand): PrintedCommand {
  const programCalls = [...check.programCalls, ...script.programCalls]
  const variableLines = variableLinesPattern.exec(script.text)?.[0] ?? ''
  const body = script.text.slice(variableLines.length)
  const subshellStart = subshellStartPattern.exec(body)?.[0]
  if (subshellStart === undefined) return { text: `${variableLines}${check.text} &&\n${body}`, programCalls }

  // In a fail-fast subshell, the check becomes the fourth line. It needs no `&&`, because `set -e` stops
  // there if it fails.
  const subshellRest = body.slice(subshellStart.length)
  // The indented check starts and ends with a newline. The last one is dropped, because the rest starts with
  // its own.
  const indentedCheck = indentCommands([check]).text.trimEnd()
  return { text: variableLines + subshellStart + indentedCheck + subshellRest, programCalls }
}

/** Builds a loop for a fail-fast subshell that repeats a command until it succeeds, for 10 minutes. */
export function buildRetryLoop(
  condition: PrintedCommand,
  {
    pauseSeconds = 10,
    timeoutCommands = [],
  }: { pauseSeconds?: number; timeoutCommands?: readonly PrintedCommand[] } = {},
): PrintedCommand {
  const stopAfterLastTry = buildShellAssertion(
    shellCode`test $((tries += 1)) -lt ${String(600 / pauseSeconds)}`,
    'no result after 10 minutes.',
    ...timeoutCommands,
  )
  const loopBody = indentCommands([stopAfterLastTry, shellCode`sleep ${String(pauseSeconds)}`])
  return joinCommandLines(shellCode`tries=0`, shellCode`until ${condition}; do${loopBody}done`)
}

/**
 * Without this option, zsh skips the trap if the subshell ends within a function, such as a wrapper of
 * kubectl.
 */
const zshTrapOptionCommand = 'test -z "${ZSH_NAME:-}" || setopt posix_traps'

/** Builds a trap that runs the commands when a subshell ends, even after an error or Ctrl-C. */
export function buildExitTrap(...commands: readonly PrintedCommand[]): PrintedCommand {
  const { text, programCalls } = joinCommands(commands, '; ')
  return { text: `${zshTrapOptionCommand}\ntrap ${shellQuote(text)} EXIT`, programCalls }
}
