import { t } from '../../i18n/index.ts'
import { decodeUtf8 } from '../../core/text/go/encodings.ts'
import { toNormalizedPath } from '../evaluate/index.ts'
import { inflate } from '../../core/exchange/share/bytes.ts'
import type { NamedFile } from './identify.ts'
import { isInIgnoredFolder, type FolderEntry, readRelevantEntries } from './read-entries.ts'
import type { UnreadReason } from './unread.ts'

// Reads a repository from a zip file. The file is not trusted, so its sizes and counts are limited.

/** These limits are far above the size of real repositories. docs/limits.md lists them. */
export const zipLimits = {
  /** The zip file, in bytes. */
  packed: 20 * 1024 ** 2,
  /** All files that are read, in bytes. */
  unpacked: 50 * 1024 ** 2,
  /**
   * One file, in bytes: as much as the import reads. Longer files share a second budget of `unpacked` bytes.
   */
  file: 1024 ** 2,
  /** All entries, also those that are not read. */
  entries: 20_000,
  /** The depth of nested folders. */
  folders: 30,
} as const

/** The reason why a zip file is not read. */
export interface ZipRejection {
  readonly ok: false
  readonly message: string
}

const reject = (message: string): ZipRejection => ({ ok: false, message })

/**
 * Checks whether bytes are a zip file. It starts with `PK`, followed by 3 for its first entry, or by 5 if it
 * is empty.
 */
export const isZip = (data: Uint8Array): boolean =>
  data[0] === 0x50 && data[1] === 0x4b && (data[2] === 3 || data[2] === 5)

/** Sizes and signatures from the specification of PKWARE (APPNOTE.TXT, 4.3). */
const recordBytes = { end: 22, comment: 65_535, entry: 46, local: 30 } as const
const signatures = { end: 0x06054b50, entry: 0x02014b50, local: 0x04034b50 } as const

/**
 * The offsets of fields in the three kinds of record: the end of the file, an entry in its list, and the
 * header before each content.
 */
const endFields = { entryCount: 10, directoryOffset: 16 } as const
const entryFields = {
  flags: 8,
  method: 10,
  checksum: 16,
  packedSize: 20,
  size: 24,
  nameLength: 28,
  extraLength: 30,
  commentLength: 32,
  unixMode: 40,
  headerOffset: 42,
} as const
const localFields = { nameLength: 26, extraLength: 28 } as const

const littleEndian = true
const readUint16 = (view: DataView, offset: number): number => view.getUint16(offset, littleEndian)
const readUint32 = (view: DataView, offset: number): number => view.getUint32(offset, littleEndian)

const toMebibytes = (bytes: number): number => bytes / 1024 ** 2

/** Finds the offset of the list of entries, and their number. Returns null if the data is damaged. */
function findCentralDirectory(view: DataView): { readonly at: number; readonly count: number } | null {
  const lowestOffset = Math.max(0, view.byteLength - recordBytes.end - recordBytes.comment)
  for (let offset = view.byteLength - recordBytes.end; offset >= lowestOffset; offset--)
    if (readUint32(view, offset) === signatures.end)
      return {
        at: readUint32(view, offset + endFields.directoryOffset),
        count: readUint16(view, offset + endFields.entryCount),
      }
  return null
}

/** Unpacks and verifies an entry, unless it has more than `limit` bytes. */
function readContent(
  data: Uint8Array,
  view: DataView,
  entryOffset: number,
  limit: number,
): Uint8Array | UnreadReason {
  const method = readUint16(view, entryOffset + entryFields.method)
  const packedSize = readUint32(view, entryOffset + entryFields.packedSize)
  const size = readUint32(view, entryOffset + entryFields.size)
  const headerOffset = readUint32(view, entryOffset + entryFields.headerOffset)
  const isEncrypted = (readUint16(view, entryOffset + entryFields.flags) & 1) === 1
  if (
    isEncrypted ||
    headerOffset + recordBytes.local > data.length ||
    readUint32(view, headerOffset) !== signatures.local
  )
    return 'damaged'
  if (size > limit) return 'too-large'
  const start =
    headerOffset +
    recordBytes.local +
    readUint16(view, headerOffset + localFields.nameLength) +
    readUint16(view, headerOffset + localFields.extraLength)
  const packedData = data.subarray(start, start + packedSize)
  const content = decompress(method, packedData, size)
  return content?.length === size && crc32(content) === readUint32(view, entryOffset + entryFields.checksum)
    ? content
    : 'damaged'
}

/**
 * Supports the methods "stored" (0) and "deflate" (8). An entry is never unpacked beyond the size that it
 * claims to have.
 */
function decompress(method: number, bytes: Uint8Array, claimedSize: number): Uint8Array | null {
  if (method === 8) return inflate(bytes, claimedSize + 1)
  return method === 0 ? bytes : null
}

/** The standard lookup table for CRC-32, the checksum of zip files. */
const crcTable = Uint32Array.from({ length: 256 }, (_, byte) => {
  let sum = byte
  for (let bit = 0; bit < 8; bit++) sum = sum & 1 ? 0xedb88320 ^ (sum >>> 1) : sum >>> 1
  return sum
})

function crc32(bytes: Uint8Array): number {
  let sum = -1
  for (const byte of bytes) sum = (crcTable[(sum ^ byte) & 255] ?? 0) ^ (sum >>> 8)
  return ~sum >>> 0
}

/** An entry in the list of a zip file. */
interface DirectoryEntry {
  readonly name: string
  /** The offset of its record. */
  readonly at: number
}

/** Reads the files in a zip file like those of a folder. Archives in it are not opened. */
export async function unzip(
  data: Uint8Array,
): Promise<{ readonly ok: true; readonly files: readonly NamedFile[] } | ZipRejection> {
  if (data.length > zipLimits.packed)
    return reject(t`The zip file is larger than ${toMebibytes(zipLimits.packed)} MiB.`)
  const view = new DataView(data.buffer, data.byteOffset, data.byteLength)
  const directoryEntries = listEntries(data, view)
  if ('ok' in directoryEntries) return directoryEntries
  const remainingBytes = { usual: zipLimits.unpacked, long: zipLimits.unpacked }
  const readWithinBudget = (entryOffset: number, limit: number): Uint8Array | UnreadReason => {
    const size = readUint32(view, entryOffset + entryFields.size)
    const kind = size > zipLimits.file ? 'long' : 'usual'
    if (size <= limit) remainingBytes[kind] -= size
    return remainingBytes[kind] < 0 ? 'too-large' : readContent(data, view, entryOffset, limit)
  }
  const names = new Set(directoryEntries.flatMap(({ name }) => [name, ...listParentFolders(name)]))
  const entries = directoryEntries.map(({ name, at }): FolderEntry => {
    if (!isLink(view, at)) return { name, readerOrUnreadReason: async (limit) => readWithinBudget(at, limit) }
    const content = readWithinBudget(at, maxLinkBytes)
    return typeof content === 'string'
      ? { name, readerOrUnreadReason: 'damaged' }
      : createLinkEntry(name, decodeUtf8(content), names)
  })
  const files = await readRelevantEntries(entries)
  return remainingBytes.usual < 0
    ? reject(t`The zip file contains more than ${toMebibytes(zipLimits.unpacked)} MiB of text.`)
    : { ok: true, files }
}

const maxLinkBytes = 4096

/** The highest four bits of a Unix mode are the type of the file. The content of a link is its target. */
const symbolicLinkType = 0xa
const isLink = (view: DataView, entryOffset: number): boolean =>
  readUint16(view, entryOffset + entryFields.unixMode) >> 12 === symbolicLinkType

const listParentFolders = (name: string): readonly string[] =>
  name.split('/').map((_, index, parts) => parts.slice(0, index).join('/'))

function createLinkEntry(name: string, content: string, names: ReadonlySet<string>): FolderEntry {
  const target = toNormalizedPath(name, '..', content)
  if (content.startsWith('/') || target.split('/')[0] === '..')
    // A `read` that is a plain reason is always reported, and a function only if the file is needed. A name
    // without an extension may be a folder, so it is always reported.
    return { name, readerOrUnreadReason: /\.\w+$/.test(name) ? async () => 'outside' : 'outside' }
  return names.has(target)
    ? { name, readerOrUnreadReason: 'link', symlinkTarget: target }
    : { name, readerOrUnreadReason: async () => 'broken-link' }
}

/** Lists the files of a zip file, sorted, without those in folders such as `.git`. */
function listEntries(data: Uint8Array, view: DataView): readonly DirectoryEntry[] | ZipRejection {
  const directory = findCentralDirectory(view)
  if (!directory) return reject(t`The zip file is damaged.`)
  if (directory.count > zipLimits.entries)
    return reject(t`The zip file contains more than ${zipLimits.entries} files.`)
  const directoryEntries: DirectoryEntry[] = []
  for (let index = 0, { at } = directory; index < directory.count; index++) {
    if (at + recordBytes.entry > data.length || readUint32(view, at) !== signatures.entry)
      return reject(t`The zip file is damaged.`)
    const nameLength = readUint16(view, at + entryFields.nameLength)
    const name = decodeUtf8(data.subarray(at + recordBytes.entry, at + recordBytes.entry + nameLength))
    if (name.split('/').length > zipLimits.folders + 1)
      return reject(t`The zip file contains more than ${zipLimits.folders} levels of folders.`)
    if (!name.endsWith('/') && !isInIgnoredFolder(name)) directoryEntries.push({ name, at })
    at +=
      recordBytes.entry +
      nameLength +
      readUint16(view, at + entryFields.extraLength) +
      readUint16(view, at + entryFields.commentLength)
  }
  return directoryEntries.toSorted((a, b) => (a.name < b.name ? -1 : 1))
}
