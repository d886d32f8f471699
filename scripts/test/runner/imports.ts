import { readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { listPaths } from './paths.ts'

/** The text of each source file, by its path from the root of the repository. */
export type Sources = ReadonlyMap<string, string>

export interface Import {
  /** As it is written. */
  readonly target: string
  /** Relative to the same folder as the importing file's path; null for a package. */
  readonly file: string | null
  /** The words between its braces. */
  readonly names: readonly string[]
  readonly typeOnly: boolean
}

export function readSources(): Sources {
  const paths = listPaths('src', 'scripts').filter((path) => /(?<!\.d)\.tsx?$/.test(path))
  return new Map(paths.map((path) => [path, readFileSync(path, 'utf8')]))
}

export function importsOf(path: string, text: string): readonly Import[] {
  const code = text.replaceAll(/\/\*[\s\S]*?\*\//g, '')
  const found = code.matchAll(
    /^(?:import|export)\b(\s+type\b)?(?:[^'"`;]*?\bfrom)?\s*['"]([^'"]+)['"]|\bimport\(\s*['"]([^'"]+)['"]\s*\)/gm,
  )
  return [...found].map(([statement, type, eager, lazy]) => {
    const target = eager ?? lazy ?? ''
    const file = target.startsWith('.') ? posix.join(posix.dirname(path), target.replace(/\?.*$/, '')) : null
    const names = /\{[^}]*\}/.exec(statement)?.[0].match(/\w+/g) ?? []
    return { target, file, names, typeOnly: type !== undefined }
  })
}
