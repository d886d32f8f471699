import { secretPlaceholder } from '../../text/values/placeholders.ts'
import { couldBeLiteralSecret, doesNameSuggestPassword, looksLikeRandomPassword } from './names.ts'
import { isBareScalar } from './scalar-styles.ts'
import type { SecretReason, SecretSpan } from './spans.ts'
import type { PositionedNode } from './text-node.ts'
import type { ClassifiedScalar } from './walk.ts'

// Deals with a scalar of a YAML or JSON document that is marked as secret by its place, such as the value of
// the key `token`. The `name` of a scalar is the nearest key, flag or variable that names it.

type MarkedScalar = ClassifiedScalar<PositionedNode>

/** Checks whether a marked scalar is no secret after all. */
export function isFalseAlarm(scalar: MarkedScalar): boolean {
  return isProse(scalar) || isHarmlessJsonNumber(scalar) || isMapWithOnlyPath(scalar)
}

/**
 * In a template that is not valid YAML, `serviceAccountToken: {path: token}` is read as a scalar. Other maps
 * stay hidden as a whole, because they may contain the secret.
 */
function isMapWithOnlyPath({ node, text, secretReason }: MarkedScalar): boolean {
  return secretReason === 'name says secret' && isBareScalar(node) && /^\{ ?path: [\w./-]+ ?\}$/.test(text)
}

/** Matches a word that is typical of English sentences, such as `the` or `not`. */
const commonWordPattern = /(?:^| )(?:the|an?|is|are|not|to|of|for|in) /i

/** Checks whether a value is only a sentence, as in `token: not found in the request`. */
function isProse({ node, name, text, secretReason }: MarkedScalar): boolean {
  const isMarkedByName = secretReason === 'name says secret'
  // A bare scalar is neither quoted, nor a block after `|` or `>`.
  if (!isMarkedByName || !isBareScalar(node)) return false
  // A token is never a sentence, but a password can be one.
  if (doesNameSuggestPassword(name)) return false
  return commonWordPattern.test(text) && !text.split(/\s/).some(looksLikeRandomPassword)
}

/**
 * Checks whether a value is like the `1234` in `"token": 1234`. A key in double quotes is taken as a sign of
 * JSON.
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
function isHarmlessJsonNumber({ node, name, text }: MarkedScalar): boolean {
  const isJsonNumber = isUnquotedJsonValue(node) && onlyDigitsPattern.test(text)
  return isJsonNumber && couldBeLiteralSecret(text) && !doesNameSuggestPassword(name)
}

/** Returns the span that replaces a whole value with a placeholder. */
export function coverWholeValue(node: PositionedNode, reason: SecretReason): SecretSpan {
  // If the value is a block of several lines, the `|` or `>` that introduces it is replaced too.
  const start = node.blockIndicatorOffset ?? node.start
  // JSON stays valid only if the placeholder is in quotes.
  const replacement = isUnquotedJsonValue(node) ? `"${secretPlaceholder}"` : secretPlaceholder
  return { start, end: node.end, reason, replacement }
}
