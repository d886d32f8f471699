import { t } from '../../../i18n/index.ts'
import type { PlannedInstallation } from './installation.ts'
import { place, type PlacedWorkload, type Pod } from './placement.ts'
import { podsNeeded } from './survival.ts'

/** The same installation in the worst placement that its strict rules allow. Pods that move later go to their probable node. */
export const atWorst = (installation: PlannedInstallation): PlannedInstallation => ({
  ...installation,
  workloads: installation.workloads.map((workload) => ({ ...workload, isPacked: true })),
})

/** What the API and DNS survive in the worst placement. */
export interface WorstCase {
  /** `plain`: a single replica, which nobody expects to survive. `warning`: one of them may not survive. `error`: one is down. */
  readonly tone: 'ok' | 'plain' | 'warning' | 'error'
  readonly title: string
  /** How many nodes may fail. */
  readonly failures: number
  /** Pods that share a node, and stop the API or DNS if it fails. */
  readonly crowded: readonly string[]
}

/** Judges the worst placement. It only counts pods, because the page asks after every edit. */
export function worstCaseOf(installation: PlannedInstallation): WorstCase {
  const { nodes, workloads, hasOwnNodes } = atWorst(installation)
  const needed = workloads.filter(({ part, holdsData }) =>
    part === 'coredns' ? !hasOwnNodes : part === 'controlPlane' || holdsData,
  )
  const pods = place(nodes, needed)
  const spreads = needed.map((workload) => ({ ...workload, ...spreadOf(workload, pods) }))
  const crowded = spreads.flatMap((spread) => spread.crowded)
  const failures = Math.min(...spreads.map((spread) => spread.failures))
  const down = spreads.find(({ isDown }) => isDown)
  if (down) return { tone: 'error', title: downText(down), failures, crowded }
  const isSingle = needed.some(({ part, count }) => part === 'controlPlane' && count === 1)
  if (isSingle && crowded.length === 0) {
    const isLost = needed.some(({ holdsData, disk, count }) => holdsData && disk === 'none' && count === 1)
    const title = isLost ? t`If its node fails, all data is lost` : t`If its node fails, the API is down`
    return { tone: 'plain', title, failures, crowded }
  }
  if (failures > 0) return { tone: 'ok', title: survivalText(failures), failures, crowded }
  const isApi = spreads.some(
    (one) => one.part !== 'coredns' && (isSingle ? one.crowded.length > 0 : one.failures === 0),
  )
  const title = isApi ? t`The API may not survive a failed node` : t`DNS may not survive a failed node`
  return { tone: 'warning', title, failures, crowded }
}

function downText({ part, count }: PlacedWorkload): string {
  if (part === 'coredns')
    return count === 0 ? t`DNS is down: CoreDNS has 0 replicas` : t`DNS is down: no node fits CoreDNS`
  if (count > 0) return t`The API is down: too few nodes`
  return part === 'etcd'
    ? t`The API is down: etcd has 0 members`
    : t`The API is down: the control plane has 0 replicas`
}

function survivalText(failures: number): string {
  if (failures === 1) return t`Survives one failed node`
  return failures === 2 ? t`Survives two failed nodes` : t`Survives ${failures} failed nodes`
}

/** How many nodes may fail, the fullest first, before a workload has too few pods. */
function spreadOf(workload: PlacedWorkload, pods: readonly Pod[]) {
  const byNode = new Map<string, readonly string[]>()
  for (const { name, node, workload: own } of pods)
    if (node && own === workload) byNode.set(node.name, [...(byNode.get(node.name) ?? []), name])
  const groups = [...byNode.values()].toSorted((one, other) => other.length - one.length)
  const spare = groups.flat().length - podsNeeded(workload)
  let [failures, lost] = [0, 0]
  for (const group of groups) {
    lost += group.length
    if (lost <= spare) failures++
  }
  return {
    failures,
    isDown: spare < 0,
    crowded: groups.filter(({ length }) => length > Math.max(1, spare)).flat(),
  }
}
