import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import type { RecordedHelmCase } from '../../src/core/chart/corpus/compare-case.ts'
import type { Json } from '../../src/core/text/json.ts'
import { read } from '../../src/core/text/values/tree.ts'

/**
 * Selects the few cases of a corpus of recorded `helm template` runs that together cover everything in it:
 * every template, every field of every object, every RBAC rule, every kind of rejection. Writes
 * `src/core/chart/corpus/cases/<minor>.jsonl.gz` for the unit tests.
 *
 * Usage: npx tsx scripts/generate/select-corpus.ts CORPUS_FOLDER [MOST_CASES_PER_VERSION]
 *
 * Only hand-written cases are used (`guided`, `coverage`), so that no third-party text gets into the
 * repository.
 */

const [folder, most = '60'] = process.argv.slice(2)
if (!folder) throw new Error('usage: select-corpus CORPUS_FOLDER [MOST_CASES_PER_VERSION]')
const out = join(import.meta.dirname, '../../src/core/chart/corpus/cases')
mkdirSync(out, { recursive: true })

/**
 * The paths of a tree with list items merged, and short strings themselves, because they indicate template
 * branches.
 */
function collect(value: Json | undefined, at: string, features: Set<string>): void {
  if (Array.isArray(value)) for (const item of value) collect(item, `${at}[]`, features)
  else if (typeof value === 'object' && value !== null)
    for (const [key, child] of Object.entries(value)) collect(child, `${at}/${key}`, features)
  else features.add(`${at}=${typeof value}:${at.endsWith('image') ? '' : String(value).slice(0, 24)}`)
}

function featuresOf(record: RecordedHelmCase): Set<string> {
  const features = new Set<string>()
  if (record.expect.errorKind)
    features.add(`error ${record.expect.errorKind} ${record.expect.error?.slice(0, 120)}`)
  for (const { source, object } of record.expect.docs ?? []) collect(object, source, features)
  return features
}

/**
 * Cases in which the chart omits something or uses a fallback. Their output has nothing new, so they are
 * chosen by name.
 */
const omissions = [
  'coverage-disable-sync',
  'guided-container-image-no-registry',
  'guided-container-log-encoding-empty',
  'guided-container-logging-null',
  'guided-policies-network-policy-no-public-egress',
  'guided-service-disabled',
  'guided-store-deployed-etcd-ha-old-kube',
  'guided-store-deployed-etcd-only-services',
]

/**
 * Whole RBAC rules, and fields without their values. A case that adds only one of them loses against cases
 * with many new strings.
 */
function essentialsOf(record: RecordedHelmCase): readonly string[] {
  const rules = (record.expect.docs ?? []).flatMap(({ source, object }) =>
    read.list(object, ['rules']).map((rule) => `${source} ${JSON.stringify(rule)}`),
  )
  const fields = [...featuresOf(record)].map((feature) => feature.replace(/=.*/s, ''))
  return [...rules, ...fields, ...omissions.filter((id) => id === record.id)]
}

function select(records: readonly RecordedHelmCase[], featuresIn = featuresOf): RecordedHelmCase[] {
  const open = new Map(records.map((record) => [record, featuresIn(record)]))
  const chosen: RecordedHelmCase[] = []
  while (chosen.length < Number(most) && open.size > 0) {
    const [best, features] = [...open].reduce((a, b) => (b[1].size > a[1].size ? b : a))
    if (features.size === 0) break
    chosen.push(best)
    open.delete(best)
    for (const others of open.values()) for (const feature of features) others.delete(feature)
  }
  return chosen
}

const files = readdirSync(folder).filter((name) => /^\d+\.\d+\.jsonl\.gz$/.test(name))
/**
 * The essentials of the versions so far. Versions share most of their code, so one case for each is enough.
 */
const covered = new Set<string>()

for (const file of files.toSorted()) {
  const lines = gunzipSync(readFileSync(join(folder, file)))
    .toString('utf8')
    .split('\n')
    .filter(Boolean)
  const records = lines
    .map((line) => JSON.parse(line) as RecordedHelmCase)
    .filter(({ source }) => source === 'guided' || source === 'coverage')
  const rendered = records.filter(({ expect }) => !expect.errorKind)
  const richest = select(rendered)
  for (const essential of richest.flatMap(essentialsOf)) covered.add(essential)
  const rare = select(
    rendered,
    (record) => new Set(essentialsOf(record).filter((essential) => !covered.has(essential))),
  )
  for (const essential of rare.flatMap(essentialsOf)) covered.add(essential)
  // Each rejection covers only one feature and would lose against any object, so rejections are selected
  // separately.
  const chosen = [...richest, ...select(records.filter(({ expect }) => expect.errorKind)), ...rare]
  writeFileSync(
    join(out, file),
    gzipSync(chosen.map((record) => JSON.stringify(record)).join('\n') + '\n', { level: 9 }),
  )
  console.log(`${file}: ${chosen.length} of ${records.length}`)
}
