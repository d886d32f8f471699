import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { chartMinorsNewestFirst } from '../../core/chart/catalog/catalog.ts'
import { loadCatalog } from '../../core/chart/catalog/load-catalog.ts'
import { formatWildcardPath } from '../../core/chart/catalog/schema.ts'
import { groupItems } from '../../core/index.ts'
import { listStepFields, valueEditingSteps } from '../steps/field-index.ts'
import { findHelpText, findHelpEntry, helpTables } from './index.ts'
import { nameSetting } from './setting-name.ts'
import { findTranslatedSettingTitle } from './setting-title.ts'
import { endsOf } from '../../testing/test-depth.setup.ts'
import { listChartSettings } from '../../core/chart/catalog/list-settings.ts'

/** Settings and sections of a chart version, as catalogs write them. */
async function placesOf(minor: string): Promise<string[]> {
  const catalog = await loadCatalog(minor)
  if (!catalog) throw new Error(`No facts of ${minor}`)
  const places = listChartSettings(catalog).flatMap(({ path }) =>
    path.map((_, index) => formatWildcardPath(path.slice(0, index + 1))),
  )
  return [...new Set(places)]
}

const placesByMinor = new Map(
  await Promise.all(chartMinorsNewestFirst.map(async (minor) => [minor, await placesOf(minor)] as const)),
)
const fields = valueEditingSteps.flatMap((step) => listStepFields(step))
/** Fields can be in free-form maps of the schema. */
const known = new Set([
  ...[...placesByMinor.values()].flat(),
  ...fields.flatMap(({ path }) =>
    path.split('.').map((_, index, keys) => keys.slice(0, index + 1).join('.')),
  ),
])
const help = helpTables.flatMap((table) => Object.entries(table).map(([path, entry]) => ({ path, ...entry })))

const entries = new Map(helpTables.flatMap((table) => Object.entries(table)))

const isTitle = (text: string): boolean => /^[A-Za-z].*[^.\s]$/.test(text) && text.length <= 40
const isLine = (text: string): boolean => /^[A-Za-z].*[^.\s]\.$/.test(text) && text.length <= 260
/** Words with capitals inside are product names or values. */
const american =
  /(?<!\w)[A-Z]?(?:behavior|color|favor|center|labeled|canceled|[a-z]{2,}(?:iz|yz)(?:e[ds]|ing|ation))(?!\w)/
const segments = (path: string): string[] => path.replaceAll('[]', '.[]').split('.')

describe('tables', () => {
  test('have only paths of some chart version', () => {
    expect(help.map(({ path }) => path).filter((path) => !known.has(path))).toEqual([])
  })

  test('have each path once', () => {
    const paths = help.map(({ path }) => path)
    expect(paths.filter((path, index) => paths.indexOf(path) !== index)).toEqual([])
  })

  // Changes joins the rows that have the same name.
  test.each(endsOf(chartMinorsNewestFirst))('give each setting of %s a name of its own', (minor) => {
    const paths = [...new Set([...(placesByMinor.get(minor) ?? []), ...fields.map(({ path }) => path)])]
    const sections = new Set(paths.map((path) => path.slice(0, path.lastIndexOf('.'))))
    const settings = paths.filter((path) => !sections.has(path) && !/[[*]/.test(path))
    const groups = [...groupItems(settings, (path) => nameSetting(path.split('.'))).values()]
    expect(groups.filter(({ length }) => length > 1)).toEqual([])
  })

  test('have short titles', () => {
    expect(help.filter(({ title }) => title !== undefined && !isTitle(title))).toEqual([])
  })

  test('have help of one line', () => {
    expect(help.filter((entry) => !isLine(entry.help))).toEqual([])
  })

  test('do not repeat the path or the title', () => {
    const repeats = help.filter(
      (entry) => entry.help.includes(entry.path) && entry.path.includes('.') && !entry.path.endsWith('*'),
    )
    expect(repeats).toEqual([])
    expect(
      help.filter((entry) => entry.help === `${findTranslatedSettingTitle(segments(entry.path))}.`),
    ).toEqual([])
  })

  test('use British spelling', () => {
    const found = help.filter((entry) => american.test(entry.help))
    expect(found).toEqual([])
  })
})

describe('coverage', () => {
  const areas = ['controlPlane', 'policies', 'networking', 'sync', 'rbac', 'exportKubeConfig']

  test.each(areas)('everything in %s of 0.36 has help', (area) => {
    const places = placesByMinor.get('0.36')?.filter((place) => place.split(/[.[]/, 1)[0] === area)
    expect(places).not.toEqual([])
    expect(places?.filter((place) => !entries.has(place))).toEqual([])
  })

  test.each(endsOf(chartMinorsNewestFirst))('everything in chart %s has help', (minor) => {
    expect(placesByMinor.get(minor)?.filter((place) => !entries.has(place))).toEqual([])
  })
})

describe('findTranslatedSettingTitle', () => {
  test('knows everything that has help', () => {
    expect(help.filter(({ path }) => !findTranslatedSettingTitle(segments(path)))).toEqual([])
  })

  test('gives a setting the title of its field', () => {
    const others = fields.filter(
      ({ path, title, lens }) => !lens && findTranslatedSettingTitle(segments(path)) !== title,
    )
    // These have two fields, because their meaning depends on the chart version.
    expect(others.map(({ path }) => findTranslatedSettingTitle(segments(path)))).toEqual([
      'Kubernetes version (older key)',
      'Virtual scheduler',
    ])
    expect(
      findTranslatedSettingTitle(segments('controlPlane.backingStore.database.external.dataSource')),
    ).toBe('Connection string')
  })
})

describe('findHelpText', () => {
  test.each(['', 'no.such.setting', '__proto__', 'constructor', 'sync.toHost.toString'])(
    'finds nothing for %j',
    (path) => {
      expect(findHelpText(segments(path))).toBeUndefined()
    },
  )

  /** Free keys. No chart has a key with a slash. */
  const key = fc.string({ maxLength: 20 }).map((text) => `${text}/x`)

  test('finds list items by index and free keys by any name', async () => {
    const paths = fc.constantFrom(...help.map(({ path }) => path))
    await fc.assert(
      fc.property(paths, fc.nat({ max: 999 }), key, (path, index, name) => {
        const concrete = segments(path).map((segment) => {
          if (segment === '[]') return String(index)
          return segment === '*' ? name : segment
        })
        expect(findHelpEntry(concrete)).toEqual(entries.get(path))
      }),
    )
  })

  test('finds generic paths and those of the wizard', () => {
    for (const path of [...known, ...fields.map((field) => field.path)])
      expect(findHelpEntry(segments(path))).toEqual(entries.get(path))
  })

  test.each([
    [[]],
    [['']],
    [['__proto__']],
    [['sync', 'constructor']],
    [['networking', '0']],
    [['sync', '[]']],
  ])('finds nothing for %j', (path) => {
    expect(findHelpText(path)).toBeUndefined()
  })

  test('accepts any path', async () => {
    await fc.assert(
      fc.property(fc.array(fc.string()), (path) => {
        expect(() => findHelpText(path)).not.toThrow()
      }),
    )
  })
})
