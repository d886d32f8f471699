import { t } from '../../../i18n/index.ts'
import type { HostFacts, RunningPod, RunningVirtualCluster } from './host-facts.ts'
import { computeQuorum } from '../topology/stores.ts'

// Predicts whether the virtual clusters that kubectl has shown would keep working if nodes of the host
// cluster failed.

/** The health of a running virtual cluster after a node failure. */
export interface RunningClusterHealth {
  readonly name: string
  readonly namespace: string
  /**
   * `partly` means that it works although pods are missing, and `unknown` that the facts do not tell. These
   * values appear in JSON output.
   */
  readonly state: 'works' | 'partly' | 'down' | 'unknown'
  readonly text: string
}

type Health = Pick<RunningClusterHealth, 'state' | 'text'>

const statesFromWorst = ['down', 'unknown', 'partly', 'works'] as const

/**
 * Predicts the state of each virtual cluster if `failedNodes` fail in addition to the nodes that are already
 * down, the worst first. Returns null if no virtual cluster runs, or none was read.
 */
export function predictHealthAfterNodeFailure(
  { virtualClusters }: HostFacts,
  failedNodes: ReadonlySet<string>,
): readonly RunningClusterHealth[] | null {
  if (!virtualClusters || virtualClusters.length === 0) return null
  const predictions = virtualClusters.map((cluster) => ({
    name: cluster.name,
    namespace: cluster.namespace,
    ...predictClusterHealth(cluster, failedNodes),
  }))
  return predictions.toSorted((a, b) => statesFromWorst.indexOf(a.state) - statesFromWorst.indexOf(b.state))
}

function predictClusterHealth(
  { kind, replicas, etcd: deployedEtcd, pods }: RunningVirtualCluster,
  failedNodes: ReadonlySet<string>,
): Health {
  // A prediction needs both the pods and the desired number of replicas.
  if (replicas === null || !pods) return { state: 'unknown', text: t`Its pods were not read` }
  const countReadyPods = (role: RunningPod['role']): number =>
    pods.filter((pod) => pod.role === role && pod.ready && !failedNodes.has(pod.node ?? '')).length
  const readyReplicas = countReadyPods('control-plane')
  if (readyReplicas === 0) return { state: 'down', text: t`Down: no control-plane pod is left` }
  if (deployedEtcd) {
    const etcdProblem = findEtcdProblem(countReadyPods('etcd'), deployedEtcd.replicas)
    if (etcdProblem) return etcdProblem
  }
  if (readyReplicas >= replicas) return { state: 'works', text: t`Works` }
  // With embedded etcd, each replica is an etcd member. A cluster that has deployed etcd, or runs as a
  // Deployment, has no embedded etcd. For any other cluster, only its values would tell, and they are not
  // known here.
  const canHaveEmbeddedEtcd = deployedEtcd === null && kind !== 'Deployment'
  const hasQuorum = readyReplicas >= computeQuorum(replicas)
  if (canHaveEmbeddedEtcd && !hasQuorum) {
    return {
      state: 'unknown',
      text: t`${readyReplicas} of ${replicas} replicas left: down if it has embedded etcd`,
    }
  }
  return { state: 'partly', text: t`Works with ${readyReplicas} of ${replicas} replicas` }
}

/** Returns the health of a virtual cluster whose deployed etcd lacks members, or null if all are ready. */
function findEtcdProblem(readyMembers: number, totalMembers: number): Health | null {
  const neededMembers = computeQuorum(totalMembers)
  if (readyMembers < neededMembers) {
    return {
      state: 'down',
      text: t`Down: ${readyMembers} of ${totalMembers} etcd members left, ${neededMembers} needed`,
    }
  }
  if (readyMembers < totalMembers) {
    return { state: 'partly', text: t`Works with ${readyMembers} of ${totalMembers} etcd members` }
  }
  return null
}
