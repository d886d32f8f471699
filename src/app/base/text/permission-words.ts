import type { Catalog, Permission } from '../../../core/index.ts'
import { getLanguageId, t } from '../../../i18n/index.ts'
import { formatKindTitle, listSyncedKinds } from '../../../wizard/steps/workloads/synced-kinds.ts'

// Describes RBAC permissions in a sentence, such as "Lets vCluster read nodes in the whole host cluster."

/** Resources whose names do not explain them, by `resource.group`. The core API group is empty. */
const plainNames: Readonly<Record<string, () => string>> = {
  'pods.': () => t`pods`,
  'nodes.': () => t`nodes`,
  'nodes/proxy.': () => t`the kubelet API`,
  'pods.metrics.k8s.io': () => t`pod metrics`,
  'nodes.metrics.k8s.io': () => t`node metrics`,
  'customresourcedefinitions.apiextensions.k8s.io': () => 'CRDs',
}

/** The parts of the sentence, in their order: scope, access and wording. */
const clauses = [
  ['namespace', 'write', (names: string) => t`write ${names} in its namespace`],
  ['namespace', 'read', (names: string) => t`read ${names} in its namespace`],
  ['cluster', 'write', (names: string) => t`write ${names} in the whole host cluster`],
  ['cluster', 'read', (names: string) => t`read ${names} in the whole host cluster`],
] as const

const maxNames = 6

const formatList = (items: readonly string[]): string =>
  new Intl.ListFormat(getLanguageId() === 'en' ? 'en-GB' : getLanguageId()).format(items)

/**
 * The display names of the resources. A subresource such as `nodes/status` is left out if its resource is
 * listed.
 */
function listResourceNames(permissions: readonly Permission[], titles: readonly string[]): readonly string[] {
  // Permissions for named objects come last: in "certain Secrets and pods", "certain" would seem to apply to
  // both.
  const sorted = permissions.toSorted((a, b) => Number(a.isNamed) - Number(b.isNamed))
  const names = sorted.flatMap(({ group, resource, isNamed }) => {
    const plainName = plainNames[`${resource}.${group}`]?.()
    const isSubresource = permissions.some(
      (parent) => parent.group === group && resource.startsWith(`${parent.resource}/`),
    )
    if (plainName === undefined && isSubresource) return []
    const name = plainName ?? titles.find((title) => title.toLowerCase() === resource) ?? resource
    return isNamed ? t`certain ${name}` : name
  })
  const uniqueNames = [...new Set(names)]
  // The text "n more resources" takes the last of the `maxNames` places.
  const hiddenCount = uniqueNames.length - maxNames + 1
  return uniqueNames.length > maxNames
    ? [...uniqueNames.slice(0, maxNames - 1), t`${hiddenCount} more resources`]
    : uniqueNames
}

/** Returns an empty string if there are no permissions. */
export function describePermissions(permissions: readonly Permission[], catalog: Catalog): string {
  const titles = listSyncedKinds(catalog).map(({ kind }) => formatKindTitle(kind))
  const parts = clauses.flatMap(([scope, access, format]) => {
    const names = listResourceNames(
      permissions.filter((permission) => permission.scope === scope && permission.access === access),
      titles,
    )
    return names.length > 0 ? format(formatList(names)) : []
  })
  return parts.length > 0 ? t`Lets vCluster ${formatList(parts)}.` : ''
}
