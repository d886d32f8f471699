import { toNormalizedPath } from './repository.ts'
import { getFolderPath } from '../../core/text/basics.ts'

/**
 * Finds the root of the repository: the folder to which the paths in Flux and Argo CD objects are relative.
 * It need not be the top of the opened files, because a zip file or a dropped folder has the repository in a
 * folder of its own, and a command may name it from anywhere. Returns an empty path if the files have no
 * common folder.
 */
export function findRepositoryRoot(texts: ReadonlyMap<string, string>): string {
  const paths = [...texts.keys()].map((path) => toNormalizedPath(path))
  const [firstPath = ''] = paths
  const commonFolder = paths.reduce((prefix, path) => {
    let folder = prefix
    while (folder !== '' && !path.startsWith(`${folder}/`)) folder = getFolderPath(folder)
    return folder
  }, getFolderPath(firstPath))
  if (commonFolder === '') return ''
  const folders = new Set<string>()
  for (const path of paths) {
    let folder = getFolderPath(path)
    while (folder !== '' && !folders.has(folder)) {
      folders.add(folder)
      folder = getFolderPath(folder)
    }
  }
  const referencedFolders = [...texts.values()].flatMap(listReferencedFolders)
  // Try the common folder and each of its parents. The root is the one under which most references exist.
  let [bestRoot, bestCount] = [commonFolder, 0]
  for (let root = commonFolder; ; root = getFolderPath(root)) {
    const count = referencedFolders.filter((path) => folders.has(toNormalizedPath(root, path))).length
    if (count > bestCount) [bestRoot, bestCount] = [root, count]
    if (root === '') return bestRoot
  }
}

/**
 * Lists the folders that Flux and Argo CD objects in a text refer to: as a path, before a pattern, or with a
 * values file.
 */
const listReferencedFolders = (text: string): readonly string[] =>
  /\b(?:toolkit\.fluxcd\.io|argoproj\.io)\//.test(text)
    ? [
        // `path: clusters/prod`
        ...text.matchAll(/\bpath["']?:[ \t]*["']?([\w./ -]*\w)/g),
        // `$values/teams/shop.yaml` gives `teams`.
        ...text.matchAll(/\$[\w-]+\/([\w./ -]*\w)\//g),
        // `path: tenants/*` gives `tenants`.
        ...text.matchAll(/\b(?:path|chart)["']?:[ \t]*["']?([\w./ -]*\w)\//g),
      ].map(([, path = '']) => path)
    : []
