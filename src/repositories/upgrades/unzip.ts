import { t } from '../../i18n/index.ts'
import { decodeUtf8 } from '../../core/text/go/encodings.ts'
import { toNormalizedPath } from '../evaluate/index.ts'
import type { NamedFile } from './identify.ts'
import { isInIgnoredFolder, type FolderEntry, readRelevantEntries } from './read-entries.ts'
import type { UnreadReason } from './unread.ts'
import { openZipArchive, readZipEntry, unpackZipEntry, type ZipArchive, type ZipEntry } from './zip-format.ts'

// Reads a repository from a zip file. The file is not trusted, so its sizes and counts are limited.

const bytesPerMebibyte = 1024 ** 2

/** These limits are far above the size of real repositories. docs/limits.md lists them. */
export const zipLimits = {
  zipFileBytes: 20 * bytesPerMebibyte,
  /** The sum for all files that are read. */
  unpackedBytes: 50 * bytesPerMebibyte,
  /** The import reads this much of one file. */
  singleFileBytes: bytesPerMebibyte,
  /** This also counts the entries that are not read. */
  entryCount: 20_000,
  folderDepth: 30,
} as const

const maxSymlinkBytes = 4096
const fileExtensionPattern = /\.\w+$/

/** The reason why a zip file is not read. */
export interface ZipRejection {
  readonly ok: false
  readonly message: string
}

/**
 * Checks whether bytes are a zip file. It starts with `PK`, followed by 3 for its first entry, or by 5 if it
 * is empty.
 */
export const isZip = (data: Uint8Array): boolean =>
  data[0] === 0x50 && data[1] === 0x4b && (data[2] === 3 || data[2] === 5)

/** Reads the files in a zip file like those of a folder. Archives in it are not opened. */
export async function unzip(
  data: Uint8Array,
): Promise<{ readonly ok: true; readonly files: readonly NamedFile[] } | ZipRejection> {
  if (data.length > zipLimits.zipFileBytes)
    return reject(t`The zip file is larger than ${zipLimits.zipFileBytes / bytesPerMebibyte} MiB.`)
  const archive = openZipArchive(data)
  if (!archive) return reject(t`The zip file is damaged.`)
  const listing = listFileEntries(archive)
  if (!listing.ok) return listing

  const unpacker = createLimitedUnpacker(archive)
  const existingPaths = new Set(listing.entries.flatMap(({ name }) => [name, ...listParentFolders(name)]))
  const folderEntries = listing.entries.map((entry): FolderEntry => {
    if (entry.isSymlink)
      return createSymlinkEntry(entry.name, unpacker.unpack(entry, maxSymlinkBytes), existingPaths)
    const readContent = async (maxBytes: number) => unpacker.unpack(entry, maxBytes)
    return { name: entry.name, readerOrUnreadReason: readContent }
  })
  const files = await readRelevantEntries(folderEntries)
  if (unpacker.isOverTotalLimit())
    return reject(
      t`The zip file contains more than ${zipLimits.unpackedBytes / bytesPerMebibyte} MiB of text.`,
    )
  return { ok: true, files }
}

/** Lists the files of a zip file, sorted, without those in folders such as `.git`. */
function listFileEntries(
  archive: ZipArchive,
): { readonly ok: true; readonly entries: readonly ZipEntry[] } | ZipRejection {
  if (archive.entryCount > zipLimits.entryCount)
    return reject(t`The zip file contains more than ${zipLimits.entryCount} files.`)
  const entries: ZipEntry[] = []
  let recordOffset = archive.firstRecordOffset
  for (let index = 0; index < archive.entryCount; index++) {
    const entry = readZipEntry(archive, recordOffset)
    if (!entry) return reject(t`The zip file is damaged.`)
    const folderDepth = entry.name.split('/').length - 1
    if (folderDepth > zipLimits.folderDepth)
      return reject(t`The zip file contains more than ${zipLimits.folderDepth} levels of folders.`)
    const isFolder = entry.name.endsWith('/')
    if (!isFolder && !isInIgnoredFolder(entry.name)) entries.push(entry)
    recordOffset = entry.nextRecordOffset
  }
  return { ok: true, entries: entries.toSorted((a, b) => (a.name < b.name ? -1 : 1)) }
}

/**
 * Creates an unpacker that adds up the sizes of what it unpacks, and stops at the limit. It keeps two totals,
 * so that a few huge files do not cause the whole zip file to be rejected:
 * - If the normal files exceed the limit, `isOverTotalLimit` is true, and the zip file is rejected.
 * - If the files that are too large to import exceed it, further files of that size are skipped.
 */
function createLimitedUnpacker(archive: ZipArchive) {
  const totalBytes = { normalFiles: 0, oversizedFiles: 0 }
  const unpack = (entry: ZipEntry, maxBytes: number): Uint8Array | UnreadReason => {
    const sizeClass = entry.claimedSize > zipLimits.singleFileBytes ? 'oversizedFiles' : 'normalFiles'
    // An entry above `maxBytes` is refused without unpacking it, so it does not count.
    const willBeUnpacked = entry.claimedSize <= maxBytes
    if (willBeUnpacked) totalBytes[sizeClass] += entry.claimedSize
    if (totalBytes[sizeClass] > zipLimits.unpackedBytes) return 'too-large'
    return unpackZipEntry(archive, entry, maxBytes)
  }
  const isOverTotalLimit = (): boolean => totalBytes.normalFiles > zipLimits.unpackedBytes
  return { unpack, isOverTotalLimit }
}

/** Creates the folder entry for a symbolic link, whose content is the path of its target. */
function createSymlinkEntry(
  name: string,
  content: Uint8Array | UnreadReason,
  existingPaths: ReadonlySet<string>,
): FolderEntry {
  const isUnreadable = typeof content === 'string'
  if (isUnreadable) return createAlwaysReportedEntry(name, 'damaged')
  const writtenTarget = decodeUtf8(content)
  // The target is relative to the folder that contains the link.
  const targetPath = toNormalizedPath(name, '..', writtenTarget)
  const leavesArchive = writtenTarget.startsWith('/') || targetPath.split('/')[0] === '..'
  if (leavesArchive) {
    // The user is always told about a link that may be a folder, because the folder may contain files that we
    // need.
    const mayBeFolder = !fileExtensionPattern.test(name)
    return mayBeFolder
      ? createAlwaysReportedEntry(name, 'outside')
      : createEntryThatFailsOnRead(name, 'outside')
  }
  if (!existingPaths.has(targetPath)) return createEntryThatFailsOnRead(name, 'broken-link')
  return { ...createAlwaysReportedEntry(name, 'link'), symlinkTarget: targetPath }
}

/** Creates an entry that is not read, and whose `reason` is passed on even if the file is of no interest. */
function createAlwaysReportedEntry(name: string, reason: UnreadReason): FolderEntry {
  return { name, readerOrUnreadReason: reason }
}

/** Creates an entry whose `reason` is reported only if the file turns out to be needed. */
function createEntryThatFailsOnRead(name: string, reason: UnreadReason): FolderEntry {
  return { name, readerOrUnreadReason: async () => reason }
}

/** For `a/b/c.yaml`, returns the empty path of the root, `a` and `a/b`. */
function listParentFolders(filePath: string): readonly string[] {
  const segments = filePath.split('/')
  return segments.map((_, index) => segments.slice(0, index).join('/'))
}

function reject(message: string): ZipRejection {
  return { ok: false, message }
}
