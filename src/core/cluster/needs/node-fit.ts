import { t } from '../../../i18n/index.ts'
import { findPinnedNodeName } from '../topology/placement.ts'
import type { Workload } from '../topology/workloads.ts'
import { sumPodRequests } from '../footprint/footprint.ts'
import { bytesPerGibibyte, quantityToNumber } from '../../text/formats/quantity.ts'
import type { HostFacts, HostNode, Taint } from '../host/host-facts.ts'
import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { findContradictedLabel, readNodeLabel, meetsLabels } from './node-labels.ts'
import { listNodeRequirements } from './nodes.ts'

// Works out which real nodes of the host cluster can run a workload's pods, given their selectors,
// tolerations and requests.

/** The nodes that can run the pods of a workload, and for each reason the nodes that cannot. */
export interface NodeFit {
  readonly fitting: readonly HostNode[]
  readonly unfitNodesByReason: ReadonlyMap<string, readonly HostNode[]>
}

type Pods = Pick<Workload, 'podSpec' | 'containers' | 'initContainers'>

/**
 * Sorts the host cluster's nodes by whether they can run the pods. Unknown properties never rule a node out.
 * Null if nodes were not read.
 */
export function findFittingNodes({ nodes }: HostFacts, pods: Pods): NodeFit | null {
  if (!nodes) return null
  // Without other nodes, pods run on the control-plane nodes of the host.
  const hasWorkers = nodes.some(({ isControlPlane }) => !isControlPlane)
  // The label requirements of the pods, as alternatives: a node must meet one of them.
  const needs = listNodeRequirements(pods.podSpec)
  const requests = sumPodRequests(pods)
  // The facts lack the label kubernetes.io/hostname. It usually equals the node's name, so a pin that matches
  // no name is ignored.
  const pinnedNode = nodes.find(({ name }) => name === findPinnedNodeName(pods))
  const findReason = (node: HostNode): string | null => {
    const state = describeUnusableState(node)
    if (state !== null) return state
    if (pinnedNode && node !== pinnedNode) return t`pinned to ${pinnedNode.name}`
    const taint = describeBlockingTaint(node, read.objectList(pods.podSpec, ['tolerations']), hasWorkers)
    if (taint !== null) return taint
    if (needs.length > 0 && needs.every((alternative) => meetsLabels(node, alternative) === false))
      return describeWrongLabels(node, needs)
    return describeMissingResources(node, requests)
  }
  // Nodes that fit have the empty reason.
  const nodesByReason = new Map(groupItems(nodes, (node) => findReason(node) ?? ''))
  const fittingNodes = nodesByReason.get('') ?? []
  nodesByReason.delete('')
  return { fitting: fittingNodes, unfitNodesByReason: nodesByReason }
}

function describeUnusableState({ ready, schedulable, os }: HostNode): string | null {
  if (!ready) return t`not ready`
  if (!schedulable) return t`cordoned`
  return os === 'windows' ? 'Windows' : null
}

/** Values of taints are not known, so a toleration for any value counts. */
export const isTolerated = ({ key, effect }: Taint, tolerations: readonly JsonObject[]): boolean =>
  tolerations.some(
    (toleration) =>
      // A toleration without a key or an effect matches all.
      ['', key].includes(read.string(toleration, ['key'])) &&
      ['', effect].includes(read.string(toleration, ['effect'])),
  )

/** The taint that keeps the pods away. */
function describeBlockingTaint(
  { taints, isControlPlane }: HostNode,
  tolerations: readonly JsonObject[],
  hasWorkers: boolean,
): string | null {
  // If taints were not read, a control-plane node of the host is assumed to have its usual one.
  if (!taints) return isControlPlane && hasWorkers && tolerations.length === 0 ? 'control-plane' : null
  const taint = taints.find(
    (nodeTaint) => nodeTaint.effect !== 'PreferNoSchedule' && !isTolerated(nodeTaint, tolerations),
  )
  return taint ? t`taint ${taint.key.replace(/^.*\//, '')}` : null
}

/** The labels of the node that the pods do not accept: `kubernetes.io/arch=arm64`. */
function describeWrongLabels(node: HostNode, needs: ReturnType<typeof listNodeRequirements>): string {
  const unmetNeeds = needs.flat().filter((need) => meetsLabels(node, [need]) === false)
  const labels = [...new Set(unmetNeeds.map(({ key }) => `${key}=${readNodeLabel(node, key) ?? ''}`))]
  return labels.join(', ')
}

function describeMissingResources(
  node: HostNode,
  requests: Readonly<Record<'cpu' | 'memory', number>>,
): string | null {
  if (requests.cpu > (quantityToNumber(node.cpu ?? undefined) ?? Infinity))
    return t`fewer than ${requests.cpu} CPUs`
  // Rounded up to one decimal.
  const memory = `${Math.ceil((requests.memory / bytesPerGibibyte) * 10) / 10}Gi`
  return requests.memory > (quantityToNumber(node.memory ?? undefined) ?? Infinity)
    ? t`less than ${memory} of memory`
    : null
}

/** Whether no node can ever match the selector together with the affinity. */
export const hasContradictoryNodeRules = ({ podSpec }: Pick<Workload, 'podSpec'>): boolean =>
  listNodeRequirements(podSpec).every((needs) => findContradictedLabel(needs) !== undefined)
