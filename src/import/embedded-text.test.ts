import { expect, test } from 'vitest'
import { extractNestedText } from './embedded-text.ts'

test.each([
  ['a:\n  b:\n    # why\n    c: 1\n\n    d: 2\n  e: 1\n', '# why\nc: 1\n\nd: 2\n'],
  ['a:\n  b: {c: 1}\n', null],
  ['a: 1\n', null],
  ['a:\n  b: # note\n    c: 1\n', 'c: 1\n'],
  ['a:\n  b:\n  e: 1\n', null],
])('the text below a.b in %j', (text, block) => expect(extractNestedText(text, ['a', 'b'])).toBe(block))
