import { toGoStringOrEmpty, toGoStringOrNull, isTruthyInGo } from '../../text/go/print.ts'
import {
  type TemplateContext,
  type PlatformKeyLocation,
  type RbacParts,
  deriveOlderChart,
} from './context.ts'
import { buildPolicyRule, coreApiGroup, grantRulesWhen } from './templates/rbac.ts'
import { chart as newer } from './v0.32.ts'
import { alwaysTrue, digWithFallback } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.31, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature.
// `clusterRoleTriggers` are the conditions under which the chart creates a ClusterRole.

// templates/_rbac.tpl, vcluster.rbac.createPlatformSecretRole, platformSecretNamespace and platformSecretName

/**
 * Reads where the API key of vCluster Platform is stored. Here it is below `external`, which the schema does
 * not restrict, and an empty Secret name stays empty.
 */
function readPlatformKey(context: TemplateContext): PlatformKeyLocation {
  const external = context.getValue('external')
  const namespace = digWithFallback(external, ['platform', 'apiKey', 'namespace'], null)
  return {
    createsRbac: isTruthyInGo(digWithFallback(external, ['platform', 'apiKey', 'createRBAC'], true)),
    namespace: toGoStringOrEmpty(isTruthyInGo(namespace) ? namespace : context.release.namespace),
    secretName: toGoStringOrNull(
      digWithFallback(external, ['platform', 'apiKey', 'secretName'], 'vcluster-platform-api-key'),
    ),
  }
}

// The roles have no rules for dynamic resource allocation or for resizing pods yet.
const rbacParts = {
  roleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.roleRules, {
    podsResize: null,
    events: grantRulesWhen(
      alwaysTrue,
      buildPolicyRule(coreApiGroup, ['events'], ['create', 'get', 'list', 'watch']),
    ),
    resourceClaims: null,
    resourceClaimTemplates: null,
  }),
  clusterRoleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.clusterRoleRules, {
    deviceClasses: null,
  }),
  conditionsNeedingClusterRole: replaceRemoveOrInsertEntries(
    newer.versionSpecific.conditionsNeedingClusterRole,
    {
      resourceClaims: null,
      resourceClaimTemplates: null,
      deviceClasses: null,
    },
  ),
  readPlatformKeyLocation: readPlatformKey,
} satisfies Partial<RbacParts>

/** Chart 0.31, as changes to 0.32. */
export const chart = deriveOlderChart(newer, {
  templates: {},
  versionSpecific: { ...rbacParts },
})
