import { isTruthyInGo, printAndParseInQuotes } from '../../text/go/print.ts'
import { type NetworkParts, type RbacParts, type TemplateContext, deriveOlderChart } from './context.ts'
import { emulateUnquotedValue } from './templates/helm-idioms.ts'
import { buildPolicyRule, coreApiGroup, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newer } from './v0.29.ts'
import { whenTruthy, whenAny, alwaysTrue, whenAll } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.28, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature.

// The quota, the limit range and the network policy can be in another namespace, and `vcluster.version.label`
// does not exist yet.

const { 'vcluster.version.label': _, ...namedTemplates } = newer.versionSpecific.namedTemplates

const networkParts = {
  getPolicyNamespace: (context) => {
    const target = context.getValue('experimental.syncSettings.targetNamespace')
    return emulateUnquotedValue(isTruthyInGo(target) ? target : context.release.namespace)
  },
  namedTemplates,
} satisfies Partial<NetworkParts>

// The roles still honour the older layout of `externalSecrets.sync`.

const syncSection = 'integrations.externalSecrets.sync'
const hasExternalSecrets = whenTruthy('integrations.externalSecrets.enabled')

const rbacParts = {
  roleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.roleRules, {
    endpointsAndLogs: grantRulesWhen(
      alwaysTrue,
      buildPolicyRule(coreApiGroup, ['endpoints', 'events', 'pods/log'], rbacVerbs.getListWatch),
    ),
    events: null,
    secretStores: grantRulesWhen(
      whenAll(
        hasExternalSecrets,
        whenAny(
          whenTruthy(`${syncSection}.stores.enabled`),
          whenTruthy(`${syncSection}.toHost.stores.enabled`),
        ),
      ),
      buildPolicyRule('external-secrets.io', ['secretstores'], rbacVerbs.all),
    ),
  }),
  clusterRoleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.clusterRoleRules, {
    clusterSecretStores: grantRulesWhen(
      whenAll(
        hasExternalSecrets,
        whenAny(
          whenTruthy(`${syncSection}.clusterStores.enabled`),
          whenTruthy(`${syncSection}.fromHost.clusterStores.enabled`),
        ),
      ),
      buildPolicyRule('external-secrets.io', ['clustersecretstores'], rbacVerbs.getListWatch),
    ),
  }),
} satisfies Partial<RbacParts>

/**
 * Joins the chart's name and version. Unlike later charts, this one does not make them a valid label value.
 */
const formatChartLabel = ({ chart }: TemplateContext): string =>
  printAndParseInQuotes(`${chart.name}-${chart.version}`)

/** Chart 0.28, as changes to 0.29. */
export const chart = deriveOlderChart(newer, {
  templates: {},
  versionSpecific: { ...networkParts, ...rbacParts, formatChartLabel },
})
