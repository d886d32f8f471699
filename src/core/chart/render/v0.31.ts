import { toGoStringOrEmpty, toGoStringOrNull, isTruthyInGo } from '../../text/go/print.ts'
import type { Json } from '../../text/json.ts'
import { type TemplateContext, type PlatformKeyLocation, deriveOlderChart } from './context.ts'
import { alwaysTrue, digWithFallback } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'
import { buildPolicyRule, coreApiGroup, grantRulesWhen } from './templates/rbac.ts'
import { chart as newerChart } from './v0.32.ts'

// The Helm templates of vCluster chart 0.31, written as their differences from chart 0.32.

const newerParts = newerChart.versionSpecific

// Chart 0.31 supports neither resizing pods nor dynamic resource allocation, so `null` removes their entries
// from the three RBAC tables.
const roleRules = replaceRemoveOrInsertEntries(newerParts.roleRules, {
  podsResize: null,
  // Chart 0.32 also has a rule for the API group `events.k8s.io`.
  events: grantRulesWhen(
    alwaysTrue,
    buildPolicyRule(coreApiGroup, ['events'], ['create', 'get', 'list', 'watch']),
  ),
  resourceClaims: null,
  resourceClaimTemplates: null,
})

const clusterRoleRules = replaceRemoveOrInsertEntries(newerParts.clusterRoleRules, { deviceClasses: null })

const conditionsNeedingClusterRole = replaceRemoveOrInsertEntries(newerParts.conditionsNeedingClusterRole, {
  resourceClaims: null,
  resourceClaimTemplates: null,
  deviceClasses: null,
})

export const chart = deriveOlderChart(newerChart, {
  versionSpecific: { roleRules, clusterRoleRules, conditionsNeedingClusterRole, readPlatformKeyLocation },
})

/**
 * Reads where the API key of vCluster Platform is stored. In chart 0.31, these settings are below `external`,
 * which the schema does not restrict. An empty Secret name stays empty, whereas chart 0.32 replaces it with
 * the default name.
 *
 * Source: the Helm helpers `vcluster.rbac.createPlatformSecretRole`, `platformSecretNamespace` and
 * `platformSecretName` in the chart's templates/_rbac.tpl.
 */
function readPlatformKeyLocation(context: TemplateContext): PlatformKeyLocation {
  const externalSettings = context.getValue('external')
  const readApiKeySetting = (key: string, { fallback }: { fallback: Json }): Json =>
    digWithFallback(externalSettings, ['platform', 'apiKey', key], fallback)
  const namespace = readApiKeySetting('namespace', { fallback: null })
  const createRbac = readApiKeySetting('createRBAC', { fallback: true })
  const secretName = readApiKeySetting('secretName', { fallback: 'vcluster-platform-api-key' })
  return {
    createsRbac: isTruthyInGo(createRbac),
    namespace: toGoStringOrEmpty(isTruthyInGo(namespace) ? namespace : context.release.namespace),
    secretName: toGoStringOrNull(secretName),
  }
}
