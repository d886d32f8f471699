import { sha256 as hash } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'

/** Encodes a string as UTF-8. Unpaired surrogates become the replacement character. */
export const encodeUtf8: (text: string) => Uint8Array = utf8ToBytes

/** Decodes UTF-8; each invalid byte becomes the replacement character, as in Go. */
export function decodeUtf8(bytes: Uint8Array): string {
  let text = ''
  for (let i = 0; i < bytes.length;) {
    const end = endOfAscii(bytes, i)
    if (end > i) text += byteCharacters(bytes.subarray(i, end))
    i = end
    if (i === bytes.length || (bytes[i] ?? 0) < 0x80) continue
    const [code, width] = characterAt(bytes, i)
    text += String.fromCodePoint(code)
    i += width
  }
  return text
}

/** Maximum number of bytes passed as arguments of one call. */
const longestRun = 4096

/** One character for each byte. They are passed as an array, because spreading takes 7 times as long. */
const byteCharacters = (bytes: Uint8Array): string =>
  Reflect.apply(String.fromCharCode, null, bytes) as string

function endOfAscii(bytes: Uint8Array, start: number): number {
  const limit = Math.min(bytes.length, start + longestRun)
  let end = start
  while (end < limit && (bytes[end] ?? 0) < 0x80) end++
  return end
}

const lowest = [0, 0, 0x80, 0x800, 0x10000]

function characterAt(bytes: Uint8Array, start: number): readonly [code: number, width: number] {
  const first = bytes[start] ?? 0
  if (first < 0x80) return [first, 1]
  const width = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : 2
  if (first < 0xc2 || first > 0xf4) return [0xfffd, 1]
  let code = first & (0x7f >> width)
  for (let i = 1; i < width; i++) {
    const next = bytes[start + i] ?? 0
    if ((next & 0xc0) !== 0x80) return [0xfffd, 1]
    code = (code << 6) | (next & 0x3f)
  }
  const valid = code >= (lowest[width] ?? 0) && code <= 0x10ffff && (code < 0xd800 || code > 0xdfff)
  return valid ? [code, width] : [0xfffd, 1]
}

/**
 * Go strings contain arbitrary bytes, JavaScript strings UTF-16. An invalid byte becomes an unpaired surrogate, which no other string has,
 * so that binary files survive `.Files.Get` and `b64enc`.
 */
export function textOfBytes(bytes: Uint8Array): string {
  const text = decodeUtf8(bytes)
  if (!text.includes('\ufffd')) return text
  let out = ''
  for (let at = 0; at < bytes.length;) {
    const [first = 0] = bytes.subarray(at, at + 1)
    const width = first < 0x80 ? 1 : first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : 2
    const character = decodeUtf8(bytes.subarray(at, at + width))
    const isWhole = character.length > 0 && Array.from(character).length === 1 && character !== '\ufffd'
    out += isWhole ? character : String.fromCharCode(0xdc00 + first)
    at += isWhole ? width : 1
  }
  return out
}

/** Whether a string contains invalid bytes. */
const isBinary = (text: string): boolean => /(?<![\ud800-\udbff])[\udc80-\udcff]/.test(text)

/** Reverses `textOfBytes`; other strings are encoded as UTF-8. */
export function bytesOf(text: string): Uint8Array {
  if (!isBinary(text)) return encodeUtf8(text)
  const pieces = text.split(/(?<![\ud800-\udbff])([\udc80-\udcff])/)
  const parts = pieces.map((piece, i) =>
    i % 2 === 1 ? Uint8Array.of(piece.charCodeAt(0) - 0xdc00) : encodeUtf8(piece),
  )
  const bytes = new Uint8Array(parts.reduce((size, part) => size + part.length, 0))
  let at = 0
  for (const part of parts) {
    bytes.set(part, at)
    at += part.length
  }
  return bytes
}

/** Browsers, workers and Node all have these. */
declare function btoa(bytes: string): string
declare function atob(encoded: string): string

/** Encodes the UTF-8 bytes of a string as standard base64, with padding. The config is encoded on every keystroke, and is usually ASCII. */
export const base64 = (text: string): string =>
  /[\u0080-\uffff]/.test(text) ? base64Of(encodeUtf8(text)) : btoa(text)

/** Standard base64, with padding. */
export function base64Of(bytes: Uint8Array): string {
  let characters = ''
  for (let at = 0; at < bytes.length; at += longestRun)
    characters += byteCharacters(bytes.subarray(at, at + longestRun))
  return btoa(characters)
}

/** SHA-256 of the UTF-8 bytes of a string, in lowercase hexadecimal. Synchronous, unlike the browser's. */
export const sha256 = (text: string): string => bytesToHex(hash(encodeUtf8(text)))

/**
 * The encodings that take most of a render's time, so that the host environment can provide faster ones. Both encode a string's UTF-8
 * bytes.
 */
export interface FastEncodings {
  /** Standard base64, with padding. */
  base64(text: string): string
  /** SHA-256 in lowercase hexadecimal. */
  sha256(text: string): string
}

/** The built-in implementation, which runs everywhere. */
export const codec: FastEncodings = { base64, sha256 }

/** Standard base64 with padding; line breaks are ignored, spaces are not. */
export function isBase64(text: string): boolean {
  const compact = /[\r\n]/.test(text) ? text.replaceAll(/[\r\n]/g, '') : text
  return compact.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(compact)
}

/** Decodes standard base64 to UTF-8 text and ignores newlines. Null if it is invalid. */
export function decodeBase64(encoded: string): string | null {
  const bytes = base64Bytes(encoded)
  const text = bytes && decodeUtf8(bytes)
  return text?.includes('\ufffd') ? null : text
}

/** The same for any bytes. */
export function base64Bytes(encoded: string): Uint8Array | null {
  if (!isBase64(encoded)) return null
  const characters = atob(encoded)
  const bytes = new Uint8Array(characters.length)
  for (let at = 0; at < bytes.length; at++) bytes[at] = characters.charCodeAt(at)
  return bytes
}
