import { readFileSync, statSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname, join, posix } from 'node:path'

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ttf': 'font/ttf',
  '.webmanifest': 'application/manifest+json',
  '.woff2': 'font/woff2',
}

/** The files that the owner of a site may replace, as they are without team rules and charts. */
export const blankOwnerFiles: ReadonlyMap<string, string> = new Map([
  ['/standard.yaml', '# No team rules\n'],
  ['/charts/index.json', '[]\n'],
])

export interface Served {
  /** URL of the site with a trailing slash. */
  readonly url: string
  /** Stops the server, so that further requests fail. */
  readonly stop: () => Promise<void>
}

export interface ServeOptions {
  /** Default: any free port. */
  readonly port?: number
  /** By default, the folder's team rules and charts are hidden, so that they cannot affect a test. */
  readonly showsOwnerFiles?: boolean
  /** Modifies files, to simulate a new build. */
  readonly change?: (file: string, body: Buffer) => Buffer | string
}

/** A minimal static server for one directory under one path. */
export async function serveFolder(
  folder: string,
  path: string,
  { port: wanted = 0, showsOwnerFiles = false, change = (_file, body) => body }: ServeOptions = {},
): Promise<Served> {
  function readBody(file: string): Buffer | null {
    if (!showsOwnerFiles) {
      const blank = blankOwnerFiles.get(file)
      if (blank) return Buffer.from(blank)
      if (file.startsWith('/charts/')) return null
    }
    const isFile = statSync(join(folder, file), { throwIfNoEntry: false })?.isFile()
    return isFile ? readFileSync(join(folder, file)) : null
  }
  const server: Server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://localhost')
    const inside = pathname.startsWith(path) ? posix.normalize(`/${pathname.slice(path.length)}`) : null
    const file = inside === '/' ? '/index.html' : inside
    const body = file && readBody(file)
    if (!body) {
      response.writeHead(404).end()
      return
    }
    response.writeHead(200, { 'content-type': types[extname(file)] ?? 'text/plain; charset=utf-8' })
    response.end(change(file.slice(1), body))
  })
  await new Promise<void>((resolve) => server.listen(wanted, 'localhost', resolve))
  const { port } = server.address() as AddressInfo
  return {
    url: `http://localhost:${port}${path}`,
    stop: () =>
      new Promise((resolve) => {
        server.close(() => resolve())
        server.closeAllConnections()
      }),
  }
}
