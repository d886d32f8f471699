import type { ImportedRelease } from '../../import/index.ts'
import { computeEffectiveValues, isSameJson, type JsonObject } from '../../core/index.ts'
import { type ImportedCluster, listClusterFiles } from '../import/imported-cluster.ts'
import type { ClusterEditTask } from './edit-task.ts'
import { listUneditedClustersWithoutInstaller } from './file-sharing.ts'
import { toMinor } from '../../core/text/formats/minor.ts'

// Verifies edits to a repository by comparing its virtual clusters before and after them. A virtual cluster
// with an edit task must end up with the values and chart version of that task. Every other virtual cluster
// must be unchanged, unless it has no installer and so probably does not run.

/**
 * Compares the virtual clusters before and after the edits, and returns the tasks that may have caused a
 * wrong result; empty if none is wrong.
 */
export function findTasksBehindWrongResults(
  clustersBefore: readonly ImportedCluster[],
  clustersAfter: readonly ImportedCluster[],
  tasks: readonly ClusterEditTask[],
): readonly ClusterEditTask[] {
  const ignoredClusters = new Set(listUneditedClustersWithoutInstaller(clustersBefore, tasks))
  const wrongClusters = listWrongClusters(clustersBefore, clustersAfter, tasks).filter(
    (cluster) => !ignoredClusters.has(cluster),
  )
  const isClusterAddedOrRemoved = clustersAfter.length !== clustersBefore.length
  if (wrongClusters.length === 0 && !isClusterAddedOrRemoved) return []

  const relatedTasks = listSuspectedTasks(tasks, wrongClusters)
  // If no task is related to what went wrong, any of them may be the cause.
  return relatedTasks.length > 0 ? relatedTasks : tasks
}

/** Lists the virtual clusters that the edits did not leave in their desired state. */
export function listWrongClusters(
  clustersBefore: readonly ImportedCluster[],
  clustersAfter: readonly ImportedCluster[],
  tasks: readonly ClusterEditTask[],
): readonly ImportedCluster[] {
  const releaseAfterByLabel = new Map(
    clustersAfter.map(({ uniqueLabel, importedRelease }) => [uniqueLabel, importedRelease]),
  )
  const taskByCluster = new Map(tasks.map((task) => [task.cluster, task]))
  return clustersBefore.filter((cluster) => {
    const releaseAfter = releaseAfterByLabel.get(cluster.uniqueLabel)
    if (!releaseAfter) return true
    return !hasDesiredState(cluster.importedRelease, releaseAfter, taskByCluster.get(cluster))
  })
}

/**
 * Checks whether the files already select `version`. If they state a range such as `0.35.x`, only the minor
 * version has to match.
 */
export function isAtChartVersion(
  { exactChartVersion, declaredChart }: ImportedRelease,
  version: string,
): boolean {
  if (exactChartVersion !== null) return exactChartVersion === version
  return declaredChart !== null && toMinor(declaredChart.minor) === toMinor(version)
}

/**
 * Lists the tasks that may be at fault. A task is suspected if its own cluster is wrong, or if that cluster
 * shares a file with one that changed by accident, without a task.
 */
function listSuspectedTasks(
  tasks: readonly ClusterEditTask[],
  wrongClusters: readonly ImportedCluster[],
): readonly ClusterEditTask[] {
  const editedClusters = new Set(tasks.map(({ cluster }) => cluster))
  const accidentallyChangedClusters = wrongClusters.filter((cluster) => !editedClusters.has(cluster))
  const filesOfAccidentallyChangedClusters = new Set(accidentallyChangedClusters.flatMap(listClusterFiles))
  return tasks.filter(({ cluster }) => {
    if (wrongClusters.includes(cluster)) return true
    return listClusterFiles(cluster).some((file) => filesOfAccidentallyChangedClusters.has(file))
  })
}

/** Checks the result for one virtual cluster. Without a task, it must be unchanged. */
function hasDesiredState(
  before: ImportedRelease,
  after: ImportedRelease,
  task: ClusterEditTask | undefined,
): boolean {
  // `isSameJson` does not accept the interface of `release`, but it accepts a plain copy.
  const hasSameNameAndNamespace = isSameJson({ ...after.release }, { ...before.release })
  if (!hasSameNameAndNamespace) return false
  if (!task) {
    // The chart defaults come from the task, so they are unknown here.
    const noChartDefaults = {}
    return (
      hasSameChartVersion(before, after) && areValuesEquivalent(after.values, before.values, noChartDefaults)
    )
  }

  const isVersionRight =
    task.newChartVersion === null
      ? hasSameChartVersion(before, after)
      : isAtChartVersion(after, task.newChartVersion)
  return isVersionRight && areValuesEquivalent(after.values, task.newOverrides, task.newChartDefaults)
}

function hasSameChartVersion(before: ImportedRelease, after: ImportedRelease): boolean {
  return (
    after.exactChartVersion === before.exactChartVersion &&
    after.declaredChart?.minor === before.declaredChart?.minor
  )
}

/** The values may differ in settings that only repeat a chart default. */
function areValuesEquivalent(
  actualValues: JsonObject,
  desiredValues: JsonObject,
  chartDefaults: JsonObject,
): boolean {
  if (isSameJson(actualValues, desiredValues)) return true
  return isSameJson(
    computeEffectiveValues(chartDefaults, actualValues),
    computeEffectiveValues(chartDefaults, desiredValues),
  )
}
