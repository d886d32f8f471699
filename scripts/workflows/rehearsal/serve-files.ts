import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

/** By path, the content of a file or the status of an error. */
export type Files = Record<string, string | Uint8Array | number>

/** Serves on loopback until the process ends, and returns the address. */
export async function serveFiles(files: Files): Promise<string> {
  const server = createServer(({ url = '' }, response) => {
    const file = files[url] ?? 404
    if (typeof file === 'number') response.writeHead(file).end()
    else response.end(file)
  })
  await once(server.listen(0, '127.0.0.1').unref(), 'listening')
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}
