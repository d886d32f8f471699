import { expect, test } from 'vitest'
import { defaultConfig } from '../config.ts'
import { derive } from '../derive.ts'
import { loadChartOfMinor } from './load-version.ts'
import { renderConfig } from './render-config.ts'

test.each([
  ['0.24.1', 'etcd:3.5.17-0'],
  ['0.24.2', 'etcd:3.5.21-0'],
])('an installed chart %s has its own default images', async (version, image) => {
  const found = await loadChartOfMinor('0.24')
  if (!found) throw new Error('No chart 0.24')
  const overrides = { controlPlane: { backingStore: { etcd: { deploy: { enabled: true } } } } }
  const previous = { chart: '0.24', values: overrides, version }
  const cluster = { ...defaultConfig.cluster, previous }
  const { manifests } = derive({ ...defaultConfig, chart: '0.24', overrides, cluster }, found)
  expect(JSON.stringify(manifests)).toContain(image)
})

test('a placeholder in a list does not hide a wrong item next to it', async () => {
  const version = await loadChartOfMinor(defaultConfig.chart)
  const overrides = { controlPlane: { proxy: { extraSANs: ['${HOST}', 7], port: '${PORT}' } } }
  const rejections = version && renderConfig({ ...defaultConfig, overrides }, version).rejections
  expect(rejections?.map(({ path }) => path)).toEqual([['controlPlane', 'proxy', 'extraSANs', '1']])
})
