import { type Catalog, getCatalogToInstall, chartMinorsNewestFirst } from '../../chart/catalog/catalog.ts'
import { validateValues } from '../../chart/catalog/validate.ts'
import { loadChartOfMinor } from '../../chart/load-version.ts'
import { type LoadedChart, renderConfig, type RenderedConfig } from '../../chart/render-config.ts'
import type { Config } from '../../config.ts'
import { deriveValuesOnly } from '../../derive-values.ts'
import { derive } from '../../derive.ts'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import { isObject, type JsonObject } from '../../text/json.ts'
import { findKubernetesTypeProblems as kubernetes } from '../language/rejected-values.ts'
import { buildRuleInput } from '../rule-input.ts'
import type { ExampleConfig } from '../engine/example-config.ts'
import { runRules } from '../engine/findings.ts'
import { notSureAnswersToAllQuestions } from '../engine/questions.ts'
import { rejectedObjectRules } from './manifests/rejected-objects.ts'
import type { RuleExample, Finding, Fix, Rule } from '../engine/rule.ts'

const versions = new Map<string, LoadedChart>()
for (const minor of chartMinorsNewestFirst) {
  const version = await loadChartOfMinor(minor)
  if (version) versions.set(minor, version)
}

/** The catalog of a minor version. */
export const catalogOf = (chart: string): Catalog => loaded(chart).catalog

/** The chart versions to which an example applies. */
export function chartsOf(rule: Rule, example: RuleExample): readonly string[] {
  if (example.chart !== undefined) return [example.chart]
  const from = parseMinorNumber(rule.versions?.from ?? null) ?? 0
  const to = parseMinorNumber(rule.versions?.to ?? null) ?? Infinity
  return chartMinorsNewestFirst.filter(
    (chart) => (parseMinorNumber(chart) ?? 0) >= from && (parseMinorNumber(chart) ?? 0) <= to,
  )
}

/** The fix of a finding, followed by its alternatives. */
export const fixesOf = (finding: Finding): readonly Fix[] => [
  ...(finding.fix ? [finding.fix] : []),
  ...(finding.alternatives ?? []),
]

/** The findings that the user gets. Without answers, some of them would be questions. */
export const derivedFindings = (config: ExampleConfig, asked: readonly Rule[]): readonly Finding[] =>
  derive(
    { ...config, confirmedChecks: [...config.confirmedChecks, ...notSureAnswersToAllQuestions] },
    versionOf(config),
    {
      findKubernetesRejections: kubernetes,
      rulesToRun: asked,
      ...(config.today && { today: config.today }),
    },
  ).findings

/** The findings without the slow parts of `derive`. */
export function quickFindings(config: ExampleConfig, asked: readonly Rule[]): readonly Finding[] {
  const version = versionOf(config)
  return runRules(
    buildRuleInput(
      config,
      version,
      { findKubernetesRejections: kubernetes, ...(config.today && { today: config.today }) },
      renderedWhereUsed(config, version),
    ),
    asked,
  )
}

function loaded(chart: string): LoadedChart {
  const version = versions.get(chart)
  if (!version) throw new Error(`no facts for ${chart}`)
  return version
}

const versionOf = ({ chart, cluster }: Config): LoadedChart => ({
  ...loaded(chart),
  runningChart: versions.get(cluster.previous?.chart ?? '') ?? null,
})

function renderedWhereUsed(config: Config, version: LoadedChart): RenderedConfig {
  if (needsRender(config)) return renderConfig(config, version)
  const catalog = getCatalogToInstall(config, version.catalog)
  const { minimalOverrides, effectiveValues } = deriveValuesOnly(config, catalog)
  return {
    catalog,
    minimalOverrides,
    effectiveValues: effectiveValues,
    rejections: validateValues(catalog, touched(effectiveValues, config.overrides)),
    renderResult: null,
  }
}

/** Inputs of the rules that check the rendered objects. */
const ofObjects = new Set(
  rejectedObjectRules.flatMap(({ examples }) =>
    [...examples.bad, ...examples.good].map(({ overrides }) => JSON.stringify(overrides)),
  ),
)

/** Only few rules use the render, and rendering every example would take minutes. */
function needsRender({ overrides, release, cluster, host }: Config): boolean {
  if (cluster.previous || cluster.tool === 'flux' || host) return true
  if (ofObjects.has(JSON.stringify(overrides))) return true
  return (
    /:null|"dataVolume"|"overwriteRules"|"exportKubeConfig".*"namespace"|\{\{ fail |\(lookup /.test(
      JSON.stringify(overrides),
    ) || (release.name + release.namespace).length >= 57
  )
}

/** The effective values without untouched sections. These are always valid, and checking them is slow. */
function touched(values: JsonObject, overrides: JsonObject): JsonObject {
  const kept = Object.keys(overrides).filter((key) => Object.hasOwn(values, key))
  return Object.fromEntries(
    kept.map((key) => {
      const [value, given] = [values[key] ?? null, overrides[key]]
      return [key, isObject(value) && isObject(given) ? touched(value, given) : value]
    }),
  )
}
