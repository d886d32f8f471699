import { isSameJson, groupItems, type PathChange } from '../../core/index.ts'
import { getTracedValue } from '../evaluate/traced.ts'
import type { ImportedCluster, TracedClusterWithFiles } from '../upgrades/imported-cluster.ts'
import type { ClusterEditTask } from './edit-task.ts'
import { findVersionLine } from './line-edits.ts'
import { findValueBlock, formatPlaceKey, listWritablePlaces, type ValuesPlace } from './places.ts'

// Tells whether an edit of a shared file would also change virtual clusters that should not get it. A "place"
// is a block of YAML with values, and its "readers" are the virtual clusters that take them.

/**
 * Lists the "bystanders": releases for which we found no installer, such as a draft, and that are not to
 * change. They never block the edit of an installed one, which may therefore change them too. If we found no
 * installer for the edited releases either, all are equally likely to run, and none is a bystander.
 */
export function listBystanders(
  clusters: readonly ImportedCluster[],
  tasks: readonly ClusterEditTask[],
): readonly ImportedCluster[] {
  const editedClusters = new Set(tasks.map(({ cluster }) => cluster))
  if (tasks.every(({ cluster }) => cluster.isInstallerFound === false)) return []
  return clusters.filter((cluster) => cluster.isInstallerFound === false && !editedClusters.has(cluster))
}

/** What a change in one place would do to the virtual clusters that read it. */
export interface Reach {
  /** How many of them are to get this change. */
  readonly intendedCount: number
  /** Who else would get it. */
  readonly unintended: 'none' | 'bystanders' | 'others'
}

export function analyseFileSharing(clusters: readonly ImportedCluster[], tasks: readonly ClusterEditTask[]) {
  const tracedClusters = clusters.flatMap(({ tracedCluster }) => tracedCluster ?? [])
  const taskByCluster = new Map(tasks.map((task) => [task.cluster.tracedCluster, task]))
  const bystanders = new Set(listBystanders(clusters, tasks).map(({ tracedCluster }) => tracedCluster))
  const usesByPlace = groupItems(
    tracedClusters.flatMap((traced) => listWritablePlaces(traced).map((place) => ({ traced, place }))),
    ({ place }) => formatPlaceKey(place),
  )
  const clustersByVersionLine = groupItems(tracedClusters, (cluster) =>
    JSON.stringify(findVersionLine(cluster)),
  )
  const listReaders = (place: ValuesPlace): readonly TracedClusterWithFiles[] =>
    usesByPlace.get(formatPlaceKey(place))?.map(({ traced }) => traced) ?? []

  function computeReach(place: ValuesPlace, { path, after }: PathChange): Reach {
    const wantsChange = (cluster: TracedClusterWithFiles): boolean =>
      (taskByCluster.get(cluster)?.changes ?? []).some(
        (change) => isSameJson(change.path, path) && isSameJson(change.after, after),
      )
    const setsValueElsewhere = (cluster: TracedClusterWithFiles): boolean => {
      const source = findValueBlock(cluster, path)
      const isSetHere = source !== null && formatPlaceKey(source) === formatPlaceKey(place)
      return getTracedValue(cluster.values, path) !== undefined && !isSetHere
    }
    const readers = listReaders(place)
    const intendedCount = readers.filter(wantsChange).length
    const affected = readers.filter((cluster) => !wantsChange(cluster) && !setsValueElsewhere(cluster))
    if (affected.length === 0) return { intendedCount, unintended: 'none' }
    const areBystanders = affected.every((cluster) => bystanders.has(cluster))
    return { intendedCount, unintended: areBystanders ? 'bystanders' : 'others' }
  }

  const reachCache = new Map<string, Reach>()
  return {
    /** Lists the virtual clusters that take values from a place. */
    listReaders,
    findReach(place: ValuesPlace, change: PathChange): Reach {
      const key = JSON.stringify([formatPlaceKey(place), change.path, change.after])
      const reach = reachCache.get(key) ?? computeReach(place, change)
      reachCache.set(key, reach)
      return reach
    },
    /**
     * Checks whether all virtual clusters that share their version line with this one are to get `version`.
     */
    allWantVersion: (cluster: TracedClusterWithFiles, version: string): boolean =>
      (clustersByVersionLine.get(JSON.stringify(findVersionLine(cluster))) ?? []).every(
        (other) => bystanders.has(other) || taskByCluster.get(other)?.version === version,
      ),
  }
}

export type FileSharing = ReturnType<typeof analyseFileSharing>
