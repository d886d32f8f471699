import type { Manifest } from '../../chart/render/chart.ts'
import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'

// Lists the RBAC permissions that the control plane gets in the host cluster, and those that a change of the
// values adds.

/** What the control plane may do with one resource of the host cluster. */
export interface Permission {
  readonly scope: 'namespace' | 'cluster'
  /** `read` is get, list or watch; `write` is any other verb. */
  readonly access: 'read' | 'write'
  readonly group: string
  /** As in a role: `ingresses`, `nodes/proxy`. */
  readonly resource: string
  /** It holds only for objects with certain names. */
  readonly isNamed: boolean
}

const readStrings = (rule: JsonObject, key: string): readonly string[] =>
  read.list(rule, [key]).filter((item) => typeof item === 'string')

function* expandRule(rule: JsonObject, scope: Permission['scope']): Generator<Permission> {
  const verbs = readStrings(rule, 'verbs')
  if (verbs.length === 0) return
  const access = verbs.every((verb) => ['get', 'list', 'watch'].includes(verb)) ? 'read' : 'write'
  const isNamed = readStrings(rule, 'resourceNames').length > 0
  for (const group of readStrings(rule, 'apiGroups'))
    for (const resource of readStrings(rule, 'resources')) yield { scope, access, group, resource, isNamed }
}

/**
 * The permissions in the Role and the ClusterRole of the control plane. With synced namespaces, its Role is a
 * ClusterRole too.
 */
export const listHostPermissions = (manifests: readonly Manifest[]): readonly Permission[] =>
  manifests.flatMap(({ source, object }) => {
    if (!object || !/^templates\/(?:cluster)?role\.yaml$/.test(source)) return []
    const scope = object['kind'] === 'ClusterRole' ? 'cluster' : 'namespace'
    return read.objectList(object, ['rules']).flatMap((rule) => [...expandRule(rule, scope)])
  })

/** Checks whether the first permission includes the second. */
const covers = (wide: Permission, narrow: Permission): boolean =>
  [narrow.group, '*'].includes(wide.group) &&
  [narrow.resource, '*'].includes(wide.resource) &&
  [narrow.scope, 'cluster'].includes(wide.scope) &&
  [narrow.access, 'write'].includes(wide.access) &&
  (narrow.isNamed || !wide.isNamed)

/**
 * Lists the permissions that `after` has and `before` lacks. A permission that a wider one includes is left
 * out.
 */
export function listAddedPermissions(
  before: readonly Manifest[],
  after: readonly Manifest[],
): readonly Permission[] {
  const oldPermissions = listHostPermissions(before)
  let added: readonly Permission[] = []
  for (const permission of listHostPermissions(after))
    if (![...oldPermissions, ...added].some((other) => covers(other, permission)))
      added = [...added.filter((other) => !covers(permission, other)), permission]
  return added
}
