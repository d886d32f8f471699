import { t } from '../../../i18n/index.ts'
import { mergePatch } from '../merge-patch.ts'
import { toNormalizedPath, metadataNamePath, metadataNamespacePath, type Repository } from '../repository.ts'
import { setInTracedMap, getStringOrEmpty, type TracedMap } from '../traced.ts'
import { NotEvaluatedError } from './not-evaluated.ts'

/**
 * Lists the `.argocd-source*.yaml` files in the folder of an Application's source, which override its
 * settings, in the order in which Argo CD merges them.
 */
export function listSourceOverrideFiles(
  application: TracedMap,
  folder: string,
  { files }: Repository,
): readonly string[] {
  const [name, namespace] = [metadataNamePath, metadataNamespacePath].map((path) =>
    getStringOrEmpty(application, path),
  )
  const listExistingFiles = (suffixes: readonly string[]): readonly string[] =>
    suffixes
      .map((suffix) => toNormalizedPath(folder, `.argocd-source${suffix}.yaml`))
      .filter((path) => files.has(path))
  const commonFiles = listExistingFiles([''])
  // Outside the namespace of Argo CD, the name of an Application starts with its own namespace. Only one of
  // both files counts.
  const applicationFiles = listExistingFiles([`-${namespace}_${name}`, `-${name}`]).slice(0, 1)
  return [...commonFiles, ...applicationFiles]
}

/** Fields that say where a source is. No file can change them. */
const locationFields = ['chart', 'path', 'repoURL', 'targetRevision']

/**
 * Merges the settings of override files into a source. Source: argoproj/argo-cd, reposerver/repository.
 * @throws NotEvaluatedError if Argo CD rejects a file
 */
export function applySourceOverrides(
  source: TracedMap,
  files: readonly string[],
  repository: Repository,
): TracedMap {
  let mergedSource = source
  for (const file of files) {
    const [patch] = repository.readDocuments(file)
    if (!repository.isValidYaml(file) || (patch && patch.kind !== 'map'))
      throw new NotEvaluatedError(t`${file} is not a map of settings.`, { file, line: 1 })
    if (!patch) continue
    // Setting a field to undefined removes it.
    const allowedPatch = locationFields.reduce(
      (rest, field) => setInTracedMap(rest, [field], undefined),
      patch,
    )
    mergedSource = mergePatch(mergedSource, allowedPatch)
  }
  return mergedSource
}
