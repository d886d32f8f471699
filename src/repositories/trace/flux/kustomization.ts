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
  getKustomizationSourceName,
} from './sources.ts'
import { substituteVariablesInObject } from './substitute.ts'
import { listVariableSources, collectFluxVariables } from './variables.ts'

// Evaluates a Flux Kustomization: builds its folder with Kustomize, and then substitutes its variables.

export interface FluxEvaluationContext extends EvaluationContext {
  /** The objects that have been applied to the host cluster so far. */
  readonly store: ObjectStore
}

/**
 * The fields of a Flux Kustomization that Flux copies into the kustomization.yaml, with their names there.
 */
const kustomizeFieldByFluxField = {
  targetNamespace: 'namespace',
  namePrefix: 'namePrefix',
  nameSuffix: 'nameSuffix',
  patches: 'patches',
  components: 'components',
  images: 'images',
}

/**
 * Returns the objects that a Flux Kustomization applies, and adds the files that it builds to
 * `installedPaths`. A Kustomization may apply the folder that contains it. It is then left out of the result,
 * and the other objects of that folder are added to the store, except for Kustomizations.
 */
export function evaluateFluxKustomization(
  kustomization: TracedMap,
  context: FluxEvaluationContext,
): readonly TracedMap[] {
  const { repository, store } = context
  const kustomizationLine = formatFileLine(kustomization.location)
  const isSameKustomization = ({ location }: TracedMap): boolean =>
    formatFileLine(location) === kustomizationLine
  // Gaps are held back, because they are obsolete if the folder is built a second time.
  const [objects, gaps] = repository.captureGaps(() => buildObjects(kustomization, context))
  const rebuiltKustomization = objects.find(isSameKustomization)
  if (!rebuiltKustomization) {
    for (const gap of gaps) repository.reportGap(gap)
    return objects
  }
  // The Kustomization applies the folder that contains it. That folder may patch it, and may contain the
  // ConfigMaps with its variables. Both only take effect when Flux runs it again, so we do the same.
  for (const object of objects) {
    if (!isFluxKustomization(object)) store.add(object)
  }
  return buildObjects(rebuiltKustomization, context).filter((object) => !isSameKustomization(object))
}

/** The score of an unmet `dependsOn`. It outweighs any number of missing ConfigMaps and Secrets. */
const unmetDependencyScore = 1000

/**
 * Scores what a Kustomization is still waiting for, so that those with lower scores can be evaluated first.
 * Each ConfigMap or Secret with variables that is not there yet counts 1; some may never appear. An unmet
 * `dependsOn` counts far more.
 */
export function scoreMissingPrerequisites(kustomization: TracedMap, store: ObjectStore): number {
  const missingSources = listVariableSources(kustomization, store).filter(({ sourceObject }) => !sourceObject)
  // With all of its variables present, waiting for `dependsOn` would not change what it builds.
  if (missingSources.length === 0) return 0
  return missingSources.length + (hasUnmetDependency(kustomization, store) ? unmetDependencyScore : 0)
}

function hasUnmetDependency(kustomization: TracedMap, store: ObjectStore): boolean {
  const defaultNamespace = getStringOrEmpty(kustomization, metadataNamespacePath)
  return getTracedItems(kustomization, ['spec', 'dependsOn']).some((dependency) => {
    const name = getStringOrEmpty(dependency, ['name'])
    const namespace = getTracedString(dependency, ['namespace'])?.value ?? defaultNamespace
    return !store.findAppliedObject({ kind: 'Kustomization', name, namespace })
  })
}

function buildObjects(kustomization: TracedMap, context: FluxEvaluationContext): readonly TracedMap[] {
  const { repository, installedPaths } = context
  const folder = findAppliedFolder(kustomization, repository)
  if (folder === null) {
    reportAbsentFolder(kustomization, repository)
    return []
  }
  for (const filePath of listFilesToBuild(repository, folder)) installedPaths.add(filePath)
  const objects = buildFolder(repository, folder, {
    addedFields: createAddedKustomizeFields(kustomization, folder, repository),
    isBuiltByFlux: true,
  })
  return substituteVariables(objects, kustomization, context)
}

function reportAbsentFolder(kustomization: TracedMap, repository: Repository): void {
  const sourceName = getKustomizationSourceName(kustomization)
  const folder = getKustomizationPath(kustomization)
  // The source `flux-system` is this repository, so its folder should exist. But if even the top folder is
  // absent, the user may have opened only a part of the repository.
  const [topFolder = ''] = folder.split('/')
  const shouldFolderExist = sourceName === 'flux-system' && repository.listFolder(topFolder).length > 0
  repository.reportGap({
    ...kustomization.location,
    reason: t`${formatObjectTitle(kustomization)} applies ${folder || '.'} of ${sourceName}, which is not in this folder.`,
    isOurLimitation: !shouldFolderExist,
  })
}

/** Runs the `postBuild` step. If Flux would reject it, reports that and returns no objects. */
function substituteVariables(
  objects: readonly TracedMap[],
  kustomization: TracedMap,
  { repository, store }: FluxEvaluationContext,
): readonly TracedMap[] {
  const variables = collectFluxVariables(kustomization, store, repository)
  if (!variables) return objects
  try {
    return objects.map((object) => substituteVariablesInObject(object, variables))
  } catch (error) {
    if (!(error instanceof BuildError || error instanceof HelmError)) throw error
    const reason = t`Flux rejects ${formatObjectTitle(kustomization)}: ${error.message}.`
    repository.reportGap({ ...kustomization.location, reason })
    return []
  }
}

/**
 * Returns the fields that Flux adds to the kustomization.yaml of a folder, or undefined if there are none.
 */
function createAddedKustomizeFields(
  kustomization: TracedMap,
  folder: string,
  repository: Repository,
): TracedMap | undefined {
  // A FluxInstance stands in for a Kustomization, but its `spec` means something else: `components`, for
  // example, lists Flux's controllers.
  if (isFluxInstance(kustomization)) return undefined
  const ignoresMissingComponents = isTracedTrue(kustomization, ['spec', 'ignoreMissingComponents'])
  const addedFields = new Map<string, TracedValue>()
  for (const [fluxField, kustomizeField] of Object.entries(kustomizeFieldByFluxField)) {
    const value = getTracedValue(kustomization, ['spec', fluxField])
    if (!value) continue
    const needsFiltering = fluxField === 'components' && ignoresMissingComponents
    addedFields.set(
      kustomizeField,
      needsFiltering ? removeMissingComponents(value, folder, repository) : value,
    )
  }
  return addedFields.size > 0 ? createTracedMap(kustomization.location, addedFields) : undefined
}

function removeMissingComponents(
  components: TracedValue,
  folder: string,
  repository: Repository,
): TracedValue {
  if (components.kind !== 'list') return components
  const items = components.items.filter((component) => {
    const componentFolder = toNormalizedPath(folder, getStringOrEmpty(component, []))
    return repository.listFolder(componentFolder).length > 0
  })
  return { ...components, items }
}
