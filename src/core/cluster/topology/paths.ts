import type { JsonObject } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'

const statefulSet = 'controlPlane.statefulSet'
const backingStore = 'controlPlane.backingStore'
const etcdStatefulSet = `${backingStore}.etcd.deploy.statefulSet`

/**
 * The paths of frequently used settings in vCluster's Helm values, as lists of keys: `valuePaths.coredns`
 * is `['controlPlane', 'coredns']`.
 */
export const valuePaths = {
  controlPlaneStatefulSet: splitDottedPath(statefulSet),
  controlPlanePriorityClass: splitDottedPath('controlPlane.statefulSet.scheduling.priorityClassName'),
  controlPlanePodManagement: splitDottedPath(`${statefulSet}.scheduling.podManagementPolicy`),
  controlPlaneReplicas: splitDottedPath(`${statefulSet}.highAvailability.replicas`),
  leaseDuration: splitDottedPath(`${statefulSet}.highAvailability.leaseDuration`),
  renewDeadline: splitDottedPath(`${statefulSet}.highAvailability.renewDeadline`),
  retryPeriod: splitDottedPath(`${statefulSet}.highAvailability.retryPeriod`),
  volumeClaim: splitDottedPath(`${statefulSet}.persistence.volumeClaim`),
  volumeClaimEnabled: splitDottedPath(`${statefulSet}.persistence.volumeClaim.enabled`),
  volumeClaimTemplates: splitDottedPath(`${statefulSet}.persistence.volumeClaimTemplates`),
  dataVolume: splitDottedPath(`${statefulSet}.persistence.dataVolume`),
  addVolumes: splitDottedPath(`${statefulSet}.persistence.addVolumes`),
  addVolumeMounts: splitDottedPath(`${statefulSet}.persistence.addVolumeMounts`),
  backingStore: splitDottedPath(backingStore),
  embeddedDatabase: splitDottedPath(`${backingStore}.database.embedded`),
  externalDatabase: splitDottedPath(`${backingStore}.database.external`),
  externalDatabaseEnabled: splitDottedPath(`${backingStore}.database.external.enabled`),
  externalDataSource: splitDottedPath(`${backingStore}.database.external.dataSource`),
  embeddedEtcd: splitDottedPath(`${backingStore}.etcd.embedded`),
  embeddedEtcdEnabled: splitDottedPath(`${backingStore}.etcd.embedded.enabled`),
  migrateFromDeployedEtcd: splitDottedPath(`${backingStore}.etcd.embedded.migrateFromDeployedEtcd`),
  externalEtcd: splitDottedPath(`${backingStore}.etcd.external`),
  externalEtcdEnabled: splitDottedPath(`${backingStore}.etcd.external.enabled`),
  deployedEtcdEnabled: splitDottedPath(`${backingStore}.etcd.deploy.enabled`),
  etcdStatefulSet: splitDottedPath(etcdStatefulSet),
  etcdReplicas: splitDottedPath(`${etcdStatefulSet}.highAvailability.replicas`),
  etcdVolumeClaim: splitDottedPath(`${etcdStatefulSet}.persistence.volumeClaim`),
  etcdVolumeClaimEnabled: splitDottedPath(`${etcdStatefulSet}.persistence.volumeClaim.enabled`),
  etcdVolumeClaimTemplates: splitDottedPath(`${etcdStatefulSet}.persistence.volumeClaimTemplates`),
  coredns: splitDottedPath('controlPlane.coredns'),
  corednsReplicas: splitDottedPath('controlPlane.coredns.deployment.replicas'),
  k8sDistro: splitDottedPath('controlPlane.distro.k8s'),
  podDisruptionBudget: splitDottedPath('controlPlane.advanced.podDisruptionBudget'),
  podSecurityStandard: splitDottedPath('policies.podSecurityStandard'),
  hostManifests: splitDottedPath('experimental.deploy.host.manifests'),
  hostManifestsTemplate: splitDottedPath('experimental.deploy.host.manifestsTemplate'),
}

/** The chart's templates do not use this, because they follow Go's truthiness. */
export const hasPrivateNodes = (values: JsonObject): boolean =>
  read.isTrue(values, ['privateNodes', 'enabled'])
