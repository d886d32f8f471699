import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { toFormFieldName } from './field-name.ts'

test('keeps paths of fixed keys readable', () => {
  expect(toFormFieldName(['controlPlane', 'statefulSet', 'image', 'tag'])).toBe(
    'controlPlane/statefulSet/image/tag',
  )
})

const paths = fc.array(
  fc.string({ unit: fc.constantFrom('a', '.', '[', ']', '"', "'", '/', '~', '2e'), minLength: 1 }),
  {
    minLength: 1,
    maxLength: 4,
  },
)

test('escapes every character that react-hook-form treats as a separator', async () => {
  await fc.assert(
    fc.property(paths, (path) => {
      expect(toFormFieldName(path)).not.toMatch(/[.,[\]"']/)
    }),
  )
})

test('creates different names for different paths', async () => {
  await fc.assert(
    fc.property(paths, paths, (first, other) => {
      expect(toFormFieldName(first) === toFormFieldName(other)).toBe(
        JSON.stringify(first) === JSON.stringify(other),
      )
    }),
  )
})
