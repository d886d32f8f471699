import { t } from '../../i18n/index.ts'
import { HelmError } from '../../core/text/go/helm-error.ts'
import { requireKnownFields } from './kustomize/known-fields.ts'
import { buildKustomization, findKustomizationFile, extendKustomization } from './kustomize/kustomize.ts'
import { BuildError } from './kustomize/resource.ts'
import { isKind, type Repository } from './repository.ts'
import { traceJson, type TracedMap, createTracedMap } from './traced.ts'
import { getFolderPath } from '../../core/text/basics.ts'

/**
 * Returns the Kubernetes objects of a folder, built with Kustomize if it has a kustomization.yaml. If
 * Kustomize would reject the folder, this is reported, and the folder has no objects. Charts in `helmCharts`
 * are objects of the kind `helmChartPlaceholderKind`. The objects are "traced": each of their values knows
 * its file and line.
 * @param additions fields of a kustomization.yaml that the tool adds to that of the folder, such as `patches`
 *   and `namePrefix`
 * @param tool Flux rewrites the kustomization.yaml of the folder, and so drops the fields that Kustomize does
 *   not know
 */
export function buildFolder(
  repository: Repository,
  folder: string,
  additions?: TracedMap,
  tool: 'flux' | 'kustomize' = 'kustomize',
): readonly TracedMap[] {
  const file = findKustomizationFile(repository, folder)
  const site = { repository, folder, file: file ?? `${folder}/` }
  const kustomization =
    file === null ? generateKustomization(repository, folder) : repository.readDocuments(file)[0]
  if (kustomization?.kind !== 'map') return []
  // A Flux Kustomization is often saved under this name, and is then not meant for Kustomize.
  const isStrict =
    tool === 'kustomize' && !isKind(kustomization, 'kustomize.toolkit.fluxcd.io', 'Kustomization')
  try {
    if (isStrict) requireKnownFields(kustomization)
    return buildKustomization(site, additions ? extendKustomization(kustomization, additions) : kustomization)
  } catch (error) {
    if (!(error instanceof BuildError || error instanceof HelmError)) throw error
    repository.reportGap({ file: site.file, reason: t`Kustomize rejects this folder: ${error.message}.` })
    return []
  }
}

/** Hidden files and folders that Flux leaves out of a source by default. */
const ignoredByFlux =
  /(?:^|\/)\.(?:(?:github|circleci)\/|(?:travis|gitlab-ci|drone|goreleaser)\.yml|(?:sops|flux)\.yaml)$/

/**
 * Lists the files that make up a folder: its kustomization.yaml or, as Flux does without one, all YAML files
 * and the kustomizations of subfolders.
 */
export function listFilesToBuild(repository: Repository, folder: string): readonly string[] {
  const file = findKustomizationFile(repository, folder)
  if (file !== null) return [file]
  const entries = repository.listFolder(folder).filter((entry) => !ignoredByFlux.test(entry))
  repository.chargeWorkBudget(entries.length) // Counts towards the limit on the work for a repository.
  return entries.flatMap((entry) => {
    if (entry.endsWith('/')) return listFilesToBuild(repository, entry.slice(0, -1))
    return /\.ya?ml$/.test(entry) ? [entry] : []
  })
}

/** Generates the kustomization that Flux uses for a folder without one. */
function generateKustomization(repository: Repository, folder: string): TracedMap {
  const prefixLength = folder === '' ? 0 : folder.length + 1
  const resources = listFilesToBuild(repository, folder).map((file) => {
    // A subfolder with its own kustomization is listed as a folder.
    const isKustomization = file === findKustomizationFile(repository, getFolderPath(file))
    const path = isKustomization ? getFolderPath(file) : file
    return path.slice(prefixLength)
  })
  const location = { file: folder, line: 1 }
  return createTracedMap(location, [['resources', traceJson(resources, location)]])
}
