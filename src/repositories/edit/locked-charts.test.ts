import { expect, test } from 'vitest'
import { listChartsWithOutdatedLock } from './locked-charts.ts'

test('a lock file is outdated only if the dependency file beside it changes', () => {
  const changed = ['Chart.yaml', 'a/requirements.yaml', 'b/Chart.yaml', 'MyChart.yaml', 'Chart.yaml.bak']
  const locks = ['Chart.lock', 'a/requirements.lock', 'MyChart.lock', 'Chart.lock.bak']
  const files = [...changed, ...locks, 'charts/README.md', 'a/charts/b.tgz'].map((name) => ({
    name,
    text: '',
  }))
  expect(listChartsWithOutdatedLock(changed, files)).toEqual([
    { folder: '.', lockFile: 'Chart.lock', hasPackedDependencies: false },
    { folder: 'a', lockFile: 'a/requirements.lock', hasPackedDependencies: true },
  ])
})
