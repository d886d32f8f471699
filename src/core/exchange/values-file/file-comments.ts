import { allowNothingCidr } from '../../chart/facts/cloud-networks.ts'
import {
  controllerManagerArgsPath,
  isKeepaliveSysctl,
  longLeaseFlags,
  sysctlsPath,
} from '../../chart/facts/dead-member-settings.ts'
import { affinityListKeys } from '../../cluster/topology/scheduling/anti-affinity.ts'
import { valuePaths } from '../../cluster/topology/paths.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../text/values/tree.ts'

// Defines the comments that a starting point (a ready-made configuration) writes into the values file, each
// with the condition under which it is true.

/**
 * A comment above the key that it explains. If the user changes the values so that it is no longer true, it
 * is updated or removed. It is in English, like the keys.
 */
export interface FileComment {
  /** The path of the key above which the comment stands. */
  readonly keyPath: Path
  /** Returns its text for these effective values; null if it is not true for them. */
  readonly getText: (values: JsonObject) => string | null
}

const statefulSetPath = 'controlPlane.statefulSet'
const securityPath = `${statefulSetPath}.security`
const persistencePath = `${statefulSetPath}.persistence`
const etcdPath = 'controlPlane.backingStore.etcd'

/** Every comment that a starting point or one of its options writes, by what it explains. */
export const fileComments = {
  onePerNode: createOnePerNodeComment(statefulSetPath),
  oneMemberPerNode: createOnePerNodeComment(`${etcdPath}.deploy.statefulSet`),
  dnsReplicas: createComment(
    'controlPlane.coredns.deployment.replicas',
    'DNS keeps working when a node fails',
    hasRedundantDnsPods,
  ),
  controlPlaneDisruptionBudget: createComment(
    'controlPlane.advanced.podDisruptionBudget',
    'A drain evicts one control-plane pod at a time',
    (values) =>
      read.isTrue(values, [...valuePaths.podDisruptionBudget, 'enabled']) &&
      read.scalarAsString(values, [...valuePaths.podDisruptionBudget, 'maxUnavailable']) === '1',
  ),
  extraDisruptionBudgets: createComment(
    'experimental.deploy.host.manifestsTemplate',
    'Disruption budgets that the chart has no setting for',
    areHostManifestsForBudgets,
  ),
  deployedEtcd: createComment(
    `${etcdPath}.deploy`,
    'etcd stores the state; more than half of its members must run',
    (values) => read.isTrue(values, valuePaths.deployedEtcdEnabled),
  ),
  longLease: createComment(
    controllerManagerArgsPath.join('.'),
    'The controllers keep running while an etcd member dies',
    (values, keyPath) => longLeaseFlags.every((flag) => read.list(values, keyPath).includes(flag)),
  ),
  keepalive: createComment(
    sysctlsPath.join('.'),
    'Notices a dead etcd member quickly; the host must allow these',
    (values, keyPath) => read.list(values, keyPath).some(isKeepaliveSysctl),
  ),
  embeddedEtcd: createComment(
    `${etcdPath}.embedded`,
    'etcd runs in the control-plane pods; this needs vCluster Platform',
    (values) => read.isTrue(values, valuePaths.embeddedEtcdEnabled),
  ),
  /** The members of a new embedded etcd must not start together, so the installation has two stages. */
  embeddedEtcdMembers: {
    keyPath: valuePaths.controlPlaneReplicas,
    getText: (values) => {
      const replicaCount = read.number(values, valuePaths.controlPlaneReplicas) ?? 1
      if (!read.isTrue(values, valuePaths.embeddedEtcdEnabled) || replicaCount < 2) return null
      return `Each pod is an etcd member: install with 1 replica first, then with ${replicaCount}`
    },
  },
  eksStorageClass: createComment(
    `${persistencePath}.volumeClaim.storageClass`,
    'New EKS clusters have no default storage class',
    isSet,
  ),
  noVolume: createComment(
    `${persistencePath}.volumeClaim`,
    'No volume: all data is lost with the pod',
    hasNoVolume,
  ),
  garbageCollection: createComment(
    `${statefulSetPath}.env`,
    'Fewer garbage collections, at the cost of memory',
    (values, keyPath) => containsText(values, keyPath, 'GOGC'),
  ),
  apiRequestLimit: createComment(
    'controlPlane.distro.k8s.apiServer.extraArgs',
    'Allows more concurrent requests than the default',
    (values, keyPath) => containsText(values, keyPath, 'requests-inflight'),
  ),
  privateNodes: createComment(
    'privateNodes',
    'Nodes join the virtual cluster; nothing is synced with the host cluster',
    isSectionEnabled,
  ),
  nodeAccess: createComment(
    'controlPlane.service.spec.type',
    'Nodes reach the API here; restrict access for everyone else',
    (values, keyPath) => isSectionEnabled(values, ['privateNodes']) && isSet(values, keyPath),
  ),
  serviceRange: createComment(
    'networking.serviceCIDR',
    'Must not overlap with the pod and node networks',
    isNonEmptyString,
  ),
  externalDatabase: createComment(
    'controlPlane.backingStore.database.external',
    'Every virtual cluster needs its own database',
    (values) => read.isTrue(values, valuePaths.externalDatabaseEnabled),
  ),
  databaseSecret: createComment(
    `${persistencePath}.addVolumes`,
    'Create this Secret first; it contains the database CA',
    (values) => mountsSecretWithSuffix(values, '-db-tls'),
  ),
  externalEtcd: createComment(
    'controlPlane.backingStore.etcd.external',
    'Every virtual cluster needs its own etcd',
    (values) => read.isTrue(values, valuePaths.externalEtcdEnabled),
  ),
  etcdSecret: createComment(
    `${persistencePath}.addVolumes`,
    'Create this Secret first; it contains the client certificate',
    (values) => mountsSecretWithSuffix(values, '-etcd-client'),
  ),
  existingVolume: createComment(
    `${persistencePath}.dataVolume`,
    'Scale to zero before each upgrade',
    hasExistingVolume,
  ),
  dockerVolume: createComment(
    'experimental.docker.volumes',
    'Keeps local volumes across upgrades',
    hasDockerVolumeForLocalData,
  ),
  pullSecret: createComment(
    'controlPlane.advanced.serviceAccount.imagePullSecrets',
    'Secret with the registry credentials',
    (values) => isSet(values, splitDottedPath('controlPlane.advanced.serviceAccount.imagePullSecrets.0')),
  ),
  nonRoot: createComment(
    `${securityPath}.podSecurityContext`,
    'Runs without root privileges; fsGroup makes the volume writable',
    (values, keyPath) => read.isTrue(values, [...keyPath, 'runAsNonRoot']),
  ),
  nonRootTenants: createComment(
    'policies.podSecurityStandard',
    'Tenant pods must not run as root either',
    (values, keyPath) => read.string(values, keyPath) === 'restricted',
  ),
  quota: createComment(
    'policies.resourceQuota',
    'Limits what tenants and the control plane can use on the host',
    isSectionEnabled,
  ),
  networkPolicy: createComment(
    'policies.networkPolicy',
    'Tenant pods can reach the internet, but no private addresses',
    (values, keyPath) => isSectionEnabled(values, keyPath) && !blocksInternetAccess(values),
  ),
  openshiftUser: createComment(
    `${securityPath}.containerSecurityContext.runAsUser`,
    'OpenShift assigns the user ID',
    isNullOrUnset,
  ),
  openshiftEndpoints: createComment(
    'rbac.role.extraRules',
    'OpenShift requires a separate permission for endpoints',
    (values, keyPath) => containsText(values, keyPath, 'endpoints/restricted'),
  ),
} as const satisfies Readonly<Record<string, FileComment>>

/**
 * Earlier versions of the wizard wrote example values, with these comments that ask the user to replace them.
 */
const formerComments: readonly FileComment[] = [
  createComment(
    'controlPlane.backingStore.database.external.dataSource',
    'Enter your server and password; every virtual cluster needs its own database',
    (values) => containsText(values, valuePaths.externalDataSource, 'CHANGE_ME'),
  ),
  createComment(
    'controlPlane.backingStore.etcd.external.endpoint',
    'Enter your endpoint; every virtual cluster needs its own etcd',
    (values) => containsText(values, [...valuePaths.externalEtcd, 'endpoint'], 'etcd-client.etcd.svc'),
  ),
  createComment(
    `${persistencePath}.dataVolume`,
    'Enter your claim name; scale to zero before each upgrade',
    (values) => containsText(values, valuePaths.dataVolume, 'my-existing-pvc'),
  ),
  createComment(
    'controlPlane.advanced.defaultImageRegistry',
    'Your registry; it must mirror all images under their usual paths',
    isNonEmptyString,
  ),
]

/** Earlier versions of the wizard put these comments higher up, above a parent of their key. */
const commentsAtFormerPositions: readonly FileComment[] = [
  copyCommentToPath(fileComments.onePerNode, statefulSetPath),
  copyCommentToPath(fileComments.embeddedEtcdMembers, statefulSetPath),
  copyCommentToPath(fileComments.deployedEtcd, 'controlPlane.backingStore'),
  copyCommentToPath(fileComments.embeddedEtcd, 'controlPlane.backingStore'),
  copyCommentToPath(fileComments.apiRequestLimit, 'controlPlane.distro.k8s.apiServer'),
  copyCommentToPath(fileComments.nodeAccess, 'controlPlane.service'),
  copyCommentToPath(fileComments.databaseSecret, persistencePath),
  copyCommentToPath(fileComments.etcdSecret, persistencePath),
  copyCommentToPath(fileComments.pullSecret, 'controlPlane.advanced.serviceAccount'),
  copyCommentToPath(fileComments.nonRoot, securityPath),
  copyCommentToPath(fileComments.openshiftUser, securityPath),
]

/**
 * All comments that any version of the wizard has written above a key. Users' files may still have the former
 * comments, so those must be recognised too.
 */
export const allKnownFileComments: readonly FileComment[] = [
  ...Object.values(fileComments),
  ...formerComments,
  ...commentsAtFormerPositions,
]

/** Creates a comment with a fixed text, which stays as long as `isAccurate` holds for the values. */
function createComment(
  dottedPath: string,
  text: string,
  isAccurate: (values: JsonObject, keyPath: Path) => boolean,
): FileComment {
  const keyPath = splitDottedPath(dottedPath)
  return { keyPath, getText: (values) => (isAccurate(values, keyPath) ? text : null) }
}

function createOnePerNodeComment(workloadPath: string): FileComment {
  const requiredTermsKey = affinityListKeys.required
  return createComment(
    `${workloadPath}.scheduling.affinity.podAntiAffinity.${requiredTermsKey}`,
    'At most one of these pods per node',
    (values, keyPath) => read.list(values, keyPath).length > 0,
  )
}

/** Returns a comment that stands above another key. Its condition still checks the original key. */
function copyCommentToPath({ getText }: FileComment, dottedPath: string): FileComment {
  return { keyPath: splitDottedPath(dottedPath), getText }
}

/**
 * Checks whether a component has several replicas that must run on different nodes. A required anti-affinity
 * counts, and so does a strict spread constraint, which separates the replicas if there are enough nodes.
 */
export function hasReplicasOnSeparateNodes(
  values: JsonObject,
  { replicasPath, schedulingPath }: { readonly replicasPath: Path; readonly schedulingPath: Path },
  isSpreadWideEnough: (constraint: JsonObject) => boolean = () => true,
): boolean {
  const replicaCount = read.number(values, replicasPath) ?? 1
  const antiAffinityPath = [...schedulingPath, 'affinity', 'podAntiAffinity', affinityListKeys.required]
  const hasRequiredAntiAffinity = read.list(values, antiAffinityPath).length > 0
  const hasRequiredSpread = read
    .objectList(values, [...schedulingPath, 'topologySpreadConstraints'])
    .filter(({ whenUnsatisfiable, maxSkew }) => whenUnsatisfiable === 'DoNotSchedule' && maxSkew === 1)
    .some(isSpreadWideEnough)
  return replicaCount > 1 && (hasRequiredAntiAffinity || hasRequiredSpread)
}

export function hasRedundantDnsPods(values: JsonObject): boolean {
  return hasReplicasOnSeparateNodes(values, {
    replicasPath: valuePaths.corednsReplicas,
    schedulingPath: [...valuePaths.coredns, 'deployment'],
  })
}

export function hasNoVolume(values: JsonObject): boolean {
  return getAtPath(values, valuePaths.volumeClaimEnabled) === false
}

export function hasExistingVolume(values: JsonObject): boolean {
  return read.list(values, valuePaths.dataVolume).length > 0
}

export function hasDockerVolumeForLocalData(values: JsonObject): boolean {
  return containsText(values, splitDottedPath('experimental.docker.volumes'), 'local-path-provisioner')
}

/** Checks whether the host manifests have disruption budgets, and no backup job or alerts beside them. */
function areHostManifestsForBudgets(values: JsonObject): boolean {
  const hasKind = (kind: string): boolean => containsText(values, valuePaths.hostManifestsTemplate, kind)
  return hasKind('PodDisruptionBudget') && !hasKind('CronJob') && !hasKind('PrometheusRule')
}

/** Checks whether public egress is turned off, or limited to a range that matches no real destination. */
function blocksInternetAccess(values: JsonObject): boolean {
  const egressSwitch = getAtPath(
    values,
    splitDottedPath('policies.networkPolicy.workload.publicEgress.enabled'),
  )
  const allowedCidr = getAtPath(
    values,
    splitDottedPath('policies.networkPolicy.outgoingConnections.ipBlock.cidr'),
  )
  return egressSwitch === false || allowedCidr === allowNothingCidr
}

function mountsSecretWithSuffix(values: JsonObject, nameSuffix: string): boolean {
  const volumes = read.objectList(values, valuePaths.addVolumes)
  return volumes.some((volume) => read.string(volume, ['secret', 'secretName']).endsWith(nameSuffix))
}

/** Checks whether a text occurs anywhere in the setting at `path`, which may be a list or a map. */
function containsText(values: JsonObject, path: Path, text: string): boolean {
  return JSON.stringify(getAtPath(values, path) ?? '').includes(text)
}

function isSectionEnabled(values: JsonObject, sectionPath: Path): boolean {
  return read.isTrue(values, [...sectionPath, 'enabled'])
}

function isSet(values: JsonObject, path: Path): boolean {
  return getAtPath(values, path) !== undefined
}

function isNullOrUnset(values: JsonObject, path: Path): boolean {
  const value = getAtPath(values, path)
  return value === null || value === undefined
}

function isNonEmptyString(values: JsonObject, path: Path): boolean {
  return read.string(values, path) !== ''
}
