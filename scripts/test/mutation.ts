import { readFileSync } from 'node:fs'
import { relative } from 'node:path'
import { parseArgs } from 'node:util'
import type { LogLevel, Mutant, MutantResult } from '@stryker-mutator/api/core'
import type { Logger } from '@stryker-mutator/api/logging'
import { Stryker } from '@stryker-mutator/core'
import { Instrumenter } from '@stryker-mutator/instrumenter'
import { buildClockEnv } from '../../src/testing/clock.setup.ts'
import { areas, listSourcesToMutate } from './mutation/areas.ts'
import { lotOf, rangeOf, wording } from './mutation/sample.ts'
import { cores } from './runner/run-steps.ts'

/**
 * Plants faults with Stryker, lists those that no test notices, and fails if an area scores too low.
 *
 *   npm run test:mutation -- [AREA …] [--sample 50]
 *
 * `SEED` chooses another sample.
 */

const { values, positionals } = parseArgs({
  options: { sample: { type: 'string', default: '50' } },
  allowPositionals: true,
})
const leastScore = 0.85

Object.assign(process.env, buildClockEnv())

async function mutantsOf(sources: readonly string[]): Promise<readonly Mutant[]> {
  const silent = new Proxy({} as Logger, { get: () => () => false })
  const files = listSourcesToMutate(sources).map((name) => ({
    name,
    content: readFileSync(name, 'utf8'),
    mutate: true,
  }))
  const { mutants } = await new Instrumenter(silent).instrument(files, {
    plugins: null,
    legacyDecorators: false,
    excludedMutations: [],
    ignorers: [wording],
  })
  return mutants.filter(({ status }) => status !== 'Ignored')
}

function testSample(area: string, mutants: readonly Mutant[]): Promise<MutantResult[]> {
  const lastLot = mutants.map(lotOf).toSorted().slice(0, Number(values.sample)).at(-1) ?? ''
  Object.assign(process.env, { MUTATION_AREA: area, MUTATION_LAST_LOT: lastLot })
  return new Stryker({
    mutate: mutants.filter((mutant) => lotOf(mutant) <= lastLot).map(rangeOf),
    plugins: ['@stryker-mutator/vitest-runner', './scripts/test/mutation/sample.ts'],
    ignorers: ['wording'],
    checkers: ['sample'],
    // These processes load the plugins, too.
    checkerNodeArgs: ['--import=tsx'],
    testRunnerNodeArgs: ['--import=tsx', '--max-semi-space-size=64'],
    testRunner: 'vitest',
    vitest: { configFile: 'scripts/test/mutation/vitest.config.ts', related: false },
    concurrency: cores,
    // A busy machine must not look like an endless loop, because a timeout counts as a caught fault.
    timeoutMS: 60_000,
    timeoutFactor: 4,
    dryRunTimeoutMinutes: 20,
    // Stryker would read a tsconfig with the API of TypeScript 5.
    tsconfigFile: 'none',
    disableTypeChecks: false,
    ignorePatterns: ['/dist*', '/release', '/docs', '/.tmp', '/coverage'],
    reporters: [],
    // Stryker exports this enum only as a type.
    // oxlint-disable-next-line typescript/no-unsafe-enum-assignment
    logLevel: 'error' as LogLevel,
  }).runMutationTest()
}

function describe({ fileName, location: { start, end }, replacement }: MutantResult): string {
  const line = readFileSync(fileName, 'utf8').split('\n')[start.line - 1] ?? ''
  const code = line.slice(start.column - 1, end.line === start.line ? end.column - 1 : undefined)
  return `  ${relative('.', fileName)}:${start.line}  ${code}  ->  ${replacement.replaceAll(/\s+/g, ' ')}`
}

for (const name of positionals.length > 0 ? positionals : Object.keys(areas)) {
  const area = areas[name]
  if (!area) throw new Error(`The areas are ${Object.keys(areas).join(', ')}.`)
  const mutants = await mutantsOf(area.sources)
  const results = await testSample(name, mutants)
  const missed = results.filter(({ status }) => status === 'Survived' || status === 'NoCoverage')
  const caught = results.filter(({ status }) => ['Killed', 'Timeout', 'RuntimeError'].includes(status)).length
  const tried = caught + missed.length
  console.log(
    `${name}: ${Math.floor((100 * caught) / tried)}%, ${caught} of ${tried} caught, from ${mutants.length} mutants`,
  )
  for (const line of missed.map(describe).toSorted()) console.log(line)
  if (!(caught / tried >= leastScore)) process.exitCode = 1
}
