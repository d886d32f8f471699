import type { WorkerEnvironment } from './cache.ts'

/** In-memory caches with the part of the interface that the worker uses. */
class MemoryCache {
  readonly entries = new Map<string, Response>()
  async keys(): Promise<{ readonly url: string }[]> {
    return [...this.entries.keys()].map((url) => ({ url }))
  }
  async put(url: string, response: Response): Promise<void> {
    this.entries.set(url, response)
  }
  async match(url: string): Promise<Response | undefined> {
    return this.entries.get(url)?.clone()
  }
}

class MemoryCaches {
  readonly all = new Map<string, MemoryCache>()
  async open(name: string): Promise<MemoryCache> {
    const cache = this.all.get(name) ?? new MemoryCache()
    this.all.set(name, cache)
    return cache
  }
  async keys(): Promise<string[]> {
    return [...this.all.keys()]
  }
  async delete(name: string): Promise<boolean> {
    return this.all.delete(name)
  }
  async match(url: string, options: { readonly cacheName?: string } = {}): Promise<Response | undefined> {
    for (const [name, cache] of this.all)
      if (!options.cacheName || options.cacheName === name) {
        const found = await cache.match(url)
        if (found) return found
      }
    return undefined
  }
}

export const scope = 'https://host.test/wizard/'

/**
 * A site with one page and two files. `server` contains the network responses by address relative to the
 * scope.
 */
export function makeSite(
  version: string,
  server: Map<string, string>,
  caches = new MemoryCaches(),
  pageAssets: readonly string[] = [],
) {
  const fetched: string[] = []
  const site = {
    scope,
    precache: {
      version,
      firstScreenFiles: ['./', 'assets/a-1.js'],
      otherFiles: ['assets/b-1.js', 'icon.png'],
      pageAssets,
    },
    caches,
    fetch: async (request: Request | string) => {
      const url = typeof request === 'string' ? request : request.url
      const address = url.slice(scope.length) || './'
      fetched.push(address)
      if (server.size === 0) throw new TypeError('no network')
      const body = server.get(address)
      if (body === undefined) return new Response('', { status: 404 })
      return new Response(body, {
        headers: { 'content-type': body.startsWith('<') ? 'text/html' : 'text/plain' },
      })
    },
  }
  return { site: site as unknown as WorkerEnvironment, caches, fetched }
}
