// Serves its own folder, only to this computer: `node serve.mjs [PORT]`. Needs no packages.
import { createReadStream, statSync } from 'node:fs'
import { createServer } from 'node:http'
import { extname, join, normalize } from 'node:path'
import { fileURLToPath } from 'node:url'

const types = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.ttf': 'font/ttf',
  '.txt': 'text/plain; charset=utf-8',
  '.webmanifest': 'application/manifest+json',
  '.woff2': 'font/woff2',
}

const folder = fileURLToPath(new URL('.', import.meta.url))

/** The file at an address, or null; never one outside the folder. */
function fileOf(url) {
  try {
    const path = normalize(decodeURIComponent(new URL(url, 'http://localhost').pathname))
    const file = join(folder, path)
    if (path.split(/[\\/]/).includes('..')) return null
    const whole = path.endsWith('/') ? join(file, 'index.html') : file
    return statSync(whole).isFile() ? whole : null
  } catch {
    // The file does not exist, or the address is invalid.
    return null
  }
}

const server = createServer((request, response) => {
  const file = fileOf(request.url ?? '/')
  if (!file) {
    response.writeHead(404, { 'content-type': 'text/plain' }).end('Not found\n')
    return
  }
  response.writeHead(200, {
    'content-type': types[extname(file)] ?? 'application/octet-stream',
    'cache-control': 'no-cache',
    'x-content-type-options': 'nosniff',
  })
  if (request.method === 'HEAD') response.end()
  else createReadStream(file).pipe(response)
})

const port = Number(process.argv[2] ?? 8080)
if (!Number.isInteger(port) || port < 0 || port > 65_535) {
  console.error('Usage: node serve.mjs [PORT]')
  process.exit(1)
}
server.on('error', ({ code, message }) => {
  const isUsed = code === 'EADDRINUSE'
  console.error(isUsed ? `Port ${port} is in use. Choose another one: node serve.mjs ${port + 1}` : message)
  process.exitCode = 1
})
server.listen(port, '127.0.0.1', () => {
  console.log(`vCluster Wizard: http://localhost:${server.address().port}/ (Ctrl+C stops it)`)
})
