import type { OffsetRange } from '../../text/values/positions.ts'
import { searchWholeAddress } from './addresses/addresses.ts'
import { isDatabaseConnectionString, findDatabaseConnectionSecrets } from './addresses/data-sources.ts'
import { findSecretsInComments, findTrailingCommentSecrets } from './in-comments.ts'
import { coverWholeValue, isFalseAlarm } from './marked-scalars.ts'
import { isObjectNameField, couldBeLiteralSecret } from './names.ts'
import { findSecretsInPlainText } from './plain-text.ts'
import { parseStructure } from './read-structure.ts'
import { type SecretReason, type SecretSpan, shiftSpans } from './spans.ts'
import { type ClassifiedScalar, classifyScalars } from './walk.ts'
import { findArgumentSecrets } from './arguments.ts'
import { isBareScalar, runOnDecodedText } from './scalar-styles.ts'
import { findOutermostBraces } from './outermost-braces.ts'
import { outlineStructure } from './outline-structure.ts'
import type { PositionedNode } from './text-node.ts'

// Finds the secrets in a document, such as a values file or a log, so that they can be redacted. The search
// has three levels:
// 1. The document is parsed as YAML or JSON, because a key such as `password` reveals that its value is a
//    secret. Such a scalar is "marked as secret", and its `secretReason` is not null.
// 2. Each scalar is either hidden as a whole, or passed on to level 3.
// 3. The text of a scalar is searched. That text may be another document, which goes back to level 1. `depth`
//    counts the documents around the current one.
//
// - The `name` of a scalar is the nearest key, flag or variable that names it.
// - A scalar is "bare" if it is neither quoted, nor a block after `|` or `>`.
// - A search "as plain text" ignores the structure of the document.
// - A function that takes a `document` returns offsets in that document.

/** A scalar whose node knows its position in the document. */
type DocumentScalar = ClassifiedScalar<PositionedNode>

/**
 * The deepest nesting of documents, such as JSON in YAML in a ConfigMap, that is parsed. Deeper ones are
 * searched as plain text.
 */
const maxNestingDepth = 8

/** Matches a sign of YAML or JSON: `key: value`, `"key":`, a second line, or a comment. */
const structureHintPattern = /:\s|":|\n|#/
/** Parsing is slow, and can only reveal a secret if the document has one of these hints. */
const secretHintPatterns = {
  suspiciousName:
    /pass|pw|psk|pat\b|token|secret|cred|key|auth|salt|cookie|seed|pepper|docker|data|dsn|db.?ur|user/,
  urlOrConnectionString: /:\/\/|[@;]/,
  /** `db:5432:app:user:abc` */
  pgpassLine: /:[\d*]+:[a-z*]/,
  /** An escape sequence could hide any other hint. */
  unicodeEscape: /\\u/,
}
const secretHintSources = Object.values(secretHintPatterns).map(({ source }) => source)
const anySecretHintPattern = new RegExp(secretHintSources.join('|'), 'i')

/**
 * Level 1: searches the values, the keys and the comments of a document. If the document is not worth
 * parsing, it is searched as plain text.
 */
export function findSecretsInDocument(document: string, depth = 0): readonly SecretSpan[] {
  const isWorthParsing =
    depth <= maxNestingDepth && structureHintPattern.test(document) && anySecretHintPattern.test(document)
  if (!isWorthParsing) return findSecretsInPlainText(document)
  const structure = parseStructure(document)
  if (structure === null) return searchInvalidYaml(document, depth)
  const scalars = structure.roots.flatMap((root) => classifyScalars(root))
  const keysAndValues = [...structure.keys, ...scalars.map(({ node }) => node)]
  return [
    ...scalars.flatMap((scalar) => hideOrSearchScalar(document, scalar, depth)),
    ...structure.keys.flatMap((key) => searchKey(document, key)),
    ...findSecretsInComments(document, keysAndValues, (block) => findSecretsInDocument(block, depth + 1)),
  ]
}

/** Guesses the structure from the indentation, and also searches the whole document as plain text. */
function searchInvalidYaml(document: string, depth: number): readonly SecretSpan[] {
  const scalars = outlineStructure(document).flatMap((root) => classifyScalars(root))
  const scalarRanges = scalars.map(({ node }) => node)
  return [
    ...scalars
      .filter(needsMoreThanPlainTextSearch)
      .flatMap((scalar) => hideOrSearchScalar(document, scalar, depth)),
    ...findSecretsInPlainText(document),
    ...searchEmbeddedJson(document, depth),
    ...findSecretsInComments(document, scalarRanges, (block) => findSecretsInDocument(block, depth + 1)),
  ]
}

/** Whether a search of the document as plain text could miss a secret in this scalar. */
function needsMoreThanPlainTextSearch({ node, name, text, secretReason }: DocumentScalar): boolean {
  const isMarkedAsSecret = secretReason !== null
  return (
    isMarkedAsSecret || !isBareScalar(node) || text.includes('\n') || isDatabaseConnectionString(name, text)
  )
}

function searchEmbeddedJson(document: string, depth: number): SecretSpan[] {
  return findOutermostBraces(document).flatMap(({ start, end }) => {
    const json = document.slice(start, end)
    // Searching the whole document again would only repeat this search.
    const isWholeDocument = json === document
    return isWholeDocument ? [] : shiftSpans(findSecretsInDocument(json, depth + 1), start)
  })
}

/** Matches a key such as `login failed for user`, which is probably a sentence. */
const unquotedKeyWithSpacePattern = /^[^"'].* /
/** How much of the line after a key is searched together with the key. */
const maxValueLengthAfterKey = 500

/** A log line may be valid YAML by chance. Its "key" is then a sentence, which can contain a secret too. */
function searchKey(document: string, key: OffsetRange): SecretSpan[] {
  let text = document.slice(key.start, key.end)
  // For a sentence or an HTTP header, the search must also see the rest of the line.
  const isSentence = unquotedKeyWithSpacePattern.test(text)
  const isAuthorizationHeader = text.toLowerCase() === 'authorization'
  if (isSentence || isAuthorizationHeader) {
    const [restOfLine = ''] = document.slice(key.end, key.end + maxValueLengthAfterKey).split('\n', 1)
    text += restOfLine
  }
  return shiftSpans(findSecretsInPlainText(text), key.start)
}

/** Level 2: returns a span for the whole scalar, or the secrets within its text. */
function hideOrSearchScalar(document: string, scalar: DocumentScalar, depth: number): readonly SecretSpan[] {
  const { node, text, secretReason } = scalar
  // Decoding removes the escape sequences of a quoted scalar, and the indentation of a block.
  const searchWithinText = (): readonly SecretSpan[] =>
    runOnDecodedText(document, scalar, (decodedText) =>
      findSecretsInScalarText({ ...scalar, text: decodedText }, depth),
    )

  const isMarkedAsSecret = secretReason !== null
  if (!isMarkedAsSecret) {
    // An alias (`*name`) has the offsets of its anchored value, which is searched where it is defined.
    return node.isAlias ? [] : searchWithinText()
  }
  if (isFalseAlarm(scalar)) return []

  // A literal is hidden as a whole. A variable or template such as `${PASSWORD}` only provides the secret
  // later, so we search within it.
  const valueSpans = couldBeLiteralSecret(text) ? [coverWholeValue(node, secretReason)] : searchWithinText()
  // A node ends before its closing quote, if it has one.
  const offsetAfterScalar = node.end + node.quote.length
  // The comment after a secret often names the previous secret: `password: abc # was Tr0ub4dor`.
  return [...valueSpans, ...findTrailingCommentSecrets(document, offsetAfterScalar, secretReason)]
}

/**
 * Level 3: finds the secrets in the text of a scalar. The returned offsets count from the start of `text`.
 *
 * Helm values that are already parsed have no document, so their search starts at this level. That is why
 * this level must recognise a literal secret too.
 */
export function findSecretsInScalarText(
  { text, name, secretReason }: ClassifiedScalar<unknown>,
  depth = 0,
): readonly SecretSpan[] {
  const isMarkedAsSecret = secretReason !== null
  if (isMarkedAsSecret && couldBeLiteralSecret(text))
    return [{ start: 0, end: text.length, reason: secretReason }]
  // A template is not a secret itself, but a string within it can be.
  if (isMarkedAsSecret && text.includes('{{')) return findTemplateLiterals(text, secretReason)
  if (isDatabaseConnectionString(name, text)) return findDatabaseConnectionSecrets(text)
  // The name of a Kubernetes object, as in `secretName: db-login`, is not a secret.
  if (isObjectNameField(name, text)) return []
  // A single line is also searched as a whole, because parsing it as YAML would split a password that
  // contains ` #` or `: `.
  const isSingleLine = !text.includes('\n')
  const wholeLineSpans = isSingleLine ? [...searchWholeAddress(text), ...findArgumentSecrets(name, text)] : []
  return [...wholeLineSpans, ...findSecretsInDocument(text, depth + 1)]
}

/**
 * Matches a string that a template prints, up to its closing quote: `{{ "abc" | b64enc }}`,
 * `{{ .password | default "abc" }}`.
 */
const templateLiteralPattern = /(?:\{\{-?|default|b64enc|quote) {0,9}\\?"(?<literal>[^"\\]+)/g

function findTemplateLiterals(template: string, reason: SecretReason): SecretSpan[] {
  return [...template.matchAll(templateLiteralPattern)].map((match) => {
    const { literal = '' } = match.groups ?? {}
    const end = match.index + match[0].length
    return { start: end - literal.length, end, reason }
  })
}
