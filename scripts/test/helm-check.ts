import { writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { gzipSync } from 'node:zlib'
import { openChart } from '../../src/cli/system/open-chart.ts'
import { describeDifference } from './helm-check/difference.ts'
import { generated, recorded } from './helm-check/inputs.ts'
import { helmVersion, recordOf, renderHere, renderWithHelm } from './helm-check/renderings.ts'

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

const counts = { equal: 0, objects: 0, rejected: 0, different: 0 }
const records: string[] = []
console.log(`${opened.name} ${opened.version} against Helm ${helmVersion()}`)
const cases = options.cases ? recorded(opened, options.cases === 'own' ? undefined : options.cases) : []
for (const input of [...cases, ...generated(opened, Number(options.runs), Number(options.seed))]) {
  const helms = renderWithHelm(path, opened, input)
  records.push(JSON.stringify(recordOf(input, helms, opened.version)))
  const difference = describeDifference(renderHere(opened, input), helms, () =>
    renderWithHelm(path, opened, input),
  )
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
