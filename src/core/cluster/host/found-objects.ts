import type { StorageKind } from '../../chart/facts/storage-classes.ts'
import type { ResourceAmounts, LimitRangeItem, Taint, HostNode, HostStorageClass } from './host-facts.ts'
import type { HostKind } from './kinds.ts'

type Word = string | null | undefined

/** What an output says about an object. Undefined: it does not say. Null: the object has none. */
interface Details {
  readonly Node: Pick<
    HostNode,
    'ready' | 'zone' | 'os' | 'arch' | 'version' | 'machine' | 'cpu' | 'memory'
  > & {
    readonly taints?: readonly Taint[] | undefined
    readonly isCordoned?: boolean | undefined
    readonly isControlPlane?: boolean | undefined
    /** Whether a virtual cluster made it up. */
    readonly isFake?: boolean | undefined
  }
  readonly StorageClass: Omit<HostStorageClass, 'provisioner' | 'disk'> & {
    readonly provisioner?: Word
    readonly disk?: StorageKind | null | undefined
  }
  readonly Namespace: { readonly enforce?: Word }
  readonly ResourceQuota: { readonly hard: ResourceAmounts; readonly used: ResourceAmounts }
  readonly LimitRange: { readonly limits?: readonly LimitRangeItem[] | undefined }
  readonly StatefulSet: WorkloadDetails
  readonly Deployment: WorkloadDetails
  readonly Pod: {
    readonly ready: boolean
    readonly node?: Word
    readonly state?: Word
    readonly restarts: number
  }
  readonly PersistentVolumeClaim: {
    readonly phase?: Word
    readonly storageClass?: Word
    readonly size?: Word
  }
  /** A release in the output of `helm list`. */
  readonly Release: { readonly chart: string }
}

interface WorkloadDetails {
  readonly chart?: Word
  readonly replicas: number
  readonly ready: number
  readonly images?: readonly string[] | undefined
  readonly installer?: 'flux' | 'argo-cd' | null | undefined
}

export type FoundKind = HostKind | 'Release'

interface Named {
  readonly name: string
  readonly namespace: string
  /** The Helm release in its labels. */
  readonly release?: Word
}

type DetailsOf<Kind extends FoundKind> = Kind extends keyof Details ? Details[Kind] : object

/** An object in an output. */
export type FoundObject<Kind extends FoundKind = FoundKind> = {
  readonly [One in Kind]: Named & { readonly kind: One } & DetailsOf<One>
}[Kind]

/** The objects of all outputs in a text. A later output adds what an earlier one lacks. */
export class FoundObjects {
  readonly #kinds = new Map<FoundKind, Map<string, FoundObject>>()
  size = 0

  add(found: FoundObject): void {
    const objects = this.#kinds.get(found.kind) ?? new Map<string, FoundObject>()
    this.#kinds.set(found.kind, objects)
    const id = `${found.namespace}/${found.name}`
    const before = objects.get(id)
    if (!before) this.size++
    const known = Object.fromEntries(Object.entries(found).filter(([, value]) => value !== undefined))
    objects.set(id, { ...before, ...known } as FoundObject)
  }

  has(kind: FoundKind): boolean {
    return this.#kinds.has(kind)
  }

  /** The objects of a kind, by namespace and name. */
  list<Kind extends FoundKind>(kind: Kind): readonly FoundObject<Kind>[] {
    const objects = this.#kinds.get(kind)?.values() ?? []
    return [...(objects as Iterable<FoundObject<Kind>>)].toSorted(byPlace)
  }
}

/** The order of objects in all lists. */
export const byPlace = (one: Named, other: Named): number =>
  `${one.namespace}/${one.name}` < `${other.namespace}/${other.name}` ? -1 : 1
