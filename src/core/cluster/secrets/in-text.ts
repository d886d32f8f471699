import { secretPlaceholder } from '../../text/values/placeholders.ts'
import type { OffsetRange } from '../../text/values/positions.ts'
import { searchWholeAddress } from './addresses.ts'
import { isDatabaseConnectionString, findDatabaseConnectionSecrets } from './data-sources.ts'
import { findSecretsInComments, findTrailingCommentSecrets } from './in-comments.ts'
import {
  isObjectNameField,
  doesNameSuggestPassword,
  couldBeLiteralSecret,
  looksLikeRandomPassword,
} from './names.ts'
import { findSecretsInPlainText } from './plain-text.ts'
import { parseStructure } from './read-structure.ts'
import { type SecretReason, type SecretSpan, shiftSpans } from './spans.ts'
import { type ClassifiedScalar, classifyScalars } from './walk.ts'
import { findArgumentSecrets } from './arguments.ts'
import { isBareScalar, searchScalarOfAnyStyle } from './scalar-styles.ts'
import { findOutermostBraces } from './outermost-braces.ts'
import { outlineStructure } from './outline-structure.ts'
import type { PositionedNode } from './text-node.ts'

// Finds the secrets in a document, such as a values file or a log, so that they can be redacted. The search
// has three levels:
// 1. `findSecretsInDocument` parses the document as YAML or JSON, because a key such as `password` reveals
//    that its value is a secret.
// 2. `searchScalar` decides from the place of a scalar whether to hide it as a whole, or to look inside.
// 3. `findSecretsInScalarText` looks inside. The text may be another document, which goes back to level 1.
//    `depth` counts the documents around the current one.
//
// - The `name` of a scalar is the nearest key, flag or variable that names it.
// - A scalar is "marked as secret" if its place in the document, such as the key `password`, says that it is
//   one. Its `secretReason` is then not null.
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
 * Searches the values, the keys and the comments of a document. If the document is not worth parsing, it is
 * searched as plain text.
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
    ...scalars.flatMap((scalar) => searchScalar(document, scalar, depth)),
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
      .flatMap((scalar) => searchScalar(document, scalar, depth)),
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

/** Finds the secrets in one scalar of a document. */
function searchScalar(document: string, scalar: DocumentScalar, depth: number): readonly SecretSpan[] {
  const { node, text, secretReason } = scalar
  const isMarkedAsSecret = secretReason !== null
  if (!isMarkedAsSecret) {
    // An alias (`*name`) has the offsets of its anchored value, which is searched where it is defined.
    return node.isAlias ? [] : lookInsideScalar(document, scalar, depth)
  }

  const isLiteral = couldBeLiteralSecret(text)
  const isFalseAlarm = isProse(scalar) || (isLiteral && isHarmlessJsonNumber(scalar))
  if (isFalseAlarm) return []
  // A literal is hidden as a whole. A variable or template such as `${PASSWORD}` only provides the secret
  // later, so we look inside it.
  const valueSpans = isLiteral
    ? [coverWholeValue(node, secretReason)]
    : lookInsideScalar(document, scalar, depth)
  // A node ends before its closing quote, if it has one.
  const offsetAfterScalar = node.end + node.quote.length
  // The comment after a secret often names the previous secret: `password: abc # was Tr0ub4dor`.
  return [...valueSpans, ...findTrailingCommentSecrets(document, offsetAfterScalar, secretReason)]
}

/** Searches the text of a scalar after its escape sequences or its indentation have been removed. */
function lookInsideScalar(document: string, scalar: DocumentScalar, depth: number): readonly SecretSpan[] {
  return searchScalarOfAnyStyle(document, scalar, (text) =>
    findSecretsInScalarText({ ...scalar, text }, depth),
  )
}

/** Matches a word that is typical of English sentences, such as `the` or `not`. */
const commonWordPattern = /(?:^| )(?:the|an?|is|are|not|to|of|for|in) /i

/** Whether a value under a secret-like key is only a sentence, as in `token: not found in the request`. */
function isProse({ node, name, text, secretReason }: DocumentScalar): boolean {
  const hasSecretLikeKey = secretReason === 'name says secret'
  const canBeProse = hasSecretLikeKey && isBareScalar(node) && !doesNameSuggestPassword(name)
  if (!canBeProse) return false
  return commonWordPattern.test(text) && !text.split(/\s/).some(looksLikeRandomPassword)
}

/**
 * Whether a value is like the `1234` in `"token": 1234`. A key in double quotes is taken as a sign of JSON.
 */
function isUnquotedJsonValue(node: PositionedNode): boolean {
  const isInJson = node.hasDoubleQuotedKey === true
  return isInJson && node.quote === ''
}

const onlyDigitsPattern = /^\d+$/

/**
 * A number in JSON is a secret only under the name of a password: in `"password": 1234`, but not in
 * `"token": 1234`.
 */
function isHarmlessJsonNumber({ node, name, text }: DocumentScalar): boolean {
  return isUnquotedJsonValue(node) && onlyDigitsPattern.test(text) && !doesNameSuggestPassword(name)
}

function coverWholeValue(node: PositionedNode, reason: SecretReason): SecretSpan {
  // JSON stays valid only if the placeholder is in quotes.
  const replacement = isUnquotedJsonValue(node) ? `"${secretPlaceholder}"` : secretPlaceholder
  return { start: node.blockIndicatorOffset ?? node.start, end: node.end, reason, replacement }
}

/**
 * Finds the secrets in the text of a scalar: the whole text, a part of a URL or connection string, or secrets
 * in an embedded document. The returned offsets count from the start of `text`.
 */
export function findSecretsInScalarText(
  { text, name, secretReason }: ClassifiedScalar<unknown>,
  depth = 0,
): readonly SecretSpan[] {
  const isMarkedAsSecret = secretReason !== null
  // Other files call this function directly, for Helm values that are already parsed. A literal secret has
  // not been hidden yet in that case.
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
