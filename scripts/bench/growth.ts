import { defaultConfig } from '../../src/core/config.ts'
import { derive } from '../../src/core/derive.ts'
import { diagnoseInput, loadDiagnosisReferenceData } from '../../src/diagnosis/index.ts'
import { importFileText } from '../../src/import/index.ts'
import type { JsonObject } from '../../src/core/text/json.ts'
import { listCompletions, findHover, findValuesTextProblems } from '../../src/core/checks/language/index.ts'
import { languageOf } from '../../src/core/checks/language/language.fixture.ts'
import { loadChartOfMinor } from '../../src/core/chart/load-version.ts'
import { patchValuesText } from '../../src/core/text/values/patch/patch-text.ts'
import { setAtPath } from '../../src/core/text/values/tree.ts'
import { readValues } from '../../src/core/text/values/yaml.ts'
import { shapes } from './shapes.ts'
import { slips } from './slips.ts'

/** Pieces of a long real file, with about 25 characters each. */
const usual = 400
const factor = 10

/**
 * Time that grows with the square of the length would be 100 times as long. Below, there are noise and
 * sorting.
 */
const tolerated = 3 * factor

/** Shorter times are mostly noise. */
const noticeable = 200

type Work = (text: string) => unknown

/** Work on the values of a text; nothing if it is unreadable. */
const withValues =
  (work: (values: JsonObject, text: string) => unknown): Work =>
  (text) => {
    const read = readValues(text)
    return read.ok ? work(read.values, text) : null
  }

async function works(): Promise<Readonly<Record<string, Work>>> {
  const { chart } = defaultConfig
  const [language, version] = [await languageOf(chart), await loadChartOfMinor(chart)]
  const errors = await loadDiagnosisReferenceData()
  if (!version) throw new Error(`no facts for ${chart}`)
  return {
    read: (text) => importFileText(text),
    diagnose: (text) => diagnoseInput({ text, values: null }, errors),
    edit: withValues((values, text) =>
      patchValuesText(text, setAtPath(values, ['controlPlane', 'statefulSet', 'image', 'tag'], 'a')),
    ),
    check: withValues((overrides) => derive({ ...defaultConfig, overrides }, version)),
    problems: (text) => findValuesTextProblems(text, language),
    complete: (text) => listCompletions(text, text.length >> 1, language),
    hover: (text) => findHover(text, text.length >> 1, language),
  }
}

/** Processor time in milliseconds, which other programs affect less than the time that passes. */
async function timeOf(work: Work, text: string): Promise<number> {
  const before = process.cpuUsage()
  await work(text)
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1000
}

/**
 * Checks that time grows with the length of the text and not with its square, by the ratio of two runs: a
 * long real file, and one of 10 times its length. Prints what grows faster, and returns whether there is
 * nothing.
 */
export async function benchGrowth(): Promise<boolean> {
  let isLinear = true
  let longest = { time: 0, name: '' }
  for (const [what, work] of Object.entries(await works())) {
    console.log(`  ${what}`)
    for (const [name, shape] of Object.entries({ ...shapes, ...slips })) {
      const [short, long] = [shape(usual), shape(usual * factor)]
      const before = await timeOf(work, short)
      let after = await timeOf(work, long)
      // Once more, because a collection of garbage may have slowed it down. Results are cached for the last
      // text, so it differs.
      if (after >= before * tolerated) after = Math.min(after, await timeOf(work, `${long}\n`))
      if (after > longest.time) longest = { time: after, name: `${what}: ${name}` }
      if (after < noticeable || after < before * tolerated) continue
      isLinear = false
      console.log(
        `  ${what}: ${name}: ${before.toFixed(0)} ms, and ${after.toFixed(0)} ms for ${factor} times the length`,
      )
    }
  }
  console.log(
    `time for ${factor} times the length of a long file: ${isLinear ? 'grows with the length' : 'grows faster, see above'}; longest ${longest.time.toFixed(0)} ms (${longest.name})`,
  )
  return isLinear
}
