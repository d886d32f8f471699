import { on } from 'node:events'
import { readFileSync, statSync } from 'node:fs'
import { type MessagePort, isMainThread, parentPort, Worker, workerData } from 'node:worker_threads'
import type { BatchJob, Io } from './command.ts'
import { run } from './main.ts'
import { standardStreams } from './system/standard-streams.ts'

// The entry point of the command line: it connects the commands to Node's streams, files and threads.

const bytesPerMebibyte = 1024 ** 2
/**
 * Each kind of input has a lower limit of its own, with a more helpful message. This limit is the last
 * resort.
 */
const maxFileBytes = 128 * bytesPerMebibyte

interface WorkerTask {
  readonly job: BatchJob
  readonly chartsFolder: string | undefined
}

const nodeIo: Io = {
  ...standardStreams,
  readFile: async (path) => readFileWithinLimit(path),
  writeFile: async (...args) => (await import('./system/save-file.ts')).saveFile(...args),
  ...(process.platform === 'win32' && {
    expandWildcards: async (patterns) =>
      patterns.flatMap((await import('./system/expand-wildcards.ts')).expandWildcards),
  }),
  folder: process.cwd(),
  listFilesRecursively: async (folder) => (await import('./system/walk-folder.ts')).walkFolder(folder),
  readChart: async (path) => (await import('./system/open-chart.ts')).readChartFolderOrArchive(path),
  runProgram: async (...args) => (await import('./system/run-program.ts')).runProgram(...args),
  currentContext: async () => (await import('./system/current-context.ts')).readCurrentContext(),
}

/**
 * `launcher.ts` awaits this promise. If a command never finishes, Node then exits with an error instead of
 * success.
 */
export const finished = start()

/** This file runs both in the main thread and in the worker threads of `--batch`. */
async function start(): Promise<void> {
  if (!isMainThread) {
    const { job, chartsFolder } = workerData as WorkerTask
    const { runWithCharts } = await import('./options/charts-scope.ts')
    const port = parentPort
    if (port) await runWithCharts(chartsFolder, () => serveLines(port, job))
    return
  }
  // Node cannot run TypeScript in a worker thread, so only the built program uses threads.
  const isBuiltProgram = !import.meta.url.endsWith('.ts')
  const io = isBuiltProgram ? { ...nodeIo, startWorker } : nodeIo
  process.exitCode = await run(process.argv.slice(2), io)
}

/** The thread runs this same file, because the built program has no separate entry point for workers. */
function startWorker(job: BatchJob, chartsFolder: string | undefined): Worker {
  const task: WorkerTask = { job, chartsFolder }
  return new Worker(new URL(import.meta.url), { workerData: task })
}

/** Runs in a worker thread: receives lists of batch lines, and sends back their answers as UTF-8. */
async function serveLines(port: MessagePort, job: BatchJob): Promise<void> {
  const { answerBatchLines } = await import('./batch.ts')
  const encoder = new TextEncoder()
  for await (const [lines] of on(port, 'message')) {
    const answers = encoder.encode(await answerBatchLines(job, lines as readonly string[]))
    port.postMessage(answers, [answers.buffer])
  }
}

/**
 * Reads synchronously, which is faster than using Node's thread pool. The commands read one file at a time
 * anyway.
 */
function readFileWithinLimit(filePath: string): Uint8Array {
  const fileBytes = statSync(filePath, { throwIfNoEntry: false })?.size ?? 0
  if (fileBytes > maxFileBytes)
    throw new Error(`${filePath} is larger than ${maxFileBytes / bytesPerMebibyte} MiB`)
  return readFileSync(filePath)
}
