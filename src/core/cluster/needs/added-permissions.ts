import type { Manifest } from '../../chart/render/chart.ts'
import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'

// Lists the RBAC permissions that the control plane gets in the host cluster, and those that a change of the
// values adds.

/** What the control plane may do with one resource of the host cluster. */
export interface Permission {
  readonly scope: 'namespace' | 'cluster'
  /**
   * `read` allows only get, list or watch. `write` allows some other verb, and counts as including `read`.
   */
  readonly access: 'read' | 'write'
  readonly group: string
  /** As in a role: `ingresses`, `nodes/proxy`. */
  readonly resource: string
  /** Whether the rule has `resourceNames`. */
  readonly isLimitedToNames: boolean
}

const readVerbs = new Set(['get', 'list', 'watch'])
/** Matches the chart's `templates/role.yaml` and `templates/clusterrole.yaml`. */
const roleTemplatePattern = /^templates\/(?:cluster)?role\.yaml$/

/**
 * Lists the permissions that the new manifests grant and the old ones do not. A permission that a wider one
 * includes is left out.
 */
export function listAddedPermissions(
  oldManifests: readonly Manifest[],
  newManifests: readonly Manifest[],
): readonly Permission[] {
  const oldPermissions = listHostPermissions(oldManifests)
  let addedPermissions: readonly Permission[] = []
  for (const permission of listHostPermissions(newManifests)) {
    const knownPermissions = [...oldPermissions, ...addedPermissions]
    const isAlreadyGranted = knownPermissions.some((other) => includesPermission(other, permission))
    if (isAlreadyGranted) continue
    // This permission replaces the narrower ones that were added before it.
    const remainingPermissions = addedPermissions.filter((other) => !includesPermission(permission, other))
    addedPermissions = [...remainingPermissions, permission]
  }
  return addedPermissions
}

/**
 * Lists the permissions in the Role and the ClusterRole of the control plane. With synced namespaces, its
 * Role is a ClusterRole too.
 */
export function listHostPermissions(manifests: readonly Manifest[]): readonly Permission[] {
  return manifests.flatMap(({ source, object }) => {
    if (!object || !roleTemplatePattern.test(source)) return []
    const scope = object['kind'] === 'ClusterRole' ? 'cluster' : 'namespace'
    return read.objectList(object, ['rules']).flatMap((rule) => [...expandRule(rule, scope)])
  })
}

/** Yields one permission for each combination of API group and resource in an RBAC rule. */
function* expandRule(rule: JsonObject, scope: Permission['scope']): Generator<Permission> {
  const verbs = getStringList(rule, 'verbs')
  if (verbs.length === 0) return
  const access = verbs.every((verb) => readVerbs.has(verb)) ? 'read' : 'write'
  const hasResourceNames = getStringList(rule, 'resourceNames').length > 0
  for (const group of getStringList(rule, 'apiGroups')) {
    for (const resource of getStringList(rule, 'resources')) {
      yield { scope, access, group, resource, isLimitedToNames: hasResourceNames }
    }
  }
}

function getStringList(rule: JsonObject, key: string): readonly string[] {
  return read.list(rule, [key]).filter((item) => typeof item === 'string')
}

function includesPermission(wide: Permission, narrow: Permission): boolean {
  const includesGroup = wide.group === '*' || wide.group === narrow.group
  const includesResource = wide.resource === '*' || wide.resource === narrow.resource
  const includesScope = wide.scope === 'cluster' || wide.scope === narrow.scope
  const includesAccess = wide.access === 'write' || wide.access === narrow.access
  const includesNames = !wide.isLimitedToNames || narrow.isLimitedToNames
  return includesGroup && includesResource && includesScope && includesAccess && includesNames
}
