import { t } from '../../i18n/index.ts'
import { decodeBase64 } from '../../core/text/go/encodings.ts'
import type { Json, JsonObject, Path } from '../../core/text/json.ts'
import { mergeValuesInOrder } from '../../core/text/values/coalesce.ts'
import { getAtPath, read } from '../../core/text/values/tree.ts'
import { readValues, getYamlErrorReason } from '../../core/text/values/yaml.ts'
import { buildValuesElsewhereNote, readNonEmptyText } from '../found-release.ts'
import type { ImportNote } from '../result.ts'

// An installer's object, such as a Fleet bundle, can have a list like `valuesFrom`. Each item of that list
// refers to values in a Secret or ConfigMap. This file parses those items, finds the objects that they name,
// and reads the values in them.
//
// A release can also refer to a file. Files are wrapped as pseudo-objects of the kind `File`, so that one
// list, `objects`, holds both the files and the Kubernetes objects.

/**
 * Says where some values come from. Usually that is one key in the data of a Secret or ConfigMap.
 *
 * Values can also come from a source that we cannot read, such as a URL. The reference then has no `key`, and
 * its `kind` and `name` only describe the source for a message.
 */
export interface DataKeyReference {
  readonly kind: string
  readonly name: string
  /** Null if it is not known. */
  readonly namespace: string | null
  readonly key: string | null
}

/** Limits the work for a huge input. Further references are ignored. */
const maxReferences = 20

/**
 * Returns the references in one item of `valuesFrom`, `valueFrom` or `valuesSecrets`. An item has one of
 * these forms:
 * - `{ secretKeyRef: { name, key } }`, or the same with `configMapKeyRef`
 * - `{ kind, name, key }`, in which `key` may also be called `valuesKey`
 * - `{ name, keys }`, which gives one reference for each key
 *
 * Sources: the API types of Crossplane's provider-helm, Fleet, Sveltos and the Helm controller of K3s.
 */
export function parseValuesReferences(
  item: Json,
  namespace: string | null,
  defaultKey: string,
): readonly DataKeyReference[] {
  const keyRef = parseKeyRef(item, namespace, defaultKey)
  if (keyRef) return [keyRef]

  const name = readNonEmptyText(item, ['name'])
  if (name === null) return [referToUnreadableSource(item, namespace)]
  return listDataKeys(item, defaultKey).map((key) => ({
    kind: readNonEmptyText(item, ['kind']) ?? 'Secret',
    name,
    namespace: readNonEmptyText(item, ['namespace']) ?? namespace,
    key,
  }))
}

const kindsByKeyRefField = { secretKeyRef: 'Secret', configMapKeyRef: 'ConfigMap' }

/** Reads the form `secretKeyRef: { name, key }`, and the same with `configMapKeyRef`. */
function parseKeyRef(item: Json, namespace: string | null, defaultKey: string): DataKeyReference | null {
  for (const [field, kind] of Object.entries(kindsByKeyRefField)) {
    const name = readNonEmptyText(item, [field, 'name'])
    if (name === null) continue
    return {
      kind,
      name,
      namespace: readNonEmptyText(item, [field, 'namespace']) ?? namespace,
      key: readNonEmptyText(item, [field, 'key']) ?? defaultKey,
    }
  }
  return null
}

const maxShownItemLength = 80

/** Creates the reference for an item of an unknown form. A message shows it as `source {"url":…}`. */
function referToUnreadableSource(item: Json, namespace: string | null): DataKeyReference {
  const itemExcerpt = JSON.stringify(item).slice(0, maxShownItemLength)
  return { kind: t`source`, name: itemExcerpt, namespace, key: null }
}

function listDataKeys(item: Json, defaultKey: string): readonly string[] {
  const keys = getAtPath(item, ['keys'])
  if (Array.isArray(keys)) return (keys as readonly Json[]).slice(0, maxReferences).map(String)
  return [readNonEmptyText(item, ['valuesKey']) ?? readNonEmptyText(item, ['key']) ?? defaultKey]
}

export const describeReference = ({ kind, name, key }: Omit<DataKeyReference, 'namespace'>): string =>
  key === null ? `${kind} ${name}` : t`${kind} ${name}, key ${key}`

const getNamespace = (object: JsonObject): string | null =>
  readNonEmptyText(object, ['metadata', 'namespace'])

/**
 * Finds the object with a kind and name, preferably in the given namespace. An object without a namespace
 * matches too, because it only gets one when it is applied. If the given namespace is null, any namespace
 * matches.
 */
export function findObject(
  objects: readonly JsonObject[],
  { kind, name, namespace }: Omit<DataKeyReference, 'key'>,
): JsonObject | undefined {
  const candidates = objects.filter(
    (object) => object['kind'] === kind && readNonEmptyText(object, ['metadata', 'name']) === name,
  )
  return (
    candidates.find((object) => getNamespace(object) === namespace) ??
    candidates.find((object) => getNamespace(object) === null || namespace === null)
  )
}

/**
 * Wraps a file as a pseudo-object, so that a release can refer to it like a ConfigMap. Its name is its path.
 */
export const wrapFileAsPseudoObject = (name: string, text: string): JsonObject => ({
  kind: 'File',
  metadata: { name },
  stringData: { text },
})

/** Returns a file path without `.`, `..` and double slashes: `/a//b/../c` becomes `/a/c`. */
export function normalizeFilePath(filePath: string): string {
  const segments: string[] = []
  for (const segment of filePath.split(/[/\\]/)) {
    // An empty first segment is kept, because it stands for the leading slash.
    const isExtraSlash = segment === '' && segments.length > 0
    if (segment === '.' || isExtraSlash) continue
    if (segment === '..' && segments.length > 0) segments.pop()
    else segments.push(segment)
  }
  return segments.join('/')
}

/**
 * Finds the file whose path ends in `filePath`. Only the end is compared, because `filePath` is relative to a
 * repository whose folder we do not know. Returns null unless exactly one file matches and has a text.
 */
export function findFileObject(
  objects: readonly JsonObject[],
  filePath: string,
): { readonly object: JsonObject; readonly text: string } | null {
  const pathSuffix = `/${normalizeFilePath(filePath).replace(/^\//, '')}`
  const [object, ...otherMatches] = objects.filter(
    (candidate) =>
      candidate['kind'] === 'File' &&
      `/${readNonEmptyText(candidate, ['metadata', 'name'])}`.endsWith(pathSuffix),
  )
  if (!object || otherMatches.length > 0) return null
  const text = readNonEmptyText(object, ['stringData', 'text'])
  return text === null ? null : { object, text }
}

interface SiblingFile {
  readonly object: JsonObject
  readonly name: string
  readonly text: string
}

/** Returns the other files in the folder of a file. */
export function listSiblingFiles(objects: readonly JsonObject[], filePath: string): readonly SiblingFile[] {
  const ownPath = normalizeFilePath(filePath)
  const folder = ownPath.slice(0, ownPath.lastIndexOf('/') + 1)
  const siblings: SiblingFile[] = []
  for (const object of objects) {
    if (object['kind'] !== 'File') continue
    const name = readNonEmptyText(object, ['metadata', 'name'])
    if (name === null || name === ownPath) continue
    const isDirectlyInFolder = name.startsWith(folder) && !name.includes('/', folder.length)
    if (!isDirectlyInFolder) continue
    siblings.push({ object, name, text: readNonEmptyText(object, ['stringData', 'text']) ?? '' })
  }
  return siblings
}

/**
 * Returns the text under a key of a Secret or ConfigMap, or null if there is none. The `data` of a Secret is
 * decoded from base64.
 */
export function readDecodedDataKey(object: JsonObject, key: string): string | null {
  const storedText = readNonEmptyText(object, ['data', key])
  if (object['kind'] === 'ConfigMap') return storedText
  const plainText = readNonEmptyText(object, ['stringData', key])
  if (plainText !== null) return plainText
  if (storedText === null) return null
  const base64WithoutWhitespace = storedText.replaceAll(/\s/g, '')
  return decodeBase64(base64WithoutWhitespace)
}

/** Returns the content under each key of a Secret, parsed if it is a values file. */
export function readSecretContents(secret: JsonObject): readonly Json[] {
  const keys = Object.keys({ ...read.object(secret, ['data']), ...read.object(secret, ['stringData']) })
  return keys.map((key) => {
    const text = readDecodedDataKey(secret, key) ?? ''
    const parsed = readValues(text)
    return parsed.ok ? parsed.values : text
  })
}

export interface ReferencedValues {
  readonly values: JsonObject
  readonly notes: readonly ImportNote[]
  /** The Secrets and ConfigMaps that contain these values. */
  readonly usedObjects: readonly JsonObject[]
}

interface ReferencedText {
  /** The Secret or ConfigMap that contains the text. */
  readonly sourceObject: JsonObject
  readonly text: string
}

const sopsEncryptedPrefix = 'ENC['

/** Returns the text that a reference names. Returns null if that text is missing or encrypted by SOPS. */
export function findReferencedText(
  objects: readonly JsonObject[],
  reference: DataKeyReference,
): ReferencedText | null {
  const sourceObject = findObject(objects, reference)
  if (!sourceObject || reference.key === null) return null
  const text = readDecodedDataKey(sourceObject, reference.key)
  if (text === null || text.startsWith(sopsEncryptedPrefix)) return null
  return { sourceObject, text }
}

/**
 * Reads the values that a reference names. If the values are missing or invalid, the result has a note for
 * the user instead.
 * @param path the field that contains the reference, at which the note is shown
 */
export function readReferencedValues(
  reference: DataKeyReference,
  path: Path,
  objects: readonly JsonObject[],
): ReferencedValues {
  const referenced = findReferencedText(objects, reference)
  const source = describeReference(reference)
  const missingValuesNote = buildValuesElsewhereNote(source, path)
  if (!referenced) return { values: {}, notes: [missingValuesNote], usedObjects: [] }

  const usedObjects = [referenced.sourceObject]
  const parsed = readValues(referenced.text)
  if (parsed.ok) return { values: parsed.values, notes: [], usedObjects }
  // Invalid values are just as unknown to us as missing ones. So the note is the same, except for its text.
  const message = t`The values in ${source} cannot be read: ${getYamlErrorReason(parsed)}`
  return { values: {}, notes: [{ ...missingValuesNote, message }], usedObjects }
}

/**
 * Reads the values that each item of a list such as `valuesFrom` refers to, and merges them in order.
 * @param listPath the field that contains the items, for notes
 */
export function mergeReferencedValues(
  items: readonly Json[],
  listPath: Path,
  namespace: string | null,
  objects: readonly JsonObject[],
): ReferencedValues {
  const referencesWithIndex = items.flatMap((item, index) =>
    parseValuesReferences(item, namespace, 'values.yaml').map((reference) => ({ reference, index })),
  )
  const valuesPerReference = referencesWithIndex
    .slice(0, maxReferences)
    .map(({ reference, index }) => readReferencedValues(reference, [...listPath, String(index)], objects))
  return {
    values: mergeValuesInOrder(valuesPerReference.map(({ values }) => values)),
    notes: valuesPerReference.flatMap(({ notes }) => notes),
    usedObjects: valuesPerReference.flatMap(({ usedObjects }) => usedObjects),
  }
}
