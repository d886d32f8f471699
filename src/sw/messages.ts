// The messages that pages and workers exchange. They can be of different builds, so the names of the fields
// must not change.

/**
 * `{ fill: 20 }` asks the worker to cache the next files of its list, starting at index 20; it replies on the
 * port that comes with the message. `take-over` activates a waiting worker.
 */
export type ServiceWorkerMessage = { readonly fill: number } | 'take-over'

/** The reply to `fill`. */
export interface FillCacheReply {
  /** Whether all requested files are cached now. */
  readonly whole: boolean
  /** Index to continue from; null at the end of the list. */
  readonly next: number | null
}

export function cacheFileBatch(worker: ServiceWorker, firstFileIndex: number): Promise<FillCacheReply> {
  const { port1: ownPort, port2: workerPort } = new MessageChannel()
  return new Promise((resolve) => {
    ownPort.addEventListener('message', (event) => resolve(event.data as FillCacheReply), { once: true })
    ownPort.start()
    worker.postMessage({ fill: firstFileIndex } satisfies ServiceWorkerMessage, [workerPort])
  })
}

const replyTimeoutMs = 10_000

/**
 * Only the worker knows the files of its build. The first batch was cached at its installation, so the reply
 * just says whether another one is needed. A worker that does not reply counts as incomplete.
 */
export async function hasCompleteCache(worker: ServiceWorker): Promise<boolean> {
  const timeout = new Promise<null>((resolve) => setTimeout(() => resolve(null), replyTimeoutMs))
  const reply = await Promise.race([cacheFileBatch(worker, 0), timeout])
  return reply !== null && reply.whole && reply.next === null
}
