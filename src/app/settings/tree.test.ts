import { beforeAll, describe, expect, test } from 'vitest'
import {
  listChartSettings,
  loadCatalog,
  chartMinorsNewestFirst,
  type Catalog,
  type JsonObject,
} from '../../core/index.ts'
import { formatFullPath } from '../../wizard/search/path-text.ts'
import { buildCatalogTree, type TreeNode } from '../../wizard/search/catalog-tree.ts'
import { buildSettingRowLabel } from './row-summary.ts'
import { createTreeFilter, type SettingsFilterId } from './tree-filters.ts'
import { findTreeKeyboardAction } from './tree-keyboard.ts'
import { findTreeNode, findEntrySchemaNode, listTreeRows, type TreeRow } from './tree.ts'
import { endsOf } from '../../testing/test-depth.setup.ts'

let catalog: Catalog
beforeAll(async () => {
  const loaded = await loadCatalog('0.36')
  if (!loaded) throw new Error('No facts of 0.36')
  catalog = loaded
})

const rowsOf = (
  open: readonly string[],
  values: JsonObject = {},
  name: SettingsFilterId = 'all',
): readonly TreeRow[] =>
  listTreeRows({
    root: buildCatalogTree(catalog),
    effectiveValues: { ...catalog.defaults, ...values },
    filter: createTreeFilter(name, catalog, values),
    isSectionExpanded: (text, usually) => usually || open.includes(text),
  })
const texts = (rows: readonly TreeRow[]): string[] => rows.map(({ id }) => id)

function* nodesOf(node: TreeNode): Generator<TreeNode> {
  for (const below of node.children.values()) {
    yield below
    yield* nodesOf(below)
  }
}

describe('the tree', () => {
  test.each(endsOf(chartMinorsNewestFirst))('contains every setting of %s', async (minor) => {
    const facts = await loadCatalog(minor)
    if (!facts) throw new Error(`No facts of ${minor}`)
    const fields = new Set(
      [...nodesOf(buildCatalogTree(facts))]
        .filter(({ acceptsValue }) => acceptsValue)
        .map(({ path }) => formatFullPath(path)),
    )
    expect(listChartSettings(facts).filter(({ path }) => !fields.has(formatFullPath(path)))).toEqual([])
  })

  test('starts with the top-level sections collapsed', () => {
    const rows = rowsOf([])
    expect(texts(rows)).toContain('controlPlane')
    expect(new Set(rows.map(({ level }) => level))).toEqual(new Set([1]))
    expect(rows.map(({ positionAmongSiblings }) => positionAmongSiblings)).toEqual(
      rows.map((_, index) => index + 1),
    )
    expect(rows.find(({ id }) => id === 'controlPlane')?.isExpanded).toBe(false)
    expect(rows.find(({ id }) => id === 'serviceCIDR')?.isExpanded).toBeNull()
  })

  test('shows the children of an expanded section', () => {
    const rows = rowsOf(['networking', 'networking.resolveDNS'])
    expect(texts(rows)).toContain('networking.serviceCIDR')
    const wildcardRow = rows.find(({ id }) => id === 'networking.resolveDNS[]')
    expect(wildcardRow?.level).toBe(3)
    expect(wildcardRow?.isExpanded).toBe(false)
  })

  test('shows custom keys and items, including keys with dots', () => {
    const values = {
      plugins: { 'my.plugin': { image: 'x' } },
      networking: { resolveDNS: [{ hostname: 'a' }, {}] },
    }
    const rows = rowsOf(['plugins', 'plugins["my.plugin"]', 'networking', 'networking.resolveDNS'], values)
    expect(texts(rows)).toEqual(
      expect.arrayContaining([
        'plugins["my.plugin"].image',
        'plugins.*',
        'networking.resolveDNS[0]',
        'networking.resolveDNS[1]',
        'networking.resolveDNS[]',
      ]),
    )
  })

  test('handles hostile keys and wrong types', () => {
    const values = JSON.parse(
      '{"plugins": {"__proto__": {"image": "x"}, "*": {}, "": 1}, "sync": "text", "networking": {"resolveDNS": {"0": {}}}}',
    ) as JsonObject
    const rows = rowsOf(['plugins', 'sync', 'networking', 'networking.resolveDNS'], values)
    expect(texts(rows)).toEqual(
      expect.arrayContaining(['plugins.__proto__', 'plugins.*', 'plugins[""]', 'sync.toHost']),
    )
    expect(new Set(texts(rows)).size).toBe(rows.length)
  })
})

describe('a filter', () => {
  test('for changes shows them and their parents', () => {
    const values = { controlPlane: { statefulSet: { labels: { 'a.b/c': 'd' } } } }
    expect(texts(rowsOf([], values, 'changed'))).toEqual([
      'controlPlane',
      'controlPlane.statefulSet',
      'controlPlane.statefulSet.labels',
      'controlPlane.statefulSet.labels["a.b/c"]',
    ])
  })

  test.each(['pro', 'deprecated'] as const)(
    'for %s shows each listed path, and everything below it',
    (name) => {
      const rows = rowsOf([], {}, name)
      const shown = new Set(texts(rows))
      const listed = (name === 'pro' ? catalog.pro : [...catalog.deprecated, ...catalog.rejected]).filter(
        (text) => findTreeNode(buildCatalogTree(catalog), text.replaceAll('[]', '.[]').split('.')) !== null,
      )
      // Paths below another listed path are hidden in its collapsed row.
      const tops = listed.filter((text) => !listed.some((other) => text !== other && text.startsWith(other)))
      expect(tops.filter((text) => !shown.has(text))).toEqual([])
      expect(rows.length).toBeLessThan(200)
    },
  )

  test('hides everything else', () => {
    expect(texts(rowsOf([], {}, 'pro'))).not.toContain('serviceCIDR')
  })
})

describe('a key', () => {
  const open = ['networking', 'networking.advanced']
  test.each([
    ['ArrowDown', 'networking', { kind: 'focus', rowId: 'networking.serviceCIDR' }],
    ['ArrowUp', 'networking.serviceCIDR', { kind: 'focus', rowId: 'networking' }],
    ['Home', 'networking', { kind: 'focus', rowId: 'global' }],
    ['End', 'networking', { kind: 'focus', rowId: 'platform' }],
    ['ArrowRight', 'networking', { kind: 'focus', rowId: 'networking.serviceCIDR' }],
    ['ArrowRight', 'sync', { kind: 'expand', rowIds: ['sync'] }],
    ['ArrowRight', 'global', null],
    ['ArrowLeft', 'networking', { kind: 'collapse', rowIds: ['networking'] }],
    ['ArrowLeft', 'networking.serviceCIDR', { kind: 'focus', rowId: 'networking' }],
    ['ArrowLeft', 'global', null],
    ['r', 'networking', { kind: 'focus', rowId: 'networking.replicateServices' }],
    ['R', 'networking.replicateServices', { kind: 'focus', rowId: 'networking.resolveDNS' }],
    ['q', 'networking', null],
    ['Tab', 'networking', null],
    ['/', 'networking', null],
  ])('%s on %s', (key, text, expected) => {
    const rows = rowsOf(open)
    const index = rows.findIndex((row) => row.id === text)
    expect(findTreeKeyboardAction(key, rows, index)).toEqual(expected)
  })

  test('opens a setting and moves the focus with Enter, but not with Space', () => {
    const rows = rowsOf([])
    expect(findTreeKeyboardAction('Enter', rows, 0)).toMatchObject({
      kind: 'select',
      row: { path: ['global'] },
      shouldFocusDetailPane: true,
    })
    expect(findTreeKeyboardAction(' ', rows, 0)).toMatchObject({
      kind: 'select',
      shouldFocusDetailPane: false,
    })
  })

  test('expands all siblings with *', () => {
    const rows = rowsOf(open)
    const action = findTreeKeyboardAction(
      '*',
      rows,
      rows.findIndex(({ id }) => id === 'networking.serviceCIDR'),
    )
    expect(action).toEqual({ kind: 'expand', rowIds: expect.arrayContaining(['networking.resolveDNS']) })
  })

  test('does nothing in an empty tree', () => {
    expect(findTreeKeyboardAction('ArrowDown', [], -1)).toBeNull()
  })
})

test.each([
  ['sync.toHost.pods.patches', true],
  ['plugins', true],
  ['controlPlane.statefulSet.labels', false],
  ['controlPlane.statefulSet.resources', false],
  ['controlPlane.statefulSet', false],
])('knows whether the entries of %s have their own settings: %s', (text, expected) => {
  const node = findTreeNode(buildCatalogTree(catalog), text.split('.'))
  expect(node && findEntrySchemaNode(node) !== null).toBe(expected)
})

test.each([
  [{ name: 'web', port: 80, spec: { a: 1 } }, 'name: web, port: 80'],
  [{ spec: { a: 1 } }, 'set'],
  [{}, 'empty'],
  [null, 'empty'],
  ['text', '"text"'],
])('summarises the list item %j as %s', (value, description) => {
  expect(buildSettingRowLabel({ path: ['list', '0'], value })).toEqual({ keyText: '[0]', description })
})

test('shows a title only if it says more than the key', () => {
  expect(buildSettingRowLabel({ path: ['sync', 'toHost', 'pods'] })).toEqual({
    keyText: 'pods',
    description: '',
  })
  expect(buildSettingRowLabel({ path: ['controlPlane'] }).description).toBe('')
  expect(
    buildSettingRowLabel({ path: ['controlPlane', 'statefulSet', 'highAvailability', 'replicas'] })
      .description,
  ).toBe('Control-plane replicas')
})
