import { type ScalarEvent, YAMLException, getScalarValue } from 'js-yaml'
import { describe, expect, test } from 'vitest'
import type { Json } from '../json.ts'
import { fromYaml } from './read-yaml.ts'
import { readYamlEvents } from './yaml-events.ts'

describe('fromYaml', () => {
  test.each<[string, Json]>([
    ['', null],
    ['a: 1\n---\nb: 2', { a: 1 }],
    ['[y, n, Yes, NO, on, Off, TRUE, yEs]', [true, false, true, false, true, false, true, 'yEs']],
    ['[null, ~, NULL, nUll]', [null, null, null, 'nUll']],
    ['[0755, 0o17, 0x1F, 0b11, 1_000, +5, -0b1, 08, 0o8]', [493, 15, 31, 3, 1000, 5, -1, 8, '0o8']],
    ['[1.5, .5, 1., 1e3, -1E-2, 1e400, .]', [1.5, 0.5, 1, 1000, -0.01, '1e400', '.']],
    ['[1:30, 2020-01-01, 2020-01-01T00:00:00Z]', ['1:30', '2020-01-01', '2020-01-01T00:00:00Z']],
    ['a: 1\na: 2', { a: 2 }],
    ['{1: a, true: b, 1.5: c}', { 1: 'a', true: 'b', 1.5: 'c' }],
    ['x: &x {a: 1}\nd:\n  a: 0\n  <<: *x\n  b: 2', { x: { a: 1 }, d: { a: 1, b: 2 } }],
    [
      'x: &x {a: 1}\nz: &z {a: 2, b: 2}\nd: {<<: [*x, *z], c: 3}',
      { x: { a: 1 }, z: { a: 2, b: 2 }, d: { a: 1, b: 2, c: 3 } },
    ],
    ['a: !!binary aGk=\nb: !!float 1\nc: !mine [1]', { a: 'hi', b: 1, c: [1] }],
    ['a: =\nb: "<<"', { a: '=', b: '<<' }],
    ['a: |\n  b\n  c\n', { a: 'b\nc\n' }],
    ['a: |\n  b\n  c', { a: 'b\nc' }],
    ['a: >+\n  b\n  c', { a: 'b c' }],
    ['a: |\n  b\nc: d', { a: 'b\n', c: 'd' }],
    ['- |\n  b\n# c', ['b\n']],
    // Like Helm 4.1: these characters end lines, and U+2028 and U+2029 remain in the string.
    ["k: 'a\u2028    b'\nz: 1", { k: 'a\u2028b', z: 1 }],
    ['k: "a\u2028\n b"', { k: 'a\u2028\nb' }],
    ['k: "a\n\u2028 b"', { k: 'a\u2028b' }],
    ['k: "a\u0085b"', { k: 'a b' }],
    ['k: |\n  a\u2028  b\u0085  c\n', { k: 'a\u2028b\nc\n' }],
    ['k: |\n  a\u2028\u2028\n\n', { k: 'a\u2028' }],
    ['k: >-\n  a\n  b\u2028\n  c', { k: 'a b\u2028\nc' }],
    ['# x\u2028k: 1', { k: 1 }],
  ])('reads %j', (text, expected) => {
    expect(fromYaml(text)).toEqual(expected)
  })

  test('treats __proto__ as an ordinary key', () => {
    const read = fromYaml('__proto__: {polluted: true}') as object
    expect(Object.hasOwn(read, '__proto__')).toBe(true)
    expect('polluted' in read).toBe(false)
  })

  test.each([
    'a: [',
    'a:\n    b: |\n        c\u2028  d\n    e: 1',
    'a: "b\u2028--- c"',
    'a: .inf',
    '[.nan]',
    '.inf',
    '? [a]\n: 1',
    'null: 1',
    '\ta: 1',
    'a: *x',
    'a: \u007f',
    'a: b: c',
  ])('rejects %j', (text) => {
    expect(() => fromYaml(text)).toThrow(expect.objectContaining({ kind: 'manifest' }))
  })

  test('stops early for alias bombs and deep nesting', () => {
    const references = Array.from({ length: 1200 }, () => '*a').join(', ')
    expect(() => fromYaml(`a: &a [x]\nb: [${references}]`)).toThrow('aliases')
    expect(() => fromYaml('['.repeat(5000))).toThrow(expect.objectContaining({ kind: 'manifest' }))
  })
})

describe('readYamlEvents', () => {
  test.each([
    [
      'a closing bracket below its key',
      'a:\n  b: [\n    1,\n    2,\n  ]\n  c: {\n    d: 3\n  }\n',
      { a: { b: [1, 2], c: { d: 3 } } },
    ],
    ['brackets and items at the margin', 'a: [\n1,\n2\n]\nb: 3\n', { a: [1, 2], b: 3 }],
    ['a comment behind a quote', 'a: "b"# why\nc: \'d\'#\n', { a: 'b', c: 'd' }],
    ['a comment behind a bracket', 'a: [1]# why\nb: {c: 2}# why\n', { a: [1], b: { c: 2 } }],
    ['a quote that goes on at the margin', 'a: "b\nc"\n', { a: 'b c' }],
    [
      'both, beside a text with the same signs',
      'a: |\n  x\n  ]# y\n  }\nb: [\n  1\n]# z\nc: d"#e\n',
      { a: 'x\n]# y\n}\n', b: [1], c: 'd"#e' },
    ],
  ])('%s is read as in Go', (_, text, value) => expect(fromYaml(text)).toEqual(value))

  test('offsets refer to the original text', () => {
    const text = 'a: [\n  x,\n  y\n]# b\nc: "d"# e\nf: g\n'
    const scalars = readYamlEvents(text).filter((event): event is ScalarEvent => 'valueStart' in event)
    expect(scalars.map((event) => text.slice(event.valueStart, event.valueEnd))).toEqual([
      'a',
      'x',
      'y',
      'c',
      'd',
      'f',
      'g',
    ])
    expect(scalars.map((event) => getScalarValue(text, event))).toEqual(['a', 'x', 'y', 'c', 'd', 'f', 'g'])
  })

  test('an error after a repaired place is reported at its own place', () => {
    expect(() => readYamlEvents('a: [\n  x\n]\nb: ]\n')).toThrow(
      expect.objectContaining({ mark: expect.objectContaining({ line: 3, column: 3 }) }),
    )
  })

  test('many repairs end early', () => {
    expect(() => readYamlEvents('a: "b"#\n'.repeat(50_000))).toThrow(YAMLException)
  })
})
