import type { Domain } from '../topology/placement.ts'
import type { PlacedInstallation } from './losses.ts'
import { nodeFor, noNodes, type PlacedComponent, type Pod, domainOf } from './placement.ts'
import { outlives } from './survival.ts'

/** A node or zone with so many pods of one workload that its failure takes the API down, although it did not before. */
export interface Crowd {
  readonly by: Domain
  readonly name: string
  readonly part: PlacedComponent
  /** Pods to evict, one after the other, so that the API survives again; empty if that does not help. */
  readonly evict: readonly string[]
}

/** Finds the crowded node or zone of a placement; null if the API survives what it survived before. */
export function crowdIn(installation: PlacedInstallation, pods: readonly Pod[]): Crowd | null {
  for (const by of ['node', 'zone'] as const) {
    if (outlives(by, installation) === 'no' || outlives(by, installation, pods) !== 'no') continue
    const [fullest] = groupsBy(by, pods)
    const first = fullest?.pods[0]
    if (!fullest || !first) continue
    const evict = evictionsToFix(by, installation, pods)
    return { by, name: fullest.name, part: first.workload.part, evict }
  }
  return null
}

interface Group {
  readonly name: string
  readonly pods: readonly Pod[]
}

/** Pods of the same workload in the same domain, the largest share first. */
function groupsBy(by: Domain, pods: readonly Pod[]): readonly Group[] {
  const groups = new Map<string, Group>()
  for (const pod of pods) {
    if (!pod.node || pod.workload.part === 'coredns') continue
    const name = domainOf(by, pod.node) ?? ''
    const key = `${pod.workload.part} ${name}`
    groups.set(key, { name, pods: [...(groups.get(key)?.pods ?? []), pod] })
  }
  const share = ({ pods: own }: Group): number => own.length / (own[0]?.workload.count ?? 1)
  // The store needs a majority, other workloads only one pod.
  const isData = ({ pods: own }: Group): number => Number(own[0]?.workload.holdsData ?? false)
  return [...groups.values()].toSorted((a, b) => isData(b) - isData(a) || share(b) - share(a))
}

/** Evicts pods of the fullest domain until the API survives its failure. */
function evictionsToFix(
  by: Domain,
  installation: PlacedInstallation,
  given: readonly Pod[],
): readonly string[] {
  const evicted: string[] = []
  let pods = given
  while (outlives(by, installation, pods) === 'no') {
    const pod = groupsBy(by, pods)[0]?.pods.at(-1)
    if (!pod?.node || evicted.includes(pod.name)) return []
    const others = pods.filter((one) => one !== pod)
    const node = nodeFor(pod, others, { nodes: installation.nodes, off: noNodes })
    if (!node || domainOf(by, node) === domainOf(by, pod.node)) return []
    evicted.push(pod.name)
    pods = pods.map((one) => (one === pod ? { ...pod, node } : one))
  }
  return evicted
}
