import { type Dirent, existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { dirname, isAbsolute, join, relative, sep } from 'node:path'
import {
  isInIgnoredFolder,
  type FolderEntry,
  isRelevantFileName,
  type UnreadReason,
} from '../../repositories/index.ts'

// Lists the files of a folder on disk, for the commands that take a folder. No file is read yet. Instead, the
// entry of a file has a reader: a function that the caller runs only if the file name is of interest.

/** A file, folder or link. */
interface DiskItem {
  /** The path that the user sees. It starts with the folder as they gave it. */
  readonly displayPath: string
  /** The absolute path, in which no parent folder is a link. */
  readonly diskPath: string
}

interface FolderWalk {
  readonly entries: FolderEntry[]
  /** All files and folders that are listed so far. */
  readonly displayPathsByDiskPath: Map<string, string>
  /** The symbolic links, which are followed after everything else is listed. */
  readonly pendingLinks: DiskItem[]
}

/**
 * Lists all files in a folder and its subfolders, sorted, without folders such as `.git`. Returns null if the
 * path is not a folder. Each real file is listed once, and links to it refer to that entry. Links that leave
 * the repository are not followed.
 */
export function walkFolder(folder: string): readonly FolderEntry[] | null {
  const diskPath = tryOrNull(() => (statSync(folder).isDirectory() ? realpathSync(folder) : null))
  if (diskPath === null) return null
  const walk: FolderWalk = { entries: [], displayPathsByDiskPath: new Map(), pendingLinks: [] }
  addFolder(walk, { displayPath: folder, diskPath })
  const repositoryRoot = findRepositoryRoot(diskPath)
  // Links come last, so that a file keeps its own name. A linked folder can add more links during this loop.
  for (const link of walk.pendingLinks) addLink(walk, link, repositoryRoot)
  return walk.entries.toSorted((a, b) => (getSortKey(a) < getSortKey(b) ? -1 : 1))
}

function addFolder(walk: FolderWalk, folder: DiskItem): void {
  const listedPath = walk.displayPathsByDiskPath.get(folder.diskPath)
  if (listedPath !== undefined) {
    addReferenceToListedPath(walk, folder, listedPath)
    return
  }
  walk.displayPathsByDiskPath.set(folder.diskPath, folder.displayPath)
  const children: readonly Dirent[] | null = tryOrNull(() =>
    readdirSync(folder.diskPath, { withFileTypes: true }),
  )
  if (!children) {
    addUnreadFolder(walk, folder, 'forbidden')
    return
  }
  for (const child of children.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
    // A name is a path with one part, so this skips `.git` and `node_modules` themselves.
    if (isInIgnoredFolder(child.name)) continue
    const item = {
      displayPath: join(folder.displayPath, child.name),
      diskPath: join(folder.diskPath, child.name),
    }
    if (child.isSymbolicLink()) walk.pendingLinks.push(item)
    else if (child.isDirectory()) addFolder(walk, item)
    else addFile(walk, item)
  }
}

function addFile(walk: FolderWalk, file: DiskItem): void {
  const { displayPath, diskPath } = file
  const listedPath = walk.displayPathsByDiskPath.get(diskPath)
  if (listedPath !== undefined && isReferenceEnough(displayPath, listedPath)) {
    addReferenceToListedPath(walk, file, listedPath)
    return
  }
  walk.displayPathsByDiskPath.set(diskPath, displayPath)
  walk.entries.push({
    name: displayPath,
    readerOrUnreadReason: async (maxBytes) => readContent(diskPath, maxBytes),
  })
}

/**
 * Checks whether a second path to a file may just refer to the path that is already listed. For example, that
 * is not enough if `values.yaml` links to `settings.txt`: only the name `values.yaml` is of interest, so the
 * file would never be read.
 */
function isReferenceEnough(secondPath: string, listedPath: string): boolean {
  const needsToBeRead = isRelevantFileName(secondPath)
  return !needsToBeRead || isRelevantFileName(listedPath)
}

function addReferenceToListedPath(walk: FolderWalk, { displayPath }: DiskItem, listedPath: string): void {
  walk.entries.push({ name: displayPath, readerOrUnreadReason: 'link', symlinkTarget: listedPath })
}

/**
 * Adds an entry that has a reason in place of a reader. The user is always told such a reason. That suits a
 * folder, which may hide files of interest whatever its name is.
 */
function addUnreadFolder(walk: FolderWalk, { displayPath }: DiskItem, reason: UnreadReason): void {
  walk.entries.push({ name: displayPath, readerOrUnreadReason: reason })
}

/**
 * Adds an entry whose reader fails. The user is thus told the reason only if the file name is of interest.
 */
function addUnreadFile(walk: FolderWalk, { displayPath }: DiskItem, reason: UnreadReason): void {
  const failToRead = async (): Promise<UnreadReason> => reason
  walk.entries.push({ name: displayPath, readerOrUnreadReason: failToRead })
}

/** The general reason for things that we never read by design. */
const neverReadReason: UnreadReason = 'other-kind'

function addLink(walk: FolderWalk, link: DiskItem, repositoryRoot: string): void {
  const targetPath = tryOrNull(() => realpathSync(link.diskPath))
  if (targetPath === null) {
    addUnreadFile(walk, link, 'broken-link')
    return
  }
  const isFolder = tryOrNull(() => statSync(targetPath).isDirectory()) === true
  if (!canFollowLink(walk, targetPath, repositoryRoot)) {
    if (isFolder) addUnreadFolder(walk, link, 'outside')
    else addUnreadFile(walk, link, 'outside')
    return
  }
  const target = { displayPath: link.displayPath, diskPath: targetPath }
  if (!isFolder) {
    addFile(walk, target)
    return
  }
  // Following a link to a parent folder, such as `../..`, could list the whole repository. A parent that is
  // already listed is harmless, because the link then only refers to it.
  const leadsToParent = containsPath(targetPath, link.diskPath)
  const isTargetListed = walk.displayPathsByDiskPath.has(targetPath)
  if (leadsToParent && !isTargetListed) addUnreadFolder(walk, link, neverReadReason)
  else addFolder(walk, target)
}

/** A link into an ignored folder, such as `.git`, is followed only if its target is already listed. */
function canFollowLink(walk: FolderWalk, targetPath: string, repositoryRoot: string): boolean {
  if (!containsPath(repositoryRoot, targetPath)) return false
  if (walk.displayPathsByDiskPath.has(targetPath)) return true
  return !isInIgnoredFolder(relative(repositoryRoot, targetPath))
}

function readContent(filePath: string, maxBytes: number): Uint8Array | UnreadReason {
  try {
    const stats = statSync(filePath)
    // Reading a pipe or a device may never end.
    if (!stats.isFile()) return neverReadReason
    return stats.size > maxBytes ? 'too-large' : readFileSync(filePath)
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    const lacksPermission = code === 'EACCES' || code === 'EPERM'
    return lacksPermission ? 'forbidden' : 'damaged'
  }
}

/** Finds the nearest folder with `.git`. Without one, returns the folder itself. */
function findRepositoryRoot(folder: string): string {
  let ancestor = folder
  while (!existsSync(join(ancestor, '.git'))) {
    const isFileSystemRoot = dirname(ancestor) === ancestor
    if (isFileSystemRoot) return folder
    ancestor = dirname(ancestor)
  }
  return ancestor
}

function containsPath(folder: string, filePath: string): boolean {
  const relativePath = relative(folder, filePath)
  return relativePath.split(sep)[0] !== '..' && !isAbsolute(relativePath)
}

/**
 * Replaces the separator with the lowest character, so that the files of a folder stay together when sorted.
 */
function getSortKey({ name }: FolderEntry): string {
  return name.replaceAll(sep, '\0')
}

function tryOrNull<T>(run: () => T): T | null {
  try {
    return run()
  } catch {
    return null
  }
}
