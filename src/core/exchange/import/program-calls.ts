import { findLineIndex, indexTextPositions } from '../../text/values/positions.ts'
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

/** A name starts a word, so `my-helm` does not count. But `-helm` in a Makefile and `microk8s.helm` do. */
const nameStartPattern = /(?:(?<![\w-])|(?<=\s-|microk8s\.))/
/** Matches the ending of `helm3`, `vcluster-cli` or `vcluster-linux-amd64`. */
const nameEndingPattern = /(?:[34]|-cli|[-_][\w.-]{0,40}(?:linux|darwin|windows)[-_]\w+)?/
/** Matches the ending of `helm.exe`, or of the image `helm:3.17`. */
const extensionOrTagPattern = /(?:\.exe|:[\w.]+)?/
/** Matches a program's name with its optional endings. */
const namePattern = new RegExp(
  `${nameStartPattern.source}(?<name>helm|vcluster)${nameEndingPattern.source}${extensionOrTagPattern.source}`,
)
/** Matches a variable that is named after a program: `$HELM`, `$(HELM)` or `${MY_VCLUSTER_BIN}`. */
const variablePattern = /\$[{(]?(?:\w{0,40}_)?(?<nameInVariable>HELM|helm|VCLUSTER|vcluster)\w{0,40}[)}]?/
/** Matches a name or a variable with an optional closing quote, if a space follows. */
const mentionPattern = new RegExp(
  String.raw`(?:${namePattern.source}|${variablePattern.source})(?<closingQuote>["']?)(?=[ \t])`,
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
export interface ProgramCall {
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
): ProgramCall | null {
  const lineIndex = findLineIndex(lineStarts, startOffset)
  const lineStart = lineStarts[lineIndex] ?? 0
  if (startOffset - lineStart > maxPrefixLength) return null

  const textBeforeProgram = removeStartOfProgramWord(text.slice(lineStart, startOffset), hasClosingQuote)
  const prefix = parseCommandPrefix(textBeforeProgram, hasShellConditions)
  return prefix ? { programName, lineIndex, argumentsOffset, prefix } : null
}

/** A word starts at the start of the text, or after a space, a quote or an operator of the shell. */
const wordStartPattern = /(?<=^|[\s"'`;&|(])/
/** Matches `/usr/bin/`, `C:\tools\` and `$(BIN)/`. */
const folderPattern = /(?:[A-Za-z]:)?(?:\$\(\w+\)|[^\s"'`;&|()<>=:#])*[/\\]/
/** Matches a last word that is a folder, `microk8s.`, or the `@`, `+` and `-` of a Makefile recipe. */
const attachedTextPattern = new RegExp(
  String.raw`${wordStartPattern.source}(?:${folderPattern.source}|microk8s\.|[@+-]+)$`,
)
const trailingQuotePattern = /["']$/

/**
 * Removes the characters that are attached to the front of a program's name. For example, in
 * `sudo "/bin/helm" list`, the text before the name is `sudo "/bin/`, and the result is `sudo `.
 */
function removeStartOfProgramWord(textBeforeName: string, hasClosingQuote: boolean): string {
  const remainingText = textBeforeName.replace(attachedTextPattern, '')
  return hasClosingQuote ? remainingText.replace(trailingQuotePattern, '') : remainingText
}
