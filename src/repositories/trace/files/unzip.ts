import { t } from '../../../i18n/index.ts'
import { decodeUtf8 } from '../../../core/text/go/encodings.ts'
import { toNormalizedPath } from '../index.ts'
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
  /**
   * A larger file is "oversized". It is not imported, but may be unpacked to see whether it is about
   * vCluster.
   */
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
    // A file is unpacked only if it turns out to be needed. `maxBytes` depends on the kind of file.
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
 * Creates an unpacker that stops after `zipLimits.unpackedBytes`. Normal and oversized files each have that
 * limit for themselves, so that a few huge files do not cause the whole zip file to be rejected:
 * - If the normal files exceed the limit, `isOverTotalLimit` is true.
 * - If the oversized files exceed the limit, further oversized files are skipped.
 */
function createLimitedUnpacker(archive: ZipArchive) {
  const totalBytes = { normalFiles: 0, oversizedFiles: 0 }
  const unpack = (entry: ZipEntry, maxBytes: number): Uint8Array | UnreadReason => {
    const sizeClass = entry.claimedSize > zipLimits.singleFileBytes ? 'oversizedFiles' : 'normalFiles'
    // `unpackZipEntry` refuses an entry above `maxBytes`, so such an entry adds nothing to the total.
    const willBeUnpacked = entry.claimedSize <= maxBytes
    if (willBeUnpacked) totalBytes[sizeClass] += entry.claimedSize
    if (totalBytes[sizeClass] > zipLimits.unpackedBytes) return 'too-large'
    return unpackZipEntry(archive, entry, maxBytes)
  }
  const isOverTotalLimit = (): boolean => totalBytes.normalFiles > zipLimits.unpackedBytes
  return { unpack, isOverTotalLimit }
}

/** Creates an entry that is known to be unread from the start. The `reason` is then always recorded. */
function createUnreadEntry(name: string, reason: UnreadReason): FolderEntry {
  return { name, readerOrUnreadReason: reason }
}

/** Creates an entry with a reader that fails. The `reason` is then recorded only if the file is needed. */
function createEntryThatFailsOnRead(name: string, reason: UnreadReason): FolderEntry {
  const failToRead = async (): Promise<UnreadReason> => reason
  return { name, readerOrUnreadReason: failToRead }
}

/** Creates the folder entry for a symbolic link, whose content is the path of its target. */
function createSymlinkEntry(
  name: string,
  content: Uint8Array | UnreadReason,
  existingPaths: ReadonlySet<string>,
): FolderEntry {
  const isUnreadable = typeof content === 'string'
  if (isUnreadable) return createUnreadEntry(name, 'damaged')
  const writtenTarget = decodeUtf8(content)
  // The target is relative to the folder that contains the link.
  const targetPath = toNormalizedPath(name, '..', writtenTarget)
  const leavesArchive = writtenTarget.startsWith('/') || targetPath.split('/')[0] === '..'
  if (leavesArchive) {
    // The user is always told about a link that may be a folder, because the folder may contain files that we
    // need.
    const mayBeFolder = !fileExtensionPattern.test(name)
    return mayBeFolder ? createUnreadEntry(name, 'outside') : createEntryThatFailsOnRead(name, 'outside')
  }
  if (!existingPaths.has(targetPath)) return createEntryThatFailsOnRead(name, 'broken-link')
  // A working link is not read itself, because its target has an entry of its own. The reason `link` is not
  // an error.
  return { ...createUnreadEntry(name, 'link'), symlinkTarget: targetPath }
}

/** For `a/b/c.yaml`, returns the empty path of the root, `a` and `a/b`. */
function listParentFolders(filePath: string): readonly string[] {
  const segments = filePath.split('/')
  return segments.map((_, index) => segments.slice(0, index).join('/'))
}

function reject(message: string): ZipRejection {
  return { ok: false, message }
}
