import { sha256 as hash } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'

// Encodes UTF-8, base64 and SHA-256 with the same results as Go, which we need to render charts exactly like
// Helm.

// Browsers, workers and Node all have `btoa` and `atob`. They are declared here so that this file does not
// depend on the type definitions of any one runtime.
declare function btoa(bytes: string): string
declare function atob(encoded: string): string

/**
 * The number of arguments of a call is limited, so `String.fromCharCode` gets at most this many bytes at
 * once.
 */
const maxBytesPerCall = 4096

const firstNonAsciiByte = 0x80
const replacementCharacter = '\ufffd'

interface DecodedCharacter {
  readonly codePoint: number
  readonly byteCount: number
}

/** As in Go, an invalid sequence yields the replacement character and consumes one byte. */
const invalidSequence: DecodedCharacter = { codePoint: 0xfffd, byteCount: 1 }

/** The smallest code point that needs 2, 3 or 4 bytes. A smaller one in that many bytes is invalid. */
const minCodePointByByteCount: Readonly<Record<number, number>> = { 2: 0x80, 3: 0x800, 4: 0x10000 }
const maxCodePoint = 0x10ffff

/**
 * A "Go string" is a JavaScript string that can hold any bytes, as strings in Go can. A byte that is not
 * valid UTF-8 is escaped by adding 0xdc00 to it: 0xff becomes `\udcff`. The result is an unpaired surrogate,
 * which valid text never has.
 */
const escapedByteBase = 0xdc00
/** Captures an invalid byte in a Go string: a low surrogate that does not follow a high one. */
const escapedBytePattern = /(?<![\ud800-\udbff])([\udc80-\udcff])/

/** Encodes a string as UTF-8. Unpaired surrogates become the replacement character. */
export const encodeUtf8: (text: string) => Uint8Array = utf8ToBytes

/** Decodes UTF-8; each invalid byte becomes the replacement character, as in Go. */
export function decodeUtf8(bytes: Uint8Array): string {
  let text = ''
  let offset = 0
  while (offset < bytes.length) {
    const asciiLength = measureAsciiChunk(bytes, offset)
    if (asciiLength > 0) {
      text += bytesToCharacters(bytes.subarray(offset, offset + asciiLength))
      offset += asciiLength
    } else {
      const { codePoint, byteCount } = decodeCharacter(bytes, offset)
      text += String.fromCodePoint(codePoint)
      offset += byteCount
    }
  }
  return text
}

/** Counts the consecutive ASCII bytes from an offset on, up to `maxBytesPerCall`. */
function measureAsciiChunk(bytes: Uint8Array, start: number): number {
  const limit = Math.min(bytes.length, start + maxBytesPerCall)
  let end = start
  while (end < limit && (bytes[end] ?? 0) < firstNonAsciiByte) end++
  return end - start
}

/**
 * Returns one character for each byte. The bytes are passed as an array, because spreading them takes 7 times
 * as long.
 */
function bytesToCharacters(bytes: Uint8Array): string {
  return Reflect.apply(String.fromCharCode, null, bytes) as string
}

function decodeCharacter(bytes: Uint8Array, start: number): DecodedCharacter {
  const firstByte = bytes[start] ?? 0
  if (firstByte < firstNonAsciiByte) return { codePoint: firstByte, byteCount: 1 }
  const canStartSequence = firstByte >= 0xc2 && firstByte <= 0xf4
  if (!canStartSequence) return invalidSequence
  const byteCount = getSequenceLength(firstByte)
  // The first byte is 110xxxxx, 1110xxxx or 11110xxx, and each further one is 10xxxxxx. The x bits form the
  // code point.
  let codePoint = firstByte & (0b0111_1111 >> byteCount)
  for (let index = 1; index < byteCount; index++) {
    const byte = bytes[start + index] ?? 0
    const isContinuationByte = (byte & 0b1100_0000) === 0b1000_0000
    if (!isContinuationByte) return invalidSequence
    codePoint = (codePoint << 6) | (byte & 0b0011_1111)
  }
  const isOverlong = codePoint < (minCodePointByByteCount[byteCount] ?? 0)
  return isOverlong || !isValidCodePoint(codePoint) ? invalidSequence : { codePoint, byteCount }
}

/** Returns the number of bytes of the UTF-8 sequence that starts with a byte beyond ASCII. */
function getSequenceLength(firstByte: number): number {
  if (firstByte >= 0b1111_0000) return 4
  return firstByte >= 0b1110_0000 ? 3 : 2
}

/** Checks whether UTF-8 can encode a code point: it must be within Unicode, and not a surrogate. */
export function isValidCodePoint(codePoint: number): boolean {
  const isSurrogate = codePoint >= 0xd800 && codePoint <= 0xdfff
  return codePoint <= maxCodePoint && !isSurrogate
}

/**
 * Decodes UTF-8 and escapes each invalid byte, so that binary files survive Helm's `.Files.Get` and `b64enc`.
 * A replacement character in the input looks like a decoding error, so its three bytes are escaped too.
 */
export function bytesToGoString(bytes: Uint8Array): string {
  const text = decodeUtf8(bytes)
  if (!text.includes(replacementCharacter)) return text
  let goString = ''
  let offset = 0
  while (offset < bytes.length) {
    const { codePoint, byteCount } = decodeCharacter(bytes, offset)
    if (codePoint === invalidSequence.codePoint) {
      goString += String.fromCharCode(escapedByteBase + (bytes[offset] ?? 0))
      offset++
    } else {
      goString += String.fromCodePoint(codePoint)
      offset += byteCount
    }
  }
  return goString
}

/** Reverses `bytesToGoString`. Other strings are encoded as UTF-8. */
export function goStringToBytes(text: string): Uint8Array {
  if (!escapedBytePattern.test(text)) return encodeUtf8(text)
  // `split` alternates between ordinary text and the captured bytes.
  const chunks = text.split(escapedBytePattern).map((piece, index) => {
    const isEscapedByte = index % 2 === 1
    return isEscapedByte ? Uint8Array.of(piece.charCodeAt(0) - escapedByteBase) : encodeUtf8(piece)
  })
  return joinChunks(chunks)
}

function joinChunks(chunks: readonly Uint8Array[]): Uint8Array {
  const totalLength = chunks.reduce((sum, chunk) => sum + chunk.length, 0)
  const bytes = new Uint8Array(totalLength)
  let offset = 0
  for (const chunk of chunks) {
    bytes.set(chunk, offset)
    offset += chunk.length
  }
  return bytes
}

/** Encodes the UTF-8 bytes of a string as standard base64, with padding. */
export function encodeBase64(text: string): string {
  // ASCII needs no conversion to bytes. That saves time, because the config is encoded on every keystroke.
  const isAscii = !/[\u0080-\uffff]/.test(text)
  return isAscii ? btoa(text) : encodeBase64Bytes(encodeUtf8(text))
}

/** Standard base64, with padding. */
export function encodeBase64Bytes(bytes: Uint8Array): string {
  let characters = ''
  for (let offset = 0; offset < bytes.length; offset += maxBytesPerCall)
    characters += bytesToCharacters(bytes.subarray(offset, offset + maxBytesPerCall))
  return btoa(characters)
}

/** SHA-256 of the UTF-8 bytes of a string, in lowercase hexadecimal. Synchronous, unlike the browser's. */
export const sha256 = (text: string): string => bytesToHex(hash(encodeUtf8(text)))

export const hashBytes = (bytes: Uint8Array): string => bytesToHex(hash(bytes))

/**
 * The encodings that take most of the time when a chart is rendered. A caller can pass faster ones, if its
 * runtime has them. Both encode a string's UTF-8 bytes.
 */
export interface ChartRenderEncoders {
  /** Standard base64, with padding. */
  base64(text: string): string
  /** SHA-256 in lowercase hexadecimal. */
  sha256(text: string): string
}

/** The default encoders, which run in every JavaScript runtime. */
export const portableRenderEncoders: ChartRenderEncoders = { base64: encodeBase64, sha256 }

/** Standard base64 with padding; line breaks are ignored, spaces are not. */
export function isBase64(text: string): boolean {
  const textWithoutLineBreaks = /[\r\n]/.test(text) ? text.replaceAll(/[\r\n]/g, '') : text
  return textWithoutLineBreaks.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(textWithoutLineBreaks)
}

/**
 * Decodes standard base64 to text, and ignores newlines. Returns null if the base64 is invalid, or if the
 * bytes are not valid UTF-8.
 */
export function decodeBase64(encoded: string): string | null {
  const bytes = decodeBase64Bytes(encoded)
  if (!bytes) return null
  const text = decodeUtf8(bytes)
  // Each invalid byte becomes a replacement character of three bytes, so it makes the text longer.
  const isValidUtf8 = !text.includes(replacementCharacter) || encodeUtf8(text).length === bytes.length
  return isValidUtf8 ? text : null
}

/** Decodes standard base64 to bytes. Returns null if it is invalid. */
export function decodeBase64Bytes(encoded: string): Uint8Array | null {
  if (!isBase64(encoded)) return null
  const characters = atob(encoded)
  const bytes = new Uint8Array(characters.length)
  for (let offset = 0; offset < bytes.length; offset++) bytes[offset] = characters.charCodeAt(offset)
  return bytes
}
