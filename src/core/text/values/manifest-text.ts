import { isObject, type Json, type JsonObject, type Path } from '../json.ts'
import { findYamlNode, findRepeatedKeys } from './nodes.ts'
import { patchValuesText } from './patch-text.ts'
import { parseValuesDocument } from './read-document.ts'
import { isSameJson, getAtPath, isPathPrefix, read, setAtPath } from './tree.ts'

// Some values are texts with Kubernetes manifests, which may be Go templates. This file reads and edits them
// without rendering: each action (`{{ … }}`) is replaced by a mask, so that the text parses as YAML, and is
// restored afterwards.

/**
 * Matches a comment or an action of a template. It also matches text that looks like a mask, so that this is
 * restored as it was.
 */
const actionPattern = /\{\{-? ?\/\*[^{}]*\}\}|\{\{(?:"(?:[^"\\\n]|\\.)*"|[^"\\{}])*\}\}|__MASK/g
const maskPattern = /__MASK(\d+)_/g

/**
 * Turns a template into YAML. `__MASK0_` stands for the first action, and `__MASK_` marks a character that
 * was added.
 *
 *     {{- if $on }}              #__MASK___MASK0_
 *     name: {{ $name }}-etcd     name: __MASK1_-etcd
 *     value:{{ $list }}          value: __MASK___MASK2_
 */
function maskActions(text: string) {
  const actions: string[] = []
  const yaml = text
    .replace(actionPattern, (action) => {
      actions.push(action)
      return `__MASK${actions.length - 1}_`
    })
    // A line of only actions becomes a comment, and an action right after a colon gets a space.
    .replaceAll(/^ *(?=(?:__MASK\d+_ *)+(?:#.*)?$)/gm, '$&#__MASK_')
    .replaceAll(/^[ -]*["'\w]+:(?=__MASK)/gm, '$& __MASK_')
  const aliasCount = yaml.match(/[\s[,]\*\w/g)?.length ?? 0
  const document = aliasCount > maxAliases ? null : parseValuesDocument(yaml)
  return { yaml, actions, document }
}

/** Aliases can make a short document expensive, and a text may have thousands of documents. */
const maxAliases = 20

const unmask = (yaml: string, actions: readonly string[]): string =>
  yaml.replaceAll(/[ #]?__MASK_/g, '').replace(maskPattern, (_, index) => actions[Number(index)] ?? '')

function unmaskValue(value: Json, actions: readonly string[]): Json {
  if (typeof value === 'string') return unmask(value, actions)
  if (Array.isArray(value)) return value.map((item: Json) => unmaskValue(item, actions))
  if (!isObject(value)) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [unmask(key, actions), unmaskValue(item, actions)]),
  )
}

/** `{{.Release.Name | quote}}` becomes `{{ .Release.Name }}`. */
const normalizeAction = (action: string): string =>
  action.replace(/^\{\{ *(?:quote +)?([$.\w]+) *(?:\| *quote *)?\}\}$/, '{{ $1 }}')

interface EmbeddedManifest {
  readonly kind: string
  readonly name: string
  /**
   * Actions stay in its strings, and lines with only actions are skipped. Null if the rest is not a YAML map.
   */
  readonly object: JsonObject | null
  /** Keys that appear twice, as in the branches of a condition. */
  readonly repeated: readonly Path[]
}

function parseManifest(text: string): EmbeddedManifest {
  const { document, actions } = maskActions(text)
  if (!document?.root)
    return { kind: /^kind: *["']?(\w+)/m.exec(text)?.[1] ?? '', name: '', object: null, repeated: [] }
  const object = unmaskValue(document.values, actions.map(normalizeAction)) as JsonObject
  return {
    kind: read.string(object, ['kind']),
    name: read.scalarAsString(object, ['metadata', 'name']),
    object,
    repeated: findRepeatedKeys(document.root).map(({ path }) => path),
  }
}

const manifestCache = new Map<string, EmbeddedManifest>()
const maxCachedCharacters = 2_000_000
let cachedCharacters = 0

/** Reads one document of a text of manifests. The result is cached, because this runs on every keystroke. */
export function readEmbeddedManifest(text: string): EmbeddedManifest {
  const cached = manifestCache.get(text)
  if (cached) return cached
  if (cachedCharacters > maxCachedCharacters) {
    manifestCache.clear()
    cachedCharacters = 0
  }
  const manifest = parseManifest(text)
  manifestCache.set(text, manifest)
  cachedCharacters += text.length
  return manifest
}

/**
 * Checks whether the value at a path is only known after rendering, so that it can be neither checked nor
 * edited.
 */
export function isManifestValueComputed(text: string, path: Path): boolean {
  const { object, repeated } = readEmbeddedManifest(text)
  if (!object || repeated.some((key) => isPathPrefix(key, path) || isPathPrefix(path, key))) return true
  // A null may stand for lines of actions below the key.
  const value = getAtPath(object, path)
  return value === null || JSON.stringify(value ?? '').includes('{{')
}

/**
 * Sets a value in a document, and keeps its comments and actions; where that is impossible, the document
 * stays as it is. `flowText` is how to write the value if the old one is in flow style.
 */
export function setManifestValue(text: string, path: Path, value: Json, flowText?: string): string {
  if (
    isManifestValueComputed(text, path) ||
    isSameJson(getAtPath(readEmbeddedManifest(text).object, path), value)
  )
    return text
  const { yaml, actions, document } = maskActions(text)
  if (!document?.root) return text
  const node = findYamlNode(document.root, path)
  const edited =
    flowText && node?.isFlow && !node.anchor
      ? yaml.slice(0, node.start) + flowText + yaml.slice(node.end)
      : patchValuesText(yaml, setAtPath(document.values, path, value))
  // The edit is only used if it keeps all actions in their order.
  return isSameJson(edited.match(maskPattern), yaml.match(maskPattern)) ? unmask(edited, actions) : text
}

const separator = /^(---(?:[ \t].*)?(?:\r?\n|$))/m

/** Splits a text of manifests into its documents, each with a final line break. */
export const splitManifestTexts = (text: string): readonly string[] =>
  text
    .split(separator)
    .filter((part) => !separator.test(part) && part.trim() !== '')
    .map((part) => (part.endsWith('\n') ? part : `${part}\n`))

/**
 * Changes the selected documents of a text of manifests, and keeps everything else. A value that is not a
 * text is returned as it is.
 */
export function updateManifests<Value extends Json | undefined>(
  value: Value,
  shouldChange: (manifest: string) => boolean,
  change: (manifest: string) => string,
): Value | string {
  if (typeof value !== 'string') return value
  return value
    .split(separator)
    .map((part) => (shouldChange(part) ? change(part) : part))
    .join('')
}
