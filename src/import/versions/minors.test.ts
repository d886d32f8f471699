import { readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { chartMinorsNewestFirst } from '../../core/chart/catalog/catalog.ts'
import { loadCatalog } from '../../core/chart/catalog/load-catalog.ts'
import { loadKnownSettingsTree } from '../../core/chart/catalog/lifetimes.ts'
import { validateValues } from '../../core/chart/catalog/validate.ts'
import type { RecordedHelmCase } from '../../core/chart/corpus/compare-case.ts'
import { computeEffectiveValues } from '../../core/text/values/coalesce.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { readValues } from '../../core/text/values/yaml.ts'
import { parseChartMinor, listCompatibleMinors } from './minors.ts'
import { endsOf } from '../../testing/test-depth.setup.ts'

const folder = join(import.meta.dirname, '../../core/chart/corpus/cases')

const casesOf = (minor: string): RecordedHelmCase[] =>
  readdirSync(folder)
    .filter((file) => file.startsWith(`${minor}.`))
    .flatMap((file) =>
      gunzipSync(readFileSync(join(folder, file)))
        .toString('utf8')
        .split('\n'),
    )
    .filter(Boolean)
    .map((line) => JSON.parse(line) as RecordedHelmCase)

// In 0.20, `external` allows any key, which later charts restricted; the lifetimes have the later form.
const looser = (text: string): boolean => text.includes('external:')

test.each(endsOf(chartMinorsNewestFirst))(
  'chart %s fits exactly if it accepts all keys of recorded values',
  async (minor) => {
    const [catalog, tree] = await Promise.all([loadCatalog(minor), loadKnownSettingsTree()])
    if (!catalog) throw new Error(`no chart ${minor}`)
    for (const { id, values: text } of casesOf(minor)) {
      const read = readValues(text)
      if (!read.ok || (minor === '0.20' && looser(text))) continue
      const rejections = validateValues(catalog, computeEffectiveValues(catalog.defaults, read.values))
      const isKnown = !rejections.some(({ message }) => /no setting|exists only in/.test(message))
      const isRejected = catalog.rejected.some(
        (key) => getAtPath(read.values, key.split('.').slice(0, -1)) !== undefined,
      )
      expect([id, listCompatibleMinors(read.values, tree).includes(minor)]).toEqual([
        id,
        isKnown && !isRejected,
      ])
    }
  },
)

test.each([
  ['0.30.1', '0.30'],
  ['v0.30.1-rc.2', '0.30'],
  ['0.30', '0.30'],
  ['0.30.x', '0.30'],
  ['0.30.*', '0.30'],
  ['~0.30.2', '0.30'],
  ['^0.30.2', '0.30'],
  ['>=0.30.0', null],
  ['0.30.0 - 0.32.0', null],
  ['*', null],
  ['main', null],
  ['', null],
])('chart version %j', (version, minor) => expect(parseChartMinor(version)).toBe(minor))
