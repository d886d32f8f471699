import { paths } from '../../cluster/topology/paths.ts'
import { dnsIn } from '../../cluster/topology/workloads.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { pathOf, read } from '../../text/values/tree.ts'
import { fileComments, survivesNode } from './file-comments.ts'

type Claim = (values: JsonObject) => boolean

const isOn =
  (path: Path): Claim =>
  (values) =>
    read.flag(values, path)

const isSingle: Claim = (values) => (read.number(values, paths.replicas) ?? 1) <= 1
const hasEmbeddedEtcd = isOn(paths.embeddedEtcdEnabled)
const hasOwnDatabase = isOn(paths.externalDatabaseEnabled)
const hasOwnEtcd = isOn(paths.externalEtcdEnabled)
const hasOwnNodes = isOn(pathOf('privateNodes.enabled'))
const hasOwnVolume: Claim = (values) => fileComments.ownVolume.textFor(values) !== null
const hasNoVolume: Claim = (values) => fileComments.noVolume.textFor(values) !== null
const isStandalone = isOn(pathOf('controlPlane.standalone.enabled'))
const isInDocker: Claim = (values) => fileComments.dockerVolume.textFor(values) !== null

const hasWorkers =
  (count: number): Claim =>
  (values) =>
    read.list(values, pathOf('experimental.docker.nodes')).length === count

/** Neither SQLite nor fewer than 3 etcd members survive the loss of a pod. */
const hasRedundantStore: Claim = (values) => {
  if (read.flag(values, paths.deployedEtcdEnabled))
    return (
      (read.number(values, paths.etcdReplicas) ?? 1) > 2 &&
      survivesNode(values, paths.etcdReplicas, [...paths.etcd, 'scheduling'])
    )
  if (hasEmbeddedEtcd(values)) return (read.number(values, paths.replicas) ?? 1) > 2
  return hasOwnDatabase(values) || hasOwnEtcd(values)
}

/** The API and DNS survive a failed node. */
const isHighlyAvailable: Claim = (values) =>
  hasRedundantStore(values) &&
  survivesNode(values, paths.replicas, [...paths.controlPlane, 'scheduling']) &&
  (dnsIn(values) !== 'pods' || fileComments.dnsReplicas.textFor(values) !== null)

/** For each name of a starting point, the conditions that the values must meet for that name to be true in the file's first line. */
const claims = new Map<string, readonly Claim[]>([
  ['Highly available', [isHighlyAvailable]],
  ['Small', [isSingle]],
  ['Throw-away', [hasNoVolume]],
  ['HA with fewer pods', [isHighlyAvailable, hasEmbeddedEtcd]],
  ['Large', [isHighlyAvailable]],
  ['Private nodes', [hasOwnNodes]],
  ['External database', [hasOwnDatabase]],
  ['External etcd', [hasOwnEtcd]],
  ['Existing volume', [hasOwnVolume]],
  ['One control plane, Standalone', [isStandalone]],
  ['Three control planes, Standalone', [isStandalone, hasEmbeddedEtcd]],
  ['One node in Docker', [isInDocker, hasWorkers(0)]],
  ['Three nodes in Docker', [isInDocker, hasWorkers(2)]],
  // Names that earlier versions wrote.
  ['Own nodes', [hasOwnNodes]],
  ['Own database', [hasOwnDatabase]],
  ['Own etcd', [hasOwnEtcd]],
  ['Own volume', [hasOwnVolume]],
  ['Minimal setup', [isSingle]],
  ['Ephemeral', [hasNoVolume]],
  ['Highly available with embedded etcd', [isHighlyAvailable, hasEmbeddedEtcd]],
  ['Large, highly available with embedded etcd', [isHighlyAvailable, hasEmbeddedEtcd]],
  ['Highly available with your own database', [isHighlyAvailable, hasOwnDatabase]],
  ['Highly available with your own etcd', [isHighlyAvailable, hasOwnEtcd]],
  ['With private nodes', [hasOwnNodes]],
  ['With an existing volume', [hasOwnVolume]],
  ['Standalone', [isStandalone]],
  ['Standalone with embedded etcd', [isStandalone, hasEmbeddedEtcd]],
  ['In Docker', [isInDocker]],
])

const heading = /^# (.+?)(?: on [\w ]+)?, (vCluster \d+\.\d+(?:\.\d+)?)$/

/** Whether a line is the heading of a starting point, such as `# Small, vCluster 0.38`. Includes the headings of earlier wizard versions. */
export const isHeading = (line: string): boolean =>
  claims.has(heading.exec(line)?.[1] ?? '') || /^# For vCluster \d+\.\d+(?:\.\d+)?$/.test(line)

/**
 * Drops the name from a heading once the values contradict it: `# Small, vCluster 0.38` becomes `# For vCluster 0.38` with 3 replicas. Null
 * if the line can stay.
 */
export function revisedHeading(line: string, values: JsonObject): string | null {
  const [, name = '', version] = heading.exec(line) ?? []
  return claims.get(name)?.some((holds) => !holds(values)) ? `# For ${version}` : null
}
