import type { Catalog, Permission } from '../../../core/index.ts'
import { formatLocalList, t } from '../../../i18n/index.ts'
import { formatKindTitle, listSyncedKinds } from '../../../wizard/steps/workloads/synced-kinds.ts'

// Describes RBAC permissions in a sentence, such as "Lets vCluster read nodes in the whole host cluster."

/** Fixed display names, by `resource.group`. The name of the core API group is empty. */
const displayNamesByResource: Readonly<Record<string, () => string>> = {
  'pods.': () => t`pods`,
  'nodes.': () => t`nodes`,
  'nodes/proxy.': () => t`the kubelet API`,
  'pods.metrics.k8s.io': () => t`pod metrics`,
  'nodes.metrics.k8s.io': () => t`node metrics`,
  'customresourcedefinitions.apiextensions.k8s.io': () => 'CRDs',
}

/** The part of the sentence that covers the permissions with one scope and access. */
interface Clause extends Pick<Permission, 'scope' | 'access'> {
  readonly format: (names: string) => string
}

const clausesInOrder: readonly Clause[] = [
  { scope: 'namespace', access: 'write', format: (names) => t`write ${names} in its namespace` },
  { scope: 'namespace', access: 'read', format: (names) => t`read ${names} in its namespace` },
  { scope: 'cluster', access: 'write', format: (names) => t`write ${names} in the whole host cluster` },
  { scope: 'cluster', access: 'read', format: (names) => t`read ${names} in the whole host cluster` },
]

const maxNamesPerClause = 6

/** Returns the sentence, or an empty string if there are no permissions. */
export function describePermissions(permissions: readonly Permission[], catalog: Catalog): string {
  const kindTitles = listSyncedKinds(catalog).map(({ dottedKey }) => formatKindTitle(dottedKey))
  const clauseTexts: string[] = []
  for (const { scope, access, format } of clausesInOrder) {
    const clausePermissions = permissions.filter(
      (permission) => permission.scope === scope && permission.access === access,
    )
    const names = shortenNameList(listDisplayNames(clausePermissions, kindTitles))
    if (names.length > 0) clauseTexts.push(format(formatLocalList(names)))
  }
  return clauseTexts.length > 0 ? t`Lets vCluster ${formatLocalList(clauseTexts)}.` : ''
}

/**
 * Lists the display names of the resources, without duplicates. A subresource such as `nodes/status` is left
 * out if its parent is listed, unless it has a fixed display name.
 * @param kindTitles supply the usual spelling, such as `ConfigMaps` for `configmaps`
 */
function listDisplayNames(
  permissions: readonly Permission[],
  kindTitles: readonly string[],
): readonly string[] {
  // A permission for single objects gets the word "certain", and comes last. In "certain Secrets and pods",
  // that word would seem to apply to both.
  const sortedPermissions = permissions.toSorted(
    (a, b) => Number(a.isLimitedToNames) - Number(b.isLimitedToNames),
  )
  const names = new Set<string>()
  for (const permission of sortedPermissions) {
    const { group, resource } = permission
    const fixedName = displayNamesByResource[`${resource}.${group}`]?.()
    if (fixedName === undefined && isParentListed(permission, permissions)) continue
    const name = fixedName ?? kindTitles.find((title) => title.toLowerCase() === resource) ?? resource
    names.add(permission.isLimitedToNames ? t`certain ${name}` : name)
  }
  return [...names]
}

function isParentListed({ group, resource }: Permission, permissions: readonly Permission[]): boolean {
  return permissions.some((parent) => parent.group === group && resource.startsWith(`${parent.resource}/`))
}

/** Replaces the end of a long list with a text such as "3 more resources", which counts as one name. */
function shortenNameList(names: readonly string[]): readonly string[] {
  if (names.length <= maxNamesPerClause) return names
  const shownNames = names.slice(0, maxNamesPerClause - 1)
  const hiddenCount = names.length - shownNames.length
  return [...shownNames, t`${hiddenCount} more resources`]
}
