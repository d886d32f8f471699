// Turns commands into a script that the user can paste, for a POSIX shell or for PowerShell, optionally with
// a text on standard input.

/** The shells that people paste commands into. `posix`: bash, zsh and others on macOS, Linux and WSL. */
export type Shell = 'posix' | 'powershell'

/**
 * Commands to paste. The standard input is a separate part, so that the page can collapse a long one. A
 * script without input has all its text in `textBeforeInput`.
 */
export interface Script {
  /** Is `posix` for PowerShell users too, if PowerShell cannot run the commands. */
  readonly shell: Shell
  readonly textBeforeInput: string
  /** Ends with a newline; empty if the commands read nothing. */
  readonly input: string
  readonly textAfterInput: string
}

/** Commands in POSIX syntax, of which one reads `input` from its standard input. */
interface CommandsWithInput {
  readonly earlierCommands?: string
  readonly readingCommand: string
  readonly input: string
  readonly laterCommands?: string
}

export const joinScriptParts = (script: Script): string =>
  script.textBeforeInput + script.input + script.textAfterInput

/**
 * Builds a script without input from POSIX commands. It stays POSIX if PowerShell cannot run the commands.
 */
export function buildShellScript(commands: string, shell: Shell): Script {
  const powershellCommands = shell === 'powershell' ? convertToPowershell(commands) : null
  if (powershellCommands === null)
    return { shell: 'posix', textBeforeInput: commands, input: '', textAfterInput: '' }
  return { shell, textBeforeInput: powershellCommands, input: '', textAfterInput: '' }
}

/**
 * Builds a script that passes a text to one of its commands. It stays POSIX if PowerShell cannot run the
 * commands.
 */
export function buildScriptWithInput(commands: CommandsWithInput, shell: Shell): Script {
  const powershellScript = shell === 'powershell' ? buildHereStringScript(commands) : null
  return powershellScript ?? buildHereDocumentScript(commands)
}

/** Builds the POSIX form: `COMMAND <<'VALUES'`, the input, and `VALUES`. */
function buildHereDocumentScript({
  earlierCommands = '',
  readingCommand,
  input,
  laterCommands = '',
}: CommandsWithInput): Script {
  const delimiter = pickDelimiter(input)
  return {
    shell: 'posix',
    textBeforeInput: joinNonEmptyLines(earlierCommands, `${readingCommand} <<'${delimiter}'\n`),
    input,
    textAfterInput: joinNonEmptyLines(delimiter, laterCommands),
  }
}

// oxlint-disable-next-line no-control-regex
const onlyAsciiPattern = /^[\0-\x7f]*$/

/**
 * Builds the PowerShell form: `@'`, the input, and `'@ | COMMAND`. Returns null if PowerShell cannot run the
 * commands.
 */
function buildHereStringScript({
  earlierCommands = '',
  readingCommand,
  input,
  laterCommands = '',
}: CommandsWithInput): Script | null {
  const convertedEarlierCommands = convertToPowershell(earlierCommands)
  const convertedReadingCommand = convertToPowershell(readingCommand)
  const convertedLaterCommands = convertToPowershell(laterCommands)
  if (
    convertedEarlierCommands === null ||
    convertedReadingCommand === null ||
    convertedLaterCommands === null
  )
    return null
  // Windows PowerShell 5 passes text to programs as ASCII unless it is told otherwise
  // (`about_Preference_Variables`).
  const encodingStatement = onlyAsciiPattern.test(input)
    ? ''
    : '$OutputEncoding = [Text.UTF8Encoding]::new()\n'
  return {
    shell: 'powershell',
    textBeforeInput: joinNonEmptyLines(convertedEarlierCommands, `${encodingStatement}@'\n`),
    input,
    textAfterInput: joinNonEmptyLines(`'@ | ${convertedReadingCommand}`, convertedLaterCommands),
  }
}

/** Picks a delimiter for a here-document that is not a line of the text. */
function pickDelimiter(text: string): string {
  const lines = new Set(text.split('\n'))
  let delimiter = 'VALUES'
  while (lines.has(delimiter)) delimiter += '_'
  return delimiter
}

function joinNonEmptyLines(...lines: readonly string[]): string {
  return lines.filter((line) => line !== '').join('\n')
}

const posixContinuation = ' \\\n'
const powershellContinuation = ' `\n'

/**
 * Matches the two things that PowerShell writes differently: a word in single quotes, such as `'it'\''s'`,
 * and a line continuation. One pattern finds both, so that a continuation within quotes stays part of the
 * word.
 */
const quotedWordOrContinuationPattern = /'(?:[^']|'\\'')*'| \\\n/g
/** Matches pipes, redirections, lists, substitutions, escapes and environment variables of a POSIX shell. */
const posixOnlySyntaxPattern = /[|<>(){}&;`\\]|\$(?![a-z])/
/** Matches a line that is empty, a comment, or the call of a program that is the same on Windows. */
const portableLinePattern =
  /^\s*(?:$|#|(?:argocd|aws|az|cd|clusterctl|crane|docker|eksctl|flux|gcloud|git|helm|kind|kubectl|minikube|oc|scp|sops|terraform|tofu|vcluster|vcluster-wizard|winget) )/

/** Matches the line of `formatEnsureNamespaceCommand`. Windows PowerShell 5 has no `||`. */
const fallbackLinePattern =
  /^(?<first>kubectl [\w -]+) --ignore-not-found \| grep \. \|\| (?<second>kubectl [\w -]+)$/gm

/** Returns the same commands for PowerShell, or null if it cannot run them. */
export function convertToPowershell(posixCommands: string): string | null {
  const textOutsideQuotes = posixCommands.replaceAll(quotedWordOrContinuationPattern, '')
  if (posixOnlySyntaxPattern.test(textOutsideQuotes.replaceAll(fallbackLinePattern, ''))) return null
  if (!textOutsideQuotes.split('\n').every((line) => portableLinePattern.test(line))) return null
  // Windows PowerShell 5 loses double quotes in arguments of programs (`about_Parsing`, "Passing arguments
  // that contain quote characters").
  const partsToConvert = posixCommands.match(quotedWordOrContinuationPattern) ?? []
  if (partsToConvert.some((part) => part.includes('"'))) return null
  return posixCommands
    .replaceAll(fallbackLinePattern, '$<first>; if ($$LASTEXITCODE) { $<second> }')
    .replaceAll(quotedWordOrContinuationPattern, (part) =>
      part === posixContinuation ? powershellContinuation : convertQuotedWord(part),
    )
}

/** A POSIX shell writes a single quote within single quotes like this. */
const posixEscapedQuote = String.raw`'\''`
/** Matches the quotation marks that PowerShell treats as single quotes (`about_Quoting_Rules`). */
const powershellQuotePattern = /['‘’‚‛]/g

/** PowerShell doubles a quote within a string, so `'it'\''s'` becomes `'it''s'`. */
function convertQuotedWord(posixWord: string): string {
  const content = posixWord.slice(1, -1).replaceAll(posixEscapedQuote, "'")
  return `'${content.replaceAll(powershellQuotePattern, (quote) => quote + quote)}'`
}

/** Matches `'@` at the start of a line, which ends a here-string of PowerShell. */
const hereStringEndPattern = /^['‘’‚‛]@/m
/** Matches a control character other than the line feed. */
const controlCharacterPattern = /(?!\n)\p{Cc}/u

/**
 * Checks whether a text reaches a program unchanged when it is pasted. Terminals act on control characters,
 * such as tabs, and a line that ends a here-string would end it too early.
 */
export function isPasteable(text: string): boolean {
  return !controlCharacterPattern.test(text) && !hereStringEndPattern.test(text)
}
