import { readdirSync } from 'node:fs'

/** The files and folders below these folders, with forward slashes on every system. */
export const listPaths = (...folders: readonly string[]): readonly string[] =>
  folders.flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(
      (name) => `${folder}/${name.replaceAll('\\', '/')}`,
    ),
  )

const wildcards: Readonly<Record<string, string>> = {
  '**/': '(?:.*/)?',
  '**': '.*',
  '*': '[^/]*',
  '{': '(?:',
  ',': '|',
  '}': ')',
}

/** Knows `*`, `**` and `{a,b}`. Unlike in `path.matchesGlob`, they also match hidden files. */
export const compileGlob = (glob: string): RegExp =>
  new RegExp(`^${glob.replaceAll(/\*\*\/?|[^\w/-]/g, (part) => wildcards[part] ?? `\\${part}`)}$`)

export function filterByGlobs(paths: readonly string[], globs: readonly string[]): readonly string[] {
  const patterns = globs.map(compileGlob)
  return paths.filter((path) => patterns.some((pattern) => pattern.test(path)))
}
