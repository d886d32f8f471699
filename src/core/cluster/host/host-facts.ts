import type { Platform } from '../../chart/facts/platform.ts'
import type { StorageKind } from '../../chart/facts/storage-classes.ts'

// The facts about a host cluster that are parsed from the output of kubectl. Links and drafts store them
// under these property names, so the names must not change.
//
// Unless its comment says otherwise, a property is null if its value is not known. Optional properties are
// different: they are missing if the value is not known, and null if the object has no such value.

/** A list is null if it was not read, and empty if no such objects exist. */
export interface HostFacts {
  readonly platform: Platform | null
  /**
   * Whether kubectl was connected to a virtual cluster by mistake, so that nothing here is about the host
   * cluster.
   */
  readonly isVirtual: boolean | null
  /** The range of the kubelets' minor versions. The API server is never older. */
  readonly kubernetes: { readonly oldest: string; readonly newest: string } | null
  readonly nodes: readonly HostNode[] | null
  readonly storageClasses: readonly HostStorageClass[] | null
  readonly csiDrivers: readonly string[] | null
  readonly priorityClasses: readonly string[] | null
  readonly ingressClasses: readonly string[] | null
  readonly runtimeClasses: readonly string[] | null
  readonly namespaces: readonly HostNamespace[] | null
  readonly quotas: readonly HostQuota[] | null
  readonly limitRanges: readonly HostLimitRange[] | null
  readonly virtualClusters: readonly RunningVirtualCluster[] | null
  /** For a list that was not read in the whole cluster, the namespaces in which it was. */
  readonly readNamespaces?: { readonly [Id in LimitListId]?: readonly string[] | undefined } | undefined
  /**
   * Objects that are known to exist, although their list was not read. They prove nothing about other
   * objects, so they are kept apart from the lists. So are quotas and LimitRanges that name no namespace.
   */
  readonly lookedUp?: SomeHostLists | undefined
  /** `virtualClusters` has only those that were looked up. */
  readonly hasOnlySomeVirtualClusters?: true | undefined
  /** The lists that the user may not see. */
  readonly forbidden?: readonly HostListId[] | undefined
  /** The parts of the latest output that gave no facts. */
  readonly unused?: readonly UnusedOutput[] | undefined
  readonly reading?: HostReadRecord | undefined
}

export const objectListIds = [
  'nodes',
  'storageClasses',
  'csiDrivers',
  'priorityClasses',
  'ingressClasses',
  'runtimeClasses',
  'namespaces',
  'quotas',
  'limitRanges',
] as const
export const hostListIds = [...objectListIds, 'virtualClusters'] as const
export type HostListId = (typeof hostListIds)[number]
export type ObjectListId = (typeof objectListIds)[number]
export type SomeHostLists = { readonly [Id in ObjectListId]?: HostFacts[Id] | undefined }
export type LimitListId = 'quotas' | 'limitRanges'

export type UnusedReason =
  | 'damaged'
  | 'no-heading'
  | 'no-rows'
  | 'no-namespace'
  | 'described'
  | 'unknown'
  | 'failed'

export interface UnusedOutput {
  readonly reason: UnusedReason
  readonly list: HostListId | null
}

/** Records when the page read the facts, and which form fields it filled in from them. */
export interface HostReadRecord {
  /** The time in milliseconds since 1970. */
  readonly at: number
  /** The IDs of the questions that were answered from the facts. */
  readonly answers: readonly ('platform' | 'kubeVersion' | 'nodes' | 'zones')[]
}

export interface Taint {
  readonly key: string
  readonly value?: string | undefined
  readonly effect: string
}

/** The value of a label is null if the node does not have it. */
export type NodeLabels = Readonly<Record<string, string | null>>

export interface HostNode {
  readonly name: string
  readonly zone?: string | null | undefined
  readonly ready: boolean
  /** False if it is cordoned. */
  readonly schedulable: boolean
  /**
   * Whether the node takes ordinary pods, and so can run the control plane of a virtual cluster. It is null
   * if the taints are not known.
   */
  readonly runsControlPlane: boolean | null
  /**
   * Whether the node belongs to the host cluster's own control plane. This has nothing to do with vCluster.
   */
  readonly isControlPlane: boolean
  readonly taints: readonly Taint[] | null
  /** The column ROLES of `kubectl get nodes`, such as `infra` and `worker`. */
  readonly roles?: readonly string[] | undefined
  /** Karpenter has created the node, or runs on it. */
  readonly hasKarpenterLabel?: true | undefined
  /** The pool and spot labels that were read. */
  readonly labels?: NodeLabels | undefined
  /** The column OS-IMAGE of `kubectl get nodes -o wide`. */
  readonly osImage?: string | undefined
  readonly os?: string | null | undefined
  readonly arch?: string | null | undefined
  readonly version?: string | null | undefined
  /** The instance type, such as `m5.large`. */
  readonly machine?: string | null | undefined
  /** Allocatable quantities. */
  readonly cpu?: string | null | undefined
  readonly memory?: string | null | undefined
}

export interface HostStorageClass {
  readonly name: string
  readonly isDefault: boolean
  readonly provisioner: string | null
  /** The kind of storage behind the class, or null if its parameters do not tell. */
  readonly disk: StorageKind | null
  /** The type in its parameters: `pd-ssd`, `gp3`, `Premium_ZRS`. */
  readonly diskType?: string | null | undefined
  /** Its `volumeBindingMode`. */
  readonly binding?: string | null | undefined
  /** Its `allowVolumeExpansion`. */
  readonly expands?: boolean | undefined
}

export interface HostNamespace {
  readonly name: string
  /** The enforced Pod Security level. */
  readonly enforce?: string | null | undefined
}

/** Quantities by resource name, such as `{ 'requests.cpu': '2' }`. */
export type ResourceAmounts = Readonly<Record<string, string>>

export interface HostQuota {
  readonly namespace: string
  readonly name: string
  readonly hard: ResourceAmounts
  readonly used: ResourceAmounts
  /** The quota counts only what matches these scopes, such as `BestEffort`. Missing if none was read. */
  readonly scopes?: readonly string[] | undefined
  /** It comes from kubectl's own table, which never shows scopes. */
  readonly areScopesUnread?: true | undefined
}

export interface HostLimitRange {
  readonly namespace: string
  readonly name: string
  readonly limits: readonly LimitRangeItem[] | null
}

/** Limits for each container, pod or volume claim. */
export interface LimitRangeItem {
  readonly type: string
  readonly min?: ResourceAmounts | undefined
  readonly max?: ResourceAmounts | undefined
  readonly default?: ResourceAmounts | undefined
  readonly defaultRequest?: ResourceAmounts | undefined
  readonly maxLimitRequestRatio?: ResourceAmounts | undefined
}

export interface RunningVirtualCluster {
  readonly name: string
  readonly namespace: string
  /** The chart version, such as `0.34.3`. */
  readonly chart: string | null
  readonly kind: 'StatefulSet' | 'Deployment' | null
  readonly distro: 'k3s' | 'k8s' | null
  /** Its Kubernetes version. */
  readonly kubernetes: string | null
  readonly replicas: number | null
  /** The number of control-plane pods that are ready. */
  readonly ready: number | null
  /** The pod counts of its deployed etcd, or null if it has none. */
  readonly etcd: { readonly replicas: number; readonly ready: number } | null
  readonly pods: readonly RunningPod[] | null
  readonly claims: readonly RunningClaim[] | null
  /** It is null if Helm installed the release, or if the installer is not known. */
  readonly installer: 'flux' | 'argo-cd' | null
}

export interface RunningPod {
  readonly name: string
  readonly role: 'control-plane' | 'etcd'
  readonly node: string | null
  /** False on a node that no longer answers, whatever the pod says. */
  readonly ready: boolean
  readonly state: string | null
  readonly restarts: number
}

export interface RunningClaim {
  readonly name: string
  readonly phase: string | null
  readonly storageClass: string | null
  readonly size: string | null
}
