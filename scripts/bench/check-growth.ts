import type { JsonObject } from '../../src/core/text/json.ts'
import { countWork, type Work } from './count-work.ts'
import { lengthened } from './long-examples.ts'
import { longInputs } from './long-inputs.ts'
import { slips } from './slips.ts'

/**
 * `npm run growth`: fails if a function compares every item of a file with every other one. It runs `lint` on
 * files with many mistakes, and each rule on its own examples with longer lists, in two lengths, and counts
 * what each function does. The same goes for commands on long repositories; `npm run growth -- repositories`
 * runs only these.
 */

const workSince = await countWork()
const { tryRun } = await import('../../src/cli/try-run.fixture.ts')
const { derive, buildExampleConfig, rules } = await import('../../src/core/derive.ts')
const { loadChartOfMinor: loadVersion } = await import('../../src/core/chart/load-version.ts')

/** From this length on, reports and fixes have reached their limits. */
const short = 100
const factor = 3

/** Work in the square of the length would be 9 times as much. */
const tolerated = 2 * factor

/** Less is not every pair of items. */
const noticeable = (short * factor) ** 2 / 4

/** Compares lists in pairs only up to a fixed length. */
const bounded = /^src\/core\/text\/values\/patch\/align-lists\.ts /

const hasList = (values: JsonObject): boolean =>
  JSON.stringify(lengthened(values, 2, false)) !== JSON.stringify(lengthened(values, 1, false))

const examples = rules.flatMap((rule) =>
  rule.examples.bad
    .map((example) => ({ rule, config: buildExampleConfig(rule, example) }))
    .filter(({ config }) => hasList(config.overrides)),
)

/** The lengths of the reports. */
const printed = new Map<string, readonly number[]>()

async function workFor(count: number): Promise<Work> {
  for (const [name, input] of Object.entries(longInputs)) {
    const { args, files } = input(count)
    const { code, out, err } = await tryRun(args, files)
    if (code === 2) throw new Error(`${name}: ${err}`)
    printed.set(name, [...(printed.get(name) ?? []), out.length])
  }
  if (process.argv[2] === 'repositories') return workSince()
  for (const shape of Object.values(slips)) await tryRun(['lint', '-f', 'a', '--fix'], { a: shape(count) })
  // With thousands of settings, the search for the cause of a fault renders less often, and takes another
  // way.
  await tryRun(['lint', '-f', 'a'], { a: slips['missing mounts']?.(25 * count) ?? '' })
  for (const { rule, config } of examples) {
    const version = await loadVersion(config.chart, config.cluster.previous?.chart)
    for (const isNumbered of [false, true]) {
      const overrides = lengthened(config.overrides, count, isNumbered)
      if (version) derive({ ...config, text: '', overrides }, version, { rulesToRun: [rule] })
    }
  }
  return workSince()
}

const [before, after] = [await workFor(short), await workFor(short * factor)]
const faster = [...after].filter(
  ([name, work]) => !bounded.test(name) && work > noticeable && work > tolerated * (before.get(name) ?? 0),
)
for (const [name, work] of faster.toSorted(([a], [b]) => a.localeCompare(b)))
  console.log(`${name}: ${before.get(name) ?? 0} steps, and ${work} for ${factor} times the length`)
const longer = [...printed].filter(([, [first = 0, second = 0]]) => second > tolerated * first)
for (const [name, lengths] of longer)
  console.log(`${name}: the report grows from ${lengths.join(' to ')} characters`)
console.log(`${faster.length} functions and ${longer.length} reports grow faster than their input`)
process.exitCode = faster.length + longer.length > 0 ? 1 : 0
