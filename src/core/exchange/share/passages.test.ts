import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { createKnownTextShortener } from './passages.ts'

const line = 'a line that the wizard writes\n'
const { shorten, expand } = createKnownTextShortener(JSON.stringify(`\n${line}x,{${line}`))

test('any JSON returns as it was', async () => {
  const piece = fc.oneof(fc.constantFrom(line, 'x,{', '\u00011.1\u0001', '\\n', '\n'), fc.string())
  const json = fc.array(piece).map((pieces) => JSON.stringify(pieces.join('')))
  await fc.assert(
    fc.property(json, (text) => {
      expect(expand(shorten(text), 9999)).toBe(text)
    }),
  )
})

test.each(['1.99', '-1.1', '1.1x', 'x', '1.1\u0001\u00011.1'])(
  'rejects the position %j, or stops at the limit',
  (position) => expect(expand(`\u0001${position}\u0001`, 40)).toBeNull(),
)

describe('with a known text of 5 tokens', () => {
  const [long, short] = ['a'.repeat(19) + ',', 'b'.repeat(18) + ',']
  const coder = createKnownTextShortener(`${long}${short}${long}c,d`)

  test.each([
    ['a passage of 20 characters', `x,${long}y`, 'x,|0.1|y'],
    ['no shorter passage', `x,${short}y`, `x,${short}y`],
    ['the longest passage', `x,y,z,${long}c,e`, 'x,y,z,|2.2|e'],
    ['a passage that ends both texts', `${short}${long}c,d`, '|1.4|'],
  ])('replaces %s', (_, json, marked) => {
    const text = marked.replaceAll('|', '\u0001')
    expect(coder.shorten(json)).toBe(text)
    expect([coder.expand(text, json.length), coder.expand(text, json.length - 1)]).toEqual([json, null])
  })

  test('rejects a passage that ends after the known text', () =>
    expect(coder.expand('\u00014.2\u0001', 99)).toBeNull())
})
