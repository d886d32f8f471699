import { expect, test } from 'vitest'
import { patchValuesText } from './patch-text.ts'

test('a renamed section stays in its document, with its comments', () => {
  const text = 'a: 1\n---\n# two\nplan:\n  dns:\n    enabled: true # DNS\n---\nc: 1\n'
  expect(patchValuesText(text, { a: 1, plane: { dns: { enabled: true } }, c: 1 })).toBe(
    text.replace('plan:', 'plane:'),
  )
})
