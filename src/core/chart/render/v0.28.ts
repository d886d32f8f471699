import { isTruthyInGo, printDoubleQuoted } from '../../text/go/print.ts'
import { type NetworkParts, type RbacParts, type TemplateContext, overlay } from './context.ts'
import { renderUnquoted } from './templates/raw.ts'
import { buildPolicyRule, coreApiGroup, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newer } from './v0.29.ts'
import { whenEnabled, whenAny, unconditional, whenAll } from './templates/conditions.ts'
import { reviseEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.28, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature.

// The quota, the limit range and the network policy can be in another namespace, and `vcluster.version.label`
// does not exist yet.

const { 'vcluster.version.label': _, ...namedTemplates } = newer.parts.named

const networkParts = {
  policyNamespace: (context) => {
    const target = context.value('experimental.syncSettings.targetNamespace')
    return renderUnquoted(isTruthyInGo(target) ? target : context.release.namespace)
  },
  named: namedTemplates,
} satisfies Partial<NetworkParts>

// The roles still honour the older layout of `externalSecrets.sync`.

const syncSection = 'integrations.externalSecrets.sync'
const hasExternalSecrets = whenEnabled('integrations.externalSecrets.enabled')

const rbacParts = {
  roleRules: reviseEntries(newer.parts.roleRules, {
    endpointsAndLogs: grantRulesWhen(
      unconditional,
      buildPolicyRule(coreApiGroup, ['endpoints', 'events', 'pods/log'], rbacVerbs.read),
    ),
    events: null,
    secretStores: grantRulesWhen(
      whenAll(
        hasExternalSecrets,
        whenAny(
          whenEnabled(`${syncSection}.stores.enabled`),
          whenEnabled(`${syncSection}.toHost.stores.enabled`),
        ),
      ),
      buildPolicyRule('external-secrets.io', ['secretstores'], rbacVerbs.all),
    ),
  }),
  clusterRoleRules: reviseEntries(newer.parts.clusterRoleRules, {
    clusterSecretStores: grantRulesWhen(
      whenAll(
        hasExternalSecrets,
        whenAny(
          whenEnabled(`${syncSection}.clusterStores.enabled`),
          whenEnabled(`${syncSection}.fromHost.clusterStores.enabled`),
        ),
      ),
      buildPolicyRule('external-secrets.io', ['clustersecretstores'], rbacVerbs.read),
    ),
  }),
} satisfies Partial<RbacParts>

/**
 * Joins the chart's name and version. Unlike later charts, this one does not make them a valid label value.
 */
const formatChartLabel = ({ chart }: TemplateContext): string =>
  printDoubleQuoted(`${chart.name}-${chart.version}`)

/** Chart 0.28, as changes to 0.29. */
export const chart = overlay(newer, {
  templates: {},
  parts: { ...networkParts, ...rbacParts, chartLabel: formatChartLabel },
})
