import { availableParallelism } from 'node:os'
import { type BatchJob, type Io } from './command.ts'
import { WorkerPool } from './worker-pool.ts'
import { readLines } from './input/read-input.ts'
import { warnIfVersionUnverified } from './input/built-in-charts.ts'
import { getChartsFolder } from './options/charts-scope.ts'

// Runs `--batch`: reads one request as JSON from each line of standard input, and prints one answer for each.
// Large batches use worker threads.

const lineHandlerLoaders = {
  render: async () => (await import('./render-batch.ts')).renderLines,
  lint: async () => (await import('./lint/batch.ts')).lintLines,
  'lint-with-text': async () => (await import('./lint/batch.ts')).lintLinesWithText,
  plan: async () => (await import('./plan/batch.ts')).answerPlanBatch,
  whatif: async () => (await import('./whatif/batch.ts')).answerWhatifBatch,
} as const

/** Loads the code for a job, and returns its answers to some lines. Worker threads call this, too. */
export async function answerBatchLines(job: BatchJob, lines: readonly string[]): Promise<string> {
  const answerLines = await lineHandlerLoaders[job]()
  return answerLines(lines)
}

/**
 * Worker threads are only started for more lines than this. Answering this many takes about as long as
 * starting a thread.
 */
const maxLinesWithoutWorkers = 128

/** This many lines are answered and written together. Their output has about 1 MB. */
const linesPerChunk = 32

/** This many chunks are queued for each thread, so that it never waits. More would only use memory. */
const chunksPerWorker = 3

/**
 * Matches an exact chart version in a request, such as `"chart": "0.36.0"`, but not `"chart": "0.36"`. It
 * cannot match inside the Helm values: a request has them as one JSON string, in which quotes are escaped.
 */
const exactVersionPattern = /"chart": ?"(?<version>[\w-]+\.\d+\.[\w.-]+)"/g

/**
 * Answers each line of JSON from standard input with one line, in order. An invalid line only affects its own
 * answer.
 */
export async function runBatch(io: Io, job: BatchJob): Promise<void> {
  let pool: OrderedWorkerPool | null = null
  let lineCount = 0
  try {
    for await (const lines of readLines(io.stdin)) {
      lineCount += lines.length
      for (const version of findExactVersions(lines)) await warnIfVersionUnverified(io, version)
      if (lineCount > maxLinesWithoutWorkers) pool ??= startPool(io, job)
      for (let chunkStart = 0; chunkStart < lines.length; chunkStart += linesPerChunk) {
        const chunk = lines.slice(chunkStart, chunkStart + linesPerChunk)
        if (pool) await pool.add(chunk)
        else await io.out(await answerBatchLines(job, chunk))
      }
    }
    await pool?.waitUntilWritten()
  } finally {
    await pool?.close()
  }
}

/**
 * Finds the exact chart versions that the lines ask for, so that the main thread can warn about them: worker
 * threads have no standard error. A pattern is enough, and faster than parsing each line twice.
 */
function findExactVersions(lines: readonly string[]): ReadonlySet<string> {
  const versions = new Set<string>()
  for (const line of lines) {
    for (const match of line.matchAll(exactVersionPattern)) {
      const version = match.groups?.['version']
      if (version !== undefined) versions.add(version)
    }
  }
  return versions
}

interface OrderedWorkerPool {
  /** Queues lines, and resolves when there is room for more. */
  add(lines: readonly string[]): Promise<void>
  waitUntilWritten(): Promise<void>
  close(): Promise<void>
}

/**
 * Starts worker threads whose answers are written in the order of the lines. Returns null if `io` cannot
 * start threads, or if there is only one core.
 */
function startPool(io: Io, job: BatchJob): OrderedWorkerPool | null {
  const coreCount = availableParallelism()
  const startWorker = io.startWorker
  if (!startWorker || coreCount === 1) return null
  const pool = new WorkerPool(() => startWorker(job, getChartsFolder()), coreCount)
  const pendingWrites: Promise<void>[] = []
  let lastWrite = Promise.resolve()
  return {
    add: async (lines) => {
      const answersPromise = pool.answer(lines)
      const previousWrite = lastWrite
      // These answers are written as soon as they are ready and all earlier ones are written.
      lastWrite = Promise.all([answersPromise, previousWrite]).then(([answers]) => io.out(answers))
      pendingWrites.push(lastWrite)
      const isQueueFull = pendingWrites.length >= coreCount * chunksPerWorker
      if (isQueueFull) await pendingWrites.shift()
    },
    waitUntilWritten: () => lastWrite,
    close: () => pool.close(),
  }
}
