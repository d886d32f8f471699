import type { FailureDomainKind } from '../topology/placement.ts'
import type { InstallationOnHost } from './losses.ts'
import {
  predictScheduledNode,
  noNodeNames,
  type SimulatedComponent,
  type Pod,
  getFailureDomainName,
} from './placement.ts'
import { judgeApiSurvival } from './survival.ts'

// After node drains, most pods of the control plane or etcd can end up in one failure domain (a node or a
// zone), and nothing moves them back. This file finds such a "crowd", and the pods to evict to spread them
// again.

/**
 * A node or zone with so many pods of one workload that its failure takes the API down, although it did not
 * before.
 */
export interface Crowd {
  readonly domainKind: FailureDomainKind
  readonly domainName: string
  readonly part: SimulatedComponent
  /** Pods to evict, one after the other, so that the API survives again; empty if that does not help. */
  readonly podsToEvict: readonly string[]
}

/**
 * Finds the crowded node or zone of a placement. Returns null if the API survives the same failures as with
 * the initial placement.
 */
export function findCrowdedDomain(installation: InstallationOnHost, pods: readonly Pod[]): Crowd | null {
  for (const domainKind of ['node', 'zone'] as const) {
    const survivedBefore = judgeApiSurvival(domainKind, installation) !== 'no'
    if (!survivedBefore) continue
    const survivesNow = judgeApiSurvival(domainKind, installation, pods) !== 'no'
    if (survivesNow) continue
    const [fullestGroup] = groupPodsPerDomain(domainKind, pods)
    const firstPod = fullestGroup?.pods[0]
    if (!fullestGroup || !firstPod) continue
    const podsToEvict = planEvictions(domainKind, installation, pods)
    return { domainKind, domainName: fullestGroup.domainName, part: firstPod.workload.component, podsToEvict }
  }
  return null
}

/** The pods of one workload in one node or zone. */
interface PodGroup {
  readonly domainName: string
  readonly pods: readonly Pod[]
}

/**
 * Groups the pods of the control plane and etcd by workload and domain. Groups that hold data come first,
 * then those with the largest share of their workload's replicas.
 */
function groupPodsPerDomain(domainKind: FailureDomainKind, pods: readonly Pod[]): readonly PodGroup[] {
  const groups = new Map<string, PodGroup>()
  for (const pod of pods) {
    if (!pod.node || pod.workload.component === 'coredns') continue
    const domainName = getFailureDomainName(domainKind, pod.node) ?? ''
    const key = `${pod.workload.component} ${domainName}`
    groups.set(key, { domainName, pods: [...(groups.get(key)?.pods ?? []), pod] })
  }
  const getShareOfReplicas = ({ pods: groupPods }: PodGroup): number =>
    groupPods.length / (groupPods[0]?.workload.replicaCount ?? 1)
  // The store needs a majority, other workloads only one pod.
  const rankDataFirst = ({ pods: groupPods }: PodGroup): number =>
    Number(groupPods[0]?.workload.storesClusterData ?? false)
  return [...groups.values()].toSorted(
    (a, b) => rankDataFirst(b) - rankDataFirst(a) || getShareOfReplicas(b) - getShareOfReplicas(a),
  )
}

/**
 * Evicts pods of the fullest domain until the API survives its failure, and returns their names. Returns none
 * if evicting does not help.
 */
function planEvictions(
  domainKind: FailureDomainKind,
  installation: InstallationOnHost,
  initialPods: readonly Pod[],
): readonly string[] {
  const evictedPodNames: string[] = []
  let pods = initialPods
  while (judgeApiSurvival(domainKind, installation, pods) === 'no') {
    const pod = groupPodsPerDomain(domainKind, pods)[0]?.pods.at(-1)
    if (!pod?.node || evictedPodNames.includes(pod.name)) return []
    const otherPods = pods.filter((other) => other !== pod)
    const node = predictScheduledNode(pod, otherPods, {
      nodes: installation.nodes,
      unusableNodeNames: noNodeNames,
    })
    if (!node || getFailureDomainName(domainKind, node) === getFailureDomainName(domainKind, pod.node))
      return []
    evictedPodNames.push(pod.name)
    pods = pods.map((other) => (other === pod ? { ...pod, node } : other))
  }
  return evictedPodNames
}
