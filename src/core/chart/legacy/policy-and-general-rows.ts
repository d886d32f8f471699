import { t } from '../../../i18n/index.ts'
import { type LegacyRow, legacyConversions } from './row.ts'

// Converts the values of the charts before 0.20 for isolation policies, permissions, the licence, plugins and
// other top-level settings.
//
// Each row moves the value of an old key (`from`) to the first key in `to` that the new chart has. `convert`
// changes the value on the way, and `hint` is shown to the user. With `appendsToList`, the items are added to
// the list at the new key. `dropReason` says why the value is dropped if there is no `to`, or if the new
// chart cannot take the value. A value that equals `oldDefault` is dropped silently. An old key has several
// rows if it sets several new keys.
//
// Source: config/legacyconfig in loft-sh/vcluster, v0.20 to v0.31.

const { baselineIfTrue, keepIfTrue } = legacyConversions

const olderEgressPath = 'policies.networkPolicy.outgoingConnections.ipBlock'
const egressPath = 'policies.networkPolicy.workload.publicEgress'
const apiKeyPath = 'platform.apiKey'
const olderApiKeyPath = 'external.platform.apiKey'

/**
 * The keys below `isolation` only had an effect with `isolation.enabled: true`. Without that switch, they are
 * dropped with one note for the whole section.
 */
const isolationCondition: NonNullable<LegacyRow['condition']> = {
  path: 'isolation.enabled',
  requiredValue: true,
  reportedPath: 'isolation',
  dropReason: () => t`These settings had no effect, because isolation is disabled.`,
}

/** `isolation.enabled` was one switch for four policies. */
const isolationSwitchRows: readonly LegacyRow[] = [
  { from: 'isolation.enabled', to: ['policies.networkPolicy.enabled'], convert: keepIfTrue },
  { from: 'isolation.enabled', to: ['policies.resourceQuota.enabled'], convert: keepIfTrue },
  { from: 'isolation.enabled', to: ['policies.limitRange.enabled'], convert: keepIfTrue },
  { from: 'isolation.enabled', to: ['policies.podSecurityStandard'], convert: baselineIfTrue },
]

const isolationSettingRows: readonly LegacyRow[] = [
  { from: 'isolation.podSecurityStandard', to: ['policies.podSecurityStandard'], oldDefault: 'baseline' },
  { from: 'isolation.networkPolicy.enabled', to: ['policies.networkPolicy.enabled'] },
  {
    from: 'isolation.networkPolicy.outgoingConnections.ipBlock.cidr',
    to: [`${egressPath}.cidr`, `${olderEgressPath}.cidr`],
  },
  {
    from: 'isolation.networkPolicy.outgoingConnections.ipBlock.except',
    to: [`${egressPath}.except`, `${olderEgressPath}.except`],
  },
  { from: 'isolation.resourceQuota.enabled', to: ['policies.resourceQuota.enabled'] },
  { from: 'isolation.resourceQuota.quota', to: ['policies.resourceQuota.quota'] },
  { from: 'isolation.resourceQuota.scopes', to: ['policies.resourceQuota.scopes'] },
  { from: 'isolation.resourceQuota.scopeSelector', to: ['policies.resourceQuota.scopeSelector'] },
  { from: 'isolation.limitRange.enabled', to: ['policies.limitRange.enabled'] },
  { from: 'isolation.limitRange.default', to: ['policies.limitRange.default'] },
  { from: 'isolation.limitRange.defaultRequest', to: ['policies.limitRange.defaultRequest'] },
  {
    from: 'isolation.namespace',
    to: ['experimental.syncSettings.targetNamespace'],
    hint: () => t`Charts after 0.28 require workloads to run in the namespace of the virtual cluster.`,
  },
  {
    from: 'isolation.nodeProxyPermission',
    dropReason: () => t`Add the rule to rbac.clusterRole.extraRules.`,
    oldDefault: { enabled: false },
  },
]

export const policyAndGeneralRows: readonly LegacyRow[] = [
  ...isolationSwitchRows,
  ...isolationSettingRows.map((row) => ({ ...row, condition: isolationCondition })),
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
  { from: 'rbac.clusterRole.create', to: ['rbac.clusterRole.enabled'], convert: keepIfTrue },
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
  { from: 'pro', to: ['pro'], convert: keepIfTrue },
  {
    from: 'proLicenseSecret',
    to: [`${apiKeyPath}.secretName`, `${olderApiKeyPath}.secretName`],
    convert: legacyConversions.extractSecretName,
  },
  {
    from: 'proLicenseSecret',
    to: [`${apiKeyPath}.namespace`, `${olderApiKeyPath}.namespace`],
    convert: legacyConversions.extractSecretNamespace,
  },
  { from: 'plugin', to: ['plugin'] },
  { from: 'monitoring.serviceMonitor.enabled', to: ['controlPlane.serviceMonitor.enabled'] },
  ...['admission', 'centralAdmission'].flatMap((oldSection) =>
    ['validatingWebhooks', 'mutatingWebhooks'].map((key) => ({
      from: `${oldSection}.${key}`,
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
  { from: 'headless', to: ['experimental.isolatedControlPlane.headless'], convert: keepIfTrue },
  { from: 'noopSyncer.enabled', to: ['experimental.syncSettings.disableSync'], convert: keepIfTrue },
  {
    from: 'noopSyncer.synck8sService',
    to: ['experimental.syncSettings.rewriteKubernetesService'],
    convert: keepIfTrue,
  },
  ...Object.entries({
    kubeConfig: 'kubeConfig',
    clientCaCert: 'clientCACert',
    serverCaCert: 'serverCACert',
    serverCaKey: 'serverCAKey',
    requestHeaderCaCert: 'requestHeaderCACert',
  }).map(([oldKey, newKey]) => ({
    from: `noopSyncer.secret.${oldKey}`,
    to: [`experimental.virtualClusterKubeConfig.${newKey}`],
  })),
  {
    from: 'nameOverride',
    dropReason: () => t`Objects are named after the virtual cluster.`,
  },
  { from: 'fullnameOverride', dropReason: () => t`Objects are named after the virtual cluster.` },
]
