import { t } from '../../../i18n/index.ts'
import { mergePatch } from '../merge-patch.ts'
import { toNormalizedPath, metadataNamePath, metadataNamespacePath, type Repository } from '../repository.ts'
import { createTracedMap, getStringOrEmpty, type TracedMap } from '../traced.ts'
import { NotEvaluatedError } from './not-evaluated.ts'

// Applies the `.argocd-source*.yaml` files, with which a folder overrides the settings of the Argo CD source
// that points to it. Source: argoproj/argo-cd, reposerver/repository.

/** The fields that say where a source is. No file can change them. */
const protectedFields = new Set(['chart', 'path', 'repoURL', 'targetRevision'])

/**
 * Lists the override files in a source's folder, in the order in which Argo CD merges them: the one for all
 * Applications, and then the one for this Application.
 */
export function listSourceOverrideFiles(
  application: TracedMap,
  folder: string,
  { files }: Repository,
): readonly string[] {
  const name = getStringOrEmpty(application, metadataNamePath)
  const namespace = getStringOrEmpty(application, metadataNamespacePath)
  const findFile = (fileName: string): string | null => {
    const filePath = toNormalizedPath(folder, fileName)
    return files.has(filePath) ? filePath : null
  }
  const commonFile = findFile('.argocd-source.yaml')
  // Argo CD puts the namespace into the file name if the Application is outside of Argo CD's own namespace.
  // We do not check that, and prefer the longer name if both files exist.
  const applicationFile =
    findFile(`.argocd-source-${namespace}_${name}.yaml`) ?? findFile(`.argocd-source-${name}.yaml`)
  return [commonFile, applicationFile].filter((filePath) => filePath !== null)
}

/**
 * Merges the settings of override files into a source.
 * @throws NotEvaluatedError if Argo CD rejects a file
 */
export function applySourceOverrides(
  source: TracedMap,
  filePaths: readonly string[],
  repository: Repository,
): TracedMap {
  let mergedSource = source
  for (const file of filePaths) {
    const [patch] = repository.readDocuments(file)
    const isEmptyFile = !patch && repository.isValidYaml(file)
    if (isEmptyFile) continue
    if (patch?.kind !== 'map')
      throw new NotEvaluatedError(t`${file} is not a map of settings.`, { file, line: 1 })
    mergedSource = mergePatch(mergedSource, removeProtectedFields(patch))
  }
  return mergedSource
}

function removeProtectedFields(patch: TracedMap): TracedMap {
  const allowedEntries = [...patch.entries].filter(([field]) => !protectedFields.has(field))
  return createTracedMap(patch.location, allowedEntries)
}
