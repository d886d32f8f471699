import type { Domain, PlacementRule } from '../topology/placement.ts'
import { outcomeOf } from './failure.ts'
import type { PlacedInstallation } from './losses.ts'
import { most, type SchedulableNode, place, type PlacedWorkload, zoneSizes, domainOf } from './placement.ts'
import { podsNeeded } from '../topology/availability.ts'

/**
 * Whether the API survives the failure of any one node or zone. `always`: rules ensure it. `as placed`: probably, but no rule keeps the
 * pods where they are. `no`: the failure of some node or zone takes it down, or can do so because the placement is left to chance.
 */
export function outlives(
  by: Domain,
  installation: PlacedInstallation,
  pods = place(installation.nodes, installation.workloads),
): 'always' | 'as placed' | 'no' {
  const { nodes, workloads } = installation
  const groups = workloads.filter(({ part }) => part !== 'coredns')
  const own = pods.filter(({ workload }) => workload.part !== 'coredns')
  const used = new Set(own.flatMap(({ node }) => (node ? [domainOf(by, node)] : [])))
  const stands = (gone: readonly SchedulableNode[]): boolean => {
    const { api } = outcomeOf(installation, { nodes: gone.map(({ name }) => name) }, own)
    return api.state === 'works' || api.state === 'partly'
  }
  const isUp =
    stands([]) && [...used].every((one) => stands(nodes.filter((node) => domainOf(by, node) === one)))
  if (!isUp || (by === 'zone' && groups.some((one) => isLeftToChance(one, nodes)))) return 'no'
  const isSure = groups.every((one) => isKeptApart(one, by, nodes))
  return isSure && own.every(({ node }) => node) ? 'always' : 'as placed'
}

/**
 * Whether nothing spreads the pods over zones, and one zone has enough nodes for too many of them. A spread constraint of any kind
 * replaces the default ones of Kubernetes, which include the zones (kubernetes pkg/scheduler/framework/plugins/podtopologyspread).
 */
export function isLeftToChance(workload: PlacedWorkload, nodes: readonly SchedulableNode[]): boolean {
  const { rules, count, isSpreadByDefault } = workload
  if (isSpreadByDefault || rules.some(({ by }) => by === 'zone')) return false
  const sizes = zoneSizes(nodes)
  const evenly = Math.max(...sizes) * Math.ceil(count / nodes.length)
  const together = Math.min(count, evenly, most(workload, 'zone', nodes))
  return sizes.length > 1 && count - together < podsNeeded(workload)
}

/** Whether strict rules always leave enough pods when one node or zone fails. */
export const isKeptApart = (
  workload: PlacedWorkload,
  by: Domain,
  nodes: readonly SchedulableNode[],
): boolean =>
  workload.count - most(lasting(workload, by, nodes), by, nodes) >= podsNeeded(workload) &&
  !waitsForTainted(workload, nodes)

/**
 * Without the constraints that an upgrade of the nodes suspends, because moved pods do not return. Some leave out tainted nodes, and so
 * drained ones. Those for zones leave out a zone while its only node is replaced, unless minDomains or the volumes prevent it.
 */
function lasting(workload: PlacedWorkload, by: Domain, nodes: readonly SchedulableNode[]): PlacedWorkload {
  const { rules, disk, count } = workload
  const sizes = zoneSizes(nodes)
  const canLoseZone = by === 'zone' && sizes.includes(1) && disk !== 'zone' && disk !== 'node'
  const isForZones = ({ kind, by: domain, minDomains }: PlacementRule): boolean =>
    kind === 'spread' && domain === 'zone' && minDomains < Math.min(sizes.length, count)
  return {
    ...workload,
    rules: rules.filter((rule) => !rule.honorsTaints && !(canLoseZone && isForZones(rule))),
  }
}

/** Whether some pods would stay Pending if the host has a tainted node, which strict spread constraints count as empty. */
export const waitsForTainted = (
  { rules, count, countsTainted }: PlacedWorkload,
  nodes: readonly SchedulableNode[],
): boolean =>
  countsTainted &&
  rules.some(
    ({ kind, by, isStrict, skew, honorsTaints }) =>
      kind === 'spread' && by === 'node' && isStrict && !honorsTaints && count > skew * nodes.length,
  )
