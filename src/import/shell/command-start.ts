// Decides whether `helm` or `vcluster` in a line of text is really run as a command, by looking at the text
// before the word.

/** What the text to the left of a program's name says about the command. */
export interface CommandPrefix {
  /** The quote that ends the command, if the command is a string of another language: `sh 'helm …'`. */
  readonly enclosingQuote: string | null
  /** Whether the line begins with `#`: a comment, or the prompt of root. */
  readonly isAfterLeadingHash: boolean
  /** The command whose output it reads: `cat a.yaml` in `cat a.yaml | helm`. */
  readonly pipedInCommand: string | null
}

/** Matches the `#` of a comment or prompt, or the `##` of a heading. */
const leadingHashesPattern = /^\s*(?<hashes>#+)/
/** Matches a key before the command, such as `- run: ` or `command = `. */
const leadingKeyPattern = /^(?:- +)*["']?(?<key>[\w.:-]+)["']?(?::| *=) +/
/** Matches keys of pipelines and manifests whose value is a text for people. */
const descriptiveKeyPattern =
  /name|title|description|desc|summary|msg|message|label|note|help|error|usage|example|hint/i
/** Matches a text that ends in a pipeline, such as `cat a.yaml | sudo `. */
const lastPipePattern = /(?:^|[;&|])(?<pipedInCommand>[^;&|]+)\|[^;&|]*$/

/**
 * Reads the text between the start of a line and a program's name. Returns null if the program is only
 * mentioned, as after `echo "Run ` or `Now run `.
 * @param isShellScript whether the whole text has the `then` or `do` of a shell. Only then is a leading `if`
 *   a keyword, and not the start of an English sentence.
 */
export function parseCommandPrefix(textBeforeProgram: string, isShellScript: boolean): CommandPrefix | null {
  const hashCount = leadingHashesPattern.exec(textBeforeProgram)?.groups?.['hashes']?.length ?? 0
  const isHeading = hashCount > 1
  if (isHeading) return null

  const uncommentedText = textBeforeProgram.replace(leadingHashesPattern, '').trimStart()
  const key = leadingKeyPattern.exec(uncommentedText)?.groups?.['key'] ?? ''
  if (descriptiveKeyPattern.test(key)) return null

  const textAfterKey = uncommentedText.replace(leadingKeyPattern, '')
  const { textBeforeQuote, openQuote, shellText } = splitAtOpenQuote(textAfterKey)
  // In `echo "$(helm list)"`, the `$(` runs the program, so the quote before it does not matter.
  const isInCommandSubstitution = shellText.endsWith('$(')
  const enclosingQuote = isInCommandSubstitution ? null : openQuote
  if (enclosingQuote !== null && !isStringExecuted(textBeforeQuote)) return null
  if (!canPrecedeCommand(shellText, isShellScript)) return null

  return {
    enclosingQuote,
    isAfterLeadingHash: hashCount > 0,
    pipedInCommand: lastPipePattern.exec(textAfterKey)?.groups?.['pipedInCommand']?.trim() ?? null,
  }
}

/** A text that is split at a quote that is never closed. */
interface OpenQuoteSplit {
  /** Empty if there is no open quote. */
  readonly textBeforeQuote: string
  readonly openQuote: string | null
  /** The text after the quote, or the whole text if there is no open quote. */
  readonly shellText: string
}

/**
 * A word that stands in for each string and substitution, so that their characters are not mistaken for shell
 * syntax.
 */
const neutralWord = 'x'
/** Matches `"a"` or `'a'`, or else everything from a quote that is never closed. */
const quotedStringPattern = /"(?:\\.|[^"\\])*"|'[^']*'|(?<unclosedString>["'].*)/g
const firstQuotePattern = /^(?<textBeforeQuote>[^"']*)(?<openQuote>["'])(?<shellText>.*)$/

/** Splits `A="b" sh -c 'sudo ` into `A=x sh -c `, `'` and `sudo `. */
function splitAtOpenQuote(text: string): OpenQuoteSplit {
  // A closed string is replaced by the neutral word. An unclosed string is captured by the pattern, and
  // stays.
  const textWithoutClosedStrings = text.replaceAll(
    quotedStringPattern,
    (_, unclosedString?: string) => unclosedString ?? neutralWord,
  )
  const groups = firstQuotePattern.exec(textWithoutClosedStrings)?.groups
  if (!groups) return { textBeforeQuote: '', openQuote: null, shellText: textWithoutClosedStrings }
  const { textBeforeQuote = '', openQuote = '', shellText = '' } = groups
  return { textBeforeQuote, openQuote, shellText }
}

/** The things that take a quoted string, and run that string as a command. */
const stringRunnerSources = [
  String.raw`(?:ba|da|z)?sh(?: +-\w+)*`, // sh, bash -c
  'eval|ssh .*|su .*-c', // Other commands of a shell.
  'bat|pwsh|powershell|script:|inline:', // Steps of pipelines.
  'local|run|system', // Functions of other languages, as in system("…").
  'pei?', // pe and pei of demo scripts.
]
const endsWithStringRunnerPattern = new RegExp(
  String.raw`(?:^|[\s;&|({])(?:${stringRunnerSources.join('|')})[ (]*$`,
)
/** Matches an empty text, or the `- ` of a list item. */
const blankOrListMarkerPattern = /^[-\s]*$/

/**
 * Checks whether a quoted string is run as a command, judging by the text before its opening quote. That is
 * so in `sh -c 'helm …'` and for a string that stands alone, but not in `echo 'helm …'`.
 */
function isStringExecuted(textBeforeQuote: string): boolean {
  return endsWithStringRunnerPattern.test(textBeforeQuote) || blankOrListMarkerPattern.test(textBeforeQuote)
}

/** The programs that run their further, unquoted arguments as a command, as in `sudo helm …`. */
const wrapperProgramSources = [
  'sudo|time|exec|eval|command|env|nohup|timeout|xargs|call', // These run it on the same machine.
  'microk8s|ssh|docker|podman|kubectl', // These run it in another environment.
  'pei?', // pe and pei of demo scripts.
  String.raw`(?:\w*_)?(?:retry|run|try|exec|execute)(?:_\w+)?`, // The user's own functions, such as with_retry.
]
const wrapperProgramPattern = new RegExp(`^(?:${wrapperProgramSources.join('|')})$`)
/** Matches the at sign in the Makefile recipe `@sudo helm`. */
const makefilePrefixPattern = /^[@+-]+/
const trailingCommentPattern = /\s#/

/** Checks whether the last statement has no program yet, or only a wrapper such as `sudo`. */
function canPrecedeCommand(shellText: string, isShellScript: boolean): boolean {
  if (trailingCommentPattern.test(shellText)) return false
  const firstProgram = listLastStatementWords(shellText).find((word) => isProgramName(word, isShellScript))
  if (firstProgram === undefined) return true
  return wrapperProgramPattern.test(firstProgram.replace(makefilePrefixPattern, ''))
}

/** Matches `${NAME}`, `${{ name }}` or `$(command)`. */
const substitutionPattern = /\$\{+[^{}]*\}+|\$\([^()]*\)/g
const statementSeparatorPattern = /[;&|(){]/
/** Matches the options of a Dockerfile instruction, such as `RUN --mount=type=cache`. */
const dockerRunOptionsPattern = /^RUN --.*/

function listLastStatementWords(shellText: string): readonly string[] {
  const statements = shellText.replaceAll(substitutionPattern, neutralWord).split(statementSeparatorPattern)
  const lastStatement = statements.at(-1) ?? ''
  return lastStatement.trim().replace(dockerRunOptionsPattern, '').split(/\s+/)
}

const conditionKeywordPattern = /^(?:if|elif|while|until)$/
/** Matches a word that can precede any command, such as `then`, the prompt `$` or the list number `1.`. */
const keywordOrPromptPattern = /^(?:then|do|else|!|[-$>%@]|\d+\.|RUN|CMD|ENTRYPOINT)$/
/** Matches the start of `KUBECONFIG=a`. */
const variableAssignmentPattern = /^\w+=/

function isProgramName(word: string, isShellScript: boolean): boolean {
  const isConditionKeyword = isShellScript && conditionKeywordPattern.test(word)
  const isShellSyntax =
    isConditionKeyword || keywordOrPromptPattern.test(word) || variableAssignmentPattern.test(word)
  return word !== '' && !isShellSyntax
}
