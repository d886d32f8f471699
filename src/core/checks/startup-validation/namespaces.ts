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

// Repeats the checks of namespace sync that vCluster runs before it starts. A mapping such as
// `team-*: ${name}-team-*` assigns namespaces of the virtual cluster (the key) to namespaces of the host
// cluster (the value). Each of the two is a selector: a name, or a prefix with a wildcard.

const firstMinorWithNamespaceSync = 26
const sectionPath = splitDottedPath('sync.toHost.namespaces')
const mappingsPath = [...sectionPath, 'mappings', 'byName']

/** The only placeholder that vCluster itself replaces, by the name of the release. */
const namePlaceholder = '${name}'

const maxPrefixLength = 32

/** Checks that there is at least one mapping, that each is valid, and that no host selector is used twice. */
export function checkNamespaceMappings(input: StartupInput): readonly StartupRejection[] {
  if (!syncsNamespaces(input)) return []
  const mappings = readTextEntries(input.values, mappingsPath)
  if (mappings.length === 0) {
    return [{ path: mappingsPath, message: noMappingsMessage(), sectionToDisable: sectionPath }]
  }
  const duplicateIndexes = findDuplicateIndexes(mappings, ([, hostSelector]) => hostSelector)
  const rejections: StartupRejection[] = []
  for (const [index, [virtualSelector, hostSelector]] of mappings.entries()) {
    const message = duplicateIndexes.has(index)
      ? usedTwiceMessage(hostSelector)
      : describeInvalidMapping(virtualSelector, hostSelector, input.release.name)
    if (message !== null) rejections.push({ path: [...mappingsPath, virtualSelector], message })
  }
  return rejections
}

/** Finds mappings to the namespace that the virtual cluster itself runs in. */
export function checkMappingsToOwnNamespace(input: StartupInput): readonly StartupRejection[] {
  const { values, release } = input
  if (!syncsNamespaces(input) || release.namespace === '') return []
  const rejections: StartupRejection[] = []
  for (const [virtualSelector, hostSelector] of readTextEntries(values, mappingsPath)) {
    const resolvedSelector = insertReleaseName(hostSelector, release.name)
    if (!selectsNamespace(resolvedSelector, release.namespace)) continue
    rejections.push({
      path: [...mappingsPath, virtualSelector],
      message: t`"${hostSelector}" includes ${release.namespace}, in which this virtual cluster runs: use another namespace.`,
    })
  }
  return rejections
}

function syncsNamespaces({ values, chartMinor }: StartupInput): boolean {
  return chartMinor >= firstMinorWithNamespaceSync && isSectionEnabled(values, 'sync.toHost.namespaces')
}

function insertReleaseName(selector: string, releaseName: string): string {
  // With a callback, `replaceAll` gives a `$` in the name no special meaning.
  return selector.replaceAll(namePlaceholder, () => releaseName)
}

function selectsNamespace(selector: string, namespace: string): boolean {
  if (!selector.endsWith('*')) return namespace === selector
  const prefix = selector.slice(0, -1)
  return namespace.startsWith(prefix)
}

/**
 * Returns why a mapping is invalid, or null if it is valid. The two functions below do the same for its
 * parts.
 */
function describeInvalidMapping(
  virtualSelector: string,
  hostSelector: string,
  releaseName: string,
): string | null {
  const hasOneSidedWildcard = virtualSelector.includes('*') !== hostSelector.includes('*')
  if (hasOneSidedWildcard) return oneSidedWildcardMessage()
  const message =
    describeInvalidSelector(virtualSelector, releaseName) ??
    describeInvalidSelector(hostSelector, releaseName)
  if (message !== null) return message
  if (hostSelector === '*') {
    // The example is interpolated, so that it is not translated.
    return t`Add a prefix before the wildcard of the host namespace, such as ${'team-*'}.`
  }
  return null
}

function describeInvalidSelector(selector: string, releaseName: string): string | null {
  const wildcardCount = countSubstring(selector, '*')
  const isPrefixSelector = wildcardCount === 1 && selector.endsWith('*')
  if (wildcardCount > 0 && !isPrefixSelector) return invalidFormatMessage(selector, 'PREFIX-*')
  if (countSubstring(selector, namePlaceholder) > 1) return t`Use ${namePlaceholder} only once.`

  const resolvedSelector = insertReleaseName(selector, releaseName)
  const hasOtherPlaceholder = resolvedSelector.includes('${') && resolvedSelector.includes('}')
  if (hasOtherPlaceholder) return t`"${selector}" is not valid: ${namePlaceholder} is the only placeholder.`
  if (isPrefixSelector) return describeInvalidPrefix(resolvedSelector.slice(0, -1))
  return isValidNamespaceName(resolvedSelector) ? null : invalidNamespaceMessage(resolvedSelector)
}

function describeInvalidPrefix(prefix: string): string | null {
  if (prefix === '') return null
  if (prefix.length > maxPrefixLength)
    return t`"${prefix}" is too long: use at most 32 characters before the wildcard.`
  // A name cannot end in a hyphen, but a prefix can. We copy an oddity of vCluster, which then replaces the
  // last two characters by a letter: it checks `team-` as `teaa`.
  const endsInHyphen = prefix.length > 1 && prefix.endsWith('-')
  const nameToCheck = endsInHyphen ? `${prefix.slice(0, -2)}a` : prefix
  return isValidNamespaceName(nameToCheck) ? null : invalidNamespaceMessage(prefix)
}
