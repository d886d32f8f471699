import { t } from '../../../../i18n/index.ts'
import { networkRows, storeRows, workloadRows } from './cluster-rows.ts'
import { type LegacyRow, legacyConversions } from './row.ts'

// Tables that convert values of the charts before 0.20: each row maps an old key (`from`) to its current path
// (`to`, with alternatives from the newest to the oldest). A row with only a `dropReason` has no equivalent,
// and an `oldDefault` is dropped without a note. `LegacyRow` in `row.ts` explains the other fields.

const { keepIfTrue: trueOnly, baselineIfTrue } = legacyConversions

const policies = 'policies'
const olderEgress = `${policies}.networkPolicy.outgoingConnections.ipBlock`
const egress = `${policies}.networkPolicy.workload.publicEgress`

/** Isolation was one switch for 4 policies, which had no effect without it. */
const isolationRows: readonly LegacyRow[] = [
  { from: 'enabled', to: [`${policies}.networkPolicy.enabled`], convert: trueOnly },
  { from: 'enabled', to: [`${policies}.resourceQuota.enabled`], convert: trueOnly },
  { from: 'enabled', to: [`${policies}.limitRange.enabled`], convert: trueOnly },
  { from: 'enabled', to: [`${policies}.podSecurityStandard`], convert: baselineIfTrue },
  { from: 'podSecurityStandard', to: [`${policies}.podSecurityStandard`], oldDefault: 'baseline' },
  { from: 'networkPolicy.enabled', to: [`${policies}.networkPolicy.enabled`] },
  { from: 'networkPolicy.outgoingConnections.ipBlock.cidr', to: [`${egress}.cidr`, `${olderEgress}.cidr`] },
  {
    from: 'networkPolicy.outgoingConnections.ipBlock.except',
    to: [`${egress}.except`, `${olderEgress}.except`],
  },
  { from: 'resourceQuota.enabled', to: [`${policies}.resourceQuota.enabled`] },
  { from: 'resourceQuota.quota', to: [`${policies}.resourceQuota.quota`] },
  { from: 'resourceQuota.scopes', to: [`${policies}.resourceQuota.scopes`] },
  { from: 'resourceQuota.scopeSelector', to: [`${policies}.resourceQuota.scopeSelector`] },
  { from: 'limitRange.enabled', to: [`${policies}.limitRange.enabled`] },
  { from: 'limitRange.default', to: [`${policies}.limitRange.default`] },
  { from: 'limitRange.defaultRequest', to: [`${policies}.limitRange.defaultRequest`] },
  {
    from: 'namespace',
    to: ['experimental.syncSettings.targetNamespace'],
    hint: () => t`Charts after 0.28 require workloads to run in the namespace of the virtual cluster.`,
  },
  {
    from: 'nodeProxyPermission',
    dropReason: () => t`Add the rule to rbac.clusterRole.extraRules.`,
    oldDefault: { enabled: false },
  },
].map((row) => ({
  ...row,
  from: `isolation.${row.from}`,
  // All other keys only had an effect with `isolation.enabled: true`. If not, one note is added at
  // `isolation`.
  ...(row.from !== 'enabled' && {
    condition: {
      path: 'isolation.enabled',
      requiredValue: true,
      reportedPath: 'isolation',
      dropReason: () => t`These settings had no effect, because isolation is disabled.`,
    },
  }),
}))

const platform = 'platform.apiKey'
const external = 'external.platform.apiKey'

/** Policies, permissions, licence, plugins and other top-level settings. Source as for `syncRows`. */
const policyRows: readonly LegacyRow[] = [
  ...isolationRows,
  {
    from: 'openshift.enable',
    to: ['rbac.role.extraRules'],
    convert: legacyConversions.openShiftRule,
    appendsToList: true,
  },
  { from: 'rbac.role.create', to: ['rbac.role.enabled'] },
  { from: 'rbac.role.extraRules', to: ['rbac.role.extraRules'], appendsToList: true },
  {
    from: 'rbac.role.excludedApiResources',
    dropReason: () =>
      t`Permissions cannot be removed one by one; rbac.role.overwriteRules replaces all of them.`,
  },
  { from: 'rbac.clusterRole.create', to: ['rbac.clusterRole.enabled'], convert: trueOnly },
  { from: 'rbac.clusterRole.extraRules', to: ['rbac.clusterRole.extraRules'], appendsToList: true },
  { from: 'serviceAccount.create', to: ['controlPlane.advanced.serviceAccount.enabled'] },
  { from: 'serviceAccount.name', to: ['controlPlane.advanced.serviceAccount.name'] },
  {
    from: 'serviceAccount.imagePullSecrets',
    to: ['controlPlane.advanced.serviceAccount.imagePullSecrets'],
  },
  {
    from: 'workloadServiceAccount.annotations',
    to: ['controlPlane.advanced.workloadServiceAccount.annotations'],
  },
  { from: 'podDisruptionBudget.enabled', to: ['controlPlane.advanced.podDisruptionBudget.enabled'] },
  {
    from: 'podDisruptionBudget.minAvailable',
    to: ['controlPlane.advanced.podDisruptionBudget.minAvailable'],
  },
  {
    from: 'podDisruptionBudget.maxUnavailable',
    to: ['controlPlane.advanced.podDisruptionBudget.maxUnavailable'],
  },
  { from: 'globalAnnotations', to: ['controlPlane.advanced.globalMetadata.annotations'] },
  {
    from: 'defaultImageRegistry',
    to: ['controlPlane.advanced.defaultImageRegistry'],
    convert: legacyConversions.removeTrailingSlash,
  },
  { from: 'pro', to: ['pro'], convert: trueOnly },
  {
    from: 'proLicenseSecret',
    to: [`${platform}.secretName`, `${external}.secretName`],
    convert: legacyConversions.extractSecretName,
  },
  {
    from: 'proLicenseSecret',
    to: [`${platform}.namespace`, `${external}.namespace`],
    convert: legacyConversions.extractSecretNamespace,
  },
  { from: 'plugin', to: ['plugin'] },
  { from: 'monitoring.serviceMonitor.enabled', to: ['controlPlane.serviceMonitor.enabled'] },
  ...['admission', 'centralAdmission'].flatMap((from) =>
    ['validatingWebhooks', 'mutatingWebhooks'].map((key) => ({
      from: `${from}.${key}`,
      to: [`policies.centralAdmission.${key}`],
    })),
  ),
  {
    from: 'rbac.role.extended',
    dropReason: () =>
      t`The Role contains the rules that the settings need; add others in rbac.role.extraRules.`,
    oldDefault: false,
  },
  ...['image', 'resources', 'dev'].map((key) => ({
    from: `hostpathMapper.${key}`,
    dropReason: () => t`The mapper comes with the chart and has no settings of its own.`,
  })),
  {
    from: 'job',
    dropReason: () => t`The control plane creates its certificates itself, so the job no longer exists.`,
  },
  { from: 'hostpathMapper.enabled', to: ['controlPlane.hostPathMapper.enabled'] },
  { from: 'telemetry.disabled', to: ['telemetry.enabled'], convert: legacyConversions.falseIfTrue },
  ...['instanceCreator', 'machineID', 'platformUserID', 'platformInstanceID'].map((key) => ({
    from: `telemetry.${key}`,
    to: [`telemetry.${key}`],
    oldDefault: key === 'instanceCreator' ? 'helm' : '',
  })),
  { from: 'init.manifests', to: ['experimental.deploy.vcluster.manifests'] },
  {
    from: 'init.manifestsTemplate',
    to: ['experimental.deploy.vcluster.manifestsTemplate'],
  },
  { from: 'init.helm', to: ['experimental.deploy.vcluster.helm'] },
  { from: 'headless', to: ['experimental.isolatedControlPlane.headless'], convert: trueOnly },
  { from: 'noopSyncer.enabled', to: ['experimental.syncSettings.disableSync'], convert: trueOnly },
  {
    from: 'noopSyncer.synck8sService',
    to: ['experimental.syncSettings.rewriteKubernetesService'],
    convert: trueOnly,
  },
  ...Object.entries({
    kubeConfig: 'kubeConfig',
    clientCaCert: 'clientCACert',
    serverCaCert: 'serverCACert',
    serverCaKey: 'serverCAKey',
    requestHeaderCaCert: 'requestHeaderCACert',
  }).map(([key, currentKey]) => ({
    from: `noopSyncer.secret.${key}`,
    to: [`experimental.virtualClusterKubeConfig.${currentKey}`],
  })),
  {
    from: 'nameOverride',
    dropReason: () => t`Objects are named after the virtual cluster.`,
  },
  { from: 'fullnameOverride', dropReason: () => t`Objects are named after the virtual cluster.` },
]

const { parseLabels: labels, parseYamlMap: parsed } = legacyConversions

const toHostKeys: Readonly<Record<string, string>> = {
  services: 'services',
  configmaps: 'configMaps',
  secrets: 'secrets',
  endpoints: 'endpoints',
  pods: 'pods',
  persistentvolumeclaims: 'persistentVolumeClaims',
  ingresses: 'ingresses',
  persistentvolumes: 'persistentVolumes',
  storageclasses: 'storageClasses',
  priorityclasses: 'priorityClasses',
  networkpolicies: 'networkPolicies',
  poddisruptionbudgets: 'podDisruptionBudgets',
  serviceaccounts: 'serviceAccounts',
}
const fromHostKeys: Readonly<Record<string, string>> = {
  events: 'events',
  ingressclasses: 'ingressClasses',
  hoststorageclasses: 'storageClasses',
  'legacy-storageclasses': 'storageClasses',
  nodes: 'nodes',
  csistoragecapacities: 'csiStorageCapacities',
  csinodes: 'csiNodes',
  csidrivers: 'csiDrivers',
}
const buildSwitchRows = (names: Readonly<Record<string, string>>, direction: string): readonly LegacyRow[] =>
  Object.entries(names).map(([oldKey, currentKey]) => ({
    from: `sync.${oldKey}.enabled`,
    to: [`sync.${direction}.${currentKey}.enabled`],
  }))

const scheduler = 'controlPlane.advanced.virtualScheduler.enabled'
const explainObsoletePermission = (): string =>
  t`The Role of the control plane no longer needs a setting for this.`

/** `sync.*` of the charts before 0.20. Source: config/legacyconfig in loft-sh/vcluster, v0.20 to v0.31. */
const syncRows: readonly LegacyRow[] = [
  // Later rows win, as in the old charts: an explicit setting for classes overrides the one implied by
  // ingresses.
  { from: 'sync.ingresses.enabled', to: ['sync.fromHost.ingressClasses.enabled'], convert: trueOnly },
  {
    from: 'sync.fake-nodes.enabled',
    dropReason: () => t`Nodes that are not synced are always fake.`,
    oldDefault: true,
  },
  {
    from: 'sync.fake-persistentvolumes.enabled',
    dropReason: () => t`Volumes that are not synced are always fake.`,
    oldDefault: true,
  },
  ...buildSwitchRows(toHostKeys, 'toHost'),
  ...buildSwitchRows(fromHostKeys, 'fromHost'),
  {
    from: 'sync.volumesnapshots.enabled',
    to: ['sync.toHost.volumeSnapshots.enabled'],
    dropReason: () => t`Charts since 0.36 reject this setting.`,
    oldDefault: false,
  },
  { from: 'sync.configmaps.all', to: ['sync.toHost.configMaps.all'] },
  { from: 'sync.secrets.all', to: ['sync.toHost.secrets.all'] },
  { from: 'sync.pods.ephemeralContainers', dropReason: explainObsoletePermission, oldDefault: false },
  { from: 'sync.pods.status', dropReason: explainObsoletePermission, oldDefault: false },
  { from: 'sync.nodes.fakeKubeletIPs', to: ['networking.advanced.proxyKubelets.byIP'] },
  { from: 'sync.nodes.syncAllNodes', to: ['sync.fromHost.nodes.selector.all'] },
  { from: 'sync.nodes.nodeSelector', to: ['sync.fromHost.nodes.selector.labels'], convert: labels },
  {
    from: 'sync.nodes.enableScheduler',
    to: ['controlPlane.distro.k8s.scheduler.enabled', scheduler],
    distros: ['k8s', 'eks'],
  },
  { from: 'sync.nodes.enableScheduler', to: [scheduler], distros: ['k3s', 'k0s'] },
  { from: 'sync.nodes.syncNodeChanges', to: ['sync.fromHost.nodes.syncBackChanges'] },
  {
    from: 'sync.nodes.reservedResources',
    dropReason: () => t`Resources of the nodes in the virtual cluster can no longer be reserved.`,
    oldDefault: { cpu: '', memory: '', ephemeralStorage: '' },
  },
  {
    from: 'sync.generic.config',
    to: ['experimental.genericSync'],
    convert: parsed,
    hint: () =>
      t`Charts after 0.27 sync custom resources with sync.toHost.customResources and sync.fromHost.customResources.`,
  },
  { from: 'sync.generic.role.extraRules', to: ['experimental.genericSync.role.extraRules'] },
  { from: 'sync.generic.clusterRole.extraRules', to: ['experimental.genericSync.clusterRole.extraRules'] },
]

/**
 * The conversion of every key of the charts before 0.20, except the few in `convert-legacy.ts` and
 * `convert-flags.ts`.
 */
export const legacyRows: readonly LegacyRow[] = [
  ...syncRows,
  ...workloadRows,
  ...storeRows,
  ...networkRows,
  ...policyRows,
]
