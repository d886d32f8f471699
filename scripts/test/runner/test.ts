import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { parseArgs } from 'node:util'
import type { JsonTestResults } from 'vitest/reporters'
import { buildClockEnv } from '../../../src/testing/clock.setup.ts'
import { affectedTests, changedFiles } from './affected-tests.ts'
import { readSources } from './imports.ts'
import { findPromtool, isAboutAlerts } from './promtool.ts'
import { cores, runSteps, type Step, type Tally } from './run-steps.ts'
import { isTest, laterTestsInCi, usualTests } from './tiers.ts'
import { tallyUnitReport } from './unit-report.ts'

/**
 * Runs one of the three tiers of checks; docs/testing.md describes them. The last line is
 * `N passed, N failed`, where a check without separate cases, such as the linter, counts as one. If a
 * step or test lacks a program, `, N skipped` follows.
 */

const flag = { type: 'boolean' } as const
const { values: options } = parseArgs({ options: { quick: flag, exhaustive: flag, nightly: flag, ci: flag } })
const isExhaustive = options.exhaustive ?? options.nightly ?? options.ci ?? false

const bin = (name: string, script: string): string => `node_modules/${name}/${script}`
const script = (...args: readonly string[]): readonly string[] => ['--import=tsx', ...args]

/** A runner that crashes writes no report. */
const report = (name: string): unknown =>
  existsSync(`.tmp/${name}.json`) ? JSON.parse(readFileSync(`.tmp/${name}.json`, 'utf8')) : {}

const [build, browser] = ['production build', 'installed browser']

const vitest = (files: readonly string[], workers = cores): Step => ({
  name: 'unit tests',
  command: [
    bin('vitest', 'vitest.mjs'),
    'run',
    '--reporter=minimal',
    '--reporter=json',
    '--outputFile.json=.tmp/unit.json',
    `--maxWorkers=${workers}`,
    ...files,
  ],
  count: () => tallyUnitReport(report('unit') as Partial<JsonTestResults>),
})

const playwright = (...args: readonly string[]): Step => ({
  name: 'browser tests',
  command: [bin('@playwright/test', 'cli.js'), 'test', ...args],
  after: [build, browser],
  // A dozen journeys can use the core that the last test files leave idle.
  alone: isExhaustive,
  count() {
    const { stats } = report('playwright') as { stats?: { expected: number; unexpected: number } }
    return { passed: stats?.expected ?? 0, failed: stats?.unexpected ?? 0 }
  },
})

const types: readonly Step[] = ['src/core', 'src/sw', 'tsconfig.json', 'tsconfig.node.json'].map(
  (project) => ({
    name: `types of ${project}`,
    command: [bin('typescript', 'bin/tsc'), '--singleThreaded', '-p', project],
  }),
)

const style = (paths: readonly string[]): readonly Step[] => [
  { name: 'lint', command: [bin('oxlint', 'bin/oxlint'), '--type-aware', '--max-warnings=0', ...paths] },
  { name: 'format', command: [bin('oxfmt', 'bin/oxfmt'), '--check', ...paths] },
]

const site: readonly Step[] = [
  { name: browser, command: script('scripts/test/tools/install-browser.ts') },
  { name: build, command: [bin('vite', 'bin/vite.js'), 'build', '--logLevel', 'warn'] },
  { name: 'size budget', command: script('scripts/bench/size.ts'), after: [build] },
]

const configs = ['vite.config.ts', 'vite.cli.config.ts', 'vitest.config.ts', 'playwright.config.ts']
const ofSources = [...types, ...style(['src', 'scripts', 'e2e', ...configs])]
const unused: Step = { name: 'unused code and packages', command: [bin('knip', 'bin/knip.js')] }

const exhaustive: readonly Step[] = [
  unused,
  {
    name: 'fuzzing',
    command: script(
      'scripts/test/fuzz.ts',
      '--runs',
      options.ci ? '50' : '250',
      '--seed',
      process.env['SEED'] ?? '1',
    ),
  },
  { name: 'growth of work', command: script('scripts/bench/check-growth.ts') },
  { name: 'licences of shipped packages', command: script('scripts/check/licences.ts') },
  {
    name: 'release package',
    command: script('scripts/build/package.ts', '--site', 'dist', '.tmp/package'),
    after: [build],
  },
  {
    name: 'reproducible build',
    command: script('scripts/check/reproducible.ts', '--site', 'dist'),
    after: [build],
  },
  { name: 'Firefox and WebKit', command: script('e2e/other-browsers.ts'), alone: true },
]

const sources = readSources()

/** What a run leaves unchecked. It is printed beside the result. */
const notes: string[] = []

function alerts(): readonly Step[] {
  if (findPromtool()) return [{ name: 'alerts', command: script('scripts/test/alerts.ts') }]
  notes.push(
    'Not run: the tests of the alerts, which need promtool (bash scripts/test/tools/get-promtool.sh).',
  )
  return []
}

/** Page tests replace Monaco with plain text, so only a browser runs the editor. */
const editorJourneys = [...site, playwright('editor.spec', '--grep=@journey')]

function ofChange(changed: readonly string[]): readonly Step[] {
  const code = changed.filter(
    (path) => /\.tsx?$/.test(path) && !path.startsWith('release/') && existsSync(path),
  )
  console.log(['Changed files:', ...changed].join('\n  '))
  const tests = affectedTests(changed, sources)
  const { length } = [...sources.keys()].filter(isTest)
  notes.push(
    `Chosen for this change: ${tests.length} of ${length} test files (npm run test:unit runs all).`,
    'Not run: the whole browser suite (npm run test:browser).',
  )
  return [
    // Without files, Vitest would run all tests.
    ...(tests.length > 0 ? [vitest(tests)] : []),
    ...(changed.some(isAboutAlerts) ? alerts() : []),
    ...(code.some((path) => path.startsWith('src/editor/')) ? editorJourneys : []),
    unused,
    ...types,
    ...(code.length > 0 ? style(code) : []),
  ]
}

function stepsToRun(): readonly Step[] {
  // CI has just run `npm test`.
  if (options.ci)
    return [vitest(laterTestsInCi(sources)), ...site, ...exhaustive, playwright('--grep-invert=@journey')]
  if (isExhaustive) return [vitest([]), ...site, ...ofSources, ...exhaustive, playwright()]
  if (options.quick && existsSync('.git')) return ofChange(changedFiles())
  // The other steps keep one core busy, and each further worker would compile all the code again.
  const workers = Math.max(1, cores - 1)
  return [vitest(usualTests(sources), workers), ...ofSources, ...site, playwright('--grep=@journey')]
}

rmSync('.tmp', { recursive: true, force: true })
mkdirSync('.tmp')
process.env['TEST_DEPTH'] = isExhaustive ? 'full' : 'normal'
// Also for the build, which prerenders the verdict of its day.
Object.assign(process.env, buildClockEnv())
// The type checker and the linter are Go programs, which otherwise spend a quarter of their time collecting
// garbage.
process.env['GOGC'] = '400'
const tallies = await runSteps(stepsToRun(), (isExhaustive ? 60 : 20) * 60_000)
for (const note of notes) console.log(note)
for (const [name, tally] of tallies) if (tally.skipped) console.log(`SKIPPED ${name}: ${tally.skipped}`)
// A step's own output may be far above, or cut off by a CI service.
for (const [name, { failed, failures = [] }] of tallies)
  if (failed > 0) console.log([`FAILED ${name}: ${failed}`, ...failures.slice(0, 10)].join('\n  '))
const sum = (key: Exclude<keyof Tally, 'failures'>): number =>
  [...tallies.values()].reduce((total, tally) => total + (tally[key] ?? 0), 0)
const skipped = sum('skipped') > 0 ? `, ${sum('skipped')} skipped` : ''
console.log(`${sum('passed')} passed, ${sum('failed')} failed${skipped}`)
process.exitCode = sum('failed') > 0 ? 1 : 0
