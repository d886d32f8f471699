import { t } from '../../i18n/index.ts'
import { HelmError } from '../../core/text/go/helm-error.ts'
import { rejectUnknownKustomizationFields } from './kustomize/known-fields.ts'
import { buildKustomization, findKustomizationFile, extendKustomization } from './kustomize/kustomize.ts'
import { BuildError } from './kustomize/resource.ts'
import { isKind, type Repository } from './repository.ts'
import { traceJson, type TracedMap, createTracedMap } from './traced.ts'
import { getFolderPath } from '../../core/text/basics.ts'

// Builds a folder of a repository into Kubernetes objects, as Kustomize or Flux does.

interface BuildOptions {
  /**
   * Fields that a GitOps tool adds to the folder's kustomization.yaml, such as `patches` and `namePrefix`.
   */
  readonly addedFields?: TracedMap | undefined
  /**
   * Kustomize rejects unknown fields in the folder's kustomization.yaml. Flux rewrites that file first, and
   * so drops them.
   */
  readonly isBuiltByFlux?: boolean
}

/**
 * Matches the hidden files and folders that Flux leaves out of a source by default, such as `.github/` and
 * `.sops.yaml`.
 */
const ignoredByFluxPattern =
  /(?:^|\/)\.(?:(?:github|circleci)\/|(?:travis|gitlab-ci|drone|goreleaser)\.yml|(?:sops|flux)\.yaml)$/

const yamlFilePattern = /\.ya?ml$/

/**
 * Returns the Kubernetes objects of a folder, each value with its file and line. A chart in `helmCharts` is
 * not rendered, but becomes one placeholder object. If Kustomize would reject the folder, this is reported,
 * and the folder has no objects.
 */
export function buildFolder(
  repository: Repository,
  folder: string,
  { addedFields, isBuiltByFlux = false }: BuildOptions = {},
): readonly TracedMap[] {
  const kustomizationFile = findKustomizationFile(repository, folder)
  const kustomization =
    kustomizationFile === null
      ? generateKustomization(repository, folder)
      : repository.readDocuments(kustomizationFile)[0]
  if (kustomization?.kind !== 'map') return []

  const buildContext = { repository, folder, file: kustomizationFile ?? `${folder}/` }
  // Flux's own Kustomization object is often saved as kustomization.yaml, and is then not meant for
  // Kustomize.
  const isFluxObject = isKind(kustomization, 'kustomize.toolkit.fluxcd.io', 'Kustomization')
  try {
    if (!isBuiltByFlux && !isFluxObject) rejectUnknownKustomizationFields(kustomization)
    const fullKustomization = addedFields ? extendKustomization(kustomization, addedFields) : kustomization
    return buildKustomization(buildContext, fullKustomization)
  } catch (error) {
    if (!(error instanceof BuildError || error instanceof HelmError)) throw error
    repository.reportGap({
      file: buildContext.file,
      reason: t`Kustomize rejects this folder: ${error.message}.`,
    })
    return []
  }
}

/**
 * Lists the files that make up a folder. If the folder has a kustomization.yaml, that is the only file.
 * Otherwise, the list has all YAML files of the folder, and the subfolders are searched in the same way, as
 * Flux does.
 */
export function listFilesToBuild(repository: Repository, folder: string): readonly string[] {
  const kustomizationFile = findKustomizationFile(repository, folder)
  if (kustomizationFile !== null) return [kustomizationFile]
  const entries = repository.listFolder(folder).filter((entry) => !ignoredByFluxPattern.test(entry))
  repository.chargeWorkBudget(entries.length)
  return entries.flatMap((entry) => {
    const isSubfolder = entry.endsWith('/')
    if (isSubfolder) return listFilesToBuild(repository, entry.slice(0, -1))
    return yamlFilePattern.test(entry) ? [entry] : []
  })
}

/** Generates the kustomization that Flux uses for a folder without one. */
function generateKustomization(repository: Repository, folder: string): TracedMap {
  const folderPrefix = folder === '' ? '' : `${folder}/`
  const resources = listFilesToBuild(repository, folder).map((file) => {
    // A subfolder with its own kustomization is listed as a folder.
    const isKustomization = file === findKustomizationFile(repository, getFolderPath(file))
    const resourcePath = isKustomization ? getFolderPath(file) : file
    return resourcePath.slice(folderPrefix.length)
  })
  const location = { file: folder, line: 1 }
  return createTracedMap(location, [['resources', traceJson(resources, location)]])
}
