import { concatBytes } from '@noble/hashes/utils.js'
import { Gunzip } from 'fflate'
import { t } from '../../../i18n/index.ts'
import { decodeUtf8 } from '../../text/go/encodings.ts'
import { type ChartPackageFile } from '../../text/go/template/built-in.ts'

// Unpacks a Helm chart package (`.tgz`), and rejects one that is damaged, too large, or has unsafe paths.

/** Why a chart cannot be used; the message is shown to the user. */
export class ChartRejection extends Error {}

interface TarEntry {
  readonly typeFlag: string
  /** The path in the entry's own header, which has room only for short paths. */
  readonly shortPath: string
  readonly byteCount: number
  readonly content: Uint8Array
}

interface ByteRange {
  readonly offset: number
  readonly length: number
}

const bytesPerMiB = 1024 ** 2

/**
 * These limits apply to the unpacked package and to each file in it. Helm's own limits are 100 MiB and 5 MiB.
 */
const maxArchiveBytes = 50 * bytesPerMiB
const maxFileBytes = 5 * bytesPerMiB
const chunkBytes = 65_536

const tarBlockBytes = 512
const tarTypeFlagOffset = 156
const tarHeaderFields = {
  name: { offset: 0, length: 100 },
  octalSize: { offset: 124, length: 12 },
  format: { offset: 257, length: 5 },
  folderPrefix: { offset: 345, length: 155 },
}

const regularFileFlags = ['0', '\0']
const gnuLongNameFlag = 'L'
const paxHeaderFlag = 'x'

/** Matches the record of a PAX header that holds a path, such as `30 path=chart/templates/a.yaml`. */
const paxPathPattern = /^\d+ path=(?<filePath>.*)$/m

const byteOrderMark = [0xef, 0xbb, 0xbf]

/** Unpacks a chart package. The names of the files are relative to its single top-level folder. */
export function readTgz(data: Uint8Array): ChartPackageFile[] {
  assertArchiveSize(data.length)
  const files: ChartPackageFile[] = []
  // A path that is too long for the header comes from the previous entry. Otherwise, `longPath` is empty.
  let longPath = ''
  for (const entry of readTarEntries(isPlainTar(data) ? data : gunzip(data))) {
    const filePath = longPath || entry.shortPath
    if (regularFileFlags.includes(entry.typeFlag)) files.push(toChartFile(entry, filePath))
    longPath = readLongPathOfNextEntry(entry)
  }
  return files
}

function assertArchiveSize(byteCount: number): void {
  if (byteCount > maxArchiveBytes)
    throw new ChartRejection(t`The package contains more than ${maxArchiveBytes / bytesPerMiB} MiB.`)
}

const tarMagicOffset = 257

/** Safari unpacks a downloaded `.tgz` to a `.tar`. */
const isPlainTar = (data: Uint8Array): boolean =>
  String.fromCharCode(...data.subarray(tarMagicOffset, tarMagicOffset + 'ustar'.length)) === 'ustar'

/** Unpacks in steps, so that a small file that expands without end is detected early. */
function gunzip(data: Uint8Array): Uint8Array {
  const chunks: Uint8Array[] = []
  let unpackedBytes = 0
  const unzip = new Gunzip((chunk) => {
    unpackedBytes += chunk.length
    assertArchiveSize(unpackedBytes)
    chunks.push(chunk)
  })
  try {
    for (let offset = 0; offset < data.length; offset += chunkBytes) {
      const isLastChunk = offset + chunkBytes >= data.length
      unzip.push(data.subarray(offset, offset + chunkBytes), isLastChunk)
    }
  } catch (error) {
    if (error instanceof ChartRejection) throw error
    throw new ChartRejection(t`The file is not a valid gzip archive.`)
  }
  return concatBytes(...chunks)
}

function* readTarEntries(tar: Uint8Array): Generator<TarEntry> {
  let headerOffset = 0
  while (headerOffset + tarBlockBytes <= tar.length) {
    const contentOffset = headerOffset + tarBlockBytes
    const header = tar.subarray(headerOffset, contentOffset)
    const isEndOfArchive = header[0] === 0
    if (isEndOfArchive) return
    const byteCount = Number.parseInt(readTarString(header, tarHeaderFields.octalSize).trim(), 8)
    if (!Number.isSafeInteger(byteCount) || byteCount < 0)
      throw new ChartRejection(t`The archive is damaged.`)
    yield {
      typeFlag: String.fromCharCode(header[tarTypeFlagOffset] ?? 0),
      shortPath: readShortPath(header),
      byteCount,
      content: tar.subarray(contentOffset, contentOffset + byteCount),
    }
    const contentBlockCount = Math.ceil(byteCount / tarBlockBytes)
    headerOffset = contentOffset + contentBlockCount * tarBlockBytes
  }
}

function readShortPath(header: Uint8Array): string {
  const name = readTarString(header, tarHeaderFields.name)
  const hasPrefixField = readTarString(header, tarHeaderFields.format) === 'ustar'
  const folderPrefix = hasPrefixField ? readTarString(header, tarHeaderFields.folderPrefix) : ''
  return folderPrefix ? `${folderPrefix}/${name}` : name
}

/** A long path is stored in an entry of its own, before its file. For any other entry, this returns ''. */
function readLongPathOfNextEntry({ typeFlag, content, byteCount }: TarEntry): string {
  if (typeFlag === gnuLongNameFlag) return readTarString(content, { offset: 0, length: byteCount })
  if (typeFlag === paxHeaderFlag) return paxPathPattern.exec(decodeUtf8(content))?.groups?.['filePath'] ?? ''
  return ''
}

/** Reads a text that ends at the first zero byte, or fills its range. */
function readTarString(bytes: Uint8Array, { offset, length }: ByteRange): string {
  const field = bytes.subarray(offset, offset + length)
  const zeroIndex = field.indexOf(0)
  return decodeUtf8(zeroIndex < 0 ? field : field.subarray(0, zeroIndex))
}

function toChartFile({ byteCount, content }: TarEntry, filePath: string): ChartPackageFile {
  if (byteCount > maxFileBytes) {
    throw new ChartRejection(t`${filePath} is larger than ${maxFileBytes / bytesPerMiB} MiB.`)
  }
  const namesBelowTopFolder = filePath.split('/').slice(1)
  const name = namesBelowTopFolder.join('/')
  const isOutsideChart = name === '' || namesBelowTopFolder.includes('..')
  if (isOutsideChart) throw new ChartRejection(t`${filePath} is outside the chart.`)
  return { name, data: stripByteOrderMark(content) }
}

function stripByteOrderMark(data: Uint8Array): Uint8Array {
  const hasMark = byteOrderMark.every((byte, index) => data[index] === byte)
  return hasMark ? data.subarray(byteOrderMark.length) : data
}
