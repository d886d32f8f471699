import { expect, test } from 'vitest'
import { splitBySearchMatches } from './highlight.ts'

test.each([
  ['image.tag', ['tag'], 'image.<tag>'],
  ['Image Tag', ['image', 'tag'], '<Image> <Tag>'],
  ['aaa', ['aa'], '<aa>a'],
  ['ababab', ['ab', 'ba'], '<ababab>'],
  ['İstanbul', ['i'], 'İstanbul'],
  ['none', [], 'none'],
])('marks %s with %j as %s', (text, words, expected) => {
  const marked = splitBySearchMatches(text, words).map((part) =>
    part.isMatch ? `<${part.text}>` : part.text,
  )
  expect(marked.join('')).toBe(expected)
})
