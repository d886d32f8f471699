import type { Config, Mutes, NotSecret } from '../../config.ts'
import { isObject, type Json, type JsonArray, type JsonObject, type Path } from '../../text/json.ts'
import { reviseText } from '../../revise-text.ts'
import { secretPlaceholder } from '../../text/values/placeholders.ts'
import { secretsOfReport, secretsOfScalar } from './in-text.ts'
import { currentMarks, redactedMarks } from './marks.ts'
import { isName, isPasswordName, looksRandom } from './names.ts'
import { copySearch, type Hidden, hideSpans, type SecretReason, type SecretSpan } from './spans.ts'
import { type KeyedNode, type ClassifiedScalar, classifyScalars } from './walk.ts'

/** An omitted secret: its path, and why it was treated as one. */
export interface Omission {
  readonly path: Path
  readonly reason: SecretReason
}

export interface Redacted {
  readonly values: JsonObject
  readonly omitted: readonly Omission[]
}

interface ValueBranch extends KeyedNode<ValueBranch> {
  readonly value: Json
}

function branchOf(value: Json, key = ''): ValueBranch {
  if (typeof value === 'string' || typeof value === 'number')
    return { key, value, text: String(value), children: [] }
  if (Array.isArray(value))
    return { key, value, text: null, children: (value as JsonArray).map((item) => branchOf(item)) }
  const entries = isObject(value) ? Object.entries(value) : []
  return { key, value, text: null, children: entries.map(([name, child]) => branchOf(child, name)) }
}

/** A number is a secret only where nothing else makes sense: `password: 1234`, but not `maxTokens: 5`. */
const canBeSecret = ({ node, name, reason }: ClassifiedScalar<ValueBranch>): boolean =>
  typeof node.value === 'string' ||
  reason !== 'name says secret' ||
  isPasswordName(name) ||
  /token$/i.test(name)

interface Found {
  readonly scalar: ClassifiedScalar<ValueBranch>
  readonly spans: readonly SecretSpan[]
  /** The parts of the value that the user has marked "Not a secret". `undefined` stands for the whole value. */
  readonly released: readonly NotSecret['part'][]
}

const withoutReleased = (
  text: string,
  spans: readonly SecretSpan[],
  released: Found['released'],
): readonly SecretSpan[] => spans.filter(({ start, end }) => !released.includes(text.slice(start, end)))

const childOf = (node: ValueBranch | undefined, key: string): ValueBranch | undefined =>
  Array.isArray(node?.value) ? node.children[Number(key)] : node?.children.find((child) => child.key === key)

function searchValues(root: ValueBranch, marks: readonly NotSecret[] = []): readonly Found[] {
  const parts = new Map<ValueBranch, Found['released']>()
  for (const { path, value, part } of marks) {
    const node = path.reduce(childOf, root)
    if (node?.value === value) parts.set(node, [...(parts.get(node) ?? []), part])
  }
  return classifyScalars(root).flatMap((scalar) => {
    const released = parts.get(scalar.node) ?? []
    if (!canBeSecret(scalar) || released.includes(undefined)) return []
    return [{ scalar, released, spans: withoutReleased(scalar.text, secretsOfScalar(scalar), released) }]
  })
}

const textsIn = (text: string, spans: readonly SecretSpan[]): string[] =>
  spans.map(({ start, end, guessedAfter = '' }) => guessedAfter + text.slice(start, end))

const isCertain = (span: SecretSpan): boolean => span.guessedAfter === undefined

const certainSecrets = (found: readonly Found[]): string[] =>
  found.flatMap(({ scalar, spans }) => textsIn(scalar.text, spans.filter(isCertain)))

/** Returns a search that finds the secrets of `values` wherever another text repeats them. */
const copiesOf = (values: readonly JsonObject[], marks?: readonly NotSecret[]): Search =>
  copySearch(values.flatMap((tree) => certainSecrets(searchValues(branchOf(tree), marks))))

type Search = (text: string) => readonly SecretSpan[]

/** The most rounds of redaction. Replacing a secret can make a broken text parseable, which can reveal further secrets. */
const maxRounds = 4

function hideAll(text: string, first: readonly SecretSpan[], search: Search): Hidden | null {
  let hidden = hideSpans(text, first)
  for (let round = 1; hidden && round < maxRounds; round++) {
    const next = hideSpans(hidden.text, search(hidden.text))
    if (!next) break
    hidden = { text: next.text, reason: hidden.reason }
  }
  return hidden
}

/** Whether a secret is distinctive enough to hide its copies. Passwords such as `postgres` or `cluster-1` also name other things. */
const isUnique = (secret: string): boolean =>
  secret.length >= 8 && looksRandom(secret) && !/^[a-z\d]+(?:[-./:]+[a-z\d]+)+$/.test(secret)

/** Like `searchValues`, but also finds copies of those secrets under harmless keys, as a YAML alias creates them. */
function searchWithCopies(root: ValueBranch, marks?: readonly NotSecret[]): readonly Found[] {
  const found = searchValues(root, marks)
  const copies = copySearch(certainSecrets(found).filter(isUnique))
  return found.map(({ scalar, spans, released }) => {
    const copied = isName(scalar.name, scalar.text)
      ? []
      : withoutReleased(scalar.text, copies(scalar.text), released)
    return { scalar, released, spans: [...spans, ...copied] }
  })
}

/** Returns a function that lists the secrets in the value at a path, so that the user can mark each one "Not a secret". */
export function secretParts(
  values: JsonObject,
  marks?: readonly NotSecret[],
): (path: Path) => readonly string[] {
  const root = branchOf(values)
  const found = new Map(searchWithCopies(root, marks).map((hit) => [hit.scalar.node, hit]))
  return (path) => {
    const hit = found.get(path.reduce(childOf, root) ?? root)
    const parts = new Set(hit?.spans.map(({ start, end }) => hit.scalar.text.slice(start, end)))
    return [...parts].filter((part) => part !== '' && part !== secretPlaceholder)
  }
}

/**
 * The values with every secret replaced by the placeholder, and the paths of the secrets. Secrets are detected by key, content, variable or
 * flag name, and within strings of YAML, JSON or commands, whose other parts are kept. Redacting again changes nothing.
 * Values that are marked as `notSecret` stay.
 */
export function redact(values: JsonObject, notSecret?: readonly NotSecret[]): Redacted {
  const root = branchOf(values)
  const hidden = new Map(
    searchWithCopies(root, notSecret).map(({ scalar, spans, released }) => [
      scalar.node,
      hideAll(scalar.text, spans, (text) =>
        withoutReleased(text, secretsOfScalar({ ...scalar, text }), released),
      ),
    ]),
  )
  const omitted: Omission[] = []
  const rebuild = (node: ValueBranch, path: Path): Json => {
    const hit = hidden.get(node)
    if (hit) omitted.push({ path, reason: hit.reason })
    if (Array.isArray(node.value))
      return node.children.map((item, index) => rebuild(item, [...path, String(index)]))
    if (!isObject(node.value)) return hit?.text ?? node.value
    return Object.fromEntries(node.children.map((child) => [child.key, rebuild(child, [...path, child.key])]))
  }
  const shown = rebuild(root, [])
  return { values: isObject(shown) ? shown : {}, omitted }
}

export interface RedactedConfig {
  readonly config: Config
  /** Secrets that were replaced by the placeholder, by their path in the overrides. */
  readonly omitted: readonly Omission[]
}

/**
 * The config with every secret replaced by the placeholder: in the values, the user's text and comments, the installed release and the
 * reasons of mutes.
 */
export function redactConfig(config: Config): RedactedConfig {
  const { notSecret: _, ...unmarked } = config
  const marks = currentMarks(config)
  const { values, omitted } = redact(config.overrides, marks)
  const copies = copiesOf(omitted.length > 0 ? [config.overrides] : [], marks)
  const revise = (text: string): string =>
    omitted.length + marks.length > 0 ? reviseText(text, values, {}) : text
  const revised = revise(config.text)
  const text = hide(revised, copies)
  // Hiding copies may also hit a name that equals a password. Writing the redacted values into the text again restores that name.
  const shown = text === revised ? text : redactText(revise(text))
  return {
    config: {
      ...unmarked,
      ...(marks.length > 0 && { notSecret: redactedMarks(marks, values) }),
      cluster: withoutDeployedSecrets(config.cluster, marks),
      overrides: values,
      // Redacting a text ignores the "Not a secret" marks, so the marked values are written back into it.
      text: marks.length > 0 ? revise(shown) : shown,
      invalidText: config.invalidText === null ? null : hide(config.invalidText, copies),
      mutes: hideInMutes(config.mutes, copies),
      aside: config.aside.map((one) => ({
        ...one,
        plain: redact(one.plain).values,
        wanted: redact(one.wanted).values,
      })),
    },
    omitted,
  }
}

function withoutDeployedSecrets(cluster: Config['cluster'], marks: readonly NotSecret[]): Config['cluster'] {
  const { previous } = cluster
  if (!previous) return cluster
  const { values } = redact(previous.values, marks)
  const { file } = previous
  return {
    ...cluster,
    previous: { ...previous, values, ...(file && { file: hideSecrets(file, [previous.values]) }) },
  }
}

const hideInMutes = (mutes: Mutes, copies: Search): Mutes =>
  Object.fromEntries(Object.entries(mutes).map(([rule, why]) => [rule, hide(why, copies)]))

const hide = (text: string, copies: Search): string =>
  hideAll(text, [...secretsOfReport(text), ...copies(text)], secretsOfReport)?.text ?? text

/** Replaces every secret in a text by the placeholder, including copies of the secrets in `values`. */
export const hideSecrets = (text: string, values: readonly JsonObject[]): string =>
  hide(text, copiesOf(values))

/** Any text with every secret replaced by the placeholder: YAML, JSON, Markdown, a diff, a log or a comment. */
export const redactText = (text: string): string => hideSecrets(text, [])

/** The secrets of a text or of values, as they are written there. A guessed secret includes the text before it: `&magic=abc`. */
export const listSecrets = (input: string | JsonObject): readonly string[] =>
  typeof input === 'string'
    ? textsIn(input, secretsOfReport(input))
    : searchValues(branchOf(input)).flatMap(({ scalar, spans }) => textsIn(scalar.text, spans))
