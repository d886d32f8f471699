import { type Dirent, existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { dirname, isAbsolute, join, relative, sep } from 'node:path'
import {
  isInIgnoredFolder,
  type FolderEntry,
  isRelevantFileName,
  type UnreadReason,
} from '../../repositories/index.ts'

// Lists the files of a folder on disk, for the commands that take a folder. The field `readerOrUnreadReason`
// of an entry is one of two things:
// - A function that reads the file, or returns why it cannot. It is called only for files whose name is of
//   interest.
// - The reason why the entry is not read. The user is told this reason, whatever the name of the entry is.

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

/** The reason for not reading a pipe, a device or a link to a parent folder. */
const notOrdinaryFileReason: UnreadReason = 'other-kind'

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
    else addFileOrFolder(walk, item, { isFolder: child.isDirectory() })
  }
}

/** Lists an item. If the same file or folder is already listed, the new entry only refers to it. */
function addFileOrFolder(
  walk: FolderWalk,
  item: DiskItem,
  { isFolder }: { readonly isFolder: boolean },
): void {
  const listedPath = walk.displayPathsByDiskPath.get(item.diskPath)
  if (listedPath !== undefined) {
    // If only the link has a supported extension, the file would never be read under its listed name.
    const needsOwnEntry = !isFolder && isRelevantFileName(item.displayPath) && !isRelevantFileName(listedPath)
    if (!needsOwnEntry) {
      walk.entries.push({ name: item.displayPath, readerOrUnreadReason: 'link', symlinkTarget: listedPath })
      return
    }
  }
  if (isFolder) addFolder(walk, item)
  else addFile(walk, item)
}

function addFile(walk: FolderWalk, { displayPath, diskPath }: DiskItem): void {
  walk.displayPathsByDiskPath.set(diskPath, displayPath)
  walk.entries.push({
    name: displayPath,
    readerOrUnreadReason: async (maxBytes) => readContent(diskPath, maxBytes),
  })
}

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
  // Following a link to a parent folder, such as `../..`, could list the whole repository. A parent that is
  // already listed is harmless, because the link then only refers to it.
  const leadsToParent = isFolder && containsPath(targetPath, link.diskPath)
  const leadsToUnlistedParent = leadsToParent && !walk.displayPathsByDiskPath.has(targetPath)
  if (leadsToUnlistedParent) addUnreadFolder(walk, link, notOrdinaryFileReason)
  else addFileOrFolder(walk, { displayPath: link.displayPath, diskPath: targetPath }, { isFolder })
}

/** A link into an ignored folder, such as `.git`, is followed only if its target is already listed. */
function canFollowLink(walk: FolderWalk, targetPath: string, repositoryRoot: string): boolean {
  if (!containsPath(repositoryRoot, targetPath)) return false
  if (walk.displayPathsByDiskPath.has(targetPath)) return true
  return !isInIgnoredFolder(relative(repositoryRoot, targetPath))
}

/** An unread folder may hide files of interest, so its entry has the reason itself, and no function. */
function addUnreadFolder(walk: FolderWalk, { displayPath }: DiskItem, reason: UnreadReason): void {
  walk.entries.push({ name: displayPath, readerOrUnreadReason: reason })
}

/**
 * An unread file matters only if its name is of interest, so its entry has a function that returns the
 * reason.
 */
function addUnreadFile(walk: FolderWalk, { displayPath }: DiskItem, reason: UnreadReason): void {
  walk.entries.push({ name: displayPath, readerOrUnreadReason: async () => reason })
}

function readContent(filePath: string, maxBytes: number): Uint8Array | UnreadReason {
  try {
    const stats = statSync(filePath)
    // Reading a pipe or a device may never end.
    if (!stats.isFile()) return notOrdinaryFileReason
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
