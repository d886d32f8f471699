import { isKustomizationFile, tryMatchPaths } from './named-paths.ts'
import { isTemplateFile, toNormalizedPath, type Repository } from './repository.ts'
import { listPatchFiles } from './entry-points.ts'
import { getBaseName, getFolderPath } from '../../core/text/basics.ts'

// After a repository has been evaluated as a whole, its remaining files are read one by one. This module
// decides which files the evaluation has already covered. Read on its own, a patch or the parameter file of
// an ApplicationSet would look like a separate virtual cluster.

/** The paths of the files, grouped by what the evaluation did with them. */
interface FileUse {
  /** Files from which a virtual cluster takes its name, version or values. */
  readonly contributingFiles: ReadonlySet<string>
  /** Files whose releases and Applications were followed. */
  readonly appliedFiles: ReadonlySet<string>
  /** Files that belong to a part that could not be evaluated. */
  readonly unevaluatedFiles: ReadonlySet<string>
}

/** Matches the kinds that install virtual clusters, but that we only read file by file. */
export const singleFileKindsPattern =
  /^kind:[ \t]*["']?(?:VirtualCluster\w*|VCluster|Release|HelmChartProxy)\b|\bhelm\.cattle\.io\//m

/** Returns a function that checks whether the evaluation has covered a file. */
export function createCoverageCheck(
  repository: Repository,
  { contributingFiles, appliedFiles, unevaluatedFiles }: FileUse,
): (path: string) => boolean {
  const { files } = repository
  const generatorParameterFiles = new Set(
    [...files.values()].flatMap((text) => listParameterFiles(text, repository)),
  )
  const patchFiles = new Set(
    [...files.keys()].filter(isKustomizationFile).flatMap((file) => listPatchFiles(repository, file)),
  )
  const wordsInUsedFiles = new Set(
    [...contributingFiles].flatMap((path) => files.get(path)?.match(/[\w.-]+/g) ?? []),
  )

  /**
   * Detects a values file that was read, but contributes nothing because later files replace all of its
   * values.
   */
  const isOverriddenValuesFile = (path: string): boolean => {
    const isKubernetesObject = /\bkind["']?\s*:/.test(files.get(path) ?? '')
    if (!repository.wereDocumentsRead(path) || isKubernetesObject) return false
    const isNamedByUsedFile = wordsInUsedFiles.has(getBaseName(path))
    const isInUsedChart = contributingFiles.has(toNormalizedPath(getFolderPath(path), 'Chart.yaml'))
    return isNamedByUsedFile || isInUsedChart
  }

  return (path) => {
    const text = files.get(path) ?? ''
    if (contributingFiles.has(path) || isTemplateFile(repository, path)) return true
    if (/(?:^|\/)Chart\.yaml$/.test(path)) return repository.isValidYaml(path)
    // A generator's pattern may also match values files and objects, which these keys reveal.
    if (generatorParameterFiles.has(path) && !/^(?:controlPlane|sync|kind):/m.test(text)) return true
    if (unevaluatedFiles.has(path) || singleFileKindsPattern.test(text)) return false
    const wasEvaluated =
      appliedFiles.has(path) ||
      patchFiles.has(path) ||
      isKustomizationFile(path) ||
      isOverriddenValuesFile(path)
    return wasEvaluated && repository.isValidYaml(path)
  }
}

/**
 * Lists the files that the git generators of ApplicationSets in a text match, including those that they
 * exclude. The text may be a template.
 */
function listParameterFiles(text: string, repository: Repository): readonly string[] {
  if (!text.includes('ApplicationSet')) return []
  // Each `{{…}}` becomes a wildcard. Then we look for fields such as `path: clusters/*/config.yaml`.
  const patterns = text
    .replaceAll(/\{\{[^{}]*\}\}/g, '*')
    .matchAll(/\bpath["']?:[ \t]*["']?([\w*?./ -]*(?:\.ya?ml|\.json))/g)
  return [...patterns].flatMap(([, pattern = '']) =>
    tryMatchPaths(repository, toNormalizedPath(pattern), 'files'),
  )
}
