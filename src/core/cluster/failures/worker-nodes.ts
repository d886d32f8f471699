import { formatLocalNumber, t } from '../../../i18n/index.ts'
import { gkeMachineTypes, systemPodRequests } from '../../chart/facts/node-sizes.ts'
import type { Config, Platform } from '../../config.ts'
import { bytesPerGibibyte } from '../../text/formats/quantity.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import { fitPods } from './choose-nodes.ts'
import type { InstallationModel } from './installation.ts'
import { dropZoneRules, hasNode } from './placement.ts'
import { countNeededNodesAndZones, listNeedsOfRule } from '../footprint/needed-nodes.ts'
import { hasAutomaticNodeProvisioning } from '../host/host-cluster.ts'
import type { AnsweredCheck } from '../needs/check.ts'
import { addRequests, type CpuAndMemory, findLackingResource, noRequests } from '../needs/node-size.ts'

// Says how many worker nodes the pods need and how large, and checks whether the host cluster has them.

/** A host cluster that creates its nodes on demand needs no such check. */
export function listWorkerNodeChecks(
  { cluster, host }: Pick<Config, 'cluster' | 'host'>,
  installation: InstallationModel | null,
): readonly AnsweredCheck[] {
  if (!installation || hasAutomaticNodeProvisioning(host)) return []
  const { nodeCount, requestsPerNode } = computeNodeNeeds(installation)
  const cores = roundToTenths(requestsPerNode.cpu)
  const gibibytes = roundToTenths(requestsPerNode.memory / bytesPerGibibyte)
  const room = t`about ${formatLocalNumber(cores)} CPU and ${formatLocalNumber(gibibytes)} Gi of memory free`
  const advice = adviseMachineType(installation, cluster.platform)
  return [
    {
      // The figures are part of the ID, so that a confirmation does not outlast them.
      id: `workers/${nodeCount}/${cores}/${gibibytes}`,
      requiredObject: { kind: 'WorkerNodes', namespace: null, name: '', count: nodeCount },
      title:
        nodeCount === 1 ? t`1 worker node with ${room}` : t`${nodeCount} worker nodes, each with ${room}`,
      command: formatCommandText('kubectl describe', 'nodes'),
      expectedOutput: t`Subtract the requests under “Allocated resources” from “Allocatable”. Count a node with taints only if the pods tolerate them.`,
      ...(advice !== '' && { advice }),
      isMet: checkRoom(installation, host?.platform ?? null),
    },
  ]
}

const roundToTenths = (amount: number): number => Math.max(1, Math.round(amount * 10)) / 10

/** Returns the fewest nodes that the placement rules allow, and the requests on the fullest of them. */
function computeNodeNeeds({ workloads }: InstallationModel): {
  nodeCount: number
  requestsPerNode: CpuAndMemory
} {
  const needs = workloads.flatMap(({ placementRules, replicaCount }) =>
    placementRules.flatMap((rule) => listNeedsOfRule(rule, replicaCount)),
  )
  const nodeCount = countNeededNodesAndZones(needs, { hasPods: true }).requiredNodeCount
  let requestsPerNode = noRequests
  for (const { requests = noRequests, replicaCount } of workloads) {
    requestsPerNode = addRequests(requestsPerNode, requests, Math.ceil(replicaCount / nodeCount))
  }
  return { nodeCount, requestsPerNode }
}

/** Names the smallest machine type with room beside the system pods. Empty unless we know the types. */
export function adviseMachineType(installation: InstallationModel, platform: Platform | null): string {
  if (platform !== 'gke') return ''
  const requests = addRequests(computeNodeNeeds(installation).requestsPerNode, systemPodRequests.usual)
  const machineType = gkeMachineTypes.find((size) => findLackingResource(requests, size) === null)
  const [defaultType] = gkeMachineTypes
  if (!machineType) return ''
  if (machineType === defaultType) return t`GKE’s default, ${defaultType.name}, is large enough.`
  return t`Use ${machineType.name} or larger: GKE’s default, ${defaultType.name}, is too small.`
}

/** We do not read other pods, so a fit that leaves no room for the usual system pods is not known to hold. */
function checkRoom(
  { nodes, workloads: zonedWorkloads, hasGuessedTaints }: InstallationModel,
  platform: Platform | null,
): boolean | null {
  const zonedFit = fitPods(nodes, zonedWorkloads)
  // Missing zones have a check of their own, and say nothing about the number or size of the nodes.
  const areRulesMet = zonedFit.podsIgnoringRoom.every(hasNode)
  const workloads = areRulesMet ? zonedWorkloads : zonedWorkloads.map(dropZoneRules)
  const fit = areRulesMet ? zonedFit : fitPods(nodes, workloads)
  if (!fit.pods.every(hasNode)) return hasGuessedTaints ? null : false
  if (!fit.isRoomChecked) return null
  const reserve = platform === 'rke2' ? systemPodRequests.rke2 : systemPodRequests.usual
  const busyNodes = nodes.flatMap((node) =>
    node.size ? { ...node, size: addRequests(node.size, reserve, -1) } : [],
  )
  const busyFit = fitPods(busyNodes, workloads)
  return busyFit.isRoomChecked && busyFit.pods.every(hasNode) ? true : null
}
