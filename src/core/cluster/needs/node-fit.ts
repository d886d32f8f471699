import { t } from '../../../i18n/index.ts'
import { findPinnedNodeName, controlPlaneNodeLabel } from '../topology/scheduling/placement.ts'
import type { Workload } from '../topology/workloads.ts'
import { sumPodRequests } from '../footprint/footprint.ts'
import { bytesPerGibibyte } from '../../text/formats/quantity.ts'
import type { HostFacts, HostNode, Taint } from '../host/host-facts.ts'
import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import type { LabelRequirement } from './check.ts'
import { findContradictedLabel, readNodeLabel, checkNodeLabels, selectsUnfilledPool } from './node-labels.ts'
import { listNodeLabelAlternatives } from './label-requirements.ts'
import { guessTaintedRole, hasAutomaticNodeProvisioning } from '../host/host-cluster.ts'
import { type CpuAndMemory, findLackingResource, readNodeSize } from './node-size.ts'

// Works out which real nodes of the host cluster can run a workload's pods, given their selectors,
// tolerations and requests.

/** The nodes that can run the pods of a workload, and for each reason the nodes that cannot. */
export interface NodeFit {
  readonly fitting: readonly HostNode[]
  readonly unfitNodesByReason: ReadonlyMap<string, readonly HostNode[]>
  /** What the first node lacks that is unfit only because of its size. */
  readonly lackingResource: keyof CpuAndMemory | null
}

type PodTemplate = Pick<Workload, 'podSpec' | 'containers' | 'initContainers'>

/** A node matches a selector if it meets all of its requirements. */
type NodeSelector = readonly LabelRequirement[]

/** Matches the prefix of a taint key, such as `node-role.kubernetes.io/`. */
const keyPrefixPattern = /^.*\//

/**
 * Groups the host cluster's nodes by whether they can run the pods. Unknown properties never rule a node out.
 * Returns null if nodes were not read, or if the name of the pool is still to be filled in.
 */
export function findFittingNodes(host: HostFacts, podTemplate: PodTemplate): NodeFit | null {
  const { nodes } = host
  if (!nodes || selectsUnfilledPool(podTemplate)) return null
  const findUnfitReason = createUnfitReasonFinder(host, podTemplate)
  const fittingNodes: HostNode[] = []
  const unfitNodesByReason = new Map<string, HostNode[]>()
  const requests = sumPodRequests(podTemplate)
  let lackingResource: NodeFit['lackingResource'] = null
  for (const node of nodes) {
    const refusal = findUnfitReason(node)
    if (refusal === null) lackingResource ??= findLackingResource(requests, readNodeSize(node))
    const reason = refusal ?? describeMissingResources(node, requests)
    if (reason === null) fittingNodes.push(node)
    else if (unfitNodesByReason.has(reason)) unfitNodesByReason.get(reason)?.push(node)
    else unfitNodesByReason.set(reason, [node])
  }
  return { fitting: fittingNodes, unfitNodesByReason, lackingResource }
}

/** Creates a function that returns the first reason other than its size why a node cannot run the pods. */
function createUnfitReasonFinder(
  host: HostFacts,
  podTemplate: PodTemplate,
): (node: HostNode) => string | null {
  const tolerations = listTolerationsOnHost(podTemplate, host)
  const alternativeSelectors = listNodeLabelAlternatives(podTemplate.podSpec)
  // A pod is pinned to a node by the label kubernetes.io/hostname, which the host facts lack. That label
  // usually equals the node's name, so we compare names, and ignore a pin that matches none.
  const pinnedNodeName = findPinnedNodeName(podTemplate)
  const pinnedNode = host.nodes?.find(({ name }) => name === pinnedNodeName)
  return (node) => {
    const unusableState = describeUnusableState(node)
    if (unusableState !== null) return unusableState
    if (pinnedNode && node !== pinnedNode) return t`pinned to ${pinnedNode.name}`
    return describeWrongLabels(node, alternativeSelectors) ?? describeBlockingTaint(node, tolerations, host)
  }
}

function describeUnusableState({ ready, schedulable, os }: HostNode): string | null {
  if (!ready) return t`not ready`
  if (!schedulable) return t`cordoned`
  return os === 'windows' ? 'Windows' : null
}

/**
 * Checks whether a toleration matches a taint. A value that was not read is assumed to match.
 */
export function isTolerated(taint: Taint, tolerations: readonly JsonObject[]): boolean {
  return tolerations.some((toleration) => {
    const key = read.string(toleration, ['key'])
    const effect = read.string(toleration, ['effect'])
    // A toleration without a key matches every key, and one without an effect matches every effect.
    const matchesKey = key === '' || key === taint.key
    const matchesEffect = effect === '' || effect === taint.effect
    const matchesValue =
      taint.value === undefined ||
      !['', 'Equal'].includes(read.string(toleration, ['operator'])) ||
      read.scalarAsString(toleration, ['value']) === taint.value
    return matchesKey && matchesEffect && matchesValue
  })
}

/**
 * Lists the tolerations of a pod, with those that GKE adds if it requires a compute class or Arm nodes.
 * Source: GKE's manual, "Prepare an Arm workload for deployment" and "About custom compute classes".
 * @checked 2027-01-05
 */
export function listTolerationsOnHost(
  { podSpec }: Pick<Workload, 'podSpec'>,
  host: HostFacts | null | undefined,
): readonly JsonObject[] {
  const ownTolerations = read.objectList(podSpec, ['tolerations'])
  if (host?.platform !== 'gke') return ownTolerations
  const computeClass = findRequiredLabelValue(podSpec, computeClassLabel)
  const requiresArm = findRequiredLabelValue(podSpec, archLabel) === 'arm64'
  return [
    ...ownTolerations,
    ...(computeClass ? [{ key: computeClassLabel, value: computeClass, effect: 'NoSchedule' }] : []),
    ...(requiresArm ? [{ key: archLabel, value: 'arm64', effect: 'NoSchedule' }] : []),
  ]
}

const computeClassLabel = 'cloud.google.com/compute-class'
const archLabel = 'kubernetes.io/arch'

/** Returns undefined if the pod can also run on nodes with another value of the label, or with none. */
function findRequiredLabelValue(podSpec: JsonObject, labelKey: string): string | undefined {
  const [firstValue, ...otherValues] = listNodeLabelAlternatives(podSpec).map(
    (selector) =>
      selector.find(
        ({ key, operator, values }) => key === labelKey && operator === 'In' && values.length === 1,
      )?.values[0],
  )
  return otherValues.every((value) => value === firstValue) ? firstValue : undefined
}

const usualTaintKeysByRole = {
  'control-plane': [controlPlaneNodeLabel, 'node-role.kubernetes.io/master'],
  infra: ['node-role.kubernetes.io/infra', 'infra'],
}

/** Names the taint that keeps the pods away, or returns null if there is none. */
function describeBlockingTaint(
  node: HostNode,
  tolerations: readonly JsonObject[],
  host: HostFacts,
): string | null {
  const { taints } = node
  if (!taints) {
    const role = guessTaintedRole(node, host)
    if (role === null) return null
    const mayBeTolerated = usualTaintKeysByRole[role].some((key) =>
      isTolerated({ key, effect: 'NoSchedule' }, tolerations),
    )
    return mayBeTolerated ? null : t`assumed taint ${role}`
  }
  const taint = taints.find(
    (nodeTaint) => nodeTaint.effect !== 'PreferNoSchedule' && !isTolerated(nodeTaint, tolerations),
  )
  if (!taint) return null
  const shortKey = taint.key.replace(keyPrefixPattern, '')
  return t`taint ${taint.value ? `${shortKey}=${taint.value}` : shortKey}`
}

/**
 * Names the labels of the node that the pods do not accept, such as `kubernetes.io/arch=arm64`. Returns null
 * if the node may match one of the selectors.
 */
function describeWrongLabels(node: HostNode, alternativeSelectors: readonly NodeSelector[]): string | null {
  // `checkNodeLabels` returns null if a label is unknown, which is not a mismatch.
  const isKnownMismatch = (selector: NodeSelector): boolean => checkNodeLabels(node, selector) === false
  const isRuledOut = alternativeSelectors.length > 0 && alternativeSelectors.every(isKnownMismatch)
  if (!isRuledOut) return null
  const unmetRequirements = alternativeSelectors
    .flat()
    .filter((requirement) => isKnownMismatch([requirement]))
  const labels = new Set(
    unmetRequirements.map(({ key }) => {
      const value = readNodeLabel(node, key)
      return value ? `${key}=${value}` : t`no label ${key}`
    }),
  )
  return [...labels].join(', ')
}

function describeMissingResources(node: HostNode, requests: CpuAndMemory): string | null {
  const resource = findLackingResource(requests, readNodeSize(node))
  if (resource === null) return null
  if (resource === 'cpu') return t`fewer than ${requests.cpu} CPUs`
  // The text is rounded up to one decimal.
  const requestedMemoryText = `${Math.ceil((requests.memory / bytesPerGibibyte) * 10) / 10}Gi`
  return t`less than ${requestedMemoryText} of memory`
}

/**
 * Checks whether the node selector and the node affinity of a pod contradict each other, so that no node can
 * ever match. There is always at least one alternative, even for a pod without any rules.
 */
export const hasContradictoryNodeRules = ({ podSpec }: Pick<Workload, 'podSpec'>): boolean =>
  listNodeLabelAlternatives(podSpec).every((selector) => findContradictedLabel(selector) !== undefined)

/** Checks whether the pods select nodes by a label whose value is not known. */
export function selectsUnreadLabels(host: HostFacts | null, { podSpec }: Pick<Workload, 'podSpec'>): boolean {
  return listNodeLabelAlternatives(podSpec)
    .flat()
    .some(({ key }) => host?.nodes?.some((node) => readNodeLabel(node, key) === undefined) ?? true)
}

/**
 * Checks whether the facts tell which of the real nodes the pods select. On a host that adds nodes, no
 * node is ruled out, so all must match.
 */
export function areSelectedNodesKnown(host: HostFacts, podTemplate: PodTemplate): boolean {
  const nodes = host.nodes ?? []
  const addsNodes = hasAutomaticNodeProvisioning(host)
  const pinnedNodeName = findPinnedNodeName(podTemplate)
  if (!addsNodes && nodes.some(({ name }) => name === pinnedNodeName)) return true
  // Our own spread constraints avoid the control-plane nodes, which their taints rule out anyway.
  const selectors = listNodeLabelAlternatives(podTemplate.podSpec).map((selector) =>
    selector.filter(({ key, operator }) => key !== controlPlaneNodeLabel || operator !== 'DoesNotExist'),
  )
  return nodes.every((node) => {
    const results = selectors.map((selector) => checkNodeLabels(node, selector))
    return results.includes(true) || (!addsNodes && !results.includes(null))
  })
}
