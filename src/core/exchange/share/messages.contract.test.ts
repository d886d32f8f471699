import { expect, test } from 'vitest'
import { defaultConfig } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { linkLimits, writeFragment } from './codecs.ts'
import { decodeLink, encodeLink } from './index.ts'

const open = (parts: object) => decodeLink(writeFragment({ c: '0.36', ...parts }), defaultConfig)

test.each<[object, string]>([
  [{ c: 'latest' }, 'invalid chart version.'],
  [{ r: { name: 1 } }, 'invalid release (name).'],
  [{ k: { previous: { chart: 1, values: {} } } }, 'invalid host cluster (previous).'],
  [{ m: { 'call-this-number': 1 } }, 'invalid silenced rules.'],
  [{ p: { tab: 1 } }, 'invalid step (tab).'],
  [{ n: { note: 1 } }, 'invalid note (note).'],
  [{ v: 'text' }, 'its values are not a map'],
  [{ n: { file: '- a' } }, 'its values are not a map'],
  [{ s: 1 }, 'does not contain a valid configuration'],
])('a link with %j is rejected with the words "%s"', (parts, words) =>
  expect(open(parts)).toEqual({ ok: false, problem: 'invalid', message: expect.stringContaining(words) }),
)

test.each([
  ['a later format', '12.AAAA', 'unknown-codec'],
  ['text before the format', 'step-2.AAAA', 'not-a-link'],
  ['a line break', '2.AA\nAA', 'damaged'],
  ['the greatest length', '2.'.padEnd(linkLimits.fragment, '!'), 'damaged'],
])('a link with %s is rejected for the right reason', (_, fragment, problem) =>
  expect(decodeLink(fragment, defaultConfig)).toMatchObject({ problem }),
)

test.each([
  ['a b c', 'a, b, c'],
  ['a b c d e', 'a, b, c, 2 more'],
])('the reader is asked to fill in the secrets %s', (keys, list) => {
  const v = Object.fromEntries(keys.split(' ').map((key) => [key, 'REPLACE-ME']))
  expect(open({ v })).toMatchObject({ warnings: [expect.stringContaining(`: ${list}.`)] })
})

test("the sender's note is trimmed, and a blank one is no note", () => {
  expect(open({ n: { note: ' a ' } })).toHaveProperty('senderNote', 'a')
  expect(open({ n: { note: ' \n' } })).not.toHaveProperty('senderNote')
})

test('a mark "Not a secret" without a value is dropped', () =>
  expect(open({ v: { a: 1 }, s: [['b']] })).not.toHaveProperty('config.notSecret'))

test('the sender is told if a link is too long', () => {
  const noise = Array.from({ length: 9000 }, (_, index) => Math.sin(index))
  const overrides: JsonObject = { noise }
  const { fragment, limitErrorMessage } = encodeLink(
    { ...defaultConfig, overrides },
    defaultConfig,
    {},
    { withUnknownText: true },
  )
  expect(limitErrorMessage).toContain('characters; the limit is')
  expect(decodeLink(fragment, defaultConfig)).toMatchObject({ problem: 'too-long' })
})
