import { writeFileSync } from 'node:fs'
import { isDeepStrictEqual, parseArgs } from 'node:util'
import { gzipSync } from 'node:zlib'
import { openChart } from '../../src/cli/system/open-chart.ts'
import { describeFirstJsonDifference } from '../../src/core/chart/corpus/compare-case.ts'
import type { Json } from '../../src/core/text/json.ts'
import { generated, recorded } from './helm-check/inputs.ts'
import {
  helmVersion,
  type Input,
  recordOf,
  type Rendering,
  renderHere,
  renderWithHelm,
} from './helm-check/renderings.ts'

/**
 * `npm run helm-check -- CHART [--runs N] [--seed N] [--cases FILE] [--record FILE]`: renders any chart (a
 * folder or .tgz) with this project's engine and with `helm` from the PATH (or HELM), for generated values,
 * and lists the differences.
 *
 *   --runs N       number of generated values files (default: 50)
 *   --cases FILE   additional recorded cases; `own` for those of the project
 *   --record FILE  writes Helm's results as recorded cases (.jsonl.gz)
 */

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    runs: { type: 'string', default: '50' },
    seed: { type: 'string', default: '7' },
    cases: { type: 'string' },
    record: { type: 'string' },
  },
})
const [path = ''] = positionals
if (!path) throw new Error('usage: helm-check CHART [--runs N] [--seed N] [--cases FILE] [--record FILE]')

const opened = await openChart(path, { acceptsAnyChart: true })

/** Masks values that differ between two runs of Helm, because they are random. */
function masked(value: unknown, first: unknown, second: unknown): unknown {
  if (isDeepStrictEqual(first, second)) return value
  if (typeof value !== 'object' || value === null || typeof first !== 'object' || first === null)
    return 'random'
  const entries = Object.entries(value).map(([key, item]) => {
    const other: unknown = typeof second === 'object' && second ? Reflect.get(second, key) : null
    return [key, masked(item, Reflect.get(first, key), other)] as const
  })
  return Array.isArray(value) ? entries.map(([, item]) => item) : Object.fromEntries(entries)
}

function differenceOf(input: Input, ours: Rendering, helms: Rendering): string | null {
  if (!ours.ok || !helms.ok) {
    if (ours.ok === helms.ok) return null
    return ours.ok
      ? `we render; Helm: ${helms.ok ? '' : helms.error}`
      : `we refuse: ${ours.error}; Helm renders`
  }
  if (isDeepStrictEqual(ours.docs, helms.docs)) return null
  const again = renderWithHelm(path, opened, input)
  const second: readonly unknown[] = again.ok ? again.docs : []
  const [mine, wanted] = [ours.docs, helms.docs].map((docs) =>
    docs.map((doc, i) => masked(doc, helms.docs[i], second[i])),
  )
  return describeFirstJsonDifference(mine as Json, wanted as Json, '')
}

const counts = { equal: 0, objects: 0, rejected: 0, different: 0 }
const records: string[] = []
console.log(`${opened.name} ${opened.version} against Helm ${helmVersion()}`)
const cases = options.cases ? recorded(opened, options.cases === 'own' ? undefined : options.cases) : []
for (const input of [...cases, ...generated(opened, Number(options.runs), Number(options.seed))]) {
  const helms = renderWithHelm(path, opened, input)
  records.push(JSON.stringify(recordOf(input, helms, opened.version)))
  const difference = differenceOf(input, renderHere(opened, input), helms)
  if (difference) {
    counts.different++
    console.log(`\n${input.id}: ${difference.slice(0, 600)}\n${input.values.slice(0, 800)}`)
  } else if (helms.ok) {
    counts.equal++
    counts.objects += helms.docs.length
  } else counts.rejected++
}
if (options.record) writeFileSync(options.record, gzipSync(`${records.join('\n')}\n`))
const { equal, objects, rejected, different } = counts
console.log(
  `${equal} identical runs with ${objects} objects, ${rejected} rejected by both, ${different} different`,
)
process.exitCode = different > 0 ? 1 : 0
