import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'

// Tells what the Roles and ClusterRoles among rendered objects allow.

/** One entry of `rules` in a Role or ClusterRole, together with the namespace in which it applies. */
export interface Grant {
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

export function listGrants(objects: readonly JsonObject[]): readonly Grant[] {
  const grants: Grant[] = []
  for (const object of objects) {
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
    const appliesInNamespace = isClusterWideGrant(grant) || grant.namespace === permission.namespace
    return (
      appliesInNamespace &&
      hasValueOrWildcard(readRbacRuleList(grant.rbacRule, 'apiGroups'), permission.apiGroup) &&
      hasValueOrWildcard(readRbacRuleList(grant.rbacRule, 'resources'), permission.resource) &&
      hasValueOrWildcard(readRbacRuleList(grant.rbacRule, 'verbs'), permission.verb)
    )
  })
}

export function isClusterWideGrant(grant: Grant): boolean {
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
