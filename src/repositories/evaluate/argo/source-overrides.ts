import { t } from '../../../i18n/index.ts'
import { mergePatch } from '../merge-patch.ts'
import { joinPath, namePath, namespacePath, type Repository } from '../read-folder.ts'
import { setInMap, stringIn, type TracedMap } from '../traced.ts'
import { NotEvaluated } from './not-evaluated.ts'

/** The files in the folder of a source that override its settings, in the order in which Argo CD merges them. */
export function overrideFiles(
  application: TracedMap,
  folder: string,
  { files }: Repository,
): readonly string[] {
  const [name, namespace] = [namePath, namespacePath].map((path) => stringIn(application, path))
  const existing = (suffixes: readonly string[]): readonly string[] =>
    suffixes
      .map((suffix) => joinPath(folder, `.argocd-source${suffix}.yaml`))
      .filter((path) => files.has(path))
  // Outside the namespace of Argo CD, the name of an Application starts with its own namespace.
  return [...existing(['']), ...existing([`-${namespace}_${name}`, `-${name}`]).slice(0, 1)]
}

/** Fields that say where a source is. No file can change them. */
const fixed = ['chart', 'path', 'repoURL', 'targetRevision']

/**
 * A source with the settings of its override files. Source: argoproj/argo-cd, reposerver/repository.
 * @throws NotEvaluated if Argo CD rejects a file
 */
export function withOverrides(
  source: TracedMap,
  files: readonly string[],
  repository: Repository,
): TracedMap {
  return files.reduce((merged, file) => {
    const [patch] = repository.documents(file)
    if (!repository.isReadable(file) || (patch && patch.kind !== 'map'))
      throw new NotEvaluated(t`${file} is not a map of settings.`, { file, line: 1 })
    if (!patch) return merged
    return mergePatch(
      merged,
      fixed.reduce((rest, field) => setInMap(rest, [field], undefined), patch),
    )
  }, source)
}
