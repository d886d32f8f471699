// The logic of the service worker that makes the page work offline. Each build of the site has its own cache.
// A relative URL starts at the folder that the worker serves (its scope).

/** Files to cache for one build, relative to the scope; `./` is the page itself. Filled in by the build. */
export interface Precache {
  /** Changes whenever any file of the site does. */
  readonly version: string
  /** The first step of the wizard needs these. Without all of them, the worker is not installed. */
  readonly firstScreenFiles: readonly string[]
  /** All other files: later steps, the editor, and facts of older charts. */
  readonly otherFiles: readonly string[]
  /** The scripts, styles and fonts that the page names. Their content hashes identify its build. */
  readonly pageAssets: readonly string[]
}

/** The worker's environment, which tests replace. */
export interface WorkerEnvironment {
  /** URL of the directory that the worker serves, with a trailing slash. */
  readonly scope: string
  readonly precache: Precache
  readonly caches: Pick<CacheStorage, 'open' | 'keys' | 'delete' | 'match'>
  readonly fetch: (request: Request | string, options?: RequestInit) => Promise<Response>
}

/** The relative URL of the page itself. */
const pageUrl = './'

/** Returns the common prefix of this site's cache names. Caches are shared by all sites on the same host. */
const getCachePrefix = ({ scope }: WorkerEnvironment): string => `vcluster-wizard:${scope}:`

/** Returns the name of this build's cache. */
const getCacheName = (environment: WorkerEnvironment): string =>
  getCachePrefix(environment) + environment.precache.version

/** Checks whether the file name contains a content hash, so that any cached copy is valid. */
const isContentHashedUrl = (relativeUrl: string): boolean => relativeUrl.startsWith('assets/')

/** Returns the URL of a request relative to the scope, or null if it is outside. */
function toRelativeUrl(scope: string, url: string): string | null {
  const { origin, pathname } = new URL(url)
  const urlWithoutQuery = origin + pathname
  if (!urlWithoutQuery.startsWith(scope)) return null
  const relativeUrl = urlWithoutQuery.slice(scope.length)
  return relativeUrl === '' || relativeUrl === 'index.html' ? pageUrl : relativeUrl
}

async function findCachedResponse(
  environment: WorkerEnvironment,
  relativeUrl: string,
): Promise<Response | undefined> {
  const url = new URL(relativeUrl, environment.scope).href
  // A page must not be combined with parts of another build. Files with a content hash are safe.
  const cacheFilter = isContentHashedUrl(relativeUrl) ? {} : { cacheName: getCacheName(environment) }
  return environment.caches.match(url, { ...cacheFilter, ignoreVary: true })
}

const createOfflineResponse = (): Response => new Response('Not available offline.', { status: 504 })

async function fetchOrFallBack(environment: WorkerEnvironment, request: Request): Promise<Response> {
  try {
    return await environment.fetch(request)
  } catch {
    // Offline, every navigation is redirected to the page's own URL, because the page loads its parts
    // relative to that. Other requests fail.
    const canOpenCachedPage =
      request.mode === 'navigate' && (await findCachedResponse(environment, pageUrl)) !== undefined
    return canOpenCachedPage ? Response.redirect(environment.scope) : createOfflineResponse()
  }
}

/** The file with the rules of a team, which changes without a new build. */
const teamRulesUrl = 'standard.yaml'

/**
 * Fetches the team's rules. Offline, it returns the last version that this browser has received, or an empty
 * file.
 */
async function fetchTeamRules(environment: WorkerEnvironment, request: Request): Promise<Response> {
  const cache = await environment.caches.open(getCacheName(environment))
  try {
    const response = await environment.fetch(request)
    if (response.ok) await cache.put(request.url, response.clone())
    return response
  } catch {
    return (await cache.match(request.url, { ignoreVary: true })) ?? new Response('')
  }
}

export const listPrecacheUrls = ({ precache }: WorkerEnvironment): readonly string[] => [
  ...precache.firstScreenFiles,
  ...precache.otherFiles,
]

/**
 * A cached page needs all parts of its build, which the server may have replaced since. So until the cache is
 * complete, it only stands in for a network that fails.
 */
async function respondWithBuildFile(
  environment: WorkerEnvironment,
  request: Request,
  relativeUrl: string,
): Promise<Response> {
  const cached = await findCachedResponse(environment, relativeUrl)
  if (!cached) return fetchOrFallBack(environment, request)
  if (isContentHashedUrl(relativeUrl)) return cached
  const uncachedUrls = await findUncachedUrls(environment, listPrecacheUrls(environment))
  if (uncachedUrls.length === 0) return cached
  // The browser's own cache may have an outdated page too.
  const response = await environment.fetch(request, { cache: 'no-cache' }).catch(() => null)
  // A redirect, such as to a login, has the status 0.
  return response && response.status < 400 ? response : cached
}

/** Answers a request from the cache or the network. Null for requests that the worker does not handle. */
export function respondFromCache(environment: WorkerEnvironment, request: Request): Promise<Response> | null {
  const relativeUrl = request.method === 'GET' ? toRelativeUrl(environment.scope, request.url) : null
  if (relativeUrl === null) return null
  if (relativeUrl === teamRulesUrl) return fetchTeamRules(environment, request)
  // This list changes daily. Offline, an empty answer makes the page use its own copy.
  if (relativeUrl === 'charts/index.json') return environment.fetch(request).catch(() => new Response(''))
  const mayBeCached = isContentHashedUrl(relativeUrl) || listPrecacheUrls(environment).includes(relativeUrl)
  if (!mayBeCached) return request.mode === 'navigate' ? fetchOrFallBack(environment, request) : null
  return respondWithBuildFile(environment, request, relativeUrl)
}

/**
 * Deletes the caches of other builds. With several open windows they are kept, because a window with the
 * previous build may need files that the server no longer has.
 */
export async function deleteOldCaches(
  environment: WorkerEnvironment,
  { openWindowCount }: { readonly openWindowCount: number },
): Promise<void> {
  if (openWindowCount > 1) return
  const oldNames = (await environment.caches.keys()).filter(
    (name) => name.startsWith(getCachePrefix(environment)) && name !== getCacheName(environment),
  )
  await Promise.all(oldNames.map((name) => environment.caches.delete(name)))
}

/** Browsers reject redirected responses for navigations, so the redirect flag is removed. */
const stripRedirectFlag = (response: Response): Response =>
  response.redirected ? new Response(response.body, { headers: response.headers }) : response

/**
 * After a deployment, a CDN may still deliver the previous page, whose scripts are gone. Some servers also
 * answer a missing script with a page. The page is not compared as a whole, because proxies add to it.
 */
async function isOfOwnBuild(
  { precache }: WorkerEnvironment,
  relativeUrl: string,
  response: Response,
): Promise<boolean> {
  if (isContentHashedUrl(relativeUrl)) return !response.headers.get('content-type')?.startsWith('text/html')
  if (relativeUrl !== pageUrl) return true
  const html = await response.clone().text()
  return precache.pageAssets.every((asset) => html.includes(asset))
}

/** Caches one file, copied from an older build's cache if it is unchanged. False if it is unavailable. */
async function cacheFile(
  environment: WorkerEnvironment,
  cache: Cache,
  relativeUrl: string,
): Promise<boolean> {
  const url = new URL(relativeUrl, environment.scope).href
  const hasContentHash = isContentHashedUrl(relativeUrl)
  try {
    const cachedCopy = hasContentHash ? await environment.caches.match(url, { ignoreVary: true }) : undefined
    const response =
      cachedCopy ??
      (await environment.fetch(url, { cache: hasContentHash ? 'default' : 'no-cache', priority: 'low' }))
    if (!response.ok || !(await isOfOwnBuild(environment, relativeUrl, response))) return false
    await cache.put(url, stripRedirectFlag(response))
    return true
  } catch {
    // Offline or out of storage: try again on the next visit.
    return false
  }
}

async function findUncachedUrls(
  environment: WorkerEnvironment,
  relativeUrls: readonly string[],
): Promise<readonly string[]> {
  const cache = await environment.caches.open(getCacheName(environment))
  const cachedUrls = new Set((await cache.keys()).map(({ url }) => url))
  return relativeUrls.filter((relativeUrl) => !cachedUrls.has(new URL(relativeUrl, environment.scope).href))
}

/**
 * Returns the index of the first uncached file from `startIndex` on, or null if there is none. The worker
 * fills the cache in batches, and the next batch starts at this index.
 */
export async function findNextUncachedIndex(
  environment: WorkerEnvironment,
  relativeUrls: readonly string[],
  startIndex: number,
): Promise<number | null> {
  const [firstUncachedUrl] = await findUncachedUrls(environment, relativeUrls.slice(startIndex))
  return firstUncachedUrl === undefined ? null : relativeUrls.indexOf(firstUncachedUrl, startIndex)
}

/** Downloads are limited so that the page's own requests come first. */
const maxParallelDownloads = 4

/** Caches the missing files of this build. Returns true once all of them are cached. */
export async function fillCache(
  environment: WorkerEnvironment,
  relativeUrls: readonly string[],
): Promise<boolean> {
  const cache = await environment.caches.open(getCacheName(environment))
  // The parallel downloads share one iterator, so each URL is taken once.
  const queue = (await findUncachedUrls(environment, relativeUrls)).values()
  const drainQueue = async (): Promise<boolean> => {
    let isComplete = true
    for (const relativeUrl of queue) {
      const isCached = await cacheFile(environment, cache, relativeUrl)
      if (!isCached) isComplete = false
    }
    return isComplete
  }
  const results = await Promise.all(Array.from({ length: maxParallelDownloads }, drainQueue))
  return results.every(Boolean)
}
