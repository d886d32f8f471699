import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import { coalesceValues, isSameJson } from '../../core/index.ts'
import { type ImportedCluster, listClusterFiles } from '../upgrades/imported-cluster.ts'
import type { ClusterEditTask } from './edit-task.ts'
import { listBystanders } from './file-sharing.ts'

// Checks the virtual clusters of the edited files. One that has a task must have that task's values and
// version. All others must be unchanged, except for "bystanders": releases for which we found no installer.

/**
 * Compares the virtual clusters before and after the edits, and returns the tasks that may have caused a
 * wrong result; empty if none is wrong.
 */
export function findSuspectTasks(
  clustersBefore: readonly ImportedCluster[],
  clustersAfter: readonly ImportedCluster[],
  tasks: readonly ClusterEditTask[],
): readonly ClusterEditTask[] {
  const bystanders = new Set(listBystanders(clustersBefore, tasks))
  const editedClusters = new Set(tasks.map(({ cluster }) => cluster))
  const wrongClusters = listWrongClusters(clustersBefore, clustersAfter, tasks).filter(
    (cluster) => !bystanders.has(cluster),
  )
  if (wrongClusters.length === 0 && clustersAfter.length === clustersBefore.length) return []
  const filesOfHarmedClusters = new Set(
    wrongClusters.filter((cluster) => !editedClusters.has(cluster)).flatMap(listClusterFiles),
  )
  const suspects = tasks.filter(
    ({ cluster }) =>
      wrongClusters.includes(cluster) ||
      listClusterFiles(cluster).some((file) => filesOfHarmedClusters.has(file)),
  )
  return suspects.length > 0 ? suspects : tasks
}

/** Lists the virtual clusters that the edits did not leave in their desired state. */
export function listWrongClusters(
  clustersBefore: readonly ImportedCluster[],
  clustersAfter: readonly ImportedCluster[],
  tasks: readonly ClusterEditTask[],
): readonly ImportedCluster[] {
  const inputAfterByLabel = new Map(
    clustersAfter.map(({ uniqueLabel, importedRelease }) => [uniqueLabel, importedRelease]),
  )
  const taskByCluster = new Map(tasks.map((task) => [task.cluster, task]))
  return clustersBefore.filter(
    (cluster) =>
      !hasDesiredState(
        cluster.importedRelease,
        inputAfterByLabel.get(cluster.uniqueLabel),
        taskByCluster.get(cluster),
      ),
  )
}

/** Checks the result for one virtual cluster. Without a task, it must be unchanged. */
function hasDesiredState(
  before: ImportedRelease,
  after: ImportedRelease | undefined,
  task: ClusterEditTask | undefined,
): boolean {
  if (!after || !isSameJson({ ...after.release }, { ...before.release })) return false
  const { values = before.values, defaults = {}, version = null } = task ?? {}
  const isVersionRight =
    version === null
      ? after.exactChartVersion === before.exactChartVersion &&
        after.declaredChart?.minor === before.declaredChart?.minor
      : hasVersion(after, version)
  // The values may differ in settings that only repeat a chart default.
  return (
    isVersionRight &&
    (isSameJson(after.values, values) ||
      isSameJson(coalesceValues(defaults, after.values), coalesceValues(defaults, values)))
  )
}

/**
 * Checks whether the files already select `version`. A range counts as having every patch release of its
 * minor version.
 */
export const hasVersion = (input: ImportedRelease, version: string): boolean =>
  input.exactChartVersion === null
    ? input.declaredChart?.minor === toMinorVersion(version)
    : input.exactChartVersion === version

export const toMinorVersion = (version: string): string => version.split('.', 2).join('.')
