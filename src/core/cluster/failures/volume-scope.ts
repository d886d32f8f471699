import { findDataLocation } from '../topology/data-location.ts'
import type { Workload } from '../topology/workloads.ts'
import type { Config } from '../../config.ts'
import { getPlatformFacts } from '../../chart/facts/platform.ts'
import { classifyStorageClass, type StorageKind, isFileOrObject } from '../../chart/facts/storage-classes.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { findHostStorageClass, isZoneRedundant } from '../needs/disks/fitting-class.ts'
import { read } from '../../text/values/tree.ts'
import type { SimulatedWorkload } from './placement.ts'

// Finds out where a replacement pod can run and still mount the persistent volumes of the old pod. The
// simulation of failures needs this to tell whether a pod can leave a failed node or zone.

/**
 * A pod can mount its volume on the same `node`, in the same `zone`, or on `any` node. A `shared` volume can
 * even be mounted by several pods at once. With `none`, no volume keeps the data, so nothing restricts the
 * pod.
 */
type VolumeScope = SimulatedWorkload['persistentVolumeScope']

/** `cluster` is what the user has stated about the host cluster, and `host` is what was read from kubectl. */
type HostKnowledge = Pick<Config, 'cluster' | 'host'>

const scopesMostRestrictiveFirst: readonly VolumeScope[] = ['node', 'zone', 'any', 'shared']

/**
 * Cloud disks belong to a zone, directories and local disks to a node. Network storage can be reached from
 * everywhere.
 */
const scopesByStorageKind: Readonly<Record<StorageKind, VolumeScope>> = {
  ssd: 'zone',
  'ssd-burst': 'zone',
  hdd: 'zone',
  'net-block': 'any',
  'net-file': 'shared',
  object: 'shared',
  local: 'node',
}

/** Most disks belong to a zone. */
const unknownStorageScope = 'zone'

/** Returns the most restrictive scope among the persistent volumes of a workload. */
export function findPersistentVolumeScope(workload: Workload, hostKnowledge: HostKnowledge): VolumeScope {
  const scopes = workload.claimTemplates.map((claimTemplate) =>
    findClaimTemplateScope(claimTemplate, hostKnowledge),
  )
  scopes.push(findDataVolumeScope(workload, hostKnowledge))
  return scopesMostRestrictiveFirst.find((scope) => scopes.includes(scope)) ?? 'none'
}

function findClaimTemplateScope(claimTemplate: Json, hostKnowledge: HostKnowledge): VolumeScope {
  const requestedClassName = read.string(claimTemplate, ['spec', 'storageClassName'])
  if (isZoneRedundant(requestedClassName, hostKnowledge)) return 'any'

  const { platform } = hostKnowledge.cluster
  // The real class on the host cluster is the most reliable. An empty name requests the default class.
  const hostClass = findHostStorageClass(requestedClassName, hostKnowledge.host)
  const className = hostClass?.name ?? (requestedClassName || getPlatformFacts(platform).defaultStorageClass)
  if (!className) return unknownStorageScope
  const { kind, isLocal } = classifyStorageClass(hostClass ?? { name: className }, platform)
  if (isLocal) return 'node'
  // Neither a block driver nor a medium says how far a volume reaches. Only a well-known name does.
  const storageKind = isFileOrObject(kind) ? kind : classifyStorageClass({ name: className }, platform).kind
  return storageKind ? scopesByStorageKind[storageKind] : unknownStorageScope
}

/**
 * Returns the scope of the volume with the data of the virtual cluster, unless it comes from a claim
 * template.
 */
function findDataVolumeScope(workload: Workload, { cluster }: HostKnowledge): VolumeScope {
  const dataLocation = findDataLocation(workload)
  if (dataLocation.kind === 'hostPath') {
    // A hostPath does not tie a pod to its node, so a pod that can move may restart without its data.
    const mustStayOnNode = dataLocation.pinnedNodeName !== null || cluster.nodes === 1
    return mustStayOnNode ? 'node' : 'none'
  }
  const isExistingClaim = dataLocation.kind === 'claim'
  if (isExistingClaim) return unknownStorageScope
  if (dataLocation.kind === 'other') return findVolumeSourceScope(dataLocation.volume)
  // An emptyDir keeps no data, and claim templates are judged by their storage class.
  return 'none'
}

function findVolumeSourceScope(volume: JsonObject): VolumeScope {
  if (Object.hasOwn(volume, 'nfs') || Object.hasOwn(volume, 'cephfs')) return 'shared'
  if (Object.hasOwn(volume, 'iscsi') || Object.hasOwn(volume, 'csi')) return 'any'
  return unknownStorageScope
}
