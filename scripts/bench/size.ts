import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { defaultConfig } from '../../src/core/config.ts'

/**
 * Compares the sizes of the built site with the budgets (`npm run size`, after a build). The first load is
 * what index.html refers to with its static imports, plus React DOM and the facts of the default chart. Rules
 * and templates follow directly after the first paint, and Monaco when the page is idle; each has its own
 * line.
 */

interface ManifestEntry {
  readonly file: string
  readonly isEntry?: boolean
  readonly imports?: readonly string[]
  readonly css?: readonly string[]
  /** Includes worker scripts. */
  readonly assets?: readonly string[]
}

const dist = join(import.meta.dirname, '../../dist')
const manifest = JSON.parse(readFileSync(join(dist, '.vite/manifest.json'), 'utf8')) as Record<
  string,
  ManifestEntry
>
const gzip = (file: string): number => gzipSync(readFileSync(join(dist, file)), { level: 9 }).length

function closure(keys: readonly string[], seen: Set<string>): Set<string> {
  for (const key of keys) {
    const entry = manifest[key]
    if (!entry || seen.has(entry.file)) continue
    seen.add(entry.file)
    for (const css of entry.css ?? []) seen.add(css)
    closure(entry.imports ?? [], seen)
  }
  return seen
}

/**
 * A worker's script and the files that it refers to. The manifest lists workers only as assets of the chunks
 * that start them.
 */
function worker(name: string): string[] {
  const files = Object.values(manifest).flatMap(({ assets = [] }) => assets)
  const script = files.find((file) => file.startsWith(`assets/${name}`) && file.endsWith('.js'))
  if (!script) return []
  const named = readFileSync(join(dist, script), 'utf8').matchAll(/["'`]\.\/([\w.-]+\.js)["'`]/g)
  const others = [...named].map(([, file]) => `assets/${file}`).filter((file) => existsSync(join(dist, file)))
  return [...new Set([script, ...others])].filter((file) => !isTranslation(file))
}

/** Pages and workers load only the translations of the reader's language; English needs none. */
const isTranslation = (file: string): boolean => /^assets\/(de|rest|diagnose)-[\w-]+\.js$/.test(file)

/** The files of a chunk that the build names, and of everything that it imports. */
const chunk = (name: string): ReadonlySet<string> =>
  closure(
    Object.keys(manifest).filter((key) => manifest[key]?.file.startsWith(`assets/${name}-`)),
    new Set(),
  )

const entries = Object.keys(manifest).filter((key) => manifest[key]?.isEntry)
const facts = Object.keys(manifest).filter((key) => key.endsWith(`catalog/facts/${defaultConfig.chart}.json`))
const first = new Set([...closure([...entries, ...facts], new Set()), ...chunk('react-dom')])
// The form, the output and the rules share these, so they count once.
const steps = [...chunk('steps')].filter((file) => !first.has(file))
const known = new Set([...first, ...steps])
const output = [...chunk('output')].filter((file) => !known.has(file) && file.endsWith('.js'))
const second = [...chunk('engine')].filter((file) => !known.has(file))
// Chunks shared with rules and templates count as theirs, whichever is loaded first.
const form = [...chunk('form')].filter(
  (file) => !known.has(file) && !second.includes(file) && file.endsWith('.js'),
)
const editor = [...closure(['src/editor/CodePane.tsx'], new Set())]
const monaco = editor.filter((file) => !known.has(file) && !second.includes(file) && file.endsWith('.js'))
const total = (files: readonly string[]): number => files.reduce((sum, file) => sum + gzip(file), 0)

/** Translations for the page; the worker has its own files with them. */
const german = (file: string): string[] => [manifest[`src/i18n/de/${file}`]?.file ?? '']

const fonts = readdirSync(join(dist, 'assets'))
  .filter((file) => file.endsWith('.woff2'))
  .map((file) => `assets/${file}`)

/**
 * The first load has a hard limit. What loads later has about 15 % of room, so that a budget catches an
 * accidental import, not a sentence.
 */
const rows = [
  {
    what: 'first load: JavaScript with the facts of the chart',
    bytes: total([...first].filter((file) => file.endsWith('.js'))),
    budget: 125,
  },
  { what: 'first load: CSS', bytes: total([...first].filter((file) => file.endsWith('.css'))), budget: 20 },
  { what: 'fonts, after first paint', bytes: total(fonts), budget: 100 },
  { what: 'contents of the steps and values files, after first paint', bytes: total(steps), budget: 198 },
  { what: 'fields of the form, after first paint', bytes: total(form), budget: 82 },
  { what: 'output panes that need no rules and templates', bytes: total(output), budget: 23 },
  // Includes every check of the API server and of the control plane at startup, and all gates and flags, so
  // that the form reports them while the user types.
  { what: 'rules, templates and text edits, after first paint', bytes: total(second), budget: 429 },
  {
    what: 'Monaco and its worker, after first paint',
    bytes: total([...monaco, ...worker('editor.worker')]),
    budget: 1122,
  },
  {
    what: 'language services of the values editor: worker, settings, Kubernetes',
    bytes: total(worker('language.worker')),
    budget: 150,
  },
  { what: 'German for the first paint', bytes: total(german('index.ts')), budget: 66 },
  { what: 'German, after first paint', bytes: total(german('rest.json')), budget: 280 },
  { what: 'German for a diagnosis', bytes: total(german('diagnose.json')), budget: 98 },
  { what: 'service worker with its list of files', bytes: total(['sw.js']), budget: 8 },
]
for (const { what, bytes, budget } of rows) {
  const budgetVerdict = bytes > budget * 1024 ? 'OVER' : 'ok'
  const verdict = bytes === 0 ? 'NOT FOUND' : budgetVerdict
  console.log(`${(bytes / 1024).toFixed(1).padStart(8)} KiB gzip of ${budget}  ${verdict.padEnd(9)} ${what}`)
  if (verdict !== 'ok') process.exitCode = 1
}
