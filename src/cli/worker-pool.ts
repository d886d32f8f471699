import type { Worker } from 'node:worker_threads'

// Spreads the work of `--batch` over worker threads. A thread receives a list of request lines as one
// message, and replies with one message that has their answers.

/** A list of lines that was sent to a thread and is not answered yet. */
interface PendingJob {
  readonly resolve: (answers: Uint8Array) => void
  readonly reject: (error: Error) => void
}

interface Thread {
  readonly worker: Worker
  /** The oldest job is first. A thread replies in this order. */
  readonly pendingJobs: PendingJob[]
}

export class WorkerPool {
  readonly #threads: readonly Thread[]

  constructor(startWorker: () => Worker, threadCount: number) {
    this.#threads = Array.from({ length: threadCount }, () => listenToWorker(startWorker()))
  }

  /** Sends lines to the least busy thread, and returns the answers in UTF-8. Rejects if the thread fails. */
  answer(lines: readonly string[]): Promise<Uint8Array> {
    const { worker, pendingJobs } = this.#threads.reduce(pickLessBusyThread)
    return new Promise((resolve, reject) => {
      pendingJobs.push({ resolve, reject })
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no origin
      worker.postMessage(lines)
    })
  }

  async close(): Promise<void> {
    await Promise.all(this.#threads.map(({ worker }) => worker.terminate()))
  }
}

function pickLessBusyThread(first: Thread, second: Thread): Thread {
  return second.pendingJobs.length < first.pendingJobs.length ? second : first
}

/** A reply of the worker completes its oldest job, and an error rejects all of its jobs. */
function listenToWorker(worker: Worker): Thread {
  const pendingJobs: PendingJob[] = []
  worker.on('message', (answers: Uint8Array) => pendingJobs.shift()?.resolve(answers))
  worker.on('error', (error: Error) => {
    const failedJobs = pendingJobs.splice(0)
    for (const job of failedJobs) job.reject(error)
  })
  return { worker, pendingJobs }
}
