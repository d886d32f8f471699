import { listPossibleNodeProvisioners, poolLabels, spotLabels } from '../../chart/facts/node-labels.ts'
import type { JsonObject } from '../../text/json.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { isInAutoMode } from './host-cluster.ts'
import type { HostFacts, HostNode, Taint } from './host-facts.ts'

// The node pools of the host cluster, as the labels and taints of its nodes show them.

export interface HostPool {
  readonly labelKey: string
  readonly name: string
  readonly nodes: readonly HostNode[]
}

/**
 * The taints of a node's condition, start or drain. Sources: Kubernetes' well-known taints, and the manuals
 * of the cluster autoscaler, Karpenter, GKE, AKS, Cilium and AWS's node termination handler and CSI drivers.
 * @checked 2027-01-04
 */
const temporaryTaintPatterns = [
  /^node\.(?:cloudprovider\.|alpha\.)?kubernetes\.io\//,
  /^(?:ToBeDeletedBy|DeletionCandidateOf)ClusterAutoscaler$/,
  /^(?:startup|status|ignore)-taint\.cluster-autoscaler\.kubernetes\.io\//,
  /^karpenter\.sh\/(?:disrupted|disruption|unregistered)$/,
  /^(?:aws-node-termination-handler|remediator\.kubernetes\.azure\.com|node\.cluster\.x-k8s\.io)\//,
  /\/(?:agent-not-ready|impending-node-termination)$/,
]

const hostControlPlaneTaintPattern = /^node-role\.kubernetes\.io\/(?:control-?plane|master|etcd)$/

/** Lists the pools that can run Linux pods, by name. A node can be in several, such as a compute class. */
export function listHostPools(host: HostFacts | null | undefined): readonly HostPool[] {
  const linuxNodes = host?.nodes?.filter(({ os }) => os !== 'windows') ?? []
  // An automatic mode rejects the labels of other provisioners, although its nodes may have them.
  const labelKeys = isInAutoMode(host)
    ? listPossibleNodeProvisioners(host?.platform ?? null, { isAutoMode: true }).map((p) => p.poolLabel)
    : poolLabels
  return labelKeys
    .flatMap((labelKey) =>
      [...groupItems(linuxNodes, ({ labels }) => labels?.[labelKey] ?? '')]
        .filter(([name]) => name !== '')
        .map(([name, nodes]) => ({ labelKey, name, nodes })),
    )
    .toSorted((a, b) => Number(a.name > b.name) - Number(a.name < b.name))
}

export const isSpotNode = ({ labels }: HostNode): boolean =>
  [...spotLabels].some(([key, value]) => labels?.[key] === value)

/** Lists the taints that keep pods off a node for good. */
export const listLastingTaints = ({ taints }: HostNode): readonly Taint[] =>
  (taints ?? []).filter(
    ({ key, effect }) =>
      effect !== 'PreferNoSchedule' && !temporaryTaintPatterns.some((pattern) => pattern.test(key)),
  )

/** Lists the lasting taints that every one of the nodes has. */
export function listSharedTaints(nodes: readonly HostNode[]): readonly Taint[] {
  const [firstTaints = [], ...otherTaints] = nodes.map(listLastingTaints)
  return firstTaints.filter((taint) =>
    otherTaints.every((taints) => taints.some((other) => isSameTaint(taint, other))),
  )
}

/** The value is unknown on a node that also has a taint without one, as during a drain. */
const isSameTaint = (a: Taint, b: Taint): boolean =>
  a.key === b.key && a.effect === b.effect && (a.value ?? b.value) === (b.value ?? a.value)

/**
 * Finds the one taint that reserves a pool. Returns null if there is none, if the form's single taint would
 * not be enough, or if the nodes run the host's own control plane.
 */
export function findTaintToTolerate(nodes: readonly HostNode[]): Taint | null {
  const [taint, ...otherTaints] = listSharedTaints(nodes)
  if (!taint || otherTaints.length > 0) return null
  if (hostControlPlaneTaintPattern.test(taint.key) || nodes.some((node) => node.isControlPlane)) return null
  const ownTaints = nodes.map(listLastingTaints).flatMap((taints) => (taints.length === 1 ? taints : []))
  return ownTaints.find(({ value }) => value !== undefined) ?? ownTaints[0] ?? null
}

/** Formats a taint as `kubectl taint` takes it: `dedicated=system:NoSchedule`. */
export const formatTaint = ({ key, value, effect }: Taint): string =>
  `${key}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`

/** Without a value, the toleration matches any. Without an effect, it matches all. */
export function buildToleration({ key, value, effect }: Taint): JsonObject {
  const toleration: JsonObject = value ? { key, value } : { key, operator: 'Exists' }
  return effect ? { ...toleration, effect } : toleration
}
