import { toGoStringOrEmpty, isTruthyInGo } from '../../text/go/print.ts'
import { type TemplateContext, deriveOlderChart } from './context.ts'
import { whenTruthy, whenAll } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'
import { buildPolicyRule, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { fullCoreResourceRules } from './templates/role-rules.ts'
import { buildSleepModeWakePorts } from './templates/services.ts'
import { grantCustomResourceRules } from './templates/shared-rules.ts'
import { chart as newerChart } from './v0.27.ts'
import { buildKonnectivityPorts } from './v0.30.ts'

// The Helm templates of vCluster chart 0.26, written as their differences from chart 0.27.

const newerParts = newerChart.versionSpecific

/** The Service has three ports for konnectivity, whereas charts 0.27 to 0.30 have one. */
const konnectivityPortsByName = { 'kon-agent': 8132, 'kon-admin': 8133, 'kon-health': 8134 }

const externalSecretsApiGroup = 'external-secrets.io'
const externalSecretsSyncPath = 'integrations.externalSecrets.sync'
const whenExternalSecretsEnabled = whenTruthy('integrations.externalSecrets.enabled')

const roleRules = replaceRemoveOrInsertEntries(newerParts.roleRules, {
  // Chart 0.27 grants fewer rights if the nodes are private. Chart 0.26 always grants all of them.
  coreResources: () => fullCoreResourceRules,
  // Unlike in chart 0.27, this rule has a switch of its own.
  externalSecrets: grantRulesWhen(
    whenAll(whenExternalSecretsEnabled, whenTruthy(`${externalSecretsSyncPath}.externalSecrets.enabled`)),
    buildPolicyRule(externalSecretsApiGroup, ['externalsecrets'], rbacVerbs.all),
  ),
  // Chart 0.27 also grants this rule for `integrations.externalSecrets.sync.toHost.stores.enabled`.
  secretStores: grantRulesWhen(
    whenAll(whenExternalSecretsEnabled, whenTruthy(`${externalSecretsSyncPath}.stores.enabled`)),
    buildPolicyRule(externalSecretsApiGroup, ['secretstores'], rbacVerbs.all),
  ),
  // In chart 0.26, the key of a custom resource has no `/version` suffix to remove.
  customResources: grantCustomResourceRules('sync.toHost.customResources', rbacVerbs.all, {
    hasVersionSuffix: false,
  }),
})

const clusterRoleRules = replaceRemoveOrInsertEntries(newerParts.clusterRoleRules, {
  // Chart 0.27 also grants this rule for `integrations.externalSecrets.sync.fromHost.clusterStores.enabled`.
  clusterSecretStores: grantRulesWhen(
    whenAll(whenExternalSecretsEnabled, whenTruthy(`${externalSecretsSyncPath}.clusterStores.enabled`)),
    buildPolicyRule(externalSecretsApiGroup, ['clustersecretstores'], rbacVerbs.getListWatch),
  ),
  customResources: grantCustomResourceRules('sync.fromHost.customResources', rbacVerbs.getListWatch, {
    hasVersionSuffix: false,
  }),
})

export const chart = deriveOlderChart(newerChart, {
  versionSpecific: {
    roleRules,
    clusterRoleRules,
    buildExtraServicePorts: (context) => [
      ...buildKonnectivityPorts(context, konnectivityPortsByName),
      ...buildSleepModeWakePorts(context),
    ],
    formatKubernetesImageTag,
  },
})

/**
 * Reproduces the Helm helper `vcluster.k8s.image.tag`. The `-full` image includes the binaries for nodes.
 * Chart 0.27 uses it for all private nodes, and chart 0.26 only if they import these binaries.
 */
function formatKubernetesImageTag(context: TemplateContext): string {
  const version = context.getValue('controlPlane.distro.k8s.version')
  const needsFullImage =
    isTruthyInGo(context.getValue('privateNodes.enabled')) &&
    isTruthyInGo(context.getValue('privateNodes.importNodeBinaries'))
  const tag = isTruthyInGo(version) ? version : context.getValue('controlPlane.distro.k8s.image.tag')
  const suffix = needsFullImage ? '-full' : ''
  return `${toGoStringOrEmpty(tag)}${suffix}`
}
