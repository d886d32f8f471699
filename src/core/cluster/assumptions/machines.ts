import { valuePaths } from '../topology/paths.ts'
import { dockerSectionPath, type DeploymentMode } from '../topology/without-host.ts'
import type { Config } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../text/values/tree.ts'
import { resolveDeploymentMode } from './assume.ts'

// Works out the machines of a virtual cluster that runs without a host cluster: on Linux machines
// (Standalone) or in Docker containers.

/** A Linux machine of Standalone, or a container of the Docker driver. */
export interface Machine {
  /** With Docker, the name of the node. Standalone machines are named `1`, `2` and so on. */
  readonly name: string
  readonly isControlPlane: boolean
  readonly runsWorkloads: boolean
}

/** The machines of a virtual cluster that needs no host cluster. */
export interface MachinePlan {
  readonly deploymentMode: DeploymentMode
  /** All machines, with those of the control plane first. */
  readonly machines: readonly Machine[]
  readonly controlPlaneCount: number
  readonly workerCount: number
  readonly store: 'sqlite' | 'embedded-etcd' | 'external-database' | 'external-etcd'
  /** Nobody has stated the number of machines. */
  readonly isCountAssumed: boolean
}

function readBackingStore(overrides: JsonObject): MachinePlan['store'] {
  if (read.isTrue(overrides, valuePaths.embeddedEtcdEnabled)) return 'embedded-etcd'
  if (read.isTrue(overrides, valuePaths.externalDatabaseEnabled)) return 'external-database'
  return read.isTrue(overrides, valuePaths.externalEtcdEnabled) ? 'external-etcd' : 'sqlite'
}

/** The workers of a Docker cluster, as they are in the file. */
export const readDockerWorkers = (overrides: JsonObject): readonly JsonObject[] =>
  read.objectList(overrides, [...dockerSectionPath, 'nodes'])

export const joinNodeEnabledPath = splitDottedPath('controlPlane.standalone.joinNode.enabled')

/**
 * A quorum survives the loss of one machine only with 3 or more. With 2, the second control plane only adds
 * risk.
 */
const minMachinesForQuorum = 3

/**
 * Returns null if the virtual cluster runs as pods in a host cluster. For Standalone, `cluster.nodes` is the
 * number of machines; for Docker, the values list the workers.
 */
export function planMachines(config: Pick<Config, 'cluster' | 'release' | 'overrides'>): MachinePlan | null {
  const deploymentMode = resolveDeploymentMode(config)
  if (deploymentMode === null) return null
  const { overrides, release } = config
  const statedMachineCount = config.cluster.nodes
  const store = readBackingStore(overrides)
  // A control-plane machine also joins as a worker node, unless that is turned off.
  const controlPlaneRunsWorkloads = getAtPath(overrides, joinNodeEnabledPath) !== false

  const mayHaveQuorum = statedMachineCount === null || statedMachineCount >= minMachinesForQuorum
  const isHighlyAvailable = deploymentMode === 'standalone' && store !== 'sqlite' && mayHaveQuorum
  const controlPlaneCount = isHighlyAvailable ? minMachinesForQuorum : 1

  // Unless the user has stated a number, we assume the fewest machines that can run workloads.
  const assumedMachineCount = controlPlaneRunsWorkloads ? controlPlaneCount : controlPlaneCount + 1
  const machineNames =
    deploymentMode === 'docker'
      ? [release.name, ...readDockerWorkers(overrides).map((node) => read.string(node, ['name']))]
      : listStandaloneNames(statedMachineCount ?? assumedMachineCount)
  return {
    deploymentMode,
    machines: machineNames.map((name, index) => {
      const isControlPlane = index < controlPlaneCount
      return { name, isControlPlane, runsWorkloads: !isControlPlane || controlPlaneRunsWorkloads }
    }),
    controlPlaneCount,
    workerCount: machineNames.length - controlPlaneCount,
    store,
    isCountAssumed: deploymentMode === 'standalone' && statedMachineCount === null,
  }
}

function listStandaloneNames(machineCount: number): readonly string[] {
  return Array.from({ length: Math.max(machineCount, 1) }, (_, index) => String(index + 1))
}
