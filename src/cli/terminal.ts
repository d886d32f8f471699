import { readFileSync, statSync } from 'node:fs'
import { type MessagePort, isMainThread, parentPort, Worker, workerData } from 'node:worker_threads'
import type { BatchJob, Io } from './command.ts'
import { run } from './main.ts'
import { standardStreams } from './system/standard-streams.ts'

// The entry point of the command line: it connects the commands to Node's streams, files and threads.

/** The worker thread of `WorkerPool`: receives lists of lines and returns their answers as UTF-8. */
function serveLines(port: MessagePort, job: BatchJob): void {
  const encoder = new TextEncoder()
  let previousJob = Promise.resolve()
  port.on('message', (lines: readonly string[]) => {
    // Answers must keep the order of the lists.
    previousJob = previousJob.then(async () => {
      const { answerBatch } = await import('./batch.ts')
      const answers = encoder.encode(await answerBatch(job, lines))
      port.postMessage(answers, [answers.buffer])
    })
  })
}

/** This is above the limits of all inputs, so that their more helpful messages appear first. */
const maxFileBytes = 128 * 1024 ** 2

const terminal: Io = {
  ...standardStreams,
  // Files are read one after the other anyway, and the thread pool takes longer than the disk.
  readFile: async (path) => {
    if ((statSync(path, { throwIfNoEntry: false })?.size ?? 0) > maxFileBytes)
      throw new Error(`${path} is larger than ${maxFileBytes / 1024 ** 2} MiB`)
    return readFileSync(path)
  },
  writeFile: async (...args) => (await import('./system/save-file.ts')).saveFile(...args),
  folder: process.cwd(),
  listFilesRecursively: async (folder) => (await import('./system/walk-folder.ts')).walkFolder(folder),
  readChart: async (path) => (await import('./system/open-chart.ts')).readChartFiles(path),
  runProgram: async (...args) => (await import('./system/run-program.ts')).runProgram(...args),
  currentContext: async () => (await import('./system/current-context.ts')).readCurrentContext(),
}

// Worker threads run this file, because the bundle has no other.
const startWorker = (job: BatchJob): Worker => new Worker(new URL(import.meta.url), { workerData: job })

// Node cannot run TypeScript in a worker thread, so only the built program has them.
const workerSupport = import.meta.url.endsWith('.ts') ? {} : { startWorker }

async function start(): Promise<void> {
  if (isMainThread) process.exitCode = await run(process.argv.slice(2), { ...terminal, ...workerSupport })
  else if (parentPort) serveLines(parentPort, workerData as BatchJob)
}

/** `launcher.ts` waits for it, so that a command that never answers does not end with success. */
export const finished = start()
