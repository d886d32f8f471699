import { openChart } from '../../src/cli/system/open-chart.ts'
import { loadChartOfMinor } from '../../src/core/chart/load-version.ts'
import { traceSettings } from '../../src/core/chart/origins/index.ts'
import { derive } from '../../src/core/derive.ts'
import { type LoadedChart, setAtPath } from '../../src/core/index.ts'
import { firstVisit, typed } from '../../src/wizard/actions/wander.fixture.ts'
import { percentile } from './core.ts'
import type { Config } from '../../src/core/config.ts'

const runs = 9

/** Runs a lazy iterable to its end, and returns the milliseconds that each step took. */
function timesOf(steps: Iterable<unknown>): readonly number[] {
  let last = performance.now()
  return Array.from(steps, () => -last + (last = performance.now()))
}

const sum = (times: readonly number[]): number => times.reduce((total, time) => total + time, 0)

function report(title: string, start: Config, version: LoadedChart): void {
  for (let warmUp = 0; warmUp < 50; warmUp++)
    derive({ ...start, overrides: setAtPath(start.overrides, ['logging', 'encoding'], `${warmUp}`) }, version)
  const samples = Array.from({ length: runs }, (_, run) => {
    // A different value in each run, so that the manifests are rendered and do not come from a cache.
    const config = { ...start, overrides: setAtPath(start.overrides, ['logging', 'encoding'], `json${run}`) }
    const before = performance.now()
    derive(config, version)
    const derived = performance.now()
    const steps = traceSettings(version, {
      overrides: config.overrides,
      release: config.release,
      kubeVersion: '1.35',
    })
    const yours = [performance.now() - derived, ...timesOf(steps?.yours ?? [])]
    const all = [...yours, ...timesOf(steps?.defaults ?? [])]
    return { derive: derived - before, yours: sum(yours), all: sum(all), step: Math.max(...all) }
  })
  const median = (key: keyof (typeof samples)[number]): number =>
    percentile(
      samples.map((sample) => sample[key]),
      0.5,
    )
  const ratio = (key: 'yours' | 'all'): string => (median(key) / median('derive')).toFixed(1)
  console.log(
    `${title}: derive ${median('derive').toFixed(1)} ms; yours ${ratio('yours')} times, all ${ratio('all')} times; longest step ${median('step').toFixed(0)} ms`,
  )
}

/**
 * Times `traceSettings` relative to `derive`. The budgets are 10 times as long for the user's values, 50
 * times for all values, and 50 ms for one step.
 * @param packages paths of chart packages to measure in addition to the built-in chart
 */
export async function benchOrigins(packages: readonly string[]): Promise<void> {
  const config = firstVisit()
  const version = await loadChartOfMinor(config.chart)
  if (!version) return
  const variables = Array.from({ length: 580 }, (_, index) => ({
    name: `NAME_${index}`,
    value: `value-${index}`,
  }))
  const long = typed(config, 'controlPlane.statefulSet.env', variables)
  report('Highly available', config, version)
  report(`${derive(long, version).valuesYaml.split('\n').length} lines`, long, version)
  for (const path of packages) {
    const own = await openChart(path)
    report('Highly available, from a package', { ...config, chart: own.catalog.minor }, own)
  }
}
