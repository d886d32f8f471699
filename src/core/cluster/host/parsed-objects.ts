import type { StorageKind } from '../../chart/facts/storage-classes.ts'
import type { LimitRangeItem, Taint, HostNode, HostStorageClass, HostQuota } from './host-facts.ts'
import type { HostKind } from './kinds.ts'

// Collects the Kubernetes objects that were parsed from pasted output of kubectl and helm, reduced to the
// fields that the wizard needs.

type OptionalText = string | null | undefined

/**
 * The fields of each kind. A field is undefined if the output does not show it, and null if the object does
 * not have it.
 */
interface DetailsByKind {
  readonly Node: Pick<
    HostNode,
    | 'ready'
    | 'zone'
    | 'roles'
    | 'hasKarpenterLabel'
    | 'labels'
    | 'osImage'
    | 'os'
    | 'arch'
    | 'version'
    | 'machine'
    | 'cpu'
    | 'memory'
  > & {
    readonly taints?: readonly Taint[] | undefined
    readonly isCordoned?: boolean | undefined
    readonly isControlPlane?: boolean | undefined
    /** Whether it is a fake node, which a virtual cluster shows in place of a real one. */
    readonly isFake?: boolean | undefined
  }
  readonly StorageClass: Omit<HostStorageClass, 'provisioner' | 'disk'> & {
    readonly provisioner?: OptionalText
    /** The kind of storage behind the class, such as an SSD or a network file system. */
    readonly disk?: StorageKind | null | undefined
  }
  readonly Namespace: {
    /** The enforced Pod Security level, such as `baseline`. */
    readonly enforce?: OptionalText
  }
  readonly ResourceQuota: Pick<HostQuota, 'hard' | 'used' | 'scopes'> & { readonly showsScopes?: true }
  readonly LimitRange: { readonly limits?: readonly LimitRangeItem[] | undefined }
  readonly StatefulSet: WorkloadDetails
  readonly Deployment: WorkloadDetails
  readonly Pod: {
    readonly ready: boolean
    readonly node?: OptionalText
    /** What kubectl shows as its status, such as `Running` or `CrashLoopBackOff`. */
    readonly state?: OptionalText
    readonly restarts: number
  }
  readonly PersistentVolumeClaim: {
    readonly phase?: OptionalText
    readonly storageClass?: OptionalText
    readonly size?: OptionalText
  }
  /** A release in the output of `helm list`. */
  readonly Release: { readonly chart: string }
}

interface WorkloadDetails {
  readonly chart?: OptionalText
  readonly replicas: number
  readonly readyReplicas: number
  readonly images?: readonly string[] | undefined
  readonly installer?: 'flux' | 'argo-cd' | null | undefined
}

/** The Kubernetes kinds from which host facts are read, and the releases of `helm list`. */
export type ParsedObjectKind = HostKind | 'Release'

interface ObjectIdentity {
  readonly name: string
  readonly namespace: string
  /** The Helm release in its labels. */
  readonly release?: OptionalText
}

/** The fields of a kind; none for kinds of which only the name matters. */
type KindDetails<Kind extends ParsedObjectKind> = Kind extends keyof DetailsByKind
  ? DetailsByKind[Kind]
  : object

/**
 * An object in an output, with the fields of its kind. `ParsedHostObject<'Pod'>` is a pod. Without a type
 * argument, it is the union of all kinds, which `kind` tells apart. The `extends` condition always holds. It
 * only makes TypeScript build one member of the union for each kind.
 */
export type ParsedHostObject<Kind extends ParsedObjectKind = ParsedObjectKind> = Kind extends ParsedObjectKind
  ? ObjectIdentity & { readonly kind: Kind } & KindDetails<Kind>
  : never

/** Collects the objects of all outputs in a pasted text. */
export class ParsedObjectStore {
  readonly #objectsByKind = new Map<ParsedObjectKind, Map<string, ParsedHostObject>>()

  constructor(objects: readonly ParsedHostObject[]) {
    for (const object of objects) this.#add(object)
  }

  /**
   * Adds an object. If an earlier output had the same object, the fields that the new output shows replace
   * the earlier ones, and the other earlier fields stay.
   */
  #add(object: ParsedHostObject): void {
    const objectsById = this.#objectsByKind.get(object.kind) ?? new Map<string, ParsedHostObject>()
    this.#objectsByKind.set(object.kind, objectsById)
    const id = `${object.namespace}/${object.name}`
    const earlierObject = objectsById.get(id)
    objectsById.set(id, earlierObject ? overlayShownFields(earlierObject, object) : object)
  }

  has(kind: ParsedObjectKind): boolean {
    return this.#objectsByKind.has(kind)
  }

  /** Returns the objects of a kind, sorted by namespace and name. */
  list<Kind extends ParsedObjectKind>(kind: Kind): readonly ParsedHostObject<Kind>[] {
    const objects = this.#objectsByKind.get(kind)?.values() ?? []
    return [...(objects as Iterable<ParsedHostObject<Kind>>)].toSorted(compareNamespacedNames)
  }
}

/** Sorts objects by namespace, then by name. */
export function compareNamespacedNames(object: ObjectIdentity, other: ObjectIdentity): number {
  return `${object.namespace}/${object.name}` < `${other.namespace}/${other.name}` ? -1 : 1
}

/** A field or label is undefined if the output does not show it, and null if the object has no such value. */
export function overlayShownFields<Item extends object>(oldItem: Item, newItem: Item): Item {
  const shownFields = Object.entries(newItem).filter(([, value]) => value !== undefined)
  const [oldLabels, newLabels] = [oldItem, newItem].map((item) => (item as Pick<HostNode, 'labels'>).labels)
  return {
    ...oldItem,
    ...Object.fromEntries(shownFields),
    ...(oldLabels && newLabels && { labels: { ...oldLabels, ...newLabels } }),
  }
}
