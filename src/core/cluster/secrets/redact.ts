import type { Config, MuteReasonsByRuleId, NotSecretMark } from '../../config.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { writeOverridesIntoText } from '../../revise-text.ts'
import { secretPlaceholder } from '../../text/values/placeholders.ts'
import { findSecretsInScalarText } from './in-text.ts'
import { listValidNotSecretMarks, redactNotSecretMarks } from './marks.ts'
import {
  addCopiesWithinValues,
  createCopyFinder,
  dropExemptSpans,
  extractSecretTexts,
  findNode,
  findSelfRevealingSecrets,
  type ScalarSecrets,
  type SecretSearch,
  toValueTree,
  type ValueNode,
} from './search-values.ts'
import { type RedactedText, redactSpans, type SecretReason, type SecretSpan } from './spans.ts'
import { findSecretsInAnyText } from './in-diffs.ts'

// Replaces secrets by a placeholder before they are shared: in any text, in Helm values, or in a whole
// config. The user can exempt a value with the mark "Not a secret".
//
// A secret is found in one of two ways:
// - It reveals itself, for example by the key `password`.
// - It is a "copy": it repeats a secret that was found elsewhere. For example, a comment mentions the
//   password from the values.
//
// A "span" is the position of a secret in a text.

// Texts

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

/** Replaces the secrets that reveal themselves in a text, and the copies of certain known secrets. */
type TextRedactor = (text: string) => string

/** Creates a redactor that knows the secrets in `values`. The values are searched only once. */
function createTextRedactor(values: readonly JsonObject[], marks?: readonly NotSecretMark[]): TextRedactor {
  const findCopies = createCopyFinder(values, marks)
  return (text) => {
    const spans = [...findSecretsInAnyText(text), ...findCopies(text)]
    return redactInRounds(text, spans, findSecretsInAnyText)?.text ?? text
  }
}

/** Replaces the secrets that reveal themselves in a text, and the copies of the secrets in `values`. */
export const redactTextAndCopies = (text: string, values: readonly JsonObject[]): string =>
  createTextRedactor(values)(text)

/**
 * Replaces the secrets that reveal themselves in any text: YAML, JSON, Markdown, a diff, a log or a comment.
 */
export const redactText = (text: string): string => redactTextAndCopies(text, [])

// Values

/** Where a secret was replaced, and why it was treated as one. */
export interface RedactedSecret {
  readonly path: Path
  readonly reason: SecretReason
}

export interface RedactedValues {
  readonly values: JsonObject
  readonly redactedSecrets: readonly RedactedSecret[]
}

/**
 * Searches the scalars of the values for secrets, including copies. Each result has a `scalar`, the `spans`
 * of the secrets in its text, and the `exemptParts` that the user has marked "Not a secret".
 */
function searchScalars(
  root: ValueNode,
  marks: readonly NotSecretMark[] | undefined,
): readonly ScalarSecrets[] {
  return addCopiesWithinValues(findSelfRevealingSecrets(root, marks))
}

function redactScalar({ scalar, spans, exemptParts }: ScalarSecrets): RedactedText | null {
  const findMoreSecrets: SecretSearch = (text) =>
    dropExemptSpans(text, findSecretsInScalarText({ ...scalar, text }), exemptParts)
  return redactInRounds(scalar.text, spans, findMoreSecrets)
}

/**
 * Returns the values with every secret replaced by the placeholder, and the paths of the secrets. A secret is
 * detected by its key, by its content, or by the name of its variable or flag. In a string that contains
 * YAML, JSON or a command, only the secret is replaced. Redacting again changes nothing.
 */
export function redact(values: JsonObject, notSecretMarks?: readonly NotSecretMark[]): RedactedValues {
  const root = toValueTree(values)
  const redactionsByNode = new Map(
    searchScalars(root, notSecretMarks).map((result) => [result.scalar.node, redactScalar(result)]),
  )
  const redactedSecrets: RedactedSecret[] = []
  const rebuildWithRedactions = (node: ValueNode, path: Path): Json => {
    const redaction = redactionsByNode.get(node)
    if (redaction) redactedSecrets.push({ path, reason: redaction.reason })
    if (Array.isArray(node.value)) {
      return node.children.map((item, index) => rebuildWithRedactions(item, [...path, String(index)]))
    }
    if (!isObject(node.value)) return redaction?.text ?? node.value
    const entries = node.children.map(
      (child) => [child.key, rebuildWithRedactions(child, [...path, child.key])] as const,
    )
    return Object.fromEntries(entries)
  }
  const redactedValues = rebuildWithRedactions(root, [])
  return { values: isObject(redactedValues) ? redactedValues : {}, redactedSecrets }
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
  const resultsByNode = new Map(searchScalars(root, marks).map((result) => [result.scalar.node, result]))
  return (path) => {
    const node = findNode(root, path)
    const result = node && resultsByNode.get(node)
    if (!result) return []
    const { scalar, spans } = result
    const secretTexts = new Set(spans.map(({ start, end }) => scalar.text.slice(start, end)))
    return [...secretTexts].filter((text) => text !== '' && text !== secretPlaceholder)
  }
}

/** Lists the secrets of a text or of values, as they are written there. */
export function listSecrets(input: string | JsonObject): readonly string[] {
  if (typeof input === 'string') return extractSecretTexts(input, findSecretsInAnyText(input))
  const results = findSelfRevealingSecrets(toValueTree(input))
  return results.flatMap(({ scalar, spans }) => extractSecretTexts(scalar.text, spans))
}

// The whole config

export interface RedactedConfig {
  readonly config: Config
  /** The secrets in the overrides. */
  readonly redactedSecrets: readonly RedactedSecret[]
}

/**
 * Replaces every secret in a config by the placeholder: in the values, the user's text and comments, the
 * running release, the reasons for muted rules, and the saved answers.
 */
export function redactConfig(config: Config): RedactedConfig {
  // A mark stores the whole value that it is about, so the marks can contain secrets too. We drop the marks
  // whose value has changed since, and redact the remaining marks.
  const { notSecret: _, ...configWithoutMarks } = config
  const marks = listValidNotSecretMarks(config)
  const redaction = redact(config.overrides, marks)
  const { values, redactedSecrets } = redaction
  // Overrides without secrets have no copies, so they need not be searched again.
  const valuesWithSecrets = redactedSecrets.length > 0 ? [config.overrides] : []
  const redactor = createTextRedactor(valuesWithSecrets, marks)
  return {
    config: {
      ...configWithoutMarks,
      ...(marks.length > 0 && { notSecret: redactNotSecretMarks(marks, values) }),
      cluster: redactRunningRelease(config.cluster, marks),
      overrides: values,
      text: redactValuesFile(config.text, redaction, marks, redactor),
      invalidText: config.invalidText === null ? null : redactor(config.invalidText),
      mutes: redactMuteReasons(config.mutes, redactor),
      // `aside` is the stored name of the saved answers.
      aside: config.aside.map(redactSavedAnswer),
    },
    redactedSecrets,
  }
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

/**
 * Redacts the user's values file, including its comments, and keeps its layout. It combines two methods:
 * - Writing the redacted values into the file is exact, but does not reach the comments.
 * - Searching the text reaches the comments, but can also replace harmless settings.
 */
function redactValuesFile(
  fileText: string,
  redaction: RedactedValues,
  marks: readonly NotSecretMark[],
  redactIncludingCopies: TextRedactor,
): string {
  const hasMarks = marks.length > 0
  const hasSecretsOrMarks = redaction.redactedSecrets.length > 0 || hasMarks
  const writeRedactedValues = (text: string): string =>
    hasSecretsOrMarks ? writeOverridesIntoText(text, redaction.values, /* chartDefaults */ {}) : text

  const textBeforeSearch = writeRedactedValues(fileText)
  let text = redactIncludingCopies(textBeforeSearch)

  const hasSearchReplacedAnything = text !== textBeforeSearch
  if (hasSearchReplacedAnything) {
    // The search may have taken a harmless setting for a copy. If the password is `postgres`, it has also
    // replaced `secretName: postgres`. So we restore all settings. The comments stay redacted.
    text = writeRedactedValues(text)
    // A restored setting may have a real secret that only a search of the text detects, so we search again.
    // `redactText` does not look for copies, and therefore leaves `secretName: postgres` alone.
    text = redactText(text)
  }

  // A search of the text ignores the marks, so we restore the settings that are marked "Not a secret".
  return hasMarks ? writeRedactedValues(text) : text
}

function redactMuteReasons(mutes: MuteReasonsByRuleId, redactor: TextRedactor): MuteReasonsByRuleId {
  return Object.fromEntries(Object.entries(mutes).map(([ruleId, reason]) => [ruleId, redactor(reason)]))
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
