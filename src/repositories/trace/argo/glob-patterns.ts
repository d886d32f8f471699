import { compileGlob, type GlobDialect } from '../../../core/text/go/glob.ts'
import { memoizePerObject } from '../../../core/text/memoize-per-object.ts'
import { listFilesRecursively, toNormalizedPath, type Repository } from '../repository.ts'
import { getFolderPath } from '../../../core/text/basics.ts'

// Finds the paths of a repository that match a glob of Argo CD.

const dialectsByStyle = {
  /** For `directories` of the git generator. */
  folders: 'path.Match',
  /** For `files` of the git generator. */
  files: 'fnmatch',
  /** For `helm.valueFiles` of an Application. */
  valueFiles: 'doublestar',
} as const satisfies Record<string, GlobDialect>

export type GlobStyle = keyof typeof dialectsByStyle

const wildcardPattern = /[*?[{]/
/** Matches everything from the first wildcard or backslash to the end of a glob. */
const nonLiteralTailPattern = /[*?[{\\].*/s
/** Matches a folder whose name starts with a dot, such as `apps/.github/`. */
const hiddenFolderPattern = /(?:^|\/)\.[^/]*\/$/

/** Returns the cache of a repository, which maps a style and a glob to the matching paths. */
const getMatchCache = memoizePerObject(() => new Map<string, readonly string[]>())

export const isGlobPattern = (filePath: string): boolean => wildcardPattern.test(filePath)

/**
 * Lists the files that match a glob or, in the style `folders`, the folders that match it and are not hidden.
 * Results are cached, because many Applications use the same globs.
 */
export function listPathsMatchingGlob(
  repository: Repository,
  glob: string,
  style: GlobStyle,
): readonly string[] {
  const cache = getMatchCache(repository)
  const cacheKey = `${style} ${glob}`
  const matchingPaths = cache.get(cacheKey) ?? searchRepository(repository, glob, style)
  cache.set(cacheKey, matchingPaths)
  return matchingPaths
}

function searchRepository(repository: Repository, glob: string, style: GlobStyle): readonly string[] {
  const isFolderSearch = style === 'folders'
  if (!isGlobPattern(glob)) {
    const literalPath = toNormalizedPath(glob)
    const isPresent = isFolderSearch
      ? repository.listFolder(literalPath).length > 0
      : repository.files.has(literalPath)
    return isPresent ? [literalPath] : []
  }
  // Only paths below the part of the glob before its first wildcard can match.
  const literalPrefix = glob.replace(nonLiteralTailPattern, '')
  const baseFolder = toNormalizedPath(getFolderPath(literalPrefix))
  const candidates = isFolderSearch
    ? listVisibleFolders(repository, baseFolder)
    : listFilesRecursively(repository, baseFolder)
  return candidates.filter(compileGlob(glob, dialectsByStyle[style]))
}

/** Lists the folders below a folder, at any depth, without a slash at the end. */
function listVisibleFolders(repository: Repository, parentFolder: string): readonly string[] {
  return repository
    .listFolder(parentFolder)
    .filter((entry) => entry.endsWith('/') && !hiddenFolderPattern.test(entry))
    .map((folderWithSlash) => folderWithSlash.slice(0, -1))
    .flatMap((folder) => [folder, ...listVisibleFolders(repository, folder)])
}
