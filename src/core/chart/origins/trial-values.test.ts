import { expect, test } from 'vitest'
import type { Json } from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { isOffOrEmptyValue, listTrialValueGroups, listTracedSettings } from './trial-values.ts'
import { markScalars } from './scalar-marks.ts'

test('a list or free-form map is one setting, and a section is split', () => {
  const usual = { section: { n: 1, map: {}, list: [1] }, removed: { n: 1 } }
  const values = { section: { n: 2, map: { a: 1 }, list: [{ a: 1 }] }, removed: null, own: { a: 1 } }
  expect([...listTracedSettings(values, usual)]).toEqual([
    { path: ['section', 'n'], value: 2, defaultValue: 1 },
    { path: ['section', 'map'], value: { a: 1 }, defaultValue: {} },
    { path: ['section', 'list'], value: [{ a: 1 }], defaultValue: [1] },
    { path: ['removed'], value: null, defaultValue: { n: 1 } },
    { path: ['own'], value: { a: 1 }, defaultValue: undefined },
  ])
})

test('a chart without defaults has a setting for each top-level key', () =>
  expect([...listTracedSettings({ a: 1, b: 2 }, {})].map(({ path }) => path)).toEqual([['a'], ['b']]))

test('only values that are off or empty count as unset', () => {
  const unset = [undefined, false, null, '', {}, []]
  expect([...unset, true, 0, 'false', [null], { a: null }].filter(isOffOrEmptyValue)).toEqual(unset)
})

const word = expect.stringMatching(/^[a-z]+$/)
const version = expect.stringMatching(/^v1\.\d+\.\d+$/)

test.each<[Json, unknown[][]]>([
  [true, [[false]]],
  [false, [[true]]],
  [3, [[4, 2]]],
  ['auto', [[true], [false]]],
  ['', [[word, version]]],
  [null, [[word, version]]],
  [[], [[[word], [{ name: word }]]]],
  [{}, [[{ trial: word }, { trial: { enabled: true } }]]],
  ['v1.36.0', [[expect.stringMatching(/^v1\.36\.0[a-z]$/), 'v1.36.1']]],
  ['v1.36.1', [[expect.any(String), 'v1.36.2']]],
  ['one\ntwo', []],
])('in place of %j, values are tried that the chart will usually accept', (value, expected) =>
  expect(listTrialValueGroups(value)).toEqual(expected),
)

const kept = { on: true, off: false, none: null, empty: '', script: 'a\nb' }
const { markedValue: marked, findMarkedPaths: pathsIn } = markScalars({
  path: ['list'],
  value: [{ key: 'gpu', n: 5 }, 'v7', kept],
  defaultValue: [],
})

test('marks keep the types, and leave switches, empty values and scripts as they are', () =>
  expect(marked).toEqual([
    { key: expect.stringMatching(/^gpu./), n: expect.any(Number) },
    expect.any(String),
    kept,
  ]))

test('a mark leads back to its setting, wherever it is rendered', () => {
  expect(pathsIn(marked).map((path) => path.join('.'))).toEqual(['list.0.key', 'list.0.n', 'list.1'])
  expect(pathsIn(`--n=${JSON.stringify(getAtPath(marked, ['0', 'n']))}s`)).toEqual([['list', '0', 'n']])
})

test.each([undefined, 'gpu', 65_535, 799_999, 7_000_001])('%j is not a mark', (rendered) =>
  expect(pathsIn(rendered)).toEqual([]),
)
