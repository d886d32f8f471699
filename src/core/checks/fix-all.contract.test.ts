import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { mainPresets } from '../../wizard/steps/start/presets.ts'
import { generateStartingPointFile } from '../../wizard/steps/start/write.ts'
import { compareManifests } from '../cluster/changes/compare-manifests.ts'
import { listChangeEffects } from '../cluster/changes/effects.ts'
import type { RenderedRelease } from '../cluster/changes/rendered-release.ts'
import { type Config, defaultConfig } from '../config.ts'
import type { RecordedHelmCase } from '../chart/corpus/compare-case.ts'
import { derive, renderReleaseForComparison } from '../derive.ts'
import { applyAllSafeFixes } from './fix-all.ts'
import type { JsonObject } from '../text/json.ts'
import { loadChartOfMinor } from '../chart/load-version.ts'
import { notSureAnswersToAllQuestions } from './engine/questions.ts'
import { readValues } from '../text/values/yaml.ts'
import { sampleOf } from '../../testing/test-depth.setup.ts'

const cluster = { ...defaultConfig.cluster, intent: 'production', nodes: 3, zones: 3 } as const

const recorded = (chart: string): readonly JsonObject[] =>
  gunzipSync(readFileSync(join(import.meta.dirname, `../chart/corpus/cases/${chart}.jsonl.gz`)))
    .toString('utf8')
    .split('\n')
    .filter(Boolean)
    .map((line) => readValues((JSON.parse(line) as RecordedHelmCase).values))
    .flatMap((read) => (read.ok ? [read.values] : []))

const starting = (chart: string): readonly JsonObject[] =>
  mainPresets.map(
    ({ id }) =>
      generateStartingPointFile({ presetId: id, presetOptions: [] }, { ...defaultConfig, chart, cluster })
        .values,
  )

/** What `plan` calls rejected or damage. */
const troubleOf = (from: RenderedRelease, to: RenderedRelease): readonly string[] => [
  ...listChangeEffects(from, to).flatMap(({ name, severity }) => (severity === 'error' ? [name] : [])),
  ...compareManifests(from.manifests, to.manifests).changed.flatMap(({ rejectedFields }) =>
    rejectedFields.map(({ path }) => path.join('.')),
  ),
]

test.each([
  ['0.24', 'a known release'],
  ['0.36', 'a file in Git'],
])('chart %s, %s: no safe fix does damage to a running virtual cluster', async (chart, source) => {
  const version = await loadChartOfMinor(chart)
  if (!version) throw new Error(`no chart ${chart}`)
  let fixes = 0
  for (const overrides of sampleOf([...recorded(chart), ...starting(chart)], 8)) {
    const config: Config = {
      ...defaultConfig,
      chart,
      cluster,
      overrides,
      confirmedChecks: notSureAnswersToAllQuestions,
    }
    const from = renderReleaseForComparison(config, version)
    // Nothing runs with values that the chart rejects.
    if (from.helmRejections.length > 0) continue
    const running: Config =
      source === 'a file in Git'
        ? { ...config, release: { ...config.release, isUpgrade: true } }
        : { ...config, cluster: { ...cluster, previous: { chart, values: overrides } } }
    const { config: fixed, applied } = applyAllSafeFixes(running, (next) => derive(next, version))
    fixes += applied.length
    const trouble = troubleOf(
      from,
      renderReleaseForComparison({ ...config, overrides: fixed.overrides }, version),
    )
    expect({ overrides, trouble }).toEqual({ overrides, trouble: [] })
  }
  expect(fixes).toBeGreaterThan(5)
})
