import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import type { HostFacts } from '../../host/host-facts.ts'
import { valuePaths } from '../../topology/paths.ts'
import type { VolumeClaimSettings } from '../../topology/volumes.ts'
import { areSelectedNodesKnown, findFittingNodes } from '../node-fit.ts'

// A disk must fit only the nodes on which its pod may run. A node selector excludes some, and a toleration
// adds others.

/**
 * Returns the facts with only the nodes that may have to attach the volumes of a component. They stay as they
 * are if those nodes are not known.
 * @param componentName by default, the one that has the volumes of the backing store
 */
export function limitHostToVolumeNodes(
  host: HostFacts | null | undefined,
  values: JsonObject,
  componentName: VolumeClaimSettings['componentName'] = findStoreComponent(values),
): HostFacts | null {
  if (!host) return null
  const path = componentName === 'etcd' ? valuePaths.etcdStatefulSet : valuePaths.controlPlaneStatefulSet
  // The scheduling settings have the same keys as a pod. Requests are left out, because they often change.
  const pod = { podSpec: read.object(values, [...path, 'scheduling']), containers: [], initContainers: [] }
  const canMachinesDiffer = new Set(host.nodes?.map(({ machine }) => machine)).size > 1
  if (!canMachinesDiffer || !areSelectedNodesKnown(host, pod)) return host
  const nodes = findFittingNodes(host, pod)?.fitting ?? []
  if (nodes.length === 0) return host
  return { ...host, nodes: nodes.map((node) => ({ ...node, runsControlPlane: true })) }
}

const findStoreComponent = (values: JsonObject): VolumeClaimSettings['componentName'] =>
  read.isTrue(values, valuePaths.deployedEtcdEnabled) ? 'etcd' : 'control plane'
