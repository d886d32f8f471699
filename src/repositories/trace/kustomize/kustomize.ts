import { t } from '../../../i18n/index.ts'
import { memoizePerObject } from '../../../core/text/memoize-per-object.ts'
import type { RepositoryGap } from '../traced-cluster.ts'
import { toNormalizedPath, readFileObjects, type Repository } from '../repository.ts'
import {
  getPlainStringList,
  getTracedItems,
  setInTracedMap,
  getTracedString,
  type TracedValue,
  type TracedMap,
  type TracedString,
  getTracedStringList,
} from '../traced.ts'
import {
  type TransformerConfiguration,
  mergeConfigurations,
  noConfiguration,
  readConfiguration,
} from './configuration.ts'
import { addGeneratedObjects, type KustomizationContext } from './generators.ts'
import { addChartPlaceholders } from './helm-charts.ts'
import { mergeImageEntries, replaceImages } from './images.ts'
import { rejectUnknownKustomizationFields } from './known-fields.ts'
import { applyPatches } from './patches.ts'
import { finalizeNamesAndReferences } from './references.ts'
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
// has produced so far. What we cannot evaluate is reported to the repository as a "gap". Source:
// kubernetes-sigs/kustomize, api/internal/target.

interface BuildContext extends KustomizationContext {
  /** The folders that lead to this kustomization, including its own, to find cycles. */
  readonly folderStack: readonly string[]
}

const kustomizationFileNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']

const emptyBuild: Build = { resources: [], configuration: noConfiguration, hasUnknownObjects: false }

/**
 * A build with more objects is not evaluated. Folders that include each other several times could multiply
 * the number of objects.
 */
const maxObjects = 20_000
/** Folders that include each other more deeply would overflow the stack. */
const maxFolderDepth = 100
/**
 * Besides its objects, each folder counts as this many steps towards the limit on the work for a repository.
 */
const workStepsPerFolder = 10

/** Matches `https://…`, `git@…`, `github.com/…` and `…?ref=v1`. */
const remoteEntryPattern = /^[\w+-]+:\/\/|^[\w.-]+@|^[\w-]+\.[\w.-]+[/:]|\?ref=/

/** The fields of a kustomization that we do not evaluate, each with the explanation for the user. */
const unsupportedFields: Readonly<Record<string, () => string>> = {
  generators: () =>
    t`Generators are programs, which are not run. The objects that they generate are unknown.`,
  transformers: () => t`Transformers are not evaluated. They may change virtual clusters.`,
  helmChartInflationGenerator: () => t`helmChartInflationGenerator is not evaluated. Use helmCharts instead.`,
  vars: () => t`Variables (vars) are not evaluated. Use replacements instead.`,
}

/**
 * Returns the cache of a repository, which has the build and the gaps of each folder. Many overlays share a
 * base.
 */
const getBuildCache = memoizePerObject(() => new Map<string, readonly [Build, readonly RepositoryGap[]]>())

/**
 * Builds the objects of a kustomization.
 * @throws BuildError if Kustomize rejects it
 */
export function buildKustomization(
  context: KustomizationContext,
  kustomization: TracedMap,
): readonly TracedMap[] {
  const build = runBuildSteps({ ...context, folderStack: [context.folder] }, kustomization, emptyBuild)
  // Hash suffixes are added, and references to renamed objects are updated, only once for the whole build.
  return finalizeNamesAndReferences(build)
}

/** Returns the kustomization file of a folder, or null if it has none. */
export function findKustomizationFile({ files }: Repository, folder: string): string | null {
  const candidatePaths = kustomizationFileNames.map((fileName) => toNormalizedPath(folder, fileName))
  return candidatePaths.find((filePath) => files.has(filePath)) ?? null
}

/**
 * Adds the fields that Flux or Argo CD passes to a kustomization: lists are appended, and other fields
 * replaced.
 */
export function extendKustomization(kustomization: TracedMap, addedFields: TracedMap): TracedMap {
  let extendedKustomization = kustomization
  for (const [field, addedValue] of addedFields.entries) {
    const existingItems = getTracedItems(extendedKustomization, [field])
    const mergeItems = (items: readonly TracedValue[]) =>
      field === 'images' ? mergeImageEntries(existingItems, items) : [...existingItems, ...items]
    const newValue: TracedValue =
      addedValue.kind === 'list' ? { ...addedValue, items: mergeItems(addedValue.items) } : addedValue
    extendedKustomization = setInTracedMap(extendedKustomization, [field], newValue)
  }
  return extendedKustomization
}

/** Applies the fields of one kustomization in the order of Kustomize. */
function runBuildSteps(context: BuildContext, kustomization: TracedMap, initialBuild: Build): Build {
  reportUnsupportedFields(context, kustomization)
  let build = addListedResources(context, kustomization, initialBuild)
  context.repository.chargeWorkBudget(workStepsPerFolder + build.resources.length)
  validateObjects(build)

  build = addGeneratedObjects(context, kustomization, build)
  // We do not render the entries of `helmCharts`, and add one placeholder object for each instead.
  build = addChartPlaceholders(context, kustomization, build)
  for (const entry of getTracedStringList(kustomization, ['components'])) {
    build = applyComponent(context, entry, build)
  }

  const patches = [
    ...getTracedItems(kustomization, ['patchesStrategicMerge']),
    ...getTracedItems(kustomization, ['patches']),
  ]
  build = applyPatches(context, patches, build)
  build = { ...build, resources: transformObjects(build.resources, kustomization, build.configuration) }
  // Moving all objects into one namespace can create duplicates.
  if (kustomization.entries.has('namespace')) validateObjects(build)
  build = applyPatches(context, getTracedItems(kustomization, ['patchesJson6902']), build)
  build = replaceImages(context, kustomization, build)
  return replaceFields(context, kustomization, build)
}

function reportUnsupportedFields({ repository, file }: BuildContext, kustomization: TracedMap): void {
  for (const [field, explain] of Object.entries(unsupportedFields)) {
    const [firstItem] = getTracedItems(kustomization, [field])
    if (!firstItem) continue
    repository.reportGap({ file, line: firstItem.location.line, reason: explain(), isOurLimitation: true })
  }
}

/**
 * Adds the objects of the files and folders under `resources` and `bases`, and merges their `configurations`.
 */
function addListedResources(context: BuildContext, kustomization: TracedMap, initialBuild: Build): Build {
  const entries = [
    ...getTracedStringList(kustomization, ['resources']),
    ...getTracedStringList(kustomization, ['bases']),
  ]
  const includedBuilds = entries.map((entry) => buildResourceEntry(context, entry))
  const configurations = [
    ...readConfigurationFiles(context, kustomization),
    ...includedBuilds.map(({ configuration }) => configuration),
  ]
  const allBuilds = [initialBuild, ...includedBuilds]
  const hasGeneratorPlugins = getTracedItems(kustomization, ['generators']).length > 0
  return {
    resources: allBuilds.flatMap(({ resources }) => resources),
    configuration: configurations.reduce(mergeConfigurations, initialBuild.configuration),
    hasUnknownObjects: hasGeneratorPlugins || allBuilds.some(({ hasUnknownObjects }) => hasUnknownObjects),
  }
}

function readConfigurationFiles(
  { repository, folder }: BuildContext,
  kustomization: TracedMap,
): readonly TransformerConfiguration[] {
  return getPlainStringList(kustomization, ['configurations'])
    .flatMap((relativePath) => repository.readDocuments(toNormalizedPath(folder, relativePath)))
    .map(readConfiguration)
}

/**
 * Throws if there are too many objects for us or, as Kustomize does, if two have the same kind, namespace and
 * name.
 */
function validateObjects({ resources }: Build): void {
  if (resources.length > maxObjects) throw new BuildError(`it has more than ${maxObjects} objects`)
  const seenKeys = new Set<string>()
  for (const { object } of resources) {
    const { group, kind } = parseGroupVersionKind(object)
    // Kustomize never sees our placeholders for charts, so they may share a name.
    if (kind === helmChartPlaceholderKind) continue
    const { name, namespace } = getResourceIdentity(object)
    const key = `${group}/${kind} ${namespace}/${name}`
    if (seenKeys.has(key)) throw new BuildError(`${kind} ${name} is there twice`)
    seenKeys.add(key)
  }
}

/** Builds a file or folder that is listed under `resources`. */
function buildResourceEntry(context: BuildContext, entry: TracedString): Build {
  const { repository } = context
  const entryPath = toNormalizedPath(context.folder, entry.value)
  if (repository.files.has(entryPath)) return readManifestFile(repository, entryPath)
  if (repository.listFolder(entryPath).length > 0) return buildFolderCached(context, entryPath)
  reportOrRejectAbsentEntry(context, entry, entryPath)
  return { ...emptyBuild, hasUnknownObjects: true }
}

function readManifestFile(repository: Repository, filePath: string): Build {
  const resources = readFileObjects(repository, filePath, 'kustomize').map((object) => createResource(object))
  return { ...emptyBuild, resources, hasUnknownObjects: !repository.isValidYaml(filePath) }
}

/** Builds a folder once, but reports its gaps each time that it is included. */
function buildFolderCached(context: BuildContext, folder: string): Build {
  const { repository } = context
  const cache = getBuildCache(repository)
  const buildAndGaps = cache.get(folder) ?? repository.captureGaps(() => buildIncludedFolder(context, folder))
  cache.set(folder, buildAndGaps)
  const [build, gaps] = buildAndGaps
  for (const gap of gaps) repository.reportGap(gap)
  return build
}

/** Applies an entry of `components`. Unlike a resource, a component can change the objects built so far. */
function applyComponent(context: BuildContext, entry: TracedString, build: Build): Build {
  const folder = toNormalizedPath(context.folder, entry.value)
  if (context.repository.listFolder(folder).length > 0) return buildIncludedFolder(context, folder, build)
  reportOrRejectAbsentEntry(context, entry, folder)
  return { ...build, hasUnknownObjects: true }
}

/**
 * Builds the kustomization of a folder that is listed under `resources` or `components`.
 * @param parentBuild the objects that a component changes; left out for a folder under `resources`
 */
function buildIncludedFolder(
  { repository, folderStack }: BuildContext,
  folder: string,
  parentBuild?: Build,
): Build {
  const initialBuild = parentBuild ?? emptyBuild
  const file = findKustomizationFile(repository, folder)
  if (file === null) throw new BuildError(`${folder} has no kustomization.yaml`)
  if (folderStack.includes(folder)) throw new BuildError(`${folder} includes itself`)
  if (folderStack.length > maxFolderDepth)
    throw new BuildError(`its folders are more than ${maxFolderDepth} levels deep`)
  const [kustomization] = repository.readDocuments(file)
  if (kustomization?.kind !== 'map') return { ...initialBuild, hasUnknownObjects: true }
  rejectUnknownKustomizationFields(kustomization)

  const isComponent = getTracedString(kustomization, ['kind'])?.value === 'Component'
  const isListedAsComponent = parentBuild !== undefined
  if (isComponent && !isListedAsComponent)
    throw new BuildError(`${folder} is a Component, but is listed as a resource`)
  if (!isComponent && isListedAsComponent)
    throw new BuildError(`${folder} is listed under components, but is not a Component`)
  const folderContext = { repository, folder, file, folderStack: [...folderStack, folder] }
  return runBuildSteps(folderContext, kustomization, initialBuild)
}

/**
 * Handles an entry whose file or folder we do not have. It is a gap if it may exist: a URL, a path outside of
 * the opened folder, or a file that was skipped while loading. Otherwise, the build fails.
 */
function reportOrRejectAbsentEntry(
  { repository, file }: BuildContext,
  entry: TracedString,
  entryPath: string,
): void {
  const skipReason = repository.explainSkippedFile(entryPath)
  const wasSkipped = skipReason !== null
  const isExternal = entryPath.startsWith('..') || remoteEntryPattern.test(entry.value)
  if (!wasSkipped && !isExternal) throw new BuildError(`${entry.value} does not exist`)
  // A skipped file may also be broken, which is not our limitation.
  const isOurLimitation = !wasSkipped || repository.isOutsideOrTooLarge(entryPath)
  repository.reportGap({
    file,
    line: entry.location.line,
    reason: skipReason ?? t`${entry.value} is not in this repository.`,
    isOurLimitation,
  })
}
