import { expect, test } from 'vitest'
import { getCatalogOfExactVersion } from '../../../src/core/chart/catalog/catalog.ts'
import { findChartKubernetesImageTag } from '../../../src/core/chart/catalog/kubernetes-image-tag.ts'
import { loadCatalog } from '../../../src/core/chart/catalog/load-catalog.ts'
import { listPatchReleases } from '../../../src/core/chart/releases/newest-patch.ts'
import { applyDelta } from '../../../src/core/text/values/delta.ts'
import { addRelease, computeDelta } from './releases.ts'

test('a delta removes keys, and sets nulls, lists and empty maps', () => {
  const from = { a: { b: 1, c: 2 }, d: [1], e: 'x', f: { g: 1 } }
  const to = { a: { b: null }, d: [], e: {}, f: {}, h: [[]] }
  expect(applyDelta(from, computeDelta(from, to))).toEqual(to)
  expect(applyDelta(to, computeDelta(to, from))).toEqual(from)
})

test('an added release leaves every earlier one as it was', async () => {
  const before = await loadCatalog('0.37')
  if (!before) throw new Error('no chart 0.37')
  const { undoByPatch: _, ...facts } = before
  const chartVersion = `0.37.${listPatchReleases('0.37').length}`
  const after = addRelease(before, { ...facts, chartVersion, defaults: { added: true }, rejected: [] })
  expect(after.defaults).toEqual({ added: true })
  for (const version of listPatchReleases('0.37')) {
    const { undoByPatch: _undo, ...earlier } = getCatalogOfExactVersion(before, version)
    expect(getCatalogOfExactVersion(after, version)).toEqual(earlier)
  }
})

test.each([
  ['0.34', '0.34.9', 'v1.34.13'],
  ['0.37', '0.37.3', 'v1.34.0'],
  ['0.37', '0.37.4', 'v1.34.12'],
  ['0.37', '0.37.5', 'v1.34.13'],
  ['0.38', '0.38.1', 'v1.34.13'],
])('%s: %s keeps the images back to Kubernetes 1.30, with %s', async (minor, version, tag) => {
  const newest = await loadCatalog(minor)
  if (!newest) throw new Error(`no chart ${minor}`)
  const catalog = getCatalogOfExactVersion(newest, version)
  const tags = ['1.34', '1.30'].map((kubeVersion) => findChartKubernetesImageTag(catalog, kubeVersion))
  expect(tags).toEqual([tag, 'v1.30.2'])
})
