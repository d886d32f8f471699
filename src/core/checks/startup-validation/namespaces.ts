import { t } from '../../../i18n/index.ts'
import { findDuplicateIndexes } from '../../text/values/group-by.ts'
import { splitDottedPath } from '../../text/values/tree.ts'
import { countSubstring, isValidNamespaceName } from './grammars.ts'
import { isSectionEnabled, readTextEntries, type StartupRejection, type StartupInput } from './rejection.ts'
import {
  noMappingsMessage,
  usedTwiceMessage,
  oneSidedWildcardMessage,
  invalidFormatMessage,
  invalidNamespaceMessage,
} from './wording.ts'

// Repeats the checks of namespace sync that the vCluster control plane runs at startup, from chart 0.26 on
// (`minor` 26). A mapping assigns a namespace of the virtual cluster (`tenant`) to one of the host cluster
// (`host`); both sides may end with a wildcard.

const sectionPath = splitDottedPath('sync.toHost.namespaces')
const mappingsPath = [...sectionPath, 'mappings', 'byName']

/** The only placeholder that vCluster itself replaces, by the name of the release. */
const namePlaceholder = '${name}'

export function checkNamespaceMappings({
  values,
  chartMinor,
  release,
}: StartupInput): readonly StartupRejection[] {
  if (chartMinor < 26 || !isSectionEnabled(values, 'sync.toHost.namespaces')) return []
  const mappings = readTextEntries(values, mappingsPath)
  if (mappings.length === 0)
    return [{ path: mappingsPath, message: noMappingsMessage(), sectionToDisable: sectionPath }]
  const repeatedIndexes = findDuplicateIndexes(mappings, ([, host]) => host)
  return mappings.flatMap(([tenant, host], index) => {
    const message = repeatedIndexes.has(index)
      ? usedTwiceMessage(host)
      : findMappingFault(tenant, host, release.name)
    return message === null ? [] : [{ path: [...mappingsPath, tenant], message }]
  })
}

/** Finds mappings to the namespace that the virtual cluster itself runs in. */
export function checkMappingsToOwnNamespace({
  values,
  chartMinor,
  release,
}: StartupInput): readonly StartupRejection[] {
  if (chartMinor < 26 || !isSectionEnabled(values, 'sync.toHost.namespaces') || release.namespace === '')
    return []
  return readTextEntries(values, mappingsPath).flatMap(([tenant, host]) => {
    const resolvedName = host.replaceAll(namePlaceholder, () => release.name)
    const includesReleaseNamespace = resolvedName.endsWith('*')
      ? release.namespace.startsWith(resolvedName.slice(0, -1))
      : release.namespace === resolvedName
    const message = t`"${host}" includes ${release.namespace}, in which this virtual cluster runs: use another namespace.`
    return includesReleaseNamespace ? [{ path: [...mappingsPath, tenant], message }] : []
  })
}

function findMappingFault(tenant: string, host: string, releaseName: string): string | null {
  if (tenant.includes('*') !== host.includes('*')) return oneSidedWildcardMessage()
  const fault = findSideFault(tenant, releaseName) ?? findSideFault(host, releaseName)
  if (fault !== null) return fault
  return host === '*' ? t`Add a prefix before the wildcard of the host namespace, such as ${'team-*'}.` : null
}

function findSideFault(side: string, releaseName: string): string | null {
  const isPattern = side.includes('*')
  if (isPattern && (countSubstring(side, '*') > 1 || !side.endsWith('*')))
    return invalidFormatMessage(side, 'PREFIX-*')
  const literalPart = isPattern ? side.slice(0, -1) : side
  if (countSubstring(literalPart, namePlaceholder) > 1) return t`Use ${namePlaceholder} only once.`
  const resolvedName = literalPart.replaceAll(namePlaceholder, () => releaseName)
  if (resolvedName.includes('${') && resolvedName.includes('}'))
    return t`"${side}" is not valid: ${namePlaceholder} is the only placeholder.`
  if (!isPattern) return isValidNamespaceName(resolvedName) ? null : invalidNamespaceMessage(resolvedName)
  if (resolvedName.length > 32)
    return t`"${resolvedName}" is too long: use at most 32 characters before the wildcard.`
  return resolvedName === '' || isNamespacePrefix(resolvedName) ? null : invalidNamespaceMessage(resolvedName)
}

/** vCluster replaces the last two characters by a letter before it checks a prefix that ends in a hyphen. */
const isNamespacePrefix = (text: string): boolean =>
  isValidNamespaceName(text.length > 1 && text.endsWith('-') ? `${text.slice(0, -2)}a` : text)
