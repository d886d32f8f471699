import { HelmError } from '../../core/text/go/helm-error.ts'
import { stripYamlComments } from './about-vcluster.ts'
import { listMatchingPaths } from './argo/path-pattern.ts'
import { findKustomizationFile } from './kustomize/kustomize.ts'
import { isTemplateFile, toNormalizedPath, type Repository, TooMuchWorkError } from './repository.ts'
import { getFolderPath } from '../../core/text/basics.ts'

// Finds the references between the files of a repository by searching their text. This is a guess, but it
// also works for files that cannot be evaluated. A path that ends with a slash is a folder.

export const isKustomizationFile = (path: string): boolean =>
  /(?:^|\/)(?:kustomization\.ya?ml|Kustomization)$/.test(path)

/**
 * Lists the existing files and folders that a file refers to, or that a folder contains.
 * @param text a part of the file, if only that is of interest
 */
export function listReferencedPaths(
  repository: Repository,
  path: string,
  text = repository.files.get(path) ?? '',
): readonly string[] {
  if (path.endsWith('/')) return listFolderContent(repository, path.slice(0, -1))

  // A template expression or a variable can stand for anything, so it becomes a wildcard.
  const plainText = stripYamlComments(text).replaceAll(/\{\{[^{}]*\}\}|\$\{[^{}]*\}/g, '*')
  const folder = getFolderPath(path)
  const keepExisting = (paths: readonly string[]): readonly string[] =>
    [...new Set(paths)].flatMap((candidate) => resolvePath(repository, candidate))

  if (isKustomizationFile(path)) {
    // Of the charts in a shared folder, only the named ones count.
    const chartHome = /\bchartHome:[ \t]*["']?([\w./-]+)/.exec(plainText)?.[1]
    const words = listValueWords(plainText).filter((word) => !word.includes('*') && word !== chartHome)
    const charts = chartHome === undefined ? [] : words.map((word) => `${chartHome}/${word}`)
    return keepExisting([...words, ...charts].map((word) => toNormalizedPath(folder, word)))
  }
  if (/(?:^|\/)Chart\.yaml$/.test(path)) {
    const localDependencies = [...plainText.matchAll(/file:\/\/([\w./-]+)/g)].map(([, dependency = '']) =>
      toNormalizedPath(folder, dependency),
    )
    return [...repository.listFolder(folder), ...keepExisting(localDependencies)]
  }

  const enclosingChart = isTemplateFile(repository, path)
    ? keepExisting([toNormalizedPath(path.replace(/(?:^|\/)templates\/.*/, ''), 'Chart.yaml')])
    : []
  const hasFluxOrArgoObject = /\b(?:fluxcd\.(?:controlplane\.)?io|argoproj\.io)\//.test(plainText)
  if (!hasFluxOrArgoObject) return enclosingChart
  // The folders in fields such as `path: ./apps` and `chart: charts/tenant`.
  const sourcePaths = [...plainText.matchAll(/\b(?:path|chart)["']?:[ \t]*["']?([\w*./-]+)/g)].map(
    ([, sourcePath = '']) => sourcePath,
  )
  // A values file is relative either to the root, as in `$values/team.yaml`, or to the source.
  const valuesFiles = listValueWords(plainText)
    .filter((word) => /\.(?:ya?ml|json)$/.test(word))
    .flatMap((word) => [word.replace(/^\$[\w-]+\//, ''), toNormalizedPath(sourcePaths[0] ?? '', word)])
  return [
    ...enclosingChart,
    ...keepExisting([...sourcePaths, ...valuesFiles].map((candidate) => toNormalizedPath(candidate))),
  ]
}

/** Lists the kustomization.yaml of a folder, or all of its entries if it has none or is a chart. */
function listFolderContent(repository: Repository, folder: string): readonly string[] {
  const isChart = repository.files.has(toNormalizedPath(folder, 'Chart.yaml'))
  const kustomization = isChart ? null : findKustomizationFile(repository, folder)
  return kustomization === null ? repository.listFolder(folder) : [kustomization]
}

/** Lists the words of a YAML text that are not keys. */
const listValueWords = (text: string): readonly string[] =>
  (text.match(/[\w$@*./-]+:?/g) ?? []).filter((word) => !word.endsWith(':'))

/**
 * Lists the files or folders that a path or pattern matches. The root and a bare `*` are ignored, because
 * they match in every repository.
 */
function resolvePath(repository: Repository, path: string): readonly string[] {
  const hasNoLiteralName = !/[^*/]/.test(path.replace(/\.\w+$/, '')) // As in `*` or `*.yaml`.
  if (hasNoLiteralName) return []
  if (repository.files.has(path)) return [path]
  if (!path.includes('*')) return repository.listFolder(path).length > 0 ? [`${path}/`] : []
  return /\.(?:ya?ml|json)$/.test(path)
    ? tryMatchPaths(repository, path, 'files')
    : tryMatchPaths(repository, path, 'folders').map((folder) => `${folder}/`)
}

/**
 * Lists the paths that match the pattern of an ApplicationSet. Returns none if the pattern cannot be
 * evaluated, which its generator reports.
 */
export function tryMatchPaths(
  repository: Repository,
  pattern: string,
  kind: 'files' | 'folders',
): readonly string[] {
  try {
    return listMatchingPaths(repository, pattern, kind)
  } catch (error) {
    if (error instanceof HelmError || error instanceof TooMuchWorkError) return []
    throw error
  }
}

/** Returns `starts` and every path that can be reached from them in any number of steps. */
export function findReachablePaths(
  starts: Iterable<string>,
  listNextPaths: (path: string) => readonly string[],
): ReadonlySet<string> {
  const reachedPaths = new Set(starts)
  // The loop also visits the paths that it adds.
  for (const path of reachedPaths) for (const nextPath of listNextPaths(path)) reachedPaths.add(nextPath)
  return reachedPaths
}
