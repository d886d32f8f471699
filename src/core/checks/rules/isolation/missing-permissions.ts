import type { JsonObject, Path } from '../../../text/json.ts'
import { read, unsetAtPath } from '../../../text/values/tree.ts'
import type { RuleContext } from '../../engine/rule.ts'

// Finds the permissions that the control plane lacks in the host cluster. It renders the chart with its
// default Role or ClusterRole, and compares the result with what the user's values grant.

/** One entry of `rules` in a Role or ClusterRole, together with the namespace in which it applies. */
interface Grant {
  readonly rbacRule: JsonObject
  /** The namespace of a Role. It is null for a ClusterRole, which applies everywhere. */
  readonly namespace: string | null
}

/** One action, such as creating Secrets in the namespace `argocd`. */
interface Permission {
  /** It is null if the action must be allowed in the whole cluster. */
  readonly namespace: string | null
  readonly apiGroup: string
  readonly resource: string
  readonly verb: string
}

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
  const optionalGrants = renderRbacGrants(context, {}).filter(isClusterWide)
  const presentOrOptionalGrants = [...userGrants, ...optionalGrants]
  const neededGrants = renderRbacGrants(context, restoreDefaultRole(overrides, rolePath))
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
  const grants: Grant[] = []
  for (const object of renderObjectsForOverrides?.(overrides) ?? []) {
    const kind = read.string(object, ['kind'])
    if (kind !== 'Role' && kind !== 'ClusterRole') continue
    const namespace = kind === 'Role' ? read.string(object, ['metadata', 'namespace']) : null
    for (const rbacRule of read.objectList(object, ['rules'])) grants.push({ rbacRule, namespace })
  }
  return grants
}

/**
 * Checks whether any grant allows an action. Grants that are limited to certain object names count as well.
 */
export function isPermissionGranted(grants: readonly Grant[], permission: Permission): boolean {
  return grants.some((grant) => {
    const appliesInNamespace = isClusterWide(grant) || grant.namespace === permission.namespace
    return (
      appliesInNamespace &&
      hasValueOrWildcard(readRbacRuleList(grant.rbacRule, 'apiGroups'), permission.apiGroup) &&
      hasValueOrWildcard(readRbacRuleList(grant.rbacRule, 'resources'), permission.resource) &&
      hasValueOrWildcard(readRbacRuleList(grant.rbacRule, 'verbs'), permission.verb)
    )
  })
}

function isClusterWide(grant: Grant): boolean {
  return grant.namespace === null
}

function hasValueOrWildcard(items: readonly string[], value: string): boolean {
  return items.includes('*') || items.includes(value)
}

export function readRbacRuleList(
  rbacRule: JsonObject,
  key: 'apiGroups' | 'resources' | 'verbs',
): readonly string[] {
  return read.list(rbacRule, [key]).filter((item) => typeof item === 'string')
}
