import { expect, test } from 'vitest'
import { importFilesAsRelease } from './read-files.ts'

const helmRelease = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: blue, namespace: flux-system}
spec:
  releaseName: team
  targetNamespace: tenants
  chart: {spec: {chart: vcluster, version: 0.35.1}}
  values:
    telemetry:
      enabled: true
    controlPlane:
      statefulSet:
        highAvailability: {replicas: 3}
`
const more = 'telemetry:\n  enabled: false\ntelemetry2: {}\n'

test('merged files say which release they install, with what, and where each value is', async () => {
  const files = [
    { name: 'release.yaml', text: helmRelease },
    { name: 'more.yaml', text: more },
  ]
  const read = await importFilesAsRelease(files, { shouldReadLikeHelm: true })
  if (!read.ok) throw new Error(read.message)
  const { values, exactChartVersion, release, installer, locateValue } = read
  expect({ values, version: exactChartVersion, release, installer }).toEqual({
    values: {
      telemetry: { enabled: false },
      telemetry2: {},
      controlPlane: { statefulSet: { highAvailability: { replicas: 3 } } },
    },
    version: '0.35.1',
    release: { name: 'team', namespace: 'tenants' },
    installer: { tool: 'flux', name: 'blue', namespace: 'flux-system' },
  })
  expect(locateValue(['telemetry', 'enabled'])).toMatchObject({
    file: 'more.yaml',
    startLine: 2,
    foundKeyCount: 2,
  })
  const replicas = ['controlPlane', 'statefulSet', 'highAvailability', 'replicas']
  expect(locateValue(replicas)).toMatchObject({ file: 'release.yaml', startLine: 13, foundKeyCount: 4 })
})

test('an unreadable file is named', async () => {
  const files = [
    { name: 'a.yaml', text: more },
    { name: 'b.yaml', text: 'sync: [' },
  ]
  expect(await importFilesAsRelease(files, {})).toMatchObject({ ok: false, file: 'b.yaml', line: 1 })
})
