import { isSameJson, parsersByFormat, getAtPath, type Json, asList } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { Lens } from '../../form/step.ts'

// Reads and writes the rules of a NetworkPolicy that admit whole namespaces by name. Rules with ports, pods
// or addresses stay as they are.

/** The key under which a rule lists its peers: `from` for ingress, and `to` for egress. */
type PeersKey = 'from' | 'to'

const namespaceNameLabel = 'kubernetes.io/metadata.name'

/** Matches the commas and spaces in `databases, monitoring`. */
const nameSeparatorPattern = /[\s,]+/

export const namespacesLensName = 'namespaces'

/** Lets a text field edit the namespaces that a list of rules admits, separated by commas. */
export const buildNamespacesLens = (peersKey: PeersKey): Lens => ({
  partName: namespacesLensName,
  type: 'string',
  read: (rules) => listAllowedNamespaces(asList(rules), peersKey).join(', ') || undefined,
  write: (rules, text) => {
    const newRules = withAllowedNamespaces(asList(rules), peersKey, splitNames(text))
    return newRules.length > 0 ? newRules : undefined
  },
  findValidationError: (text) => {
    const invalidName = splitNames(text).find((name) => !parsersByFormat['dns-label'](name).ok)
    return invalidName === undefined ? null : t`"${invalidName}" is not the name of a namespace.`
  },
})

/** Lists the namespaces that the rules admit as a whole, without duplicates. */
export function listAllowedNamespaces(rules: readonly Json[], peersKey: PeersKey): readonly string[] {
  const namespaces = rules.flatMap((rule) => listRuleNamespaces(rule, peersKey))
  return [...new Set(namespaces)]
}

/** Makes the rules admit exactly these whole namespaces. Each missing one gets a new rule at the end. */
export function withAllowedNamespaces(
  rules: readonly Json[],
  peersKey: PeersKey,
  namespaces: readonly string[],
): readonly Json[] {
  const newRules: Json[] = []
  for (const rule of rules) {
    const ruleNamespaces = listRuleNamespaces(rule, peersKey)
    const isNamespaceRule = ruleNamespaces.length > 0
    if (!isNamespaceRule) {
      newRules.push(rule)
      continue
    }
    const keptNamespaces = ruleNamespaces.filter((name) => namespaces.includes(name))
    // A rule that has lost all its peers is dropped, because it would admit everyone.
    if (keptNamespaces.length > 0) newRules.push(buildNamespaceRule(peersKey, keptNamespaces))
  }
  const admittedNamespaces = listAllowedNamespaces(newRules, peersKey)
  for (const name of new Set(namespaces)) {
    if (!admittedNamespaces.includes(name)) newRules.push(buildNamespaceRule(peersKey, [name]))
  }
  return newRules
}

/** Lists the namespaces of a rule that only admits whole namespaces. The list is empty for any other rule. */
function listRuleNamespaces(rule: Json, peersKey: PeersKey): readonly string[] {
  const namespaces = asList(getAtPath(rule, [peersKey]))
    .map((peer) => getAtPath(peer, ['namespaceSelector', 'matchLabels', namespaceNameLabel]))
    .filter((name) => typeof name === 'string')
  // A rule that has anything else, such as ports, differs from the one that is built from its namespaces
  // alone.
  const hasOnlyNamespaces = isSameJson(rule, buildNamespaceRule(peersKey, namespaces))
  return hasOnlyNamespaces ? namespaces : []
}

function buildNamespaceRule(peersKey: PeersKey, namespaces: readonly string[]): Json {
  const peers = namespaces.map((name) => ({
    namespaceSelector: { matchLabels: { [namespaceNameLabel]: name } },
  }))
  return { [peersKey]: peers }
}

function splitNames(text: Json | undefined): readonly string[] {
  if (typeof text !== 'string') return []
  return text.split(nameSeparatorPattern).filter((name) => name !== '')
}
