import { escapeForGoRegex, GoRegex } from '../../../core/text/go/regex/regex.ts'
import { memoizePerObject } from '../../../core/text/memoize-per-object.ts'
import { listFilesRecursively, toNormalizedPath, type Repository } from '../repository.ts'
import { getFolderPath } from '../../../core/text/basics.ts'

// Matches paths against glob patterns. Argo CD and Flux use several glob libraries whose wildcards differ, so
// each caller names the style that it needs.

/** The rules of one style of globs. The strings are the regular expressions for its wildcards. */
interface GlobSyntax {
  readonly star: string
  readonly twoStars: string
  readonly questionMark: string
  /** Whether `{a,b}` lists alternatives. */
  readonly hasBraces: boolean
  /** Whether two stars between slashes can also stand for no folder at all. */
  readonly canTwoStarsSkipFolder: boolean
}

const wildcardsWithinName: GlobSyntax = {
  star: '[^/]*',
  twoStars: '[^/]*',
  questionMark: '[^/]',
  hasBraces: false,
  canTwoStarsSkipFolder: false,
}
const wildcardsAcrossSlashes: GlobSyntax = {
  star: '(?s:.*)',
  twoStars: '(?s:.*)',
  questionMark: '(?s:.)',
  hasBraces: false,
  canTwoStarsSkipFolder: false,
}

const syntaxByStyle = {
  /** For `directories` of Argo CD's git generator, which uses Go's `path.Match`. */
  folders: wildcardsWithinName,
  /** For `files` of Argo CD's git generator, which uses `git ls-files`. */
  files: wildcardsAcrossSlashes,
  /** For `directory.include` and `directory.exclude` of an Application. */
  manifests: { ...wildcardsAcrossSlashes, hasBraces: true },
  /** For `helm.valueFiles` of an Application, which uses the Go package doublestar. */
  valueFiles: { ...wildcardsWithinName, twoStars: '(?s:.*)', hasBraces: true, canTwoStarsSkipFolder: true },
  /** For shell expressions in Flux, such as `${name#prefix*}`. */
  shell: wildcardsAcrossSlashes,
}

export type GlobStyle = keyof typeof syntaxByStyle

/** One element of a glob, with the regular expression for it. */
interface GlobToken {
  readonly globText: string
  readonly regexSource: string
}

/** Matches `[a-z]`, or the negated forms `[!a-z]` and `[^a-z]`. */
const characterClassPattern = /^\[(?<negation>[!^]?)(?<members>\]?[^\]]*)\]/
const wildcardPattern = /[*?[{]/
/** Matches everything from the first wildcard or backslash to the end of a glob. */
const nonLiteralTailPattern = /[*?[{\\].*/s
/** Matches a folder whose name starts with a dot, such as `apps/.github/`. */
const hiddenFolderPattern = /(?:^|\/)\.[^/]*\/$/

/** Returns the cache of a repository, which maps a style and a glob to the matching paths. */
const getMatchCache = memoizePerObject(() => new Map<string, readonly string[]>())

export const isGlobPattern = (filePath: string): boolean => wildcardPattern.test(filePath)

/**
 * Returns a function that tests a path against a glob. Its time is proportional to the length of the path,
 * for any glob.
 */
export function compileGlobPattern(glob: string, style: GlobStyle): (filePath: string) => boolean {
  const regex = new GoRegex(convertGlobToRegex(glob, syntaxByStyle[style]))
  return (filePath) => regex.matches(filePath)
}

/** For example, `*.{yml,yaml}` becomes `^(?:[^/]*\.(?:yml|yaml))$` in the style `valueFiles`. */
function convertGlobToRegex(glob: string, syntax: GlobSyntax): string {
  let regexSource = ''
  let remainingGlob = glob
  let openBraceCount = 0
  while (remainingGlob !== '') {
    const braceToken = syntax.hasBraces ? readBraceToken(remainingGlob, openBraceCount) : null
    if (braceToken?.globText === '{') openBraceCount++
    if (braceToken?.globText === '}') openBraceCount--
    const token =
      braceToken ??
      readCharacterClass(remainingGlob) ??
      readWildcard(remainingGlob, syntax) ??
      readLiteral(remainingGlob)
    regexSource += token.regexSource
    remainingGlob = remainingGlob.slice(token.globText.length)
  }
  const missingParentheses = ')'.repeat(openBraceCount)
  return `^(?:${regexSource}${missingParentheses})$`
}

function readBraceToken(glob: string, openBraceCount: number): GlobToken | null {
  if (glob.startsWith('{')) return { globText: '{', regexSource: '(?:' }
  if (openBraceCount === 0) return null
  if (glob.startsWith('}')) return { globText: '}', regexSource: ')' }
  if (glob.startsWith(',')) return { globText: ',', regexSource: '|' }
  return null
}

function readCharacterClass(glob: string): GlobToken | null {
  const match = characterClassPattern.exec(glob)
  if (!match) return null
  const { negation, members = '' } = match.groups ?? {}
  return { globText: match[0], regexSource: `[${negation ? '^' : ''}${members.replaceAll('[', '\\[')}]` }
}

function readWildcard(glob: string, syntax: GlobSyntax): GlobToken | null {
  if (syntax.canTwoStarsSkipFolder && glob.startsWith('**/')) {
    return { globText: '**/', regexSource: `(?:${syntax.twoStars}/)?` }
  }
  if (glob.startsWith('**')) return { globText: '**', regexSource: syntax.twoStars }
  if (glob.startsWith('*')) return { globText: '*', regexSource: syntax.star }
  if (glob.startsWith('?')) return { globText: '?', regexSource: syntax.questionMark }
  return null
}

/** Reads one ordinary character, or a backslash and the character that it escapes. */
function readLiteral(glob: string): GlobToken {
  const firstCharacter = glob.charAt(0)
  if (firstCharacter !== '\\')
    return { globText: firstCharacter, regexSource: escapeForGoRegex(firstCharacter) }
  const escapedCharacter = glob.charAt(1)
  return { globText: firstCharacter + escapedCharacter, regexSource: escapeForGoRegex(escapedCharacter) }
}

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
  return candidates.filter(compileGlobPattern(glob, style))
}

/** Lists the folders below a folder, at any depth, without a slash at the end. */
function listVisibleFolders(repository: Repository, parentFolder: string): readonly string[] {
  return repository
    .listFolder(parentFolder)
    .filter((entry) => entry.endsWith('/') && !hiddenFolderPattern.test(entry))
    .map((folderWithSlash) => folderWithSlash.slice(0, -1))
    .flatMap((folder) => [folder, ...listVisibleFolders(repository, folder)])
}
