import { rules, derive, buildExampleConfig } from '../../core/derive.ts'
import {
  notSureAnswersToAllQuestions,
  defaultConfig,
  type Finding,
  type JsonObject,
  type RuleExample,
  type Fix,
  severities as allSeverities,
  type Severity,
  loadCatalog,
  memoizePerObject,
  dumpValuesYaml,
  type Config,
} from '../../core/index.ts'
import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import { createCliDeriveOptions } from '../command.ts'
import { describeRuleVersions, type DocumentedRule } from './documented-rules.ts'

// Describes a rule for the commands `rules` and `explain` and for the manual, by running its examples. That
// takes seconds, so the build replaces this module with its results (scripts/build/rule-summaries.ts).

/** What the examples of a rule show. */
export interface RuleSummary {
  readonly id: string
  /** Several if the severity depends on the configuration, the most severe first. */
  readonly severities: readonly Severity[]
  /** The chart versions that it applies to, such as `all` or `0.26 to 0.36`. */
  readonly versions: string
  readonly title: string
  readonly fixKinds: readonly Fix['kind'][]
  /** The settings that its findings name, as dotted paths. */
  readonly reportedPaths: readonly string[]
  /** Values that the rule reports, and others that it does not, ready to print. */
  readonly examplesText: string
}

const allFixKinds = ['safe', 'confirm'] as const

/** The fields of the release and the host cluster whose own names would not be clear in an example. */
const labelsByFieldName: Readonly<Record<string, string>> = {
  name: 'release name',
  isUpgrade: 'helm upgrade',
  kubeVersion: 'Kubernetes version of the host cluster',
}

const nonEmptyLineStartPattern = /^(?=.)/gm

/** Summarises a rule, and caches the result. */
export const summariseRule = memoizePerObject(buildRuleSummary)

/**
 * Severity and fixes may depend on the configuration, so they are taken from the findings of the bad
 * examples.
 */
async function buildRuleSummary(rule: DocumentedRule): Promise<RuleSummary> {
  const findingsByExample = await Promise.all(rule.examples.bad.map((example) => runExample(rule, example)))
  const findings = findingsByExample.flat()
  const severities = new Set([rule.severity, ...findings.map(({ severity }) => severity)])
  const fixes = findings.flatMap(({ fix, alternatives = [] }) =>
    fix ? [fix, ...alternatives] : alternatives,
  )
  const dottedPaths = findings.flatMap(({ paths }) => paths.map((path) => path.join('.')))
  const badExample = await formatFirstExample(rule, 'bad')
  const goodExample = await formatFirstExample(rule, 'good')
  return {
    id: rule.id,
    severities: allSeverities.filter((severity) => severities.has(severity)),
    versions: describeRuleVersions(rule.versions),
    title: rule.title,
    fixKinds: allFixKinds.filter((kind) => fixes.some((fix) => fix.kind === kind)),
    reportedPaths: [...new Set(dottedPaths)],
    examplesText: badExample + goodExample,
  }
}

/** Returns the findings of a rule for one of its examples. */
async function runExample(rule: DocumentedRule, example: RuleExample): Promise<readonly Finding[]> {
  // Nobody can be asked about the host cluster, so each such question gets the answer "not sure", as in
  // `lint`.
  const config = { ...buildExampleConfig(rule, example), confirmedChecks: notSureAnswersToAllQuestions }
  const runningChartMinor = config.cluster.previous?.chart
  const chart = await loadChartOfMinor(config.chart, runningChartMinor)
  if (!chart) return []
  // The current date is left out, so that every build has the same result.
  const { today: _, ...environment } = createCliDeriveOptions()
  // Running only this rule saves time.
  const rulesToRun = rules.filter(({ id }) => id === rule.id)
  const { findings } = derive(config, chart, {
    ...environment,
    rulesToRun,
    ...(example.today && { today: example.today }),
  })
  return findings.filter((finding) => finding.rule === rule.id)
}

/** Formats the first good or bad example of a rule as an indented values file with a heading. */
async function formatFirstExample(rule: DocumentedRule, kind: 'bad' | 'good'): Promise<string> {
  const example = rule.examples[kind][0]
  if (!example) return ''
  const heading = kind === 'bad' ? 'Reported' : 'Not reported'
  const valuesFile = await formatValuesFile(buildExampleConfig(rule, example))
  const dateComment = example.today ? `# date: ${example.today}\n` : ''
  return `\n${heading}:\n\n${(dateComment + valuesFile).replaceAll(nonEmptyLineStartPattern, '  ')}`
}

/** Formats the values of an example, below comments that describe its circumstances. */
async function formatValuesFile(config: Config): Promise<string> {
  const valuesYaml = config.text || (await formatValues(config.chart, config.overrides))
  const circumstances = [...describeNonDefaults(config), ...(await describeRunningRelease(config))]
  const comments = circumstances.map((line) => `# ${line}\n`).join('')
  return comments + (valuesYaml || '# no values: chart defaults\n')
}

/**
 * Returns a line such as `nodes: 3` for each difference from the default chart version, release and host
 * cluster.
 */
function describeNonDefaults({ chart: chartMinor, version, release, cluster }: Config): readonly string[] {
  // The running release (`previous`) is described by `describeRunningRelease`.
  const { previous: _, fleet, ...hostCluster } = cluster
  const defaultsByName = new Map<string, unknown>(
    Object.entries({ ...defaultConfig.release, ...defaultConfig.cluster }),
  )
  const lines: string[] = []
  if (version || chartMinor !== defaultConfig.chart) lines.push(`chart: ${version ?? chartMinor}`)
  for (const [name, value] of Object.entries({ ...release, ...hostCluster })) {
    const isDefault = defaultsByName.has(name) && defaultsByName.get(name) === value
    if (!isDefault) lines.push(`${labelsByFieldName[name] ?? name}: ${String(value)}`)
  }
  if (fleet) lines.push(`virtual clusters in the page: ${fleet.names.length}`)
  return lines
}

/** Describes the release that runs before the change, if the example is an upgrade of one. */
async function describeRunningRelease({ cluster }: Config): Promise<readonly string[]> {
  const runningRelease = cluster.previous
  if (!runningRelease) return []
  const valuesYaml = (await formatValues(runningRelease.chart, runningRelease.values)).trimEnd()
  const heading = `deployed now: chart ${runningRelease.chart}, ${valuesYaml ? 'values' : 'no values'}`
  if (!valuesYaml) return [heading]
  return [heading, ...valuesYaml.split('\n').map((line) => `  ${line}`)]
}

async function formatValues(chartMinor: string, values: JsonObject): Promise<string> {
  const catalog = await loadCatalog(chartMinor)
  return catalog ? dumpValuesYaml(catalog, values) : ''
}
