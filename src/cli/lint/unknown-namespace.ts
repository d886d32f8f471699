import { derive, rules, type DeriveOptions } from '../../core/derive.ts'
import {
  type Finding,
  type Fix,
  getAtPath,
  type HostCheck,
  type LoadedChart,
  type DerivedView,
} from '../../core/index.ts'
import type { Config } from '../../core/config.ts'

// A values file does not say in which namespace it is installed, so `lint` renders it with an example. This
// module keeps that example out of the results: a printed command with a made-up namespace could reach
// another virtual cluster.

const placeholder = 'NAMESPACE'

/** The chart is rendered again for each namespace that is tried, so their number is limited. */
const maxCandidates = 8

/**
 * The parts of a release that the user did not specify, or null if the namespace is known. Example values are
 * used for them.
 */
export type UnknownRelease = 'namespace' | 'name-and-namespace' | null

/**
 * Runs `derive`. If the namespace is only assumed, messages and commands say NAMESPACE instead, and fixes
 * that would write it are left out.
 */
export function deriveWithoutAssumedNames(
  config: Config,
  version: LoadedChart,
  environment: DeriveOptions,
  unknownNames: UnknownRelease,
): Pick<DerivedView, 'findings' | 'manualHostChecks' | 'hostCheckResults'> {
  const view = derive(config, version, environment)
  const { namespace } = config.release
  // If the values themselves mention the example namespace, it is left as it is.
  if (unknownNames === null || JSON.stringify(config.overrides).includes(namespace)) return view
  const hideNamespace = (text: string): string => text.replaceAll(namespace, placeholder)
  const isUsable = (fix: Fix | undefined): fix is Fix =>
    fix !== undefined && !JSON.stringify(fix.patch).includes(namespace)
  const certainFindings =
    unknownNames === 'namespace'
      ? dropNamespaceDependent(view.findings, config, version, environment)
      : view.findings
  const findings = certainFindings.map(({ fix, alternatives, ...finding }) => ({
    ...finding,
    message: hideNamespace(finding.message),
    ...(isUsable(fix) && { fix }),
    ...(alternatives && { alternatives: alternatives.filter(isUsable) }),
  }))
  const checks = view.manualHostChecks.map(({ help, ...check }): HostCheck => ({
    ...check,
    title: hideNamespace(check.title),
    command: hideNamespace(check.command),
    ...(help && { help: { ...help, text: hideNamespace(help.text) } }),
  }))
  return { findings, manualHostChecks: checks, hostCheckResults: view.hostCheckResults }
}

const getFindingKey = ({ rule, paths }: Finding): string => JSON.stringify([rule, paths[0]])

/**
 * Drops the findings that only the assumed namespace causes. For example, a value that mentions `shop.team-a`
 * may be right for the namespace `team-a`. So the rules run again for each namespace that a finding's value
 * mentions, and the finding stays only if it appears each time.
 */
function dropNamespaceDependent(
  findings: readonly Finding[],
  config: Config,
  version: LoadedChart,
  environment: DeriveOptions,
): readonly Finding[] {
  // Guess other namespaces for each finding.
  const candidateFindings = findings.filter(({ configField }) => configField !== 'release.namespace')
  const namespacesByFinding = new Map(
    candidateFindings.map((finding) => [finding, guessNamespaces(finding, config)]),
  )
  const ids = new Set(
    candidateFindings.flatMap((finding) => (namespacesByFinding.get(finding)?.length ? [finding.rule] : [])),
  )
  const rulesToRepeat = rules.filter(({ id }) => ids.has(id))

  // Run those rules again in each of these namespaces.
  const candidates = [...new Set([...namespacesByFinding.values()].flat())].slice(0, maxCandidates)
  const findingKeysByNamespace = new Map(
    candidates.map((namespace) => {
      const moved = { ...config, release: { ...config.release, namespace } }
      return [
        namespace,
        new Set(
          derive(moved, version, { ...environment, rulesToRun: rulesToRepeat }).findings.map(getFindingKey),
        ),
      ]
    }),
  )

  // Keep the findings that appeared every time. A namespace that was not tried does not count.
  return candidateFindings.filter(
    (finding) =>
      !rulesToRepeat.some(({ id }) => id === finding.rule) ||
      (namespacesByFinding.get(finding) ?? []).every(
        (namespace) => findingKeysByNamespace.get(namespace)?.has(getFindingKey(finding)) ?? true,
      ),
  )
}

/**
 * Lists the words in a finding's value that may be a namespace: in `NAME.NAMESPACE`, in `NAMESPACE/NAME`, or
 * as the value of a key that ends in "namespace".
 */
function guessNamespaces({ paths: [path = []] }: Finding, { overrides, release }: Config): readonly string[] {
  const key = path.at(-1) ?? ''
  const value = getAtPath(overrides, path)
  const text = typeof value === 'string' ? value : ''
  const afterName = text.split(`${release.name}.`)[1]?.split(/[.:/]/)[0]
  const beforeSlash = [key, text].map((word) => (word.includes('/') ? word.split('/')[0] : undefined))
  const wholeValue = /namespace$/i.test(key) ? text : undefined
  const validNamespace = /^[a-z0-9-]{1,63}$/
  return [afterName, ...beforeSlash, wholeValue].filter(
    (word): word is string => word !== undefined && validNamespace.test(word),
  )
}
