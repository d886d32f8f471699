import type { JsonObject, Path } from '../../../text/json.ts'
import { read, unsetAtPath } from '../../../text/values/tree.ts'
import type { RuleContext } from '../../engine/rule.ts'
import {
  type Grant,
  listGrants,
  isClusterWideGrant,
  isPermissionGranted,
  readRbacRuleList,
} from '../../../cluster/topology/rbac-grants.ts'
import { omitLocalMappings } from '../../../cluster/needs/permissions.ts'
import { alwaysListedResources, findSyncDirection } from './synced-resources.ts'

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
  // With no overrides, the chart grants cluster-wide permissions only for volume snapshots. They count as
  // missing only if their resource is synced.
  const optionalGrants = renderRbacGrants(context, {}).filter(isClusterWideGrant)
  const neededGrants = renderRbacGrants(
    context,
    restoreDefaultRole(omitLocalMappings(overrides, context.release.namespace), rolePath),
  )
  return neededGrants.flatMap((neededGrant) =>
    listUngrantedRules(neededGrant, userGrants).flatMap((rbacRule) =>
      findBlockedSync(context.values, rolePath, rbacRule)
        ? [rbacRule]
        : listUngrantedRules({ ...neededGrant, rbacRule }, optionalGrants),
    ),
  )
}

/** Returns the direction of the sync that cannot start without this result of `findMissingRbacRules`. */
export function findBlockedSync(
  values: JsonObject,
  rolePath: Path,
  missingRule: JsonObject,
): ReturnType<typeof findSyncDirection> {
  // Without `watch` alone, the control plane lists again and again, which only delays the sync.
  if (!readRbacRuleList(missingRule, 'verbs').includes('list')) return null
  const [apiGroup = ''] = readRbacRuleList(missingRule, 'apiGroups')
  const [resource = ''] = readRbacRuleList(missingRule, 'resources')
  // The ClusterRole has these for other namespaces, which may be unused or have a Role of their own.
  if (rolePath.includes('clusterRole') && alwaysListedResources.includes(resource)) return null
  return findSyncDirection(values, apiGroup, resource)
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
  const usableGrants = presentGrants.filter(
    (grant) => isLimitedToNames(rbacRule) || !isLimitedToNames(grant.rbacRule),
  )
  const ungrantedRules: JsonObject[] = []
  for (const apiGroup of readRbacRuleList(rbacRule, 'apiGroups')) {
    for (const resource of readRbacRuleList(rbacRule, 'resources')) {
      const missingVerbs = readRbacRuleList(rbacRule, 'verbs').filter(
        (verb) => !isPermissionGranted(usableGrants, { namespace, apiGroup, resource, verb }),
      )
      if (missingVerbs.length === 0) continue
      ungrantedRules.push({ ...rbacRule, apiGroups: [apiGroup], resources: [resource], verbs: missingVerbs })
    }
  }
  return ungrantedRules
}

const isLimitedToNames = (rbacRule: JsonObject): boolean => read.list(rbacRule, ['resourceNames']).length > 0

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
