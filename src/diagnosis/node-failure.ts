import { t } from '../i18n/index.ts'
import type { JsonObject } from '../core/text/json.ts'
import { formatCommandText, type ShellOption } from '../core/text/shell/command.ts'
import { getAtPath } from '../core/text/values/tree.ts'
import { replicaCountPaths } from './adapt-setting.ts'
import type { ProblemInvestigation } from './case.ts'
import { mayBeInNamespace, type VirtualCluster } from './evidence/clusters.ts'
import type { PastedObject } from './evidence/evidence.ts'
import type { FormattedInstruction } from './commands/steps.ts'

// Recognises in pasted output that a highly available virtual cluster has lost a node or a replica. A replica
// is a pod of the control plane or of etcd.
//
// For a lost node, we suggest the command `whatif`, which simulates the failure. The simulation does not know
// the names of the real nodes. It calls its nodes "1", "2" and so on, with the first replica on node "1", the
// second replica on node "2", and so on.

/** The field names are part of the JSON output. */
export interface FailedNode {
  /** The real name of the node, such as `worker-b`. */
  readonly name: string
  /** The name of the corresponding node in the simulation, such as "2". */
  readonly simulated: string
}

/**
 * Checks whether the virtual cluster is highly available, and the pasted output shows a replica that is not
 * ready.
 */
export function hasUnreadyReplica(investigation: ProblemInvestigation): boolean {
  const virtualCluster = investigation.diagnosedCluster.cluster
  if (virtualCluster === null) return false
  const replicas = listReplicas(getPastedObjects(investigation), virtualCluster)
  return isHighlyAvailable(replicas, investigation.input.values) && replicas.some(isUnready)
}

/** Returns the Kubernetes objects that the pasted output shows, such as pods and nodes. */
function getPastedObjects(investigation: ProblemInvestigation): readonly PastedObject[] {
  return investigation.outputWithClusters.evidence.objects
}

/**
 * Matches what follows the name of the virtual cluster in the name of a replica, such as `-0` or `-etcd-0`.
 */
const replicaSuffixPattern = /^(?:-etcd)?-\d+$/

function listReplicas(
  objects: readonly PastedObject[],
  virtualCluster: VirtualCluster,
): readonly PastedObject[] {
  return objects.filter((object) => {
    if (object.kind !== 'pod' || !object.name.startsWith(virtualCluster.name)) return false
    const nameSuffix = object.name.slice(virtualCluster.name.length)
    return replicaSuffixPattern.test(nameSuffix) && mayBeInNamespace(object, virtualCluster.namespace)
  })
}

/** Checks whether the control plane or its etcd has several replicas. */
function isHighlyAvailable(replicas: readonly PastedObject[], values: JsonObject | null): boolean {
  // Without a values file, only the pod names can tell. The name of a single replica would end in `-0`.
  if (!values) return replicas.some(({ name }) => !name.endsWith('-0'))
  return Object.values(replicaCountPaths).some((path) => Number(getAtPath(values, path) ?? 1) > 1)
}

function isUnready(object: PastedObject): boolean {
  return object.isReady === false
}

/**
 * Returns the failed node of a highly available virtual cluster on a host cluster; null for all other
 * problems.
 */
export function findFailedNode(investigation: ProblemInvestigation): FailedNode | null {
  const { symptom } = investigation.problemDetails.problem
  const runsOnHostCluster = !investigation.outputWithClusters.deploymentMode
  if (symptom.id !== 'node-not-ready' || !runsOnHostCluster) return null
  const { cluster: virtualCluster, mayDifferFromRequested } = investigation.diagnosedCluster
  // The output may be about another virtual cluster than the user's values file or command-line options.
  if (virtualCluster === null || mayDifferFromRequested) return null

  const pastedObjects = getPastedObjects(investigation)
  const node = pastedObjects.find((object) => object.kind === 'node' && isUnready(object))
  const replicas = listReplicas(pastedObjects, virtualCluster)
  if (!node || !isHighlyAvailable(replicas, investigation.input.values)) return null
  // The output may not show the node of each pod, as with `kubectl get pods` without `--output wide`. A
  // replica that is not ready is then taken for the lost replica.
  const lostReplica = replicas.find((replica) => replica.node === node.name) ?? replicas.find(isUnready)
  return { name: node.name, simulated: getSimulatedNodeName(lostReplica) }
}

/**
 * Returns the node on which the simulation runs a replica: "1" for the pod `team-a-0`, "2" for `team-a-1`. An
 * unknown replica counts as the first.
 */
function getSimulatedNodeName(replica: PastedObject | undefined): string {
  const replicaIndex = Number(replica?.name.split('-').at(-1) ?? 0)
  return String(replicaIndex + 1)
}

/** Returns the repair step that runs the simulation with the failed node switched off. */
export function buildWhatIfStep(
  failedNode: FailedNode,
  valuesFileNames: readonly string[],
): FormattedInstruction {
  const fileOptions = valuesFileNames.map((fileName): ShellOption => ['--file', fileName])
  return {
    text: t`See what still works without this node, and what to do now.`,
    changes: false, // The command does not change the cluster.
    commands: [
      formatCommandText('vcluster-wizard whatif', ...fileOptions, ['--node-off', failedNode.simulated]),
    ],
  }
}
