import { t } from '../../../../i18n/index.ts'
import { type LegacyRow, legacyConversions, type NewKey } from './row.ts'

// Tables that convert values of the charts before 0.20: each row maps an old key (`from`) to its current path
// (`to`, with alternatives from the newest to the oldest). A row with only a `dropReason` has no equivalent,
// and an `oldDefault` is dropped without a note. `LegacyRow` in `row.ts` explains the other fields.

const {
  deletePolicyIfTrue: deleteIfTrue,
  falseIfTrue,
  splitImage: image,
  extractKubernetesVersion: kubernetesVersion,
  keepIfPositive: positive,
  keepIfTrue: trueOnly,
} = legacyConversions

const service = 'controlPlane.service'
const ingress = 'controlPlane.ingress'
const dns = 'controlPlane.coredns'

const buildLoadBalancerRow = (key: string, to: string): LegacyRow => ({
  from: `service.${key}`,
  to: [to],
  condition: {
    path: 'service.type',
    requiredValue: 'LoadBalancer',
    dropReason: () => t`The old chart used this only for Services of type LoadBalancer.`,
  },
})

/** Services, ingress, DNS and sync between the clusters. Source as in `rows.ts`. */
export const networkRows: readonly LegacyRow[] = [
  { from: 'service.type', to: [`${service}.spec.type`] },
  { from: 'service.externalIPs', to: [`${service}.spec.externalIPs`] },
  { from: 'service.externalTrafficPolicy', to: [`${service}.spec.externalTrafficPolicy`] },
  buildLoadBalancerRow('loadBalancerIP', `${service}.spec.loadBalancerIP`),
  buildLoadBalancerRow('loadBalancerSourceRanges', `${service}.spec.loadBalancerSourceRanges`),
  buildLoadBalancerRow('loadBalancerClass', `${service}.spec.loadBalancerClass`),
  buildLoadBalancerRow('loadBalancerAnnotations', `${service}.annotations`),
  { from: 'service.httpsNodePort', to: [`${service}.httpsNodePort`] },
  { from: 'service.kubeletNodePort', to: [`${service}.kubeletNodePort`] },

  { from: 'ingress.enabled', to: [`${ingress}.enabled`] },
  { from: 'ingress.pathType', to: [`${ingress}.pathType`] },
  { from: 'ingress.host', to: [`${ingress}.host`] },
  { from: 'ingress.annotations', to: [`${ingress}.annotations`] },
  { from: 'ingress.ingressClassName', to: [`${ingress}.spec.ingressClassName`] },
  { from: 'ingress.tls', to: [`${ingress}.spec.tls`] },
  { from: 'ingress.apiVersion', dropReason: () => t`The chart supports only one version of this API.` },

  { from: 'coredns.enabled', to: [`${dns}.enabled`] },
  { from: 'coredns.integrated', to: [`${dns}.embedded`] },
  { from: 'coredns.fallback', to: ['policies.networkPolicy.fallbackDns'] },
  { from: 'coredns.replicas', to: [`${dns}.deployment.replicas`], convert: positive },
  { from: 'coredns.nodeSelector', to: [`${dns}.deployment.nodeSelector`] },
  { from: 'coredns.image', to: [`${dns}.deployment.image`] },
  { from: 'coredns.resources', to: [`${dns}.deployment.resources`] },
  { from: 'coredns.podAnnotations', to: [`${dns}.deployment.pods.annotations`] },
  { from: 'coredns.podLabels', to: [`${dns}.deployment.pods.labels`] },
  { from: 'coredns.config', to: [`${dns}.overwriteConfig`] },
  { from: 'coredns.manifests', to: [`${dns}.overwriteManifests`] },
  { from: 'coredns.service.type', to: [`${dns}.service.spec.type`] },
  { from: 'coredns.service.externalIPs', to: [`${dns}.service.spec.externalIPs`] },
  { from: 'coredns.service.externalTrafficPolicy', to: [`${dns}.service.spec.externalTrafficPolicy`] },
  { from: 'coredns.service.annotations', to: [`${dns}.service.annotations`] },
  {
    from: 'coredns.plugin.enabled',
    dropReason: () => t`Define these rules in networking.resolveDNS.`,
    oldDefault: false,
  },
  {
    from: 'coredns.plugin.config',
    dropReason: () => t`DNS rules have a different format in networking.resolveDNS.`,
  },

  { from: 'fallbackHostDns', to: ['networking.advanced.fallbackHostCluster'] },
  { from: 'mapServices.fromVirtual', to: ['networking.replicateServices.toHost'] },
  { from: 'mapServices.fromHost', to: ['networking.replicateServices.fromHost'] },
  {
    from: 'multiNamespaceMode.enabled',
    to: ['sync.toHost.namespaces.enabled', 'experimental.multiNamespaceMode.enabled'],
    convert: trueOnly,
    hint: () => t`Charts since 0.26 also require namespace mappings: sync.toHost.namespaces.mappings.`,
  },
  {
    from: 'serviceCIDR',
    dropReason: () =>
      t`The Service IP range is detected automatically, unless networking.serviceCIDR is set.`,
  },
]

const deployedEtcd = 'controlPlane.backingStore.etcd.deploy'
const etcdStatefulSet = `${deployedEtcd}.statefulSet`
const etcdVolumeClaim = `${etcdStatefulSet}.persistence.volumeClaim`
const k8sDistros = ['k8s', 'eks'] as const
const explainSingleImage = (): string =>
  t`Since 0.25, one image contains all Kubernetes components: set controlPlane.distro.k8s.image, or only its version.`
const explainSharedPod = (): string =>
  t`The Kubernetes components run in the control-plane pod and share its resources.`

/**
 * Settings of the API server, controller manager and scheduler when each had its own pods, and their place in
 * the control-plane pod.
 */
const podSettings: Readonly<Record<string, string>> = {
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

/** Builds the rows for a Kubernetes component, which had its own image up to 0.24. */
const buildComponentRows = (oldKey: string, currentKey: string): readonly LegacyRow[] => {
  const componentPath = `controlPlane.distro.k8s.${currentKey}`
  const version: NewKey = ['controlPlane.distro.k8s.version', kubernetesVersion]
  return [
    {
      from: `${oldKey}.image`,
      to: [[`${componentPath}.image`, image], ...(oldKey === 'api' ? [version] : [])],
      dropReason: explainSingleImage,
    },
    {
      from: `${oldKey}.imagePullPolicy`,
      to: ['controlPlane.distro.k8s.imagePullPolicy', `${componentPath}.imagePullPolicy`],
    },
    { from: `${oldKey}.resources`, dropReason: explainSharedPod },
    ...Object.entries(podSettings).map(([key, place]) => ({
      from: `${oldKey}.${key}`,
      dropReason: () => t`It now runs in the control-plane pod; see ${`controlPlane.statefulSet.${place}`}.`,
    })),
    oldKey === 'scheduler'
      ? {
          from: 'scheduler.disabled',
          dropReason: () => t`It now runs only if sync.nodes.enableScheduler was set.`,
          oldDefault: true,
        }
      : { from: `${oldKey}.disabled`, to: [`${componentPath}.enabled`], convert: falseIfTrue },
  ]
}

/**
 * etcd, and the Kubernetes components that the k8s and eks charts ran in their own pods. Source as in
 * `rows.ts`.
 */
export const storeRows: readonly LegacyRow[] = [
  {
    from: 'embeddedEtcd.enabled',
    to: ['controlPlane.backingStore.etcd.embedded.enabled'],
    convert: trueOnly,
  },
  {
    from: 'embeddedEtcd.migrateFromEtcd',
    to: ['controlPlane.backingStore.etcd.embedded.migrateFromDeployedEtcd'],
    convert: trueOnly,
  },
  { from: 'etcd.disabled', to: [`${etcdStatefulSet}.enabled`], convert: falseIfTrue },
  { from: 'etcd.disabled', to: [`${deployedEtcd}.service.enabled`], convert: falseIfTrue },
  { from: 'etcd.image', to: [`${etcdStatefulSet}.image`], convert: image },
  { from: 'etcd.imagePullPolicy', to: [`${etcdStatefulSet}.imagePullPolicy`] },
  { from: 'etcd.extraArgs', to: [`${etcdStatefulSet}.extraArgs`] },
  { from: 'etcd.env', to: [`${etcdStatefulSet}.env`] },
  { from: 'etcd.resources', to: [`${etcdStatefulSet}.resources`] },
  { from: 'etcd.replicas', to: [`${etcdStatefulSet}.highAvailability.replicas`], convert: positive },
  { from: 'etcd.volumes', to: [`${etcdStatefulSet}.persistence.addVolumes`] },
  { from: 'etcd.volumeMounts', to: [`${etcdStatefulSet}.persistence.addVolumeMounts`] },
  { from: 'etcd.priorityClassName', to: [`${etcdStatefulSet}.scheduling.priorityClassName`] },
  { from: 'etcd.nodeSelector', to: [`${etcdStatefulSet}.scheduling.nodeSelector`] },
  { from: 'etcd.affinity', to: [`${etcdStatefulSet}.scheduling.affinity`] },
  { from: 'etcd.tolerations', to: [`${etcdStatefulSet}.scheduling.tolerations`] },
  { from: 'etcd.topologySpreadConstraints', to: [`${etcdStatefulSet}.scheduling.topologySpreadConstraints`] },
  { from: 'etcd.podAnnotations', to: [`${etcdStatefulSet}.pods.annotations`] },
  { from: 'etcd.podLabels', to: [`${etcdStatefulSet}.pods.labels`] },
  { from: 'etcd.labels', to: [`${etcdStatefulSet}.labels`] },
  { from: 'etcd.annotations', to: [`${etcdStatefulSet}.annotations`] },
  { from: 'etcd.securityContext', to: [`${etcdStatefulSet}.security.containerSecurityContext`] },
  { from: 'etcd.fsGroup', to: [`${etcdStatefulSet}.security.podSecurityContext.fsGroup`] },
  ...['etcd.volumeClaimTemplates', 'etcd.storage.volumeClaimTemplates'].map((from) => ({
    from,
    to: [`${etcdStatefulSet}.persistence.volumeClaimTemplates`],
  })),
  { from: 'api.serviceAnnotations', to: ['controlPlane.service.annotations'], distros: k8sDistros },
  { from: 'etcd.serviceAnnotations', to: [`${deployedEtcd}.service.annotations`] },
  {
    from: 'etcd.autoDeletePersistentVolumeClaims',
    to: [`${etcdVolumeClaim}.retentionPolicy`],
    convert: deleteIfTrue,
  },
  { from: 'etcd.storage.persistence', to: [`${etcdVolumeClaim}.enabled`] },
  { from: 'etcd.storage.size', to: [`${etcdVolumeClaim}.size`] },
  { from: 'etcd.storage.className', to: [`${etcdVolumeClaim}.storageClass`] },
  ...[
    buildComponentRows('api', 'apiServer'),
    buildComponentRows('controller', 'controllerManager'),
    buildComponentRows('scheduler', 'scheduler'),
  ]
    .flat()
    .map((row): LegacyRow => ({ ...row, distros: k8sDistros })),
]

const statefulSet = 'controlPlane.statefulSet'
const persistence = `${statefulSet}.persistence`
const singleBinaryDistros = ['k3s', 'k0s'] as const
const explainFixedCommand = (): string =>
  t`The chart sets the command and its first arguments; see controlPlane.distro.*.command and extraArgs.`
const explainFixedMounts = (): string =>
  t`The chart mounts its own volumes; add others in controlPlane.statefulSet.persistence.addVolumeMounts.`

const buildStorageRows = (from: string): readonly LegacyRow[] => [
  { from: `${from}.persistence`, to: [`${persistence}.volumeClaim.enabled`] },
  { from: `${from}.size`, to: [`${persistence}.volumeClaim.size`] },
  { from: `${from}.className`, to: [`${persistence}.volumeClaim.storageClass`] },
  { from: `${from}.binariesVolume`, to: [`${persistence}.binariesVolume`] },
]

/** Settings that k8s had below `syncer`, and k3s and k0s at the top level. */
const buildPodRows = (prefix: string): readonly LegacyRow[] => [
  { from: `${prefix}volumes`, to: [`${persistence}.addVolumes`], appendsToList: true },
  { from: `${prefix}priorityClassName`, to: [`${statefulSet}.scheduling.priorityClassName`] },
  { from: `${prefix}nodeSelector`, to: [`${statefulSet}.scheduling.nodeSelector`] },
  { from: `${prefix}affinity`, to: [`${statefulSet}.scheduling.affinity`] },
  { from: `${prefix}tolerations`, to: [`${statefulSet}.scheduling.tolerations`] },
  {
    from: `${prefix}topologySpreadConstraints`,
    to: [`${statefulSet}.scheduling.topologySpreadConstraints`],
  },
  { from: `${prefix}podAnnotations`, to: [`${statefulSet}.pods.annotations`] },
  { from: `${prefix}podLabels`, to: [`${statefulSet}.pods.labels`] },
  { from: `${prefix}labels`, to: [`${statefulSet}.labels`] },
  { from: `${prefix}annotations`, to: [`${statefulSet}.annotations`] },
  { from: `${prefix}securityContext`, to: [`${statefulSet}.security.containerSecurityContext`] },
  { from: `${prefix}podSecurityContext`, to: [`${statefulSet}.security.podSecurityContext`] },
  {
    from: `${prefix}replicas`,
    to: [`${statefulSet}.highAvailability.replicas`],
    convert: positive,
  },
]

/**
 * The control-plane pod: `syncer.*`, `vcluster.*`, `storage.*` and top-level settings. Source as in
 * `rows.ts`.
 */
export const workloadRows: readonly LegacyRow[] = [
  ...buildStorageRows('storage'),
  ...buildStorageRows('syncer.storage'),
  ...buildPodRows('syncer.'),
  ...buildPodRows(''),
  {
    from: 'autoDeletePersistentVolumeClaims',
    to: [`${persistence}.volumeClaim.retentionPolicy`],
    convert: deleteIfTrue,
  },
  { from: 'fsGroup', to: [`${statefulSet}.security.podSecurityContext.fsGroup`] },
  ...['volumeClaimTemplates', 'storage.volumeClaimTemplates'].map((from) => ({
    from,
    to: [`${persistence}.volumeClaimTemplates`],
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

  { from: 'syncer.image', to: [`${statefulSet}.image`], convert: image },
  { from: 'syncer.imagePullPolicy', to: [`${statefulSet}.imagePullPolicy`] },
  { from: 'syncer.workingDir', to: [`${statefulSet}.workingDir`] },
  { from: 'syncer.command', to: [`${statefulSet}.command`] },
  { from: 'syncer.env', to: [`${statefulSet}.env`], appendsToList: true },
  { from: 'syncer.livenessProbe.enabled', to: [`${statefulSet}.probes.livenessProbe.enabled`] },
  { from: 'syncer.readinessProbe.enabled', to: [`${statefulSet}.probes.readinessProbe.enabled`] },
  { from: 'syncer.readinessProbe.enabled', to: [`${statefulSet}.probes.startupProbe.enabled`] },
  {
    from: 'syncer.volumeMounts',
    dropReason: explainFixedMounts,
    oldDefault: [{ mountPath: '/data', name: 'data' }],
  },
  {
    from: 'syncer.extraVolumeMounts',
    to: [`${persistence}.addVolumeMounts`],
    convert: legacyConversions.removeDataMount,
    appendsToList: true,
  },
  { from: 'syncer.resources', to: [`${statefulSet}.resources`] },
  { from: 'syncer.kubeConfigContextName', to: ['exportKubeConfig.context'] },
  { from: 'syncer.serviceAnnotations', to: ['controlPlane.service.annotations'] },

  {
    from: 'vcluster.image',
    to: ['controlPlane.distro.{distro}.image'],
    convert: image,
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
    to: [`${persistence}.addVolumeMounts`],
    convert: legacyConversions.removeDataMount,
    appendsToList: true,
  },
  {
    from: 'vcluster.volumeMounts',
    to: [`${persistence}.addVolumeMounts`],
    convert: legacyConversions.removeDataMount,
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
