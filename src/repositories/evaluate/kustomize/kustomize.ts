import { t } from '../../../i18n/index.ts'
import { memoizePerObject } from '../../../core/text/once-for.ts'
import type { RepositoryGap } from '../traced-cluster.ts'
import { toNormalizedPath, readFileObjects, type Repository } from '../repository.ts'
import {
  getTracedItems,
  setInTracedMap,
  getTracedString,
  type TracedValue,
  type TracedMap,
  type TracedString,
  getTracedStringList,
} from '../traced.ts'
import { mergeConfigurations, noConfiguration, readConfiguration } from './configuration.ts'
import { generateObjects, type KustomizationPlace } from './generators.ts'
import { generateCharts } from './helm-charts.ts'
import { requireKnownFields } from './known-fields.ts'
import { applyPatches } from './patches.ts'
import { finishObjects } from './references.ts'
import { replaceFields } from './replacements.ts'
import {
  type Build,
  BuildError,
  helmChartPlaceholderKind,
  parseGroupVersionKind,
  getResourceIdentity,
  createResource,
} from './resource.ts'
import { transformObjects } from './transformers.ts'

// Implements `kustomize build`, as far as virtual clusters need it. A `Build` holds the objects that a folder
// has produced so far. It `isPartial` if some objects are unknown. `repository.spend` counts work, and throws
// once a repository has caused too much.

const fileNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']

/** Returns the kustomization file of a folder, or null if it has none. */
export const findKustomizationFile = ({ files }: Repository, folder: string): string | null =>
  fileNames.map((name) => toNormalizedPath(folder, name)).find((path) => files.has(path)) ?? null

/** A kustomization, and the folders that lead to it, to find cycles. */
interface BuildContext extends KustomizationPlace {
  readonly folderStack: readonly string[]
}

/**
 * Builds the objects of a kustomization in the order of Kustomize. Source: kubernetes-sigs/kustomize,
 * api/internal/target.
 * @throws BuildError if Kustomize rejects it
 */
export const buildKustomization = (
  site: KustomizationPlace,
  kustomization: TracedMap,
): readonly TracedMap[] =>
  finishObjects(applyKustomizationFields({ ...site, folderStack: [site.folder] }, kustomization, emptyBuild))

const emptyBuild: Build = { resources: [], configuration: noConfiguration, hasUnknownObjects: false }

/**
 * A build with more objects is not evaluated. Folders that include each other several times could multiply
 * them.
 */
const maxObjects = 20_000

/** Folders that include each other more deeply would overflow the stack. */
const maxFolderDepth = 100

const workPerFolder = 10

function applyKustomizationFields(
  context: BuildContext,
  kustomization: TracedMap,
  initialBuild: Build,
): Build {
  reportUnsupportedFields(context, kustomization)
  const readTexts = (field: string): readonly TracedString[] => getTracedStringList(kustomization, [field])

  // Collect the objects of the listed files and folders.
  const parts = [...readTexts('resources'), ...readTexts('bases')].map((entry) => buildEntry(context, entry))
  const configuration = readTexts('configurations')
    .flatMap((name) => context.repository.readDocuments(toNormalizedPath(context.folder, name.value)))
    .map(readConfiguration)
    .concat(parts.map((part) => part.configuration))
    .reduce(mergeConfigurations, initialBuild.configuration)
  const withResources: Build = {
    resources: [initialBuild, ...parts].flatMap(({ resources }) => resources),
    configuration,
    hasUnknownObjects:
      [initialBuild, ...parts].some(({ hasUnknownObjects }) => hasUnknownObjects) ||
      getTracedItems(kustomization, ['generators']).length > 0,
  }
  context.repository.chargeWorkBudget(workPerFolder + withResources.resources.length)
  requireUnique(withResources)

  // Add generated objects and components.
  const withGenerated = generateCharts(
    context,
    kustomization,
    generateObjects(context, kustomization, withResources),
  )
  const withComponents = readTexts('components').reduce(
    (build, entry) => addComponent(context, entry, build),
    withGenerated,
  )

  // Change the objects: patches, then names and labels, then JSON patches and replacements.
  const readPatches = (field: string): readonly TracedValue[] => getTracedItems(kustomization, [field])
  const withPatches = applyPatches(
    context,
    [...readPatches('patchesStrategicMerge'), ...readPatches('patches')],
    withComponents,
  )
  const withFinalNames = {
    ...withPatches,
    resources: transformObjects(withPatches.resources, kustomization, withPatches.configuration),
  }
  if (kustomization.entries.has('namespace')) requireUnique(withFinalNames)
  return replaceFields(
    context,
    kustomization,
    applyPatches(context, readPatches('patchesJson6902'), withFinalNames),
  )
}

/** Throws if two objects have the same kind, namespace and name, as Kustomize does. */
function requireUnique({ resources }: Build): void {
  if (resources.length > maxObjects) throw new BuildError(`it has more than ${maxObjects} objects`)
  const seenKeys = new Set<string>()
  for (const resource of resources) {
    const { group, kind } = parseGroupVersionKind(resource.object)
    if (kind === helmChartPlaceholderKind) continue
    const { name, namespace } = getResourceIdentity(resource.object)
    const key = `${group}/${kind} ${namespace}/${name}`
    if (seenKeys.has(key)) throw new BuildError(`${kind} ${name} is there twice`)
    seenKeys.add(key)
  }
}

/** Caches the result and the problems of each folder, because many overlays share a base. */
const getBuildCache = memoizePerObject(() => new Map<string, readonly [Build, readonly RepositoryGap[]]>())

/** Builds a file or folder that is listed in `resources`. */
function buildEntry(context: BuildContext, entry: TracedString): Build {
  const { repository } = context
  const path = toNormalizedPath(context.folder, entry.value)
  if (repository.files.has(path))
    return {
      ...emptyBuild,
      resources: readFileObjects(repository, path, 'kustomize').map((object) => createResource(object)),
      hasUnknownObjects: !repository.isValidYaml(path),
    }
  if (repository.listFolder(path).length === 0) return reportExternalEntry(context, entry, path)
  const cache = getBuildCache(repository)
  const result = cache.get(path) ?? repository.captureGaps(() => buildIncludedFolder(context, path, null))
  cache.set(path, result)
  const [build, problems] = result
  for (const problem of problems) repository.reportGap(problem)
  return build
}

/** @param parentBuild the objects that a component changes; null for a folder in `resources` */
function buildIncludedFolder(context: BuildContext, folder: string, parentBuild: Build | null): Build {
  const initialBuild = parentBuild ?? emptyBuild
  const file = findKustomizationFile(context.repository, folder)
  if (file === null) throw new BuildError(`${folder} has no kustomization.yaml`)
  if (context.folderStack.includes(folder)) throw new BuildError(`${folder} includes itself`)
  if (context.folderStack.length > maxFolderDepth)
    throw new BuildError(`its folders are more than ${maxFolderDepth} levels deep`)
  const [kustomization] = context.repository.readDocuments(file)
  if (kustomization?.kind !== 'map') return { ...initialBuild, hasUnknownObjects: true }
  requireKnownFields(kustomization)
  const isComponent = getTracedString(kustomization, ['kind'])?.value === 'Component'
  if (isComponent && !parentBuild)
    throw new BuildError(`${folder} is a Component, but is listed as a resource`)
  if (!isComponent && parentBuild)
    throw new BuildError(`${folder} is listed under components, but is not a Component`)
  return applyKustomizationFields(
    { repository: context.repository, folder, file, folderStack: [...context.folderStack, folder] },
    kustomization,
    initialBuild,
  )
}

function addComponent(context: BuildContext, entry: TracedString, build: Build): Build {
  const path = toNormalizedPath(context.folder, entry.value)
  if (context.repository.listFolder(path).length > 0) return buildIncludedFolder(context, path, build)
  return { ...build, hasUnknownObjects: reportExternalEntry(context, entry, path).hasUnknownObjects }
}

/**
 * Reports an entry that we cannot read, such as a URL or a path outside of the opened folder. Throws for any
 * other path, because it should exist.
 */
function reportExternalEntry(
  { repository, file }: BuildContext,
  { value, location }: TracedString,
  path: string,
): Build {
  const unreadReason = repository.explainSkippedFile(path)
  // Matches `https://…`, `git@…`, `github.com/…` and `…?ref=v1`.
  const isRemote = /^[\w+-]+:\/\/|^[\w.-]+@|^[\w-]+\.[\w.-]+[/:]|\?ref=/.test(value)
  if (unreadReason === null && !path.startsWith('..') && !isRemote)
    throw new BuildError(`${value} does not exist`)
  const reason = unreadReason ?? t`${value} is not in this repository.`
  repository.reportGap({
    file,
    line: location.line,
    reason,
    isOurLimitation: !unreadReason || repository.isOutsideOrTooLarge(path),
  })
  return { ...emptyBuild, hasUnknownObjects: true }
}

/** The fields of a kustomization that we do not evaluate, each with the explanation for the user. */
const unsupportedFields: Readonly<Record<string, () => string>> = {
  generators: () =>
    t`Generators are programs, which are not run. The objects that they generate are unknown.`,
  transformers: () => t`Transformers are not evaluated. They may change virtual clusters.`,
  helmChartInflationGenerator: () => t`helmChartInflationGenerator is not evaluated. Use helmCharts instead.`,
  vars: () => t`Variables (vars) are not evaluated. Use replacements instead.`,
}

function reportUnsupportedFields({ repository, file }: BuildContext, kustomization: TracedMap): void {
  for (const [field, reason] of Object.entries(unsupportedFields)) {
    const [firstItem] = getTracedItems(kustomization, [field])
    if (firstItem)
      repository.reportGap({ file, line: firstItem.location.line, reason: reason(), isOurLimitation: true })
  }
}

/**
 * Adds the fields that Flux or Argo CD passes to a kustomization: lists are appended, and other fields
 * replaced.
 */
export const extendKustomization = (kustomization: TracedMap, additions: TracedMap): TracedMap =>
  [...additions.entries].reduce<TracedMap>((result, [field, value]) => {
    const items = getTracedItems(result, [field])
    const newValue: TracedValue =
      value.kind === 'list' ? { ...value, items: [...items, ...value.items] } : value
    return setInTracedMap(result, [field], newValue)
  }, kustomization)
