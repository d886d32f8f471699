import { escapeForGoRegex, GoRegex } from './regex/regex.ts'

// Matches file paths against glob patterns, such as those of Helm's `.Files.Glob`. A pattern is translated to
// a regular expression for our Go engine, so the time is proportional to the length of the path for any
// pattern.

interface GlobSyntax {
  /** The regular expressions for the wildcards. */
  readonly wildcards: Readonly<Record<string, string>>
  /** Whether `{a,b}` lists alternatives. */
  readonly hasBraces: boolean
  /** The characters that negate a class, as in `[!a]`. */
  readonly negations: string
}

const withinName = { '?': '[^/]', '*': '[^/]*', '**': '[^/]*', '**/': '[^/]*/' }
const acrossSlashes = { '?': '.', '*': '.*', '**': '.*', '**/': '.*/' }

/** Named after the libraries that Helm, Argo CD and Flux use. */
const syntaxByDialect = {
  'path.Match': { wildcards: withinName, hasBraces: false, negations: '^' },
  /** As in shell expressions and `git ls-files`. */
  fnmatch: { wildcards: acrossSlashes, hasBraces: false, negations: '!^' },
  gobwas: { wildcards: { ...withinName, '**': '.*', '**/': '.*/' }, hasBraces: true, negations: '!' },
  'gobwas-without-separator': { wildcards: acrossSlashes, hasBraces: true, negations: '!' },
  doublestar: {
    wildcards: { ...withinName, '**': '.*', '**/': '(?:.*/)?' },
    hasBraces: true,
    negations: '!^',
  },
} satisfies Record<string, GlobSyntax>

export type GlobDialect = keyof typeof syntaxByDialect

/** Matches a class such as `[!a-z]`, an escaped character, two stars, or any single character. */
const globElementPattern = /\[(?<classMembers>[!^]?.[^\]]*)\]|\\(?<escapedCharacter>.?)|\*\*\/?|./gsu

export function compileGlob(glob: string, dialect: GlobDialect): (filePath: string) => boolean {
  const syntax: GlobSyntax = syntaxByDialect[dialect]
  let regexSource = ''
  let openBraceCount = 0
  for (const match of glob.matchAll(globElementPattern)) {
    const [element] = match
    const isWithinBraces = openBraceCount > 0
    if (syntax.hasBraces && element === '{') {
      regexSource += '(?:'
      openBraceCount++
    } else if (isWithinBraces && element === '}') {
      regexSource += ')'
      openBraceCount--
    } else if (isWithinBraces && element === ',') {
      regexSource += '|'
    } else {
      regexSource += translateElement(match, syntax)
    }
  }
  // Helm closes the braces that a pattern leaves open.
  const regex = new GoRegex(`^(?s:${regexSource}${')'.repeat(openBraceCount)})$`)
  return (filePath) => regex.matches(filePath)
}

/** Translates a match of `globElementPattern` that is not part of the syntax of braces. */
function translateElement(match: RegExpExecArray, { wildcards, negations }: GlobSyntax): string {
  const [element] = match
  const { classMembers, escapedCharacter } = match.groups ?? {}
  if (!classMembers) return wildcards[element] ?? escapeForGoRegex(escapedCharacter ?? element)
  const isNegated = classMembers.length > 1 && negations.includes(classMembers.charAt(0))
  const members = classMembers.slice(isNegated ? 1 : 0).replaceAll(/(?<!\\)[[^]/g, '\\$&')
  return isNegated ? `[^${members}]` : `[${members}]`
}
