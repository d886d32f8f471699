import { t } from '../../../i18n/index.ts'
import { modelledPods, plannedHost } from '../../cluster/failures/planned-host.ts'
import type { SchedulableNode } from '../../cluster/failures/placement.ts'
import { type WorstSpread, worstSpread } from '../../cluster/failures/worst-case.ts'
import { type PlacementRule, placementRules } from '../../cluster/topology/placement.ts'
import { type WorkloadSettings, workloadsOf } from '../../cluster/topology/scheduling.ts'
import type { Severity } from '../../cluster/topology/severity.ts'
import { read } from '../../text/values/tree.ts'
import { nodesFor, zoneOfNode } from './host-nodes.ts'
import type { RuleContext } from './rule.ts'
import { onceFor } from '../../text/once-for.ts'

/** The anti-affinity terms and spread constraints in the values that are about a workload's own pods. */
export const ownPlacementRules = (
  { values }: RuleContext,
  { scheduling, labels }: WorkloadSettings,
): readonly PlacementRule[] => placementRules({ pod: read.map(values, scheduling), labels })

/** The real nodes that can run the pods, or else those of the picture. */
function nodesOf(context: RuleContext, workload: WorkloadSettings): readonly SchedulableNode[] {
  const { cluster, host = null } = context
  const fit = nodesFor(context, workload)
  if (fit) return fit.fitting.map((node) => ({ name: node.name, zone: zoneOfNode(context, node) ?? null }))
  const all = [...workloadsOf(context), workload]
  const rules = all.flatMap((one) => ownPlacementRules(context, one))
  return plannedHost({ cluster, host }, { replicas: all.map(({ replicas }) => replicas), rules }).nodes
}

/** The placement that the picture draws. A fix can try out other replicas in `workload`, or other `rules`. */
export function worstPlacement(
  context: RuleContext,
  workload: WorkloadSettings,
  rules = ownPlacementRules(context, workload),
): WorstSpread {
  const { name, replicas } = workload
  const holdsData =
    name === 'etcd' || (name === 'control plane' && context.topology.store === 'embedded-etcd')
  return worstSpread({ count: modelledPods(replicas), rules, holdsData }, nodesOf(context, workload))
}

/** Whether strict rules keep so many pods off each node that the others survive its failure. */
export const isHeldApart = (context: RuleContext, workload: WorkloadSettings): boolean =>
  workload.replicas <= 1 || worstPlacement(context, workload).crowded.length === 0

/** How many pods the worst placement has on one node. */
export function sharingText(context: RuleContext, workload: WorkloadSettings): string {
  const { replicas, pods } = workload
  const { together } = worstPlacement(context, workload)
  if (together < modelledPods(replicas))
    return t`${together} of the ${replicas} ${pods} may run on one node, and fail together.`
  if (nodesOf(context, workload).length === 1)
    return replicas === 2
      ? t`Both ${pods} share the only node.`
      : t`All ${replicas} ${pods} share the only node.`
  return replicas === 2
    ? t`Both ${pods} may run on one node, and fail together.`
    : t`All ${replicas} ${pods} may run on one node, and fail together.`
}

/** Pending pods are an error only if the API does not start without them: it needs one control-plane pod, and a quorum of etcd. */
export const pendingSeverity = onceFor((context: RuleContext): Severity => {
  const isDown = workloadsOf(context).some(
    (one) => one.name !== 'CoreDNS' && one.replicas > 0 && worstPlacement(context, one).isDown,
  )
  return isDown ? 'error' : 'warning'
})
