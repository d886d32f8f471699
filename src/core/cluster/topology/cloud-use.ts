import type { JsonObject, Path } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { findBackupJob } from './host-manifests.ts'
import { paths } from './paths.ts'
import { listControlPlaneVariables } from './proxy.ts'
import { findSnapshotSection } from './snapshots.ts'

// Reads from the effective values which services of a cloud the virtual cluster uses: load balancers, node
// ports and cloud identities.

const servicePath = splitDottedPath('controlPlane.service')
const serviceSpecPath = [...servicePath, 'spec']

export const hasLoadBalancer = (values: JsonObject): boolean =>
  read.string(values, [...serviceSpecPath, 'type']) === 'LoadBalancer'

/**
 * For each port of the control plane's Service, its node port or 0. Source: chart/templates/service.yaml of
 * loft-sh/vcluster v0.36.1.
 */
export function listApiNodePorts(values: JsonObject): readonly number[] {
  const customPorts = read.list(values, [...serviceSpecPath, 'ports'])
  if (customPorts.length > 0) return customPorts.map((port) => read.number(port, ['nodePort']) ?? 0)
  const hasKubelet =
    !hasLoadBalancer(values) &&
    read.switchAsString(values, splitDottedPath('networking.advanced.proxyKubelets.byHostname')) !== 'false'
  // The Service has an HTTPS port, another port with the same node port setting if Istio is on, and perhaps
  // one for kubelets.
  return [
    'httpsNodePort',
    ...(read.isTrue(values, splitDottedPath('integrations.istio.enabled')) ? ['httpsNodePort'] : []),
    ...(hasKubelet ? ['kubeletNodePort'] : []),
  ].map((key) => read.number(values, [...servicePath, key]) ?? 0)
}

/** How many node ports a quota counts for the control plane's Service. */
export function countApiNodePorts(values: JsonObject): number {
  const ports = listApiNodePorts(values)
  if (!hasLoadBalancer(values))
    return read.string(values, [...serviceSpecPath, 'type']) === 'NodePort' ? ports.length : 0
  const isAllocated =
    read.switchAsString(values, [...serviceSpecPath, 'allocateLoadBalancerNodePorts']) !== 'false'
  return ports.filter((port) => isAllocated || port !== 0).length
}

/**
 * Counts the node ports for a quota that allows this many load balancers: those of the API, and two for each
 * load balancer that is left for tenants, who usually serve HTTP and HTTPS.
 */
export const countNeededNodePorts = (values: JsonObject, loadBalancers: number): number =>
  countApiNodePorts(values) + 2 * Math.max(0, loadBalancers - Number(hasLoadBalancer(values)))

const listAccountAnnotations = (values: JsonObject, account: string): readonly string[] =>
  Object.keys(read.object(values, ['controlPlane', 'advanced', account, 'annotations']))

/**
 * Whether the pods of tenants may have a cloud identity. With EKS Pod Identity, the only sign in the values
 * is that service accounts are synced.
 */
export const mayUseCloudIdentity = (values: JsonObject): boolean =>
  read.isTrue(values, splitDottedPath('sync.toHost.serviceAccounts.enabled')) ||
  listAccountAnnotations(values, 'workloadServiceAccount').length > 0

/** Whether a service account of the chart is bound to one of Google Cloud. */
export const hasGkeIdentity = (
  values: JsonObject,
  account: 'serviceAccount' | 'workloadServiceAccount',
): boolean => listAccountAnnotations(values, account).includes('iam.gke.io/gcp-service-account')

/**
 * The setting for which the control plane needs credentials of AWS that the values do not provide; null if
 * there is none. On EKS they then come from Pod Identity. Source: vcluster-docs
 * _fragments/snapshots-s3-aws.mdx.
 */
export function findSettingNeedingPodIdentity(values: JsonObject): Path | null {
  if (listAccountAnnotations(values, 'serviceAccount').includes('eks.amazonaws.com/role-arn')) return null
  const job = findBackupJob(values)
  if (job?.storage === 's3' && job.secret === '') return paths.hostManifestsTemplate
  const provider = [...paths.externalDatabase, 'identityProvider']
  const usesAwsLogin =
    read.isTrue(values, paths.externalDatabaseEnabled) && read.string(values, provider) === 'aws'
  if (usesAwsLogin && !hasVariable(values, 'AWS_ACCESS_KEY_ID')) return provider
  const type = [...(findSnapshotSection(values) ?? []), 'storage', 'type']
  return read.string(values, type) === 's3' && !hasSnapshotKey(values, 's3') ? type : null
}

/**
 * Whether scheduled snapshots have a key for this type of storage: in a Secret, in the address, or in a
 * variable of the control plane.
 */
export function hasSnapshotKey(values: JsonObject, type: string): boolean {
  const storage = read.object(values, [...(findSnapshotSection(values) ?? []), 'storage', type])
  return (
    read.string(storage, ['credential', 'secretName']) !== '' ||
    ['url', 'blobUrl'].some((key) => /[?&](?:access-key-id|sig)=/.test(read.string(storage, [key]))) ||
    hasVariable(values, type === 's3' ? 'AWS_ACCESS_KEY_ID' : 'AZURE_STORAGE_KEY')
  )
}

const hasVariable = (values: JsonObject, variableName: string): boolean =>
  listControlPlaneVariables(values).some(({ name }) => name === variableName)

/**
 * The service account of the control plane. Source: chart/templates/statefulset.yaml of loft-sh/vcluster
 * v0.36.1.
 */
export const getControlPlaneAccountName = (values: JsonObject, release: string): string =>
  read.scalarAsString(values, splitDottedPath('controlPlane.advanced.serviceAccount.name')) || `vc-${release}`
