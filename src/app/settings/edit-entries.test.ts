import { describe, expect, test } from 'vitest'
import { defaultConfig, loadCatalog, deriveValuesOnly, parseValuesPath } from '../../core/index.ts'
import {
  buildAddListItemPatch,
  buildAddMapEntryPatch,
  listEntryKeys,
  findMissingEntryIndex,
  buildRemoveEntryPatch,
} from './edit-entries.ts'

const catalog = await loadCatalog('0.36')
if (!catalog) throw new Error('No facts of 0.36')

test.each([
  ['sync.toHost.pods.patches[0].path', {}, 4],
  ['sync.toHost.pods.patches[0].path', { sync: { toHost: { pods: { patches: [{}] } } } }, null],
  ['sync.toHost.pods.patches[1].path', { sync: { toHost: { pods: { patches: [{}] } } } }, 4],
  ['sync.toHost.pods.patches[].path', { sync: { toHost: { pods: { patches: [{}] } } } }, 4],
  ['plugins.*.image', {}, 1],
  ['plugins.*.image', { plugins: { '*': {} } }, null],
  ['plugins.mine.image', {}, null],
  ['controlPlane.statefulSet.persistence.binariesVolume[0].name', {}, 4],
  ['telemetry.enabled', {}, null],
])('finds for %s with %j the missing entry at %s', (text, overrides, expected) => {
  const config = { ...defaultConfig, overrides }
  expect(
    findMissingEntryIndex(parseValuesPath(text) ?? [], {
      catalog,
      config,
      view: deriveValuesOnly(config, catalog),
    }),
  ).toBe(expected)
})

describe('entries', () => {
  const path = ['plugins']
  test('uses keys or indices', () => {
    expect(listEntryKeys({ plugins: { 'a.b': {}, c: {} } }, path)).toEqual(['a.b', 'c'])
    expect(listEntryKeys({ plugins: [{}, {}] }, path)).toEqual(['0', '1'])
    expect(listEntryKeys({}, path)).toEqual([])
  })
  test('adds entries without changing others', () => {
    expect(buildAddListItemPatch({ plugins: [{ a: 1 }] }, path).edits).toEqual([
      { op: 'set', path, value: [{ a: 1 }, {}] },
    ])
    expect(buildAddListItemPatch({}, path).edits).toEqual([{ op: 'set', path, value: [{}] }])
    expect(buildAddMapEntryPatch(path, 'a.b').edits).toEqual([
      { op: 'set', path: ['plugins', 'a.b'], value: {} },
    ])
  })
  test('removes entries and deletes default ones with null', () => {
    expect(buildRemoveEntryPatch({}, ['plugins', 'x']).edits).toEqual([
      { op: 'unset', path: ['plugins', 'x'] },
    ])
    expect(buildRemoveEntryPatch({ plugins: { x: {} } }, ['plugins', 'x']).edits).toEqual([
      { op: 'set', path: ['plugins', 'x'], value: null },
    ])
  })
})
