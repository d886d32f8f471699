import { findLineIndex, indexTextPositions } from '../../core/text/values/positions.ts'
import { rewriteYamlCommandsAsShell } from './command-lines.ts'
import { parseCommandPrefix, type CommandPrefix } from './command-start.ts'

// Finds the places where a text runs one of the programs `helm` and `vcluster`. This takes three steps:
// 1. `createShellText` prepares the text.
// 2. `findProgramMentions` finds each place that names one of the programs.
// 3. `parseProgramCall` reads the text before such a name, to see whether the program is really run.

/** A text in the syntax of a shell. It has the same line numbers as the original text. */
export interface ShellText {
  readonly text: string
  readonly lineStarts: ReturnType<typeof indexTextPositions>['lineStarts']
  /**
   * Whether the text has a `then` or `do` anywhere. If so, `if helm …` is a condition of the shell. Otherwise
   * that `if` starts an English sentence.
   */
  readonly hasShellConditions: boolean
}

/** Matches a `then` or `do` that starts a statement. */
const thenOrDoPattern = /(?:;|^)[ \t]*(?:then|do)\b/m

export function createShellText(originalText: string): ShellText {
  const text = rewriteYamlCommandsAsShell(originalText)
  return {
    text,
    lineStarts: indexTextPositions(text).lineStarts,
    hasShellConditions: thenOrDoPattern.test(text),
  }
}

/** A place where the text names a program, followed by a space. In `/bin/helm3 list`, that is `helm3`. */
interface ProgramMention {
  /** `helm` or `vcluster`, however the text spells the name. */
  readonly programName: string
  readonly startOffset: number
  readonly argumentsOffset: number
  /** Whether a quote directly follows the name, as in `"$HELM" install`. */
  readonly hasClosingQuote: boolean
}

/** Returns a pattern that matches the given patterns one after the other. */
const matchInSequence = (...patterns: readonly RegExp[]): RegExp =>
  new RegExp(patterns.map(({ source }) => source).join(''))

/** Returns a pattern that matches any of the given patterns. */
const matchAnyOf = (...patterns: readonly RegExp[]): RegExp =>
  new RegExp(`(?:${patterns.map(({ source }) => source).join('|')})`)

const namePattern = matchInSequence(
  matchAnyOf(
    /(?<![\w-])/, // The name starts a word, so `my-helm` does not count.
    /(?<=\s-)/, // A Makefile may have `-helm`.
    /(?<=microk8s\.)/, // MicroK8s has `microk8s.helm`.
  ),
  /(?<name>helm|vcluster)/,
  // An optional ending, as in `helm3`, `vcluster-cli` or the downloaded `vcluster-linux-amd64`.
  /(?:[34]|-cli|[-_][\w.-]{0,40}(?:linux|darwin|windows)[-_]\w+)?/,
  // An optional extension or image tag, as in `helm.exe` or `helm:3.17`.
  /(?:\.exe|:[\w.]+)?/,
)

/** Matches a variable that is named after a program: `$HELM`, `$(HELM)` or `${MY_VCLUSTER_BIN}`. */
const variablePattern = /\$[{(]?(?:\w{0,40}_)?(?<nameInVariable>HELM|helm|VCLUSTER|vcluster)\w{0,40}[)}]?/

const mentionPattern = new RegExp(
  matchInSequence(
    matchAnyOf(namePattern, variablePattern),
    /(?<closingQuote>["']?)/,
    /(?=[ \t])/, // A space must follow.
  ),
  'g',
)

export function* findProgramMentions(text: string): Generator<ProgramMention> {
  for (const match of text.matchAll(mentionPattern)) {
    const { name, nameInVariable, closingQuote } = match.groups ?? {}
    yield {
      programName: name ?? nameInVariable?.toLowerCase() ?? '',
      startOffset: match.index,
      argumentsOffset: match.index + match[0].length,
      hasClosingQuote: Boolean(closingQuote),
    }
  }
}

/** A place where the text runs a program. */
export interface CallInScript {
  readonly programName: string
  readonly lineIndex: number
  readonly argumentsOffset: number
  /** What the text before the program says about the command. */
  readonly prefix: CommandPrefix
}

/** No real command has this many characters before its program. */
export const maxPrefixLength = 300

/**
 * Returns the call at a mention. Returns null if the program is not run there, as in
 * `echo "Run helm install"`.
 */
export function parseProgramCall(
  { text, lineStarts, hasShellConditions }: ShellText,
  { programName, startOffset, argumentsOffset, hasClosingQuote }: ProgramMention,
): CallInScript | null {
  const lineIndex = findLineIndex(lineStarts, startOffset)
  const lineStart = lineStarts[lineIndex] ?? 0
  if (startOffset - lineStart > maxPrefixLength) return null

  const textBeforeName = text.slice(lineStart, startOffset)
  const prefix = parseCommandPrefix(
    removeTextAttachedToName(textBeforeName, hasClosingQuote),
    hasShellConditions,
  )
  return prefix ? { programName, lineIndex, argumentsOffset, prefix } : null
}

/** Matches the text that is attached to the front of a program's name. */
const attachedTextPattern = matchInSequence(
  // The attached text starts a word: at the start of the line, or after a space, a quote or a shell operator.
  /(?<=^|[\s"'`;&|(])/,
  matchAnyOf(
    // A folder: an optional drive, then variables or ordinary characters, then a slash. Examples are
    // `/usr/bin/`, `C:\tools\` and `$(BIN)/`.
    /(?:[A-Za-z]:)?(?:\$\(\w+\)|[^\s"'`;&|()<>=:#])*[/\\]/,
    /microk8s\./,
    // The modifiers of a Makefile recipe, as in `@helm`.
    /[@+-]+/,
  ),
  // The text ends where the name starts.
  /$/,
)
const trailingQuotePattern = /["']$/

/**
 * Removes the folder, opening quote or other text that is attached to the front of a program's name. For
 * example, in `sudo "/bin/helm" list`, the text before the name is `sudo "/bin/`, and the result is `sudo `.
 */
function removeTextAttachedToName(textBeforeName: string, hasClosingQuote: boolean): string {
  const remainingText = textBeforeName.replace(attachedTextPattern, '')
  return hasClosingQuote ? remainingText.replace(trailingQuotePattern, '') : remainingText
}
