import { decodeBase64 } from '../../../core/text/go/encodings.ts'
import { isEncryptedText, createEncryptedPlaceholder } from '../encrypted.ts'
import { stripHashSuffix } from '../kustomize/references.ts'
import { isKind, metadataNamePath, metadataNamespacePath } from '../repository.ts'
import {
  getTracedValue,
  getTracedMap,
  getStringOrEmpty,
  getTracedString,
  type TracedMap,
  type TracedString,
} from '../traced.ts'
import { getFolderPath } from '../../../core/text/basics.ts'

// Keeps the Kubernetes objects that have been applied to a simulated host cluster, so that Flux objects can
// look up the ConfigMaps, Secrets and sources that they refer to.

/**
 * Finds an object that a file refers to, for cases where we do not know what is applied together with that
 * file.
 */
export type FallbackObjectFinder = (name: ObjectName, file: string) => TracedMap | undefined

/** The objects that a host cluster has, by kind, namespace and name. */
export class ObjectStore {
  private readonly objects = new Map<string, TracedMap>()
  private readonly fallback: FallbackObjectFinder | undefined

  constructor(fallback?: FallbackObjectFinder) {
    this.fallback = fallback
  }

  add(object: TracedMap): void {
    for (const key of listStorageKeys(object)) this.objects.set(key, object)
  }

  /** @param from the object that refers to it */
  find(name: ObjectName, from?: TracedMap): TracedMap | undefined {
    const storedObject = listLookupKeys(name)
      .map((key) => this.objects.get(key))
      .find(Boolean)
    return storedObject ?? (from && this.fallback?.(name, from.location.file))
  }
}

/**
 * Returns a fallback that prefers the object in the nearest folder, because the folders of several host
 * clusters often use the same names.
 */
export function createNearestObjectFinder(objects: readonly TracedMap[]): FallbackObjectFinder {
  const objectByFolderAndKey = new Map<string, TracedMap>()
  // Each object is registered for its file and all folders above it. The least deeply nested one comes last,
  // and wins.
  for (const object of objects.toSorted((a, b) => countPathSegments(b) - countPathSegments(a)))
    for (const path of listPathAndParents(object.location.file))
      for (const key of listStorageKeys(object)) objectByFolderAndKey.set(`${path}\n${key}`, object)
  return (name, file) =>
    listPathAndParents(file)
      .flatMap((path) => listLookupKeys(name).map((key) => objectByFolderAndKey.get(`${path}\n${key}`)))
      .find(Boolean)
}

const countPathSegments = ({ location }: TracedMap): number => location.file.split('/').length

const listPathAndParents = (path: string): readonly string[] =>
  path === '' ? [''] : [path, ...listPathAndParents(getFolderPath(path))]

/**
 * An object is stored under its namespace, which may be empty, and under `*` for references that have none.
 */
function listStorageKeys(object: TracedMap): readonly string[] {
  const { kind, name } = resolveKindAndName(object)
  return [getStringOrEmpty(object, metadataNamespacePath), '*'].map(
    (namespace) => `${kind} ${namespace}/${name}`,
  )
}

/** Lists the keys to try. An object also matches if it, or the reference to it, has no namespace. */
const listLookupKeys = ({ kind, namespace, name }: ObjectName): readonly string[] =>
  (namespace === '' ? ['', '*'] : [namespace, '']).map((candidate) => `${kind} ${candidate}/${name}`)

const isSealedSecret = (object: TracedMap): boolean => isKind(object, 'bitnami.com', 'SealedSecret')

/** Checks whether an object stands for a Secret whose content comes from another system. */
export const isExternalSecret = (object: TracedMap): boolean =>
  isKind(object, 'external-secrets.io', 'ExternalSecret')

/** Returns the kind and name of an object, or of the Secret that a controller creates from it. */
function resolveKindAndName(object: TracedMap): Omit<ObjectName, 'namespace'> {
  const targetName = isExternalSecret(object) ? getTracedString(object, ['spec', 'target', 'name']) : null
  const name = (targetName ?? getTracedString(object, metadataNamePath))?.value ?? ''
  return {
    kind: isExternalSecret(object) || isSealedSecret(object) ? 'Secret' : getStringOrEmpty(object, ['kind']),
    name,
  }
}

export interface ObjectName {
  readonly kind: string
  /** Empty if it is not known. */
  readonly namespace: string
  readonly name: string
}

export const formatKeyReference = ({ kind, name }: Omit<ObjectName, 'namespace'>, key: string): string =>
  `${kind} ${stripHashSuffix(name)}, key ${key}`

export const hasDataKeys = (object: TracedMap): boolean =>
  [['data'], ['stringData'], ['spec', 'encryptedData']].some(
    (path) => getTracedMap(object, path)?.entries.size,
  )

/**
 * Returns the text under a key of a ConfigMap or Secret, or null if there is none. An encrypted text becomes
 * a placeholder.
 */
export function readTracedDataKey(object: TracedMap, key: string): TracedString | null {
  const name = formatKeyReference(resolveKindAndName(object), key)
  const encrypted = isSealedSecret(object) ? getTracedString(object, ['spec', 'encryptedData', key]) : null
  if (encrypted) return createEncryptedPlaceholder(name, encrypted.value, encrypted.location)
  const stringData = getTracedValue(object, ['stringData', key])
  const data = stringData ?? getTracedValue(object, ['data', key])
  if (data?.kind !== 'scalar') return null
  const text = String(data.value ?? '')
  const isEncoded = resolveKindAndName(object).kind === 'Secret' && !stringData && !isEncryptedText(text)
  const value = isEncoded ? decodeBase64(text.replaceAll(/\s/g, '')) : text
  if (value === null) return null
  if (isEncryptedText(value)) return createEncryptedPlaceholder(name, value, data.location)
  // `lines` locates each line of the text in a file. That fails for Base64 that spans several lines, but a
  // Secret that Kustomize generates keeps the lines of its source.
  return { ...data, value, locateLine: isEncoded && text.includes('\n') ? undefined : data.locateLine }
}
