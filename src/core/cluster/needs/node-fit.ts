import { t } from '../../../i18n/index.ts'
import { pinnedNodeOf } from '../topology/placement.ts'
import type { Workload } from '../topology/workloads.ts'
import { podRequests } from '../footprint/footprint.ts'
import { gibibyte, quantityOf } from '../../text/formats/quantity.ts'
import type { HostFacts, HostNode, Taint } from '../host/host-facts.ts'
import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { groupBy } from '../../text/values/group-by.ts'
import { contradictedLabel, labelOf, meetsLabels } from './node-labels.ts'
import { nodeNeedsOf } from './nodes.ts'

/** The nodes that can run the pods of a workload, and for each reason the nodes that cannot. */
export interface NodeFit {
  readonly fitting: readonly HostNode[]
  readonly others: ReadonlyMap<string, readonly HostNode[]>
}

type Pods = Pick<Workload, 'pod' | 'containers' | 'initContainers'>

/** Sorts the host cluster's nodes by whether they can run the pods. Unknown properties never rule a node out. Null if nodes were not read. */
export function findFittingNodes({ nodes }: HostFacts, pods: Pods): NodeFit | null {
  if (!nodes) return null
  // Without other nodes, pods run on the control-plane nodes of the host.
  const hasWorkers = nodes.some(({ isControlPlane }) => !isControlPlane)
  const needs = nodeNeedsOf(pods.pod)
  const asked = podRequests(pods)
  // The facts lack the label kubernetes.io/hostname. It usually equals the node's name, so a pin that matches no name is ignored.
  const pinned = nodes.find(({ name }) => name === pinnedNodeOf(pods))
  const reasonFor = (node: HostNode): string | null =>
    stateOf(node) ??
    (pinned && node !== pinned ? t`pinned to ${pinned.name}` : null) ??
    repelledBy(node, read.maps(pods.pod, ['tolerations']), hasWorkers) ??
    (needs.length > 0 && needs.every((all) => meetsLabels(node, all) === false)
      ? labelsText(node, needs)
      : null) ??
    lacking(node, asked)
  const others = new Map(groupBy(nodes, (node) => reasonFor(node) ?? ''))
  const fitting = others.get('') ?? []
  others.delete('')
  return { fitting, others }
}

function stateOf({ ready, schedulable, os }: HostNode): string | null {
  if (!ready) return t`not ready`
  if (!schedulable) return t`cordoned`
  return os === 'windows' ? 'Windows' : null
}

/** The taint that keeps the pods away. Values of taints are not known, so a toleration for any value counts. */
function repelledBy(
  { taints, isControlPlane }: HostNode,
  tolerations: readonly JsonObject[],
  hasWorkers: boolean,
): string | null {
  const isTolerated = ({ key, effect }: Taint): boolean =>
    tolerations.some(
      (one) =>
        ['', key].includes(read.text(one, ['key'])) && ['', effect].includes(read.text(one, ['effect'])),
    )
  if (!taints) return isControlPlane && hasWorkers && tolerations.length === 0 ? 'control-plane' : null
  const taint = taints.find((one) => one.effect !== 'PreferNoSchedule' && !isTolerated(one))
  return taint ? t`taint ${taint.key.replace(/^.*\//, '')}` : null
}

/** The labels of the node that the pods do not accept: `kubernetes.io/arch=arm64`. */
function labelsText(node: HostNode, needs: ReturnType<typeof nodeNeedsOf>): string {
  const wrong = needs.flat().filter((need) => meetsLabels(node, [need]) === false)
  const shown = [...new Set(wrong.map(({ key }) => `${key}=${labelOf(node, key) ?? ''}`))]
  return shown.join(', ')
}

function lacking(node: HostNode, asked: Readonly<Record<'cpu' | 'memory', number>>): string | null {
  if (asked.cpu > (quantityOf(node.cpu ?? undefined) ?? Infinity)) return t`fewer than ${asked.cpu} CPUs`
  const memory = `${Math.ceil((asked.memory / gibibyte) * 10) / 10}Gi`
  return asked.memory > (quantityOf(node.memory ?? undefined) ?? Infinity)
    ? t`less than ${memory} of memory`
    : null
}

/** Whether no node can ever match the selector together with the affinity. */
export const isUnsatisfiable = ({ pod }: Pick<Workload, 'pod'>): boolean =>
  nodeNeedsOf(pod).every((needs) => contradictedLabel(needs) !== undefined)
