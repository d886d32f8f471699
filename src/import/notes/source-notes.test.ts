import { expect, test } from 'vitest'
import { findDuplicateKeys } from './source-notes.ts'

test.each([
  ['a: 1\nb: 2\n', []],
  ['a: 1\na: 2\n', [[['a'], 2]]],
  [
    'a:\n  - {b: 1, b: 2}\n  - b: 1\n    c: 1\n    b: 2\n',
    [
      [['a', '0', 'b'], 2],
      [['a', '1', 'b'], 5],
    ],
  ],
  [
    '"a": 1\na: &x {b: 1}\nc: *x\na: 3\n',
    [
      [['a'], 2],
      [['a'], 4],
    ],
  ],
  ['a: &a {x: 1}\nb: {<<: *a, <<: *a}\n', []],
  ['? [a]\n: 1\nb: 1\nb: 2\n', [[['b'], 4]]],
  ['\ufeffa: 1\na: 2\n---\n- [\n', [[['a'], 2]]],
])('duplicate keys in %j', (text, found) =>
  expect(findDuplicateKeys(text).map(({ path, line }) => [path, line])).toEqual(found),
)
