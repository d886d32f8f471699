import { escapeForGoRegex, GoRegex } from './regex/regex.ts'

// Matches file paths against glob patterns, such as those of Helm's `.Files.Glob`. A pattern is translated to
// a regular expression for our Go engine, so the time is proportional to the length of the path for any
// pattern.

/**
 * Matches one element of a glob: a class such as `[!a-z]`, an escaped character, `**`, or any single
 * character.
 */
const globElementPattern = /\[(?<negation>[!^]?)(?<classMembers>[^\]]+)\]|\\(?<escapedCharacter>.?)|\*\*|./gs

/**
 * Returns a matcher for paths. `*` and `?` stay within a folder, and `**` does not. `[a-z]`, `[!a]` and
 * `{one,other}` work too.
 */
export function compileGlob(glob: string): (filePath: string) => boolean {
  let regexSource = ''
  let openBraceCount = 0
  for (const match of glob.matchAll(globElementPattern)) {
    const [element] = match
    const isWithinBraces = openBraceCount > 0
    if (element === '{') {
      regexSource += '(?:'
      openBraceCount++
    } else if (isWithinBraces && element === '}') {
      regexSource += ')'
      openBraceCount--
    } else if (isWithinBraces && element === ',') {
      regexSource += '|'
    } else {
      regexSource += translateElement(match)
    }
  }
  const regex = new GoRegex(`^(?:${regexSource})$`)
  return (filePath) => regex.matches(filePath)
}

/** Translates a match of `globElementPattern` that is not part of the syntax of braces. */
function translateElement(match: RegExpExecArray): string {
  const [element] = match
  if (element === '**') return '(?s:.*)'
  if (element === '*') return '[^/]*'
  if (element === '?') return '[^/]'
  const { negation, classMembers, escapedCharacter } = match.groups ?? {}
  if (classMembers) return negation ? `[^${classMembers}]` : `[${classMembers}]`
  return escapeForGoRegex(escapedCharacter ?? element)
}
