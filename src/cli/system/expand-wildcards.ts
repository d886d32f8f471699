import { existsSync, readdirSync } from 'node:fs'
import { compileGlob } from '../../core/index.ts'

/**
 * Expands `*` and `?` in a path, which the shells of Windows leave to the program. As in a POSIX shell,
 * hidden files need their dot, and a pattern without a match stays as it is.
 */
export function expandWildcards(pattern: string): readonly string[] {
  if (!/[*?]/.test(pattern)) return [pattern]
  let paths = ['']
  for (const part of pattern.split(/([/\\])/))
    paths = paths.flatMap((folder) => listMatchingNames(folder, part).map((name) => folder + name))
  const matches = paths.filter((path) => existsSync(path))
  return matches.length > 0 ? matches : [pattern]
}

function listMatchingNames(folder: string, pattern: string): readonly string[] {
  if (!/[*?]/.test(pattern)) return [pattern]
  const matches = compileGlob(pattern.toLowerCase(), 'path.Match')
  try {
    return readdirSync(folder || '.')
      .filter((name) => matches(name.toLowerCase()) && (pattern.startsWith('.') || !name.startsWith('.')))
      .toSorted()
  } catch {
    // An earlier wildcard has matched a file, or the folder does not exist.
    return []
  }
}
