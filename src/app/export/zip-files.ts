import { strToU8, zipSync } from 'fflate'
import type { DownloadFile } from '../../core/exchange/installers/index.ts'

/**
 * Earliest date that zip files support, in local time as the format requires. A fixed date keeps the output
 * reproducible.
 */
const earliestZipDate = new Date(1980, 0, 1)

const maxCompressionLevel = 9

/** Creates a zip of text files, sorted by name. */
export function zipFiles(files: readonly Pick<DownloadFile, 'name' | 'text'>[]): Uint8Array<ArrayBuffer> {
  const sortedFiles = files.toSorted((a, b) => (a.name < b.name ? -1 : 1))
  const bytesByFileName = Object.fromEntries(sortedFiles.map(({ name, text }) => [name, strToU8(text)]))
  return zipSync(bytesByFileName, { level: maxCompressionLevel, mtime: earliestZipDate })
}
