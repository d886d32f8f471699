import { t } from '../../../i18n/index.ts'
import { type LegacyRow, type NewKey, legacyConversions } from './row.ts'

// Converts the values of the charts before 0.20 for etcd, the API server, the controller manager and the
// scheduler.
//
// Each row moves the value of an old key (`from`) to the first key in `to` that the new chart has. `convert`
// changes the value on the way, and `hint` is shown to the user. `dropReason` says why the value is dropped
// if there is no `to`, or if the new chart cannot take the value. A value that equals `oldDefault` is dropped
// silently. An old key has several rows if it sets several new keys, or differs between `distros`.
//
// Source: config/legacyconfig in loft-sh/vcluster, v0.20 to v0.31.

const { deletePolicyIfTrue, extractKubernetesVersion, falseIfTrue, keepIfPositive, keepIfTrue, splitImage } =
  legacyConversions

const deployedEtcdPath = 'controlPlane.backingStore.etcd.deploy'
const etcdStatefulSetPath = `${deployedEtcdPath}.statefulSet`
const etcdVolumeClaimPath = `${etcdStatefulSetPath}.persistence.volumeClaim`
/** The distributions that ran etcd and each Kubernetes component in pods of their own. */
const k8sDistros = ['k8s', 'eks'] as const

/** For each setting of a component's former pods, its replacement below `controlPlane.statefulSet`. */
const podSettingReplacements: Readonly<Record<string, string>> = {
  replicas: 'highAvailability.replicas',
  tolerations: 'scheduling.tolerations',
  nodeSelector: 'scheduling.nodeSelector',
  affinity: 'scheduling.affinity',
  topologySpreadConstraints: 'scheduling.topologySpreadConstraints',
  priorityClassName: 'scheduling.priorityClassName',
  labels: 'labels',
  annotations: 'annotations',
  podLabels: 'pods.labels',
  podAnnotations: 'pods.annotations',
  env: 'env',
  volumes: 'persistence.addVolumes',
  volumeMounts: 'persistence.addVolumeMounts',
  securityContext: 'security.containerSecurityContext',
}

export const etcdAndComponentRows: readonly LegacyRow[] = [
  {
    from: 'embeddedEtcd.enabled',
    to: ['controlPlane.backingStore.etcd.embedded.enabled'],
    convert: keepIfTrue,
  },
  {
    from: 'embeddedEtcd.migrateFromEtcd',
    to: ['controlPlane.backingStore.etcd.embedded.migrateFromDeployedEtcd'],
    convert: keepIfTrue,
  },
  // One old switch turned off both the StatefulSet and the Service.
  { from: 'etcd.disabled', to: [`${etcdStatefulSetPath}.enabled`], convert: falseIfTrue },
  { from: 'etcd.disabled', to: [`${deployedEtcdPath}.service.enabled`], convert: falseIfTrue },
  { from: 'etcd.image', to: [`${etcdStatefulSetPath}.image`], convert: splitImage },
  { from: 'etcd.imagePullPolicy', to: [`${etcdStatefulSetPath}.imagePullPolicy`] },
  { from: 'etcd.extraArgs', to: [`${etcdStatefulSetPath}.extraArgs`] },
  { from: 'etcd.env', to: [`${etcdStatefulSetPath}.env`] },
  { from: 'etcd.resources', to: [`${etcdStatefulSetPath}.resources`] },
  {
    from: 'etcd.replicas',
    to: [`${etcdStatefulSetPath}.highAvailability.replicas`],
    convert: keepIfPositive,
  },
  { from: 'etcd.volumes', to: [`${etcdStatefulSetPath}.persistence.addVolumes`] },
  { from: 'etcd.volumeMounts', to: [`${etcdStatefulSetPath}.persistence.addVolumeMounts`] },
  { from: 'etcd.priorityClassName', to: [`${etcdStatefulSetPath}.scheduling.priorityClassName`] },
  { from: 'etcd.nodeSelector', to: [`${etcdStatefulSetPath}.scheduling.nodeSelector`] },
  { from: 'etcd.affinity', to: [`${etcdStatefulSetPath}.scheduling.affinity`] },
  { from: 'etcd.tolerations', to: [`${etcdStatefulSetPath}.scheduling.tolerations`] },
  {
    from: 'etcd.topologySpreadConstraints',
    to: [`${etcdStatefulSetPath}.scheduling.topologySpreadConstraints`],
  },
  { from: 'etcd.podAnnotations', to: [`${etcdStatefulSetPath}.pods.annotations`] },
  { from: 'etcd.podLabels', to: [`${etcdStatefulSetPath}.pods.labels`] },
  { from: 'etcd.labels', to: [`${etcdStatefulSetPath}.labels`] },
  { from: 'etcd.annotations', to: [`${etcdStatefulSetPath}.annotations`] },
  { from: 'etcd.securityContext', to: [`${etcdStatefulSetPath}.security.containerSecurityContext`] },
  { from: 'etcd.fsGroup', to: [`${etcdStatefulSetPath}.security.podSecurityContext.fsGroup`] },
  ...['etcd.volumeClaimTemplates', 'etcd.storage.volumeClaimTemplates'].map((from) => ({
    from,
    to: [`${etcdStatefulSetPath}.persistence.volumeClaimTemplates`],
  })),
  { from: 'api.serviceAnnotations', to: ['controlPlane.service.annotations'], distros: k8sDistros },
  { from: 'etcd.serviceAnnotations', to: [`${deployedEtcdPath}.service.annotations`] },
  {
    from: 'etcd.autoDeletePersistentVolumeClaims',
    to: [`${etcdVolumeClaimPath}.retentionPolicy`],
    convert: deletePolicyIfTrue,
  },
  { from: 'etcd.storage.persistence', to: [`${etcdVolumeClaimPath}.enabled`] },
  { from: 'etcd.storage.size', to: [`${etcdVolumeClaimPath}.size`] },
  { from: 'etcd.storage.className', to: [`${etcdVolumeClaimPath}.storageClass`] },
  ...buildComponentRows('api', 'apiServer'),
  ...buildComponentRows('controller', 'controllerManager'),
  ...buildComponentRows('scheduler', 'scheduler'),
]

/** Builds the rows for a Kubernetes component, such as `api`, which is now called `apiServer`. */
function buildComponentRows(oldName: string, newName: string): readonly LegacyRow[] {
  const componentPath = `controlPlane.distro.k8s.${newName}`
  const rows: readonly LegacyRow[] = [
    buildImageRow(oldName, componentPath),
    {
      from: `${oldName}.imagePullPolicy`,
      to: ['controlPlane.distro.k8s.imagePullPolicy', `${componentPath}.imagePullPolicy`],
    },
    {
      from: `${oldName}.resources`,
      dropReason: () => t`The Kubernetes components run in the control-plane pod and share its resources.`,
    },
    ...buildDroppedPodRows(oldName),
    buildDisabledSwitchRow(oldName, componentPath),
  ]
  return rows.map((row) => ({ ...row, distros: k8sDistros }))
}

/**
 * Up to chart 0.24, each component has its own image. For later charts, only the Kubernetes version in the
 * tag of the API server's image is kept.
 */
function buildImageRow(oldName: string, componentPath: string): LegacyRow {
  // An entry of `to` can also be a pair of a key and the conversion for that key.
  const imageKeyWithConversion: NewKey = [`${componentPath}.image`, splitImage]
  const versionKeyWithConversion: NewKey = ['controlPlane.distro.k8s.version', extractKubernetesVersion]
  const isApiServer = oldName === 'api'
  return {
    from: `${oldName}.image`,
    to: isApiServer ? [imageKeyWithConversion, versionKeyWithConversion] : [imageKeyWithConversion],
    dropReason: () =>
      t`Since 0.25, one image contains all Kubernetes components: set controlPlane.distro.k8s.image, or only its version.`,
  }
}

function buildDroppedPodRows(oldName: string): readonly LegacyRow[] {
  return Object.entries(podSettingReplacements).map(([podSetting, replacement]) => {
    const replacementPath = `controlPlane.statefulSet.${replacement}`
    return {
      from: `${oldName}.${podSetting}`,
      dropReason: () => t`It now runs in the control-plane pod; see ${replacementPath}.`,
    }
  })
}

function buildDisabledSwitchRow(oldName: string, componentPath: string): LegacyRow {
  if (oldName === 'scheduler') {
    return {
      from: 'scheduler.disabled',
      dropReason: () => t`It now runs only if sync.nodes.enableScheduler was set.`,
      oldDefault: true,
    }
  }
  return { from: `${oldName}.disabled`, to: [`${componentPath}.enabled`], convert: falseIfTrue }
}
