import { expect, test } from 'vitest'
import { chartMinorsNewestFirst, diffValues, findChartSetting } from '../../core/index.ts'
import { endsOf } from '../../testing/test-depth.setup.ts'
import { clicked, controlsOf, environment, firstVisit } from '../actions/wander.fixture.ts'

// A field hides itself if the chart lacks its setting. A question needs a `when` for that.

// Each of these stores hides questions that the other one shows.
const cases = [
  ...chartMinorsNewestFirst.map((chart) => [chart, 'deployed-etcd']),
  ...endsOf(chartMinorsNewestFirst).map((chart) => [chart, 'sqlite']),
]

test.each(cases)('no answer writes a setting that chart %s lacks, with %s', (chart, store) => {
  const config = clicked(firstVisit(), `chart: ${chart}`, `store: ${store}`)
  const answers = controlsOf(config)
    .filter(({ name }) => name !== 'chart' && name !== 'distro')
    .flatMap((control) => control.answers.map((answer) => ({ control, answer })))
  const faults = answers.flatMap(({ control, answer }) =>
    diffValues(config.overrides, control.click(config, answer).overrides)
      .filter(
        ({ path, after }) => after !== undefined && !findChartSetting(environment.getCatalog(chart), path),
      )
      .map(({ path }) => `${control.name}: ${answer} writes ${path.join('.')}`),
  )
  expect(answers.length).toBeGreaterThan(50)
  expect(faults).toEqual([])
})
