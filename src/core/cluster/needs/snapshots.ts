import type { Release } from '../../config.ts'
import { parseDnsLabel, parseDnsSubdomain } from '../../text/formats/names.ts'
import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { hasSnapshotCredentials } from '../topology/cloud-use.ts'
import { valuePaths } from '../topology/paths.ts'
import { findSnapshotSectionPath } from '../topology/snapshots.ts'
import { type HostCheck, buildNamespacedObjectCheck, buildSecretCheck } from './check.ts'
import type { ListFromValues } from './prerequisites.ts'
import { awsKeyPlaceholders, listBackupBucketChecks } from './snapshot-bucket.ts'

// Builds the checks that the host cluster has what vCluster's scheduled snapshots need.

/**
 * The keys of the Secret for a storage type, with placeholders. S3 needs the token even if it is empty. Azure
 * accepts two sets of keys, so it has no entry.
 * Source: vcluster-docs configure/vcluster-yaml/snapshots.mdx.
 */
const secretPlaceholdersByStorageType = new Map<string, Readonly<Record<string, string>>>([
  ['s3', { ...awsKeyPlaceholders, AWS_SESSION_TOKEN: '' }],
  ['oci', { username: 'USER', password: 'PASSWORD' }],
])

/** The volume in which the chart keeps the data of the control plane. */
const dataVolumeName = 'data'

/** Matches the query parameter `url`, which names an S3 server other than Amazon's. */
const customServerParameterPattern = /[?&]url=/

/** Lists the checks for the Secret, bucket or volume claim that scheduled snapshots need. */
export const listSnapshotChecks: ListFromValues<HostCheck> = (values, config) => {
  const { release } = config
  const sectionPath = findSnapshotSectionPath(values)
  if (!sectionPath) return []
  const storageType = read.string(values, [...sectionPath, 'storage', 'type'])
  const storage = read.object(values, [...sectionPath, 'storage', storageType])
  // The type `container` stores the snapshots on a volume.
  if (storageType === 'container')
    return listClaimChecks(values, read.string(storage, ['volume', 'name']), release)
  const url = read.string(storage, ['url']) || read.string(storage, ['blobUrl'])
  const hasCredentials = hasSnapshotCredentials(values, storageType)
  const hasCustomS3Server = customServerParameterPattern.test(url)
  return [
    ...listCredentialChecks(storageType, storage, release),
    ...listBackupBucketChecks(values, { url, hasCustomS3Server, hasCredentials }, config),
  ]
}

function listCredentialChecks(
  storageType: string,
  storage: JsonObject,
  release: Release,
): readonly HostCheck[] {
  const secretName = read.string(storage, ['credential', 'secretName'])
  const namespace = read.string(storage, ['credential', 'secretNamespace']) || release.namespace
  // No object can have an empty or invalid name, so there is nothing to look for.
  const canSecretExist = parseDnsSubdomain(secretName).ok && parseDnsLabel(namespace).ok
  if (!canSecretExist) return []
  const placeholdersByKey = secretPlaceholdersByStorageType.get(storageType)
  // Only a new installation gets the command that creates the Secret.
  if (placeholdersByKey && !release.isUpgrade)
    return [buildSecretCheck(secretName, namespace, placeholdersByKey)]
  return [buildNamespacedObjectCheck('Secret', secretName, namespace, Object.keys(placeholdersByKey ?? {}))]
}

/** Checks for the volume claim of the snapshots. The volumes of the control plane are checked elsewhere. */
function listClaimChecks(
  values: JsonObject,
  volumeName: string,
  { namespace }: Release,
): readonly HostCheck[] {
  const isControlPlaneVolume =
    volumeName === dataVolumeName ||
    read.objectList(values, valuePaths.addVolumes).some((volume) => volume['name'] === volumeName)
  if (isControlPlaneVolume) return []
  const canClaimExist = parseDnsSubdomain(volumeName).ok
  return canClaimExist ? [buildNamespacedObjectCheck('PersistentVolumeClaim', volumeName, namespace)] : []
}
