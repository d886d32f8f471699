import { spawn } from 'node:child_process'
import { availableParallelism } from 'node:os'

export interface Step {
  readonly name: string
  /** The arguments of Node.js. */
  readonly command: readonly string[]
  /** Steps that must finish first. */
  readonly after?: readonly string[]
  /** It uses all cores by itself, and prints its progress. */
  readonly alone?: boolean
  /** Reads the number of cases, if the step has any. */
  readonly count?: () => Tally
}

export interface Tally {
  readonly passed: number
  readonly failed: number
  readonly skipped?: number
  /** One line for each failed case. */
  readonly failures?: readonly string[]
}

/** The exit code of a step that lacks a program to test with, as in Automake. */
export const skippedStatus = 77

export const cores = availableParallelism()

const progressIntervalMs = 30_000

const formatSecondsSince = (start: number): string => `${((performance.now() - start) / 1000).toFixed(0)} s`

/**
 * No test runner can interrupt an endless loop in its own thread, so each step has a time limit as a whole.
 */
async function run(step: Step, timeout: number): Promise<Tally> {
  const start = performance.now()
  const output = step.alone ? 'inherit' : 'pipe'
  const child = spawn(process.execPath, step.command, { stdio: ['ignore', output, output], timeout })
  const printed: Buffer[] = []
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (part: Buffer) => printed.push(part))
  // A worker that outlives its runner would keep the pipes open.
  child.on('exit', () => {
    if (child.killed) for (const stream of child.stdio) stream?.destroy()
  })
  const status = await new Promise((resolve) => child.on('close', resolve))
  const title = `== ${step.name}: ${child.killed ? 'stopped after ' : ''}${formatSecondsSince(start)}`
  console.log(`\n${title}\n${Buffer.concat(printed).toString()}`.trimEnd())
  if (child.killed) return { passed: 0, failed: 1 }
  if (status === skippedStatus) return { passed: 0, failed: 0, skipped: 1 }
  const tally = step.count?.() ?? { passed: status === 0 ? 1 : 0, failed: 0 }
  return status === 0 || tally.failed > 0 ? tally : { ...tally, failed: 1 }
}

/**
 * Runs the steps in order, as many at a time as there are cores, and says which ones it is waiting for.
 * `timeout` is the limit for each, in milliseconds.
 */
export async function runSteps(steps: readonly Step[], timeout: number): Promise<ReadonlyMap<string, Tally>> {
  const tallies = new Map<string, Tally>()
  const waiting = [...steps]
  const running = new Map<Step, { readonly job: Promise<void>; readonly start: number }>()
  const canStart = ({ after = [], alone }: Step): boolean =>
    after.every((name) => tallies.has(name)) && running.size < (alone ? 1 : Math.max(2, cores))
  function printProgress(): void {
    const names = [...running].map(([{ name }, { start }]) => `${name} (${formatSecondsSince(start)})`)
    console.log(`Waiting for ${names.join(', ')}; ${tallies.size} of ${steps.length} steps are done.`)
  }
  const progress = setInterval(printProgress, progressIntervalMs)
  while (waiting.length > 0 || running.size > 0) {
    const next = waiting.findIndex(canStart)
    const [step] = next < 0 ? [] : waiting.splice(next, 1)
    if (step) {
      const job = run(step, timeout).then((tally) => {
        tallies.set(step.name, tally)
        running.delete(step)
      })
      running.set(step, { job, start: performance.now() })
      if (step.alone) await job
    } else {
      printProgress()
      await Promise.race([...running.values()].map(({ job }) => job))
    }
  }
  clearInterval(progress)
  return tallies
}
