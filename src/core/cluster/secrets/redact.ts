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

/** Replacing a secret can make a broken text parseable, which can reveal further secrets. */
const maxRedactionRounds = 4
const minDistinctiveSecretLength = 8
/** Matches a name with several parts, such as `cluster-1` or `db.example.com`. */
const compoundNamePattern = /^[a-z\d]+(?:[-./:]+[a-z\d]+)+$/

/**
 * Returns the values with every secret replaced by the placeholder, and the paths of the secrets. Secrets are
 * detected by key, content, variable or flag name, and within strings of YAML, JSON or commands, whose other
 * parts are kept. Redacting again changes nothing.
 */
export function redact(values: JsonObject, notSecretMarks?: readonly NotSecretMark[]): RedactedValues {
  const root = toValueTree(values)
  const redactionsByNode = new Map<ValueNode, RedactedText | null>()
  for (const secrets of findSecretsAndCopiesInTree(root, notSecretMarks)) {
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
  redactFoundSecrets(text, createValuesCopySearch(values))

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
  // A "copy" is a secret of the overrides that is repeated elsewhere, for example in a comment.
  const valuesWithSecrets = redactedSecrets.length > 0 ? [config.overrides] : []
  const findCopies = createValuesCopySearch(valuesWithSecrets, marks)
  return {
    config: {
      ...configWithoutMarks,
      ...(marks.length > 0 && { notSecret: redactNotSecretMarks(marks, values) }),
      cluster: redactRunningRelease(config.cluster, marks),
      overrides: values,
      text: redactValuesFile(config.text, redaction, marks, findCopies),
      invalidText: config.invalidText === null ? null : redactFoundSecrets(config.invalidText, findCopies),
      mutes: redactMuteReasons(config.mutes, findCopies),
      aside: config.aside.map(redactSavedAnswer),
    },
    redactedSecrets,
  }
}

/** Redacts an answer that the user has switched away from, and that the config keeps in case they return. */
function redactSavedAnswer(savedAnswer: Config['aside'][number]): Config['aside'][number] {
  const { plain: overridesOfAnswer, wanted: overridesOfUser } = savedAnswer
  return { ...savedAnswer, plain: redact(overridesOfAnswer).values, wanted: redact(overridesOfUser).values }
}

/** Redacts the user's values file, including its comments, and keeps its layout. */
function redactValuesFile(
  fileText: string,
  redaction: RedactedValues,
  marks: readonly NotSecretMark[],
  findCopies: SecretSearch,
): string {
  const hasMarks = marks.length > 0
  const hasSecretsOrMarks = redaction.redactedSecrets.length > 0 || hasMarks
  const noDefaults = {}
  const writeRedactedValues = (text: string): string =>
    hasSecretsOrMarks ? writeOverridesIntoText(text, redaction.values, noDefaults) : text

  // First the values are redacted, and then the rest of the text, such as comments.
  const textWithRedactedValues = writeRedactedValues(fileText)
  let text = redactFoundSecrets(textWithRedactedValues, findCopies)

  // With the password `postgres`, the search for copies also replaces the name of a Secret called `postgres`.
  // Writing the values again restores that name.
  const mayHaveLostNames = text !== textWithRedactedValues
  if (mayHaveLostNames) text = redactText(writeRedactedValues(text))

  // Redacting a text ignores the "Not a secret" marks, so the marked values are written back into it.
  return hasMarks ? writeRedactedValues(text) : text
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
    Object.entries(mutes).map(([ruleId, reason]) => [ruleId, redactFoundSecrets(reason, findCopies)]),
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
  const allSecrets = findSecretsAndCopiesInTree(root, marks)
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
  const allSecrets = findSecretsInTree(toValueTree(input))
  return allSecrets.flatMap(({ scalar, spans }) => extractSecretTexts(scalar.text, spans))
}

/** Replaces the secrets that a text reveals by itself, and those that `findCopies` knows from elsewhere. */
function redactFoundSecrets(text: string, findCopies: SecretSearch): string {
  const spans = [...findSecretsInAnyText(text), ...findCopies(text)]
  return redactInRounds(text, spans, findSecretsInAnyText)?.text ?? text
}

function redactScalar({ scalar, spans, exemptParts }: ScalarSecrets): RedactedText | null {
  const findMoreSecrets: SecretSearch = (text) =>
    dropExemptSpans(text, findSecretsInScalarText({ ...scalar, text }), exemptParts)
  return redactInRounds(scalar.text, spans, findMoreSecrets)
}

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

/** Also finds copies of the secrets under harmless keys, as a YAML alias creates them. */
function findSecretsAndCopiesInTree(
  root: ValueNode,
  marks?: readonly NotSecretMark[],
): readonly ScalarSecrets[] {
  const allSecrets = findSecretsInTree(root, marks)
  const findCopies = createKnownSecretSearch(listCertainSecrets(allSecrets).filter(isDistinctive))
  return allSecrets.map((secrets) => {
    const { scalar, spans, exemptParts } = secrets
    // The name of an object stays, even if a password happens to equal it.
    if (isObjectNameField(scalar.name, scalar.text)) return secrets
    const copySpans = dropExemptSpans(scalar.text, findCopies(scalar.text), exemptParts)
    return { scalar, exemptParts, spans: [...spans, ...copySpans] }
  })
}

function findSecretsInTree(root: ValueNode, marks: readonly NotSecretMark[] = []): readonly ScalarSecrets[] {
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

/** Leaves out the marks whose value has changed since. */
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
 * Returns a search that finds the secrets of `values` wherever another text, such as a comment, repeats them.
 * It also looks for passwords that are not distinctive, which the search within the values leaves out because
 * it would change unrelated settings.
 */
function createValuesCopySearch(
  values: readonly JsonObject[],
  marks?: readonly NotSecretMark[],
): SecretSearch {
  const allSecrets = values.flatMap((tree) => findSecretsInTree(toValueTree(tree), marks))
  return createKnownSecretSearch(listCertainSecrets(allSecrets))
}

/**
 * Whether a secret is distinctive enough to redact its copies. Passwords such as `postgres` or `cluster-1`
 * also name other things.
 */
function isDistinctive(secret: string): boolean {
  return (
    secret.length >= minDistinctiveSecretLength &&
    looksLikeRandomPassword(secret) &&
    !compoundNamePattern.test(secret)
  )
}

/** Lists the texts of the secrets, without those that are only guessed from the text before them. */
function listCertainSecrets(allSecrets: readonly ScalarSecrets[]): string[] {
  return allSecrets.flatMap(({ scalar, spans }) => extractSecretTexts(scalar.text, spans.filter(isCertain)))
}

function isCertain(span: SecretSpan): boolean {
  return span.prefixOfGuessedSecret === undefined
}

/** Cuts the secrets out of a text. A guessed secret includes the text that led to the guess: `&magic=abc`. */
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
