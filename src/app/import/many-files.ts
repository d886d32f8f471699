import type { FolderEntry, NamedFile } from '../../repositories/index.ts'
import { showClusters } from '../base/state/clusters.ts'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { notify } from '../base/state/notices.ts'
import { listFolderEntries } from '../base/loading/take-package.ts'
import { messages } from './file-messages.ts'
import { openImportText } from './import-session.ts'

// Reads folders, zip files and several files that the user has dropped or chosen, and opens the virtual
// clusters in them.

/** Aborts reading. Its message is shown to the user. */
class ImportRejection extends Error {}

const toMebibytes = (bytes: number): number => bytes >> 20

const isZipFile = ({ name }: File): boolean => /\.zip$/i.test(name)

/** Whether files are opened together: several, or a zip file. */
export const isMultiFileImport = (files: readonly File[]): boolean =>
  files.length > 1 || files.some(isZipFile)

const readFileEntry = (entry: FileSystemFileEntry): Promise<File> =>
  new Promise((resolve, reject) => entry.file(resolve, reject))

/**
 * Loads the code that reads files and zip files. `zipLimits` has the maximum bytes of one `file`, of the
 * `packed` zip and of all `unpacked` files, the number of `entries`, and the depth of `folders`.
 */
const loadReaders = async () => ({
  ...(await import('../../repositories/upgrades/read-entries.ts')),
  ...(await import('../../repositories/upgrades/unzip.ts')),
})

/**
 * Returns a factory for the entries of one import. Together, they may not exceed the size and file count
 * allowed for a zip file.
 */
async function createEntryFactory(): Promise<(name: string, getFile: () => Promise<File>) => FolderEntry> {
  const { zipLimits } = await loadReaders()
  let fileCount = 0
  let totalBytes = 0
  return (name, getFile) => ({
    name,
    readerOrUnreadReason: async (limit) => {
      const file = await getFile().catch(() => null)
      if (!file) return 'forbidden'
      if (file.size > limit) return 'too-large'
      totalBytes += Math.min(file.size, zipLimits.file)
      if (totalBytes > zipLimits.unpacked)
        throw new ImportRejection(messages.tooManyFiles(toMebibytes(zipLimits.unpacked)))
      fileCount++
      if (fileCount > zipLimits.entries)
        throw new ImportRejection(messages.tooManyFiles(toMebibytes(zipLimits.unpacked)))
      const content = await file.arrayBuffer().catch(() => null)
      return content ? new Uint8Array(content) : 'forbidden'
    },
  })
}

async function readDroppedFolders(
  folders: readonly FileSystemDirectoryEntry[],
): Promise<readonly NamedFile[]> {
  const { isInIgnoredFolder, readRelevantEntries, zipLimits } = await loadReaders()
  const createEntry = await createEntryFactory()
  const entries: FolderEntry[] = []
  // `path` ends in a slash, or is empty for the top folder. A folder that cannot be listed is recorded as
  // forbidden.
  const addFolder = async (folder: FileSystemDirectoryEntry, path: string): Promise<void> => {
    if (path.split('/').length > zipLimits.folders)
      throw new ImportRejection(messages.folderTooDeep(zipLimits.folders))
    const children = await listFolderEntries(folder).catch(() => null)
    if (!children) entries.push({ name: path.slice(0, -1) || folder.name, readerOrUnreadReason: 'forbidden' })
    for (const child of children ?? []) {
      const name = `${path}${child.name}`
      if (isInIgnoredFolder(child.name)) continue
      if (child.isDirectory) await addFolder(child as FileSystemDirectoryEntry, `${name}/`)
      else entries.push(createEntry(name, () => readFileEntry(child as FileSystemFileEntry)))
    }
  }
  for (const folder of folders) await addFolder(folder, folders.length > 1 ? `${folder.name}/` : '')
  return readRelevantEntries(entries)
}

/** The names of the returned files are relative to the folder. */
async function readChosenFolder(files: readonly File[]): Promise<readonly NamedFile[]> {
  const { isInIgnoredFolder, readRelevantEntries } = await loadReaders()
  const createEntry = await createEntryFactory()
  // A relative path starts with the name of the chosen folder, which is removed.
  const entries = files.map((file) =>
    createEntry(file.webkitRelativePath.replace(/^[^/]*\//, ''), async () => file),
  )
  return readRelevantEntries(entries.filter(({ name }) => !isInIgnoredFolder(name)))
}

/** Files that were chosen one by one are read whatever their names are. */
async function readChosenFiles(chosenFiles: readonly File[]): Promise<readonly NamedFile[]> {
  const { readEntry, unzip, zipLimits } = await loadReaders()
  const createEntry = await createEntryFactory()
  const files: NamedFile[] = []
  for (const file of chosenFiles) {
    if (!isZipFile(file)) {
      files.push(await readEntry(createEntry(file.webkitRelativePath || file.name, async () => file)))
      continue
    }
    if (file.size > zipLimits.packed)
      throw new ImportRejection(messages.zipTooLarge(file.name, toMebibytes(zipLimits.packed)))
    const bytes = new Uint8Array(await file.arrayBuffer())
    const unzipped = await unzip(bytes)
    if (!unzipped.ok) throw new ImportRejection(unzipped.message)
    const zipEntries =
      chosenFiles.length === 1 ? stripArchiveFolder(unzipped.files, bytes, file.name) : unzipped.files
    for (const entry of zipEntries) files.push(entry)
    if (files.length > zipLimits.entries)
      throw new ImportRejection(messages.tooManyFiles(toMebibytes(zipLimits.unpacked)))
  }
  return files
}

/**
 * Removes the top folder, such as `fleet-main`, from the paths of a GitHub or GitLab archive, so that they
 * match a checkout. Such an archive has the commit hash in its last 40 bytes. So has a plain `git archive`,
 * whose only folder, such as `vclusters`, must stay: an added folder is named `REPOSITORY-BRANCH`, or like
 * the zip file.
 */
function stripArchiveFolder(
  files: readonly NamedFile[],
  zip: Uint8Array,
  zipName: string,
): readonly NamedFile[] {
  const topFolder = `${files[0]?.name.split('/')[0]}/`
  const hasCommit = /^[\da-f]{40}$/.test(String.fromCodePoint(...zip.subarray(-40)))
  const isAddedByHost = topFolder.includes('-') || zipName.startsWith(topFolder.slice(0, -1))
  if (!hasCommit || !isAddedByHost || !files.every(({ name }) => name.startsWith(topFolder))) return files
  return files.map((file) => ({
    ...file,
    name: file.name.slice(topFolder.length),
    symlinkTarget: file.symlinkTarget?.slice(topFolder.length),
  }))
}

/** Resolves with the files or, if reading fails, notifies the user and resolves with null. */
const notifyIfFailed = (reading: Promise<readonly NamedFile[]>): Promise<readonly NamedFile[] | null> =>
  reading.catch((error: unknown) => {
    if (error instanceof ImportRejection) notify({ tone: 'error', text: error.message })
    else reportLoadFailure(error)
    return null
  })

/** The texts of a chosen folder, or of chosen files and zip files. */
export const readPickedFiles = (files: readonly File[]): Promise<readonly NamedFile[] | null> =>
  notifyIfFailed(files[0]?.webkitRelativePath ? readChosenFolder(files) : readChosenFiles(files))

/** Opens several virtual clusters. A single file is opened as usual. */
async function openFiles(source: string, reading: Promise<readonly NamedFile[]>): Promise<void> {
  const files = await notifyIfFailed(reading)
  if (!files) return
  // `unread` says why a file was not read. Files of another kind, which cannot install vCluster, do not
  // count.
  const [firstFile, ...otherFiles] = files.filter(({ unreadReason }) => unreadReason !== 'other-kind')
  if (!firstFile || firstFile.unreadReason || otherFiles.length > 0)
    await showClusters(source, files).catch(reportLoadFailure)
  else openImportText(firstFile.text.replaceAll(/\r\n?/g, '\n'), firstFile)
}

export const importFiles = (files: readonly File[]): Promise<void> =>
  openFiles(files.length === 1 ? (files[0]?.name ?? '') : '', readChosenFiles(files))

export const importFolder = (files: readonly File[]): Promise<void> =>
  openFiles(files[0]?.webkitRelativePath.split('/')[0] ?? '', readChosenFolder(files))

export const openFolders = (folders: readonly FileSystemDirectoryEntry[]): Promise<void> =>
  openFiles(folders.map(({ name }) => name).join(', '), readDroppedFolders(folders))
