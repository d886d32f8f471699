import type { NotSecretMark } from '../../config.ts'
import { isObject, type Json, type JsonArray, type JsonObject, type Path } from '../../text/json.ts'
import { findSecretsInScalarText } from './in-text.ts'
import { isObjectNameField, doesNameSuggestPassword, looksLikeRandomPassword } from './names.ts'
import { createKnownSecretSearch, type SecretSpan } from './spans.ts'
import { type KeyedNode, type ClassifiedScalar, classifyScalars } from './walk.ts'

// Finds the secrets in Helm values, in two steps:
// 1. Find the secrets that reveal themselves, for example by the key `password`.
// 2. Find their "copies": repetitions of such a secret in other places, such as a harmless key or a comment.
//
// A "span" is the position of a secret in a text. A "mark" is the user's statement that a value, or a part of
// a value, is "Not a secret".

/** Finds the positions of the secrets in a text. */
export type SecretSearch = (text: string) => readonly SecretSpan[]

/** A node of the values, with its key, its children, and its text if it is a scalar. */
export interface ValueNode extends KeyedNode<ValueNode> {
  readonly value: Json
}

/** The secrets in one string or number of the values. */
export interface ScalarSecrets {
  readonly scalar: ClassifiedScalar<ValueNode>
  readonly spans: readonly SecretSpan[]
  /** The parts of the value that the user has marked "Not a secret". */
  readonly exemptParts: readonly string[]
}

export function toValueTree(value: Json, key = ''): ValueNode {
  if (typeof value === 'string' || typeof value === 'number')
    return { key, value, text: String(value), children: [] }
  if (Array.isArray(value))
    return { key, value, text: null, children: (value as JsonArray).map((item) => toValueTree(item)) }
  const entries = isObject(value) ? Object.entries(value) : []
  return { key, value, text: null, children: entries.map(([name, child]) => toValueTree(child, name)) }
}

export function findNode(root: ValueNode, path: Path): ValueNode | undefined {
  return path.reduce(findChild, root)
}

function findChild(node: ValueNode | undefined, key: string): ValueNode | undefined {
  if (Array.isArray(node?.value)) return node.children[Number(key)]
  return node?.children.find((child) => child.key === key)
}

/** Step 1: returns an entry for each scalar that is checked. The entry of a harmless scalar has no spans. */
export function findSelfRevealingSecrets(
  root: ValueNode,
  marks: readonly NotSecretMark[] = [],
): readonly ScalarSecrets[] {
  const marksByNode = groupMarksByNode(root, marks)
  const allSecrets: ScalarSecrets[] = []
  for (const scalar of classifyScalars(root)) {
    const nodeMarks = marksByNode.get(scalar.node) ?? []
    const isWholeValueExempt = nodeMarks.some(({ part }) => part === undefined)
    if (isWholeValueExempt || isHarmlessNumber(scalar)) continue
    const exemptParts = nodeMarks.map(({ part }) => part).filter((part) => part !== undefined)
    const spans = dropExemptSpans(scalar.text, findSecretsInScalarText(scalar), exemptParts)
    allSecrets.push({ scalar, exemptParts, spans })
  }
  return allSecrets
}

/**
 * Groups the marks by the node that they are for. A mark is left out if the value has changed since the user
 * marked it.
 */
function groupMarksByNode(root: ValueNode, marks: readonly NotSecretMark[]) {
  const marksByNode = new Map<ValueNode, readonly NotSecretMark[]>()
  for (const mark of marks) {
    const node = findNode(root, mark.path)
    if (node?.value === mark.value) marksByNode.set(node, [...(marksByNode.get(node) ?? []), mark])
  }
  return marksByNode
}

/** Whether a number is harmless despite its name, such as `maxTokens: 5`, but unlike `password: 1234`. */
function isHarmlessNumber({ node, name, secretReason }: ClassifiedScalar<ValueNode>): boolean {
  if (typeof node.value === 'string') return false
  const isSuspectedByName = secretReason === 'name says secret'
  const isPasswordOrToken = doesNameSuggestPassword(name) || /token$/i.test(name)
  return isSuspectedByName && !isPasswordOrToken
}

export function dropExemptSpans(
  text: string,
  spans: readonly SecretSpan[],
  exemptParts: readonly string[],
): readonly SecretSpan[] {
  return spans.filter(({ start, end }) => !exemptParts.includes(text.slice(start, end)))
}

/**
 * Returns the text of each span. Some spans are mere guesses, such as `abc` in the unknown URL parameter
 * `&magic=abc`. A guess is returned together with the prefix that led to it, as `&magic=abc`.
 */
export function extractSecretTexts(text: string, spans: readonly SecretSpan[]): string[] {
  return spans.map(
    ({ start, end, prefixOfGuessedSecret = '' }) => prefixOfGuessedSecret + text.slice(start, end),
  )
}

/** Lists the texts of the secrets, without the guesses. The copies of a guess are not worth a search. */
function listSecretsExceptGuesses(allSecrets: readonly ScalarSecrets[]): string[] {
  return allSecrets.flatMap(({ scalar, spans }) => {
    const spansWithoutGuesses = spans.filter((span) => span.prefixOfGuessedSecret === undefined)
    return extractSecretTexts(scalar.text, spansWithoutGuesses)
  })
}

/**
 * Step 2 for free text, such as a comment: returns a search for the copies of the secrets in `values`. It
 * also finds the copies of an ordinary password such as `postgres`.
 */
export function createCopyFinder(
  values: readonly JsonObject[],
  marks?: readonly NotSecretMark[],
): SecretSearch {
  const allSecrets = values.flatMap((tree) => findSelfRevealingSecrets(toValueTree(tree), marks))
  return createKnownSecretSearch(listSecretsExceptGuesses(allSecrets))
}

/**
 * Step 2 for the values themselves: adds the copies that the secrets have under harmless keys. A YAML alias
 * creates such a copy, for example.
 */
export function addCopiesWithinValues(allSecrets: readonly ScalarSecrets[]): readonly ScalarSecrets[] {
  // Passwords such as `postgres` or `cluster-1` also name other things, so replacing their copies would
  // change unrelated settings.
  const searchedSecrets = listSecretsExceptGuesses(allSecrets).filter(isUnlikelyToOccurByChance)
  const findCopies = createKnownSecretSearch(searchedSecrets)
  return allSecrets.map((secrets) => {
    const { scalar, spans, exemptParts } = secrets
    // The name of an object stays, even if a password happens to equal it.
    if (isObjectNameField(scalar.name, scalar.text)) return secrets
    const copySpans = dropExemptSpans(scalar.text, findCopies(scalar.text), exemptParts)
    return { scalar, exemptParts, spans: [...spans, ...copySpans] }
  })
}

/** A shorter secret may occur by chance. */
const minUniqueSecretLength = 8
/** Matches a name with several parts, such as `cluster-1` or `db.example.com`. */
const compoundNamePattern = /^[a-z\d]+(?:[-./:]+[a-z\d]+)+$/

function isUnlikelyToOccurByChance(secret: string): boolean {
  return (
    secret.length >= minUniqueSecretLength &&
    looksLikeRandomPassword(secret) &&
    !compoundNamePattern.test(secret)
  )
}
