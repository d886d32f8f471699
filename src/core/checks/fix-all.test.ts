import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { allPresets } from '../../wizard/steps/start/presets.ts'
import { applyPatch } from '../apply.ts'
import { type StatedClusterFacts, type Config, defaultConfig } from '../config.ts'
import type { RecordedHelmCase } from '../chart/corpus/compare-case.ts'
import { derive, type LoadedChart } from '../derive.ts'
import { applyAllSafeFixes } from './fix-all.ts'
import type { Json, JsonObject, Path } from '../text/json.ts'
import { loadChartOfMinor } from '../chart/load-version.ts'
import type { Finding } from './engine/rule.ts'
import { getAtPath, isPathPrefix } from '../text/values/tree.ts'
import { readValues } from '../text/values/yaml.ts'
import { listScalars } from '../text/values/list-scalars.ts'
import { endsOf, sampleOf } from '../../testing/test-depth.setup.ts'
import { withPreset } from '../../wizard/steps/start/switch-preset.ts'

const letters = (value: Json | undefined): string =>
  JSON.stringify(value ?? null)
    .toLowerCase()
    .replace(/[^a-z0-9.]/g, '')
    .replace(/^v(?=\d)/, '')

/** Overrides that were changed or removed without an error about them. */
function harmed(before: Config, after: Config, found: readonly Finding[]): readonly string[] {
  const errors = found.filter(({ severity }) => severity === 'error').flatMap(({ paths }) => paths)
  const now = listScalars(after.overrides).map(([, value]) => letters(value))
  return listScalars(before.overrides)
    .filter(([path, value]) => letters(getAtPath(after.overrides, path)) !== letters(value))
    .filter(([path, value]) => {
      const isDecision = typeof value === 'boolean' || path.at(-1) === 'replicas'
      const isElsewhere = now.includes(letters(value))
      const isHopeless = errors.some((wrong) => isPathPrefix(wrong, path))
      return !isElsewhere && (isDecision || !isHopeless)
    })
    .map(([path, value]) => `${path.join('.')}: ${JSON.stringify(value)}`)
}

const countErrors = (found: readonly Finding[]): Map<string, number> => {
  const counts = new Map<string, number>()
  for (const { rule, severity } of found)
    if (severity === 'error') counts.set(rule, (counts.get(rule) ?? 0) + 1)
  return counts
}

/** Errors that safe fixes caused in a configuration. */
function faultsOf(config: Config, version: LoadedChart): readonly string[] {
  const before = derive(config, version).findings
  const { config: after, findings } = applyAllSafeFixes(config, (next) => derive(next, version))
  const known = countErrors(before)
  const added = [...countErrors(findings)].filter(([rule, count]) => count > (known.get(rule) ?? 0))
  return [...harmed(config, after, before), ...added.map(([rule]) => `new error ${rule}`)]
}

const clusters: readonly Partial<StatedClusterFacts>[] = [
  {},
  { intent: 'production', nodes: 3, zones: 3, platform: 'eks', licence: 'none' },
  { intent: 'production', nodes: 1, zones: 0, platform: 'openshift' },
]

function recorded(minor: string): readonly RecordedHelmCase[] {
  const file = join(import.meta.dirname, '../chart/corpus/cases', `${minor}.jsonl.gz`)
  const lines = gunzipSync(readFileSync(file)).toString('utf8').split('\n').filter(Boolean)
  return lines.map((line) => JSON.parse(line) as RecordedHelmCase)
}

/** A sample of versions with different features. Running all would take too long. */
describe.each(endsOf(['0.20', '0.24', '0.30', '0.36']))(
  'safe fixes of %s lose no input and cause no error',
  async (chart) => {
    const version = await loadChartOfMinor(chart)
    if (!version) throw new Error(`no chart ${chart}`)

    test('for recorded values', { timeout: 60_000 }, () => {
      const faults = sampleOf(recorded(chart), 8).flatMap(({ id, values, release }, index) => {
        const read = readValues(values)
        if (!read.ok) return []
        const cluster = { ...defaultConfig.cluster, ...clusters[index % clusters.length] }
        const config: Config = { ...defaultConfig, chart, release, cluster, overrides: read.values }
        return faultsOf(config, version).map((fault) => `${id}: ${fault}`)
      })
      expect(faults).toEqual([])
    })

    test('for every starting point', () => {
      const faults = sampleOf(allPresets, 3).flatMap(({ id }) =>
        clusters.flatMap((cluster) => {
          const start = applyPatch({ ...defaultConfig, chart }, { cluster })
          const config = withPreset(start, id)
          return faultsOf(config, version).map((fault) => `${id}: ${fault}`)
        }),
      )
      expect(faults).toEqual([])
    })
  },
)

const values = (text: string): JsonObject => {
  const read = readValues(text)
  if (!read.ok) throw new Error(read.message)
  return read.values
}

test.each<{ name: string; chart: string; text: string; cluster?: Partial<StatedClusterFacts> }>([
  { name: 'a template', chart: '0.31', text: `exportKubeConfig: {server: '{{ include "my.host" . }}'}` },
  { name: 'a switch', chart: '0.36', text: 'controlPlane: {coredns: {enabled: false}}' },
  { name: 'a newer image', chart: '0.36', text: 'controlPlane: {statefulSet: {image: {tag: 0.37.6}}}' },
  {
    name: 'a pinned digest',
    chart: '0.36',
    text: `controlPlane: {statefulSet: {image: {tag: "0.36.0@sha256:${'a'.repeat(64)}"}}}`,
  },
  {
    name: 'a number of pods',
    chart: '0.36',
    text: 'controlPlane: {backingStore: {etcd: {deploy: {enabled: true, statefulSet: {highAvailability: {replicas: 4}}}}}}',
  },
  {
    name: 'probes',
    chart: '0.36',
    text: 'controlPlane: {statefulSet: {probes: {livenessProbe: {enabled: false}}}}',
  },
])('does not change $name', async ({ chart, text, cluster }) => {
  const version = await loadChartOfMinor(chart)
  if (!version) throw new Error(`no chart ${chart}`)
  const overrides = values(text)
  const start = applyPatch(
    { ...defaultConfig, chart, overrides },
    { cluster: { intent: 'production', nodes: 3, ...cluster } },
  )
  const { config } = applyAllSafeFixes(start, (next) => derive(next, version))
  for (const [path, value] of listScalars(overrides)) expect(getAtPath(config.overrides, path)).toEqual(value)
})

test('does not apply fixes that would exceed the quota', async () => {
  const version = await loadChartOfMinor('0.30')
  if (!version) throw new Error('no chart 0.30')
  const etcd = { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 3 } } } }
  const quota = { 'limits.cpu': '8', 'limits.memory': '16Gi' }
  const overrides = {
    controlPlane: { backingStore: { etcd } },
    policies: { resourceQuota: { enabled: true, quota } },
  }
  const cluster = { ...defaultConfig.cluster, intent: 'production', nodes: 3 } as const
  expect(faultsOf({ ...defaultConfig, chart: '0.30', cluster, overrides }, version)).toEqual([])
})

test.each(['0.24', '0.30', '0.36'])(
  'fixes all errors in the example of the HA guide on %s',
  async (chart) => {
    const version = await loadChartOfMinor(chart)
    const text = readFileSync(join(import.meta.dirname, '../../../e2e/fixtures/ha-guide.yaml'), 'utf8')
    const read = readValues(text)
    if (!version || !read.ok) throw new Error('no chart or no example')
    let config: Config = { ...defaultConfig, chart, text, overrides: read.values }
    let fixes = 0
    for (; fixes < 6; fixes++) {
      const wrong = derive(config, version).findings.find(({ severity, fix }) => severity === 'error' && fix)
      if (!wrong?.fix) break
      config = applyPatch(config, wrong.fix.patch)
    }
    const view = derive(config, version)
    expect(view.findings.filter(({ severity }) => severity === 'error')).toEqual([])
    expect(view.manifests.length).toBeGreaterThan(5)
    for (const comment of text.match(/#.*/g) ?? []) expect(view.valuesYaml).toContain(comment)
  },
)

test('a mistake that is repeated hundreds of times is fixed everywhere', async () => {
  const version = await loadChartOfMinor('0.36')
  if (!version) throw new Error('no such version')
  const env = Array.from({ length: 300 }, (_, index) => ({ name: `A${index}`, value: index }))
  const overrides = { controlPlane: { statefulSet: { env } } }
  let views = 0
  const { config, applied } = applyAllSafeFixes({ ...defaultConfig, overrides }, (next) => {
    views++
    return derive(next, version)
  })
  expect(applied).toHaveLength(300)
  expect(getAtPath(config.overrides, ['controlPlane', 'statefulSet', 'env', '299', 'value'])).toBe('299')
  expect(views).toBeLessThan(10)
})

test('a fix that causes a warning at its own setting is left to the user', () => {
  const path = ['telemetry', 'enabled']
  const texts = { title: '', why: '', docs: [], message: '' }
  const fix = { kind: 'safe', title: '', patch: { edits: [{ op: 'set', path, value: false }] } } as const
  const appliedWith = (warned: Path): number =>
    applyAllSafeFixes(defaultConfig, ({ overrides }) => ({
      findings: [
        getAtPath(overrides, path) === undefined
          ? { ...texts, rule: 'first', severity: 'info', paths: [path], fix }
          : { ...texts, rule: 'second', severity: 'warning', paths: [warned] },
      ],
    })).applied.length
  expect([path, ['sync']].map(appliedWith)).toEqual([0, 1])
})

test('a fix that its consequences undo does not count as applied', async () => {
  const version = (await loadChartOfMinor(defaultConfig.chart)) as LoadedChart
  const config = { ...defaultConfig, overrides: { telemetri: { enabled: false } } }
  const view = (next: Config) => derive(next, version)
  expect(applyAllSafeFixes(config, view).applied).toHaveLength(1)
  expect(applyAllSafeFixes(config, view, { applyFix: (same) => ({ ...same }) }).applied).toEqual([])
})
