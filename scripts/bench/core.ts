import { join } from 'node:path'
import { openChart } from '../../src/cli/system/open-chart.ts'
import {
  releaseCandidateMinors,
  chartMinorsNewestStableFirst,
  chartMinorsNewestFirst,
} from '../../src/core/chart/catalog/catalog.ts'
import { validateValues } from '../../src/core/chart/catalog/validate.ts'
import type { Chart } from '../../src/core/chart/render/chart.ts'
import { createContext } from '../../src/core/chart/render/context.ts'
import { parseKubeVersion, type TemplatesInput } from '../../src/core/chart/render/render.ts'
import { type Config, defaultConfig } from '../../src/core/config.ts'
import type { RecordedHelmCase } from '../../src/core/chart/corpus/compare-case.ts'
import { derive } from '../../src/core/derive.ts'
import {
  buildFailureTable,
  buildInstallationModel,
  summariseResilience,
} from '../../src/core/cluster/failures/index.ts'
import { formatChartVersion, parseMinorNumber } from '../../src/core/text/formats/minor.ts'
import type { JsonObject } from '../../src/core/text/json.ts'
import { loadTemplates, loadChartOfMinor } from '../../src/core/chart/load-version.ts'
import type { DerivedView } from '../../src/core/derive-values.ts'
import { buildRuleInput } from '../../src/core/checks/rule-input.ts'
import { runRules } from '../../src/core/checks/engine/findings.ts'
import { computeEffectiveValues } from '../../src/core/text/values/coalesce.ts'
import { readValues } from '../../src/core/text/values/yaml.ts'
import { corpusFolder, readCases } from '../test/read-cases.ts'

/** The recorded case with the longest values file that Helm renders. */
function largestCase(minor: string): RecordedHelmCase {
  // Release candidates have no recorded cases, so those of the newest final chart are used.
  const recorded = releaseCandidateMinors.includes(minor) ? chartMinorsNewestStableFirst[0] : minor
  return readCases(join(corpusFolder, `${recorded}.jsonl.gz`))
    .filter(({ expect }) => expect.docs)
    .reduce((a, b) => (b.values.length > a.values.length ? b : a))
}

/**
 * Milliseconds of a native `helm template` process for 67 lines of values, measured once; this script does
 * not run Helm.
 */
const helmProcess = 47

/** Slower templates are listed. */
const slow = 5

let releases = 0

/** A release that has not been rendered yet, so that no cache has its manifests. */
const newRelease = (): Config['release'] => ({ ...defaultConfig.release, name: `team-${++releases}` })

/**
 * Median time of each template, slowest first. Each call gets its own context, because templates may change
 * it.
 */
function measureTemplates({
  chart,
  chartVersion,
  ...input
}: TemplatesInput): (readonly [file: string, time: number])[] {
  const kubeVersion = parseKubeVersion(input.kubeVersion)
  if (!kubeVersion) throw new Error(`${input.kubeVersion} is not a version`)
  const context = {
    ...input,
    kubeVersion,
    versionSpecific: chart.versionSpecific,
    chart: { name: 'vcluster', version: chartVersion },
    templatesVersion: chartVersion,
  }
  return Object.entries(chart.templates)
    .map(([file, template]) => {
      const times = measure(10, () => template(createContext(context)))
      return [file, percentile(times, 0.5)] as const
    })
    .toSorted(([, a], [, b]) => b - a)
}

/**
 * Prints median times of the core for every sixth chart version, in milliseconds: rendering compared with a
 * `helm template` process, all work per keystroke, the failure simulation, and slow templates.
 */
export async function benchCore(packages: readonly string[]): Promise<void> {
  const tooSlow: string[] = []
  console.log(
    `core, milliseconds (median of 50 )   validate   render    rules   derive  what if   ${helmProcess} ms / render   slowest template   values file`,
  )
  // Neighbouring versions share almost all of their templates.
  for (const minor of chartMinorsNewestFirst.filter((_, index) => index % 6 === 0)) {
    const [version, own] = await Promise.all([loadChartOfMinor(minor), loadTemplates(minor)])
    if (!version || !own) continue
    const record = largestCase(minor)
    const read = readValues(record.values)
    if (!read.ok) throw new Error(read.message)
    const config: Config = { ...defaultConfig, chart: minor, overrides: read.values }
    const values = computeEffectiveValues(version.catalog.defaults, read.values)
    const input = {
      chart: own,
      chartVersion: version.catalog.chartVersion,
      values,
      release: config.release,
      kubeVersion: '1.35',
    }
    const ruleInput = buildRuleInput(config, version)
    const view = derive(config, version)
    const medians = [
      measure(50, () => validateValues(version.catalog, values)),
      measure(50, () => version.chart.render({ ...input, release: newRelease() })),
      measure(50, () => runRules(ruleInput)),
      measure(50, () => derive({ ...config, release: newRelease() }, version)),
      measure(50, () => whatFails(config, view)),
    ].map((times) => percentile(times, 0.5))
    const figures = medians.map((time) => time.toFixed(2).padStart(9)).join('')
    const ratio = (helmProcess / (medians[1] ?? Number.NaN)).toFixed(0)
    const templates = measureTemplates(input)
    for (const [file, time] of templates)
      if (time > slow) tooSlow.push(`  ${minor} ${file} ${time.toFixed(2)}`)
    const [[slowest, time] = ['none', 0]] = templates
    console.log(
      `  ${minor.padEnd(33)}${figures}${`${ratio} times`.padStart(17)}   ${slowest} ${time.toFixed(2)}   ${record.values.split('\n').length} lines (${record.id})`,
    )
  }
  console.log(`templates over ${slow} ms: ${tooSlow.length === 0 ? 'none' : `\n${tooSlow.join('\n')}`}`)
  for (const path of packages) await benchPackage(path)
}

/**
 * Time to render a package's values after warm-up, compared with the built-in templates of the same minor
 * version. `path`: a `.tgz` or a folder, as the repository contains no packages.
 */
async function benchPackage(path: string): Promise<void> {
  const { catalog, chart } = await openChart(path)
  const minor = `0.${parseMinorNumber(catalog.minor)}`
  const own = await loadChartOfMinor(minor)
  const read = own && readValues(largestCase(minor).values)
  const overrides = read?.ok ? read.values : {}
  console.log(
    `chart ${formatChartVersion(catalog.minor)} from a package: ${medianOf(chart, overrides)} ms per render (target: below 20)`,
  )
  if (own) console.log(`built-in templates of ${minor}: ${medianOf(own.chart, overrides)} ms`)
}

function medianOf(chart: Chart, overrides: JsonObject): string {
  const times = measure(100, () =>
    chart.render({ values: chart.mergeWithDefaults(overrides), release: newRelease(), kubeVersion: '1.35' }),
  )
  return percentile(times, 0.5).toFixed(2)
}

/** Computes every failure scenario shown for an installation, on 6 nodes in 3 zones. */
function whatFails(config: Config, view: DerivedView): void {
  const cluster = { ...config.cluster, nodes: 6, zones: 3 }
  const installation = buildInstallationModel({ ...config, cluster }, view)
  if (!installation) return
  summariseResilience(installation)
  buildFailureTable(installation)
}

/** The value at a fraction of the sorted list: 0.5 is the median, 0.95 the 95th percentile. */
export function percentile(values: readonly number[], share: number): number {
  const sorted = values.toSorted((a, b) => a - b)
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? Number.NaN
}

/** Milliseconds of each of `runs` calls, after the same number of warm-up calls. */
function measure(runs: number, call: () => unknown): number[] {
  for (let i = 0; i < runs; i++) call()
  return Array.from({ length: runs }, () => {
    const start = performance.now()
    call()
    return performance.now() - start
  })
}
