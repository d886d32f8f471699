import { quoteMeta, Regex } from '../../../core/text/go/regex/regex.ts'
import { onceFor } from '../../../core/text/once-for.ts'
import { filesBelowFolder, joinPath, type Repository } from '../read-folder.ts'
import { folderOf } from '../../../core/text/basics.ts'

/**
 * How Argo CD matches paths. The git generator matches folders with Go's `path.Match`, but files with `git ls-files`, whose `*` also matches
 * slashes; so does that of `directory.include` and `exclude`. Values files have patterns of the package doublestar.
 */
const styles = {
  folders: { star: '[^/]*', twoStars: '[^/]*', hasBraces: false },
  files: { star: '(?s:.*)', twoStars: '(?s:.*)', hasBraces: false },
  manifests: { star: '(?s:.*)', twoStars: '(?s:.*)', hasBraces: true },
  valueFiles: { star: '[^/]*', twoStars: '(?s:.*)', hasBraces: true },
}

export type PatternStyle = keyof typeof styles

/** A test for paths. Takes time proportional to the path for any pattern. */
export function pathPattern(pattern: string, style: PatternStyle): (path: string) => boolean {
  const { star, twoStars, hasBraces } = styles[style]
  let source = ''
  let braces = 0
  for (let at = 0; at < pattern.length; at++) {
    const character = pattern.charAt(at)
    const set = character === '[' ? /^\[([!^]?)(\]?[^\]]*)\]/.exec(pattern.slice(at)) : null
    if (set) {
      source += `[${set[1] && '^'}${set[2]?.replaceAll('[', '\\[')}]`
      at += set[0].length - 1
    } else if (pattern.startsWith('**', at)) {
      // `a/**/b` also matches `a/b`.
      const isFolder = style === 'valueFiles' && pattern.charAt(at + 2) === '/'
      source += isFolder ? `(?:${twoStars}/)?` : twoStars
      at += isFolder ? 2 : 1
    } else if (character === '*') source += star
    else if (character === '?') source += star === '[^/]*' ? '[^/]' : '(?s:.)'
    else if (hasBraces && character === '{') {
      source += '(?:'
      braces++
    } else if (braces > 0 && character === '}') {
      source += ')'
      braces--
    } else if (braces > 0 && character === ',') source += '|'
    else source += quoteMeta(character === '\\' ? pattern.charAt(++at) : character)
  }
  const regex = new Regex(`^(?:${source}${')'.repeat(braces)})$`, () => undefined)
  return (path) => regex.matches(path)
}

export const isPattern = (path: string): boolean => /[*?[{]/.test(path)

const pathsByPattern = onceFor(() => new Map<string, readonly string[]>())

/** The files, or the folders except hidden ones, that match a pattern. Many Applications use the same patterns. */
export function matchingPaths(
  repository: Repository,
  pattern: string,
  style: PatternStyle,
): readonly string[] {
  const patterns = pathsByPattern(repository)
  const key = `${style} ${pattern}`
  const found = patterns.get(key) ?? findPaths(repository, pattern, style)
  patterns.set(key, found)
  return found
}

function findPaths(repository: Repository, pattern: string, style: PatternStyle): readonly string[] {
  const isFolder = style === 'folders'
  if (!isPattern(pattern)) {
    const path = joinPath(pattern)
    return (isFolder ? repository.entries(path).length > 0 : repository.files.has(path)) ? [path] : []
  }
  // Only what is in the last folder without a pattern can match.
  const start = joinPath(folderOf(pattern.replace(/[*?[{\\][^]*/, '')))
  const paths = isFolder ? foldersBelow(repository, start) : filesBelowFolder(repository, start)
  return paths.filter(pathPattern(pattern, style))
}

const foldersBelow = (repository: Repository, folder: string): readonly string[] =>
  repository
    .entries(folder)
    .filter((entry) => entry.endsWith('/') && !/(?:^|\/)\.[^/]*\/$/.test(entry))
    .flatMap((entry) => [entry.slice(0, -1), ...foldersBelow(repository, entry.slice(0, -1))])
