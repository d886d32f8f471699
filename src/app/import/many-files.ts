import type { FolderEntry, NamedFile } from '../../repositories/index.ts'
import { showClusters } from '../base/state/clusters.ts'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { notify } from '../base/state/notices.ts'
import { folderEntries } from '../base/loading/take-package.ts'
import { messages, openText } from './import-session.ts'

/** Aborts reading. Its message is shown to the user. */
class Rejection extends Error {}

const isZipName = ({ name }: File): boolean => /\.zip$/i.test(name)

/** Whether files are opened together: several, or a zip file. */
export const areMany = (files: readonly File[]): boolean => files.length > 1 || files.some(isZipName)

const fileIn = (entry: FileSystemFileEntry): Promise<File> =>
  new Promise((resolve, reject) => entry.file(resolve, reject))

/** Loaded on demand. */
const readers = async () => ({
  ...(await import('../../repositories/upgrades/read-entries.ts')),
  ...(await import('../../repositories/upgrades/unzip.ts')),
})

/** Returns a factory for the entries of one import. Together, they may not exceed the size and file count allowed for a zip file. */
async function entryMaker(): Promise<(name: string, getFile: () => Promise<File>) => FolderEntry> {
  const { zipLimits } = await readers()
  let [count, total] = [0, 0]
  return (name, getFile) => ({
    name,
    read: async (limit) => {
      const file = await getFile().catch(() => null)
      if (!file) return 'forbidden'
      if (file.size > limit) return 'too-large'
      total += Math.min(file.size, zipLimits.file)
      if (total > zipLimits.unpacked || ++count > zipLimits.entries)
        throw new Rejection(messages.tooMany(zipLimits.unpacked >> 20))
      const content = await file.arrayBuffer().catch(() => null)
      return content ? new Uint8Array(content) : 'forbidden'
    },
  })
}

/** The files of dropped folders. */
async function readDropped(folders: readonly FileSystemDirectoryEntry[]): Promise<readonly NamedFile[]> {
  const { belongsToTool, readEntries, zipLimits } = await readers()
  const entryOf = await entryMaker()
  const entries: FolderEntry[] = []
  const add = async (folder: FileSystemDirectoryEntry, path: string): Promise<void> => {
    if (path.split('/').length > zipLimits.folders) throw new Rejection(messages.tooDeep(zipLimits.folders))
    const children = await folderEntries(folder).catch(() => null)
    if (!children) entries.push({ name: path.slice(0, -1) || folder.name, read: 'forbidden' })
    for (const child of children ?? []) {
      const name = `${path}${child.name}`
      if (belongsToTool(child.name)) continue
      if (child.isDirectory) await add(child as FileSystemDirectoryEntry, `${name}/`)
      else entries.push(entryOf(name, () => fileIn(child as FileSystemFileEntry)))
    }
  }
  for (const folder of folders) await add(folder, folders.length > 1 ? `${folder.name}/` : '')
  return readEntries(entries)
}

/** The files of a chosen folder, with their paths below it. */
async function readChosen(files: readonly File[]): Promise<readonly NamedFile[]> {
  const { belongsToTool, readEntries } = await readers()
  const entryOf = await entryMaker()
  const entries = files.map((file) =>
    entryOf(file.webkitRelativePath.replace(/^[^/]*\//, ''), async () => file),
  )
  return readEntries(entries.filter(({ name }) => !belongsToTool(name)))
}

/** Files that were chosen one by one are read whatever their names are. */
async function readEach(chosen: readonly File[]): Promise<readonly NamedFile[]> {
  const { readEntry, unzip, zipLimits } = await readers()
  const entryOf = await entryMaker()
  const files: NamedFile[] = []
  for (const file of chosen) {
    if (!isZipName(file)) {
      files.push(await readEntry(entryOf(file.webkitRelativePath || file.name, async () => file)))
      continue
    }
    if (file.size > zipLimits.packed)
      throw new Rejection(messages.zipTooLarge(file.name, zipLimits.packed >> 20))
    const bytes = new Uint8Array(await file.arrayBuffer())
    const packed = await unzip(bytes)
    if (!packed.ok) throw new Rejection(packed.message)
    for (const entry of chosen.length === 1 ? asInRepository(packed.files, bytes, file.name) : packed.files)
      files.push(entry)
    if (files.length > zipLimits.entries) throw new Rejection(messages.tooMany(zipLimits.unpacked >> 20))
  }
  return files
}

/**
 * Removes the top folder, such as `fleet-main`, from the paths of a GitHub or GitLab archive, so that they match a checkout. Such an
 * archive has the commit hash in its last 40 bytes. So has a plain `git archive`, whose only folder, such as `vclusters`, must stay: an
 * added folder is named `REPOSITORY-BRANCH`, or like the zip file.
 */
function asInRepository(files: readonly NamedFile[], zip: Uint8Array, zipName: string): readonly NamedFile[] {
  const top = `${files[0]?.name.split('/')[0]}/`
  const hasCommit = /^[\da-f]{40}$/.test(String.fromCodePoint(...zip.subarray(-40)))
  const isAdded = top.includes('-') || zipName.startsWith(top.slice(0, -1))
  if (!hasCommit || !isAdded || !files.every(({ name }) => name.startsWith(top))) return files
  return files.map((file) => ({
    ...file,
    name: file.name.slice(top.length),
    target: file.target?.slice(top.length),
  }))
}

/** Resolves with the files or, if reading fails, notifies the user and resolves with null. */
const orNotice = (reading: Promise<readonly NamedFile[]>): Promise<readonly NamedFile[] | null> =>
  reading.catch((error: unknown) => {
    if (error instanceof Rejection) notify({ tone: 'error', text: error.message })
    else reportLoadFailure(error)
    return null
  })

/** The texts of a chosen folder, or of chosen files and zip files. */
export const readPicked = (files: readonly File[]): Promise<readonly NamedFile[] | null> =>
  orNotice(files[0]?.webkitRelativePath ? readChosen(files) : readEach(files))

/** Opens several virtual clusters. A single file is opened as usual. */
async function open(source: string, reading: Promise<readonly NamedFile[]>): Promise<void> {
  const files = await orNotice(reading)
  if (!files) return
  const [only, ...others] = files.filter(({ unread }) => unread !== 'other-kind')
  if (!only || only.unread || others.length > 0) await showClusters(source, files).catch(reportLoadFailure)
  else openText(only.text.replaceAll(/\r\n?/g, '\n'), only)
}

export const importFiles = (files: readonly File[]): Promise<void> =>
  open(files.length === 1 ? (files[0]?.name ?? '') : '', readEach(files))

export const importFolder = (files: readonly File[]): Promise<void> =>
  open(files[0]?.webkitRelativePath.split('/')[0] ?? '', readChosen(files))

export const openFolders = (folders: readonly FileSystemDirectoryEntry[]): Promise<void> =>
  open(folders.map(({ name }) => name).join(', '), readDropped(folders))
