import { getFolderPath } from '../../core/text/basics.ts'
import { isNamedLikeValuesFile, hasVclusterWord } from '../trace/about-vcluster.ts'
import { type EvaluatedRepository, toNormalizedPath, type TracedCluster } from '../trace/index.ts'
import { findLocalWrappers } from '../trace/installers/local-wrappers.ts'
import { memoize } from '../trace/memoize.ts'
import { openRepository, type Repository } from '../trace/repository.ts'
import { createTracedMap, getTracedMap, isTracedMap, mergeTraced, type TracedMap } from '../trace/traced.ts'

// An "environment" is a further values file of a wrapper chart, such as `values-prod.yaml`, that no installer
// names. Helm always puts the chart's values.yaml below it, so it is a virtual cluster with both files.

interface Search {
  readonly evaluated: EvaluatedRepository
  readonly repository: Repository
  readonly wrapperFolders: ReadonlySet<string>
  readonly installedFolders: ReadonlySet<string>
  readonly listBaseClusters: (folder: string) => readonly TracedCluster[]
}

const chartOwnFilePattern = /^(?:templates\/|crds\/|charts\/|(?:values|Chart|requirements)\.yaml$)/
const typicalSections = ['controlPlane', 'sync', 'syncer', 'policies', 'networking', 'exportKubeConfig']
const objectOrEncryptedPattern = /^(?:apiVersion|sops):/m

/** Must run after all installers are evaluated, because their own lists of files win. */
export function addWrapperEnvironments(
  evaluated: EvaluatedRepository,
  textsByPath: ReadonlyMap<string, string>,
): EvaluatedRepository {
  const wrapperFolders = findLocalWrappers(textsByPath).folders
  if (wrapperFolders.size === 0) return evaluated
  const search: Search = {
    evaluated,
    repository: openRepository(textsByPath),
    wrapperFolders,
    installedFolders: new Set(evaluated.clusters.flatMap((cluster) => findInstalledFolder(cluster) ?? [])),
    listBaseClusters: memoize((folder) =>
      evaluated.listWrapperClusters(folder, createTracedMap({ file: folder, line: 1 })),
    ),
  }
  const clusters = [...evaluated.clusters]
  const unreferencedClusters = [...evaluated.unreferencedClusters]
  const namedPaths = new Set(
    [...clusters, ...unreferencedClusters].flatMap(({ gitOpsValuesFiles = [] }) => gitOpsValuesFiles),
  )
  const environmentPaths = new Set<string>()
  for (const [path, text] of textsByPath) {
    if (!/\.ya?ml$/.test(path) || objectOrEncryptedPattern.test(text)) continue
    if (namedPaths.has(path) || evaluated.isFileCoveredByEvaluation(path)) continue
    const environments = traceEnvironment(path, search)
    if (!environments) continue
    environmentPaths.add(path)
    const mayBeUnused =
      evaluated.isFileUsedByRelevantGap(path) || evaluated.isLocatedLikeContributingFile(path)
    if (mayBeUnused) unreferencedClusters.push(...environments)
    else clusters.push(...environments)
  }
  return {
    ...evaluated,
    clusters,
    unreferencedClusters,
    isFileCoveredByEvaluation: (path) =>
      environmentPaths.has(path) || evaluated.isFileCoveredByEvaluation(path),
  }
}

function findInstalledFolder({
  wrapperChart,
  commandValuesFiles,
  gitOpsValuesFiles,
}: TracedCluster): string | null {
  const namesFiles = Boolean((commandValuesFiles ?? gitOpsValuesFiles)?.length)
  return wrapperChart && namesFiles ? getFolderPath(wrapperChart.valuesFile) : null
}

/** Returns null for any other file, and no cluster for an environment that turns the dependency off. */
function traceEnvironment(file: string, search: Search): readonly TracedCluster[] | null {
  const { repository, evaluated } = search
  const folder = findEnclosingChart(file, repository) ?? findOnlyFittingWrapper(file, search)
  if (folder === undefined || !search.wrapperFolders.has(folder)) return null
  const pathInChart = file.startsWith(`${folder}/`) ? file.slice(folder.length + 1) : file
  const values = chartOwnFilePattern.test(pathInChart) ? null : readValuesFile(file, repository)
  if (!values) return null
  // If an installer chooses the files of this chart, another one counts only if it is clearly for vCluster.
  if (search.installedFolders.has(folder) && ![...values.entries.keys()].some(hasVclusterWord)) return null
  const clusters = evaluated.listWrapperClusters(folder, values)
  const isEnvironment =
    [...clusters, ...search.listBaseClusters(folder)].some((cluster) => findSection(values, cluster)) ||
    hasOnlyWrapperValues({ folder, pathInChart }, values, repository)
  if (!isEnvironment) return null
  return clusters.map((cluster) => ({
    ...cluster,
    name: { kind: 'scalar', value: '${name}', location: { file, line: 1 } },
    file,
    isEnvironmentFile: true,
    commandValuesFiles: [file],
    hasUnknownInputs: true,
  }))
}

/** Such a file counts too, or its first setting for vCluster would look like a new virtual cluster. */
function hasOnlyWrapperValues(
  { folder, pathInChart }: { readonly folder: string; readonly pathInChart: string },
  values: TracedMap,
  repository: Repository,
): boolean {
  const baseValues = readValuesFile(toNormalizedPath(folder, 'values.yaml'), repository)
  const isInBase = (key: string): boolean => baseValues?.entries.has(key) === true
  const keys = [...values.entries.keys()]
  if (keys.some((key) => typicalSections.includes(key) && !isInBase(key))) return false
  if (!isNamedLikeValuesFile(pathInChart)) return keys.length > 0 && keys.every(isInBase)
  // A subfolder may have the values of another chart, or a pipeline.
  return !pathInChart.includes('/') || keys.length === 0 || keys.some(isInBase)
}

function findEnclosingChart(path: string, repository: Repository): string | undefined {
  const folder = getFolderPath(path)
  if (repository.files.has(toNormalizedPath(folder, 'Chart.yaml'))) return folder
  return folder === '' ? undefined : findEnclosingChart(folder, repository)
}

/** A file outside all charts belongs to a wrapper only if no other one has vCluster below the same key. */
function findOnlyFittingWrapper(file: string, search: Search): string | undefined {
  const text = search.repository.files.get(file) ?? ''
  const values = typicalSections.some((key) => text.includes(key))
    ? readValuesFile(file, search.repository)
    : null
  if (!values) return undefined
  const hasSettingsFor = (cluster: TracedCluster): boolean => {
    const section = findSection(values, cluster)
    if (!section) return false
    return typicalSections.some((key) => section.entries.has(key))
  }
  const folders = [...search.wrapperFolders].filter((folder) =>
    search.listBaseClusters(folder).some(hasSettingsFor),
  )
  return folders.length === 1 ? folders[0] : undefined
}

function findSection(values: TracedMap, { wrapperChart }: TracedCluster): TracedMap | null {
  return wrapperChart ? getTracedMap(values, wrapperChart.key) : null
}

function readValuesFile(file: string, repository: Repository): TracedMap | null {
  if (!repository.isValidYaml(file)) return null
  return repository
    .readDocuments(file)
    .filter(isTracedMap)
    .reduce(mergeTraced, createTracedMap({ file, line: 1 }))
}
