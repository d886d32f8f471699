import { t } from '../../../i18n/index.ts'
import { hasNodesOnDemand } from '../../cluster/host/host-cluster.ts'
import { affinityLists, nodeAntiAffinity } from '../../cluster/topology/anti-affinity.ts'
import { type PlacementRule, placementRules } from '../../cluster/topology/placement.ts'
import {
  affinityTermsOf,
  spreadConstraintsOf,
  type WorkloadSettings,
  workloadsOf,
} from '../../cluster/topology/scheduling.ts'
import { selects } from '../../cluster/topology/selector.ts'
import type { Labels } from '../../cluster/topology/workloads.ts'
import type { Edit } from '../../config.ts'
import { get, read } from '../../text/values/tree.ts'
import { editFix, fix, isNameUnknown } from './fixes.ts'
import type { Fix, RuleContext } from './rule.ts'

const hostname = 'kubernetes.io/hostname'

/** The anti-affinity terms and spread constraints in the values that are about a workload's own pods. */
export const ownPlacementRules = (
  { values }: RuleContext,
  { scheduling, labels }: WorkloadSettings,
): readonly PlacementRule[] => placementRules({ pod: read.map(values, scheduling), labels })

/** The labels by which a fix selects a workload. From 0.25, a namespace has only one virtual cluster, so an unknown name can be left out. */
export function selectorToWrite(context: RuleContext, { selector }: WorkloadSettings): Labels {
  const { release: _, ...others } = selector
  return context.minor >= 25 && isNameUnknown(context) ? others : selector
}

/** Whether strict rules leave enough pods when one node fails. */
export function isHeldApart(context: RuleContext, workload: WorkloadSettings): boolean {
  const { zones } = context.cluster
  // As in the diagram, unknown numbers are as large as the pods need.
  const needed = Math.max(...workloadsOf(context).map(({ replicas }) => replicas))
  const nodes = knownNodes(context) ?? Math.max(needed, zones ?? 0)
  return ownPlacementRules(context, workload).some(
    ({ kind, by, isStrict, skew, minDomains, honorsTaints }) => {
      // A constraint that honours taints ignores a drained node, and the moved pods do not return.
      if (!isStrict || honorsTaints) return false
      if (kind === 'apart') return by === 'node' || zones !== 0
      const domains = by === 'node' ? nodes : Math.min(nodes, zones ?? needed)
      const most = domains < minDomains ? skew : mostTogether(workload, domains, skew)
      return most <= mayFail(context, workload)
    },
  )
}

/** Null if the number is unknown, or grows with the pods. */
const knownNodes = ({ cluster, host }: RuleContext): number | null =>
  hasNodesOnDemand(host) ? null : cluster.nodes

const mostTogether = ({ replicas }: WorkloadSettings, domains: number, skew: number): number =>
  Math.floor((replicas + (domains - 1) * skew) / Math.max(1, domains))

/** Pods that may fail together; at least 1, because other rules report too few members. */
function mayFail({ topology }: RuleContext, { name, replicas }: WorkloadSettings): number {
  const needsQuorum = name === 'etcd' || topology.store === 'embedded-etcd'
  return Math.max(1, needsQuorum ? Math.floor((replicas - 1) / 2) : replicas - 1)
}

/** The fix after which `isHeldApart` holds. A required term is safe only if there is a node for each replica. */
export function keepApartFix(context: RuleContext, workload: WorkloadSettings): Fix {
  const { replicas } = workload
  const nodes = knownNodes(context)
  const edits = requireNodes(context, workload)
  const hasRoom = hasNodesOnDemand(context.host) || (nodes ?? nodesRequired(context)) >= replicas
  if (hasRoom) return fix.safe(t`Require different nodes`, ...edits)
  if (nodes === null) return fix.confirm(t`Require different nodes`, ...edits)
  if (mostTogether(workload, nodes, 1) <= mayFail(context, workload))
    return fix.confirm(t`Require an even spread`, spreadEvenly(context, workload))
  return {
    kind: 'confirm',
    title: t`Plan for ${replicas} nodes`,
    patch: { edits, cluster: { nodes: replicas } },
  }
}

/** Adds the required term in place of a preferred one, and keeps all others. */
function requireNodes(context: RuleContext, workload: WorkloadSettings): readonly Edit[] {
  const lists = [...workload.scheduling, 'affinity', 'podAntiAffinity']
  const [required, preferred] = [
    [...lists, affinityLists.required],
    [...lists, affinityLists.preferred],
  ]
  const preferences = read.list(context.values, preferred)
  const others = preferences.filter(
    (item) =>
      read.text(item, ['podAffinityTerm', 'topologyKey']) !== hostname ||
      !selects(get(item, ['podAffinityTerm', 'labelSelector']), workload.labels),
  )
  const added = editFix.set(required, [
    ...read.list(context.values, required),
    nodeAntiAffinity(selectorToWrite(context, workload)),
  ])
  if (others.length === preferences.length) return [added]
  return [added, others.length > 0 ? editFix.set(preferred, others) : editFix.unset(preferred)]
}

/** Unlike anti-affinity, a spread constraint allows more pods than nodes. */
function spreadEvenly(context: RuleContext, workload: WorkloadSettings): Edit {
  const others = spreadConstraintsOf(context)
    .filter((one) => one.workload === workload)
    .filter(
      ({ topologyKey, item }) =>
        topologyKey !== hostname || !selects(get(item, ['labelSelector']), workload.labels),
    )
  return editFix.set(
    [...workload.scheduling, 'topologySpreadConstraints'],
    [
      ...others.map(({ item }) => item),
      {
        maxSkew: 1,
        topologyKey: hostname,
        whenUnsatisfiable: 'DoNotSchedule',
        labelSelector: { matchLabels: selectorToWrite(context, workload) },
      },
    ],
  )
}

/** The number of nodes that the required terms need already. */
const nodesRequired = (context: RuleContext): number =>
  Math.max(
    0,
    ...affinityTermsOf(context)
      .filter(
        ({ kind, isRequired, topologyKey }) =>
          kind === 'podAntiAffinity' && isRequired && topologyKey === hostname,
      )
      .map(({ workload }) => workload.replicas),
  )
