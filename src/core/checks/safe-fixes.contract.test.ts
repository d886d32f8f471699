import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { applyEditToValues } from '../apply.ts'
import type { RecordedHelmCase } from '../chart/corpus/compare-case.ts'
import { loadChartOfMinor } from '../chart/load-version.ts'
import { compareManifests } from '../cluster/changes/compare-manifests.ts'
import { listChangeEffects } from '../cluster/changes/effects.ts'
import type { RenderedRelease } from '../cluster/changes/rendered-release.ts'
import { type Config, defaultConfig } from '../config.ts'
import { derive, buildExampleConfig, rules, renderReleaseForComparison } from '../derive.ts'
import { quantityToNumber } from '../text/formats/quantity.ts'
import { diffValues, formatPath, getAtPath } from '../text/values/tree.ts'
import { readValues } from '../text/values/yaml.ts'
import { notSureAnswersToAllQuestions } from './engine/questions.ts'
import type { Finding } from './engine/rule.ts'
import { sampleOf } from '../../testing/test-depth.setup.ts'

const chart = '0.36'
const production = { ...defaultConfig.cluster, intent: 'production', nodes: 3, zones: 3 } as const

const examples = rules.flatMap((rule) =>
  rule.examples.bad.map((example) => ({ config: buildExampleConfig(rule, example), only: [rule] })),
)

const recorded = gunzipSync(
  readFileSync(join(import.meta.dirname, `../chart/corpus/cases/${chart}.jsonl.gz`)),
)
  .toString('utf8')
  .split('\n')
  .filter(Boolean)
  .map((line) => readValues((JSON.parse(line) as RecordedHelmCase).values))
  .flatMap((read) =>
    read.ok
      ? [{ config: { ...defaultConfig, chart, cluster: production, overrides: read.values }, only: rules }]
      : [],
  )

/** Names that only examples and assumptions have. */
function inventedIn(before: Config, after: Config): readonly string[] {
  const [given, written] = [JSON.stringify(before.overrides), JSON.stringify(after.overrides)]
  return [defaultConfig.release.name, 'example.', 'REPLACE-ME']
    .filter((name) => written.includes(name) && !given.includes(name))
    .map((name) => `invents ${name}`)
}

/**
 * Only an invalid amount or a wrong unit may be lowered. A container without a limit has that of the
 * LimitRange, or none.
 */
function loweredIn(
  from: RenderedRelease,
  to: RenderedRelease,
  { rule, severity }: Finding,
): readonly string[] {
  if (severity === 'error' || rule === 'resources-suspicious') return []
  const hasRange = from.manifests.some(({ object }) => object?.['kind'] === 'LimitRange')
  return diffValues(from.effectiveValues, to.effectiveValues).flatMap(({ path, before, after }) => {
    const isLimit = path.at(-2) === 'limits'
    if (!isLimit && path.at(-2) !== 'requests' && path.at(-1) !== 'size') return []
    const fallback = hasRange
      ? getAtPath(from.effectiveValues, ['policies', 'limitRange', 'default', ...path.slice(-1)])
      : null
    const present = isLimit
      ? (quantityToNumber(before ?? fallback) ?? Infinity)
      : (quantityToNumber(before) ?? 0)
    return (quantityToNumber(after) ?? Infinity) < present ? [`lowers ${formatPath(path)}`] : []
  })
}

/**
 * What `plan` calls rejected or damage, apart from what it says without any change. Nothing runs with values
 * that the chart rejects.
 */
function troubleIn(from: RenderedRelease, to: RenderedRelease): readonly string[] {
  if (from.helmRejections.length > 0) return []
  const known = new Set(listChangeEffects(from, from).map(({ name }) => name))
  return [
    ...listChangeEffects(from, to).flatMap(({ name, severity }) =>
      severity === 'error' && !known.has(name) ? [`causes ${name}`] : [],
    ),
    ...compareManifests(from.manifests, to.manifests).changed.flatMap(({ rejectedFields }) =>
      rejectedFields.map(({ path }) => `changes the immutable ${formatPath(path)}`),
    ),
  ]
}

test.each([
  { name: 'the examples of all rules', configs: sampleOf(examples, 7) },
  { name: 'recorded values', configs: sampleOf(recorded, 7) },
])(
  'safe fixes for $name invent no name, lower no amount, and suit a running virtual cluster',
  { timeout: 120_000 },
  async ({ configs }) => {
    const faults = new Set<string>()
    let checked = 0
    // With known running values, the plan starts from those: fix-all.contract.test.ts.
    for (const { config, only } of configs.filter((candidate) => !candidate.config.cluster.previous)) {
      const version = await loadChartOfMinor(config.chart)
      if (!version) throw new Error(`no chart ${config.chart}`)
      const { findings } = derive({ ...config, confirmedChecks: notSureAnswersToAllQuestions }, version, {
        rulesToRun: only,
        mayBeRunning: true,
      })
      let from: RenderedRelease | undefined
      for (const finding of findings)
        for (const fix of [finding.fix, ...(finding.alternatives ?? [])]) {
          if (fix?.kind !== 'safe' || !fix.patch.edits) continue
          checked++
          const fixed = { ...config, overrides: fix.patch.edits.reduce(applyEditToValues, config.overrides) }
          from ??= renderReleaseForComparison(config, version)
          const to = renderReleaseForComparison(fixed, version)
          for (const fault of [
            ...inventedIn(config, fixed),
            ...loweredIn(from, to, finding),
            ...troubleIn(from, to),
          ])
            faults.add(`${finding.rule}, "${fix.title}": ${fault}`)
        }
    }
    expect([...faults]).toEqual([])
    expect(checked).toBeGreaterThan(5)
  },
)
