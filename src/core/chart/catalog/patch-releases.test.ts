import { expect, test } from 'vitest'
import { loadChartOfMinor } from '../load-version.ts'
import { renderValues } from '../render-values.ts'
import { getCatalogOfExactVersion } from './catalog.ts'

// What the recorded output of Helm cannot show about patch releases.

async function renderRelease(chartRelease: string, text: string, chartVersion?: string) {
  const version = await loadChartOfMinor(chartRelease.replace(/\.\d+$/, ''))
  if (!version) throw new Error(`no chart ${chartRelease}`)
  const release = { name: 'shop', namespace: 'team', isUpgrade: false }
  return renderValues(
    { ...version, catalog: getCatalogOfExactVersion(version.catalog, chartRelease) },
    { textOrValues: text, release, kubeVersion: '1.34.0', ...(chartVersion && { chartVersion }) },
  )
}

test.each([
  ['0.37.3', 'v1.36.0', '3.6.8-0'],
  ['0.37.4', 'v1.36.5', '3.6.8-0'],
  ['0.37.5', 'v1.36.6', '3.6.16-0'],
])('%s has Kubernetes %s and etcd %s', async (release, kubernetesTag, etcdTag) => {
  const result = await renderRelease(
    release,
    'controlPlane: {backingStore: {etcd: {deploy: {enabled: true}}}}',
  )
  expect(JSON.stringify(result)).toContain(`/kubernetes:${kubernetesTag}"`)
  expect(JSON.stringify(result)).toContain(`/etcd:${etcdTag}"`)
})

test('a setting of a later patch release is rejected with the name of that release', async () => {
  expect(await renderRelease('0.33.1', 'snapshots: {auto: {storage: {azure: {}}}}')).toMatchObject({
    message: 'snapshots.auto.storage.azure exists from chart 0.33.2, but this release uses 0.33.1.',
  })
})

test('overriding the version in labels does not select other templates', async () => {
  const result = await renderRelease('0.30.5', '', '0.30.0')
  expect(JSON.stringify(result)).toContain('"terminationGracePeriodSeconds":15')
})
