import type { Manifest } from '../../chart/render/chart.ts'
import type { Config } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { isNodeShortageAccepted } from '../assumptions/node-plan.ts'
import { predictFailureOutcome } from './failure.ts'
import { noFailure } from './losses.ts'
import { buildInstallationModel, type InstallationModel } from './installation.ts'
import type { Pod, SimulatedComponent } from './placement.ts'
import { placePods, fitPods } from './choose-nodes.ts'
import { canApiSurviveFailure } from './survival.ts'
import { isShortageAssumed } from './outage.ts'

// Finds the pods of a virtual cluster that will stay Pending, because no node of the host cluster can run
// them.

export interface NodeShortage {
  readonly pendingPods: readonly { readonly name: string; readonly component: SimulatedComponent }[]
  /** How many of them lack only CPU or memory beside the other pods. Which pods these are is not known. */
  readonly roomlessPodCount: number
  readonly existingNodeCount: number
  /** The number of nodes with which all pods run; null if more nodes alone do not help. */
  readonly neededNodeCount: number | null
  /** Whether the API starts without the Pending pods. Those that only lack room count as running. */
  readonly canApiStart: boolean
  /** The shortage rests on taints that were not read, or on a pool that an autoscaler may fill. */
  readonly isAssumed: boolean
  readonly hasEmptyPool: boolean
  /** Whether the API, without the Pending pods, survives the failure of a node. */
  readonly canApiSurviveNodeFailure: boolean
  /** Whether the user has decided to install anyway, and to leave the pods Pending until more nodes join. */
  readonly isAccepted: boolean
}

type ShortageConfig = Pick<Config, 'chart' | 'cluster' | 'host' | 'confirmedChecks'>

interface RenderedChart {
  readonly manifests: readonly Manifest[]
  readonly effectiveValues: JsonObject
}

/** Simulates the scheduling of the pods on the nodes of the host cluster. Returns null if all pods run. */
export function findNodeShortage(
  config: ShortageConfig,
  renderedChart: RenderedChart,
  installation = buildInstallationModel(config, renderedChart),
): NodeShortage | null {
  if (!installation) return null
  const { pods, podsIgnoringRoom, roomlessPodCount } = fitPods(installation.nodes, installation.workloads)
  const pendingPods = pods.filter(({ node }) => !node)
  if (pendingPods.length === 0) return null

  // In a large host cluster, `installation.nodes` lists only some of the nodes, so its length is not the
  // count.
  const existingNodeCount = installation.totalNodeCount
  // Only one larger size is simulated: one node for each replica, which is what anti-affinity needs.
  const maxReplicaCount = Math.max(...pendingPods.map(({ workload }) => workload.replicaCount))
  const doMoreNodesHelp =
    roomlessPodCount === 0 &&
    !installation.hasEmptyPool &&
    maxReplicaCount > existingNodeCount &&
    canAllPodsRun(maxReplicaCount, config, renderedChart)
  const canApiStart = isApiUpWithoutFailure(installation, podsIgnoringRoom)
  const canBeAccepted = canApiStart && doMoreNodesHelp
  return {
    pendingPods: pendingPods.map(({ name, workload }) => ({ name, component: workload.component })),
    roomlessPodCount,
    existingNodeCount,
    neededNodeCount: doMoreNodesHelp ? maxReplicaCount : null,
    isAssumed: isShortageAssumed(installation),
    hasEmptyPool: installation.hasEmptyPool,
    canApiStart,
    canApiSurviveNodeFailure: canApiSurviveFailure('node', installation, pods),
    isAccepted: canBeAccepted && isNodeShortageAccepted(config, existingNodeCount, maxReplicaCount),
  }
}

/** Simulates the scheduling again, on a host cluster with this many nodes. */
function canAllPodsRun(nodeCount: number, config: ShortageConfig, renderedChart: RenderedChart): boolean {
  const configWithMoreNodes = { ...config, cluster: { ...config.cluster, nodes: nodeCount } }
  const installation = buildInstallationModel(configWithMoreNodes, renderedChart)
  if (!installation) return false
  return placePods(installation.nodes, installation.workloads).every(({ node }) => node !== null)
}

/** The state of the API in normal operation is the outcome of a failure in which no node fails. */
function isApiUpWithoutFailure(installation: InstallationModel, pods: readonly Pod[]): boolean {
  const { api } = predictFailureOutcome(installation, noFailure, pods)
  return api.state !== 'down'
}
