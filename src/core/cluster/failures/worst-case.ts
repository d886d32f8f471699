import { t } from '../../../i18n/index.ts'
import type { PlannedInstallation } from './installation.ts'
import { place, type PlacedWorkload, type Pod } from './placement.ts'
import { podsNeeded } from './survival.ts'

/** The same installation in the worst placement that its strict rules allow. Pods that move later go to their probable node. */
export const atWorst = (installation: PlannedInstallation): PlannedInstallation => ({
  ...installation,
  workloads: installation.workloads.map((workload) => ({ ...workload, isPacked: true })),
})

/** What the API survives in the worst placement. */
export interface WorstCase {
  /** `plain`: a single replica, which nobody expects to survive. `warning`: several replicas that may not survive. */
  readonly tone: 'ok' | 'plain' | 'warning'
  readonly title: string
  /** How many nodes may fail. */
  readonly failures: number
  /** Pods that share a node, and stop the API if it fails. */
  readonly crowded: readonly string[]
}

/** Judges the worst placement. It only counts pods, because the page asks after every edit. */
export function worstCaseOf(installation: PlannedInstallation): WorstCase {
  const { nodes, workloads } = atWorst(installation)
  const needed = workloads.filter(({ part, holdsData }) => part === 'controlPlane' || holdsData)
  const pods = place(nodes, needed)
  const spreads = needed.map((workload) => spreadOf(workload, pods))
  const crowded = spreads.flatMap((spread) => spread.crowded)
  const failures = Math.min(...spreads.map((spread) => spread.failures))
  const replicas = needed.find(({ part }) => part === 'controlPlane')?.count ?? 0
  if (replicas === 0)
    return { tone: 'warning', title: t`The control plane has 0 replicas`, failures, crowded }
  if (replicas === 1) {
    const isLost = needed.some(({ holdsData, disk, count }) => holdsData && disk === 'none' && count === 1)
    const title = isLost ? t`If its node fails, all data is lost` : t`If its node fails, the API is down`
    return { tone: 'plain', title, failures, crowded }
  }
  if (failures === 0)
    return { tone: 'warning', title: t`The API may not survive a failed node`, failures, crowded }
  return { tone: 'ok', title: survivalText(failures), failures, crowded }
}

function survivalText(failures: number): string {
  if (failures === 1) return t`The API survives one failed node`
  return failures === 2 ? t`The API survives two failed nodes` : t`The API survives ${failures} failed nodes`
}

/** How many nodes may fail, the fullest first, before a workload has too few pods. */
function spreadOf(workload: PlacedWorkload, pods: readonly Pod[]): Pick<WorstCase, 'crowded' | 'failures'> {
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
  return { failures, crowded: groups.filter(({ length }) => length > Math.max(1, spare)).flat() }
}
