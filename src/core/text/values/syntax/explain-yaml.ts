import type { YAMLException } from 'js-yaml'
import { t } from '../../../../i18n/index.ts'
import { limitMessages } from '../limits.ts'
import { findYamlMistake, type YamlMistake } from './mistakes.ts'

// Rewrites the error messages of the YAML parser as sentences that a user can act on.

/** Our `reason` with its `line` and `column`, and optionally an `endColumn` and a `fix`. */
type YamlExplanation = Omit<YamlMistake, 'endColumn'> & Partial<Pick<YamlMistake, 'endColumn'>>

interface MessageExplanation {
  readonly messagePattern: RegExp
  readonly explain: () => string
}

/**
 * A mistake that we recognise by the text of its line, before and after the column that the parser reports.
 */
interface InlineMistake {
  readonly beforePattern: RegExp
  readonly afterPattern?: RegExp
  readonly explain: () => string
}

/** Plain explanations of the parser's messages. The first match counts. */
const messageExplanations: readonly MessageExplanation[] = [
  {
    messagePattern: /^tab characters/,
    explain: () => t`YAML does not allow tabs for indentation; use spaces.`,
  },
  {
    messagePattern: /^bad indentation|^deficient indentation/,
    explain: () => t`this line is indented differently from those around it.`,
  },
  {
    messagePattern: /^unidentified alias/,
    explain: () =>
      t`an alias (*name) refers to an anchor (&name) that is not defined before it. Put text that starts with a star in quotes.`,
  },
  {
    messagePattern: /^name of an alias/,
    explain: () => t`a star starts an alias in YAML. For a literal star, use quotes: "*".`,
  },
  {
    messagePattern: /^end of the stream or a document|^can not read a block mapping/,
    explain: () =>
      t`this line does not continue the settings above it. Check the line before it, and the indentation of both.`,
  },
  { messagePattern: /^recursive alias/, explain: () => t`an alias refers to a value that contains it.` },
  {
    messagePattern: /non-printable/,
    explain: () => t`the text contains a control character, which YAML does not allow.`,
  },
  { messagePattern: /^nesting exceeded/, explain: limitMessages.depth },
  { messagePattern: /^aliases exceeded/, explain: limitMessages.aliases },
  { messagePattern: /^merge keys exceeded/, explain: limitMessages.mergedKeys },
  {
    messagePattern: /^unexpected end of the stream within a flow/,
    explain: () => t`a bracket or brace is never closed.`,
  },
  {
    messagePattern: /^unexpected end of the (?:stream|document) within a (?:single|double) quoted/,
    explain: () => t`a quote is never closed.`,
  },
  {
    messagePattern: /^a whitespace character is expected/,
    explain: () => t`a space is missing after the colon.`,
  },
  { messagePattern: /^expected ':'/, explain: () => t`a colon is missing after this key.` },
  {
    messagePattern: /^a line break is expected/,
    explain: () => t`the text of a | or > block begins on the next line. For a literal > or |, use quotes.`,
  },
  {
    messagePattern: /^directives end mark/,
    explain: () => t`a line cannot begin with %; put the text in quotes.`,
  },
  { messagePattern: /^expected the node content/, explain: () => t`a value is missing before this comma.` },
  { messagePattern: /^missed comma/, explain: () => t`a comma is missing between two entries.` },
  {
    messagePattern: /^unknown escape sequence|^expected hexadecimal/,
    explain: () => t`a backslash in double quotes starts no known escape; write \\\\ or use single quotes.`,
  },
]

/**
 * The parser reports all of these mistakes as bad indentation, because it expects the next key there. The
 * comment above each entry is an example of the mistake.
 */
const inlineMistakes: readonly InlineMistake[] = [
  // a: 'it's'
  {
    beforePattern: /["']\s*$/,
    explain: () => t`there is text after a closing quote. Double the quotes inside single quotes.`,
  },
  // a: [b] c
  {
    beforePattern: /[\]}]\s*$/,
    afterPattern: /^\S/,
    explain: () => t`there is text after a closing bracket; put the whole value in quotes.`,
  },
  // a: - b
  {
    beforePattern: /:\s+$/,
    afterPattern: /^-\s/,
    explain: () => t`a list must start on its own line, below its key.`,
  },
  // a: @b
  {
    beforePattern: /:\s+$/,
    afterPattern: /^[@`%,\]}]/,
    explain: () => t`a value cannot begin with this sign; put it in quotes.`,
  },
  // a: b: c
  {
    beforePattern: /:\s+\S.*$/,
    afterPattern: /^:(?:\s|$)/,
    explain: () => t`there is a second colon on this line; put the value in quotes.`,
  },
]

/**
 * Matches the errors that the parser may report on a later line than the mistake. For example, it notices an
 * unclosed quote only at the end of the text.
 */
const lateErrorPattern =
  /^(?:tab characters|bad indentation|deficient indentation|end of the stream|can not read|unexpected end|missed comma|expected|a whitespace|a line break|directives end)/
/** Matches our own message "a key must not be a list or a map", which `yaml.ts` has the parser throw. */
const collectionAsKeyPattern = /must not be a list/
const lineBreakPattern = /\r\n?|\n/

/**
 * Returns why a text is not valid YAML, and where. It points to the mistake itself if it can, else to the
 * line and column that the parser reports.
 */
export function explainYamlError(error: YAMLException, source: string): YamlExplanation {
  const parserMessage = error.reason
  const lineIndex = error.mark?.line ?? 0
  const columnIndex = error.mark?.column ?? 0
  const line = lineIndex + 1
  const actualMistake = lateErrorPattern.test(parserMessage) ? findYamlMistake(source, line) : null
  if (actualMistake) return actualMistake

  const lineText = source.split(lineBreakPattern)[lineIndex] ?? ''
  const reason =
    explainByLineText(parserMessage, lineText, columnIndex) ?? explainParserMessage(parserMessage)
  return { reason, line, column: columnIndex + 1 }
}

/** Returns null if the text of the line tells no more than the parser's message. */
function explainByLineText(parserMessage: string, lineText: string, columnIndex: number): string | null {
  const inlineMistake = parserMessage.includes('indentation')
    ? findInlineMistake(lineText, columnIndex)
    : undefined
  if (inlineMistake) return inlineMistake.explain()
  // YAML reads `{{ name }}` as a map whose key is a map.
  const isUnquotedTemplate = collectionAsKeyPattern.test(parserMessage) && lineText.includes('{{')
  return isUnquotedTemplate ? t`braces begin a map in YAML; put {{ }} in quotes.` : null
}

function findInlineMistake(lineText: string, columnIndex: number): InlineMistake | undefined {
  const textBefore = lineText.slice(0, columnIndex)
  const textAfter = lineText.slice(columnIndex)
  return inlineMistakes.find(
    ({ beforePattern, afterPattern }) =>
      beforePattern.test(textBefore) && (!afterPattern || afterPattern.test(textAfter)),
  )
}

/** Returns our explanation of a message, or else the message itself as a sentence. */
function explainParserMessage(parserMessage: string): string {
  const explanation = messageExplanations.find(({ messagePattern }) => messagePattern.test(parserMessage))
  return explanation ? explanation.explain() : `${parserMessage}.`
}
