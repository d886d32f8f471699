import { TemplateError } from '../../core/text/go/template-error.ts'
import { withoutComments } from './about-vcluster.ts'
import { matchingPaths } from './argo/path-pattern.ts'
import { kustomizationIn } from './kustomize/kustomize.ts'
import { isTemplate, joinPath, type Repository, TooMuchWork } from './read-folder.ts'
import { folderOf } from '../../core/text/basics.ts'

export const isKustomizationFile = (path: string): boolean =>
  /(?:^|\/)(?:kustomization\.ya?ml|Kustomization)$/.test(path)

/**
 * The files and folders that a file or folder leads to. They are taken from the text, because what cannot be evaluated must be followed, too.
 * Folders end with a slash.
 * @param text a part of the file, if only that is of interest
 */
export function pathsNamedBy(
  repository: Repository,
  path: string,
  text = repository.files.get(path) ?? '',
): readonly string[] {
  if (path.endsWith('/')) {
    const folder = path.slice(0, -1)
    const file = repository.files.has(joinPath(folder, 'Chart.yaml'))
      ? null
      : kustomizationIn(repository, folder)
    return file === null ? repository.entries(folder) : [file]
  }
  const plain = withoutComments(text).replaceAll(/\{\{[^{}]*\}\}|\$\{[^{}]*\}/g, '*')
  const folder = folderOf(path)
  const words = (): readonly string[] =>
    (plain.match(/[\w$@*./-]+:?/g) ?? []).filter((word) => !word.endsWith(':'))
  const existing = (paths: readonly string[]): readonly string[] =>
    [...new Set(paths)].flatMap((one) => resolve(repository, one))
  if (isKustomizationFile(path)) {
    // Of the charts in a shared folder, only the named ones count.
    const home = /\bchartHome:[ \t]*["']?([\w./-]+)/.exec(plain)?.[1]
    const named = words().filter((word) => !word.includes('*') && word !== home)
    const charts = home === undefined ? [] : named.map((word) => `${home}/${word}`)
    return existing([...named, ...charts].map((word) => joinPath(folder, word)))
  }
  if (/(?:^|\/)Chart\.yaml$/.test(path)) {
    const local = [...plain.matchAll(/file:\/\/([\w./-]+)/g)].map(([, one = '']) => joinPath(folder, one))
    return [...repository.entries(folder), ...existing(local)]
  }
  const chart = isTemplate(repository, path)
    ? existing([joinPath(path.replace(/(?:^|\/)templates\/.*/, ''), 'Chart.yaml')])
    : []
  if (!/\b(?:fluxcd\.(?:controlplane\.)?io|argoproj\.io)\//.test(plain)) return chart
  const named = [...plain.matchAll(/\b(?:path|chart)["']?:[ \t]*["']?([\w*./-]+)/g)].map(
    ([, one = '']) => one,
  )
  const values = words()
    .filter((word) => /\.(?:ya?ml|json)$/.test(word))
    .flatMap((word) => [word.replace(/^\$[\w-]+\//, ''), joinPath(named[0] ?? '', word)])
  return [...chart, ...existing([...named, ...values].map((one) => joinPath(one)))]
}

/** What exists of a path or pattern. The root and a bare `*` say nothing: every repository has them. */
function resolve(repository: Repository, path: string): readonly string[] {
  if (!/[^*/]/.test(path.replace(/\.\w+$/, ''))) return []
  if (repository.files.has(path)) return [path]
  if (!path.includes('*')) return repository.entries(path).length > 0 ? [`${path}/`] : []
  return /\.(?:ya?ml|json)$/.test(path)
    ? pathsMatching(repository, path, 'files')
    : pathsMatching(repository, path, 'folders').map((folder) => `${folder}/`)
}

/** None if the pattern cannot be evaluated, which its generator reports. */
export function pathsMatching(
  repository: Repository,
  pattern: string,
  kind: 'files' | 'folders',
): readonly string[] {
  try {
    return matchingPaths(repository, pattern, kind)
  } catch (error) {
    if (error instanceof TemplateError || error instanceof TooMuchWork) return []
    throw error
  }
}

/** The starts, and all that follows from them. */
export function reachable(
  starts: Iterable<string>,
  next: (path: string) => readonly string[],
): ReadonlySet<string> {
  const reached = new Set(starts)
  for (const path of reached) for (const one of next(path)) reached.add(one)
  return reached
}
