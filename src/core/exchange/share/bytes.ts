import { concatBytes } from '@noble/hashes/utils.js'
import { Inflate } from 'fflate'

// The byte-level encodings of shared links: base64url, decompression and a checksum.

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'
const valueByCharacter = new Map(Array.from(alphabet, (character, value) => [character, value] as const))

const bitsPerByte = 8
const bitsPerCharacter = 6
const characterMask = 0b111111
const byteMask = 0xff
/** Base64 turns each group of 3 bytes (24 bits) into 4 characters. */
const bytesPerGroup = 3
const charactersPerGroup = 4
const lowest24BitsMask = 0xffffff

/**
 * Encodes bytes as base64url without padding (RFC 4648 section 5). Implemented here because the core has
 * neither `btoa` nor `Buffer`.
 */
export function toBase64url(bytes: Uint8Array): string {
  let text = ''
  for (let offset = 0; offset < bytes.length; offset += bytesPerGroup) {
    text += encodeGroup(bytes.subarray(offset, offset + bytesPerGroup))
  }
  return text
}

/** Encodes 1, 2 or 3 bytes as 2, 3 or 4 characters, starting with the highest bits. */
function encodeGroup(bytes: Uint8Array): string {
  const [highByte = 0, middleByte = 0, lowByte = 0] = bytes
  const groupBits = (highByte << 16) | (middleByte << 8) | lowByte
  const characterCount = bytes.length + 1
  let text = ''
  let unreadBitCount = bytesPerGroup * bitsPerByte
  while (text.length < characterCount) {
    unreadBitCount -= bitsPerCharacter
    text += alphabet[(groupBits >> unreadBitCount) & characterMask]
  }
  return text
}

/** Decodes base64url; null if the text has invalid characters or an impossible length. */
export function fromBase64url(text: string): Uint8Array | null {
  // A single last character has only 6 bits, which is less than a byte.
  if (text.length % charactersPerGroup === 1) return null
  const bytes = new Uint8Array(Math.floor((text.length * bytesPerGroup) / charactersPerGroup))
  let bitBuffer = 0
  let unwrittenBitCount = 0
  let byteCount = 0
  for (const character of text) {
    const value = valueByCharacter.get(character)
    if (value === undefined) return null
    // The mask only drops bits that were written long ago, so that the buffer does not overflow.
    bitBuffer = ((bitBuffer << bitsPerCharacter) | value) & lowest24BitsMask
    unwrittenBitCount += bitsPerCharacter
    if (unwrittenBitCount < bitsPerByte) continue
    unwrittenBitCount -= bitsPerByte
    bytes[byteCount++] = (bitBuffer >> unwrittenBitCount) & byteMask
  }
  return bytes
}

/** The input is inflated in small chunks, so that the limit is checked before much is written. */
const bytesPerInputChunk = 1024

/**
 * Inflates raw deflate data and stops when the output exceeds `maxBytes`, because a short link can expand to
 * gigabytes. Returns null if the data is too long, damaged or truncated.
 * @param dictionary the dictionary that was used for compression
 */
export function inflate(bytes: Uint8Array, maxBytes: number, dictionary?: Uint8Array): Uint8Array | null {
  const outputChunks: Uint8Array[] = []
  let outputByteCount = 0
  const stream = new Inflate(dictionary ? { dictionary } : {}, (chunk) => {
    outputByteCount += chunk.length
    if (outputByteCount > maxBytes) throw new RangeError('too long')
    outputChunks.push(chunk)
  })
  try {
    // The stream needs a last chunk, even if the input is empty.
    let isLastChunk = false
    for (let start = 0; !isLastChunk; start += bytesPerInputChunk) {
      const end = start + bytesPerInputChunk
      isLastChunk = end >= bytes.length
      stream.push(bytes.subarray(start, end), isLastChunk)
    }
  } catch {
    // fflate throws for damaged data, and the size limit above throws as well.
    return null
  }
  return concatBytes(...outputChunks)
}

const crcInitialValue = 0xb704ce
const crcPolynomial = 0x1864cfb
const crcHighestBit = 0x800000

/**
 * 24-bit cyclic redundancy check (RFC 4880 section 6.1): detects every change within 4 adjacent base64
 * characters.
 */
export function crc24(bytes: Uint8Array): number {
  let crc = crcInitialValue
  for (const byte of bytes) {
    crc ^= byte << 16
    for (let bit = 0; bit < bitsPerByte; bit++) {
      crc = crc & crcHighestBit ? (crc << 1) ^ crcPolynomial : crc << 1
    }
  }
  return crc & lowest24BitsMask
}
