import fc from 'fast-check'
import { expect, test } from 'vitest'
import { passageCoder } from './passages.ts'

const line = 'a line that the wizard writes\n'
const { shorten, expand } = passageCoder(JSON.stringify(`\n${line}x,{${line}`))

test('any JSON returns as it was', () => {
  const piece = fc.oneof(fc.constantFrom(line, 'x,{', '\u00011.1\u0001', '\\n', '\n'), fc.string())
  const json = fc.array(piece).map((pieces) => JSON.stringify(pieces.join('')))
  fc.assert(
    fc.property(json, (text) => {
      expect(expand(shorten(text), 9999)).toBe(text)
    }),
  )
})

test.each(['1.99', '-1.1', 'x', '1.1\u0001\u00011.1'])(
  'rejects the position %j, or stops at the limit',
  (position) => expect(expand(`\u0001${position}\u0001`, 40)).toBeNull(),
)
