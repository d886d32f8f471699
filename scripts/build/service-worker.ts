import { createHash } from 'node:crypto'
import { join } from 'node:path'
import { build, type Plugin, type ResolvedConfig, type Rolldown } from 'vite'
import type { Precache } from '../../src/sw/cache.ts'
import { firstImports } from './first-imports.ts'
import { filesIn } from './site.ts'

const entry = join(import.meta.dirname, '../../src/sw/service-worker.ts')

/** Compiles the worker to a single classic script, which every browser with service workers supports. */
async function compile(precache: Precache): Promise<string> {
  const result = await build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    define: { builtPrecache: JSON.stringify(precache) },
    build: {
      write: false,
      target: 'es2022',
      rolldownOptions: { input: entry, output: { format: 'iife', entryFileNames: 'sw.js' } },
    },
  })
  if (!('output' in result)) throw new Error('The service worker has more than one build output')
  return result.output[0].code
}

/** Adds `sw.js` with a list of all files of the build, so that the site works offline. */
export function serviceWorker(): Plugin {
  let config: ResolvedConfig
  return {
    name: 'service-worker',
    apply: 'build',
    enforce: 'post',
    configResolved(resolved) {
      config = resolved
    },
    generateBundle: {
      order: 'post',
      async handler(_options, bundle) {
        const precache = precacheOf(bundle, filesIn(config.publicDir))
        this.emitFile({ type: 'asset', fileName: 'sw.js', source: await compile(precache) })
      },
    },
  }
}

type Bundle = Rolldown.OutputBundle

/** The files needed for the first paint: the entry, what it imports at once, and their static imports. */
function firstLoad(bundle: Bundle): Set<string> {
  const seen = new Set<string>()
  const visit = (file: string): void => {
    const part = bundle[file]
    if (part?.type !== 'chunk' || seen.has(file)) return
    seen.add(file)
    for (const css of part.viteMetadata?.importedCss ?? []) seen.add(css)
    part.imports.forEach(visit)
  }
  for (const part of Object.values(bundle)) if (part.type === 'chunk' && part.isEntry) visit(part.fileName)
  firstImports(bundle).forEach(visit)
  return seen
}

/**
 * The files of a build that the service worker stores.
 * @param extra additional files by name: those of the public folder.
 */
function precacheOf(bundle: Bundle, extra: ReadonlyMap<string, Uint8Array>): Precache {
  // Stored charts and the rules of a team can change without a new build.
  const contents = new Map<string, string | Uint8Array>(
    [...extra].filter(([file]) => !file.startsWith('charts/') && file !== 'standard.yaml'),
  )
  for (const part of Object.values(bundle)) {
    if (part.fileName.startsWith('.vite/')) continue
    contents.set(part.fileName, part.type === 'chunk' ? part.code : part.source)
  }
  const hash = createHash('sha256')
  const files = [...contents.keys()].toSorted()
  for (const file of files) hash.update(`${file}\0`).update(contents.get(file) ?? '')
  const first = firstLoad(bundle)
  const isShell = (file: string): boolean => first.has(file) || extra.has(file)
  const page = String(contents.get('index.html'))
  const pageAssets = files.filter((file) => file.startsWith('assets/') && page.includes(file))
  if (pageAssets.length === 0) throw new Error('The page names no asset, so its build cannot be recognised')
  return {
    version: hash.digest('hex').slice(0, 16),
    firstScreenFiles: ['./', ...files.filter((file) => file !== 'index.html' && isShell(file))],
    otherFiles: files.filter((file) => file !== 'index.html' && !isShell(file)),
    pageAssets,
  }
}
