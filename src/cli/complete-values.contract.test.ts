import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { buildNextChart, nextVersion } from '../../scripts/generate/charts/next-minor.fixture.ts'
import { packed } from '../core/chart/package/charts.fixture.ts'
import { loadExactCatalog } from '../core/chart/catalog/load-catalog.ts'
import { computeEffectiveValues } from '../core/text/values/coalesce.ts'
import { dumpYaml } from '../core/text/values/write-yaml.ts'
import { tryRun } from './try-run.fixture.ts'

// `helm get values --all` does not name its release, and 0.35.4 and 0.35.5 differ only in two images.

const oldImages = ['v1.36.0', '3.6.8-0']
const newImages = ['v1.36.6', '3.6.16-0']

type Dump = [version: string, ownImages?: string[]]

const deployedEtcd = { controlPlane: { backingStore: { etcd: { deploy: { enabled: true } } } } }

async function dump(version: string, [kubernetes, etcd]: string[] = [], others = {}) {
  const catalog = await loadExactCatalog(version.slice(0, 4), version)
  const defaults = computeEffectiveValues(catalog?.defaults ?? {}, others)
  const controlPlane = {
    ...(etcd && { backingStore: { etcd: { deploy: { statefulSet: { image: { tag: etcd } } } } } }),
    ...(kubernetes && { distro: { k8s: { image: { tag: kubernetes } } } }),
  }
  return `COMPUTED VALUES:\n${dumpYaml(computeEffectiveValues(defaults, { controlPlane }))}`
}

const run = (line: string, files: Record<string, string>) => tryRun(line.split(' '), files)
const listTags = ({ out }: { out: string }) => out.match(/(?<=tag: )\S+/g) ?? []
const flux = (version: string) => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: team}
spec:
  chart: {spec: {chart: vcluster, version: ${version}}}
`

test.each([
  ['0.35.3', [], '0.35.3'],
  ['0.35.3', [], '0.35.5'],
  ['0.35.3', [], '0.38.1'],
  ['0.38.0', [], '0.38.1'],
  ['0.38.1', [], '0.38.0'],
  ['0.35.3', ['v1.36.6'], '0.35.3'],
  ['0.35.3', newImages, '0.35.3'],
  ['0.35.5', ['v1.36.0'], '0.35.5'],
  ['0.35.3', ['v1.36.6'], '0.35.5'],
  ['0.35.3', ['v1.36.6'], '0.38.1'],
  ['0.35.5', ['v1.36.0'], '0.38.1'],
])('values of %s with the own images %j keep only those for %s', async (version, own, target) => {
  const result = await run(`convert a --chart ${target}`, { a: await dump(version, own) })
  expect(result.code).toBe(0)
  expect(listTags(result)).toEqual(own)
  expect(result.out).not.toContain('null')
})

test.each([
  ['0.35.3', ['v1.36.6'], '0.38.1'],
  ['0.35.5', ['v1.36.0'], '0.38.1'],
  ['0.35.5', ['', '3.6.8-0'], '0.35.5'],
])('with deployed etcd, values of %s keep the one image of %j for %s', async (version, own, target) => {
  const result = await run(`convert a --chart ${target}`, { a: await dump(version, own, deployedEtcd) })
  expect(listTags(result)).toEqual(own.filter(Boolean))
})

test('values that are cut off lose the defaults of the release that they are for', async () => {
  const text = await dump('0.35.3')
  const result = await run('convert a --chart 0.35.3', { a: text.slice(0, text.search(/^  coredns:/m)) })
  expect(result.err).toContain('The defaults of chart 0.35 are used')
  expect(listTags(result)).toEqual([])
})

test('values that are cut off keep an image that an earlier patch release of the target had', async () => {
  const text = await dump('0.34.2', ['v1.36.0'])
  const result = await run('convert a --chart 0.36.4', { a: text.slice(0, text.search(/^  ingress:/m)) })
  expect(listTags(result)).toContain('v1.36.0')
})

test('values of a release from --charts lose the defaults of its package', async () => {
  const chart = buildNextChart(nextVersion)
  using charts = mkdtempDisposableSync(join(tmpdir(), 'charts-'))
  writeFileSync(join(charts.path, `vcluster-${nextVersion}.tgz`), packed(chart))
  const a = `COMPUTED VALUES:\n${chart['values.yaml']?.replace(/v1\.3\d\.\d+/, 'v1.35.1')}`
  const result = await tryRun(['convert', 'a', '--chart', nextVersion, '--charts', charts.path], { a })
  expect(listTags(result)).toEqual(['v1.35.1'])
  expect(result.out).not.toContain('courage')
})

test('another file may name the release', async () => {
  const result = await run('values -f a -f b', { a: flux('0.35.3'), b: await dump('0.35.3', newImages) })
  expect(listTags(result)).toEqual(newImages)
})

test('lint finds the same in a batch', async () => {
  const values = await dump('0.35.3', newImages)
  const { out } = await run('lint --batch', { '-': `${JSON.stringify({ values, chart: '0.35.3' })}\n` })
  expect(out).toContain('options-without-switch')
})

test.each<[Dump, Dump, string, string[]]>([
  // --from, --to, the options, and the images that the upgraded file pins.
  [['0.35.5', oldImages], ['0.35.5', oldImages], '--from-chart 0.35.5 --chart 0.36.4', oldImages],
  [['0.37.3'], ['0.37.6', ['v1.36.0']], '--from-chart 0.37.3 --chart 0.37.6', ['v1.36.0']],
  [['0.35.3', newImages], ['0.35.3', newImages], '--from-chart 0.35.3 --chart 0.36.1', newImages],
  [['0.35.3'], ['0.35.5'], '--from-chart 0.35.3 --chart 0.35.5', []],
  [['0.37.3'], ['0.37.7'], '--from-chart 0.37.3 --chart 0.37.9', []],
  // These edits look like the defaults of a release on the way.
  [['0.35.3'], ['0.35.3', newImages], '--from-chart 0.35.3 --chart 0.36.1', newImages],
  [['0.37.3'], ['0.37.3', ['v1.36.5']], '--from-chart 0.37.3 --chart 0.37.6', ['v1.36.5']],
])('a plan from %j to %j with %s', async (from, to, options, tags) => {
  const files = { a: await dump(...from), b: await dump(...to) }
  const result = await run(`plan --from a --to b ${options} --only-values ${options.slice(-6, -2)}`, files)
  expect(result.code).toBe(0)
  expect(listTags(result)).toEqual(tags)
})

test.each<[Dump, Dump | string, string, string, string | undefined]>([
  // The running values, the new file, the options, the assumed release, and the change of Kubernetes.
  [['0.35.3', newImages], '{}', ' --from-chart 0.35.3', '0.35.3', 'v1.36.6 -> v1.36.0'],
  [['0.35.3', newImages], flux('0.35.3'), '', '0.35.3', 'v1.36.6 -> v1.36.0'],
  [['0.35.3', newImages], flux('0.35.3'), ' --config team', '0.35.3', 'v1.36.6 -> v1.36.0'],
  [['0.35.3', newImages], '{}', ' --from flux', '0.35.3', 'v1.36.6 -> v1.36.0'],
  [['0.37.8'], '{}', ' --from-chart 0.37.9', '0.37.9', 'v1.36.6 -> v1.36.8'],
  [['0.37.7'], '{}', ' --from-chart 0.37.9', '0.37.9', 'v1.36.6 -> v1.36.8'],
  [['0.35.3'], ['0.35.3'], ' --from-chart 0.35', '0.35.4', undefined],
  [['0.35.3'], flux('0.35.3'), '', '0.35.3', undefined],
  [['0.38.0', oldImages], '{}', '', '0.38.0', 'v1.36.0 -> v1.36.6'],
  [['0.35.4'], '{}', ' --from-chart 0.35', '0.35.4', undefined],
  [['0.35.4'], ['0.35.4', ['v1.36.6']], '', '0.35.4', 'v1.36.0 -> v1.36.6'],
])('a plan is right for the release that it assumes: %#', async (from, to, options, version, change) => {
  const files = {
    a: await dump(...from),
    b: Array.isArray(to) ? await dump(...to) : to,
    flux: flux('0.35.3'),
    team: 'plan: {chart: "0.38"}',
  }
  const { out } = await run(`plan --from a --to b${options}`, files)
  expect(out).toContain(`, on ${version}:`)
  expect(/k8s\.image\.tag: (.*)/.exec(out)?.[1]).toBe(change)
})

test.each([
  ['--from-chart 0.38.0', 1],
  ['--from-chart 0.38.0 --chart 0.38.1', 0],
  ['--from-chart 0.38.0 --chart 0.38', 0],
])('new values with the keys of 0.38.1 need that release: %s', async (options, code) => {
  const files = { a: await dump('0.38.0'), b: await dump('0.38.1') }
  const result = await run(`plan --from a --to b ${options}`, files)
  expect(result.code).toBe(code)
  expect(result.out.includes('autoscaling')).toBe(code === 1)
})

test('a key that a later release has dropped is not removed from the running one', async () => {
  const files = { a: await dump('0.21.1', [], deployedEtcd), b: await dump('0.21.6', [], deployedEtcd) }
  const { out } = await run('plan --from a --to b --from-chart 0.21.1 --only-values 0.21', files)
  expect(out).toContain('enabled: true')
  expect(out).not.toContain('null')
})
