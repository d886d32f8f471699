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

  // The guesses for other namespaces partly rest on the release name, so they are tried only if that name is
  // known.
  const isNameKnown = assumedNames === 'namespace'
  const findings = isNameKnown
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
 * Drops the findings about the assumed namespace itself, and those that only it causes. For example, a value
 * that mentions `shop.team-a` may be right for the namespace `team-a`. So the rules run again for each
 * namespace that a finding's value mentions, and the finding stays only if it appears each time.
 */
function dropNamespaceDependentFindings(
  allFindings: readonly Finding[],
  config: Config,
  chart: LoadedChart,
  options: DeriveOptions,
): readonly Finding[] {
  const candidates = allFindings
    .filter(({ configField }) => configField !== 'release.namespace')
    .map((finding) => ({ finding, namespaces: guessNamespaces(finding, config) }))
  const doubtfulCandidates = candidates.filter(({ namespaces }) => namespaces.length > 0)
  const doubtfulRuleIds = new Set(doubtfulCandidates.map(({ finding }) => finding.rule))
  const rulesToRun = rules.filter(({ id }) => doubtfulRuleIds.has(id))
  const guessedNamespaces = new Set(doubtfulCandidates.flatMap(({ namespaces }) => namespaces))
  const findingKeysByNamespace = runRulesInNamespaces([...guessedNamespaces], config, chart, {
    ...options,
    rulesToRun,
  })

  const disappearsInNamespace = (finding: Finding, namespace: string): boolean => {
    const findingKeys = findingKeysByNamespace.get(namespace)
    // Namespaces beyond `maxTriedNamespaces` were not tried.
    if (findingKeys === undefined) return false
    // Only the built-in rules are selected to run again, so the finding of any other rule stays.
    const wasRuleRunAgain = rulesToRun.some(({ id }) => id === finding.rule)
    return wasRuleRunAgain && !findingKeys.has(getFindingKey(finding))
  }
  const keptCandidates = candidates.filter(({ finding, namespaces }) => {
    const dependsOnNamespace = namespaces.some((namespace) => disappearsInNamespace(finding, namespace))
    return !dependsOnNamespace
  })
  return keptCandidates.map(({ finding }) => finding)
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
