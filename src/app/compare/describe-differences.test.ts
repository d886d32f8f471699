import { describe, expect, test } from 'vitest'
import { compareManifests } from '../../core/cluster/changes/index.ts'
import { derive } from '../../core/derive.ts'
import { defaultConfig, type JsonObject, type Config } from '../../core/index.ts'
import { describeChangedObjects, listObjectEntries, buildManifestDiffTexts } from './describe-differences.ts'
import { type RenderedSides, type RenderedSide, loadCachedChart } from './render-sides.ts'
import { decodeSecretManifest } from './decode-secret.ts'

async function end(changes: Partial<Config>): Promise<RenderedSide> {
  const config = { ...defaultConfig, chart: '0.36', ...changes }
  const loaded = await loadCachedChart(config.chart)
  if (!loaded.ok) throw new Error(loaded.reason)
  return {
    title: config.chart,
    config,
    chart: loaded.chart,
    view: derive(config, loaded.chart),
  }
}

const pairOf = async (from: Partial<Config>, to: Partial<Config>): Promise<RenderedSides> => ({
  from: await end(from),
  to: await end(to),
})
const changesOf = ({ from, to }: RenderedSides): ReturnType<typeof compareManifests> =>
  compareManifests(from.view.manifests, to.view.manifests)
const backingStore = { etcd: { deploy: { enabled: true } } }
const kinds = (text: string): string[] => [...text.matchAll(/^kind: (\w+)$/gm)].map(([, kind = '']) => kind)
const secret = (data: JsonObject): JsonObject => ({ kind: 'Secret', data })
const shown = (object: JsonObject): JsonObject | null => decodeSecretManifest({ source: 's', object }).object

test('reports a chart that is not supported', async () =>
  expect(await loadCachedChart('0.1')).toEqual({ ok: false, reason: 'unknown' }))

describe('objects', () => {
  test('separates objects that differ only in labels and keeps the same order on both sides', async () => {
    const pair = await pairOf({ chart: '0.24', version: '0.24.2' }, { version: '0.36.1' })
    const changes = changesOf(pair)
    expect(describeChangedObjects(changes)).toBe(
      '1 object removed, 3 changed. 5 more differ only in the chart label.',
    )
    const entries = listObjectEntries(changes)
    const real = entries.filter(({ isOnlyChartLabelChanged }) => !isOnlyChartLabelChanged)
    expect(
      real.map(({ changeKind, title, changeDescription }) => [changeKind, title, changeDescription]),
    ).toEqual([
      ['changed', 'Secret vc-config-my-vcluster', '2 fields'],
      ['changed', 'Role vc-my-vcluster', '2 fields'],
      ['changed', 'StatefulSet my-vcluster', '16 fields'],
      ['removed', 'ConfigMap vc-coredns-my-vcluster', 'removed'],
    ])
    const { before, after } = buildManifestDiffTexts(real, pair)
    expect(kinds(before)).toEqual(['Secret', 'Role', 'StatefulSet', 'ConfigMap'])
    expect(kinds(after)).toEqual(['Secret', 'Role', 'StatefulSet'])
    const label = entries.filter(({ isOnlyChartLabelChanged }) => isOnlyChartLabelChanged).slice(0, 1)
    const texts = buildManifestDiffTexts(label, pair)
    expect(texts.before.replace('vcluster-0.24.2', 'vcluster-0.36.1')).toBe(texts.after)
  })

  test('reports added objects and an update that Kubernetes would reject', async () => {
    const size = { statefulSet: { persistence: { volumeClaim: { enabled: true, size: '50Gi' } } } }
    const pair = await pairOf({}, { overrides: { controlPlane: { ...size, backingStore } } })
    const entries = listObjectEntries(changesOf(pair))
    expect(entries.find(({ changeKind }) => changeKind === 'replaced')?.changeDescription).toBe(
      'Kubernetes rejects changes to spec.volumeClaimTemplates',
    )
    const added = entries.filter(({ changeKind }) => changeKind === 'added')
    expect(added.length).toBeGreaterThan(0)
    expect(buildManifestDiffTexts(added, pair).before).toBe('')
    expect(buildManifestDiffTexts(added, pair).after.match(/^---$/gm)).toHaveLength(added.length)
  })

  test('reports no changes', async () =>
    expect(describeChangedObjects(changesOf(await pairOf({}, {})))).toBe('No object changes.'))

  test('shows a Secret as text if all of it is text', () => {
    expect(shown(secret({ a: btoa('ä: 1') }))).toEqual(secret({ a: btoa('ä: 1') }))
    expect(shown(secret({ a: 'w6Q6IDE=' }))).toEqual({ kind: 'Secret', stringData: { a: 'ä: 1' } })
    expect(shown(secret({ a: 'w6Q6IDE=', b: '/w==' }))).toEqual(secret({ a: 'w6Q6IDE=', b: '/w==' }))
    expect(shown({ kind: 'ConfigMap', data: { a: 'w6Q6IDE=' } })).toEqual({
      kind: 'ConfigMap',
      data: { a: 'w6Q6IDE=' },
    })
  })
})
