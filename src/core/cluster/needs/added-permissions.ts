import type { Manifest } from '../../chart/render/chart.ts'
import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'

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

const texts = (rule: JsonObject, key: string): readonly string[] =>
  read.list(rule, [key]).filter((item) => typeof item === 'string')

function* permissionsOfRule(rule: JsonObject, scope: Permission['scope']): Generator<Permission> {
  const verbs = texts(rule, 'verbs')
  if (verbs.length === 0) return
  const access = verbs.every((verb) => ['get', 'list', 'watch'].includes(verb)) ? 'read' : 'write'
  const isNamed = texts(rule, 'resourceNames').length > 0
  for (const group of texts(rule, 'apiGroups'))
    for (const resource of texts(rule, 'resources')) yield { scope, access, group, resource, isNamed }
}

/** The permissions in the Role and the ClusterRole of the control plane. With synced namespaces, its Role is a ClusterRole too. */
export const permissionsIn = (manifests: readonly Manifest[]): readonly Permission[] =>
  manifests.flatMap(({ source, object }) => {
    if (!object || !/^templates\/(?:cluster)?role\.yaml$/.test(source)) return []
    const scope = object['kind'] === 'ClusterRole' ? 'cluster' : 'namespace'
    return read.maps(object, ['rules']).flatMap((rule) => [...permissionsOfRule(rule, scope)])
  })

const covers = (wide: Permission, narrow: Permission): boolean =>
  [narrow.group, '*'].includes(wide.group) &&
  [narrow.resource, '*'].includes(wide.resource) &&
  [narrow.scope, 'cluster'].includes(wide.scope) &&
  [narrow.access, 'write'].includes(wide.access) &&
  (narrow.isNamed || !wide.isNamed)

/** The permissions of one rendering that another one lacks, without those that follow from the others. */
export function addedPermissions(
  before: readonly Manifest[],
  after: readonly Manifest[],
): readonly Permission[] {
  const had = permissionsIn(before)
  let added: readonly Permission[] = []
  for (const next of permissionsIn(after))
    if (![...had, ...added].some((one) => covers(one, next)))
      added = [...added.filter((one) => !covers(next, one)), next]
  return added
}
