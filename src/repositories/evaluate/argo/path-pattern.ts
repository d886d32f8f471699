import { quoteMeta, Regex } from '../../../core/text/go/regex/regex.ts'
import { memoizePerObject } from '../../../core/text/once-for.ts'
import { listFilesRecursively, toNormalizedPath, type Repository } from '../repository.ts'
import { getFolderPath } from '../../../core/text/basics.ts'

// Matches paths against glob patterns as Argo CD does.

/**
 * The regular expressions for `*` and `**` in each kind of pattern. The git generator matches folders with
 * Go's `path.Match`, but files with `git ls-files`, whose `*` also matches slashes; so does that of
 * `directory.include` and `exclude`. Values files have patterns of the package doublestar.
 */
const styles = {
  folders: { star: '[^/]*', twoStars: '[^/]*', hasBraces: false },
  files: { star: '(?s:.*)', twoStars: '(?s:.*)', hasBraces: false },
  manifests: { star: '(?s:.*)', twoStars: '(?s:.*)', hasBraces: true },
  valueFiles: { star: '[^/]*', twoStars: '(?s:.*)', hasBraces: true },
}

export type PatternStyle = keyof typeof styles

/**
 * Returns a function that tests a path against a pattern. Its time is proportional to the length of the path,
 * for any pattern.
 */
export function compilePathPattern(pattern: string, style: PatternStyle): (path: string) => boolean {
  const { star, twoStars, hasBraces } = styles[style]
  let source = ''
  let openBraces = 0
  for (let index = 0; index < pattern.length; index++) {
    const character = pattern.charAt(index)
    // Matches `[a-z]`, or the negated forms `[!a-z]` and `[^a-z]`.
    const characterClass = character === '[' ? /^\[([!^]?)(\]?[^\]]*)\]/.exec(pattern.slice(index)) : null
    if (characterClass) {
      const [classText, negation, members = ''] = characterClass
      source += `[${negation ? '^' : ''}${members.replaceAll('[', '\\[')}]`
      index += classText.length - 1
    } else if (pattern.startsWith('**', index)) {
      // `a/**/b` also matches `a/b`.
      const isFolder = style === 'valueFiles' && pattern.charAt(index + 2) === '/'
      source += isFolder ? `(?:${twoStars}/)?` : twoStars
      index += isFolder ? 2 : 1
    } else if (character === '*') source += star
    else if (character === '?') source += star === '[^/]*' ? '[^/]' : '(?s:.)'
    else if (hasBraces && character === '{') {
      source += '(?:'
      openBraces++
    } else if (openBraces > 0 && character === '}') {
      source += ')'
      openBraces--
    } else if (openBraces > 0 && character === ',') source += '|'
    else if (character === '\\') {
      index++
      source += quoteMeta(pattern.charAt(index))
    } else source += quoteMeta(character)
  }
  // `Regex` matches in linear time. Its second argument would count the steps, which is not needed here.
  const regex = new Regex(`^(?:${source}${')'.repeat(openBraces)})$`)
  return (path) => regex.matches(path)
}

export const isPattern = (path: string): boolean => /[*?[{]/.test(path)

const getMatchCache = memoizePerObject(() => new Map<string, readonly string[]>())

/**
 * Lists the files, or the folders except hidden ones, that match a pattern. Results are cached, because many
 * Applications use the same patterns.
 */
export function listMatchingPaths(
  repository: Repository,
  pattern: string,
  style: PatternStyle,
): readonly string[] {
  const cache = getMatchCache(repository)
  const key = `${style} ${pattern}`
  const paths = cache.get(key) ?? findPaths(repository, pattern, style)
  cache.set(key, paths)
  return paths
}

function findPaths(repository: Repository, pattern: string, style: PatternStyle): readonly string[] {
  const isFolder = style === 'folders'
  if (!isPattern(pattern)) {
    const path = toNormalizedPath(pattern)
    return (isFolder ? repository.listFolder(path).length > 0 : repository.files.has(path)) ? [path] : []
  }
  // Only paths below the part of the pattern before its first wildcard can match.
  const baseFolder = toNormalizedPath(getFolderPath(pattern.replace(/[*?[{\\][^]*/, '')))
  const paths = isFolder
    ? listVisibleFolders(repository, baseFolder)
    : listFilesRecursively(repository, baseFolder)
  return paths.filter(compilePathPattern(pattern, style))
}

const listVisibleFolders = (repository: Repository, folder: string): readonly string[] =>
  repository
    .listFolder(folder)
    .filter((entry) => entry.endsWith('/') && !/(?:^|\/)\.[^/]*\/$/.test(entry))
    .flatMap((entry) => [entry.slice(0, -1), ...listVisibleFolders(repository, entry.slice(0, -1))])
