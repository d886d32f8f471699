import type { Json, JsonObject, Path } from '../json.ts'
import {
  listActionMasks,
  maskTemplateActions,
  restoreActionsInText,
  restoreActionsInValue,
} from './mask-actions.ts'
import { findYamlNode, findRepeatedKeys } from './syntax/nodes.ts'
import { patchValuesText } from './patch/patch-text.ts'
import { parseValuesDocument, type ValuesDocument } from './read-document.ts'
import { isSameJson, getAtPath, doPathsOverlap, read, setAtPath } from './tree.ts'

// Some values are texts with Kubernetes manifests, which may be Go templates. This file reads and edits them
// without rendering: each action (`{{ … }}`) is masked, so that the text parses as YAML, and is restored
// afterwards.

interface EmbeddedManifest {
  readonly kind: string
  readonly name: string
  /**
   * The parsed manifest, or null if it is not a YAML map. An action within a string is kept. A line that has
   * only actions is skipped.
   */
  readonly object: JsonObject | null
  /** The paths of keys that appear twice, as in the branches of a condition. */
  readonly repeatedKeyPaths: readonly Path[]
}

/** Aliases can make a short document expensive, and a text may have thousands of documents. */
const maxAliases = 20
/** Matches the start of a YAML alias, such as the ` *l` in `labels: *labels`. */
const aliasStartPattern = /[\s[,]\*\w/g
/** Matches an action that only prints one value, with or without quotes: `{{ quote $name }}`. */
const printingActionPattern = /^\{\{ *(?:quote +)?(?<reference>[$.\w]+) *(?:\| *quote *)?\}\}$/
const kindLinePattern = /^kind: *["']?(?<kind>\w+)/m
/** Matches a `---` line. Because of the group, `split` returns these lines too, between the documents. */
const separatorLinePattern = /^(---(?:[ \t].*)?(?:\r?\n|$))/m

const manifestsByText = new Map<string, EmbeddedManifest>()
const maxCachedCharacters = 2_000_000
let cachedCharacters = 0

/** Reads one document of a text of manifests. The result is cached, because this runs on every keystroke. */
export function readEmbeddedManifest(text: string): EmbeddedManifest {
  const cachedManifest = manifestsByText.get(text)
  if (cachedManifest) return cachedManifest
  if (cachedCharacters > maxCachedCharacters) {
    manifestsByText.clear()
    cachedCharacters = 0
  }
  const manifest = parseManifest(text)
  manifestsByText.set(text, manifest)
  cachedCharacters += text.length
  return manifest
}

function parseManifest(text: string): EmbeddedManifest {
  const { yaml, actions } = maskTemplateActions(text)
  const document = parseWithAliasLimit(yaml)
  if (!document?.root) {
    const kind = kindLinePattern.exec(text)?.groups?.['kind'] ?? ''
    return { kind, name: '', object: null, repeatedKeyPaths: [] }
  }
  const object = restoreActionsInValue(document.values, actions.map(normalizeAction)) as JsonObject
  return {
    kind: read.string(object, ['kind']),
    name: read.scalarAsString(object, ['metadata', 'name']),
    object,
    repeatedKeyPaths: findRepeatedKeys(document.root).map(({ path }) => path),
  }
}

/** Returns null if the YAML is unreadable or has too many aliases. */
function parseWithAliasLimit(yaml: string): ValuesDocument | null {
  const aliasCount = yaml.match(aliasStartPattern)?.length ?? 0
  return aliasCount > maxAliases ? null : parseValuesDocument(yaml)
}

/**
 * Gives one spelling to actions that print the same value, so that they can be compared:
 * `{{.Release.Name | quote}}` becomes `{{ .Release.Name }}`. The quotes are only YAML syntax, and not part of
 * the value.
 */
function normalizeAction(action: string): string {
  return action.replace(printingActionPattern, '{{ $<reference> }}')
}

/**
 * Checks whether the value at a path is only known after rendering, so that it can be neither checked nor
 * edited.
 */
export function isManifestValueComputed(text: string, path: Path): boolean {
  const manifest = readEmbeddedManifest(text)
  if (!manifest.object) return true
  const overlapsRepeatedKey = manifest.repeatedKeyPaths.some((keyPath) => doPathsOverlap(keyPath, path))
  if (overlapsRepeatedKey) return true
  const value = getAtPath(manifest.object, path)
  // Lines with only actions were skipped, so a key that has only such lines below it has the value null.
  return value === null || JSON.stringify(value ?? '').includes('{{')
}

/**
 * Sets a value in a document, and keeps its comments and actions. Where that is impossible, the document
 * stays as it is.
 * @param bracketedYaml the same value as YAML in braces or brackets, such as `{app: web}`. It is inserted as
 *   it is if the old value has that style too.
 */
export function setManifestValue(text: string, path: Path, value: Json, bracketedYaml?: string): string {
  if (isManifestValueComputed(text, path)) return text
  const oldValue = getAtPath(readEmbeddedManifest(text).object, path)
  if (isSameJson(oldValue, value)) return text

  const { yaml, actions } = maskTemplateActions(text)
  const document = parseWithAliasLimit(yaml)
  if (!document?.root) return text
  const oldNode = findYamlNode(document.root, path)
  const canInsertBracketedYaml = bracketedYaml && oldNode?.isFlow && !oldNode.anchor
  const editedYaml = canInsertBracketedYaml
    ? yaml.slice(0, oldNode.start) + bracketedYaml + yaml.slice(oldNode.end)
    : patchValuesText(yaml, setAtPath(document.values, path, value))
  const hasAllActionsInOrder = isSameJson(listActionMasks(editedYaml), listActionMasks(yaml))
  return hasAllActionsInOrder ? restoreActionsInText(editedYaml, actions) : text
}

/** Splits a text of manifests into its documents, each with a final line break. */
export function splitManifestTexts(text: string): readonly string[] {
  return text
    .split(separatorLinePattern)
    .filter((part) => !separatorLinePattern.test(part) && part.trim() !== '')
    .map((manifest) => (manifest.endsWith('\n') ? manifest : `${manifest}\n`))
}

/**
 * Changes the selected documents of a text of manifests, and keeps everything else. `shouldChange` is also
 * asked about the `---` lines. A value that is not a text is returned as it is.
 */
export function updateManifests<Value extends Json | undefined>(
  value: Value,
  shouldChange: (manifest: string) => boolean,
  change: (manifest: string) => string,
): Value | string {
  if (typeof value !== 'string') return value
  return value
    .split(separatorLinePattern)
    .map((part) => (shouldChange(part) ? change(part) : part))
    .join('')
}
