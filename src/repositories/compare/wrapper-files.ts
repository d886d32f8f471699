import { hashBytes } from '../../core/text/go/encodings.ts'
import { memoizePerObject } from '../../core/text/memoize-per-object.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import type { FolderEntry } from '../trace/files/read-entries.ts'
import { toNormalizedPath } from '../trace/index.ts'

// The templates of a wrapper chart can read files of any kind, which the evaluation does not load. Only a
// comparison needs them, so they are read here, and reduced to their hashes.

/** Far more than fits into a Helm release. */
const maxFileBytes = 64 * 1024 ** 2

interface ChartFile {
  /** From the folder of the chart. */
  readonly path: string
  readonly file: NamedFile | FolderEntry
}

/** Lists the files below a folder, including those behind symbolic links. */
export function listChartFiles(
  files: readonly ChartFile['file'][],
  folder: string,
  visitedFolders = new Set<string>(),
): readonly ChartFile[] {
  if (visitedFolders.has(folder)) return []
  visitedFolders.add(folder)
  const filesByName = indexFiles(files)
  const prefix = folder === '' ? '' : `${folder}/`
  return [...filesByName].flatMap(([name, file]): readonly ChartFile[] => {
    if (!name.startsWith(prefix)) return []
    const path = name.slice(prefix.length)
    if (file.symlinkTarget === undefined) return [{ path, file }]
    const target = toNormalizedPath(file.symlinkTarget)
    const targetFile = filesByName.get(target)
    if (targetFile) return [{ path, file: targetFile }]
    return listChartFiles(files, target, visitedFolders).map((inner) => ({
      ...inner,
      path: `${path}/${inner.path}`,
    }))
  })
}

const indexFiles = memoizePerObject(
  (files: readonly ChartFile['file'][]) => new Map(files.map((file) => [toNormalizedPath(file.name), file])),
)

/** Returns a text that changes with the content of a file, or null if the file cannot be read. */
export const readFingerprint = memoizePerObject(async (file: ChartFile['file']): Promise<string | null> => {
  if ('text' in file) return file.encoding === null ? null : file.text
  const reader = file.readerOrUnreadReason
  const content = typeof reader === 'string' ? reader : await reader(maxFileBytes)
  return typeof content === 'string' ? null : hashBytes(content)
})
