import { t } from '../../../i18n/index.ts'
import { findPinnedNodeName } from '../topology/scheduling/placement.ts'
import type { Workload } from '../topology/workloads.ts'
import { sumPodRequests } from '../footprint/footprint.ts'
import { bytesPerGibibyte, quantityToNumber } from '../../text/formats/quantity.ts'
import type { HostFacts, HostNode, Taint } from '../host/host-facts.ts'
import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import type { LabelRequirement } from './check.ts'
import { findContradictedLabel, readNodeLabel, checkNodeLabels } from './node-labels.ts'
import { listNodeLabelAlternatives } from './label-requirements.ts'

// Works out which real nodes of the host cluster can run a workload's pods, given their selectors,
// tolerations and requests.

/** The nodes that can run the pods of a workload, and for each reason the nodes that cannot. */
export interface NodeFit {
  readonly fitting: readonly HostNode[]
  readonly unfitNodesByReason: ReadonlyMap<string, readonly HostNode[]>
}

type PodTemplate = Pick<Workload, 'podSpec' | 'containers' | 'initContainers'>

/** A node matches a selector if it meets all of its requirements. */
type NodeSelector = readonly LabelRequirement[]

/** Matches the prefix of a taint key, such as `node-role.kubernetes.io/`. */
const keyPrefixPattern = /^.*\//

/**
 * Groups the host cluster's nodes by whether they can run the pods. Unknown properties never rule a node out.
 * Returns null if nodes were not read.
 */
export function findFittingNodes({ nodes }: HostFacts, podTemplate: PodTemplate): NodeFit | null {
  if (!nodes) return null
  const findUnfitReason = createUnfitReasonFinder(nodes, podTemplate)
  const fittingNodes: HostNode[] = []
  const unfitNodesByReason = new Map<string, HostNode[]>()
  for (const node of nodes) {
    const reason = findUnfitReason(node)
    if (reason === null) fittingNodes.push(node)
    else if (unfitNodesByReason.has(reason)) unfitNodesByReason.get(reason)?.push(node)
    else unfitNodesByReason.set(reason, [node])
  }
  return { fitting: fittingNodes, unfitNodesByReason }
}

/** Creates a function that returns the first reason why a node cannot run the pods, or null if it can. */
function createUnfitReasonFinder(
  nodes: readonly HostNode[],
  podTemplate: PodTemplate,
): (node: HostNode) => string | null {
  // Without worker nodes, pods run on the control-plane nodes of the host cluster.
  const hasWorkers = nodes.some(({ isControlPlane }) => !isControlPlane)
  const tolerations = read.objectList(podTemplate.podSpec, ['tolerations'])
  const alternativeSelectors = listNodeLabelAlternatives(podTemplate.podSpec)
  const requests = sumPodRequests(podTemplate)
  // A pod is pinned to a node by the label kubernetes.io/hostname, which the host facts lack. That label
  // usually equals the node's name, so we compare names, and ignore a pin that matches none.
  const pinnedNodeName = findPinnedNodeName(podTemplate)
  const pinnedNode = nodes.find(({ name }) => name === pinnedNodeName)
  return (node) => {
    const unusableState = describeUnusableState(node)
    if (unusableState !== null) return unusableState
    if (pinnedNode && node !== pinnedNode) return t`pinned to ${pinnedNode.name}`
    return (
      describeBlockingTaint(node, tolerations, hasWorkers) ??
      describeWrongLabels(node, alternativeSelectors) ??
      describeMissingResources(node, requests)
    )
  }
}

function describeUnusableState({ ready, schedulable, os }: HostNode): string | null {
  if (!ready) return t`not ready`
  if (!schedulable) return t`cordoned`
  return os === 'windows' ? 'Windows' : null
}

/**
 * Checks whether a toleration matches a taint. The values of taints are not known, so they are not compared.
 */
export function isTolerated(taint: Taint, tolerations: readonly JsonObject[]): boolean {
  return tolerations.some((toleration) => {
    const key = read.string(toleration, ['key'])
    const effect = read.string(toleration, ['effect'])
    // A toleration without a key matches every key, and one without an effect matches every effect.
    const matchesKey = key === '' || key === taint.key
    const matchesEffect = effect === '' || effect === taint.effect
    return matchesKey && matchesEffect
  })
}

/** Names the taint that keeps the pods away, or returns null if there is none. */
function describeBlockingTaint(
  { taints, isControlPlane }: HostNode,
  tolerations: readonly JsonObject[],
  hasWorkers: boolean,
): string | null {
  if (!taints) {
    // If taints were not read, a control-plane node of the host is assumed to have its usual one.
    const isProbablyBlocked = isControlPlane && hasWorkers && tolerations.length === 0
    return isProbablyBlocked ? 'control-plane' : null
  }
  const taint = taints.find(
    (nodeTaint) => nodeTaint.effect !== 'PreferNoSchedule' && !isTolerated(nodeTaint, tolerations),
  )
  if (!taint) return null
  const shortKey = taint.key.replace(keyPrefixPattern, '')
  return t`taint ${shortKey}`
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
  const labels = new Set(unmetRequirements.map(({ key }) => `${key}=${readNodeLabel(node, key) ?? ''}`))
  return [...labels].join(', ')
}

function describeMissingResources(
  node: HostNode,
  requests: Readonly<Record<'cpu' | 'memory', number>>,
): string | null {
  // An unknown amount counts as enough.
  const nodeCpuCount = quantityToNumber(node.cpu ?? undefined) ?? Infinity
  if (requests.cpu > nodeCpuCount) return t`fewer than ${requests.cpu} CPUs`
  const nodeMemoryBytes = quantityToNumber(node.memory ?? undefined) ?? Infinity
  // The text is rounded up to one decimal.
  const requestedMemoryText = `${Math.ceil((requests.memory / bytesPerGibibyte) * 10) / 10}Gi`
  return requests.memory > nodeMemoryBytes ? t`less than ${requestedMemoryText} of memory` : null
}

/**
 * Checks whether the node selector and the node affinity of a pod contradict each other, so that no node can
 * ever match. There is always at least one alternative, even for a pod without any rules.
 */
export const hasContradictoryNodeRules = ({ podSpec }: Pick<Workload, 'podSpec'>): boolean =>
  listNodeLabelAlternatives(podSpec).every((selector) => findContradictedLabel(selector) !== undefined)
