import type { Release } from '../../config.ts'
import { parseDnsLabel, parseDnsSubdomain } from '../../text/formats/names.ts'
import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { hasSnapshotKey } from '../topology/cloud-use.ts'
import { paths } from '../topology/paths.ts'
import { findSnapshotSection } from '../topology/snapshots.ts'
import { type HostCheck, buildNamespacedObjectCheck, buildSecretCheck } from './check.ts'
import type { ListFromValues } from './prerequisites.ts'
import { awsKeyPlaceholders, listCloudStorageChecks } from './snapshot-bucket.ts'

// Builds the checks that the host cluster has what vCluster's scheduled snapshots need.

/**
 * The keys of the Secret for a storage type, with placeholders. S3 needs the token even if it is empty. Azure
 * accepts two sets of keys, so it has no entry.
 * Source: vcluster-docs configure/vcluster-yaml/snapshots.mdx.
 */
const secretKeys = new Map<string, Readonly<Record<string, string>>>([
  ['s3', { ...awsKeyPlaceholders, AWS_SESSION_TOKEN: '' }],
  ['oci', { username: 'USER', password: 'PASSWORD' }],
])

/** The Secret, bucket or volume claim that scheduled snapshots need. */
export const listSnapshotChecks: ListFromValues<HostCheck> = (values, config) => {
  const { release } = config
  const section = findSnapshotSection(values)
  if (!section) return []
  const type = read.string(values, [...section, 'storage', 'type'])
  const storage = read.object(values, [...section, 'storage', type])
  if (type === 'container') return listClaimChecks(values, read.string(storage, ['volume', 'name']), release)
  const url = read.string(storage, ['url']) || read.string(storage, ['blobUrl'])
  const hasKey = hasSnapshotKey(values, type)
  // The parameter `url` names an S3 server other than Amazon's.
  const hasOwnServer = /[?&]url=/.test(url)
  return [
    ...listCredentialChecks(type, storage, release),
    ...listCloudStorageChecks(values, { url, hasOwnServer, hasKey }, config),
  ]
}

function listCredentialChecks(type: string, storage: JsonObject, release: Release): readonly HostCheck[] {
  const name = read.string(storage, ['credential', 'secretName'])
  const namespace = read.string(storage, ['credential', 'secretNamespace']) || release.namespace
  if (!parseDnsSubdomain(name).ok || !parseDnsLabel(namespace).ok) return []
  const keys = secretKeys.get(type)
  // Only a new installation gets the command that creates the Secret.
  return keys && !release.isUpgrade
    ? [buildSecretCheck(name, namespace, keys)]
    : [buildNamespacedObjectCheck('Secret', name, namespace, Object.keys(keys ?? {}))]
}

/**
 * Checks for the volume claim of the snapshots, unless it is a volume of the control plane, which is checked
 * elsewhere.
 */
function listClaimChecks(values: JsonObject, name: string, { namespace }: Release): readonly HostCheck[] {
  const isInPod =
    name === 'data' || read.objectList(values, paths.addVolumes).some((volume) => volume['name'] === name)
  return isInPod || !parseDnsSubdomain(name).ok
    ? []
    : [buildNamespacedObjectCheck('PersistentVolumeClaim', name, namespace)]
}
