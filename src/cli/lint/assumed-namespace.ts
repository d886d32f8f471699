import { derive, rules, type DeriveOptions } from '../../core/derive.ts'
import {
  type Finding,
  type Fix,
  getAtPath,
  type HostCheck,
  type LoadedChart,
  type DerivedView,
  type Config,
} from '../../core/index.ts'

// A values file does not say in which namespace it is installed, so `lint` assumes one. This module keeps the
// assumed namespace out of the results: a printed command with a made-up namespace could reach another
// virtual cluster.

/**
 * Which names of the release are assumed, because the user did not give them; null if the namespace is known.
 */
export type AssumedReleaseNames = 'namespace' | 'name-and-namespace' | null

type RuleResults = Pick<DerivedView, 'findings' | 'manualHostChecks' | 'hostCheckResults'>

const namespacePlaceholder = 'NAMESPACE'

/** The chart is rendered again for each namespace that is tried, so their number is limited. */
const maxTriedNamespaces = 8

const validNamespacePattern = /^[a-z0-9-]{1,63}$/
/** Matches a key such as `namespace` or `targetNamespace`. */
const namespaceKeyPattern = /namespace$/i
/**
 * Matches the character that ends a part of a host name, as in `team-a.svc`, `team-a:443` or `team-a/path`.
 */
const hostnamePartEndPattern = /[.:/]/

/**
 * Renders the chart and runs the rules. If the namespace is only assumed, messages and commands say NAMESPACE
 * instead, and fixes that would write it are left out.
 */
export function runRulesHidingAssumedNamespace(
  config: Config,
  chart: LoadedChart,
  options: DeriveOptions,
  assumedNames: AssumedReleaseNames,
): RuleResults {
  const results = derive(config, chart, options)
  const isNamespaceKnown = assumedNames === null
  if (isNamespaceKnown) return results
  const { namespace } = config.release
  // If the user's own values contain the namespace, hiding it would also garble the messages that quote those
  // values.
  const isMentionedInValues = JSON.stringify(config.overrides).includes(namespace)
  if (isMentionedInValues) return results

  // To drop findings, we guess the real namespace from host names such as `RELEASE.NAMESPACE`. That needs the
  // real name of the release.
  const isOnlyNamespaceAssumed = assumedNames === 'namespace'
  const findings = isOnlyNamespaceAssumed
    ? dropNamespaceDependentFindings(results.findings, config, chart, options)
    : results.findings
  return {
    findings: findings.map((finding) => hideNamespaceInFinding(finding, namespace)),
    manualHostChecks: results.manualHostChecks.map((check) => hideNamespaceInHostCheck(check, namespace)),
    hostCheckResults: results.hostCheckResults,
  }
}

function hideNamespaceInFinding({ fix, alternatives, ...otherFields }: Finding, namespace: string): Finding {
  const avoidsNamespace = ({ patch }: Fix): boolean => !JSON.stringify(patch).includes(namespace)
  let finding: Finding = {
    ...otherFields,
    message: otherFields.message.replaceAll(namespace, namespacePlaceholder),
  }
  if (fix && avoidsNamespace(fix)) finding = { ...finding, fix }
  if (alternatives) finding = { ...finding, alternatives: alternatives.filter(avoidsNamespace) }
  return finding
}

function hideNamespaceInHostCheck({ help, ...otherFields }: HostCheck, namespace: string): HostCheck {
  const hideNamespace = (text: string): string => text.replaceAll(namespace, namespacePlaceholder)
  const check = {
    ...otherFields,
    title: hideNamespace(otherFields.title),
    command: hideNamespace(otherFields.command),
  }
  return help ? { ...check, help: { ...help, text: hideNamespace(help.text) } } : check
}

/**
 * Drops the findings that may be wrong because the namespace is only assumed.
 *
 * For example, a rule may report the host name `shop.team-a`, although that name is right if the real
 * namespace is `team-a`. So we guess namespaces from the value of each finding, and run the rules again in
 * those namespaces. A finding is dropped if it disappears in one of them.
 */
function dropNamespaceDependentFindings(
  allFindings: readonly Finding[],
  config: Config,
  chart: LoadedChart,
  options: DeriveOptions,
): readonly Finding[] {
  // A finding about the name of the namespace itself is always dropped.
  const findingsWithGuesses = allFindings
    .filter(({ configField }) => configField !== 'release.namespace')
    .map((finding) => ({ finding, namespaces: guessNamespaces(finding, config) }))

  const doubtfulRuleIds = new Set<string>()
  const guessedNamespaces = new Set<string>()
  for (const { finding, namespaces } of findingsWithGuesses) {
    if (namespaces.length > 0) doubtfulRuleIds.add(finding.rule)
    for (const namespace of namespaces) guessedNamespaces.add(namespace)
  }
  const rulesToRun = rules.filter(({ id }) => doubtfulRuleIds.has(id))
  const findingKeysByNamespace = runRulesInNamespaces([...guessedNamespaces], config, chart, {
    ...options,
    rulesToRun,
  })

  const disappearsInNamespace = (finding: Finding, namespace: string): boolean => {
    const findingKeys = findingKeysByNamespace.get(namespace)
    // Namespaces beyond `maxTriedNamespaces` were not tried.
    if (findingKeys === undefined) return false
    // `rules` has only the built-in rules, so the finding of any other rule stays.
    const wasRuleRunAgain = rulesToRun.some(({ id }) => id === finding.rule)
    return wasRuleRunAgain && !findingKeys.has(getFindingKey(finding))
  }
  return findingsWithGuesses
    .filter(
      ({ finding, namespaces }) => !namespaces.some((namespace) => disappearsInNamespace(finding, namespace)),
    )
    .map(({ finding }) => finding)
}

/** Returns the keys of the findings that the release would have in each namespace. */
function runRulesInNamespaces(
  namespaces: readonly string[],
  config: Config,
  chart: LoadedChart,
  options: DeriveOptions,
): ReadonlyMap<string, ReadonlySet<string>> {
  const findingKeysByNamespace = new Map<string, ReadonlySet<string>>()
  for (const namespace of namespaces.slice(0, maxTriedNamespaces)) {
    const configInNamespace = { ...config, release: { ...config.release, namespace } }
    const { findings } = derive(configInNamespace, chart, options)
    findingKeysByNamespace.set(namespace, new Set(findings.map(getFindingKey)))
  }
  return findingKeysByNamespace
}

function getFindingKey({ rule, paths }: Finding): string {
  return JSON.stringify([rule, paths[0]])
}

/**
 * Lists the words in a finding's setting that may be a namespace: in `RELEASE.NAMESPACE`, in
 * `NAMESPACE/NAME`, or as the value of a key that ends in "namespace".
 */
function guessNamespaces({ paths }: Finding, { overrides, release }: Config): readonly string[] {
  const [path = []] = paths
  const key = path.at(-1) ?? ''
  const value = getAtPath(overrides, path)
  const text = typeof value === 'string' ? value : ''
  const words = [
    findWordAfterReleaseName(text, release.name),
    findWordBeforeSlash(key),
    findWordBeforeSlash(text),
    namespaceKeyPattern.test(key) ? text : undefined,
  ]
  return words.filter((word) => word !== undefined).filter((word) => validNamespacePattern.test(word))
}

/** For the release `shop`, finds `team-a` in `https://shop.team-a.svc:443`. */
function findWordAfterReleaseName(text: string, releaseName: string): string | undefined {
  const [, textAfterName] = text.split(`${releaseName}.`)
  return textAfterName?.split(hostnamePartEndPattern)[0]
}

function findWordBeforeSlash(text: string): string | undefined {
  return text.includes('/') ? text.split('/')[0] : undefined
}
