import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'

/** The text of each source file, by its path from the root of the repository. */
type Sources = ReadonlyMap<string, string>

const isSource = (path: string): boolean => /\.tsx?$/.test(path)
const folderOf = (path: string, depth: number): string => path.split('/', depth).join('/')

/** These tests read the whole repository: the import rules, the translations, the links of the manual. */
const readsEverything = /^(?:src|scripts)\/[^/]+\.test\.ts$/
const affectsEverything = /^(?:package(?:-lock)?\.json|vitest\.config\.ts|src\/[^/]+\.setup\.ts)$/

/**
 * The tests that `npm run check` runs for changed files: those that import one, directly or not. Tests also read data from disk, so a data
 * file affects its whole project, such as `src/diagnosis`. Every page test imports the whole page, so only those of changed features run.
 */
export function affectedTests(changed: readonly string[], sources: Sources): readonly string[] {
  const paths = [...sources.keys()]
  const withData = changed.filter((path) => !isSource(path) && !path.endsWith('.md')).map(projectOf)
  const reached = withImporters(
    changed.some((path) => affectsEverything.test(path))
      ? paths
      : [...changed, ...paths.filter((path) => withData.includes(projectOf(path)))],
    sources,
  )
  const features = new Set(changed.map((path) => folderOf(path, 3)))
  return paths.filter((path) => {
    if (!/\.test\.tsx?$/.test(path) || path.includes('.process.test.')) return false
    if (path.includes('.page.test.')) return features.has(folderOf(path, 3))
    return reached.has(path) || readsEverything.test(path)
  })
}

const projectOf = (path: string): string => folderOf(path, 2)

function withImporters(start: readonly string[], sources: Sources): ReadonlySet<string> {
  const importers = new Map<string, string[]>()
  for (const [path, text] of sources)
    for (const [, relative = ''] of text.matchAll(/\b(?:from |import[ (])'(\.[^'?]+)/g)) {
      const imported = posix.join(posix.dirname(path), relative)
      importers.set(imported, [...(importers.get(imported) ?? []), path])
    }
  const reached = new Set(start)
  for (const path of reached) for (const importer of importers.get(path) ?? []) reached.add(importer)
  return reached
}

export function readSources(): Sources {
  const paths = ['src', 'scripts'].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter(isSource)
      .map((name) => `${folder}/${name.replaceAll('\\', '/')}`),
  )
  return new Map(paths.map((path) => [path, readFileSync(path, 'utf8')]))
}

const git = (...args: readonly string[]): readonly string[] =>
  execFileSync('git', [...args, '-z'], { encoding: 'utf8' })
    .split('\0')
    .filter(Boolean)

/** The changes that are not committed, or those of the last commit if there are none. Without Git, everything counts as changed. */
export function changedFiles(): readonly string[] {
  if (!existsSync('.git')) return ['package.json']
  const open = [...git('diff', 'HEAD', '--name-only'), ...git('ls-files', '--others', '--exclude-standard')]
  return open.length > 0 ? open : git('show', '--first-parent', '--name-only', '--format=')
}
