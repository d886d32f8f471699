import { afterAll, expect, test } from 'vitest'
import { type ChartTexts, packedFiles } from '../../../src/core/chart/package/charts.fixture.ts'
import { openChartPackage } from '../../../src/core/chart/package/open-package.ts'
import { provideChartSource } from '../../../src/core/chart/releases/chart-source.ts'
import { type JsonObject, setAtPath } from '../../../src/core/index.ts'
import { renderHere } from '../../test/helm-check/renderings.ts'
import { findReasonToHoldBack } from './hold-back.ts'
import { buildNextChart, renameKey } from './next-minor.fixture.ts'

afterAll(() => provideChartSource(() => undefined))

const chart = buildNextChart()
const defaults = JSON.parse(chart['values.yaml'] ?? '') as JsonObject
const embeddedEtcdPath = ['controlPlane', 'backingStore', 'etcd', 'embedded', 'enabled']

test.each<{ change: string; texts: ChartTexts; reason: RegExp }>([
  {
    change: 'moves a setting that only an answer writes',
    texts: renameKey(chart, 'leaseDuration'),
    reason: /take-over=fast: the chart lacks \S+leaseDuration$/,
  },
  {
    change: 'moves a setting that the user must fill in',
    texts: renameKey(chart, 'dataSource'),
    reason: /own-database: the chart lacks \S+dataSource$/,
  },
  {
    change: 'moves a setting, but accepts any key',
    texts: { ...renameKey(chart, 'highAvailability'), 'values.schema.json': '{}' },
    reason: /lacks .*controlPlane.statefulSet.highAvailability/,
  },
  {
    change: 'rejects an answer in a template',
    texts: {
      'templates/no.yaml': '{{ if (.Values.snapshots).auto }}{{ fail "moved" }}{{ end }}',
    },
    reason: /=s3: Helm rejects the values: .*moved/,
  },
  {
    change: 'turns on a second backing store by default',
    texts: { 'values.yaml': JSON.stringify(setAtPath(defaults, embeddedEtcdPath, true)) },
    reason: /^starting point ha: new error/,
  },
])('a release is held back if it $change', { timeout: 300_000 }, async ({ texts, reason }) => {
  const opened = await openChartPackage(packedFiles({ ...chart, ...texts }), 0)
  expect(await findReasonToHoldBack(opened, (input) => renderHere(opened, input))).toMatch(reason)
})
