import { describe, expect, test } from 'vitest'
import type { JsonObject } from '../../text/json.ts'
import { type FieldOrigin, createTraceFinder, attachOrigins } from './origins.ts'
import type { SettingTrace } from './trace.ts'
import { formatYamlWithOrigins } from './origin-comments.ts'
import { listYamlLinePaths } from './yaml-line-paths.ts'

/** A trace from `source setting role path`. */
function traceOf(words: string): SettingTrace {
  const [source, setting = '', role, path = ''] = words.split(' ')
  return { source, settingPath: setting.split('.'), role, manifestPath: path.split('.') } as SettingTrace
}

describe('the settings of a field', () => {
  test.each<[string, string[], string]>([
    [
      "put the user's first, and those that are off last",
      ['unset a value 0.x', 'default b value 0.x', 'yours c presence 0.x'],
      'c b a',
    ],
    [
      'put values before switches',
      ['yours a presence 0.x', 'yours b value 0.x', 'yours c presence 0.x'],
      'b a c',
    ],
    ['are named once', ['yours a value 0.x', 'yours b value 0.x', 'yours a value 0.x'], 'a b'],
    ['omit the list of a chosen item', ['yours a presence 0.x', 'yours a.0 value 0.x'], 'a.0'],
    ['are at most 6', 'a b c d e f g'.split(' ').map((name) => `yours ${name} value 0.x`), 'a b c d e f'],
    ['omit those that would only add to it', ['unset a extension 0.x', 'unset b absence 0.x'], ''],
    ['replace those of its object', ['yours a presence 0', 'default b value 0.x'], 'b'],
    ['are inherited from its object', ['yours a presence 0', 'yours b value 0.y'], 'a'],
    ['are not those of another object', ['yours a presence 1', 'yours b value 1.x'], ''],
  ])('%s', (_, traces, expected) => {
    const found = createTraceFinder(traces.map(traceOf))(['0', 'x'])
    expect(found.map(({ settingPath }) => settingPath.join('.')).join(' ')).toBe(expected)
  })
})

describe('attachOrigins', () => {
  const manifests = [
    { source: 'a', object: { kind: 'A' } },
    { source: 'b', object: { kind: 'B', map: { x: 1, y: 2 }, text: 'one\ntwo\n' } },
  ]
  const origin = (path: string[], role: string, isYours: boolean, ...settings: string[]) => ({
    path,
    settings: settings.map((setting) => setting.split('.')),
    role,
    isYours,
  })

  test.each<[string, string[], object[]]>([
    [
      'takes role and source from the first setting',
      ['default a value 1', 'yours b presence 1'],
      [origin([], 'presence', true, 'b', 'a')],
    ],
    [
      'has one entry for a copied block, and one for a field from elsewhere',
      ['yours a value 1.map', 'yours a.x value 1.map.x', 'default b value 1.map.y'],
      [origin(['map'], 'value', true, 'a'), origin(['map', 'y'], 'value', false, 'b')],
    ],
    [
      'attributes lines to their string',
      ['yours a value 1.text.0', 'yours b value 1.text.1'],
      [origin(['text'], 'value', true, 'a', 'b')],
    ],
    [
      'has no entry where a setting would only add lines',
      ['yours a presence 1', 'unset b extension 1.map'],
      [origin([], 'presence', true, 'a')],
    ],
  ])('%s', (_, traces, origins) =>
    expect(attachOrigins(manifests, traces.map(traceOf))).toEqual([
      { ...manifests[0], origins: [] },
      { ...manifests[1], origins },
    ]),
  )
})

describe('formatYamlWithOrigins', () => {
  const yours: FieldOrigin = { path: ['n'], settings: [['a']], role: 'value', isYours: true }
  const commented = (object: JsonObject, ...origins: FieldOrigin[]): string[] =>
    formatYamlWithOrigins([{ source: 'a', object, origins }])
      .split('\n')
      .filter((line) => line.includes(' # '))

  test("shows an object's origin at its kind, and joins the origins of one line", () => {
    const whole: FieldOrigin = { path: [], settings: [['b', 'on'], ['c']], role: 'presence', isYours: false }
    expect(commented({ apiVersion: 'v1', kind: 'A' }, whole, { ...yours, path: ['kind'] })).toEqual([
      'kind: A # because of b.on (default), c; from a (yours)',
    ])
  })

  test('a line break in a key cannot end the comment, and letters stay', () =>
    expect(commented({ m: 1, n: 1 }, { ...yours, path: ['m'], settings: [['ü\u2028x']] })).toEqual([
      expect.stringMatching(/^m: 1 # from \S*ü\?x\S* \(yours\)$/),
    ]))

  test('a string that ends like the start of a block scalar gets no comment of the next field', () =>
    expect(commented({ a: 'args:\n- |\n', b: 1 }, { ...yours, path: ['b'] })).toEqual([
      'b: 1 # from a (yours)',
    ]))

  test.each(['one\ntwo', '\ntwo\n', ' one\n\n'])('the list item %j has its comment at the dash', (item) =>
    expect(commented({ a: [item] }, { ...yours, path: ['a', '0'] })).toEqual([
      expect.stringMatching(/^ *- \|\S* # from/),
    ]),
  )

  test('manifests without origins follow each other unchanged', () =>
    expect(formatYamlWithOrigins(['a', 'b'].map((source) => ({ source, object: { kind: source } })))).toBe(
      '---\n# Source: a\nkind: a\n---\n# Source: b\nkind: b\n',
    ))
})

test.each([
  [
    '---\na:\n  - b: |\n      c: 1\n      d\n  - |\n    e\nf: 1\n',
    ['', 'a', 'a.0.b', 'a.0.b.0', 'a.0.b.1', 'a.1', 'a.1.0', 'f'],
  ],
  ['# one\n# two\na: null\n', ['', '', 'a']],
  ['a:\n  - - |-\n      b\n  - |2+\n     c\n', ['a', 'a.0.0', 'a.0.0.0', 'a.1', 'a.1.0']],
  ['a: b - |\nc: 1\n', ['a', 'c']],
  ['a: |\n  - | b\nc: 1\n', ['a', 'a.0', 'c']],
  ['a: |\n  - |\nc: 1\n', ['a', 'a.0', 'c']],
  ['a: [\nb\n', ['', '']],
])('each line of %j has its path', (text, expected) =>
  expect(listYamlLinePaths(text).map((path) => path.join('.'))).toEqual(expected),
)
