import type { Container } from 'kubernetes-types/core/v1'
import { hasUnicodeBreaks } from '../../../text/go/line-breaks.ts'
import {
  printAndParseUnquoted,
  toGoStringOrNull,
  sortGoKeys,
  toGoString,
  isTruthyInGo,
} from '../../../text/go/print.ts'
import { fromYaml } from '../../../text/go/read-yaml.ts'
import { toYaml } from '../../../text/go/to-yaml.ts'
import { isObject, type Json, type JsonObject } from '../../../text/json.ts'

// Helm templates print text, which is then parsed as YAML. Our TypeScript templates build objects directly.
// Each `emulate…` function here stands for one idiom of the chart, which its comment names. It returns the
// value that YAML would read from the printed text, including any quirks.

/** Matches a key that contains no YAML syntax, such as `app.kubernetes.io/name`. */
const plainKeyPattern = /^[A-Za-z0-9][A-Za-z0-9._/-]*$/

/**
 * Reproduces `{{ range $key, $value := map }}{{ $key }}: {{ $value | quote }}{{ end }}`: values become
 * strings, but keys are unquoted, so YAML may read them as other types (`010` as 8). Null if nothing is
 * printed.
 * @throws HelmError if a key breaks the YAML
 */
export function emulateQuotedMapValues(map: Json | undefined): JsonObject | null {
  if (!isObject(map)) return null
  const keys = sortGoKeys(map)
  if (keys.length === 0) return null
  const entries = keys.map((key) => [key, toGoStringOrNull(map[key])] as const)
  if (keys.every(isReadBackUnchanged)) return Object.fromEntries(entries)
  // Some key may change its type or break the YAML, so print the map and parse it.
  const lines = entries.map(([key, value]) => `  ${key}: ${JSON.stringify(value)}\n`)
  const document = fromYaml(`map:\n${lines.join('')}`) as JsonObject
  return document['map'] as JsonObject
}

/** Checks that YAML reads an unquoted key as the same string. That is not so for `010` or `true`. */
function isReadBackUnchanged(key: string): boolean {
  return plainKeyPattern.test(key) && printAndParseUnquoted(key) === key
}

/** Applies sprig's `indent` by two spaces, including blank lines. */
export const indentTwoSpaces = (text: string): string => `  ${text.replaceAll('\n', '\n  ')}`

/**
 * Parses a text as if it were indented on the lines below a key.
 * @throws HelmError if it is not valid YAML
 */
export function parseYamlBlock(text: string): Json {
  const document = fromYaml(`key:\n${indentTwoSpaces(text)}\n`)
  return isObject(document) ? (document['key'] ?? null) : null
}

// The next functions reproduce `toYaml`. Printing a value with `toYaml` and parsing the text normally gives
// the same value again. So we skip both steps wherever we can.

/**
 * Returns the value that YAML reads from `{{ toYaml value }}`.
 *
 * Only a string with U+0085, U+2028 or U+2029 can change. YAML treats these characters as line breaks, but
 * the chart does not indent the text after them.
 * @throws HelmError if such a string breaks the manifest
 */
function readToYamlOutput(value: Json): Json {
  if (!containsUnicodeBreak(value)) return value
  return parseNestedInManifest(`${toYaml(value)}\n`)
}

function containsUnicodeBreak(value: Json): boolean {
  if (typeof value === 'string') return hasUnicodeBreaks(value)
  if (typeof value !== 'object' || value === null) return false
  return Object.entries(value).some(([key, child]) => hasUnicodeBreaks(key) || containsUnicodeBreak(child))
}

/**
 * Parses a text as if it were two levels deep in a manifest, like the content of `metadata.annotations`. The
 * depth matters for the text after a Unicode line break: that text gets no indentation, so it may fall out of
 * its block.
 */
function parseNestedInManifest(text: string): Json {
  const document = fromYaml(`outer:\n  key:\n${indentTwoSpaces(indentTwoSpaces(text))}`)
  const outer = isObject(document) ? (document['outer'] ?? null) : null
  return isObject(outer) ? (outer['key'] ?? null) : null
}

/** Reproduces `{{ if list }}{{ toYaml list }}{{ end }}` within another list. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the target field determines the type
export const emulateToYamlItems = <T>(list: Json | undefined): readonly T[] =>
  isTruthyInGo(list) ? (readToYamlOutput(list ?? null) as T[]) : []

/** Reproduces `key: {{ toYaml value }}`. The result is null if there is no value. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the target field determines the type
export const emulateToYaml = <T>(value: Json | undefined): T => readToYamlOutput(value ?? null) as T

/** Matches a line feed, or one of the Unicode characters that also end a line in YAML. */
const lineBreakPattern = /[\n\u0085\u2028\u2029]/

/**
 * Reproduces `key: {{ toYaml map }}` at the end of a document. Helm trims the white space at the end of a
 * document, so a multi-line string in the last entry loses its final line breaks.
 * @throws HelmError if the text breaks the manifest
 */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the target field determines the type
export function emulateToYamlAtDocumentEnd<T>(map: JsonObject): T {
  const hasLineBreak = Object.values(map).some(
    (value) => typeof value === 'string' && lineBreakPattern.test(value),
  )
  // Trimming cannot change a string that has only one line.
  if (!hasLineBreak) return map as T
  return parseNestedInManifest(toYaml(map).trimEnd()) as T
}

/**
 * Reproduces a bug of the chart with several legacy v2 plugins, each of which has a container. The chart
 * omits the line break between the containers, and prints `mountPath: /a- name: second` instead of starting a
 * new list item.
 * @throws HelmError if the last value of a container cannot be followed by a hyphen, such as `{}`
 */
export function emulateLegacyPluginMergeBug(containers: readonly Container[]): Container[] {
  if (containers.length === 0) return []
  // The hyphen of the next list item sticks to the end of every container but the last: `/a` becomes `/a-`.
  const printedContainers = containers.map((container, index) =>
    index < containers.length - 1 ? appendHyphenToLastField(container) : container,
  )
  // YAML sees only one list item, in which later fields override earlier ones.
  const mergedContainer = Object.assign({}, ...printedContainers) as Container
  return [mergedContainer]
}

/** The last printed field of a container is `resources` if it has that, and otherwise `volumeMounts`. */
function appendHyphenToLastField(container: Container): Container {
  const key = container.resources ? 'resources' : 'volumeMounts'
  return { ...container, [key]: parseYamlBlock(`${toYaml(container[key] as Json | undefined)}-`) }
}

/**
 * An object with one field or none, for spreading into a Kubernetes object.
 *
 * The field may hold any value, because the user's values are not checked. We declare it as `never` only to
 * switch off the type check: TypeScript accepts `never` wherever any type is expected.
 */
type OptionalField<Key extends string> = { [P in Key]?: never }

function toOptionalField<Key extends string>(key: Key, value: unknown): OptionalField<Key> {
  return { [key]: value } as unknown as OptionalField<Key>
}

/** Reproduces `{{ if value }}key: {{ value }}{{ end }}`. */
export function emulateUnquotedIfSet<Key extends string>(
  key: Key,
  value: Json | undefined,
): OptionalField<Key> {
  return isTruthyInGo(value) ? toOptionalField(key, printAndParseUnquoted(value)) : {}
}

/** Reproduces `{{ if value }}key: {{ toYaml value }}{{ end }}`. */
export function emulateToYamlIfSet<Key extends string>(
  key: Key,
  value: Json | undefined,
): OptionalField<Key> {
  return isTruthyInGo(value) ? toOptionalField(key, readToYamlOutput(value ?? null)) : {}
}

/** Reproduces `{{ if words }}key:`, followed by a list in which each word is quoted separately. */
export function emulateQuotedListIfSet<Key extends 'command' | 'args'>(
  key: Key,
  words: Json | undefined,
): OptionalField<Key> {
  if (!Array.isArray(words) || words.length === 0) return {}
  const quotedWords = words.map((word: Json) => toGoStringOrNull(word))
  return toOptionalField(key, quotedWords)
}

/**
 * Returns a value that the chart writes without quotes. Typed as the field that Kubernetes expects, but YAML
 * determines the actual type: the string `"10"` becomes a number.
 */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the target field determines the type
export const emulateUnquotedValue = <T>(value: Json | undefined): T => printAndParseUnquoted(value) as T

/** Matches printable ASCII text (from the space to the tilde) without a single quote. */
const safeInSingleQuotesPattern = /^(?!.*')[ -~]*$/

/**
 * Returns the value of `key: 'text'` if a template inserts the text between the quotes.
 * @throws HelmError where the text breaks the YAML
 */
export const emulateSingleQuotedValue = (text: string): string =>
  safeInSingleQuotesPattern.test(text) ? text : toGoString(parseYamlBlock(`'${text}'`))

const lettersOnlyPattern = /^[A-Za-z]+$/

/**
 * Renders the access modes of a claim. The chart prints the list as Go does, without commas. YAML reads
 * `[ReadWriteOnce ReadWriteMany]` as a list with a single string.
 */
export function renderAccessModes(modes: Json | undefined): string[] {
  const hasOneMode = Array.isArray(modes) && modes.length === 1
  const onlyMode: unknown = hasOneMode ? modes[0] : undefined
  const isOnePlainMode = typeof onlyMode === 'string' && lettersOnlyPattern.test(onlyMode)
  // This is a shortcut for the usual case. It gives the same result without parsing a whole list.
  if (isOnePlainMode) return [emulateUnquotedValue(onlyMode)]
  return emulateUnquotedValue(modes)
}
