import { spawn } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { parseArgs } from 'node:util'
import { affectedTests, changedFiles, readSources } from './affected-tests.ts'

/**
 * Runs the checks of the project, with one step per CPU core at a time. The last line is `N passed, N failed`; a check without separate cases
 * (types, lint, build, sizes) counts as one.
 *
 *   npm run check           before a commit; also `npm test -- --quick`
 *   npm test                for pull requests
 *   npm run test:nightly    also what only releases need, and the rules in every chart version
 */

interface Step {
  readonly name: string
  readonly command: readonly string[]
  /** Steps that must finish first. */
  readonly after?: readonly string[]
  /** It uses all cores by itself. */
  readonly alone?: boolean
  /** Reads the number of cases, if the step has any. */
  readonly count?: () => Tally
}

interface Tally {
  readonly passed: number
  readonly failed: number
}

const { values: options } = parseArgs({
  options: { quick: { type: 'boolean' }, nightly: { type: 'boolean' } },
})
const depth = options.quick ? 'quick' : options.nightly ? 'full' : 'normal'
const cores = availableParallelism()

const bin = (name: string, script: string): string => `node_modules/${name}/${script}`
const tsc = bin('typescript', 'bin/tsc')
const tsx = bin('tsx', 'dist/cli.mjs')
const report = (name: string): unknown => JSON.parse(readFileSync(`.tmp/${name}.json`, 'utf8'))

function vitestTally(name: string): Tally {
  const { numPassedTests, numFailedTests } = report(name) as {
    numPassedTests: number
    numFailedTests: number
  }
  return { passed: numPassedTests, failed: numFailedTests }
}

function playwrightTally(): Tally {
  const { stats } = report('playwright') as { stats: { expected: number; unexpected: number } }
  return { passed: stats.expected, failed: stats.unexpected }
}

const sources = ['src', 'scripts', 'e2e']
const configs = ['vite.config.ts', 'vite.cli.config.ts', 'vitest.config.ts', 'playwright.config.ts']

const vitest = (name: string, ...more: readonly string[]): Step => ({
  name: `${name} tests`,
  command: [
    bin('vitest', 'vitest.mjs'),
    'run',
    '--reporter=minimal',
    '--reporter=json',
    `--outputFile.json=.tmp/${name}.json`,
    // The default leaves one core idle after the other checks have finished.
    `--maxWorkers=${cores}`,
    ...more,
  ],
  count: () => vitestTally(name),
})

const checks: readonly Step[] = [
  { name: 'types: core', command: [tsc, '-p', 'src/core'] },
  { name: 'types: service worker', command: [tsc, '-p', 'src/sw'] },
  { name: 'types: app', command: [tsc, '-p', 'tsconfig.json'] },
  { name: 'types: Node and tests', command: [tsc, '-p', 'tsconfig.node.json'] },
  {
    name: 'lint',
    command: [bin('oxlint', 'bin/oxlint'), '--type-aware', '--max-warnings=0', ...sources],
  },
  { name: 'format', command: [bin('oxfmt', 'bin/oxfmt'), '--check', ...sources, ...configs] },
  { name: 'unused code and packages', command: [bin('knip', 'bin/knip.js')] },
]

const afterBuild = ['production build']

const forPullRequests: readonly Step[] = [
  vitest('unit'),
  { name: 'installed browser', command: [tsx, 'scripts/install-browser.ts'] },
  { name: 'production build', command: [bin('vite', 'bin/vite.js'), 'build', '--logLevel', 'warn'] },
  ...checks,
  {
    name: 'fuzzing',
    command: [tsx, 'scripts/fuzz.ts', '--runs', options.nightly ? '250' : '50', '--seed', '1'],
  },
  { name: 'size budget', command: [tsx, 'scripts/size.ts'], after: afterBuild },
  { name: 'Firefox and WebKit', command: [tsx, 'e2e/other-browsers.ts'], after: afterBuild, alone: true },
]

const forReleases: readonly Step[] = [
  { name: 'growth of work', command: [tsx, 'scripts/growth.ts'] },
  { name: 'licences of shipped packages', command: [tsx, 'scripts/licences.ts'] },
  {
    name: 'release package',
    command: [tsx, 'scripts/package.ts', '--site', 'dist', '.tmp/package'],
    after: afterBuild,
  },
  {
    name: 'reproducible build',
    command: [tsx, 'scripts/reproducible.ts', '--site', 'dist'],
    after: afterBuild,
  },
  { name: 'recorded output of Helm', command: [tsx, 'scripts/corpus.ts'] },
]

const browserTests: Step = {
  name: 'browser tests',
  command: [bin('@playwright/test', 'cli.js'), 'test'],
  alone: true,
  count: playwrightTally,
}

function stepsToRun(): readonly Step[] {
  if (options.quick) return [vitest('unit', ...affectedTests(changedFiles(), readSources())), ...checks]
  return [...forPullRequests, ...(options.nightly ? forReleases : []), browserTests]
}

/** Prints the output of a step when it ends, with its duration in seconds. */
async function run(step: Step): Promise<Tally> {
  const start = performance.now()
  const child = spawn(process.execPath, step.command, {
    env: { ...process.env, TEST_DEPTH: depth },
    stdio: ['ignore', step.alone ? 'inherit' : 'pipe', step.alone ? 'inherit' : 'pipe'],
  })
  const printed: Buffer[] = []
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (part: Buffer) => printed.push(part))
  const status = await new Promise((resolve) => child.on('close', resolve))
  const seconds = ((performance.now() - start) / 1000).toFixed(0)
  console.log(`\n== ${step.name}: ${seconds} s\n${Buffer.concat(printed).toString().trimEnd()}`)
  if (!step.count) return status === 0 ? { passed: 1, failed: 0 } : { passed: 0, failed: 1 }
  const tally = step.count()
  return status === 0 || tally.failed > 0 ? tally : { ...tally, failed: 1 }
}

/** Runs the steps in order, as many at a time as there are cores; a step that needs all cores waits for the others. */
async function runAll(steps: readonly Step[]): Promise<Map<Step, Tally>> {
  const tallies = new Map<Step, Tally>()
  const waiting = [...steps]
  const running = new Set<Promise<void>>()
  const isDone = (name: string): boolean => [...tallies.keys()].some((step) => step.name === name)
  const canStart = ({ after = [], alone }: Step): boolean =>
    after.every(isDone) && (alone ? running.size === 0 : running.size < Math.max(2, cores))
  while (waiting.length > 0 || running.size > 0) {
    const next = waiting.findIndex(canStart)
    const [step] = next < 0 ? [] : waiting.splice(next, 1)
    if (step) {
      const job: Promise<void> = run(step).then((tally) => {
        tallies.set(step, tally)
        running.delete(job)
      })
      running.add(job)
      if (step.alone) await job
    } else await Promise.race(running)
  }
  return tallies
}

rmSync('.tmp', { recursive: true, force: true })
mkdirSync('.tmp')
if (!existsSync('node_modules')) throw new Error('run npm ci first')
const tallies = await runAll(stepsToRun())
for (const [{ name }, { failed }] of tallies) if (failed > 0) console.log(`FAILED ${name}: ${failed}`)
const sum = (key: keyof Tally): number =>
  [...tallies.values()].reduce((total, tally) => total + tally[key], 0)
console.log(`${sum('passed')} passed, ${sum('failed')} failed`)
process.exitCode = sum('failed') > 0 ? 1 : 0
