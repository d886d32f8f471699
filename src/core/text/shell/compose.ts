import {
  type ProgramCall,
  type PrintedCommand,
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
 * Wraps ready-made shell text. Its programs are unknown, so the caller states in `changeScope` what it can
 * change at most.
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

/**
 * Declares a variable with a placeholder that the user replaces. The quotation marks keep any text together.
 */
export const declarePlaceholderVariable = (name: string, placeholder: string): PrintedCommand =>
  assignShellVariable(name, { shellText: `'${placeholder.replaceAll("'", '')}'` })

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

/**
 * Builds a loop over the words in a variable: `for pod in $(echo "$pods"); do … done`. It needs `echo`,
 * because zsh splits the output of a command, but not a variable.
 */
export const buildLoopOverVariable = (
  itemVariable: string,
  listVariable: string,
  ...commands: readonly PrintedCommand[]
): PrintedCommand =>
  shellCode`for ${itemVariable} in $(echo "$${listVariable}"); do${indentCommands(commands)}done`

/**
 * Builds shell code that, if `check` fails, runs `detailCommands`, prints `reason` and fails. It is meant for
 * checks that would fail silently, such as `test` or `grep -q`.
 */
export function buildShellAssertion(
  check: PrintedCommand,
  reason: string,
  ...detailCommands: readonly PrintedCommand[]
): PrintedCommand {
  const message = `Stopped: ${reason}`
  const printAndFail = shellCode`echo ${message} >&2; false`
  const failureBody = indentCommands([...detailCommands, printAndFail])
  return shellCode`{ ${check} || {${failureBody}}; }`
}

/**
 * Matches the start of a script: any lines such as `NAME='value'`, and then, if a fail-fast subshell follows,
 * its lines `(`, `set -eu` and `trap …`.
 */
const scriptPreamblePattern = /^(?:\w+='[^']*'\n)*(?<subshellStart>\(\n {2}set -eu\n.*)?/

/**
 * Makes a script run only after a check has passed. The check goes below the variables that the user fills in
 * and, in a fail-fast subshell, below its preamble.
 */
export function prependShellCheck(check: PrintedCommand, script: PrintedCommand): PrintedCommand {
  const preambleMatch = scriptPreamblePattern.exec(script.text)
  const preamble = preambleMatch?.[0] ?? ''
  const isSubshell = preambleMatch?.groups?.['subshellStart'] !== undefined
  const body = script.text.slice(preamble.length)
  // In a subshell, `set -e` stops after a failed check, and the body already starts with a newline.
  const checkText = isSubshell ? indentCommands([check]).text.trimEnd() : `${check.text} &&\n`
  return { text: preamble + checkText + body, programCalls: [...check.programCalls, ...script.programCalls] }
}

/**
 * Builds a loop for a fail-fast subshell that repeats a command until it succeeds: 60 tries, 10 seconds
 * apart.
 */
export function buildRetryLoop(condition: PrintedCommand): PrintedCommand {
  const stopAfterLastTry = buildShellAssertion(
    shellCode`test $((tries += 1)) -lt 60`,
    'no result after 10 minutes.',
  )
  const loopBody = indentCommands([stopAfterLastTry, shellCode`sleep 10`])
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
