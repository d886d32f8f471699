import { useEffect, useState } from 'react'
import { type AssessedCluster, compareWithRunningClusters } from '../../repositories/index.ts'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { useWizard } from '../base/state/store.ts'
import { getTodayIsoDate } from '../base/state/version-advice.ts'

// Provides the rows of the table of virtual clusters. It merges those found in the user's files with those
// that run on the host cluster.

/** A lower rank comes first. Clusters of the same rank keep the order of their upgrades. */
function rankByUrgency({ runningHealth, driftDescription }: AssessedCluster): number {
  if (runningHealth?.state === 'down') return 0
  if (runningHealth?.state === 'partly') return 1
  const differsFromGit = driftDescription !== null
  return differsFromGit ? 2 : 3
}

/**
 * The comparison may change a label, for example when it merges two rows. A patch finds its cluster by the
 * label that it has in the files, so the page keeps that one.
 */
function restoreLabel(
  cluster: AssessedCluster,
  clustersInFiles: readonly AssessedCluster[],
): AssessedCluster {
  const original = clustersInFiles.find(
    ({ file, releaseIdInFile, tracedCluster }) =>
      file === cluster.file &&
      releaseIdInFile === cluster.releaseIdInFile &&
      tracedCluster === cluster.tracedCluster,
  )
  return original ? { ...cluster, uniqueLabel: original.uniqueLabel } : cluster
}

/** `clustersInFiles` is null if no files are open. The most urgent cluster comes first. */
export function useComparedClusters(
  clustersInFiles: readonly AssessedCluster[] | null,
): readonly AssessedCluster[] {
  const host = useWizard(({ config }) => config.host)
  const [compared, setCompared] = useState<readonly AssessedCluster[]>([])
  useEffect(() => {
    let isLatest = true
    compareWithRunningClusters(clustersInFiles, host, {
      today: getTodayIsoDate(),
      runningClusters: host?.virtualClusters ?? [],
    })
      .then((clusters) => {
        if (!isLatest) return
        const rows = clusters.map((cluster) => restoreLabel(cluster, clustersInFiles ?? []))
        setCompared(rows.toSorted((a, b) => rankByUrgency(a) - rankByUrgency(b)))
      })
      .catch(reportLoadFailure)
    return () => {
      isLatest = false
    }
  }, [clustersInFiles, host])
  return compared
}
