import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { OptionRow } from '../../src/core/chart/facts/kubernetes-options.ts'
import { parseMinorNumber } from '../../src/core/text/formats/minor.ts'
import { readFlags } from './kubernetes-options/read-flags.ts'
import { readGates } from './kubernetes-options/read-gates.ts'
import { addRelease, type Seen } from './kubernetes-options/table.ts'

/**
 * Adds Kubernetes releases to the tables of feature gates and flags, oldest first (docs/recipes.md).
 * Usage:
 *
 *   npx tsx scripts/generate/kubernetes-options.ts feature-gates 1.37.0=CHECKOUT ...
 *   npx tsx scripts/generate/kubernetes-options.ts flags 1.35.0=FOLDER_WITH_PROGRAMS ...
 */

interface Table {
  readonly source: string
  readonly oldest: number
  readonly latest: number
  readonly rows: Readonly<Record<string, readonly OptionRow[]>>
}

interface Kind {
  readonly source: string
  readonly parts: readonly string[]
  read(release: { folder: string; minor: number; part: string; earlier: string[] }): ReadonlyMap<string, Seen>
}

const kinds: Readonly<Record<string, Kind>> = {
  'feature-gates': {
    source: 'the feature definitions of kubernetes/kubernetes',
    parts: ['all'],
    read: ({ folder, minor }) => readGates(folder, minor),
  },
  flags: {
    source: 'the flags accepted by the programs of Kubernetes',
    parts: ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'],
    read: ({ folder, part, earlier }) => readFlags(join(folder, part), earlier),
  },
}

const usage = 'usage: kubernetes-options feature-gates|flags VERSION=FOLDER ...'
const [name = '', ...releases] = process.argv.slice(2)
const kind = kinds[name]
if (!kind) throw new Error(usage)

const file = join(import.meta.dirname, `../../src/core/chart/facts/kubernetes/${name}.json`)
let table = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Table) : null
for (const release of releases) table = withRelease(table, kind, release)
if (!table || releases.length === 0) throw new Error(usage)

const { source, oldest, latest } = table
const head = JSON.stringify({ source, checked: new Date().toISOString().slice(0, 10), oldest, latest })
// One row per line keeps the diff readable.
const lists = Object.entries(table.rows).map(
  ([part, rows]) => `"${part}":[\n${rows.map((row) => JSON.stringify(row)).join(',\n')}\n]`,
)
writeFileSync(file, `${head.slice(0, -1)},"rows":{\n${lists.join(',\n')}\n}}\n`)
console.log(`${name}.json: Kubernetes 1.${oldest} to 1.${latest}`)

function withRelease(before: Table | null, from: Kind, release: string): Table {
  const [, version, folder = ''] = /^(.+?)=(.+)$/.exec(release) ?? []
  const minor = parseMinorNumber(version)
  if (minor === null) throw new Error(usage)
  // After a gap, nobody could tell which release removed a name.
  if (before && minor !== before.latest + 1) throw new Error(`Add Kubernetes 1.${before.latest + 1} next.`)
  const range = { oldest: before?.oldest ?? minor, minor }
  const parts = from.parts.map((part) => {
    const rows = before?.rows[part] ?? []
    const earlier = rows.flatMap(({ names }) => names.split(' '))
    return [part, addRelease(rows, from.read({ folder, minor, part, earlier }), range)] as const
  })
  return {
    source: before ? `${before.source}, ${version}` : `${from.source} ${version}`,
    oldest: range.oldest,
    latest: minor,
    rows: Object.fromEntries(parts),
  }
}
