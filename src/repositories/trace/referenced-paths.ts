import { HelmError } from '../../core/text/go/helm-error.ts'
import { stripYamlComments } from './about-vcluster.ts'
import { listPathsMatchingGlob } from './argo/glob-patterns.ts'
import { findKustomizationFile } from './kustomize/kustomize.ts'
import { isTemplateFile, toNormalizedPath, type Repository, TooMuchWorkError } from './repository.ts'
import { getFolderPath } from '../../core/text/basics.ts'

// Finds the references between the files of a repository by searching their text. This is a guess, but it
// also works for files that cannot be evaluated. A path that ends with a slash is a folder.

/** Matches a template expression, `{{ .name }}`, or a variable, `${name}`. */
const placeholderPattern = /\{\{[^{}]*\}\}|\$\{[^{}]*\}/g

/** Matches a dependency of a chart such as `file://../common`. */
const localDependencyPattern = /file:\/\/(?<path>[\w./-]+)/g

const yamlOrJsonExtensionPattern = /\.(?:ya?ml|json)$/

/**
 * Lists the existing files and folders that a file refers to, or that a folder contains.
 * @param text the text to search: by default the whole file, but a caller may pass only a part of it
 */
export function listReferencedPaths(
  repository: Repository,
  path: string,
  text = repository.files.get(path) ?? '',
): readonly string[] {
  if (isFolderPath(path)) return listFolderContent(repository, path.slice(0, -1))

  // A template expression or a variable can stand for anything, so it becomes a wildcard.
  const textWithWildcards = stripYamlComments(text).replaceAll(placeholderPattern, '*')
  const folder = getFolderPath(path)
  if (isKustomizationFile(path)) {
    return expandToExistingPaths(repository, guessKustomizationReferences(textWithWildcards, folder))
  }
  if (isChartYamlFilePath(path)) {
    const dependencyFolders = extractPaths(textWithWildcards, localDependencyPattern).map((dependency) =>
      toNormalizedPath(folder, dependency),
    )
    return [...repository.listFolder(folder), ...expandToExistingPaths(repository, dependencyFolders)]
  }
  return [
    ...listEnclosingChartYaml(repository, path),
    ...expandToExistingPaths(repository, guessFluxAndArgoReferences(textWithWildcards)),
  ]
}

/** Returns `startPaths` and every path that can be reached from them in any number of steps. */
export function findReachablePaths(
  startPaths: Iterable<string>,
  listNextPaths: (path: string) => readonly string[],
): ReadonlySet<string> {
  const reachedPaths = new Set(startPaths)
  // The loop also visits the paths that it adds.
  for (const path of reachedPaths) {
    for (const nextPath of listNextPaths(path)) reachedPaths.add(nextPath)
  }
  return reachedPaths
}

/**
 * Lists the files or the folders that match a pattern, with the rules of Argo CD's git generator. Returns
 * none if the pattern is invalid or causes too much work. That is reported when the generator itself is
 * evaluated.
 */
export function listMatchingFilesOrFolders(
  repository: Repository,
  pattern: string,
  kind: 'files' | 'folders',
): readonly string[] {
  try {
    return listPathsMatchingGlob(repository, pattern, kind)
  } catch (error) {
    if (error instanceof HelmError || error instanceof TooMuchWorkError) return []
    throw error
  }
}

export function isFolderPath(path: string): boolean {
  return path.endsWith('/')
}

export function isKustomizationFile(path: string): boolean {
  return /(?:^|\/)(?:kustomization\.ya?ml|Kustomization)$/.test(path)
}

export function isChartYamlFilePath(path: string): boolean {
  return /(?:^|\/)Chart\.yaml$/.test(path)
}

/** Checks whether a text has an API group of Flux, the Flux Operator or Argo CD. */
export function hasFluxOrArgoApiGroup(text: string): boolean {
  return /\b(?:fluxcd\.(?:controlplane\.)?io|argoproj\.io)\//.test(text)
}

/** Lists the kustomization.yaml of a folder, or all of its entries if it has none or is a chart. */
function listFolderContent(repository: Repository, folder: string): readonly string[] {
  const isChart = repository.files.has(toNormalizedPath(folder, 'Chart.yaml'))
  const kustomization = isChart ? null : findKustomizationFile(repository, folder)
  return kustomization === null ? repository.listFolder(folder) : [kustomization]
}

/** Matches `chartHome: ../charts`, the folder in which Kustomize looks for the charts in `helmCharts`. */
const chartHomePattern = /\bchartHome:[ \t]*["']?(?<path>[\w./-]+)/

/**
 * Takes every word of a kustomization.yaml for a possible path, and for the name of a chart in `chartHome`.
 * The folder `chartHome` itself is left out, because it may also have charts that only other kustomizations
 * use.
 */
function guessKustomizationReferences(text: string, folder: string): readonly string[] {
  const chartHome = chartHomePattern.exec(text)?.groups?.['path']
  const words = listValueWords(text).filter((word) => !word.includes('*') && word !== chartHome)
  const chartFolders = chartHome === undefined ? [] : words.map((word) => `${chartHome}/${word}`)
  return [...words, ...chartFolders].map((relativePath) => toNormalizedPath(folder, relativePath))
}

/** Matches everything from the folder `templates` onwards. */
const templatesFolderPattern = /(?:^|\/)templates\/.*/

/** For the template of a Helm chart, returns a list with the Chart.yaml of that chart. */
function listEnclosingChartYaml(repository: Repository, file: string): readonly string[] {
  if (!isTemplateFile(repository, file)) return []
  const chartFolder = file.replace(templatesFolderPattern, '')
  return expandToExistingPaths(repository, [toNormalizedPath(chartFolder, 'Chart.yaml')])
}

/** Matches a field such as `path: ./apps` or `chart: charts/tenant`. */
const sourceFieldPattern = /\b(?:path|chart)["']?:[ \t]*["']?(?<path>[\w*./-]+)/g

/** Matches the start of `$values/team.yaml`, with which Argo CD means the root of another source. */
const sourceReferencePattern = /^\$[\w-]+\//

/** Lists the folders and values files that the Flux and Argo CD objects in a text may refer to. */
function guessFluxAndArgoReferences(text: string): readonly string[] {
  if (!hasFluxOrArgoApiGroup(text)) return []
  const sourceFolders = extractPaths(text, sourceFieldPattern)
  const fileWords = listValueWords(text).filter((word) => yamlOrJsonExtensionPattern.test(word))
  // A values file may be relative to the root of the repository, or to the folder of the chart. Both paths
  // are tried, and the first source folder is taken for that of the chart.
  const valuesFiles = fileWords.flatMap((word) => {
    const pathFromRoot = word.replace(sourceReferencePattern, '')
    const pathFromSource = toNormalizedPath(sourceFolders[0] ?? '', word)
    return [pathFromRoot, pathFromSource]
  })
  return [...sourceFolders, ...valuesFiles].map((path) => toNormalizedPath(path))
}

/** Returns the group `path` of each match. */
function extractPaths(text: string, pattern: RegExp): readonly string[] {
  return [...text.matchAll(pattern)].map(({ groups }) => groups?.['path'] ?? '')
}

/** Matches a word that could be a path, with the colon after it if it is a key. */
const wordPattern = /[\w$@*./-]+:?/g

/** Lists the words of a YAML text that are not keys. */
function listValueWords(text: string): readonly string[] {
  const words = text.match(wordPattern) ?? []
  return words.filter((word) => !word.endsWith(':'))
}

/** Expands wildcards, drops the paths that do not exist, and appends a slash to folders. */
function expandToExistingPaths(repository: Repository, pathPatterns: readonly string[]): readonly string[] {
  return [...new Set(pathPatterns)].flatMap((pathPattern) => expandPathPattern(repository, pathPattern))
}

function expandPathPattern(repository: Repository, pathPattern: string): readonly string[] {
  // The root, `*` and `*.yaml` are ignored, because they match in every repository.
  const patternWithoutExtension = pathPattern.replace(/\.\w+$/, '')
  const hasOnlyWildcards = /^[*/]*$/.test(patternWithoutExtension)
  if (hasOnlyWildcards) return []

  if (repository.files.has(pathPattern)) return [pathPattern]
  if (!pathPattern.includes('*')) {
    const isFolder = repository.listFolder(pathPattern).length > 0
    return isFolder ? [`${pathPattern}/`] : []
  }
  if (yamlOrJsonExtensionPattern.test(pathPattern))
    return listMatchingFilesOrFolders(repository, pathPattern, 'files')
  return listMatchingFilesOrFolders(repository, pathPattern, 'folders').map((folder) => `${folder}/`)
}
