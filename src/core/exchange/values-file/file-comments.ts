import { unreachableCidr } from '../../chart/facts/cloud-networks.ts'
import { affinityListKeys } from '../../cluster/topology/anti-affinity.ts'
import { paths } from '../../cluster/topology/paths.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../text/values/tree.ts'

/**
 * A comment that a starting point (a ready-made configuration) writes into the values file, above the key
 * that it explains. If the user changes the values so that it is no longer true, it is updated or removed. It
 * is in English, like the keys.
 */
export interface FileComment {
  /** The path of the key above which the comment stands. */
  readonly above: Path
  /** Returns its text for these effective values; null if it is not true for them. */
  readonly getText: (values: JsonObject) => string | null
}

/** Creates a comment with a fixed text, which applies as long as the condition is true. */
const createComment = (
  above: string,
  text: string,
  isTrue: (values: JsonObject) => boolean,
): FileComment => ({
  above: splitDottedPath(above),
  getText: (values) => (isTrue(values) ? text : null),
})

const controlPlane = 'controlPlane.statefulSet'
const security = `${controlPlane}.security`
const etcd = 'controlPlane.backingStore.etcd'
const registry = splitDottedPath('controlPlane.advanced.defaultImageRegistry')

const isSet =
  (dottedPath: string) =>
  (values: JsonObject): boolean =>
    getAtPath(values, splitDottedPath(dottedPath)) !== undefined

const isEnabled =
  (path: Path) =>
  (values: JsonObject): boolean =>
    read.isTrue(values, path)

const mountsSecret =
  (secret: string) =>
  (values: JsonObject): boolean =>
    read
      .objectList(values, paths.addVolumes)
      .some((volume) => read.string(volume, ['secret', 'secretName']).endsWith(secret))

/** Returns a condition that checks whether the setting at `path` contains a text. */
const contains =
  (path: Path, text: string) =>
  (values: JsonObject): boolean =>
    JSON.stringify(getAtPath(values, path) ?? '').includes(text)

/**
 * Checks whether a component has several replicas, and a strict rule that keeps them apart if there are
 * enough nodes.
 * @param replicas the path of the component's number of replicas
 * @param scheduling the path of its scheduling settings
 */
export function hasStrictlySpreadReplicas(values: JsonObject, replicas: Path, scheduling: Path): boolean {
  const terms = read.list(values, [...scheduling, 'affinity', 'podAntiAffinity', affinityListKeys.required])
  const isSpread = read
    .objectList(values, [...scheduling, 'topologySpreadConstraints'])
    .some(({ whenUnsatisfiable, maxSkew }) => whenUnsatisfiable === 'DoNotSchedule' && maxSkew === 1)
  return (read.number(values, replicas) ?? 1) > 1 && (terms.length > 0 || isSpread)
}

function createOnePerNodeComment(workload: string): FileComment {
  const terms = `${workload}.scheduling.affinity.podAntiAffinity.${affinityListKeys.required}`
  return createComment(
    terms,
    'At most one of these pods per node',
    (values) => read.list(values, splitDottedPath(terms)).length > 0,
  )
}

/** Every comment that a preset or one of its options writes, by what it explains. */
export const fileComments = {
  onePerNode: createOnePerNodeComment(controlPlane),
  oneMemberPerNode: createOnePerNodeComment(`${etcd}.deploy.statefulSet`),
  dnsReplicas: createComment(
    'controlPlane.coredns.deployment.replicas',
    'DNS keeps working when a node fails',
    (values) => hasStrictlySpreadReplicas(values, paths.corednsReplicas, [...paths.coredns, 'deployment']),
  ),
  drain: createComment(
    'controlPlane.advanced.podDisruptionBudget',
    'A drain evicts one control-plane pod at a time',
    (values) =>
      read.isTrue(values, [...paths.podDisruptionBudget, 'enabled']) &&
      read.scalarAsString(values, [...paths.podDisruptionBudget, 'maxUnavailable']) === '1',
  ),
  budgets: createComment(
    'experimental.deploy.host.manifestsTemplate',
    'Disruption budgets that the chart has no setting for',
    (values) =>
      contains(paths.hostManifestsTemplate, 'PodDisruptionBudget')(values) &&
      !['CronJob', 'PrometheusRule'].some((kind) => contains(paths.hostManifestsTemplate, kind)(values)),
  ),
  etcd: createComment(
    `${etcd}.deploy`,
    'etcd stores the state; more than half of its members must run',
    isEnabled(paths.deployedEtcdEnabled),
  ),
  embeddedEtcd: createComment(
    `${etcd}.embedded`,
    'etcd runs in the control-plane pods; this needs vCluster Platform',
    isEnabled(paths.embeddedEtcdEnabled),
  ),
  /** The members must not start together: see `findNewEtcdMembers` in core/exchange/installers/shared. */
  members: {
    above: paths.controlPlaneReplicas,
    getText: (values) => {
      const replicas = read.number(values, paths.controlPlaneReplicas) ?? 1
      if (!read.isTrue(values, paths.embeddedEtcdEnabled) || replicas < 2) return null
      return `Each pod is an etcd member: install with 1 replica first, then with ${replicas}`
    },
  },
  eksClass: createComment(
    `${controlPlane}.persistence.volumeClaim.storageClass`,
    'New EKS clusters have no default storage class',
    isSet(`${controlPlane}.persistence.volumeClaim.storageClass`),
  ),
  noVolume: createComment(
    `${controlPlane}.persistence.volumeClaim`,
    'No volume: all data is lost with the pod',
    (values) => getAtPath(values, paths.volumeClaimEnabled) === false,
  ),
  garbage: createComment(
    `${controlPlane}.env`,
    'Fewer garbage collections, at the cost of memory',
    contains(splitDottedPath(`${controlPlane}.env`), 'GOGC'),
  ),
  requests: createComment(
    'controlPlane.distro.k8s.apiServer.extraArgs',
    'Allows more concurrent requests than the default',
    contains(splitDottedPath('controlPlane.distro.k8s.apiServer.extraArgs'), 'requests-inflight'),
  ),
  privateNodes: createComment(
    'privateNodes',
    'Nodes join the virtual cluster; nothing is synced with the host cluster',
    isEnabled(splitDottedPath('privateNodes.enabled')),
  ),
  nodeAccess: createComment(
    'controlPlane.service.spec.type',
    'Nodes reach the API here; restrict access for everyone else',
    (values) =>
      read.isTrue(values, splitDottedPath('privateNodes.enabled')) &&
      isSet('controlPlane.service.spec.type')(values),
  ),
  serviceRange: createComment(
    'networking.serviceCIDR',
    'Must not overlap with the pod and node networks',
    (values) => read.string(values, splitDottedPath('networking.serviceCIDR')) !== '',
  ),
  ownDatabase: createComment(
    'controlPlane.backingStore.database.external',
    'Every virtual cluster needs its own database',
    isEnabled(paths.externalDatabaseEnabled),
  ),
  databaseSecret: createComment(
    `${controlPlane}.persistence.addVolumes`,
    'Create this Secret first; it contains the database CA',
    mountsSecret('-db-tls'),
  ),
  ownEtcd: createComment(
    'controlPlane.backingStore.etcd.external',
    'Every virtual cluster needs its own etcd',
    isEnabled(paths.externalEtcdEnabled),
  ),
  etcdSecret: createComment(
    `${controlPlane}.persistence.addVolumes`,
    'Create this Secret first; it contains the client certificate',
    mountsSecret('-etcd-client'),
  ),
  ownVolume: createComment(
    `${controlPlane}.persistence.dataVolume`,
    'Scale to zero before each upgrade',
    (values) => read.list(values, paths.dataVolume).length > 0,
  ),
  dockerVolume: createComment(
    'experimental.docker.volumes',
    'Keeps local volumes across upgrades',
    contains(splitDottedPath('experimental.docker.volumes'), 'local-path-provisioner'),
  ),
  pullSecret: createComment(
    'controlPlane.advanced.serviceAccount.imagePullSecrets',
    'Secret with the registry credentials',
    isSet('controlPlane.advanced.serviceAccount.imagePullSecrets.0'),
  ),
  nonRoot: createComment(
    `${security}.podSecurityContext`,
    'Runs without root privileges; fsGroup makes the volume writable',
    isEnabled(splitDottedPath(`${security}.podSecurityContext.runAsNonRoot`)),
  ),
  nonRootTenants: createComment(
    'policies.podSecurityStandard',
    'Tenant pods must not run as root either',
    (values) => read.string(values, splitDottedPath('policies.podSecurityStandard')) === 'restricted',
  ),
  quota: createComment(
    'policies.resourceQuota',
    'Limits what tenants and the control plane can use on the host',
    isEnabled(splitDottedPath('policies.resourceQuota.enabled')),
  ),
  network: createComment(
    'policies.networkPolicy',
    'Tenant pods can reach the internet, but no private addresses',
    (values) =>
      isEnabled(splitDottedPath('policies.networkPolicy.enabled'))(values) &&
      getAtPath(values, splitDottedPath('policies.networkPolicy.workload.publicEgress.enabled')) !== false &&
      getAtPath(values, splitDottedPath('policies.networkPolicy.outgoingConnections.ipBlock.cidr')) !==
        unreachableCidr,
  ),
  openshiftUser: createComment(
    `${security}.containerSecurityContext.runAsUser`,
    'OpenShift assigns the user ID',
    // The comment is true while `runAsUser` is null or unset.
    (values) =>
      (getAtPath(values, splitDottedPath(`${security}.containerSecurityContext.runAsUser`)) ?? null) === null,
  ),
  openshiftEndpoints: createComment(
    'rbac.role.extraRules',
    'OpenShift requires a separate permission for endpoints',
    contains(splitDottedPath('rbac.role.extraRules'), 'endpoints/restricted'),
  ),
} as const satisfies Readonly<Record<string, FileComment>>

/** Comments that only earlier versions wrote. They asked to replace examples. */
const formerComments: readonly FileComment[] = [
  createComment(
    'controlPlane.backingStore.database.external.dataSource',
    'Enter your server and password; every virtual cluster needs its own database',
    contains(paths.externalDataSource, 'CHANGE_ME'),
  ),
  createComment(
    'controlPlane.backingStore.etcd.external.endpoint',
    'Enter your endpoint; every virtual cluster needs its own etcd',
    contains([...paths.externalEtcd, 'endpoint'], 'etcd-client.etcd.svc'),
  ),
  createComment(
    `${controlPlane}.persistence.dataVolume`,
    'Enter your claim name; scale to zero before each upgrade',
    contains(paths.dataVolume, 'my-existing-pvc'),
  ),
  createComment(
    'controlPlane.advanced.defaultImageRegistry',
    'Your registry; it must mirror all images under their usual paths',
    (values) => read.string(values, registry) !== '',
  ),
]

/** Files of earlier versions have these comments above a section that contains their key. */
const formerPositions: readonly (readonly [FileComment, above: string])[] = [
  [fileComments.onePerNode, controlPlane],
  [fileComments.members, controlPlane],
  [fileComments.etcd, 'controlPlane.backingStore'],
  [fileComments.embeddedEtcd, 'controlPlane.backingStore'],
  [fileComments.requests, 'controlPlane.distro.k8s.apiServer'],
  [fileComments.nodeAccess, 'controlPlane.service'],
  [fileComments.databaseSecret, `${controlPlane}.persistence`],
  [fileComments.etcdSecret, `${controlPlane}.persistence`],
  [fileComments.pullSecret, 'controlPlane.advanced.serviceAccount'],
  [fileComments.nonRoot, security],
  [fileComments.openshiftUser, security],
]

/** All comments that any version of the wizard has written above a key. */
export const writtenComments: readonly FileComment[] = [
  ...Object.values(fileComments),
  ...formerComments,
  ...formerPositions.map(([{ getText }, above]): FileComment => ({ above: splitDottedPath(above), getText })),
]
