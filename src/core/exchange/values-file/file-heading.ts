import { paths } from '../../cluster/topology/paths.ts'
import { getDnsLocation } from '../../cluster/topology/workloads.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { fileComments, hasStrictlySpreadReplicas } from './file-comments.ts'

// The values file of a starting point begins with a heading such as `# Highly available, vCluster 0.38`. This
// file checks whether that name is still true after the user has edited the values.

type Condition = (values: JsonObject) => boolean

const isEnabled =
  (path: Path): Condition =>
  (values) =>
    read.isTrue(values, path)

const hasOneReplica: Condition = (values) => (read.number(values, paths.controlPlaneReplicas) ?? 1) <= 1
const hasEmbeddedEtcd = isEnabled(paths.embeddedEtcdEnabled)
const hasExternalDatabase = isEnabled(paths.externalDatabaseEnabled)
const hasExternalEtcd = isEnabled(paths.externalEtcdEnabled)
const hasPrivateNodes = isEnabled(splitDottedPath('privateNodes.enabled'))
// A starting point writes a comment only while it is true, so the comment's text (or null) tells whether a
// feature is on.
const hasExistingVolume: Condition = (values) => fileComments.ownVolume.getText(values) !== null
const hasNoVolume: Condition = (values) => fileComments.noVolume.getText(values) !== null
const isStandalone = isEnabled(splitDottedPath('controlPlane.standalone.enabled'))
const isInDocker: Condition = (values) => fileComments.dockerVolume.getText(values) !== null

const hasWorkers =
  (count: number): Condition =>
  (values) =>
    read.list(values, splitDottedPath('experimental.docker.nodes')).length === count

/** Neither SQLite nor fewer than 3 etcd members survive the loss of a pod. */
const hasRedundantStore: Condition = (values) => {
  if (read.isTrue(values, paths.deployedEtcdEnabled))
    return (
      (read.number(values, paths.etcdReplicas) ?? 1) > 2 &&
      hasStrictlySpreadReplicas(values, paths.etcdReplicas, [...paths.etcdStatefulSet, 'scheduling'])
    )
  if (hasEmbeddedEtcd(values)) return (read.number(values, paths.controlPlaneReplicas) ?? 1) > 2
  return hasExternalDatabase(values) || hasExternalEtcd(values)
}

/** Checks whether the API and DNS survive a failed node. */
const isHighlyAvailable: Condition = (values) =>
  hasRedundantStore(values) &&
  hasStrictlySpreadReplicas(values, paths.controlPlaneReplicas, [
    ...paths.controlPlaneStatefulSet,
    'scheduling',
  ]) &&
  (getDnsLocation(values) !== 'pods' || fileComments.dnsReplicas.getText(values) !== null)

/**
 * For each name of a starting point, the conditions that the values must meet for that name to be true in the
 * file's first line.
 */
const conditionsByName = new Map<string, readonly Condition[]>([
  ['Highly available', [isHighlyAvailable]],
  ['Small', [hasOneReplica]],
  ['Throw-away', [hasNoVolume]],
  ['HA with fewer pods', [isHighlyAvailable, hasEmbeddedEtcd]],
  ['Large', [isHighlyAvailable]],
  ['Private nodes', [hasPrivateNodes]],
  ['External database', [hasExternalDatabase]],
  ['External etcd', [hasExternalEtcd]],
  ['Existing volume', [hasExistingVolume]],
  ['One control plane, Standalone', [isStandalone]],
  ['Three control planes, Standalone', [isStandalone, hasEmbeddedEtcd]],
  ['One node in Docker', [isInDocker, hasWorkers(0)]],
  ['Three nodes in Docker', [isInDocker, hasWorkers(2)]],
  // Names that earlier versions wrote.
  ['Own nodes', [hasPrivateNodes]],
  ['Own database', [hasExternalDatabase]],
  ['Own etcd', [hasExternalEtcd]],
  ['Own volume', [hasExistingVolume]],
  ['Minimal setup', [hasOneReplica]],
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

/**
 * Matches `# Small on EKS, vCluster 0.38`. The groups are the name (`Small`) and the version
 * (`vCluster 0.38`).
 */
const headingPattern = /^# (.+?)(?: on [\w ]+)?, (vCluster \d+\.\d+(?:\.\d+)?)$/

/**
 * Checks whether a line is the heading of a starting point, such as `# Small, vCluster 0.38`. Includes the
 * headings of earlier wizard versions.
 */
export const isHeading = (line: string): boolean =>
  conditionsByName.has(headingPattern.exec(line)?.[1] ?? '') ||
  /^# For vCluster \d+\.\d+(?:\.\d+)?$/.test(line)

/**
 * Drops the name from a heading once the values contradict it: `# Small, vCluster 0.38` becomes
 * `# For vCluster 0.38` with 3 replicas. Null if the line can stay.
 */
export function reviseHeading(line: string, values: JsonObject): string | null {
  const [, name = '', version] = headingPattern.exec(line) ?? []
  return conditionsByName.get(name)?.some((holds) => !holds(values)) ? `# For ${version}` : null
}
