import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { parseValuesPath } from '../../core/index.ts'
import { formatFullPath } from '../../wizard/search/path-text.ts'

test.each([
  ['controlPlane.statefulSet.image.tag', ['controlPlane', 'statefulSet', 'image', 'tag']],
  ['plugins["a.b"].image', ['plugins', 'a.b', 'image']],
  ['labels["say \\"hi\\""]', ['labels', 'say "hi"']],
  ['taints[0].key', ['taints', '0', 'key']],
  ['taints[].key', ['taints', '[]', 'key']],
  ['plugins.*.image', ['plugins', '*', 'image']],
  ['resources.limits.ephemeral-storage', ['resources', 'limits', 'ephemeral-storage']],
  ['labels[""]', ['labels', '']],
])('parses and formats %s', (text, path) => {
  expect(parseValuesPath(text)).toEqual(path)
  expect(formatFullPath(path)).toBe(text)
})

test.each([
  '',
  '.',
  'a.',
  '.a',
  'a..b',
  'a]',
  'a[x]',
  'a["x]',
  'a["\\x"]',
  'a"b',
  'x'.repeat(2001),
  'a.'.repeat(60),
])('rejects %j', (text) => {
  expect(parseValuesPath(text)).toBeNull()
})

describe('every path', () => {
  test('can be parsed from its text', async () => {
    const key = fc.oneof(
      fc.string({ unit: 'grapheme', maxLength: 20 }),
      fc.constantFrom('[]', '*', '0', '__proto__', 'a.b'),
    )
    await fc.assert(
      fc.property(fc.array(key, { minLength: 1, maxLength: 8 }), (path) => {
        expect(parseValuesPath(formatFullPath(path))).toEqual(path)
      }),
    )
  })

  test('has a unique text', async () => {
    const paths = fc.array(fc.string({ maxLength: 6 }), { minLength: 1, maxLength: 4 })
    await fc.assert(
      fc.property(paths, paths, (a, b) => {
        expect(formatFullPath(a) === formatFullPath(b)).toBe(JSON.stringify(a) === JSON.stringify(b))
      }),
    )
  })
})
