import { paths } from '../topology/paths.ts'
import { dockerSection, type DeploymentMode } from '../topology/without-host.ts'
import type { Config } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { get, pathOf, read } from '../../text/values/tree.ts'
import { deploymentModeOf } from './assume.ts'

/** A Linux machine of Standalone, or a container of the Docker driver. */
export interface Machine {
  /** A number; with Docker, the name of its node. */
  readonly name: string
  readonly isControlPlane: boolean
  readonly runsWorkloads: boolean
}

/** A cluster that needs no host cluster. */
export interface Machines {
  readonly deploymentMode: DeploymentMode
  /** Those of the control plane first. */
  readonly all: readonly Machine[]
  readonly controlPlanes: number
  readonly workers: number
  readonly store: 'sqlite' | 'embedded-etcd' | 'external-database' | 'external-etcd'
  /** Nobody has stated the number of machines. */
  readonly isAssumed: boolean
}

function storeIn(overrides: JsonObject): Machines['store'] {
  if (read.flag(overrides, paths.embeddedEtcdEnabled)) return 'embedded-etcd'
  if (read.flag(overrides, paths.externalDatabaseEnabled)) return 'external-database'
  return read.flag(overrides, paths.externalEtcdEnabled) ? 'external-etcd' : 'sqlite'
}

/** The workers of a Docker cluster, as they are in the file. */
export const dockerWorkers = (overrides: JsonObject): readonly JsonObject[] =>
  read.maps(overrides, [...dockerSection, 'nodes'])

export const joinSwitch = pathOf('controlPlane.standalone.joinNode.enabled')

/** A quorum survives the loss of one machine only with 3 or more. With 2, the second control plane only adds risk. */
const minHaNodes = 3

/** The machines of a config, whose number is that of its nodes; null if it runs as pods. */
export function machinesOf(config: Pick<Config, 'cluster' | 'release' | 'overrides'>): Machines | null {
  const deploymentMode = deploymentModeOf(config)
  if (deploymentMode === null) return null
  const { overrides, cluster, release } = config
  const store = storeIn(overrides)
  const runsWorkloads = get(overrides, joinSwitch) !== false
  const isSeveral =
    deploymentMode === 'standalone' && store !== 'sqlite' && (cluster.nodes ?? minHaNodes) >= minHaNodes
  const controlPlanes = isSeveral ? minHaNodes : 1
  const count = Math.max(cluster.nodes ?? controlPlanes + (runsWorkloads ? 0 : 1), 1)
  const names =
    deploymentMode === 'docker'
      ? [release.name, ...dockerWorkers(overrides).map((node) => read.text(node, ['name']))]
      : Array.from({ length: count }, (_, index) => String(index + 1))
  return {
    deploymentMode,
    all: names.map((name, index) => ({
      name,
      isControlPlane: index < controlPlanes,
      runsWorkloads: index >= controlPlanes || runsWorkloads,
    })),
    controlPlanes,
    workers: names.length - controlPlanes,
    store,
    isAssumed: deploymentMode === 'standalone' && cluster.nodes === null,
  }
}
