import { type CommandChangeScope, classifyChangeScope, startsWithVerb } from './change-scope.ts'

// Builds the shell commands that we print for the user, with safe quoting. A command also records which
// programs it calls, which files they use and what they change, so that other code never has to parse its
// text. Example: `buildShellCommand('kubectl get', 'pods', ['--namespace', 'team'])`.

/** One program that a command runs. Files are named as in the shell, so a name may contain a variable. */
export interface ProgramCall {
  readonly program: string
  /** Its subcommand and arguments, without options. */
  readonly args: readonly string[]
  readonly readFiles: readonly string[]
  readonly writtenFiles: readonly string[]
  readonly changeScope: CommandChangeScope
  /** The call as it is printed, for an excerpt of a script. */
  readonly text: string
}

/**
 * Text for a POSIX shell, without a final newline. Code should inspect the calls, and only print the text.
 */
export interface PrintedCommand {
  readonly text: string
  readonly programCalls: readonly ProgramCall[]
}

const plainWordPattern = /^[\w@%+=:,./-]+$/

/** Quotes any string as a single POSIX shell word. Plain words stay unquoted. */
export const shellQuote = (text: string): string =>
  plainWordPattern.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`

/**
 * Text that the shell interprets and that is printed unquoted: variables, files and redirections. Any input
 * in it is already quoted.
 */
interface ShellSyntax {
  /** The text as it is printed, such as `"pod/$leader"`. */
  readonly shellText: string
  /** The same word without quotes, such as `pod/$leader`, for `ProgramCall`. The default is `shellText`. */
  readonly unquotedText?: string
  /** Set if the word names a file, and says what the program does with it. */
  readonly fileAccess?: 'reads' | 'writes'
  readonly isRedirection?: true
}

/** An argument, the value of an option, or a redirection. A string is quoted when it is printed. */
export type ShellWord = string | ShellSyntax

/** An option, without a value or with one: `['--namespace', 'team']`. */
export type ShellOption = readonly [name: string, value?: ShellWord]

/** The command after `--` in a call such as `kubectl exec POD -- COMMAND`. */
interface InnerCommand {
  readonly innerParts: readonly (ShellWord | ShellOption)[]
}

export type CommandPart = ShellWord | ShellOption | InnerCommand

export const formatShellWord = (word: ShellWord): string =>
  typeof word === 'string' ? shellQuote(word) : word.shellText
const getUnquotedText = (word: ShellWord): string =>
  typeof word === 'string' ? word : (word.unquotedText ?? word.shellText)

/** Builds a word in which the shell replaces variables, such as `pod/$leader`. */
export const wordWithShellVariables = (text: string): ShellSyntax => ({
  shellText: `"${text}"`,
  unquotedText: text,
})

/** Refers to a variable that the user sets. The command fails if it is empty. */
export const requiredShellVariable = (name: string): ShellSyntax => ({
  shellText: `"\${${name}:?}"`,
  unquotedText: `$${name}`,
})

/**
 * Builds a word that the user replaces, such as `'PASSWORD'`. Without the quotes, bash and PowerShell would
 * cut a value at `$`, `&` or a space, some of them without an error.
 */
export const quotePlaceholder = (placeholder: string): ShellSyntax => ({
  shellText: `'${placeholder.replaceAll("'", '')}'`,
  unquotedText: placeholder,
})

/** Builds the option that gives a Secret a key, with a placeholder as its value. */
export const buildSecretLiteralOption = (key: string, placeholder: string): ShellOption => [
  '--from-literal',
  concatShellWords(`${key}=`, quotePlaceholder(placeholder)),
]

/** Joins several words into one, such as `pod/` and a variable. */
export const concatShellWords = (...words: readonly ShellWord[]): ShellWord =>
  words.every((word) => typeof word === 'string')
    ? words.join('')
    : { shellText: words.map(formatShellWord).join(''), unquotedText: words.map(getUnquotedText).join('') }

/** Marks the name of a file that the program reads. */
export const toInputFileArgument = (file: ShellWord): ShellSyntax => ({
  shellText: formatShellWord(file),
  unquotedText: getUnquotedText(file),
  fileAccess: 'reads',
})

/** Marks the name of a file or folder that the program writes. */
export const toOutputFileArgument = (file: ShellWord): ShellSyntax => ({
  ...toInputFileArgument(file),
  fileAccess: 'writes',
})

/** Writes the output of a command to a file. */
export const redirectToFile = (file: ShellWord): ShellSyntax => ({
  ...toOutputFileArgument(file),
  shellText: `> ${formatShellWord(file)}`,
  isRedirection: true,
})

/** Reads the input of a command from a file. */
export const redirectFromFile = (file: ShellWord): ShellSyntax => ({
  ...toInputFileArgument(file),
  shellText: `< ${formatShellWord(file)}`,
  isRedirection: true,
})

/** Builds a command that runs elsewhere: `kubectl exec POD -- COMMAND`. */
export const commandAfterDoubleDash = (...parts: InnerCommand['innerParts']): InnerCommand => ({
  innerParts: parts,
})

const getOptionValue = ([, value]: ShellOption): ShellWord | undefined => value
const isOption = (part: CommandPart): part is ShellOption => Array.isArray(part)
export const isInnerCommand = (part: CommandPart): part is InnerCommand =>
  typeof part === 'object' && 'innerParts' in part
const isRedirection = (part: CommandPart): part is ShellSyntax =>
  typeof part === 'object' && 'isRedirection' in part
/** Checks for a positional argument, such as `pods` in `kubectl get pods`. */
const isArgument = (part: CommandPart): part is ShellWord =>
  !isOption(part) && !isInnerCommand(part) && !isRedirection(part)

/**
 * Formats a part. An option and its value become one word, `--a=b`, because some options accept a value only
 * in this form. For example, `kubectl delete --cascade orphan` reads "orphan" as the name of an object, and
 * deletes the pods too.
 */
const formatPart = (part: ShellWord | ShellOption): string => {
  if (!isOption(part)) return formatShellWord(part)
  const [name, value] = part
  return value === undefined ? name : `${name}=${formatShellWord(value)}`
}

/**
 * Checks for a string or a file name that begins with a dash. Other shell syntax is printed as the caller
 * wrote it.
 */
function looksLikeOption(word: ShellWord): boolean {
  const isStringOrFile = typeof word === 'string' || word.fileAccess !== undefined
  return isStringOrFile && getUnquotedText(word).startsWith('-')
}

/**
 * Formats each part, in the order in which they are printed. If an argument begins with a dash, the arguments
 * follow `--`, so that they are not read as options.
 */
function formatParts(parts: readonly CommandPart[]): readonly string[] {
  const argsAndOptions = parts.filter(
    (part): part is ShellWord | ShellOption => !isInnerCommand(part) && !isRedirection(part),
  )
  const innerTexts = parts.filter(isInnerCommand).flatMap((part) => part.innerParts.map(formatPart))
  const redirections = parts.filter(isRedirection).map((part) => part.shellText)
  const args = argsAndOptions.filter(isArgument)
  if (args.some(looksLikeOption)) {
    const options = argsAndOptions.filter(isOption)
    // The same `--` also serves the inner command, as in `kubectl exec -- -pod ls`.
    return [...options.map(formatPart), '--', ...args.map(formatPart), ...innerTexts, ...redirections]
  }
  const texts = argsAndOptions.map(formatPart)
  if (innerTexts.length > 0) texts.push('--', ...innerTexts)
  return [...texts, ...redirections]
}

/**
 * Records the program, arguments and files of a command, and what it changes. For `kubectl exec` and the
 * like, the inner command decides what changes.
 */
function describeCall(commandName: string, parts: readonly CommandPart[]): Omit<ProgramCall, 'text'> {
  const [program = '', ...args] = [...commandName.split(' '), ...listArguments(parts)]
  const [innerProgram, ...innerArgs] = listArguments(parts.find(isInnerCommand)?.innerParts ?? [])
  const changeScope =
    innerProgram === undefined
      ? classifyChangeScope(program, args)
      : classifyChangeScope(innerProgram, innerArgs)
  // With `--local`, kubectl reads a file and sends no request. A dry run stores nothing.
  const isHarmless =
    (program === 'kubectl' || program === 'helm') &&
    parts.filter(isOption).some(([name]) => name === '--local' || name === '--dry-run')
  return {
    program,
    args,
    readFiles: listFiles(parts, 'reads'),
    writtenFiles: listFiles(parts, 'writes'),
    changeScope: isHarmless ? 'nothing' : changeScope,
  }
}

function listArguments(parts: readonly CommandPart[]): readonly string[] {
  return parts.filter(isArgument).map(getUnquotedText)
}

/** Lists the files with this access among the arguments, the values of options and the redirections. */
function listFiles(parts: readonly CommandPart[], access: ShellSyntax['fileAccess']): readonly string[] {
  const fileNames: string[] = []
  for (const part of parts) {
    if (isInnerCommand(part)) continue
    const word = isOption(part) ? getOptionValue(part) : part
    if (typeof word === 'object' && word.fileAccess === access) fileNames.push(getUnquotedText(word))
  }
  return fileNames
}

/** The length of a line that fits next to a form, including its continuation. */
const maxLineLength = 72
const lineContinuation = ' \\'

/**
 * Builds a command from its name (a program with its subcommand, such as `kubectl delete`), arguments and
 * options. Long commands continue on the next line. Every command that the product prints comes from here.
 */
export function buildShellCommand(commandName: string, ...parts: readonly CommandPart[]): PrintedCommand {
  const text = wrapCommandLines(commandName, formatParts(parts))
  return { text, programCalls: [{ ...describeCall(commandName, parts), text }] }
}

function wrapCommandLines(commandName: string, partTexts: readonly string[]): string {
  const fullLines: string[] = []
  let line = commandName
  for (const [index, partText] of partTexts.entries()) {
    const extendedLine = `${line} ${partText}`
    const fitsOnLine = extendedLine.length + lineContinuation.length <= maxLineLength
    // A leading argument always stays on the first line, but a leading option may move to the next.
    const isLeadingArgument = index === 0 && !partText.startsWith('-')
    if (fitsOnLine || isLeadingArgument) {
      line = extendedLine
    } else {
      fullLines.push(line)
      line = `  ${partText}`
    }
  }
  return [...fullLines, line].join(`${lineContinuation}\n`)
}

/** Returns only the text of a command, for one that is shown by itself and not combined with others. */
export const formatCommandText = (commandName: string, ...parts: readonly CommandPart[]): string =>
  buildShellCommand(commandName, ...parts).text

/** Formats a command on a single line, for use within a sentence. */
export const formatInlineCommand = (commandName: string, ...parts: readonly CommandPart[]): string =>
  [commandName, ...formatParts(parts)].join(' ')

/** Checks whether a call starts with one of the command names, such as `helm` or `helm upgrade`. */
export const matchesProgramCall = (
  { program, args }: ProgramCall,
  ...commandNames: readonly string[]
): boolean => commandNames.some((commandName) => startsWithVerb([program, ...args], commandName))

export const changesCluster = ({ programCalls }: Pick<PrintedCommand, 'programCalls'>): boolean =>
  programCalls.some(({ changeScope }) => changeScope === 'cluster')
