import { expect, test } from 'vitest'
import { addsSecret } from './added-secrets.ts'

test.each([
  { edit: 'quotes it', secret: "ab'cd", before: '', after: "a: 'ab''cd'", isAdded: true },
  { edit: 'escapes it', secret: 'ab\ncd', before: '', after: String.raw`a: "ab\ncd"`, isAdded: true },
  { edit: 'completes it', secret: 'ab\ncd', before: 'ab', after: 'ab\ncd\nef', isAdded: true },
  { edit: 'adds only a part', secret: 'ab-cd', before: '', after: 'ab dc', isAdded: false },
  { edit: 'keeps the same word', secret: 'ab', before: 'ab\nab', after: 'ab\nc\nab', isAdded: false },
  { edit: 'repeats the same word', secret: 'ab', before: 'ab', after: 'ab\nab', isAdded: true },
  { edit: 'moves a password', secret: 'ab', before: 'pw: ab\ntoken: c', after: 'pass: ab', isAdded: false },
  {
    edit: 'moves a long word',
    secret: 'abcdefghijkl',
    before: 'a: abcdefghijkl',
    after: 'b: abcdefghijkl',
    isAdded: false,
  },
  {
    edit: 'joins two words',
    secret: 'abcdef-ghijkl',
    before: 'abcdef ghijkl',
    after: 'abcdef-ghijkl',
    isAdded: true,
  },
  { edit: 'may add symbols', secret: '!?', before: '', after: 'a', isAdded: true },
  { edit: 'keeps symbols', secret: '!?', before: '!?', after: 'a !?', isAdded: false },
  { edit: 'changes nothing', secret: '!?', before: 'a', after: 'a', isAdded: false },
])('a secret is added by an edit that $edit: $isAdded', ({ secret, before, after, isAdded }) => {
  expect(addsSecret({ before, after }, ['other', secret])).toBe(isAdded)
  expect(addsSecret({ before, after }, [])).toBe(false)
})
