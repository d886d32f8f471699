import { applyLabelOperator } from '../../text/kubernetes/label-operators.ts'
import {
  hasKnownNodeLabels,
  isOnDemandPoolLabel,
  listPossibleNodeProvisioners,
  poolLabels,
  provisionerLabels,
} from '../../chart/facts/node-labels.ts'
import type { Config } from '../../config.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { hasAutomaticNodeProvisioning, summariseHostCluster } from '../host/host-cluster.ts'
import type { HostFacts, HostNode } from '../host/host-facts.ts'
import type { Workload } from '../topology/workloads.ts'
import type { LabelRequirement } from './check.ts'
import { listNodeLabelAlternatives } from './label-requirements.ts'

// Evaluates node selectors and node affinity against the nodes of the host cluster. Only a few labels of a
// node are known, so the result of a check may be unknown.

/** The well-known node labels, and the field of `HostNode` that holds each value. */
const nodeFieldsByLabel: Readonly<Record<string, 'arch' | 'os' | 'machine' | 'zone'>> = {
  'kubernetes.io/arch': 'arch',
  'beta.kubernetes.io/arch': 'arch',
  'kubernetes.io/os': 'os',
  'beta.kubernetes.io/os': 'os',
  'node.kubernetes.io/instance-type': 'machine',
  'beta.kubernetes.io/instance-type': 'machine',
  'topology.kubernetes.io/zone': 'zone',
  'failure-domain.beta.kubernetes.io/zone': 'zone',
}

/** The value of a node's label, or null if the node does not have the label. */
type LabelValue = string | null

/** Whether a node meets a requirement, or null if the host facts do not tell. */
type MatchOrUnknown = boolean | null

const integerPattern = /^[+-]?\d+$/

export const isLabelInHostFacts = (key: string): boolean =>
  Object.hasOwn(nodeFieldsByLabel, key) || provisionerLabels.includes(key)

/** Returns the value of a label, or undefined if the host facts do not cover that label. */
export function readNodeLabel(node: HostNode, key: string): LabelValue | undefined {
  if (provisionerLabels.includes(key)) {
    const value = node.labels?.[key]
    // The present nodes do not show whether such a pool exists.
    return value === null && isOnDemandPoolLabel(key) ? undefined : value
  }
  const fieldName = isLabelInHostFacts(key) ? nodeFieldsByLabel[key] : undefined
  if (fieldName === undefined) return undefined
  const value = node[fieldName]
  // On AKS, a node without a zone still has the zone label, with the number of a fault domain. The facts do
  // not contain that number, so the value is unknown.
  const isAksNodeWithoutZone = fieldName === 'zone' && value === null && node.name.startsWith('aks-')
  return isAksNodeWithoutZone ? undefined : value
}

/** Checks whether a node meets all requirements for its labels. */
export function checkNodeLabels(node: HostNode, requirements: readonly LabelRequirement[]): MatchOrUnknown {
  const results = requirements.map((requirement) => {
    if (isInvalidComparison(requirement)) return false
    if (isUnfilledPool(requirement)) return null
    const value = readNodeLabel(node, requirement.key)
    const isValueKnown = value !== undefined
    return isValueKnown ? checkLabelValue(value, requirement) : null
  })
  if (results.includes(false)) return false
  const isAnyResultUnknown = results.includes(null)
  return isAnyResultUnknown ? null : true
}

/** Checks for a `Gt` or `Lt` whose value is not an integer. Such a requirement matches no node. */
function isInvalidComparison({ operator, values }: LabelRequirement): boolean {
  const isComparison = operator === 'Gt' || operator === 'Lt'
  return isComparison && !integerPattern.test(values[0] ?? '')
}

/** Applies the operator of a requirement to the value of a label. */
function checkLabelValue(value: LabelValue, { operator, values }: LabelRequirement): MatchOrUnknown {
  if (operator === 'Gt') return value !== null && Number(value) > Number(values[0])
  if (operator === 'Lt') return value !== null && Number(value) < Number(values[0])
  return applyLabelOperator(operator, value ?? undefined, values)
}

/**
 * Finds a label for which no value meets all requirements, as with `pool in (a)` beside `pool notin (a)`.
 */
export function findContradictedLabel(requirements: readonly LabelRequirement[]): string | undefined {
  const requirementsByKey = groupItems(requirements, ({ key }) => key)
  for (const [key, keyRequirements] of requirementsByKey) {
    // A value must be in the list of every `In` requirement, so it is enough to try the values of the first
    // one.
    const firstInRequirement = keyRequirements.find(
      ({ operator, values }) => operator === 'In' && values.length > 0,
    )
    if (!firstInRequirement) continue
    const hasAcceptedValue = firstInRequirement.values.some((value) =>
      meetsAllRequirements(value, keyRequirements),
    )
    if (!hasAcceptedValue) return key
  }
  return undefined
}

function meetsAllRequirements(value: string, requirements: readonly LabelRequirement[]): boolean {
  return requirements.every(
    (requirement) => !isInvalidComparison(requirement) && checkLabelValue(value, requirement) === true,
  )
}

// The node pool of a cloud to which a pod is confined, and what the host facts say about it.

type Pod = Pick<Workload, 'podSpec'>

interface HostKnowledge {
  readonly cluster: Pick<Config['cluster'], 'nodes' | 'platform'>
  readonly host?: HostFacts | null | undefined
}

export interface SelectedPool {
  readonly labelKey: string
  /** A node affinity may allow several pools. */
  readonly names: readonly string[]
  readonly nodes: readonly HostNode[]
}

export const isPoolRequirement = ({ key, operator }: LabelRequirement): boolean =>
  operator === 'In' && poolLabels.includes(key)

/** The form writes the label of a pool before the user has entered its name. */
const isUnfilledPool = (requirement: LabelRequirement): boolean =>
  isPoolRequirement(requirement) && requirement.values.length === 1 && requirement.values[0] === ''

export const selectsUnfilledPool = ({ podSpec }: Pod): boolean =>
  listNodeLabelAlternatives(podSpec).flat().some(isUnfilledPool)

/** Returns null if the nodes were not read, or if the user has stated another number of nodes since. */
export function listCurrentNodes({ cluster, host }: HostKnowledge): readonly HostNode[] | null {
  if (!host?.nodes) return null
  return cluster.nodes === null || cluster.nodes === summariseHostCluster(host).nodes ? host.nodes : null
}

/** Returns null if the pod may run outside a pool, or if the facts do not tell which nodes are in it. */
export function findSelectedPool(knowledge: HostKnowledge, { podSpec }: Pod): SelectedPool | null {
  const requirements = listNodeLabelAlternatives(podSpec).map((selector) => selector.find(isPoolRequirement))
  const labelKey = requirements[0]?.key
  if (labelKey === undefined || requirements.some((requirement) => requirement?.key !== labelKey)) return null
  const names = new Set(requirements.flatMap((requirement) => requirement?.values ?? []))
  const hostNodes = listCurrentNodes(knowledge)
  if (names.size === 0 || !hostNodes?.every(({ labels }) => labels?.[labelKey] !== undefined)) return null
  const nodes = hostNodes.filter(({ labels }) => {
    const name = labels?.[labelKey]
    return typeof name === 'string' && names.has(name)
  })
  return { labelKey, names: [...names], nodes }
}

/** Finds the selected pool if no node belongs to it, but an autoscaler of this cloud may fill it. */
export function findEmptyPool(knowledge: HostKnowledge, pod: Pod): SelectedPool | null {
  const pool = findSelectedPool(knowledge, pod)
  if (!pool || pool.nodes.length > 0 || selectsUnfilledPool(pod)) return null
  const { cluster, host } = knowledge
  const { labelKey } = pool
  const hasLabel = ({ labels }: HostNode): boolean => labels?.[labelKey] !== null
  // Such a pool is usually empty, and gets a node when a pod asks for it.
  if (isOnDemandPoolLabel(labelKey))
    return !hasAutomaticNodeProvisioning(host) && host?.nodes?.every(hasLabel) ? pool : null
  const platform = host?.platform ?? cluster.platform
  const isLabelOfPlatform =
    hasKnownNodeLabels(platform) &&
    listPossibleNodeProvisioners(platform).some(({ poolLabel }) => poolLabel === labelKey)
  return isLabelOfPlatform || host?.nodes?.some(hasLabel) ? pool : null
}
