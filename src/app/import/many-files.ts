import { decodeFile } from '../../core/index.ts'
import type { NamedFile } from '../../core/operate/upgrades/index.ts'
import { showClusters } from '../base/clusters.ts'
import { tellFailure } from '../base/load-failure.ts'
import { notify } from '../base/notices.ts'
import { folderEntries } from '../base/take-package.ts'
import { messages, openText } from './import-session.ts'

/** A file with its path below the opened folder. */
type FoundFile = readonly [path: string, file: File]

/** Reading ends here, and the user learns why. */
class Refusal extends Error {}

const isZipName = ({ name }: File): boolean => /\.zip$/i.test(name)

/** Whether files are opened together: several, or a zip file. */
export const areMany = (files: readonly File[]): boolean => files.length > 1 || files.some(isZipName)

const fileIn = (entry: FileSystemFileEntry): Promise<File> =>
  new Promise((resolve, reject) => entry.file(resolve, reject))

/** The files in a folder that may install vCluster. */
async function* filesBelow(folder: FileSystemDirectoryEntry, path: string): AsyncGenerator<FoundFile> {
  const { mayInstall, zipLimits } = await import('../../core/operate/upgrades/unzip.ts')
  if (path.split('/').length > zipLimits.folders) throw new Refusal(messages.tooDeep(zipLimits.folders))
  for (const entry of await folderEntries(folder)) {
    const name = `${path}${entry.name}`
    if (entry.isFile && mayInstall(name)) yield [name, await fileIn(entry as FileSystemFileEntry)]
    else if (entry.isDirectory && mayInstall(`${name}/a.yaml`))
      yield* filesBelow(entry as FileSystemDirectoryEntry, `${name}/`)
  }
}

/** Reads files within the limits of zip files. Those that are no text or too long are named in the table. */
async function readAll(found: Iterable<FoundFile> | AsyncIterable<FoundFile>): Promise<readonly NamedFile[]> {
  const { isZip, unzip, zipLimits } = await import('../../core/operate/upgrades/unzip.ts')
  const files: NamedFile[] = []
  let total = 0
  for await (const [name, file] of found) {
    const isPacked = isZipName(file)
    const isRead = file.size <= (isPacked ? zipLimits.packed : zipLimits.file)
    if (isPacked && !isRead) throw new Refusal(messages.zipTooLarge(file.name, zipLimits.packed >> 20))
    const bytes = isRead ? new Uint8Array(await file.arrayBuffer()) : new Uint8Array()
    const packed = isZip(bytes) ? unzip(bytes) : null
    if (packed?.ok === false) throw new Refusal(packed.message)
    const text = isRead ? decodeFile(bytes) : null
    files.push(...(packed?.files ?? [{ name, ...(text ?? { text: '', encoding: null }) }]))
    total += bytes.length
    if (total > zipLimits.unpacked || files.length > zipLimits.entries)
      throw new Refusal(messages.tooMany(zipLimits.unpacked >> 20))
  }
  return files
}

/** Opens several virtual clusters. A single file is opened as usual. */
async function open(source: string, found: Parameters<typeof readAll>[0]): Promise<void> {
  try {
    const files = await readAll(found)
    const [only, ...others] = files
    if (!only || others.length > 0) return await showClusters(source, files)
    openText(only.text.replaceAll(/\r\n?/g, '\n'))
  } catch (error) {
    if (error instanceof Refusal) notify({ tone: 'error', text: error.message })
    else tellFailure(error)
  }
  return undefined
}

export const importFiles = (files: readonly File[]): Promise<void> =>
  open(
    files.length === 1 ? (files[0]?.name ?? '') : '',
    files.map((file) => [file.webkitRelativePath || file.name, file] as const),
  )

/** The files of a chosen folder that may install vCluster, with their paths below it. */
async function* filesOfFolder(files: readonly File[]): AsyncGenerator<FoundFile> {
  const { mayInstall } = await import('../../core/operate/upgrades/unzip.ts')
  for (const file of files) {
    const path = file.webkitRelativePath.replace(/^[^/]*\//, '')
    if (mayInstall(path)) yield [path, file]
  }
}

export const importFolder = (files: readonly File[]): Promise<void> =>
  open(files[0]?.webkitRelativePath.split('/')[0] ?? '', filesOfFolder(files))

async function* filesInAll(folders: readonly FileSystemDirectoryEntry[]): AsyncGenerator<FoundFile> {
  for (const folder of folders) yield* filesBelow(folder, folders.length > 1 ? `${folder.name}/` : '')
}

export const openFolders = (folders: readonly FileSystemDirectoryEntry[]): Promise<void> =>
  open(folders.map(({ name }) => name).join(', '), filesInAll(folders))
