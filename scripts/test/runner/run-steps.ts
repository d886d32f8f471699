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
  const seconds = ((performance.now() - start) / 1000).toFixed(0)
  const title = `== ${step.name}: ${child.killed ? 'stopped after ' : ''}${seconds} s`
  console.log(`\n${title}\n${Buffer.concat(printed).toString()}`.trimEnd())
  if (child.killed) return { passed: 0, failed: 1 }
  if (status === skippedStatus) return { passed: 0, failed: 0, skipped: 1 }
  const tally = step.count?.() ?? { passed: status === 0 ? 1 : 0, failed: 0 }
  return status === 0 || tally.failed > 0 ? tally : { ...tally, failed: 1 }
}

/**
 * Runs the steps in order, as many at a time as there are cores. `timeout` is the limit for each, in
 * milliseconds.
 */
export async function runSteps(steps: readonly Step[], timeout: number): Promise<ReadonlyMap<string, Tally>> {
  const tallies = new Map<string, Tally>()
  const waiting = [...steps]
  const running = new Set<Promise<void>>()
  const canStart = ({ after = [], alone }: Step): boolean =>
    after.every((name) => tallies.has(name)) && running.size < (alone ? 1 : Math.max(2, cores))
  while (waiting.length > 0 || running.size > 0) {
    const next = waiting.findIndex(canStart)
    const [step] = next < 0 ? [] : waiting.splice(next, 1)
    if (step) {
      const job: Promise<void> = run(step, timeout).then((tally) => {
        tallies.set(step.name, tally)
        running.delete(job)
      })
      running.add(job)
      if (step.alone) await job
    } else await Promise.race(running)
  }
  return tallies
}
