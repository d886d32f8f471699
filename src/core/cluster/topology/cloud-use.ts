import type { JsonObject, Path } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { readBackupJobSettings } from './host-manifests.ts'
import { valuePaths } from './paths.ts'
import { listControlPlaneEnvVariables } from './env-variables.ts'
import { findSnapshotSectionPath } from './snapshots.ts'

// Reads from the effective values which services of a cloud the virtual cluster uses: load balancers, node
// ports and cloud identities.

/**
 * The keys under `controlPlane.advanced` for the service accounts of the control plane and of the tenants'
 * pods.
 */
type ServiceAccountKey = 'serviceAccount' | 'workloadServiceAccount'

const servicePath = splitDottedPath('controlPlane.service')
const serviceSpecPath = [...servicePath, 'spec']

/** With this node port, Kubernetes chooses a free one. */
const unsetNodePort = 0

/** The load balancers of tenants usually serve HTTP and HTTPS. */
const nodePortsPerTenantLoadBalancer = 2

/** Matches the access key in an S3 URL, or the signature in an Azure URL. */
const urlCredentialPattern = /[?&](?:access-key-id|sig)=/

export function hasLoadBalancerService(values: JsonObject): boolean {
  return readServiceType(values) === 'LoadBalancer'
}

function readServiceType(values: JsonObject): string {
  return read.string(values, [...serviceSpecPath, 'type'])
}

/**
 * For each port of the control plane's Service, returns the node port that the values set, or 0. Source:
 * chart/templates/service.yaml of loft-sh/vcluster v0.36.1.
 */
export function listFixedNodePortsOrZero(values: JsonObject): readonly number[] {
  const customPorts = read.list(values, [...serviceSpecPath, 'ports'])
  if (customPorts.length > 0)
    return customPorts.map((port) => read.number(port, ['nodePort']) ?? unsetNodePort)

  // This list has one item for each port: the setting that holds its node port.
  const nodePortKeys = ['httpsNodePort']
  // Istio adds a second port, whose node port also comes from `httpsNodePort`.
  if (read.isTrue(values, splitDottedPath('integrations.istio.enabled'))) nodePortKeys.push('httpsNodePort')
  if (hasKubeletPort(values)) nodePortKeys.push('kubeletNodePort')
  return nodePortKeys.map((key) => read.number(values, [...servicePath, key]) ?? unsetNodePort)
}

function hasKubeletPort(values: JsonObject): boolean {
  if (hasLoadBalancerService(values)) return false
  return (
    read.switchAsString(values, splitDottedPath('networking.advanced.proxyKubelets.byHostname')) !== 'false'
  )
}

/** Counts the node ports of the control plane's Service, as a ResourceQuota does. */
export function countControlPlaneNodePorts(values: JsonObject): number {
  const nodePorts = listFixedNodePortsOrZero(values)
  if (readServiceType(values) === 'NodePort') return nodePorts.length
  if (!hasLoadBalancerService(values)) return 0
  const allocatesNodePorts =
    read.switchAsString(values, [...serviceSpecPath, 'allocateLoadBalancerNodePorts']) !== 'false'
  if (allocatesNodePorts) return nodePorts.length
  return nodePorts.filter((port) => port !== unsetNodePort).length
}

/**
 * Returns enough node ports for the control plane, and for the load balancers that a quota leaves to tenants.
 */
export function suggestNodePortQuota(values: JsonObject, allowedLoadBalancers: number): number {
  const controlPlaneLoadBalancers = hasLoadBalancerService(values) ? 1 : 0
  const tenantLoadBalancers = Math.max(0, allowedLoadBalancers - controlPlaneLoadBalancers)
  return countControlPlaneNodePorts(values) + nodePortsPerTenantLoadBalancer * tenantLoadBalancers
}

/**
 * Checks whether the pods of tenants may have a cloud identity. With EKS Pod Identity, the only sign in the
 * values is that service accounts are synced.
 */
export function mayUseCloudIdentity(values: JsonObject): boolean {
  if (read.isTrue(values, splitDottedPath('sync.toHost.serviceAccounts.enabled'))) return true
  return listAnnotationKeys(values, 'workloadServiceAccount').length > 0
}

/** Checks whether a service account of the chart is bound to a Google Cloud service account. */
export function doesAccountHaveGkeIdentity(values: JsonObject, accountKey: ServiceAccountKey): boolean {
  return listAnnotationKeys(values, accountKey).includes('iam.gke.io/gcp-service-account')
}

function listAnnotationKeys(values: JsonObject, accountKey: ServiceAccountKey): readonly string[] {
  return Object.keys(read.object(values, ['controlPlane', 'advanced', accountKey, 'annotations']))
}

/** Checks whether the control plane's service account, which the backup job uses too, names an IAM role. */
export function hasControlPlaneRole(values: JsonObject): boolean {
  return listAnnotationKeys(values, 'serviceAccount').includes('eks.amazonaws.com/role-arn')
}

/**
 * Finds a setting for which the control plane needs AWS credentials that the values do not provide. On EKS,
 * they then come from Pod Identity. Source: vcluster-docs _fragments/snapshots-s3-aws.mdx.
 */
export function findSettingNeedingPodIdentity(values: JsonObject): Path | null {
  if (hasControlPlaneRole(values)) return null
  return (
    findS3BackupWithoutCredentials(values) ??
    findDatabaseLoginWithoutCredentials(values) ??
    findS3SnapshotsWithoutCredentials(values)
  )
}

function findS3BackupWithoutCredentials(values: JsonObject): Path | null {
  const backupJob = readBackupJobSettings(values)
  if (backupJob?.storage !== 's3') return null
  const namesCredentialsSecret = backupJob.secret !== ''
  return namesCredentialsSecret ? null : valuePaths.hostManifestsTemplate
}

function findDatabaseLoginWithoutCredentials(values: JsonObject): Path | null {
  const providerPath = [...valuePaths.externalDatabase, 'identityProvider']
  const usesAwsLogin =
    read.isTrue(values, valuePaths.externalDatabaseEnabled) && read.string(values, providerPath) === 'aws'
  return usesAwsLogin && !hasControlPlaneEnvVariable(values, 'AWS_ACCESS_KEY_ID') ? providerPath : null
}

function findS3SnapshotsWithoutCredentials(values: JsonObject): Path | null {
  const storageTypePath = [...getSnapshotStoragePath(values), 'type']
  const usesS3 = read.string(values, storageTypePath) === 's3'
  return usesS3 && !hasSnapshotCredentials(values, 's3') ? storageTypePath : null
}

/** Checks whether scheduled snapshots have credentials in a Secret, in the URL, or in the environment. */
export function hasSnapshotCredentials(values: JsonObject, storageType: string): boolean {
  const storageSettings = read.object(values, [...getSnapshotStoragePath(values), storageType])
  if (read.string(storageSettings, ['credential', 'secretName']) !== '') return true
  const urls = [read.string(storageSettings, ['url']), read.string(storageSettings, ['blobUrl'])]
  if (urls.some((url) => urlCredentialPattern.test(url))) return true
  return hasControlPlaneEnvVariable(values, storageType === 's3' ? 'AWS_ACCESS_KEY_ID' : 'AZURE_STORAGE_KEY')
}

function getSnapshotStoragePath(values: JsonObject): Path {
  const sectionPath = findSnapshotSectionPath(values) ?? []
  return [...sectionPath, 'storage']
}

function hasControlPlaneEnvVariable(values: JsonObject, variableName: string): boolean {
  return listControlPlaneEnvVariables(values).some(({ name }) => name === variableName)
}

/**
 * Returns the name of the control plane's service account. Source: chart/templates/statefulset.yaml of
 * loft-sh/vcluster v0.36.1.
 */
export function getControlPlaneAccountName(values: JsonObject, releaseName: string): string {
  const customName = read.scalarAsString(values, splitDottedPath('controlPlane.advanced.serviceAccount.name'))
  return customName || `vc-${releaseName}`
}

/** No valid name is longer, and a draft limits the length of an ID. */
const maxAccountLength = 253

/** For a check whose confirmation holds only for one service account. */
export const addAccountToCheckId = (id: string, account: string): string =>
  `${id}/${account.slice(0, maxAccountLength)}`
