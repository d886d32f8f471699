import { getFolderPath } from '../../../core/text/basics.ts'
import { metadataNamespacePath } from '../repository.ts'
import { getStringOrEmpty, type TracedMap } from '../traced.ts'
import { getEffectiveKindAndName } from './object-data.ts'

// Keeps the Kubernetes objects that have been applied to a simulated host cluster, so that Flux objects can
// look up the ConfigMaps, Secrets and sources that they refer to.

export interface HostObjectReference {
  readonly kind: string
  /** Empty if it is not known. */
  readonly namespace: string
  readonly name: string
}

/**
 * Finds an object among the files of the repository, in the folder closest to the file that refers to it.
 * This is for cases where we do not know what is applied together with that file.
 */
export type ClosestFolderObjectFinder = (
  reference: HostObjectReference,
  referringFilePath: string,
) => TracedMap | undefined

/** The namespace of an object or reference that names none. */
const noNamespace = ''
/** Every object is also stored under this namespace, for the references that name none. */
const anyNamespace = '*'

/** The objects that a host cluster has, by kind, namespace and name. */
export class ObjectStore {
  /** The values of the variables that Kustomizations have taken from Secrets so far. */
  readonly substitutedSecretTexts = new Set<string>()
  private readonly objectsByKey = new Map<string, TracedMap>()
  private readonly findInRepository: ClosestFolderObjectFinder | undefined

  constructor(findInRepository?: ClosestFolderObjectFinder) {
    this.findInRepository = findInRepository
  }

  add(object: TracedMap): void {
    for (const key of listStorageKeys(object)) this.objectsByKey.set(key, object)
  }

  findAppliedObject(reference: HostObjectReference): TracedMap | undefined {
    return findByReference(this.objectsByKey, reference)
  }

  /** Finds an applied object, or else one in the files near the object that refers to it. */
  findReferencedObject(
    reference: HostObjectReference,
    { referrer }: { readonly referrer: TracedMap },
  ): TracedMap | undefined {
    return this.findAppliedObject(reference) ?? this.findInRepository?.(reference, referrer.location.file)
  }
}

/**
 * Returns a finder that searches the referring file first, then everything below its folder, then below the
 * parent folder, and so on. The folders of several host clusters often use the same names, so the closest
 * match is the most likely one.
 */
export function createClosestFolderObjectFinder(objects: readonly TracedMap[]): ClosestFolderObjectFinder {
  const indexesByPath = indexObjectsByEnclosingPath(objects)
  return (reference, referringFilePath) => {
    for (const enclosingPath of listPathAndParents(referringFilePath)) {
      const objectsByKey = indexesByPath.get(enclosingPath)
      const object = objectsByKey && findByReference(objectsByKey, reference)
      if (object) return object
    }
    return undefined
  }
}

/**
 * Creates an index for each file and folder, with all objects in or below it. If two of them have the same
 * key, the less deeply nested one wins.
 */
function indexObjectsByEnclosingPath(
  objects: readonly TracedMap[],
): ReadonlyMap<string, ReadonlyMap<string, TracedMap>> {
  const indexesByPath = new Map<string, Map<string, TracedMap>>()
  // Later objects overwrite earlier ones.
  const deepestFirst = objects.toSorted((a, b) => getFileDepth(b) - getFileDepth(a))
  for (const object of deepestFirst) {
    const keys = listStorageKeys(object)
    for (const enclosingPath of listPathAndParents(object.location.file)) {
      const objectsByKey = indexesByPath.get(enclosingPath) ?? new Map<string, TracedMap>()
      for (const key of keys) objectsByKey.set(key, object)
      indexesByPath.set(enclosingPath, objectsByKey)
    }
  }
  return indexesByPath
}

function getFileDepth({ location }: TracedMap): number {
  return location.file.split('/').length
}

/** For `apps/shop.yaml`, returns that path, `apps`, and the empty path of the root. */
function listPathAndParents(filePath: string): readonly string[] {
  return filePath === '' ? [''] : [filePath, ...listPathAndParents(getFolderPath(filePath))]
}

function listStorageKeys(object: TracedMap): readonly string[] {
  const { kind, name } = getEffectiveKindAndName(object)
  const namespace = getStringOrEmpty(object, metadataNamespacePath)
  return [formatKey({ kind, namespace, name }), formatKey({ kind, namespace: anyNamespace, name })]
}

/**
 * An exact match comes first. Otherwise, a reference without a namespace matches an object in any namespace,
 * and one with a namespace matches an object without one.
 */
function findByReference(
  objectsByKey: ReadonlyMap<string, TracedMap>,
  reference: HostObjectReference,
): TracedMap | undefined {
  const exactMatch = objectsByKey.get(formatKey(reference))
  if (exactMatch) return exactMatch
  const namespace = reference.namespace === noNamespace ? anyNamespace : noNamespace
  return objectsByKey.get(formatKey({ ...reference, namespace }))
}

function formatKey({ kind, namespace, name }: HostObjectReference): string {
  return `${kind} ${namespace}/${name}`
}
