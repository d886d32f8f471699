import type { Manifest } from '../../chart/render/chart.ts'
import type { Config } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { buildAcceptedShortageId } from '../assumptions/node-plan.ts'
import { predictFailureOutcome } from './failure.ts'
import { modelInstallation } from './installation.ts'
import { type SimulatedComponent, placePods } from './placement.ts'
import { judgeApiSurvival } from './survival.ts'

/** The pods of a virtual cluster that will stay Pending, because no node of the host cluster can run them. */
export interface Shortage {
  readonly pods: readonly { readonly name: string; readonly part: SimulatedComponent }[]
  /** Number of nodes of the host cluster. */
  readonly nodes: number
  /** The number of nodes with which all pods run; null if more nodes alone do not help. */
  readonly needed: number | null
  /** Whether the API starts without these pods. */
  readonly starts: boolean
  /** Whether the API then survives the failure of a node. */
  readonly survives: boolean
  /** Whether the user starts without them until more nodes join. */
  readonly isAccepted: boolean
}

type HostConfig = Pick<Config, 'chart' | 'cluster' | 'host' | 'confirmedChecks'>
interface RenderedChart {
  readonly manifests: readonly Manifest[]
  readonly effective: JsonObject
}

/** Simulates the scheduling of the pods on the nodes of the host cluster. Returns null if all of them run. */
export function findNodeShortage(config: HostConfig, rendered: RenderedChart): Shortage | null {
  const installation = modelInstallation(config, rendered)
  if (!installation) return null
  const pods = placePods(installation.nodes, installation.workloads)
  const pendingPods = pods.filter(({ node }) => !node)
  if (pendingPods.length === 0) return null
  const noFailure = { nodes: [] }
  const starts = predictFailureOutcome(installation, noFailure, pods).api.state !== 'down'
  const nodes = installation.totalNodeCount
  const maxReplicas = Math.max(...pendingPods.map(({ workload }) => workload.replicaCount))
  const neededNodes = maxReplicas > nodes && canAllPodsRun(maxReplicas, config, rendered) ? maxReplicas : null
  return {
    pods: pendingPods.map(({ name, workload }) => ({ name, part: workload.component })),
    nodes,
    needed: neededNodes,
    starts,
    survives: judgeApiSurvival('node', installation, pods) !== 'no',
    isAccepted:
      starts &&
      neededNodes !== null &&
      config.confirmedChecks.includes(buildAcceptedShortageId(nodes, neededNodes)),
  }
}

function canAllPodsRun(nodes: number, config: HostConfig, rendered: RenderedChart): boolean {
  const installation = modelInstallation({ ...config, cluster: { ...config.cluster, nodes } }, rendered)
  return (
    installation !== null &&
    placePods(installation.nodes, installation.workloads).every(({ node }) => node !== null)
  )
}
