import { isObject, type Json, type JsonObject, type Path } from '../json.ts'
import { nodeAt, repeatedKeys } from './nodes.ts'
import { patchText } from './patch-text.ts'
import { parseDocument } from './read-document.ts'
import { equals, get, isPrefix, read, set } from './tree.ts'

/** A comment or an action of a template. Text that looks like a mask is masked too, so that it returns as it was. */
const actionPattern = /\{\{-? ?\/\*[^{}]*\}\}|\{\{(?:"(?:[^"\\\n]|\\.)*"|[^"\\{}])*\}\}|__MASK/g
const maskPattern = /__MASK(\d+)_/g

/**
 * Makes YAML of a template, without rendering it. `__MASK_` marks a character that was added.
 *
 *     {{- if $on }}              #__MASK___MASK0_
 *     name: {{ $name }}-etcd     name: __MASK1_-etcd
 *     value:{{ $list }}          value: __MASK___MASK2_
 */
function mask(text: string) {
  const actions: string[] = []
  const yaml = text
    .replace(actionPattern, (action) => `__MASK${actions.push(action) - 1}_`)
    .replaceAll(/^ *(?=(?:__MASK\d+_ *)+(?:#.*)?$)/gm, '$&#__MASK_')
    .replaceAll(/^[ -]*["'\w]+:(?=__MASK)/gm, '$& __MASK_')
  const document = (yaml.match(/[\s[,]\*\w/g)?.length ?? 0) > maxAliases ? null : parseDocument(yaml)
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
const plainAction = (action: string): string =>
  action.replace(/^\{\{ *(?:quote +)?([$.\w]+) *(?:\| *quote *)?\}\}$/, '{{ $1 }}')

interface EmbeddedManifest {
  readonly kind: string
  readonly name: string
  /** Actions stay in its strings, and lines with only actions are skipped. Null if the rest is not a YAML map. */
  readonly object: JsonObject | null
  /** Keys that stand twice, as in the branches of a condition. */
  readonly repeated: readonly Path[]
}

function parseManifest(text: string): EmbeddedManifest {
  const { document, actions } = mask(text)
  if (!document?.root)
    return { kind: /^kind: *["']?(\w+)/m.exec(text)?.[1] ?? '', name: '', object: null, repeated: [] }
  const object = unmaskValue(document.values, actions.map(plainAction)) as JsonObject
  return {
    kind: read.text(object, ['kind']),
    name: read.scalar(object, ['metadata', 'name']),
    object,
    repeated: repeatedKeys(document.root).map(({ path }) => path),
  }
}

const remembered = new Map<string, EmbeddedManifest>()
const maxRememberedLength = 2_000_000
let rememberedLength = 0

/** Reads one document of a text of manifests, which may be a template. It runs for every key, so results are remembered. */
export function manifestIn(text: string): EmbeddedManifest {
  const known = remembered.get(text)
  if (known) return known
  if (rememberedLength > maxRememberedLength) {
    remembered.clear()
    rememberedLength = 0
  }
  const manifest = parseManifest(text)
  remembered.set(text, manifest)
  rememberedLength += text.length
  return manifest
}

/** Whether only rendering tells the value at a path, so that it can be neither judged nor edited. */
export function isComputedAt(text: string, path: Path): boolean {
  const { object, repeated } = manifestIn(text)
  if (!object || repeated.some((key) => isPrefix(key, path) || isPrefix(path, key))) return true
  const value = get(object, path)
  return value === null || JSON.stringify(value ?? '').includes('{{')
}

/**
 * Sets a value in a document, and keeps its comments and actions; where that is impossible, the document stays as it is. `flowText` is how
 * to write the value if the old one is in flow style.
 */
export function withManifestValue(text: string, path: Path, value: Json, flowText?: string): string {
  if (isComputedAt(text, path) || equals(get(manifestIn(text).object, path), value)) return text
  const { yaml, actions, document } = mask(text)
  if (!document?.root) return text
  const node = nodeAt(document.root, path)
  const edited =
    flowText && node?.isFlow && !node.anchor
      ? yaml.slice(0, node.start) + flowText + yaml.slice(node.end)
      : patchText(yaml, set(document.values, path, value))
  return equals(edited.match(maskPattern), yaml.match(maskPattern)) ? unmask(edited, actions) : text
}

const separator = /^(---(?:[ \t].*)?(?:\r?\n|$))/m

/** The documents of a text of manifests, each with a last line break. */
export const manifestTexts = (text: string): readonly string[] =>
  text
    .split(separator)
    .filter((part) => !separator.test(part) && part.trim() !== '')
    .map((part) => (part.endsWith('\n') ? part : `${part}\n`))

/** Changes some documents of a text of manifests. All else stays as it is, also a value that is not a text. */
export function withChangedManifests<Whole extends Json | undefined>(
  whole: Whole,
  isWanted: (manifest: string) => boolean,
  change: (manifest: string) => string,
): Whole | string {
  if (typeof whole !== 'string') return whole
  return whole
    .split(separator)
    .map((part) => (isWanted(part) ? change(part) : part))
    .join('')
}
