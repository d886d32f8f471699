import { derive, rules as builtInRules, type DeriveOptions } from '../../core/derive.ts'
import { type Config, type Finding, getAtPath, type LoadedChart } from '../../core/index.ts'

// A values file does not say in which namespace it is installed, so `lint` assumes one. A wrong assumption
// can cause false findings. For example, the release is named `shop`, and a rule reports the host name
// `shop.team-a`. But that host name is right if the real namespace is `team-a`.
//
// So this file guesses the real namespace from the setting of each finding, and runs the rules again there.

/** The chart is rendered again for each namespace that is tried, so their number is limited. */
const maxTriedNamespaces = 8

/** Drops each finding that disappears in a namespace which its own setting suggests. */
export function dropNamespaceDependentFindings(
  findings: readonly Finding[],
  config: Config,
  chart: LoadedChart,
  options: DeriveOptions,
): readonly Finding[] {
  // 1. Guess the namespaces.
  const guessesByFinding = new Map(findings.map((finding) => [finding, guessNamespaces(finding, config)]))
  const getGuesses = (finding: Finding): readonly string[] => guessesByFinding.get(finding) ?? []
  const namespacesToTry = [...new Set(findings.flatMap(getGuesses))].slice(0, maxTriedNamespaces)

  // 2. Run the rules again in each namespace. Only the rules whose findings have led to a guess are needed.
  const ruleIdsWithGuesses = new Set(
    findings.filter((finding) => getGuesses(finding).length > 0).map(({ rule }) => rule),
  )
  const rulesToRun = builtInRules.filter(({ id }) => ruleIdsWithGuesses.has(id))
  const findingKeysByNamespace = new Map<string, ReadonlySet<string>>()
  for (const namespace of namespacesToTry) {
    const configInNamespace = { ...config, release: { ...config.release, namespace } }
    const results = derive(configInNamespace, chart, { ...options, rulesToRun })
    findingKeysByNamespace.set(namespace, new Set(results.findings.map(getFindingKey)))
  }

  // 3. Keep a finding unless it has disappeared.
  const disappearsInNamespace = (finding: Finding, namespace: string): boolean => {
    const findingKeys = findingKeysByNamespace.get(namespace)
    const wasNamespaceTried = findingKeys !== undefined
    return wasNamespaceTried && !findingKeys.has(getFindingKey(finding))
  }
  return findings.filter((finding) => {
    // Only built-in rules were run again, so a finding of a team's rule always stays.
    const wasRuleRun = rulesToRun.some(({ id }) => id === finding.rule)
    if (!wasRuleRun) return true
    return !getGuesses(finding).some((namespace) => disappearsInNamespace(finding, namespace))
  })
}

/** Identifies a finding by its rule and its main setting, which is the first of its `paths`. */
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
