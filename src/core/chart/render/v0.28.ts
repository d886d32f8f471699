import { isTruthyInGo, printAndParseInQuotes } from '../../text/go/print.ts'
import { type TemplateContext, deriveOlderChart } from './context.ts'
import { whenTruthy, whenAny, alwaysTrue, whenAll } from './templates/conditions.ts'
import { emulateUnquotedValue } from './templates/helm-idioms.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'
import { buildPolicyRule, coreApiGroup, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newerChart } from './v0.29.ts'

// The Helm templates of vCluster chart 0.28, written as their differences from chart 0.29.

const newerParts = newerChart.versionSpecific

const externalSecretsSyncPath = 'integrations.externalSecrets.sync'
const whenExternalSecretsEnabled = whenTruthy('integrations.externalSecrets.enabled')

// Besides the switches of chart 0.29, chart 0.28 accepts the older ones without `toHost` and `fromHost`.
const whenSecretStoresSynced = whenAny(
  whenTruthy(`${externalSecretsSyncPath}.stores.enabled`),
  whenTruthy(`${externalSecretsSyncPath}.toHost.stores.enabled`),
)
const whenClusterSecretStoresSynced = whenAny(
  whenTruthy(`${externalSecretsSyncPath}.clusterStores.enabled`),
  whenTruthy(`${externalSecretsSyncPath}.fromHost.clusterStores.enabled`),
)

// In the next three tables, an entry replaces the entry of the same name in chart 0.29, and null removes it.
const roleRules = replaceRemoveOrInsertEntries(newerParts.roleRules, {
  // Chart 0.28 has no separate rule for events. This rule lets it read them.
  endpointsAndLogs: grantRulesWhen(
    alwaysTrue,
    buildPolicyRule(coreApiGroup, ['endpoints', 'events', 'pods/log'], rbacVerbs.getListWatch),
  ),
  events: null,
  secretStores: grantRulesWhen(
    whenAll(whenExternalSecretsEnabled, whenSecretStoresSynced),
    buildPolicyRule('external-secrets.io', ['secretstores'], rbacVerbs.all),
  ),
})

const clusterRoleRules = replaceRemoveOrInsertEntries(newerParts.clusterRoleRules, {
  clusterSecretStores: grantRulesWhen(
    whenAll(whenExternalSecretsEnabled, whenClusterSecretStoresSynced),
    buildPolicyRule('external-secrets.io', ['clustersecretstores'], rbacVerbs.getListWatch),
  ),
})

// Chart 0.28 lacks this Helm helper, so a template in the values cannot call it with `include`.
const namedTemplates = replaceRemoveOrInsertEntries(newerParts.namedTemplates, {
  'vcluster.version.label': null,
})

export const chart = deriveOlderChart(newerChart, {
  versionSpecific: { roleRules, clusterRoleRules, namedTemplates, getPolicyNamespace, formatChartLabel },
})

/**
 * Returns the namespace of the quota, the limit range and the network policy for the tenants' pods. Unlike in
 * chart 0.29, it need not be that of the release.
 */
function getPolicyNamespace(context: TemplateContext): string {
  const targetNamespace = context.getValue('experimental.syncSettings.targetNamespace')
  return emulateUnquotedValue(isTruthyInGo(targetNamespace) ? targetNamespace : context.release.namespace)
}

/**
 * Returns the chart's name and version, as YAML reads them from the quoted string in the template. Unlike
 * later charts, this one does not make them a valid label value.
 */
function formatChartLabel(context: TemplateContext): string {
  return printAndParseInQuotes(`${context.chart.name}-${context.chart.version}`)
}
