import { t } from '../i18n/index.ts'
import type { JsonObject } from '../core/text/json.ts'
import { formatCommandText, type ShellOption } from '../core/text/shell/command.ts'
import { getAtPath } from '../core/text/values/tree.ts'
import { replicaCountPaths } from './adapt-setting.ts'
import type { ProblemInvestigation } from './case.ts'
import { mayBeInNamespace, type VirtualCluster } from './evidence/clusters.ts'
import type { ParsedOutput, PastedObject } from './evidence/evidence.ts'
import type { PrintedRepairStep } from './steps.ts'

// Recognises in pasted output that a highly available virtual cluster has lost a node or a replica (a pod of
// its control plane or of etcd).

/** The field names are part of the JSON output. */
export interface FailedNode {
  readonly name: string
  /**
   * The name of this node in the failure simulation. Simulated nodes are numbered from 1, so the pod
   * `team-a-1` runs on node "2".
   */
  readonly simulated: string
}

/** Matches what follows the release name in the name of a replica: `-0` or `-etcd-0`. */
const replicaSuffixPattern = /^(?:-etcd)?-\d+$/

/**
 * Checks whether the diagnosed cluster is highly available, and the pasted output shows a replica that is not
 * ready.
 */
export function hasUnreadyReplica({
  input,
  outputWithClusters,
  diagnosedCluster,
}: ProblemInvestigation): boolean {
  if (diagnosedCluster.cluster === null) return false
  const replicas = listReplicaPods(outputWithClusters.evidence, diagnosedCluster.cluster)
  return isHighlyAvailable(replicas, input.values) && replicas.some(isUnready)
}

/** Returns the failed node of a highly available cluster on a host cluster; null for all other problems. */
export function findFailedNode(investigation: ProblemInvestigation): FailedNode | null {
  const { input, outputWithClusters, problemDetails, diagnosedCluster } = investigation
  const { evidence, deploymentMode } = outputWithClusters
  const isNodeProblem = problemDetails.problem.symptom.id === 'node-not-ready'
  const runsOnHostCluster = !deploymentMode
  if (!isNodeProblem || !runsOnHostCluster) return null
  // The output may be about another virtual cluster than the user's values file or command-line options.
  if (diagnosedCluster.cluster === null || diagnosedCluster.isDifferentFromRequested) return null

  const node = evidence.objects.find((object) => object.kind === 'node' && isUnready(object))
  const replicas = listReplicaPods(evidence, diagnosedCluster.cluster)
  if (!node || !isHighlyAvailable(replicas, input.values)) return null
  // The output may not show the node of each pod, as with `kubectl get pods` without `--output wide`. A
  // replica that is not ready is then taken for the lost replica.
  const lostReplica = replicas.find((pod) => pod.node === node.name) ?? replicas.find(isUnready)
  const simulatedNodeName = getSimulatedNodeName(lostReplica)
  return { name: node.name, simulated: simulatedNodeName }
}

/** Returns the repair step that runs the failure simulation with the failed node switched off. */
export function buildWhatIfStep(
  failedNode: FailedNode,
  valuesFileNames: readonly string[],
): PrintedRepairStep {
  const fileOptions = valuesFileNames.map((fileName): ShellOption => ['--file', fileName])
  return {
    text: t`See what still works without this node, and what to do now.`,
    changes: false, // The command does not change the cluster.
    commands: [
      formatCommandText('vcluster-wizard whatif', ...fileOptions, ['--node-off', failedNode.simulated]),
    ],
  }
}

/** Lists the pods of a control plane and of its etcd, as far as the pasted output shows them. */
function listReplicaPods({ objects }: ParsedOutput, cluster: VirtualCluster): readonly PastedObject[] {
  return objects.filter((object) => {
    if (object.kind !== 'pod' || !object.name.startsWith(cluster.name)) return false
    const nameSuffix = object.name.slice(cluster.name.length)
    return replicaSuffixPattern.test(nameSuffix) && mayBeInNamespace(object, cluster.namespace)
  })
}

/**
 * Checks whether the control plane or its etcd has several replicas. Without values, any pod besides the
 * first one, `-0`, shows that.
 */
function isHighlyAvailable(replicas: readonly PastedObject[], values: JsonObject | null): boolean {
  if (!values) return replicas.some(({ name }) => !name.endsWith('-0'))
  return Object.values(replicaCountPaths).some((path) => Number(getAtPath(values, path) ?? 1) > 1)
}

function isUnready(object: PastedObject): boolean {
  return object.isReady === false
}

/**
 * Returns "2" for the pod `team-a-1`, and "1" if the pod is unknown. It assumes at most ten replicas, whose
 * ordinals have a single digit.
 */
function getSimulatedNodeName(pod: PastedObject | undefined): string {
  const podOrdinal = Number(pod?.name.at(-1) ?? 0)
  return String(podOrdinal + 1)
}
