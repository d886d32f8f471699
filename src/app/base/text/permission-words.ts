import type { Catalog, Permission } from '../../../core/index.ts'
import { languageId, t } from '../../../i18n/index.ts'
import { kindTitle, syncedKinds } from '../../../wizard/steps/workloads/synced-kinds.ts'

/** Resources whose names do not explain them, by `resource.group`. */
const plainNames: Readonly<Record<string, () => string>> = {
  'pods.': () => t`pods`,
  'nodes.': () => t`nodes`,
  'nodes/proxy.': () => t`the kubelet API`,
  'pods.metrics.k8s.io': () => t`pod metrics`,
  'nodes.metrics.k8s.io': () => t`node metrics`,
  'customresourcedefinitions.apiextensions.k8s.io': () => 'CRDs',
}

const clauses = [
  ['namespace', 'write', (names: string) => t`write ${names} in its namespace`],
  ['namespace', 'read', (names: string) => t`read ${names} in its namespace`],
  ['cluster', 'write', (names: string) => t`write ${names} in the whole host cluster`],
  ['cluster', 'read', (names: string) => t`read ${names} in the whole host cluster`],
] as const

const maxNames = 6

const listed = (items: readonly string[]): string =>
  new Intl.ListFormat(languageId() === 'en' ? 'en-GB' : languageId()).format(items)

/** The display names of the resources. A subresource such as `nodes/status` is left out if its resource is listed. */
function namesOf(permissions: readonly Permission[], titles: readonly string[]): readonly string[] {
  // Permissions for named objects come last: in "certain Secrets and pods", "certain" would seem to apply to both.
  const sorted = permissions.toSorted((one, other) => Number(one.isNamed) - Number(other.isNamed))
  const names = sorted.flatMap(({ group, resource, isNamed }) => {
    const plain = plainNames[`${resource}.${group}`]?.()
    const isPart = permissions.some((one) => one.group === group && resource.startsWith(`${one.resource}/`))
    if (plain === undefined && isPart) return []
    const name = plain ?? titles.find((title) => title.toLowerCase() === resource) ?? resource
    return isNamed ? t`certain ${name}` : name
  })
  const all = [...new Set(names)]
  const more = all.length - maxNames + 1
  return all.length > maxNames ? [...all.slice(0, maxNames - 1), t`${more} more resources`] : all
}

/** Permissions in one sentence; empty if there are none. */
export function permissionText(permissions: readonly Permission[], catalog: Catalog): string {
  const titles = syncedKinds(catalog).map(({ kind }) => kindTitle(kind))
  const parts = clauses.flatMap(([scope, access, format]) => {
    const names = namesOf(
      permissions.filter((one) => one.scope === scope && one.access === access),
      titles,
    )
    return names.length > 0 ? format(listed(names)) : []
  })
  return parts.length > 0 ? t`Lets vCluster ${listed(parts)}.` : ''
}
