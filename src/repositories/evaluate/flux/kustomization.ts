import { t } from '../../../i18n/index.ts'
import { HelmError } from '../../../core/text/go/helm-error.ts'
import { buildFolder, listFilesToBuild } from '../build-folder.ts'
import { BuildError } from '../kustomize/resource.ts'
import {
  type EvaluationContext,
  toNormalizedPath,
  metadataNamespacePath,
  formatObjectTitle,
  type Repository,
} from '../repository.ts'
import {
  isTracedTrue,
  getTracedValue,
  getTracedItems,
  formatFileLine,
  getStringOrEmpty,
  getTracedString,
  type TracedValue,
  type TracedMap,
  createTracedMap,
} from '../traced.ts'
import type { ObjectStore } from './object-store.ts'
import {
  findAppliedFolder,
  isFluxInstance,
  isFluxKustomization,
  getKustomizationPath,
  getKustomizationSource,
} from './sources.ts'
import { substituteObject } from './substitute.ts'
import { listVariableSources, collectFluxVariables } from './variables.ts'

// Evaluates a Flux Kustomization: builds its folder with Kustomize, and then substitutes its variables.
// Objects are "traced": the `at` of each is its file and line.

/** The context in which Flux evaluates an object. */
export interface FluxSite extends EvaluationContext {
  /** The objects of its host cluster. */
  readonly store: ObjectStore
}

/** More than any number of missing sources. */
const unmetDependencyScore = 1000

/**
 * Scores how many ConfigMaps and Secrets with variables a Kustomization still lacks; some may never appear.
 * Kustomizations with lower scores are evaluated first. The score is highest if `dependsOn` is not met
 * either.
 */
export function scoreUnmetNeeds(kustomization: TracedMap, store: ObjectStore): number {
  const missingSourceCount = listVariableSources(kustomization, store).filter(
    ({ holder: sourceObject }) => !sourceObject,
  ).length
  if (missingSourceCount === 0) return 0
  const isBlocked = getTracedItems(kustomization, ['spec', 'dependsOn']).some(
    (item) =>
      !store.find({
        kind: 'Kustomization',
        name: getStringOrEmpty(item, ['name']),
        namespace:
          (getTracedString(item, ['namespace']) ?? getTracedString(kustomization, metadataNamespacePath))
            ?.value ?? '',
      }),
  )
  return missingSourceCount + (isBlocked ? unmetDependencyScore : 0)
}

/** Returns the objects that a Flux Kustomization applies, except itself. */
export function applyKustomization(kustomization: TracedMap, site: FluxSite): readonly TracedMap[] {
  const { repository, store } = site
  const place = formatFileLine(kustomization.location)
  const isSelf = ({ location }: TracedMap): boolean => formatFileLine(location) === place
  // Problems are held back, because they are obsolete if the folder is built a second time.
  const [objects, problems] = repository.captureGaps(() => buildObjects(kustomization, site))
  const patchedSelf = objects.find(isSelf)
  if (!patchedSelf) {
    for (const problem of problems) repository.reportGap(problem)
    return objects
  }
  // An entry point may patch itself, and take variables from its own folder. Both count from its second run.
  for (const object of objects) if (!isFluxKustomization(object)) store.add(object)
  return buildObjects(patchedSelf, site).filter((object) => !isSelf(object))
}

function buildObjects(
  kustomization: TracedMap,
  { repository, store, installedPaths }: FluxSite,
): readonly TracedMap[] {
  const path = findAppliedFolder(kustomization, repository)
  const name = formatObjectTitle(kustomization)
  if (path === null) {
    const source = getKustomizationSource(kustomization)
    // The source `flux-system` is this repository, so its folder should exist. But if even the top folder is
    // absent, the user may have opened only a part of the repository.
    const [topFolder = ''] = getKustomizationPath(kustomization).split('/')
    const isMissing = source === 'flux-system' && repository.listFolder(topFolder).length > 0
    repository.reportGap({
      ...kustomization.location,
      reason: t`${name} applies ${getKustomizationPath(kustomization) || '.'} of ${source}, which is not in this folder.`,
      isOurLimitation: !isMissing,
    })
    return []
  }
  for (const file of listFilesToBuild(repository, path)) installedPaths.add(file)
  const objects = buildFolder(repository, path, {
    addedFields: listKustomizeAdditions(kustomization, path, repository),
    isBuiltByFlux: true,
  })
  const variables = collectFluxVariables(kustomization, store, repository)
  if (!variables) return objects
  try {
    return objects.map((object) => substituteObject(object, variables))
  } catch (error) {
    if (!(error instanceof BuildError || error instanceof HelmError)) throw error
    repository.reportGap({ ...kustomization.location, reason: t`Flux rejects ${name}: ${error.message}.` })
    return []
  }
}

/** Returns the fields that Flux adds to the kustomization.yaml of a folder. */
function listKustomizeAdditions(
  kustomization: TracedMap,
  folder: string,
  repository: Repository,
): TracedMap | undefined {
  // The components of a FluxInstance are its controllers.
  if (isFluxInstance(kustomization)) return undefined
  const kustomizeFieldByFluxField = {
    targetNamespace: 'namespace',
    namePrefix: 'namePrefix',
    nameSuffix: 'nameSuffix',
    patches: 'patches',
    components: 'components',
  }
  const componentExists = (item: TracedValue): boolean =>
    repository.listFolder(toNormalizedPath(folder, getStringOrEmpty(item, []))).length > 0
  const ignoresMissingComponents = isTracedTrue(kustomization, ['spec', 'ignoreMissingComponents'])
  const additions: [string, TracedValue][] = []
  for (const [fluxField, kustomizeField] of Object.entries(kustomizeFieldByFluxField)) {
    const value = getTracedValue(kustomization, ['spec', fluxField])
    if (!value) continue
    if (fluxField === 'components' && value.kind === 'list' && ignoresMissingComponents)
      additions.push([kustomizeField, { ...value, items: value.items.filter(componentExists) }])
    else additions.push([kustomizeField, value])
  }
  return additions.length > 0 ? createTracedMap(kustomization.location, additions) : undefined
}
