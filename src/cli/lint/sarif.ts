import { version } from '../../../package.json'
import type { Finding, Severity } from '../../core/index.ts'
import { toLogSafeJson } from '../safe-text.ts'
import { describeRuleVersions, documentedRules, formatManualReference } from '../documented-rules.ts'
import type { LocatedFinding } from './locate.ts'

const levels: Readonly<Record<Severity, string>> = { error: 'error', warning: 'warning', info: 'note' }

/**
 * Formats findings as SARIF 2.1.0, which code scanning tools read. It has one run, with the rules that
 * reported something and a result for each finding.
 */
export function formatSarif(findings: readonly LocatedFinding[]): string {
  const ids = [...new Set(findings.map(({ finding }) => finding.rule))]
  const rules = ids.map((id) =>
    describeSarifRule(id, findings.find(({ finding }) => finding.rule === id)?.finding),
  )
  const driver = { name: 'vcluster-wizard', semanticVersion: version, rules }
  const results = findings.map((located) => toSarifResult(located, ids.indexOf(located.finding.rule)))
  const log = {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [{ tool: { driver }, columnKind: 'utf16CodeUnits', results }],
  }
  return `${toLogSafeJson(log, 2)}\n`
}

function describeSarifRule(id: string, finding: Finding | undefined): object {
  // A team's own rule is described by its findings.
  const builtIn = documentedRules.find((documented) => documented.id === id)
  const rule = builtIn ?? finding
  if (!rule) return { id }
  const { title, why, docs, severity } = rule
  const manual = builtIn ? `\n\nDocs: ${formatManualReference(id)}` : ''
  const help = `${why}\n\nApplies to: ${describeRuleVersions(builtIn?.versions)}${manual}\n\nSources:\n${docs.map((source) => `- ${source}`).join('\n')}`
  return {
    id,
    shortDescription: { text: title },
    fullDescription: { text: why },
    help: { text: help, markdown: help },
    // SARIF's default level is warning; each result has its own anyway.
    ...(typeof severity === 'string' && { defaultConfiguration: { level: levels[severity] } }),
  }
}

function toSarifResult({ finding, span, file }: LocatedFinding, ruleIndex: number): object {
  const { rule, severity, message, fix } = finding
  return {
    ruleId: rule,
    ruleIndex,
    level: levels[severity],
    message: { text: fix ? `${message} Fix: ${fix.title}.` : message },
    locations: [{ physicalLocation: { artifactLocation: { uri: toFileUri(file) }, region: { ...span } } }],
  }
}

/** Relative paths stay relative, with forward slashes and special characters escaped. */
const toFileUri = (file: string): string =>
  encodeURI(file.replaceAll('\\', '/')).replaceAll(/[?#]/g, encodeURIComponent)
