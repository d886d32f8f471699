import type { Config, MuteReasonsByRuleId, NotSecretMark } from '../../config.ts'
import { isObject, type Json, type JsonArray, type JsonObject, type Path } from '../../text/json.ts'
import { writeOverridesIntoText } from '../../revise-text.ts'
import { secretPlaceholder } from '../../text/values/placeholders.ts'
import { findSecretsInScalarText } from './in-text.ts'
import { listValidNotSecretMarks, redactNotSecretMarks } from './marks.ts'
import { isObjectNameField, doesNameSuggestPassword, looksLikeRandomPassword } from './names.ts'
import {
  createKnownSecretSearch,
  type RedactedText,
  redactSpans,
  type SecretReason,
  type SecretSpan,
} from './spans.ts'
import { type KeyedNode, type ClassifiedScalar, classifyScalars } from './walk.ts'
import { findSecretsInAnyText } from './in-diffs.ts'

// Replaces secrets by a placeholder before they are shared, in Helm values, in any text, or in a whole
// config. The user can exempt a value by marking it "Not a secret".
//
// A secret is found in one of two ways:
// - It reveals itself, for example by the key `password`.
// - It is a "copy": it repeats a secret that was found elsewhere. For example, a comment mentions the
//   password from the values.
//
// A "span" is the position of a secret in a text.

/** Where a secret was replaced, and why it was treated as one. */
export interface RedactedSecret {
  readonly path: Path
  readonly reason: SecretReason
}

export interface RedactedValues {
  readonly values: JsonObject
  readonly redactedSecrets: readonly RedactedSecret[]
}

export interface RedactedConfig {
  readonly config: Config
  /** The secrets in the overrides. */
  readonly redactedSecrets: readonly RedactedSecret[]
}

/** Finds the positions of the secrets in a text. */
type SecretSearch = (text: string) => readonly SecretSpan[]

/** A node of the values, with its key, its children, and its text if it is a scalar. */
interface ValueNode extends KeyedNode<ValueNode> {
  readonly value: Json
}

/** The secrets in one string or number of the values. */
interface ScalarSecrets {
  readonly scalar: ClassifiedScalar<ValueNode>
  readonly spans: readonly SecretSpan[]
  /** The parts of the value that the user has marked "Not a secret". */
  readonly exemptParts: readonly string[]
}

/**
 * Returns the values with every secret replaced by the placeholder, and the paths of the secrets. A secret is
 * detected by its key, by its content, or by the name of its variable or flag. In a string that contains
 * YAML, JSON or a command, only the secret is replaced. Redacting again changes nothing.
 */
export function redact(values: JsonObject, notSecretMarks?: readonly NotSecretMark[]): RedactedValues {
  const root = toValueTree(values)
  const redactionsByNode = new Map<ValueNode, RedactedText | null>()
  for (const secrets of addCopiesWithinValues(findSelfRevealingSecrets(root, notSecretMarks))) {
    redactionsByNode.set(secrets.scalar.node, redactScalar(secrets))
  }
  const redactedSecrets: RedactedSecret[] = []
  const copyWithRedactions = (node: ValueNode, path: Path): Json => {
    const redaction = redactionsByNode.get(node)
    if (redaction) redactedSecrets.push({ path, reason: redaction.reason })
    if (Array.isArray(node.value)) {
      return node.children.map((item, index) => copyWithRedactions(item, [...path, String(index)]))
    }
    if (!isObject(node.value)) return redaction?.text ?? node.value
    const entries = node.children.map(
      (child) => [child.key, copyWithRedactions(child, [...path, child.key])] as const,
    )
    return Object.fromEntries(entries)
  }
  const redactedValues = copyWithRedactions(root, [])
  return { values: isObject(redactedValues) ? redactedValues : {}, redactedSecrets }
}

/** Replaces every secret in a text by the placeholder, including copies of the secrets in `values`. */
export const redactTextAndCopies = (text: string, values: readonly JsonObject[]): string =>
  redactFreeText(text, createCopyFinder(values))

/** Replaces every secret in any text by the placeholder: YAML, JSON, Markdown, a diff, a log or a comment. */
export const redactText = (text: string): string => redactTextAndCopies(text, [])

/**
 * Replaces every secret in a config by the placeholder: in the values, the user's text and comments, the
 * installed release and the reasons for accepted findings.
 */
export function redactConfig(config: Config): RedactedConfig {
  const { notSecret: _, ...configWithoutMarks } = config
  const marks = listValidNotSecretMarks(config)
  const redaction = redact(config.overrides, marks)
  const { values, redactedSecrets } = redaction
  // Overrides without secrets have no copies, so they need not be searched again.
  const valuesWithSecrets = redactedSecrets.length > 0 ? [config.overrides] : []
  const findCopies = createCopyFinder(valuesWithSecrets, marks)
  return {
    config: {
      ...configWithoutMarks,
      ...(marks.length > 0 && { notSecret: redactNotSecretMarks(marks, values) }),
      cluster: redactRunningRelease(config.cluster, marks),
      overrides: values,
      text: redactValuesFile(config.text, redaction, marks, findCopies),
      invalidText: config.invalidText === null ? null : redactFreeText(config.invalidText, findCopies),
      mutes: redactMuteReasons(config.mutes, findCopies),
      // `aside` is the stored name of the saved answers.
      aside: config.aside.map(redactSavedAnswer),
    },
    redactedSecrets,
  }
}

/**
 * Redacts a saved answer. The config keeps such an answer after the user has switched to another one, in case
 * they return. It has two sets of overrides: those that the answer writes, and those that the user had with
 * it.
 */
function redactSavedAnswer(savedAnswer: Config['aside'][number]): Config['aside'][number] {
  const { plain: overridesOfAnswer, wanted: overridesOfUser } = savedAnswer
  return { ...savedAnswer, plain: redact(overridesOfAnswer).values, wanted: redact(overridesOfUser).values }
}

/**
 * Redacts the user's values file, including its comments, and keeps its layout.
 *
 * The right value of each setting is known already, from `redaction.values`. But the comments can only be
 * redacted by searching the whole text, and such a search also replaces harmless settings. So the right
 * values are written back after a search.
 */
function redactValuesFile(
  fileText: string,
  redaction: RedactedValues,
  marks: readonly NotSecretMark[],
  findCopies: SecretSearch,
): string {
  const hasMarks = marks.length > 0
  const hasSecretsOrMarks = redaction.redactedSecrets.length > 0 || hasMarks
  /** Sets every setting in a text to its right value. Comments stay as they are. */
  const writeRightValues = (text: string): string =>
    hasSecretsOrMarks ? writeOverridesIntoText(text, redaction.values, /* chartDefaults */ {}) : text

  const textWithRightValues = writeRightValues(fileText)
  let redactedFile = redactFreeText(textWithRightValues, findCopies)

  const hasSearchReplacedAnything = redactedFile !== textWithRightValues
  if (hasSearchReplacedAnything) {
    // If the password is `postgres`, the search has also replaced `secretName: postgres` as a copy. Repair
    // that.
    const repairedFile = writeRightValues(redactedFile)
    // The repair may bring back a secret that only a search of the whole text detects. So search once more,
    // but not for copies.
    redactedFile = redactText(repairedFile)
  }

  // A search of the whole text ignores the marks, so the settings marked "Not a secret" must be written last.
  return hasMarks ? writeRightValues(redactedFile) : redactedFile
}

function redactRunningRelease(
  cluster: Config['cluster'],
  marks: readonly NotSecretMark[],
): Config['cluster'] {
  const { previous } = cluster
  if (!previous) return cluster
  const redactedRelease = { ...previous, values: redact(previous.values, marks).values }
  if (previous.file) redactedRelease.file = redactTextAndCopies(previous.file, [previous.values])
  return { ...cluster, previous: redactedRelease }
}

function redactMuteReasons(mutes: MuteReasonsByRuleId, findCopies: SecretSearch): MuteReasonsByRuleId {
  return Object.fromEntries(
    Object.entries(mutes).map(([ruleId, reason]) => [ruleId, redactFreeText(reason, findCopies)]),
  )
}

/**
 * Returns a function that lists the secrets in the value at a path, so that the user can mark each one "Not a
 * secret".
 */
export function createSecretsAtPathLookup(
  values: JsonObject,
  marks?: readonly NotSecretMark[],
): (path: Path) => readonly string[] {
  const root = toValueTree(values)
  const allSecrets = addCopiesWithinValues(findSelfRevealingSecrets(root, marks))
  const secretsByNode = new Map(allSecrets.map((secrets) => [secrets.scalar.node, secrets]))
  return (path) => {
    const node = path.reduce(findChild, root)
    const secrets = node && secretsByNode.get(node)
    if (!secrets) return []
    const secretTexts = new Set(secrets.spans.map(({ start, end }) => secrets.scalar.text.slice(start, end)))
    return [...secretTexts].filter((text) => text !== '' && text !== secretPlaceholder)
  }
}

/** Lists the secrets of a text or of values, as they are written there. */
export function listSecrets(input: string | JsonObject): readonly string[] {
  if (typeof input === 'string') return extractSecretTexts(input, findSecretsInAnyText(input))
  const allSecrets = findSelfRevealingSecrets(toValueTree(input))
  return allSecrets.flatMap(({ scalar, spans }) => extractSecretTexts(scalar.text, spans))
}

/** Replaces the secrets that a text reveals by itself, and those that `findCopies` knows from elsewhere. */
function redactFreeText(text: string, findCopies: SecretSearch): string {
  const spans = [...findSecretsInAnyText(text), ...findCopies(text)]
  return redactInRounds(text, spans, findSecretsInAnyText)?.text ?? text
}

function redactScalar({ scalar, spans, exemptParts }: ScalarSecrets): RedactedText | null {
  const findMoreSecrets: SecretSearch = (text) =>
    dropExemptSpans(text, findSecretsInScalarText({ ...scalar, text }), exemptParts)
  return redactInRounds(scalar.text, spans, findMoreSecrets)
}

/** Replacing a secret can make a broken text parseable, which can reveal further secrets. */
const maxRedactionRounds = 4

/**
 * Replaces the given spans, and then whatever the search finds in the result. Returns null if nothing was
 * replaced.
 */
function redactInRounds(
  text: string,
  firstSpans: readonly SecretSpan[],
  findMoreSecrets: SecretSearch,
): RedactedText | null {
  const firstRound = redactSpans(text, firstSpans)
  if (!firstRound) return null
  let redactedText = firstRound.text
  for (let round = 1; round < maxRedactionRounds; round++) {
    const nextRound = redactSpans(redactedText, findMoreSecrets(redactedText))
    if (!nextRound) break
    redactedText = nextRound.text
  }
  return { text: redactedText, reason: firstRound.reason }
}

function findSelfRevealingSecrets(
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
    const node = mark.path.reduce(findChild, root)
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

/**
 * Adds the copies that the secrets have in other settings, under harmless keys. A YAML alias creates such a
 * copy, for example.
 */
function addCopiesWithinValues(allSecrets: readonly ScalarSecrets[]): readonly ScalarSecrets[] {
  // Passwords such as `postgres` or `cluster-1` also name other things, so replacing their copies would
  // change unrelated settings.
  const searchedSecrets = listSecretsWorthSearching(allSecrets).filter(isUnlikelyToOccurByChance)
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

/**
 * Collects the secrets of `values`, and returns a search that finds their copies in free text, such as a
 * comment. In free text, even copies of an ordinary password such as `postgres` are replaced.
 */
function createCopyFinder(values: readonly JsonObject[], marks?: readonly NotSecretMark[]): SecretSearch {
  const allSecrets = values.flatMap((tree) => findSelfRevealingSecrets(toValueTree(tree), marks))
  return createKnownSecretSearch(listSecretsWorthSearching(allSecrets))
}

/**
 * Lists the secrets whose copies are worth a search. That leaves out mere guesses, such as `abc` in the
 * unknown URL parameter `&magic=abc`. The span of a guess records the text that led to it, here `&magic=`, as
 * `prefixOfGuessedSecret`.
 */
function listSecretsWorthSearching(allSecrets: readonly ScalarSecrets[]): string[] {
  return allSecrets.flatMap(({ scalar, spans }) => {
    const spansWithoutGuesses = spans.filter((span) => span.prefixOfGuessedSecret === undefined)
    return extractSecretTexts(scalar.text, spansWithoutGuesses)
  })
}

/** Returns the text of each span. A guess is returned with its prefix, as `&magic=abc` instead of `abc`. */
function extractSecretTexts(text: string, spans: readonly SecretSpan[]): string[] {
  return spans.map(
    ({ start, end, prefixOfGuessedSecret = '' }) => prefixOfGuessedSecret + text.slice(start, end),
  )
}

function dropExemptSpans(
  text: string,
  spans: readonly SecretSpan[],
  exemptParts: readonly string[],
): readonly SecretSpan[] {
  return spans.filter(({ start, end }) => !exemptParts.includes(text.slice(start, end)))
}

function toValueTree(value: Json, key = ''): ValueNode {
  if (typeof value === 'string' || typeof value === 'number')
    return { key, value, text: String(value), children: [] }
  if (Array.isArray(value))
    return { key, value, text: null, children: (value as JsonArray).map((item) => toValueTree(item)) }
  const entries = isObject(value) ? Object.entries(value) : []
  return { key, value, text: null, children: entries.map(([name, child]) => toValueTree(child, name)) }
}

function findChild(node: ValueNode | undefined, key: string): ValueNode | undefined {
  if (Array.isArray(node?.value)) return node.children[Number(key)]
  return node?.children.find((child) => child.key === key)
}
