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

// Replaces secrets by a placeholder before they are shared, in Helm values, in any text, or in a whole
// config. The user can exempt a value with the mark "Not a secret".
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

/**
 * Returns the values with every secret replaced by the placeholder, and the paths of the secrets. A secret is
 * detected by its key, by its content, or by the name of its variable or flag. In a string that contains
 * YAML, JSON or a command, only the secret is replaced. Redacting again changes nothing.
 */
export function redact(values: JsonObject, notSecretMarks?: readonly NotSecretMark[]): RedactedValues {
  const root = toValueTree(values)
  const redactionsByNode = new Map<ValueNode, RedactedText | null>()
  const allSecrets = addCopiesWithinValues(findSelfRevealingSecrets(root, notSecretMarks))
  for (const secrets of allSecrets) {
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
 * running release, the reasons for muted rules, and the saved answers.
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
 * The settings are redacted exactly, by writing `redaction.values` into the file. The comments can only be
 * redacted by a search of the whole text. That search can damage harmless settings, so the settings are then
 * written again.
 */
function redactValuesFile(
  fileText: string,
  redaction: RedactedValues,
  marks: readonly NotSecretMark[],
  findCopies: SecretSearch,
): string {
  const hasMarks = marks.length > 0
  const hasSecretsOrMarks = redaction.redactedSecrets.length > 0 || hasMarks
  const writeRedactedSettings = (text: string): string =>
    hasSecretsOrMarks ? writeOverridesIntoText(text, redaction.values, /* chartDefaults */ {}) : text

  // 1. Redact the settings.
  const fileBeforeSearch = writeRedactedSettings(fileText)
  // 2. Redact the comments, by searching the whole text for secrets and their copies.
  let redactedFile = redactFreeText(fileBeforeSearch, findCopies)

  if (redactedFile !== fileBeforeSearch) {
    // 3. Undo the damage of step 2. For example, if the password is `postgres`, step 2 has also replaced
    //    `secretName: postgres` as a copy.
    const repairedFile = writeRedactedSettings(redactedFile)
    // 4. Step 3 may undo too much: a setting can have a secret that only a search of the whole text detects.
    //    So search again, but this time not for copies.
    redactedFile = redactText(repairedFile)
  }

  // 5. Restore the settings that are marked "Not a secret", because the searches ignore the marks.
  return hasMarks ? writeRedactedSettings(redactedFile) : redactedFile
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
    const node = findNode(root, path)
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
