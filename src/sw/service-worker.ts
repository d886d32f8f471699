import {
  respondFromCache,
  deleteOldCaches,
  fillCache,
  findNextUncachedIndex,
  listPrecacheUrls,
  type Precache,
  type WorkerEnvironment,
} from './cache.ts'
import type { FillCacheReply, ServiceWorkerMessage } from './messages.ts'

// The service worker that makes the page work offline. It caches the files of the first screen when it is
// installed, and the others in batches that the page asks for.

declare const self: ServiceWorkerGlobalScope
/** Filled in by the build. */
declare const builtPrecache: Precache

const environment: WorkerEnvironment = {
  scope: self.registration.scope,
  precache: builtPrecache,
  caches: self.caches,
  fetch: (request, options) => self.fetch(request, options),
}

async function install(): Promise<void> {
  const isFirstScreenCached = await fillCache(environment, environment.precache.firstScreenFiles)
  // The previous worker then keeps its cache, and the browser tries again on the next visit.
  if (!isFirstScreenCached) throw new Error('The page could not be kept')
}

async function cleanUpCaches(): Promise<void> {
  const { installing, waiting } = self.registration
  // While a newer build is being installed, delete nothing: its cache would be deleted with the old ones.
  const isNewerBuildPending = Boolean(installing ?? waiting)
  if (isNewerBuildPending) return
  const windows = await self.clients.matchAll({ type: 'window', includeUncontrolled: true })
  await deleteOldCaches(environment, { openWindowCount: windows.length })
}

/** Number of files to cache before the page decides whether to continue. */
const filesPerBatch = 12

/**
 * Caches one batch of files, and replies on `port`. In the reply, `whole` says whether the whole batch is
 * cached. `next` is the index at which the next batch starts, or null if no file is left.
 */
async function cacheNextBatch(startIndex: number, port: MessagePort | undefined): Promise<void> {
  const relativeUrls = listPrecacheUrls(environment)
  const endIndex = startIndex + filesPerBatch
  const isComplete = await fillCache(environment, relativeUrls.slice(startIndex, endIndex))
  const nextIndex = await findNextUncachedIndex(environment, relativeUrls, endIndex)
  const isLastBatch = nextIndex === null
  if (isLastBatch) await cleanUpCaches()
  port?.postMessage({ whole: isComplete, next: nextIndex } satisfies FillCacheReply)
}

self.addEventListener('install', (event) => event.waitUntil(install()))
self.addEventListener('activate', (event) =>
  event.waitUntil(cleanUpCaches().then(() => self.clients.claim())),
)
self.addEventListener('fetch', (event) => {
  const response = respondFromCache(environment, event.request)
  if (response) event.respondWith(response)
})
self.addEventListener('message', (event) => {
  const message = event.data as ServiceWorkerMessage
  if (message === 'take-over') {
    event.waitUntil(self.skipWaiting())
    return
  }
  // The only other message asks for the next batch. For example, `{ fill: 24 }` starts at the file with index
  // 24.
  const startIndex = message.fill
  const [replyPort] = event.ports
  event.waitUntil(cacheNextBatch(startIndex, replyPort))
})
