import { version } from '../../../package.json'
import type { Finding, Severity } from '../../core/index.ts'
import { toLogSafeJson } from '../safe-text.ts'
import { describeRuleVersions, documentedRules, formatManualReference } from '../explain/documented-rules.ts'
import type { LocatedFinding } from './locate.ts'

const jsonIndent = 2

const sarifLevelsBySeverity: Readonly<Record<Severity, string>> = {
  error: 'error',
  warning: 'warning',
  info: 'note',
}

/**
 * Formats findings as SARIF 2.1.0, which code scanning tools read. It has one run, with the rules that
 * reported something and a result for each finding.
 */
export function formatSarif(findings: readonly LocatedFinding[]): string {
  const ruleIds = [...new Set(findings.map(({ finding }) => finding.rule))]
  const rules = ruleIds.map((id) => {
    const firstOfRule = findings.find(({ finding }) => finding.rule === id)
    return describeSarifRule(id, firstOfRule?.finding)
  })
  const driver = { name: 'vcluster-wizard', semanticVersion: version, rules }
  const results = findings.map((locatedFinding) =>
    toSarifResult(locatedFinding, ruleIds.indexOf(locatedFinding.finding.rule)),
  )
  const log = {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [{ tool: { driver }, columnKind: 'utf16CodeUnits', results }],
  }
  return `${toLogSafeJson(log, jsonIndent)}\n`
}

function describeSarifRule(id: string, firstFinding: Finding | undefined): object {
  const builtInRule = documentedRules.find((rule) => rule.id === id)
  // A team's own rule is not among the built-in ones, but its findings carry the same texts.
  const documentation = builtInRule ?? firstFinding
  if (!documentation) return { id }
  const { title, why, docs, severity } = documentation
  const manualReference = builtInRule ? `\n\nDocs: ${formatManualReference(id)}` : ''
  const sourceList = docs.map((source) => `- ${source}`).join('\n')
  const help = `${why}\n\nApplies to: ${describeRuleVersions(builtInRule?.versions)}${manualReference}\n\nSources:\n${sourceList}`
  const description = {
    id,
    shortDescription: { text: title },
    fullDescription: { text: why },
    help: { text: help, markdown: help },
  }
  // Some rules compute their severity from the values. They get no default level; each result has its own
  // anyway.
  if (typeof severity === 'function') return description
  return { ...description, defaultConfiguration: { level: sarifLevelsBySeverity[severity] } }
}

function toSarifResult({ finding, span, file }: LocatedFinding, ruleIndex: number): object {
  const { rule, severity, message, fix } = finding
  return {
    ruleId: rule,
    ruleIndex,
    level: sarifLevelsBySeverity[severity],
    message: { text: fix ? `${message} Fix: ${fix.title}.` : message },
    // A span has the same fields as a region of SARIF, such as `startLine`.
    locations: [{ physicalLocation: { artifactLocation: { uri: toFileUri(file) }, region: { ...span } } }],
  }
}

/**
 * Converts a file path to a URI with forward slashes and escaped special characters. A relative path stays
 * relative.
 */
const toFileUri = (file: string): string =>
  encodeURI(file.replaceAll('\\', '/')).replaceAll(/[?#]/g, encodeURIComponent)
