import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Json } from '../json.ts'
import {
  printAndParseInQuotes,
  formatGoFloat,
  printAndParseUnquoted,
  toGoStringOrEmpty,
  toGoStringOrNull,
  sortGoKeys,
  toGoString,
  coerceToInt,
  marshalGoJson,
  truncateBytes,
  isTruthyInGo,
} from './print.ts'
import { HelmError } from './helm-error.ts'

describe('printAndParseUnquoted', () => {
  test.each<[Json | undefined, Json]>([
    ['standard', 'standard'],
    ['ghcr.io/loft-sh/vcluster-pro:0.36.1', 'ghcr.io/loft-sh/vcluster-pro:0.36.1'],
    ['', null],
    [undefined, null],
    [null, null],
    [true, true],
    [10, 10],
    [1000000, 1000000],
    [12345678.5, 12345678.5],
    ['10', 10],
    ['yes', true],
    ['null', null],
    ['0755', 493],
    ['1_000', 1000],
    ['1e3', 1000],
    ['1:30', '1:30'],
    ['2020-01-01', '2020-01-01'],
    ['1e400', '1e400'],
    ['x # y', 'x'],
    ['x#y', 'x#y'],
    ["'10'", '10'],
    ['!!str 10', '10'],
    ['!custom 10', '10'],
    ['&anchor b', 'b'],
    ['[a, 1]', ['a', 1]],
    ['{a: yes}', { a: true }],
    ['|', ''],
    ['text\n', 'text'],
    ['-x', '-x'],
    [':x', ':x'],
    [['ReadWriteOnce'], ['ReadWriteOnce']],
    [['ReadWriteOnce', 'ReadWriteMany'], ['ReadWriteOnce ReadWriteMany']],
    [[], []],
    [[null], ['<nil>']],
    [{ b: 1, a: 'x' }, 'map[a:x b:1]'],
  ])('reads %j as %j', (value, expected) => {
    expect(printAndParseUnquoted(value)).toEqual(expected)
  })

  test.each([
    'a: b',
    'a:',
    ': a',
    '- a',
    '-',
    '? a',
    '*a',
    '@a',
    '`a',
    '%a',
    ', a',
    ']',
    '"a',
    "'a",
    '"a" b',
    '[a',
    '{a',
    'a\nb',
    'a\nb: c',
    '{{ x }}',
    '\u007f',
    '.inf',
    '!!int x',
  ])('finds that %j breaks the manifest', (text) => {
    expect(() => printAndParseUnquoted(text)).toThrow(HelmError)
    expect(() => printAndParseUnquoted(text)).toThrow(expect.objectContaining({ kind: 'manifest' }))
  })
})

describe('printAndParseInQuotes', () => {
  test.each([
    ['plain text', 'plain text'],
    ['', ''],
    ['a: b # c', 'a: b # c'],
    ['é 🚀', 'é 🚀'],
    ['a\\n\\x41\\"', 'a\nA"'],
    ['a\n', 'a '],
    ['a\nb', 'a b'],
    ['a  \n\n  b', 'a\nb'],
    ['a\\\n   b', 'ab'],
    ['a\\\\\nb', 'a\\ b'],
    ['a" # "', 'a'],
  ])('reads the double-quoted %j as %j', (text, expected) => {
    expect(printAndParseInQuotes(text)).toBe(expected)
  })

  test.each(['a"', 'a\\', '\\q', 'a" b', 'a\n---\nb', '\u0000'])(
    'finds that %j breaks the manifest',
    (text) => {
      expect(() => printAndParseInQuotes(text)).toThrow(expect.objectContaining({ kind: 'manifest' }))
    },
  )
})

describe('formatGoFloat', () => {
  test.each([
    [0, '0'],
    [-0, '-0'],
    [1, '1'],
    [999999, '999999'],
    [1000000, '1e+06'],
    [-1000000, '-1e+06'],
    [12345678, '1.2345678e+07'],
    [123456.789, '123456.789'],
    [1234567.89, '1.23456789e+06'],
    [0.0001, '0.0001'],
    [0.00001, '1e-05'],
    [1e100, '1e+100'],
    [1e21, '1e+21'],
    [5e-324, '5e-324'],
  ])('prints %d as %s', (value, expected) => {
    expect(formatGoFloat(value)).toBe(expected)
  })

  test('preserves all digits', async () => {
    await fc.assert(
      fc.property(fc.double({ noNaN: true, noDefaultInfinity: true }), (value) => {
        expect(Number(formatGoFloat(value))).toBe(value)
      }),
    )
  })
})

describe('toGoString', () => {
  test.each<[Json | undefined, string, string | null, string]>([
    ['x', 'x', 'x', 'x'],
    ['', '', '', ''],
    [null, '', null, '<nil>'],
    [undefined, '', null, '<nil>'],
    [false, 'false', 'false', 'false'],
    [1000000, '1e+06', '1e+06', '1e+06'],
    [['a', null, 1], '[a <nil> 1]', '[a <nil> 1]', '[a <nil> 1]'],
    [{ b: {}, a: [true] }, 'map[a:[true] b:map[]]', 'map[a:[true] b:map[]]', 'map[a:[true] b:map[]]'],
  ])('%j in an action, quoted, and as toString', (value, printed, quoted, text) => {
    expect(toGoStringOrEmpty(value)).toBe(printed)
    expect(toGoStringOrNull(value)).toBe(quoted)
    expect(toGoString(value)).toBe(text)
  })
})

describe('coerceToInt', () => {
  test.each<[Json | undefined, number]>([
    [3, 3],
    [3.9, 3],
    [-3.9, -3],
    [true, 1],
    [false, 0],
    [null, 0],
    [undefined, 0],
    [[1], 0],
    ['27', 27],
    ['-27', -27],
    ['35+', 0],
    ['010', 8],
    ['08', 0],
    ['0x1F', 31],
    ['0b11', 3],
    ['0o17', 15],
    ['1_000', 1000],
    ['1__000', 0],
    ['10.0', 10],
    ['10.5', 0],
    ['', 0],
    ['9223372036854775808', 0],
  ])('%j is %d', (value, expected) => {
    expect(coerceToInt(value)).toBe(expected)
  })
})

describe('isTruthyInGo', () => {
  test.each<[Json | undefined, boolean]>([
    [undefined, false],
    [null, false],
    [false, false],
    [true, true],
    [0, false],
    [-1, true],
    ['', false],
    ['false', true],
    [[], false],
    [[null], true],
    [{}, false],
    [{ a: null }, true],
  ])('%j is %s', (value, expected) => {
    expect(isTruthyInGo(value)).toBe(expected)
  })
})

test.each([
  [3, 'abcdef', 'abc'],
  [10, 'abc', 'abc'],
  [0, 'abc', ''],
  [-2, 'abc', 'bc'],
  [-5, 'abc', 'abc'],
  [2, 'éa', 'é'],
  [3, 'aéb', 'aé'],
  [1, 'é', '\ufffd'],
])('trunc %d %s is %s', (count, text, expected) => {
  expect(truncateBytes(count, text)).toBe(expected)
})

test('sortedKeys orders by bytes', () => {
  const keys = ['a-b', '10', '9', 'Alpha', 'a', '\ue000', '🚀', 'é']
  expect(sortGoKeys(Object.fromEntries(keys.map((key) => [key, 1])))).toEqual([
    '10',
    '9',
    'Alpha',
    'a',
    'a-b',
    'é',
    '\ue000',
    '🚀',
  ])
})

test.each([
  [{ b: 1, a: [true, null, 'x'] }, '{"a":[true,null,"x"],"b":1}'],
  ['<a>&\u2028', '"\\u003ca\\u003e\\u0026\\u2028"'],
  ['\b\f\n\t"\\\u0001', '"\\u0008\\u000c\\n\\t\\"\\\\\\u0001"'],
  ['\ud800', '"\ufffd"'],
  [[1e21, 1e-7, 1000000, -0], '[1e+21,1e-7,1000000,-0]'],
  [undefined, 'null'],
])('toJson %j', (value, expected) => {
  expect(marshalGoJson(value)).toBe(expected)
})
