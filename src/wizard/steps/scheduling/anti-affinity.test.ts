import { expect, test } from 'vitest'
import { derive, type LoadedChart } from '../../../core/derive.ts'
import { apply, defaultConfig, get } from '../../../core/index.ts'
import { loadVersion } from '../../../core/chart/load-version.ts'
import { spreadOver } from './anti-affinity.ts'

const loaded = await loadVersion('0.36')
if (!loaded) throw new Error('No chart 0.36')
const version: LoadedChart = loaded

const path = 'controlPlane.statefulSet.scheduling.topologySpreadConstraints'
const zones = spreadOver({ choice: 'zones', app: 'vcluster', path, over: 'zones', help: '' })

/** The strictness after a series of answers. */
function written(zoneCount: number | null, ...answers: readonly string[]) {
  const start = apply(defaultConfig, { cluster: { zones: zoneCount } })
  const { overrides } = answers.reduce(
    (config, answer) =>
      apply(config, {
        edits: zones.write({ config, view: derive(config, version), catalog: version.catalog }, answer),
      }),
    start,
  )
  return ['whenUnsatisfiable', 'minDomains'].map((key) => get(overrides, [...path.split('.'), '0', key]))
}

test('a strict rule requires three zones if there are that many', () => {
  expect(written(3, 'always')).toEqual(['DoNotSchedule', 3])
  expect(written(2, 'always')).toEqual(['DoNotSchedule', undefined])
  expect(written(3, 'always', 'if-possible')).toEqual(['ScheduleAnyway', undefined])
})
