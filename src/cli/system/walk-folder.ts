import { type Dirent, existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { dirname, isAbsolute, join, relative, sep } from 'node:path'
import {
  isInIgnoredFolder,
  type FolderEntry,
  isRelevantFileName,
  type UnreadReason,
} from '../../repositories/index.ts'

// Walks a folder on disk for the commands that take one. An entry's `read` is either a function that returns
// its content, or the reason why it is not read.

/** A file or folder: its name for the user, and its path without links. */
interface Location {
  readonly name: string
  readonly real: string
}

interface Walk {
  readonly entries: FolderEntry[]
  /** The names of all files and folders that were found, by their real path. */
  readonly names: Map<string, string>
  readonly links: Location[]
}

/**
 * Lists all files in a folder and its subfolders, sorted, without those of tools such as Git. Returns null if
 * the path is not a folder. Each real file is listed once, and links to it refer to that entry. Links that
 * leave the repository are not followed.
 */
export function walkFolder(folder: string): readonly FolderEntry[] | null {
  const real = tryOrNull(() => (statSync(folder).isDirectory() ? realpathSync(folder) : null))
  if (real === null) return null
  const walk: Walk = { entries: [], names: new Map(), links: [] }
  addFolder(walk, { name: folder, real })
  const root = findRepositoryRoot(real)
  // Links come last, so that a file keeps its own name. The list grows while folders are added.
  for (const link of walk.links) addLink(walk, link, root)
  return walk.entries.toSorted((a, b) => (getSortKey(a) < getSortKey(b) ? -1 : 1))
}

/**
 * Replaces the separator with the lowest character, so that the files of a folder stay together when sorted.
 */
const getSortKey = ({ name }: FolderEntry): string => name.replaceAll(sep, '\0')

function tryOrNull<T>(run: () => T): T | null {
  try {
    return run()
  } catch {
    return null
  }
}

function isInside(folder: string, path: string): boolean {
  const relativePath = relative(folder, path)
  return relativePath.split(sep)[0] !== '..' && !isAbsolute(relativePath)
}

/** Finds the nearest folder with `.git`. Without one, returns the folder itself. */
function findRepositoryRoot(folder: string): string {
  for (let path = folder; ; path = dirname(path)) {
    if (existsSync(join(path, '.git'))) return path
    if (dirname(path) === path) return folder
  }
}

function addFolder(walk: Walk, folder: Location): void {
  walk.names.set(folder.real, folder.name)
  const children: readonly Dirent[] | null = tryOrNull(() =>
    readdirSync(folder.real, { withFileTypes: true }),
  )
  if (!children) walk.entries.push({ name: folder.name, readerOrUnreadReason: 'forbidden' })
  for (const child of children?.toSorted((a, b) => (a.name < b.name ? -1 : 1)) ?? []) {
    const location = { name: join(folder.name, child.name), real: join(folder.real, child.name) }
    if (isInIgnoredFolder(child.name)) continue
    if (child.isSymbolicLink()) walk.links.push(location)
    else addEntry(walk, location, child.isDirectory())
  }
}

function addEntry(walk: Walk, { name, real }: Location, isFolder: boolean): void {
  // `target` is the name under which the same file or folder is already listed, if it is.
  const target = walk.names.get(real)
  // A link whose name has a supported extension counts as a file of its own if its target's name has none.
  if (target !== undefined && (isFolder || isRelevantFileName(target) || !isRelevantFileName(name)))
    walk.entries.push({ name, readerOrUnreadReason: 'link', symlinkTarget: target })
  else if (isFolder) addFolder(walk, { name, real })
  else {
    walk.names.set(real, name)
    walk.entries.push({ name, readerOrUnreadReason: async (limit) => readContent(real, limit) })
  }
}

function addLink(walk: Walk, { name, real: link }: Location, root: string): void {
  const real = tryOrNull(() => realpathSync(link))
  const isFolder = real !== null && tryOrNull(() => statSync(real).isDirectory()) === true
  // Links into the folder of a tool, such as `.git`, are followed only if their target is already listed.
  const isFollowed =
    real !== null &&
    isInside(root, real) &&
    (walk.names.has(real) || !isInIgnoredFolder(relative(root, real)))
  if (!isFollowed) {
    if (isFolder) walk.entries.push({ name, readerOrUnreadReason: 'outside' })
    else
      walk.entries.push({
        name,
        readerOrUnreadReason: async () => (real === null ? 'broken-link' : 'outside'),
      })
    return
  }
  // A link to a folder above would add the whole repository to the folder that was asked for.
  const leadsToUnlistedParent = isFolder && isInside(real, link) && !walk.names.has(real)
  if (leadsToUnlistedParent) walk.entries.push({ name, readerOrUnreadReason: 'other-kind' })
  else addEntry(walk, { name, real }, isFolder)
}

function readContent(path: string, limit: number): Uint8Array | UnreadReason {
  try {
    const stats = statSync(path)
    // Reading a pipe or a device may never end.
    if (!stats.isFile()) return 'other-kind'
    return stats.size > limit ? 'too-large' : readFileSync(path)
  } catch (error) {
    return /^(?:EACCES|EPERM)$/.test((error as NodeJS.ErrnoException).code ?? '') ? 'forbidden' : 'damaged'
  }
}
