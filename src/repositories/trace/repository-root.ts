import { toNormalizedPath } from './repository.ts'
import { getFolderPath } from '../../core/text/basics.ts'

// Finds the root of a repository: the folder to which the paths in Flux and Argo CD objects are relative. The
// paths of the opened files need not start at that root. For example, a zip file may have
// `fleet-main/apps/shop.yaml`, whose root is `fleet-main`.

const fluxOrArgoApiGroupPattern = /\b(?:toolkit\.fluxcd\.io|argoproj\.io)\//

/**
 * Each of these matches a reference in a Flux or Argo CD object. One reference may match several, and then
 * counts more than once.
 */
const folderReferencePatterns = [
  // A whole path: `path: clusters/prod` gives `clusters/prod`.
  /\bpath["']?:[ \t]*["']?(?<folder>[\w./ -]*\w)/g,
  // The folder of a values file: `$values/teams/shop.yaml` gives `teams`.
  /\$[\w-]+\/(?<folder>[\w./ -]*\w)\//g,
  // The folder above a wildcard or a chart: `path: tenants/*` gives `tenants`, and `chart: charts/web` gives
  // `charts`.
  /\b(?:path|chart)["']?:[ \t]*["']?(?<folder>[\w./ -]*\w)\//g,
]

/**
 * Tries the common folder of all files and each of its parents, and returns the one under which most
 * references exist. The deepest wins a tie. Returns an empty path if the files have no common folder.
 */
export function findRepositoryRoot(textByPath: ReadonlyMap<string, string>): string {
  const filePaths = [...textByPath.keys()].map((filePath) => toNormalizedPath(filePath))
  const commonFolder = findCommonFolder(filePaths)
  if (commonFolder === '') return ''

  const existingFolders = listAllFolders(filePaths)
  const referencedFolders = [...textByPath.values()].flatMap(listReferencedFolders)
  let best = { root: commonFolder, matchCount: 0 }
  for (const root of listFolderAndParents(commonFolder)) {
    const matchCount = referencedFolders.filter((folder) =>
      existingFolders.has(toNormalizedPath(root, folder)),
    ).length
    if (matchCount > best.matchCount) best = { root, matchCount }
  }
  return best.root
}

/** Returns the deepest folder that contains all files, or an empty path. */
function findCommonFolder(filePaths: readonly string[]): string {
  let folder = getFolderPath(filePaths[0] ?? '')
  for (const filePath of filePaths) {
    while (folder !== '' && !filePath.startsWith(`${folder}/`)) {
      folder = getFolderPath(folder)
    }
  }
  return folder
}

/** Lists the folders that contain any of the files, at any depth. */
function listAllFolders(filePaths: readonly string[]): ReadonlySet<string> {
  const folders = new Set<string>()
  for (const filePath of filePaths) {
    let folder = getFolderPath(filePath)
    while (folder !== '' && !folders.has(folder)) {
      folders.add(folder)
      folder = getFolderPath(folder)
    }
  }
  return folders
}

/** For `a/b`, returns `a/b`, `a` and the empty path. */
function listFolderAndParents(deepestFolder: string): readonly string[] {
  const folders: string[] = []
  for (let folder = deepestFolder; folder !== ''; folder = getFolderPath(folder)) {
    folders.push(folder)
  }
  return [...folders, '']
}

function listReferencedFolders(text: string): readonly string[] {
  if (!fluxOrArgoApiGroupPattern.test(text)) return []
  const matches = folderReferencePatterns.flatMap((pattern) => [...text.matchAll(pattern)])
  return matches.map(({ groups }) => groups?.['folder'] ?? '')
}
