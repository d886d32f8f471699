import { derive, type DeriveOptions } from '../../core/derive.ts'
import type { Finding, Fix, HostCheck, LoadedChart, DerivedView, Config } from '../../core/index.ts'
import { dropNamespaceDependentFindings } from './namespace-dependent-findings.ts'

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
 * - Findings that may be caused by the assumption are dropped, but only if the user gave the release name.
 * - Messages and commands say NAMESPACE instead of the assumed namespace.
 * - Fixes that would write the assumed namespace are left out.
 */
export function runRulesHidingAssumedNamespace(
  config: Config,
  chart: LoadedChart,
  options: DeriveOptions,
  assumedParts: AssumedReleaseParts,
): RuleResults {
  const results = derive(config, chart, options)
  const isNothingAssumed = assumedParts === null
  if (isNothingAssumed) return results
  const { namespace } = config.release
  // If the user's own values contain the namespace, hiding it would also garble the messages that quote those
  // values.
  const isMentionedInValues = JSON.stringify(config.overrides).includes(namespace)
  if (isMentionedInValues) return results

  const isOnlyNamespaceAssumed = assumedParts === 'namespace'
  let { findings } = results
  if (isOnlyNamespaceAssumed) {
    // The user did not choose the assumed namespace, so drop findings such as "the namespace is too long".
    findings = findings.filter(({ configField }) => configField !== 'release.namespace')
    // Also drop the findings that may be false in the real namespace. The next call guesses that namespace
    // from the values, with the help of the real release name. For example, with the release `shop`, the host
    // name `shop.team-a` suggests the namespace `team-a`.
    findings = dropNamespaceDependentFindings(findings, config, chart, options)
  }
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
