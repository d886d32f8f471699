import {
  createShellPlaceholder,
  unquoteShellWord,
  type ShellVariableLookup,
  readShellWords,
} from './shell-words.ts'

// Names the source of a text that a shell command reads from a redirection or pipe. A source is a file, such
// as `values.yaml`, or a variable that holds the text, such as `${VALUES}`.

/** Matches the dash of a list item, and the prompts `$` and `>`. */
const dashOrPromptPattern = /^[-$>]$/
/** Matches `echo` and `printf`, also with the `@` of a Makefile recipe. */
const printProgramPattern = /^@?(?:echo|printf)$/
/** PowerShell pipes a here-string from its last line: `'@ | helm install`. */
const hereStringEndPattern = /^\s*["']@\s*$/
/** Matches `$VALUES` and `"${VALUES}"`. */
const soleVariablePattern = /^"?\$\{?\w+\}?"?$/

/**
 * Returns the source that a word such as `"$INPUT"` stands for. Usually the variable holds a file name, which
 * is returned. A variable with several lines holds the text itself, so the source is the variable:
 * `${INPUT}`.
 */
export function resolveInputSource(word: string, findVariable: ShellVariableLookup): string {
  const expandedWord = unquoteShellWord(word, findVariable)
  const isFileName = !expandedWord.includes('\n')
  if (isFileName) return expandedWord
  // We look up no variables this time, so that `"$INPUT"` becomes `${INPUT}` instead of its text.
  return unquoteShellWord(word, () => undefined)
}

/**
 * Returns the source that a command prints: `a.yaml` for `cat a.yaml` or `envsubst < a.yaml`. Returns null if
 * the command itself contains the printed text, as in `echo "a: 1"`. The output of any other command is
 * unknown, so it is named with a placeholder such as `${sops -d a.yaml}`.
 */
export function findPrintedSource(command: string, findVariable: ShellVariableLookup): string | null {
  const hasHereDocument = command.includes('<<') || hereStringEndPattern.test(command)
  if (hasHereDocument) return null
  const { words, stdinWord } = readShellWords(command, /* startOffset */ 0)
  const [program = '', ...argumentWords] = words.filter((word) => !dashOrPromptPattern.test(word))
  const lastArgument = argumentWords.at(-1) ?? ''
  if (printProgramPattern.test(program)) {
    return soleVariablePattern.test(lastArgument) ? resolveInputSource(lastArgument, findVariable) : null
  }
  if (stdinWord !== null) return unquoteShellWord(stdinWord, findVariable)
  const isCatOfOneFile = program === 'cat' && argumentWords.length === 1
  return isCatOfOneFile ? unquoteShellWord(lastArgument, findVariable) : createShellPlaceholder(command)
}
