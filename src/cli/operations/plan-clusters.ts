import type { HostFacts } from '../../core/cluster/host/index.ts'
import {
  compareWithRunningClusters,
  type NamedFile,
  assessClusters,
  type AssessedCluster,
} from '../../repositories/index.ts'
import { type ReadingIo, nodeJsEncodings, createCliEnvironment } from '../command.ts'
import type { ComparedFleet } from '../plan/clusters-report.ts'
import { readNamedFiles } from '../read-files.ts'
import { UsageError } from '../usage-error.ts'
import type { PathOrText } from '../read-input.ts'
import { getInputName } from '../read-input.ts'

// The work behind `plan FOLDER`: the next safe upgrade of every virtual cluster in a repository or on a host
// cluster.

interface ClustersInput {
  /** Files, folders, zip files or texts. */
  readonly inputs: readonly PathOrText[]
  /** The running version of clusters whose files have none. */
  readonly chart: string | undefined
  /** About the host cluster, from `--cluster`. */
  readonly facts: HostFacts | null
}

interface ClustersPlan {
  /** For `formatClustersReport`. Blocked clusters come first. */
  readonly fleet: ComparedFleet
  /** False if an upgrade is blocked, or something that is installed cannot be evaluated. */
  readonly isPossible: boolean
}

/** Finds the virtual clusters in the inputs, and the next safe upgrade of each. @throws UsageError */
export async function planClusters(
  { inputs, chart, facts }: ClustersInput,
  io: ReadingIo,
): Promise<ClustersPlan> {
  const files: NamedFile[] = []
  for (const input of inputs) for (const file of await readNamedFiles(io, input)) files.push(file)
  const { today = '' } = createCliEnvironment()
  const running = facts?.virtualClusters ?? []
  const options = { today, fallbackChartVersion: chart, runningClusters: running, codec: nodeJsEncodings }
  const assessment = await assessClusters(files, {
    ...options,
    onProgress: (_, readCount) => {
      io.progress?.(`${readCount} of ${files.length} files read`)
      return true // Keep going.
    },
  })
  io.progress?.('') // Clears the progress line.
  const clustersInFiles = inputs.length > 0 ? assessment.clusters : null
  const clusters = await compareWithRunningClusters(clustersInFiles, facts, options)
  const fleet = { ...assessment, clusters: clusters.toSorted(compareBlockedFirst) }
  if (fleet.clusters.length + fleet.importProblems.length === 0)
    throw new UsageError(
      inputs.length === 0
        ? 'no running virtual cluster in the facts'
        : `no vCluster configuration in ${inputs.map(getInputName).join(', ')}`,
    )
  for (const { importedRelease } of fleet.clusters) io.secrets?.add(importedRelease.values)
  // A "fault" is a file that cannot be read or evaluated. Most faults may hide a virtual cluster.
  const mayMissClusters = fleet.importProblems.some(({ hidesNoCluster }) => !hidesNoCluster)
  return { fleet, isPossible: !mayMissClusters && !fleet.clusters.some(isBlockedAndInUse) }
}

/** A cluster that may only be a leftover is listed with its blockers, but does not fail the command. */
const isBlockedAndInUse = ({ upgradeState, isInstallerFound }: AssessedCluster): boolean =>
  upgradeState === 'blocked' && isInstallerFound !== false

const compareBlockedFirst = (a: AssessedCluster, b: AssessedCluster): number =>
  Number(isBlockedAndInUse(b)) - Number(isBlockedAndInUse(a))
