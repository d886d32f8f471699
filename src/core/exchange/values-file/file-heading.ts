import { valuePaths, hasPrivateNodes } from '../../cluster/topology/paths.ts'
import { getDnsLocation } from '../../cluster/topology/workloads.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import {
  hasDockerVolumeForLocalData,
  hasExistingVolume,
  hasNoVolume,
  hasRedundantDnsPods,
  hasReplicasOnSeparateNodes,
} from './file-comments.ts'

// The values file of a starting point begins with a heading such as `# Highly available, vCluster 0.38`. This
// file checks whether the name in the heading, here "Highly available", is still true after the user has
// edited the values.

type Condition = (values: JsonObject) => boolean

const isEnabled =
  (path: Path): Condition =>
  (values) =>
    read.isTrue(values, path)

const hasAtMostOneReplica: Condition = (values) =>
  (read.number(values, valuePaths.controlPlaneReplicas) ?? 1) <= 1
const hasEmbeddedEtcd = isEnabled(valuePaths.embeddedEtcdEnabled)
const hasExternalDatabase = isEnabled(valuePaths.externalDatabaseEnabled)
const hasExternalEtcd = isEnabled(valuePaths.externalEtcdEnabled)
const isStandalone = isEnabled(splitDottedPath('controlPlane.standalone.enabled'))
/** Every starting point for Docker mounts this volume. */
const isInDocker: Condition = hasDockerVolumeForLocalData

const hasDockerWorkerCount =
  (count: number): Condition =>
  (values) =>
    read.list(values, splitDottedPath('experimental.docker.nodes')).length === count

/** Neither SQLite nor fewer than 3 etcd members survive the loss of a pod. */
const hasRedundantStore: Condition = (values) => {
  if (read.isTrue(values, valuePaths.deployedEtcdEnabled))
    return keepsQuorum(values, valuePaths.etcdStatefulSet)
  if (hasEmbeddedEtcd(values)) return keepsQuorum(values, valuePaths.controlPlaneStatefulSet)
  return hasExternalDatabase(values) || hasExternalEtcd(values)
}

/** Checks whether etcd survives a failed node. Of 4 members in 3 zones, 2 may share a node. */
function keepsQuorum(values: JsonObject, statefulSetPath: Path): boolean {
  const replicasPath = [...statefulSetPath, 'highAvailability', 'replicas']
  const schedulingPath = [...statefulSetPath, 'scheduling']
  const members = read.number(values, replicasPath) ?? 1
  if (members < 3) return false
  return hasReplicasOnSeparateNodes(values, { replicasPath, schedulingPath }, (constraint) => {
    // Like the failure simulation, this assumes enough nodes, and enough zones unless `minDomains` is set.
    const minDomains = read.number(constraint, ['minDomains']) ?? 1
    if (constraint['topologyKey'] === 'kubernetes.io/hostname' || minDomains <= 1) return true
    return Math.ceil(members / minDomains) < members / 2
  })
}

const hasRedundantControlPlane: Condition = (values) =>
  hasReplicasOnSeparateNodes(values, {
    replicasPath: valuePaths.controlPlaneReplicas,
    schedulingPath: [...valuePaths.controlPlaneStatefulSet, 'scheduling'],
  })

/** DNS must be on, and needs replicas of its own only if it runs in separate pods. */
const hasRedundantDns: Condition = (values) =>
  getDnsLocation(values) === 'pods'
    ? hasRedundantDnsPods(values)
    : read.switchAsString(values, [...valuePaths.coredns, 'enabled']) !== 'false'

/** Checks whether the API and DNS survive a failed node. */
const isHighlyAvailable: Condition = (values) =>
  hasRedundantStore(values) && hasRedundantControlPlane(values) && hasRedundantDns(values)

/**
 * For each name of a starting point, the conditions that the values must meet for that name to be true in the
 * file's first line.
 */
const conditionsByName = new Map<string, readonly Condition[]>([
  ['Highly available', [isHighlyAvailable]],
  ['Small', [hasAtMostOneReplica]],
  ['Throw-away', [hasNoVolume]],
  ['HA with fewer pods', [isHighlyAvailable, hasEmbeddedEtcd]],
  ['Large', [isHighlyAvailable]],
  ['Private nodes', [hasPrivateNodes]],
  ['External database', [hasExternalDatabase]],
  ['External etcd', [hasExternalEtcd]],
  ['Existing volume', [hasExistingVolume]],
  ['One control plane, Standalone', [isStandalone]],
  ['Three control planes, Standalone', [isStandalone, hasEmbeddedEtcd]],
  ['One node in Docker', [isInDocker, hasDockerWorkerCount(0)]],
  ['Three nodes in Docker', [isInDocker, hasDockerWorkerCount(2)]],
  // Names that earlier versions wrote.
  ['Own nodes', [hasPrivateNodes]],
  ['Own database', [hasExternalDatabase]],
  ['Own etcd', [hasExternalEtcd]],
  ['Own volume', [hasExistingVolume]],
  ['Minimal setup', [hasAtMostOneReplica]],
  ['Ephemeral', [hasNoVolume]],
  ['Highly available with embedded etcd', [isHighlyAvailable, hasEmbeddedEtcd]],
  ['Large, highly available with embedded etcd', [isHighlyAvailable, hasEmbeddedEtcd]],
  ['Highly available with your own database', [isHighlyAvailable, hasExternalDatabase]],
  ['Highly available with your own etcd', [isHighlyAvailable, hasExternalEtcd]],
  ['With private nodes', [hasPrivateNodes]],
  ['With an existing volume', [hasExistingVolume]],
  ['Standalone', [isStandalone]],
  ['Standalone with embedded etcd', [isStandalone, hasEmbeddedEtcd]],
  ['In Docker', [isInDocker]],
])

/** Matches `# Small on EKS, vCluster 0.38`, with the name `Small` and the version `vCluster 0.38`. */
const namedHeadingPattern = /^# (?<name>.+?)(?: on [\w ]+)?, (?<version>vCluster \d+\.\d+(?:\.\d+)?)$/
/** Matches `# For vCluster 0.38`. */
const unnamedHeadingPattern = /^# For vCluster \d+\.\d+(?:\.\d+)?$/

/**
 * Checks whether a line is the heading of a starting point, such as `# Small, vCluster 0.38`. Includes the
 * headings of earlier wizard versions.
 */
export function isStartingPointHeading(line: string): boolean {
  const { name = '' } = namedHeadingPattern.exec(line)?.groups ?? {}
  return conditionsByName.has(name) || unnamedHeadingPattern.test(line)
}

/**
 * Drops the name from a heading once the values contradict it: `# Small, vCluster 0.38` becomes
 * `# For vCluster 0.38` with 3 replicas. Null if the line can stay.
 */
export function dropOutdatedHeadingName(line: string, values: JsonObject): string | null {
  const { name = '', version } = namedHeadingPattern.exec(line)?.groups ?? {}
  const conditions = conditionsByName.get(name) ?? []
  const isNameAccurate = conditions.every((isMet) => isMet(values))
  return isNameAccurate ? null : `# For ${version}`
}
