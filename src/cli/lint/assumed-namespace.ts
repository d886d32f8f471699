import { derive, rules as builtInRules, type DeriveOptions } from '../../core/derive.ts'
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
 * What `lint` assumes about the release, because the user did not give it. Null if the user gave the
 * namespace.
 */
export type AssumedReleaseParts = 'namespace' | 'name-and-namespace' | null

type RuleResults = Pick<DerivedView, 'findings' | 'manualHostChecks' | 'hostCheckResults'>

const namespacePlaceholder = 'NAMESPACE'

/**
 * Renders the chart and runs the rules. If the namespace is only assumed, the results change in three ways:
 * - Findings that may be caused by a wrong assumption are dropped.
 * - Messages and commands say NAMESPACE instead of the assumed namespace.
 * - Fixes that would write the assumed namespace are left out.
 */
export function runRulesHidingAssumedNamespace(
  config: Config,
  chart: LoadedChart,
  options: DeriveOptions,
  assumedNames: AssumedReleaseParts,
): RuleResults {
  const results = derive(config, chart, options)
  const isNamespaceKnown = assumedNames === null
  if (isNamespaceKnown) return results
  const { namespace } = config.release
  // If the user's own values contain the namespace, hiding it would also garble the messages that quote those
  // values.
  const isMentionedInValues = JSON.stringify(config.overrides).includes(namespace)
  if (isMentionedInValues) return results

  // If the release name is assumed too, all findings stay. Without the real name, we cannot guess the real
  // namespace from a host name of the form `RELEASE.NAMESPACE`.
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

/** The chart is rendered again for each namespace that is tried, so their number is limited. */
const maxTriedNamespaces = 8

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
  // The user did not choose the assumed namespace, so findings about its name do not concern them.
  const findings = allFindings.filter(({ configField }) => configField !== 'release.namespace')
  const guessesByFinding = new Map(findings.map((finding) => [finding, guessNamespaces(finding, config)]))
  const getGuesses = (finding: Finding): readonly string[] => guessesByFinding.get(finding) ?? []

  const doubtfulFindings = findings.filter((finding) => getGuesses(finding).length > 0)
  const doubtfulRuleIds = new Set(doubtfulFindings.map(({ rule }) => rule))
  const rulesToRun = builtInRules.filter(({ id }) => doubtfulRuleIds.has(id))
  // Only built-in rules are run again, so the findings of other rules always stay.
  const recheckedFindings = doubtfulFindings.filter(({ rule }) => rulesToRun.some(({ id }) => id === rule))

  const guessedNamespaces = [...new Set(doubtfulFindings.flatMap(getGuesses))]
  const droppedFindings = new Set<Finding>()
  for (const namespace of guessedNamespaces.slice(0, maxTriedNamespaces)) {
    const remainingKeys = listFindingKeysInNamespace(namespace, config, chart, { ...options, rulesToRun })
    for (const finding of recheckedFindings) {
      const hasDisappeared = !remainingKeys.has(getFindingKey(finding))
      if (hasDisappeared && getGuesses(finding).includes(namespace)) droppedFindings.add(finding)
    }
  }
  return findings.filter((finding) => !droppedFindings.has(finding))
}

/** Returns the keys of the findings that the release would have in another namespace. */
function listFindingKeysInNamespace(
  namespace: string,
  config: Config,
  chart: LoadedChart,
  options: DeriveOptions,
): ReadonlySet<string> {
  const configInNamespace = { ...config, release: { ...config.release, namespace } }
  const { findings } = derive(configInNamespace, chart, options)
  return new Set(findings.map(getFindingKey))
}

function getFindingKey({ rule, paths }: Finding): string {
  return JSON.stringify([rule, paths[0]])
}

const validNamespacePattern = /^[a-z0-9-]{1,63}$/
/** Matches a key such as `namespace` or `targetNamespace`. */
const namespaceKeyPattern = /namespace$/i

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

/**
 * Matches the character that ends a part of a host name, as in `team-a.svc`, `team-a:443` or `team-a/path`.
 */
const hostnamePartEndPattern = /[.:/]/

/** For the release `shop`, finds `team-a` in `https://shop.team-a.svc:443`. */
function findWordAfterReleaseName(text: string, releaseName: string): string | undefined {
  const [, textAfterName] = text.split(`${releaseName}.`)
  return textAfterName?.split(hostnamePartEndPattern)[0]
}

function findWordBeforeSlash(text: string): string | undefined {
  return text.includes('/') ? text.split('/')[0] : undefined
}
