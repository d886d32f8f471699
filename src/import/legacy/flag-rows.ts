import { t } from '../../i18n/index.ts'

// Before 0.20, many features were set with command-line flags in `syncer.extraArgs`. This table maps each
// flag to the settings that replace it.

/** How the value of a flag is read. For the first three kinds, a flag without a value counts as true. */
type FlagKind =
  | 'boolean'
  // True turns the setting on. False cannot be converted.
  | 'enables-if-true'
  // True turns the setting off. False cannot be converted.
  | 'disables-if-true'
  | 'text'
  // `a,b` becomes a list.
  | 'list'
  // `a=b,c=d` becomes a map.
  | 'key-value-pairs'
  | 'number'
  // An image is split into registry, repository and tag if the new chart has these fields.
  | 'image'

export interface FlagRow {
  /** The name of the flag, without `--`. */
  readonly flag: string
  /** The distributions to which the row applies; all if it is missing. */
  readonly distros?: readonly string[]
  readonly kind?: FlagKind
  /** The paths that the replacing setting has had, newest first. The first that the new chart has is used. */
  readonly to?: readonly string[]
  /** Further settings that get the same value. */
  readonly alsoSets?: readonly string[]
  /** A setting that is also set to true. */
  readonly alsoEnables?: string
  /** A setting that is also set to false. */
  readonly alsoDisables?: string
  /** Explains why the flag is dropped. */
  readonly dropReason?: () => string
}

const kubeConfigPath = 'experimental.virtualClusterKubeConfig'
const nodeSyncPath = 'sync.fromHost.nodes'
const proxyKubeletsPath = 'networking.advanced.proxyKubelets'
const podSyncPath = 'sync.toHost.pods'
const highAvailabilityPath = 'controlPlane.statefulSet.highAvailability'
const workloadAccountPath = 'controlPlane.advanced.workloadServiceAccount'
const metricsServerPath = 'integrations.metricsServer'
const virtualSchedulerPath = 'controlPlane.advanced.virtualScheduler.enabled'

const flagsSetByChart = [
  'integrated-coredns',
  'use-coredns-plugin',
  'noop-syncer',
  'sync-k8s-service',
  'etcd-embedded',
  'migrate-from',
  'etcd-replicas',
  'enforce-validating-hook',
  'enforce-mutating-hook',
  'leader-elect',
  'plugins',
  'map-virtual-service',
  'map-host-service',
  'pro-license-secret',
]
const removedFlags = ['disable-plugins', 'plugin-listen-address']

/**
 * How each flag in `syncer.extraArgs` is converted. Source: config/legacyconfig in loft-sh/vcluster, v0.20 to
 * v0.31.
 */
export const flagRows: readonly FlagRow[] = [
  { flag: 'request-header-ca-cert', kind: 'text', to: [`${kubeConfigPath}.requestHeaderCACert`] },
  { flag: 'client-ca-cert', kind: 'text', to: [`${kubeConfigPath}.clientCACert`] },
  { flag: 'server-ca-cert', kind: 'text', to: [`${kubeConfigPath}.serverCACert`] },
  { flag: 'server-ca-key', kind: 'text', to: [`${kubeConfigPath}.serverCAKey`] },
  { flag: 'kube-config', kind: 'text', to: [`${kubeConfigPath}.kubeConfig`] },
  { flag: 'tls-san', kind: 'list', to: ['controlPlane.proxy.extraSANs'] },
  { flag: 'bind-address', kind: 'text', to: ['controlPlane.proxy.bindAddress'] },
  { flag: 'target-namespace', kind: 'text', to: ['experimental.syncSettings.targetNamespace'] },
  { flag: 'remote-namespace', kind: 'text', to: ['experimental.isolatedControlPlane.namespace'] },
  { flag: 'remote-service-name', kind: 'text', to: ['experimental.isolatedControlPlane.service'] },
  {
    flag: 'remote-kube-config',
    kind: 'text',
    to: ['experimental.isolatedControlPlane.kubeConfig'],
    alsoEnables: 'experimental.isolatedControlPlane.enabled',
  },
  { flag: 'set-owner', kind: 'boolean', to: ['experimental.syncSettings.setOwner'] },
  { flag: 'sync-labels', kind: 'list', to: ['experimental.syncSettings.syncLabels'] },
  { flag: 'sync-all-nodes', kind: 'boolean', to: [`${nodeSyncPath}.selector.all`] },
  {
    flag: 'node-selector',
    kind: 'key-value-pairs',
    to: [`${nodeSyncPath}.selector.labels`],
    alsoEnables: `${nodeSyncPath}.enabled`,
  },
  { flag: 'node-clear-image-status', kind: 'boolean', to: [`${nodeSyncPath}.clearImageStatus`] },
  { flag: 'sync-node-changes', kind: 'enables-if-true', to: [`${nodeSyncPath}.syncBackChanges`] },
  {
    flag: 'enable-scheduler',
    distros: ['k8s'],
    kind: 'boolean',
    to: ['controlPlane.distro.k8s.scheduler.enabled', virtualSchedulerPath],
  },
  { flag: 'enable-scheduler', distros: ['k3s', 'k0s'], kind: 'boolean', to: [virtualSchedulerPath] },
  { flag: 'fake-kubelet-ips', kind: 'boolean', to: [`${proxyKubeletsPath}.byIP`] },
  {
    flag: 'disable-fake-kubelets',
    kind: 'disables-if-true',
    to: [`${proxyKubeletsPath}.byHostname`],
    alsoSets: [`${proxyKubeletsPath}.byIP`],
  },
  { flag: 'translate-image', kind: 'key-value-pairs', to: [`${podSyncPath}.translateImage`] },
  { flag: 'enforce-toleration', kind: 'list', to: [`${podSyncPath}.enforceTolerations`] },
  { flag: 'override-hosts', kind: 'boolean', to: [`${podSyncPath}.rewriteHosts.enabled`] },
  {
    flag: 'override-hosts-container-image',
    kind: 'image',
    to: [`${podSyncPath}.rewriteHosts.initContainer.image`],
  },
  {
    flag: 'service-account-token-secrets',
    kind: 'enables-if-true',
    to: [`${podSyncPath}.useSecretsForSATokens`],
  },
  {
    flag: 'service-account',
    kind: 'text',
    to: [`${workloadAccountPath}.name`],
    alsoDisables: `${workloadAccountPath}.enabled`,
  },
  { flag: 'cluster-domain', kind: 'text', to: ['networking.advanced.clusterDomain'] },
  { flag: 'lease-duration', kind: 'number', to: [`${highAvailabilityPath}.leaseDuration`] },
  { flag: 'renew-deadline', kind: 'number', to: [`${highAvailabilityPath}.renewDeadline`] },
  { flag: 'retry-period', kind: 'number', to: [`${highAvailabilityPath}.retryPeriod`] },
  {
    flag: 'host-metrics-bind-address',
    kind: 'text',
    to: ['experimental.syncSettings.hostMetricsBindAddress'],
  },
  {
    flag: 'virtual-metrics-bind-address',
    kind: 'text',
    to: ['experimental.syncSettings.virtualMetricsBindAddress'],
  },
  { flag: 'mount-physical-host-paths', kind: 'enables-if-true', to: ['controlPlane.hostPathMapper.enabled'] },
  { flag: 'rewrite-host-paths', kind: 'enables-if-true', to: ['controlPlane.hostPathMapper.enabled'] },
  {
    flag: 'multi-namespace-mode',
    kind: 'enables-if-true',
    to: ['sync.toHost.namespaces.enabled', 'experimental.multiNamespaceMode.enabled'],
  },
  {
    flag: 'namespace-labels',
    kind: 'key-value-pairs',
    to: ['sync.toHost.namespaces.extraLabels', 'experimental.multiNamespaceMode.namespaceLabels'],
  },
  { flag: 'sync-all-configmaps', kind: 'enables-if-true', to: ['sync.toHost.configMaps.all'] },
  { flag: 'sync-all-secrets', kind: 'enables-if-true', to: ['sync.toHost.secrets.all'] },
  {
    flag: 'proxy-metrics-server',
    kind: 'enables-if-true',
    to: [`${metricsServerPath}.enabled`],
    alsoSets: [`${metricsServerPath}.nodes`, `${metricsServerPath}.pods`],
  },
  { flag: 'kube-config-context-name', kind: 'text', to: ['exportKubeConfig.context'] },
  { flag: 'out-kube-config-server', kind: 'text', to: ['exportKubeConfig.server'] },
  ...flagsSetByChart.map((flag) => ({ flag, dropReason: () => t`The chart sets this flag itself.` })),
  ...removedFlags.map((flag) => ({ flag, dropReason: () => t`This flag no longer exists.` })),
  { flag: 'sync', dropReason: () => t`Each resource type has its own switch under sync.` },
  { flag: 'service-name', dropReason: () => t`The Service is named after the virtual cluster.` },
  { flag: 'name', dropReason: () => t`The name of the release is used.` },
  { flag: 'port', dropReason: () => t`The port is 8443.` },
  { flag: 'enforce-node-selector', dropReason: () => t`The node selector is always enforced.` },
  { flag: 'default-image-registry', dropReason: () => t`Set controlPlane.advanced.defaultImageRegistry.` },
  { flag: 'enforce-pod-security-standard', dropReason: () => t`Set policies.podSecurityStandard.` },
]
