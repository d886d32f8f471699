import { expect, test } from 'vitest'
import { findSecretsInQuotedString } from './quoted.ts'
import { createKnownSecretSearch, redactSpans, type SecretSpan } from './spans.ts'

const span = (start: number, end: number, replacement = '#'): SecretSpan => ({
  start,
  end,
  reason: 'token',
  replacement,
})

test.each([
  ['in any order', [span(4, 5), span(0, 1)], '#bcd#f'],
  ['that touch', [span(0, 2), span(2, 4)], '##ef'],
  ['that overlap', [span(0, 3), span(2, 4)], '#ef'],
  ['within a longer one', [span(0, 1, '?'), span(0, 4), span(1, 2, '?')], '#ef'],
  ['without text', [span(2, 2)], undefined],
])('spans %s are hidden once', (_, spans, shown) => expect(redactSpans('abcdef', spans)?.text).toBe(shown))

test('a text has the reason of its first secret', () => {
  expect(redactSpans('abcdef', [span(4, 5), { ...span(0, 1), reason: 'flag' }])?.reason).toBe('flag')
})

test('copies are found whole, the longest first, also next to each other', () => {
  const text = 'abcdefghabcdef abcdeX short aaaaaaa'
  const found = createKnownSecretSearch(['abcdefgh', 'abcdef', 'short', 'aaaaaa'])(text)
  expect(found.map(({ start, end }) => text.slice(start, end))).toEqual(['abcdefgh', 'abcdef', 'aaaaaa'])
})

test.each([
  ['"', String.raw`\t\r\n\"\\\u00e4`, '\t\r\n"\\ä'],
  ['"', 'a\n   b\r\n c', 'a b c'],
  ['"', 'a\\\n   b\\\r\nc\\\n \\ d', 'abc d'],
  ["'", "a''b\\n", "a'b\\n"],
  ["'", 'a\n   b\r\n c', 'a b c'],
  ["'", 'a\n\n b', 'a\n\n b'],
])('a text in %s is searched without its escapes: %j', (quote, written, meant) => {
  const content = `${written}SECRET.`
  const found = findSecretsInQuotedString(content, quote, (text) => {
    expect(text).toBe(`${meant}SECRET.`)
    return [span(meant.length, text.length - 1, '"#"')]
  })
  expect(redactSpans(content, found)?.text).toBe(`${written}${quote === '"' ? '\\"#\\"' : '"#"'}.`)
})
