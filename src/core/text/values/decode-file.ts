import { decodeUtf8 } from '../go/encodings.ts'
import { type RepairedText, repairLineEnds } from './line-ends.ts'

// Turns the bytes of an opened file into text, and detects its encoding.

/** Helm reads only `utf-8`. */
export type FileEncoding = 'utf-8' | 'utf-16' | 'windows-1252'

export interface DecodedFile extends RepairedText {
  readonly encoding: FileEncoding
  /**
   * The file starts with a UTF-8 byte order mark. The mark is not in `text`, but a diff that edits the file's
   * first line must include the mark.
   */
  readonly hasByteOrderMark?: true
}

type ByteOrder = 'little-endian' | 'big-endian'

const firstByteInCodePointTable = 0x80
/**
 * The Unicode code points of the bytes 0x80 to 0x9f in Windows-1252. An unassigned byte gets 0, a control
 * character, so that a file with it counts as binary.
 */
const windows1252CodePoints = [
  0x20ac, 0, 0x201a, 0x0192, 0x201e, 0x2026, 0x2020, 0x2021, 0x02c6, 0x2030, 0x0160, 0x2039, 0x0152, 0,
  0x017d, 0, 0, 0x2018, 0x2019, 0x201c, 0x201d, 0x2022, 0x2013, 0x2014, 0x02dc, 0x2122, 0x0161, 0x203a,
  0x0153, 0, 0x017e, 0x0178,
]

const utf8ByteOrderMark = [0xef, 0xbb, 0xbf]
const littleEndianMark = [0xff, 0xfe]
const bigEndianMark = [0xfe, 0xff]
/** The decoder writes this character for bytes that are not valid UTF-8. */
const replacementCharacter = '\ufffd'
const replacementCharacterBytes = [0xef, 0xbf, 0xbd]

/**
 * The characters that show that a file is not text. Almost any bytes are valid in Windows-1252, so there
 * every control character counts, except for white space.
 */
const binaryPatternsByEncoding: Readonly<Record<FileEncoding, RegExp>> = {
  'utf-8': /\0/,
  'utf-16': /\0/,
  'windows-1252': /(?![\t\n\f\r])\p{Cc}/u,
}

/**
 * Returns the text of a file in UTF-8, UTF-16 or the encoding of old Windows editors, without its byte order
 * mark or damaged line ends. Returns null if it is not text.
 */
export function decodeFile(bytes: Uint8Array): DecodedFile | null {
  const byteOrder = detectUtf16ByteOrder(bytes)
  const isTruncatedUtf16 = byteOrder !== null && bytes.length % 2 === 1
  if (isTruncatedUtf16) return null
  const { text: textWithMark, encoding } = byteOrder
    ? decodeUtf16(bytes, byteOrder)
    : decodeUtf8OrWindows(bytes)
  const text = textWithMark.replace(/^\ufeff/, '')
  if (binaryPatternsByEncoding[encoding].test(text)) return null
  const hasUtf8Mark = encoding === 'utf-8' && hasBytes(bytes, utf8ByteOrderMark)
  return { ...repairLineEnds(text), encoding, ...(hasUtf8Mark && { hasByteOrderMark: true }) }
}

/**
 * Returns the byte order of a UTF-16 file, or null if the file is not UTF-16. Such a file usually starts with
 * a byte order mark, as when Windows PowerShell wrote it. Without a mark, we expect an ASCII character first,
 * and look at which of its two bytes is zero.
 */
function detectUtf16ByteOrder(bytes: Uint8Array): ByteOrder | null {
  if (hasBytes(bytes, littleEndianMark)) return 'little-endian'
  if (hasBytes(bytes, bigEndianMark)) return 'big-endian'
  if (bytes.length < 2 || bytes.length % 2 === 1) return null
  const [firstByte, secondByte] = bytes
  if (firstByte === 0 && secondByte !== 0) return 'big-endian'
  if (firstByte !== 0 && secondByte === 0) return 'little-endian'
  return null
}

function decodeUtf16(bytes: Uint8Array, byteOrder: ByteOrder): DecodedFile {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const characters: string[] = []
  for (let offset = 0; offset + 1 < bytes.length; offset += 2) {
    characters.push(String.fromCharCode(view.getUint16(offset, byteOrder === 'little-endian')))
  }
  return { text: characters.join(''), encoding: 'utf-16' }
}

function decodeUtf8OrWindows(bytes: Uint8Array): DecodedFile {
  const text = decodeUtf8(bytes)
  // A replacement character is no sign of invalid UTF-8 if the file itself contains one.
  const isValidUtf8 =
    !text.includes(replacementCharacter) ||
    bytes.some((_, offset) => hasBytes(bytes, replacementCharacterBytes, offset))
  if (isValidUtf8) return { text, encoding: 'utf-8' }
  return { text: Array.from(bytes, decodeWindows1252Byte).join(''), encoding: 'windows-1252' }
}

function decodeWindows1252Byte(byte: number): string {
  // Any byte outside the table has the same number as its character in Unicode.
  const specialCodePoint = windows1252CodePoints[byte - firstByteInCodePointTable]
  return String.fromCharCode(specialCodePoint ?? byte)
}

/** Checks whether a sequence of bytes stands at an offset, by default at the start. */
function hasBytes(bytes: Uint8Array, sequence: readonly number[], offset = 0): boolean {
  return sequence.every((byte, index) => bytes[offset + index] === byte)
}
