import { useEffect, useState } from 'react'
import { type AssessedCluster, compareWithRunningClusters } from '../../repositories/index.ts'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { useWizard } from '../base/state/store.ts'
import { getTodayIsoDate } from '../base/text/dates.ts'

// Provides the rows of the table of virtual clusters. It merges those found in the user's files with those
// that run on the host cluster.

/** Clusters with a lower rank come first in the table. */
const urgencyRanks = { down: 0, partlyWorking: 1, differsFromGit: 2, other: 3 }

/**
 * Returns all virtual clusters, the most urgent first. Equally urgent ones keep their order.
 * @param clustersInFiles null if no files are open
 */
export function useClustersInFilesOrRunning(
  clustersInFiles: readonly AssessedCluster[] | null,
): readonly AssessedCluster[] {
  const hostFacts = useWizard(({ config }) => config.host)
  const [sortedClusters, setSortedClusters] = useState<readonly AssessedCluster[]>([])
  useEffect(() => {
    let isCancelled = false
    compareWithRunningClusters(clustersInFiles, hostFacts, {
      today: getTodayIsoDate(),
      runningClusters: hostFacts?.virtualClusters ?? [],
    })
      .then((mergedClusters) => {
        if (isCancelled) return
        const clusters = mergedClusters.map((cluster) => restoreLabel(cluster, clustersInFiles ?? []))
        setSortedClusters(clusters.toSorted((a, b) => rankUrgency(a) - rankUrgency(b)))
      })
      .catch(reportLoadFailure)
    return () => {
      isCancelled = true
    }
  }, [clustersInFiles, hostFacts])
  return sortedClusters
}

/**
 * Gives a cluster back the label that it has in `clustersInFiles`. Merging with the running clusters may
 * change a label, but the code that edits the user's files looks a cluster up by its original label.
 */
function restoreLabel(
  cluster: AssessedCluster,
  clustersInFiles: readonly AssessedCluster[],
): AssessedCluster {
  const originalCluster = clustersInFiles.find(
    ({ file, releaseIdInFile, tracedCluster }) =>
      file === cluster.file &&
      releaseIdInFile === cluster.releaseIdInFile &&
      tracedCluster === cluster.tracedCluster,
  )
  return originalCluster ? { ...cluster, uniqueLabel: originalCluster.uniqueLabel } : cluster
}

function rankUrgency({ runningHealth, driftDescription }: AssessedCluster): number {
  if (runningHealth?.state === 'down') return urgencyRanks.down
  if (runningHealth?.state === 'partly') return urgencyRanks.partlyWorking
  const differsFromGit = driftDescription !== null
  return differsFromGit ? urgencyRanks.differsFromGit : urgencyRanks.other
}
