import { rules, derive, buildExampleConfig } from '../core/derive.ts'
import {
  allUnsureAnswerIds,
  defaultConfig,
  type RuleExample,
  type Fix,
  severities as allSeverities,
  type Severity,
  loadCatalog,
  memoizePerObject,
  dumpValuesYaml,
} from '../core/index.ts'
import { loadVersion } from '../core/chart/load-version.ts'
import { createCliEnvironment } from './command.ts'
import { describeRuleVersions, type DocumentedRule } from './documented-rules.ts'
import type { Config } from '../core/config.ts'

// Describes a rule for `rules`, `explain` and the manual, by running its examples. That takes seconds, so the
// build replaces this module with its results (scripts/build/rule-summaries.ts).

/** What the examples of a rule show. */
export interface RuleSummary {
  readonly id: string
  /** Several if the severity depends on the configuration, the most severe first. */
  readonly severities: readonly Severity[]
  readonly versions: string
  readonly title: string
  /** Kinds of its fixes; empty if there are none. */
  readonly fixes: readonly Fix['kind'][]
  /** The settings that its findings name, as dotted paths. */
  readonly settings: readonly string[]
  /** Values that the rule reports, and others that it does not. */
  readonly examples: string
}

const fixKinds = ['safe', 'confirm'] as const

/**
 * Summarises a rule, once. Severity and fixes may depend on the configuration, so they are taken from its bad
 * examples.
 */
export const summariseRule = memoizePerObject(runExamples)

async function runExamples(rule: DocumentedRule): Promise<RuleSummary> {
  const rulesToRun = rules.filter(({ id }) => id === rule.id)
  // Without a date, so that every build has the same result.
  const { today: _, ...environment } = createCliEnvironment()
  const findingsByExample = await Promise.all(
    rule.examples.bad.map(async (example) => {
      const config = { ...buildExampleConfig(rule, example), confirmedChecks: allUnsureAnswerIds }
      const version = await loadVersion(config.chart, config.cluster.previous?.chart)
      return version ? derive(config, version, { ...environment, rulesToRun }).findings : []
    }),
  )
  const findings = findingsByExample.flat().filter((finding) => finding.rule === rule.id)
  const fixes = findings.flatMap(({ fix, alternatives = [] }) => [...(fix ? [fix] : []), ...alternatives])
  return {
    id: rule.id,
    severities: allSeverities.filter(
      (severity) => rule.severity === severity || findings.some((finding) => finding.severity === severity),
    ),
    versions: describeRuleVersions(rule.versions),
    title: rule.title,
    fixes: fixKinds.filter((kind) => fixes.some((fix) => fix.kind === kind)),
    settings: [...new Set(findings.flatMap(({ paths }) => paths.map((path) => path.join('.'))))],
    examples: (await formatExample(rule, 'bad')) + (await formatExample(rule, 'good')),
  }
}

/**
 * Describes the context of an example in YAML comments: its version, release and host cluster, where they
 * differ from the defaults.
 */
async function describeConfig({ chart, release, cluster }: Config): Promise<string> {
  // `previous` is the release that is deployed now, and `fleet` the virtual clusters that are open in the
  // page.
  const { previous, fleet, ...host } = cluster
  const defaults = Object.entries({ ...defaultConfig.release, ...defaultConfig.cluster })
  const differences = Object.entries({ ...release, ...host }).filter(
    ([key, value]) => !defaults.some(([other, defaultValue]) => other === key && defaultValue === value),
  )
  const lines = [
    ...(chart === defaultConfig.chart ? [] : [`chart: ${chart}`]),
    ...differences.map(([key, value]) => `${labels[key] ?? key}: ${String(value)}`),
    ...(fleet ? [`virtual clusters in the page: ${fleet.names.length}`] : []),
  ]
  if (previous) {
    const catalog = await loadCatalog(previous.chart)
    const values = catalog ? dumpValuesYaml(catalog, previous.values).trimEnd() : ''
    lines.push(`deployed now: chart ${previous.chart}, ${values ? 'values' : 'no values'}`)
    if (values) lines.push(...values.split('\n').map((line) => `  ${line}`))
  }
  return lines.map((line) => `# ${line}\n`).join('')
}

const labels: Readonly<Record<string, string>> = {
  name: 'release name',
  isUpgrade: 'helm upgrade',
  kubeVersion: 'Kubernetes version of the host cluster',
}

/** Formats the first good or bad example of a rule as a values file with a heading. */
async function formatExample(rule: DocumentedRule, kind: 'bad' | 'good'): Promise<string> {
  const example = rule.examples[kind][0]
  if (!example) return ''
  const title = kind === 'bad' ? 'Reported' : 'Not reported'
  return `\n${title}:\n\n${indent(await formatExampleValues(rule, example))}`
}

async function formatExampleValues(rule: DocumentedRule, example: RuleExample): Promise<string> {
  const config = buildExampleConfig(rule, example)
  const catalog = await loadCatalog(config.chart)
  const values = config.text || (catalog ? dumpValuesYaml(catalog, config.overrides) : '')
  return `${await describeConfig(config)}${values || '# no values: chart defaults\n'}`
}

/** Indents all lines that are not empty. */
const indent = (text: string): string => text.replaceAll(/^(?=.)/gm, '  ')
