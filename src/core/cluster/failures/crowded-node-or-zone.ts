import type { FailureDomainKind } from '../topology/scheduling/placement.ts'
import type { InstallationOnHost } from './losses.ts'
import { noNodeNames, type SimulatedComponent, type Pod, getFailureDomainName } from './placement.ts'
import { predictScheduledNode } from './choose-nodes.ts'
import { canApiSurviveFailure } from './survival.ts'

// After node drains, most pods of the control plane or etcd can end up in one failure domain (a node or a
// zone), and nothing moves them back. This file finds that node or zone, and the pods to evict to spread them
// again.

/** A node or zone with so many pods of one component that its failure takes the API down. */
export interface CrowdedNodeOrZone {
  readonly domainKind: FailureDomainKind
  readonly domainName: string
  readonly component: SimulatedComponent
  /** Pods to evict, one after the other, so that the API survives again; empty if that does not help. */
  readonly podsToEvict: readonly string[]
}

/** The pods of one workload in one node or zone. */
interface PodGroup {
  readonly domainName: string
  readonly workload: Pod['workload']
  readonly pods: Pod[]
}

/**
 * Finds the node or zone in which the pods have become crowded. Returns null if the API survives the same
 * failures as right after the installation.
 */
export function findCrowdedNodeOrZone(
  installation: InstallationOnHost,
  currentPods: readonly Pod[],
): CrowdedNodeOrZone | null {
  for (const domainKind of ['node', 'zone'] as const) {
    // Without pods as an argument, the check assumes the placement right after the installation.
    const couldSurviveAfterInstallation = canApiSurviveFailure(domainKind, installation)
    if (!couldSurviveAfterInstallation) continue
    const canSurviveNow = canApiSurviveFailure(domainKind, installation, currentPods)
    if (canSurviveNow) continue
    const riskiestGroup = findRiskiestPodGroup(domainKind, currentPods)
    if (!riskiestGroup) continue
    return {
      domainKind,
      domainName: riskiestGroup.domainName,
      component: riskiestGroup.workload.component,
      podsToEvict: planEvictions(domainKind, installation, currentPods),
    }
  }
  return null
}

function findRiskiestPodGroup(domainKind: FailureDomainKind, pods: readonly Pod[]): PodGroup | undefined {
  const [riskiestGroup] = groupApiPods(domainKind, pods).toSorted(compareRiskiestFirst)
  return riskiestGroup
}

/** Groups the running pods of the control plane and etcd by component and by node or zone. */
function groupApiPods(domainKind: FailureDomainKind, pods: readonly Pod[]): readonly PodGroup[] {
  const groupsByKey = new Map<string, PodGroup>()
  for (const pod of pods) {
    const { node, workload } = pod
    if (!node || workload.component === 'coredns') continue
    const domainName = getFailureDomainName(domainKind, node) ?? ''
    const key = `${workload.component} ${domainName}`
    const group = groupsByKey.get(key)
    if (group) group.pods.push(pod)
    else groupsByKey.set(key, { domainName, workload, pods: [pod] })
  }
  return [...groupsByKey.values()]
}

/**
 * Groups that store the cluster data come first, because etcd needs a majority of its pods, and other
 * workloads need only one pod. After that, the larger share of a workload's replicas comes first.
 */
function compareRiskiestFirst(a: PodGroup, b: PodGroup): number {
  if (a.workload.storesClusterData !== b.workload.storesClusterData)
    return a.workload.storesClusterData ? -1 : 1
  return computeShareOfReplicas(b) - computeShareOfReplicas(a)
}

function computeShareOfReplicas({ pods, workload }: PodGroup): number {
  return pods.length / workload.replicaCount
}

/**
 * Simulates evicting pods of the riskiest group until the API survives the failure of any node or zone, and
 * returns their names. Returns no names if evicting does not help.
 */
function planEvictions(
  domainKind: FailureDomainKind,
  installation: InstallationOnHost,
  crowdedPods: readonly Pod[],
): readonly string[] {
  const healthyHost = { nodes: installation.nodes, unusableNodeNames: noNodeNames }
  const evictedPodNames: string[] = []
  let pods = crowdedPods
  while (!canApiSurviveFailure(domainKind, installation, pods)) {
    const podToEvict = findRiskiestPodGroup(domainKind, pods)?.pods.at(-1)
    if (!podToEvict?.node) return []
    const wasAlreadyEvicted = evictedPodNames.includes(podToEvict.name)
    if (wasAlreadyEvicted) return []
    const otherPods = pods.filter((pod) => pod !== podToEvict)
    const newNode = predictScheduledNode(podToEvict, otherPods, healthyHost)
    if (!newNode) return []
    const isInSameDomain =
      getFailureDomainName(domainKind, newNode) === getFailureDomainName(domainKind, podToEvict.node)
    if (isInSameDomain) return []
    evictedPodNames.push(podToEvict.name)
    pods = pods.map((pod) => (pod === podToEvict ? { ...podToEvict, node: newNode } : pod))
  }
  return evictedPodNames
}
