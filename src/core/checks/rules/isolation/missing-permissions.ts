import type { JsonObject, Path } from '../../../text/json.ts'
import { unsetAtPath } from '../../../text/values/tree.ts'
import type { RuleContext } from '../../engine/rule.ts'
import {
  type Grant,
  listGrants,
  isClusterWideGrant,
  isPermissionGranted,
  readRbacRuleList,
} from '../../../cluster/needs/rbac-grants.ts'
import { omitLocalMappings } from '../../../cluster/needs/permissions.ts'

// Finds the permissions that the control plane lacks in the host cluster. It renders the chart with its
// default Role or ClusterRole, and compares the result with what the user's values grant.

/**
 * Lists the RBAC rules that the chart would create by default but that these overrides do not grant, one for
 * each resource. `rolePath` is `rbac.role` or `rbac.clusterRole`.
 */
export function findMissingRbacRules(
  context: RuleContext,
  rolePath: Path,
  overrides: JsonObject,
): readonly JsonObject[] {
  const userGrants = renderRbacGrants(context, overrides)
  // With no overrides, the chart grants cluster-wide permissions only for volume snapshots. Nothing else
  // needs them, so they are never reported as missing.
  const optionalGrants = renderRbacGrants(context, {}).filter(isClusterWideGrant)
  const presentOrOptionalGrants = [...userGrants, ...optionalGrants]
  const neededGrants = renderRbacGrants(
    context,
    restoreDefaultRole(omitLocalMappings(overrides, context.release.namespace), rolePath),
  )
  return neededGrants.flatMap((neededGrant) => listUngrantedRules(neededGrant, presentOrOptionalGrants))
}

/** Removes the two settings that keep the chart from rendering its default Role or ClusterRole. */
function restoreDefaultRole(overrides: JsonObject, rolePath: Path): JsonObject {
  const overridesWithoutSwitch = unsetAtPath(overrides, [...rolePath, 'enabled'])
  return unsetAtPath(overridesWithoutSwitch, [...rolePath, 'overwriteRules'])
}

/** Splits a needed grant into one RBAC rule for each resource, with only the verbs that are not granted. */
function listUngrantedRules(
  { rbacRule, namespace }: Grant,
  presentGrants: readonly Grant[],
): readonly JsonObject[] {
  const ungrantedRules: JsonObject[] = []
  for (const apiGroup of readRbacRuleList(rbacRule, 'apiGroups')) {
    for (const resource of readRbacRuleList(rbacRule, 'resources')) {
      const missingVerbs = readRbacRuleList(rbacRule, 'verbs').filter(
        (verb) => !isPermissionGranted(presentGrants, { namespace, apiGroup, resource, verb }),
      )
      if (missingVerbs.length === 0) continue
      ungrantedRules.push({ ...rbacRule, apiGroups: [apiGroup], resources: [resource], verbs: missingVerbs })
    }
  }
  return ungrantedRules
}

/**
 * Lists the grants of all Roles and ClusterRoles that the chart renders with these overrides. The list is
 * empty if the context cannot render the chart.
 */
export function renderRbacGrants(
  { renderObjectsForOverrides }: RuleContext,
  overrides: JsonObject,
): readonly Grant[] {
  return listGrants(renderObjectsForOverrides?.(overrides) ?? [])
}
