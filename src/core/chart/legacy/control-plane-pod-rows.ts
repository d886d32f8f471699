import { t } from '../../../i18n/index.ts'
import { type LegacyRow, legacyConversions } from './row.ts'

// Converts the values of the charts before 0.20 for the control-plane pod: `syncer.*`, `vcluster.*`,
// `storage.*` and top-level settings.
//
// Each row moves the value of an old key (`from`) to the first key in `to` that the new chart has. `convert`
// changes the value on the way. With `appendsToList`, the items are added to a list instead of replacing it.
// `dropReason` says why the value is dropped if there is no `to`, or if the new chart cannot take the value.
// A value that equals `oldDefault` is dropped silently. An old key has several rows if it sets several new
// keys, or differs between `distros`.
//
// Source: config/legacyconfig in loft-sh/vcluster, v0.20 to v0.31.

const { deletePolicyIfTrue, keepIfPositive, removeDataMount, splitImage } = legacyConversions

const statefulSetPath = 'controlPlane.statefulSet'
const persistencePath = `${statefulSetPath}.persistence`
/** The distributions that ran all of Kubernetes in the container `vcluster`. */
const singleBinaryDistros = ['k3s', 'k0s'] as const
const k8sDistros = ['k8s', 'eks'] as const

export const controlPlanePodRows: readonly LegacyRow[] = [
  ...buildStorageRows('storage.'),
  ...buildStorageRows('syncer.storage.'),
  ...buildPodRows('syncer.'),
  ...buildPodRows(''),
  {
    from: 'autoDeletePersistentVolumeClaims',
    to: [`${persistencePath}.volumeClaim.retentionPolicy`],
    convert: deletePolicyIfTrue,
  },
  { from: 'fsGroup', to: [`${statefulSetPath}.security.podSecurityContext.fsGroup`] },
  ...['volumeClaimTemplates', 'storage.volumeClaimTemplates'].map((from) => ({
    from,
    to: [`${persistencePath}.volumeClaimTemplates`],
  })),
  ...['syncer.disabled', 'syncer.noArgs', 'vcluster.disabled'].map((from) => ({
    from,
    dropReason: () => t`The syncer and Kubernetes always run together now.`,
    oldDefault: false,
  })),
  {
    from: 'enableHA',
    dropReason: () => t`More than one replica now enables this.`,
    oldDefault: false,
  },

  { from: 'syncer.image', to: [`${statefulSetPath}.image`], convert: splitImage },
  { from: 'syncer.imagePullPolicy', to: [`${statefulSetPath}.imagePullPolicy`] },
  { from: 'syncer.workingDir', to: [`${statefulSetPath}.workingDir`] },
  { from: 'syncer.command', to: [`${statefulSetPath}.command`] },
  { from: 'syncer.env', to: [`${statefulSetPath}.env`], appendsToList: true },
  { from: 'syncer.livenessProbe.enabled', to: [`${statefulSetPath}.probes.livenessProbe.enabled`] },
  // The old switch of the readiness probe also sets the startup probe.
  { from: 'syncer.readinessProbe.enabled', to: [`${statefulSetPath}.probes.readinessProbe.enabled`] },
  { from: 'syncer.readinessProbe.enabled', to: [`${statefulSetPath}.probes.startupProbe.enabled`] },
  {
    from: 'syncer.volumeMounts',
    dropReason: explainFixedMounts,
    oldDefault: [{ mountPath: '/data', name: 'data' }],
  },
  {
    from: 'syncer.extraVolumeMounts',
    to: [`${persistencePath}.addVolumeMounts`],
    convert: removeDataMount,
    appendsToList: true,
  },
  { from: 'syncer.resources', to: [`${statefulSetPath}.resources`] },
  { from: 'syncer.kubeConfigContextName', to: ['exportKubeConfig.context'] },
  { from: 'syncer.serviceAnnotations', to: ['controlPlane.service.annotations'] },

  // In a new key, `{distro}` stands for the distribution of the values: k3s or k0s.
  {
    from: 'vcluster.image',
    to: ['controlPlane.distro.{distro}.image'],
    convert: splitImage,
    distros: singleBinaryDistros,
  },
  {
    from: 'vcluster.imagePullPolicy',
    to: ['controlPlane.distro.{distro}.imagePullPolicy'],
    distros: singleBinaryDistros,
  },
  { from: 'vcluster.env', to: ['controlPlane.distro.{distro}.env'], distros: singleBinaryDistros },
  {
    from: 'vcluster.resources',
    to: ['controlPlane.distro.{distro}.resources'],
    distros: singleBinaryDistros,
  },
  {
    from: 'vcluster.extraArgs',
    to: ['controlPlane.distro.{distro}.extraArgs'],
    distros: singleBinaryDistros,
  },
  { from: 'vcluster.clusterDomain', to: ['networking.advanced.clusterDomain'], distros: singleBinaryDistros },
  {
    from: 'vcluster.extraVolumeMounts',
    to: [`${persistencePath}.addVolumeMounts`],
    convert: removeDataMount,
    appendsToList: true,
  },
  {
    from: 'vcluster.volumeMounts',
    to: [`${persistencePath}.addVolumeMounts`],
    convert: removeDataMount,
    appendsToList: true,
  },
  {
    from: 'vcluster.command',
    dropReason: explainFixedCommand,
    oldDefault: ['/binaries/k3s'],
    distros: ['k3s'],
  },
  {
    from: 'vcluster.command',
    dropReason: explainFixedCommand,
    oldDefault: ['/binaries/k0s'],
    distros: ['k0s'],
  },
  { from: 'vcluster.baseArgs', dropReason: explainFixedCommand },
  {
    from: 'vcluster.priorityClassName',
    dropReason: () =>
      t`The pod has one priority class: controlPlane.statefulSet.scheduling.priorityClassName.`,
  },
  { from: 'k3sToken', to: ['controlPlane.distro.k3s.token'], distros: ['k3s'] },
  { from: 'serverToken.value', to: ['controlPlane.distro.k3s.token'], distros: ['k3s'] },
  {
    from: 'serverToken.secretKeyRef',
    dropReason: () => t`The token is now part of the values: controlPlane.distro.k3s.token.`,
  },
  { from: 'config', to: ['controlPlane.distro.k0s.config'], distros: ['k0s'] },

  { from: 'api.extraArgs', to: ['controlPlane.distro.k8s.apiServer.extraArgs'], distros: k8sDistros },
  {
    from: 'controller.extraArgs',
    to: ['controlPlane.distro.k8s.controllerManager.extraArgs'],
    distros: k8sDistros,
  },
  { from: 'scheduler.extraArgs', to: ['controlPlane.distro.k8s.scheduler.extraArgs'], distros: k8sDistros },
]

function buildStorageRows(oldKeyPrefix: string): readonly LegacyRow[] {
  return [
    { from: `${oldKeyPrefix}persistence`, to: [`${persistencePath}.volumeClaim.enabled`] },
    { from: `${oldKeyPrefix}size`, to: [`${persistencePath}.volumeClaim.size`] },
    { from: `${oldKeyPrefix}className`, to: [`${persistencePath}.volumeClaim.storageClass`] },
    { from: `${oldKeyPrefix}binariesVolume`, to: [`${persistencePath}.binariesVolume`] },
  ]
}

/** Builds the rows for the pod settings, which k8s had below `syncer`, and k3s and k0s at the top level. */
function buildPodRows(oldKeyPrefix: string): readonly LegacyRow[] {
  return [
    { from: `${oldKeyPrefix}volumes`, to: [`${persistencePath}.addVolumes`], appendsToList: true },
    { from: `${oldKeyPrefix}priorityClassName`, to: [`${statefulSetPath}.scheduling.priorityClassName`] },
    { from: `${oldKeyPrefix}nodeSelector`, to: [`${statefulSetPath}.scheduling.nodeSelector`] },
    { from: `${oldKeyPrefix}affinity`, to: [`${statefulSetPath}.scheduling.affinity`] },
    { from: `${oldKeyPrefix}tolerations`, to: [`${statefulSetPath}.scheduling.tolerations`] },
    {
      from: `${oldKeyPrefix}topologySpreadConstraints`,
      to: [`${statefulSetPath}.scheduling.topologySpreadConstraints`],
    },
    { from: `${oldKeyPrefix}podAnnotations`, to: [`${statefulSetPath}.pods.annotations`] },
    { from: `${oldKeyPrefix}podLabels`, to: [`${statefulSetPath}.pods.labels`] },
    { from: `${oldKeyPrefix}labels`, to: [`${statefulSetPath}.labels`] },
    { from: `${oldKeyPrefix}annotations`, to: [`${statefulSetPath}.annotations`] },
    { from: `${oldKeyPrefix}securityContext`, to: [`${statefulSetPath}.security.containerSecurityContext`] },
    { from: `${oldKeyPrefix}podSecurityContext`, to: [`${statefulSetPath}.security.podSecurityContext`] },
    {
      from: `${oldKeyPrefix}replicas`,
      to: [`${statefulSetPath}.highAvailability.replicas`],
      convert: keepIfPositive,
    },
  ]
}

function explainFixedCommand(): string {
  return t`The chart sets the command and its first arguments; see controlPlane.distro.*.command and extraArgs.`
}

function explainFixedMounts(): string {
  return t`The chart mounts its own volumes; add others in controlPlane.statefulSet.persistence.addVolumeMounts.`
}
