import { foundationKindPattern, renderChartFoundations } from './argo/render-chart.ts'
import { openRepositoryChart } from './argo/repository-chart.ts'
import { listTopLevelChartFolders } from './argo/wrapper-charts.ts'
import { type EntryPointRun, getInstallationRoute } from './entry-point-runs.ts'
import { listTaskOwnerObjects } from './installer-tasks.ts'
import { indexKustomizationIncludes } from './kustomization-includes.ts'
import { describeGitOpsOwners } from './ownership.ts'
import {
  isTemplateFile,
  metadataNamePath,
  metadataNamespacePath,
  readFileObjects,
  type Repository,
  toNormalizedPath,
} from './repository.ts'
import type { GitOpsOwner, InstallationRoute } from './traced-cluster.ts'
import { createTracedFieldReader } from './traced-fields.ts'
import { createTracedMap, getStringOrEmpty, getTracedString, type TracedMap } from './traced.ts'

// Lists all Namespaces and volume claims of a repository, also those of other applications: a virtual cluster
// may run in such a Namespace, or keep its data on such a claim. Only a comparison needs this list.

/** A Namespace or a PersistentVolumeClaim. */
export interface Foundation extends Pick<GitOpsOwner, 'name' | 'file' | 'fields'> {
  readonly kind: string
  /** Empty for a Namespace, and for a claim that gets its namespace from something that we did not find. */
  readonly namespace: string
  /** Undefined if we did not find what applies it. */
  readonly owner: GitOpsOwner | undefined
  readonly route: InstallationRoute
}

export interface RepositoryInventory {
  readonly foundations: readonly Foundation[]
  /** The kustomizations that nothing in the repository includes or applies. */
  readonly rootKustomizations: readonly string[]
}

export function takeRepositoryInventory(
  repository: Repository,
  runs: readonly EntryPointRun[],
): RepositoryInventory {
  const installedPaths = new Set(
    runs.flatMap((run) => [...run.entryPoint.sourceIds, ...run.installedSourceIds]),
  )
  const filePaths = [...repository.files.keys()].filter((file) => !isTemplateFile(repository, file))
  const { includedFiles } = indexKustomizationIncludes(repository, filePaths)
  const looseFiles = filePaths.filter((file) => !installedPaths.has(file) && !includedFiles.has(file))
  const looseCharts = listTopLevelChartFolders(repository).filter((folder) => !installedPaths.has(folder))
  return {
    foundations: [
      ...runs.flatMap(listAppliedFoundations),
      ...looseFiles.flatMap((file) => listFoundationsOfFile(repository, file)),
      ...looseCharts.flatMap((folder) => listFoundationsOfChart(repository, folder)),
    ],
    rootKustomizations: runs.flatMap(({ entryPoint }) =>
      entryPoint.kind === 'kustomize-folder' ? entryPoint.sourceIds : [],
    ),
  }
}

function listAppliedFoundations(run: EntryPointRun): readonly Foundation[] {
  return run.appliedGroups.flatMap(({ listObjects, hostClusterId, parent }) => {
    const [owner] = parent ? describeGitOpsOwners(listTaskOwnerObjects(parent)) : []
    return selectFoundations(listObjects(), getInstallationRoute(run, hostClusterId), owner)
  })
}

export function listFoundationsOfFile(repository: Repository, file: string): readonly Foundation[] {
  if (!/\.(?:ya?ml|json)$/.test(file) || !foundationKindPattern.test(repository.files.get(file) ?? ''))
    return []
  return selectFoundations(readFileObjects(repository, file), createLooseRoute(file))
}

/** We did not find what installs the chart, so it gets its own values and name, and an empty namespace. */
function listFoundationsOfChart(repository: Repository, folder: string): readonly Foundation[] {
  const file = toNormalizedPath(folder, 'Chart.yaml')
  const name = getTracedString(repository.readDocuments(file)[0], ['name'])
  if (!name) return []
  const chart = openRepositoryChart(repository, folder, createTracedMap(name.location))
  const objects = renderChartFoundations(repository, chart, { name, namespace: { ...name, value: '' } })
  return selectFoundations(objects, createLooseRoute(file))
}

function createLooseRoute(entryFile: string): InstallationRoute {
  return { entryFile, isFluxRoot: false, hostClusterId: '' }
}

function selectFoundations(
  objects: readonly TracedMap[],
  route: InstallationRoute,
  owner?: GitOpsOwner,
): readonly Foundation[] {
  return objects.flatMap((object) => {
    const kind = getStringOrEmpty(object, ['kind'])
    const name = getStringOrEmpty(object, metadataNamePath)
    if (name === '' || (kind !== 'Namespace' && kind !== 'PersistentVolumeClaim')) return []
    const namespace = kind === 'Namespace' ? '' : getStringOrEmpty(object, metadataNamespacePath)
    const fields = createTracedFieldReader(object)
    return [{ kind, name, namespace, file: object.location.file, fields, owner, route }]
  })
}
