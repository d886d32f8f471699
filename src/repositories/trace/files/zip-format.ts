import { decodeUtf8 } from '../../../core/text/go/encodings.ts'
import { inflate } from '../../../core/exchange/share/bytes.ts'

// Decodes the binary format of zip files (APPNOTE.TXT of PKWARE, section 4.3). An end record points to the
// directory, which has one record for each entry. That record points to a local header, which the packed
// content follows.

export interface ZipArchive {
  readonly bytes: Uint8Array
  /** A view of the same bytes, for reading numbers. */
  readonly view: DataView
  readonly entryCount: number
  readonly firstRecordOffset: number
}

/** A file, folder or symbolic link, as its record in the directory describes it. */
export interface ZipEntry {
  readonly name: string
  /** The size of the unpacked content in bytes. It is verified when the content is unpacked. */
  readonly claimedSize: number
  /** The content of a symbolic link is the path of its target. */
  readonly isSymlink: boolean
  readonly recordOffset: number
  readonly nextRecordOffset: number
}

// Each kind of record starts with its signature. `size` excludes the fields of variable length, such as the
// name.
const endRecord = { signature: 0x06054b50, size: 22, offsets: { entryCount: 10, directoryOffset: 16 } }
const entryRecord = {
  signature: 0x02014b50,
  size: 46,
  offsets: {
    flags: 8,
    method: 10,
    checksum: 16,
    packedSize: 20,
    unpackedSize: 24,
    nameLength: 28,
    extraLength: 30,
    commentLength: 32,
    unixMode: 40,
    headerOffset: 42,
  },
}
const localHeader = { signature: 0x04034b50, size: 30, offsets: { nameLength: 26, extraLength: 28 } }

/** Only a comment can follow the end record. */
const maxCommentBytes = 65_535
const encryptedFlag = 1
const compressionMethods = { stored: 0, deflate: 8 }

/** These bits of a Unix mode are the type of the file (`S_IFMT`). */
const fileTypeMask = 0xf000
const symlinkFileType = 0xa000

/** Finds the directory of a zip file. Returns null if the file is damaged. */
export function openZipArchive(bytes: Uint8Array): ZipArchive | null {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  // The end record is searched backwards, because the length of the comment after it is unknown.
  const highestOffset = bytes.length - endRecord.size
  const lowestOffset = Math.max(0, highestOffset - maxCommentBytes)
  for (let offset = highestOffset; offset >= lowestOffset; offset--) {
    if (readUint32(view, offset) !== endRecord.signature) continue
    const entryCount = readUint16(view, offset + endRecord.offsets.entryCount)
    const firstRecordOffset = readUint32(view, offset + endRecord.offsets.directoryOffset)
    return { bytes, view, entryCount, firstRecordOffset }
  }
  return null
}

/** Reads one record of the directory. Returns null if it is damaged. */
export function readZipEntry({ bytes, view }: ZipArchive, recordOffset: number): ZipEntry | null {
  const { offsets } = entryRecord
  const nameStart = recordOffset + entryRecord.size
  if (nameStart > bytes.length || readUint32(view, recordOffset) !== entryRecord.signature) return null
  const nameEnd = nameStart + readUint16(view, recordOffset + offsets.nameLength)
  const extraLength = readUint16(view, recordOffset + offsets.extraLength)
  const commentLength = readUint16(view, recordOffset + offsets.commentLength)
  const unixMode = readUint16(view, recordOffset + offsets.unixMode)
  return {
    name: decodeUtf8(bytes.subarray(nameStart, nameEnd)),
    claimedSize: readUint32(view, recordOffset + offsets.unpackedSize),
    isSymlink: (unixMode & fileTypeMask) === symlinkFileType,
    recordOffset,
    nextRecordOffset: nameEnd + extraLength + commentLength,
  }
}

/**
 * Unpacks and verifies the content of an entry, unless it has more than `maxBytes`. An encrypted entry counts
 * as damaged.
 */
export function unpackZipEntry(
  archive: ZipArchive,
  entry: ZipEntry,
  maxBytes: number,
): Uint8Array | 'damaged' | 'too-large' {
  const { view } = archive
  const { recordOffset, claimedSize } = entry
  const { offsets } = entryRecord
  const isEncrypted = (readUint16(view, recordOffset + offsets.flags) & encryptedFlag) !== 0
  const packedContent = findPackedContent(archive, entry)
  if (isEncrypted || !packedContent) return 'damaged'
  if (claimedSize > maxBytes) return 'too-large'
  const content = decompress(readUint16(view, recordOffset + offsets.method), packedContent, claimedSize)
  if (content?.length !== claimedSize) return 'damaged'
  return computeCrc32(content) === readUint32(view, recordOffset + offsets.checksum) ? content : 'damaged'
}

/** Returns the bytes that follow the local header of an entry, or null if there is no such header. */
function findPackedContent({ bytes, view }: ZipArchive, { recordOffset }: ZipEntry): Uint8Array | null {
  const headerOffset = readUint32(view, recordOffset + entryRecord.offsets.headerOffset)
  const headerEnd = headerOffset + localHeader.size
  if (headerEnd > bytes.length || readUint32(view, headerOffset) !== localHeader.signature) return null
  const nameLength = readUint16(view, headerOffset + localHeader.offsets.nameLength)
  const extraLength = readUint16(view, headerOffset + localHeader.offsets.extraLength)
  const contentStart = headerEnd + nameLength + extraLength
  const packedSize = readUint32(view, recordOffset + entryRecord.offsets.packedSize)
  return bytes.subarray(contentStart, contentStart + packedSize)
}

function decompress(method: number, packedContent: Uint8Array, claimedSize: number): Uint8Array | null {
  // One byte more than the claimed size is enough to show that the claim is false.
  if (method === compressionMethods.deflate) return inflate(packedContent, claimedSize + 1)
  return method === compressionMethods.stored ? packedContent : null
}

const crcPolynomial = 0xedb88320

/** The standard lookup table for CRC-32, the checksum of zip files. */
const crcTable = Uint32Array.from({ length: 256 }, (_, byte) => {
  let sum = byte
  for (let bit = 0; bit < 8; bit++) sum = sum & 1 ? crcPolynomial ^ (sum >>> 1) : sum >>> 1
  return sum
})

function computeCrc32(bytes: Uint8Array): number {
  let sum = -1
  for (const byte of bytes) sum = (crcTable[(sum ^ byte) & 255] ?? 0) ^ (sum >>> 8)
  return ~sum >>> 0
}

const isLittleEndian = true

function readUint16(view: DataView, offset: number): number {
  return view.getUint16(offset, isLittleEndian)
}

function readUint32(view: DataView, offset: number): number {
  return view.getUint32(offset, isLittleEndian)
}
