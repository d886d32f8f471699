import * as fc from 'fast-check'
import { deflateSync } from 'fflate'
import { expect, test } from 'vitest'
import { crc24, fromBase64url, inflate, toBase64url } from './bytes.ts'

test('base64url preserves any bytes', async () => {
  await fc.assert(
    fc.property(fc.uint8Array(), (bytes) => {
      expect(fromBase64url(toBase64url(bytes))).toEqual(bytes)
    }),
  )
})

test.each([
  ['f', 'Zg'],
  ['fo', 'Zm8'],
  ['foobar', 'Zm9vYmFy'],
])('%s is encoded as in RFC 4648, without padding', (text, encoded) =>
  expect(toBase64url(new TextEncoder().encode(text))).toBe(encoded),
)

test.each(['Zm9vY', 'Zg==', 'Zm+v'])('%s is not base64url', (text) => expect(fromBase64url(text)).toBeNull())

test('the checksum is that of RFC 4880', () =>
  expect(crc24(new TextEncoder().encode('123456789'))).toBe(0x21cf02))

test('inflating stops soon after the limit', () => {
  expect(inflate(deflateSync(new Uint8Array(3e7)), 1_048_576)).toBeNull()
  expect(inflate(deflateSync(new Uint8Array(1000)), 1000)?.length).toBe(1000)
  expect(inflate(deflateSync(new Uint8Array(1001)), 1000)).toBeNull()
})

// Without compression, deflate adds 5 bytes. The input is read in pieces of 1024 bytes.
test.each([1018, 1019, 1020, 2043])('%i bytes are inflated whole, or not at all', (length) => {
  const bytes = Uint8Array.from({ length }, (_, index) => index % 251)
  const packed = deflateSync(new Uint8Array([...bytes, 0]), { level: 0 })
  expect(inflate(deflateSync(bytes, { level: 0 }), 9999)?.join()).toBe(bytes.join())
  expect(inflate(packed.subarray(0, -1), 9999)).toBeNull()
})
