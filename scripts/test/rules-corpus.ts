import { parseArgs } from 'node:util'
import { type Config, defaultConfig } from '../../src/core/config.ts'
import type { RecordedHelmCase } from '../../src/core/chart/corpus/compare-case.ts'
import { derive, type LoadedChart } from '../../src/core/derive.ts'
import { loadChartOfMinor } from '../../src/core/chart/load-version.ts'
import type { Finding } from '../../src/core/checks/engine/rule.ts'
import { readValues } from '../../src/core/text/values/yaml.ts'
import { corpusFolder, explained, findCorpusFiles, readCases } from './read-cases.ts'

/**
 * Runs all rules on the recorded `helm template` cases and prints two tables.
 *
 *   npm run rules-corpus -- [--folder DIR] [--chart 0.36,0.24] [--show N]
 *
 * 1. Errors in cases that Helm renders, by rule. Helm knows neither the API server nor the scheduler nor the
 *    control plane's startup, so such errors are correct if `explained` in `scripts/test/read-cases.ts` says
 *    what rejects the values.
 * 2. Cases that Helm rejects but no finding reports: there must be none.
 *
 * Without --folder, uses the folder in `CORPUS_DIR`, or else the selection in `src/core/chart/corpus`. --show
 * limits the example IDs per rule (default: 3). Exits with 1 if a rule is not explained, a rejection is not
 * reported, or no cases ran.
 */

const { values: options } = parseArgs({
  options: {
    folder: { type: 'string' },
    chart: { type: 'string' },
    show: { type: 'string', default: '3' },
  },
})
const folder = options.folder ?? corpusFolder

/**
 * The case as a visitor's config; null if the values text is unreadable, which is reported before any rule
 * runs.
 */
function configOf({ values, release, kubeVersion }: RecordedHelmCase, chart: string): Config | null {
  const read = readValues(values)
  if (!read.ok) return null
  const cluster = { ...defaultConfig.cluster, kubeVersion }
  return { ...defaultConfig, chart, release, cluster, overrides: read.values }
}

const errorsOf = (config: Config, version: LoadedChart): readonly Finding[] =>
  derive(config, version).findings.filter(({ severity }) => severity === 'error')

const byRule = new Map<string, string[]>()
const silent: string[] = []
const counts = { rendered: 0, rejected: 0, unreadable: 0 }

function checkCase(record: RecordedHelmCase, minor: string, version: LoadedChart): void {
  const config = configOf(record, minor)
  if (!config) {
    counts.unreadable++
    if (record.expect.errorKind !== 'values') silent.push(`${minor} ${record.id}: cannot be read`)
    return
  }
  const errors = errorsOf(config, version)
  if (record.expect.errorKind !== undefined) {
    counts.rejected++
    if (errors.length === 0)
      silent.push(`${minor} ${record.id}: ${record.expect.errorKind}: ${record.expect.error}`)
    return
  }
  counts.rendered++
  for (const rule of new Set(errors.map((error) => error.rule)))
    byRule.set(rule, [...(byRule.get(rule) ?? []), `${minor} ${record.id}`])
}

for (const { minor, path } of findCorpusFiles(folder).files) {
  if (options.chart && !options.chart.split(',').includes(minor)) continue
  const version = await loadChartOfMinor(minor)
  if (!version) continue
  for (const record of readCases(path)) checkCase(record, minor, version)
}

const rows = [...byRule].toSorted(([, a], [, b]) => b.length - a.length)
const unexplained = rows.filter(([rule]) => !Object.hasOwn(explained, rule))
console.log(`${folder}\n\nerrors on ${counts.rendered} cases that Helm renders`)
for (const [rule, ids] of rows) {
  const mark = Object.hasOwn(explained, rule) ? '✓' : '✗'
  console.log(
    `  ${mark} ${rule.padEnd(34)} ${String(ids.length).padStart(5)}  ${explained[rule] ?? 'not explained'}`,
  )
  console.log(`      ${ids.slice(0, Number(options.show)).join(', ')}`)
}
console.log(`\n${counts.rejected} cases that Helm rejects, ${silent.length} without an error finding`)
for (const line of silent) console.log(`  ✗ ${line}`)
console.log(`${counts.unreadable} values texts cannot be read, which is said before rules run`)
const ran = counts.rendered + counts.rejected + counts.unreadable
if (ran === 0) console.log('\nno cases ran')
process.exitCode = ran === 0 || silent.length > 0 || unexplained.length > 0 ? 1 : 0
