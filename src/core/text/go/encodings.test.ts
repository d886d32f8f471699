import * as fc from 'fast-check'
import { createHash } from 'node:crypto'
import { expect, test, describe } from 'vitest'
import { bytesToGoString, encodeBase64, decodeBase64, goStringToBytes, sha256 } from './encodings.ts'

const anyText = fc.string({ unit: 'grapheme', maxLength: 300 })

describe('bytes', () => {
  test('base64 and sha256 agree with Node', async () => {
    await fc.assert(
      fc.property(anyText, (text) => {
        expect(encodeBase64(text)).toBe(Buffer.from(text).toString('base64'))
        expect(sha256(text)).toBe(createHash('sha256').update(text).digest('hex'))
      }),
    )
  })

  test('sha256 is correct for every padding length', () => {
    for (let length = 0; length < 130; length++) {
      const text = 'a'.repeat(length)
      expect(sha256(text)).toBe(createHash('sha256').update(text).digest('hex'))
    }
  })

  test('decodeBase64 reverses base64', async () => {
    await fc.assert(
      fc.property(
        anyText.filter((text) => !text.includes('\ufffd')),
        (text) => {
          expect(decodeBase64(encodeBase64(text))).toBe(text)
        },
      ),
    )
  })

  test('decodeBase64 accepts an encoded replacement character', () => {
    expect(decodeBase64('77+9')).toBe('\ufffd')
  })

  test('a large binary file survives as a Go string', () => {
    const bytes = Uint8Array.from({ length: 200_000 }, (_, index) => index * 37)
    expect(Buffer.compare(goStringToBytes(bytesToGoString(bytes)), bytes)).toBe(0)
  })

  test.each(['a', 'YQ', 'YQ=', '!!!!', '/w=='])('decodeBase64 rejects %s', (text) => {
    expect(decodeBase64(text)).toBeNull()
  })
})
