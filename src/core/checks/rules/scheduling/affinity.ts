import { t } from '../../../../i18n/index.ts'
import { findPinnedNodeName } from '../../../cluster/topology/scheduling/placement.ts'
import {
  type AffinityTerm,
  listAffinityTerms,
  type WorkloadWithPaths,
} from '../../../cluster/topology/scheduling/scheduling.ts'
import { hasAutomaticNodeProvisioning } from '../../../cluster/host/host-cluster.ts'
import {
  formatPoolName,
  computeHostNodeFit,
  buildExampleNodePerZone,
  describeUnfitNodes,
  describeZoneShortage,
} from '../host-cluster/host-nodes.ts'
import { findSelectedPool } from '../../../cluster/needs/node-labels.ts'
import { nameAffectedPods, type PodsFinding } from '../../engine/same-cause.ts'
import type { Rule, RuleContext, RawFinding, RuleExample } from '../../engine/rule.ts'
import { buildMakePreferredFix, tryBuildSpreadOrMoreNodesFix } from './node-shortage-fixes.ts'
import { countFittingNodes, getPendingPodsSeverity, countFittingZones } from './worst-placement.ts'
import {
  buildPreferredAntiAffinity,
  buildRequiredAntiAffinity,
  controlPlaneAffinityExample,
  controlPlaneExampleLabels,
  etcdAntiAffinityExample,
  sqliteAffinityExample,
} from './affinity-examples.ts'
import { isSelectingOwnPods } from './affinity-selector.ts'

// Required pod anti-affinity gives each pod of a workload (the control plane, etcd or CoreDNS) a node or a
// zone of its own. These rules report a host cluster that has too few nodes or zones for that, or none to
// spare.
//
// We learn about nodes in two ways. `context.cluster.nodes` is the number that the user has stated.
// `context.host` has the real nodes, if they were read with kubectl. A node "fits" if it can run the
// workload.

const hostnameKey = 'kubernetes.io/hostname'
const zoneKey = 'topology.kubernetes.io/zone'
const schedulingDocs = 'https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/'

export const antiAffinityNodeCountRules: readonly Rule[] = [
  {
    id: 'antiaffinity-needs-nodes',
    hidesAllFindingsOf: ['coredns-pending'],
    severity: getPendingPodsSeverity,
    stops: 'api',
    title: 'Too few nodes for required anti-affinity',
    why: 'A pod without a node of its own stays Pending. An etcd cluster that lacks a member may not survive another failure.',
    docs: [schedulingDocs],
    check: (context) =>
      nameAffectedPods([
        ...listRequiredAntiAffinity(context, hostnameKey).flatMap((term) => checkNodeCount(context, term)),
        ...listRequiredAntiAffinity(context, zoneKey).flatMap((term) => checkZoneCount(context, term)),
      ]),
    examples: {
      bad: [
        { ...podPerNodeExample({ replicas: 3 }), cluster: { nodes: 2 } },
        // Without a number of nodes, only one node is certain.
        podPerNodeExample({ replicas: 3 }),
        { ...etcdMemberPerNodeExample({ replicas: 3 }), cluster: { nodes: 1 } },
        podPerNodeExample({ replicas: 2 }),
        { ...etcdMemberPerNodeExample({ replicas: 3 }), cluster: { nodes: 2 } },
        { ...etcdMemberPerNodeExample({ replicas: 4 }), cluster: { nodes: 2 } },
        {
          ...controlPlaneAffinityExample({
            requiredDuringSchedulingIgnoredDuringExecution: ['vcluster', 'other'].map((app) => ({
              labelSelector: { matchLabels: { app } },
              topologyKey: hostnameKey,
            })),
          }),
          cluster: { nodes: 2 },
        },
        podPerZoneExample({ nodeZones: ['a', 'b', 'b'] }),
      ],
      good: [
        { ...podPerNodeExample({ replicas: 3 }), cluster: { nodes: 3 } },
        {
          ...controlPlaneAffinityExample(buildPreferredAntiAffinity(controlPlaneExampleLabels)),
          cluster: { nodes: 1 },
        },
        podPerNodeExample({ replicas: 1 }),
        podPerZoneExample({ nodeZones: ['a', 'b', 'c'] }),
      ],
    },
  },
  {
    id: 'antiaffinity-surge-deadlock',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Rolling updates cannot finish on a single node',
    why: 'The new pod starts before the old one stops, but this rule does not let them share a node.',
    docs: ['loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1 (strategy)'],
    check: checkUpdateOnSingleNode,
    examples: {
      bad: [{ ...podPerNodeExample({ replicas: 1 }), cluster: { nodes: 1 } }],
      good: [
        { ...podPerNodeExample({ replicas: 1 }), cluster: { nodes: 2 } },
        {
          ...sqliteAffinityExample(buildRequiredAntiAffinity(controlPlaneExampleLabels)),
          cluster: { nodes: 1 },
        },
      ],
    },
  },
  {
    id: 'nodes-no-spare',
    severity: 'info',
    title: 'No spare node for an evicted pod',
    why: 'There are as many nodes as replicas, and replicas cannot share a node. With one more node, an evicted pod can be rescheduled.',
    docs: [schedulingDocs],
    check: checkSpareNodes,
    examples: {
      bad: [
        { ...podPerNodeExample({ replicas: 3 }), cluster: { nodes: 3 } },
        { ...podPerNodeExample({ replicas: 2 }), cluster: { nodes: 2 } },
      ],
      good: [
        { ...podPerNodeExample({ replicas: 3 }), cluster: { nodes: 4 } },
        {
          ...sqliteAffinityExample(buildRequiredAntiAffinity(controlPlaneExampleLabels)),
          cluster: { nodes: 1 },
        },
      ],
    },
  },
]

/** Lists the terms that force a workload's pods onto different nodes or zones, depending on the key. */
function listRequiredAntiAffinity(context: RuleContext, topologyKey: string): readonly AffinityTerm[] {
  return listAffinityTerms(context)
    .filter((term) => term.kind === 'podAntiAffinity' && term.isRequired)
    .filter((term) => term.topologyKey === topologyKey && isSelectingOwnPods(term))
}

function checkNodeCount(context: RuleContext, term: AffinityTerm): readonly PodsFinding[] {
  const { workload } = term
  // Pods that are pinned to one node can use only that node, so the count is then at most 1.
  const usableNodeCount = countFittingNodes(context, workload)
  const isCountUnknown = usableNodeCount === null
  if (isCountUnknown && hasAutomaticNodeProvisioning(context.host)) return []
  // If no node fits at all, another rule reports that.
  if (usableNodeCount === 0) return []
  // Every host cluster has at least one node.
  const certainNodeCount = isCountUnknown ? 1 : usableNodeCount
  if (workload.replicas <= certainNodeCount) return []

  const finding = {
    workload,
    paths: [term.path, workload.replicasPath],
    describe: describeNodeShortage(context, workload, usableNodeCount),
  }
  // With `missingFact`, the user is asked for the number of nodes before the finding is shown.
  if (isCountUnknown) return [{ ...finding, missingFact: 'nodes' }]

  const makePreferredFix = buildMakePreferredFix(context, term)
  const spreadOrMoreNodesFix = tryBuildSpreadOrMoreNodesFix(context, term, usableNodeCount)
  if (!spreadOrMoreNodesFix) return [{ ...finding, fix: makePreferredFix }]
  // Preferred anti-affinity is only the second choice, because another rule warns about it.
  return [{ ...finding, fix: spreadOrMoreNodesFix, alternatives: [makePreferredFix] }]
}

/** Only a shortage of real nodes is worded so that it can be said once for several components. */
function describeNodeShortage(
  context: RuleContext,
  workload: WorkloadWithPaths,
  nodeCount: number | null,
): PodsFinding['describe'] {
  const { replicas, podsDisplayName } = workload
  const pinnedNode = findPinnedNodeName(workload)
  if (pinnedNode !== null)
    return () => t`${replicas} ${podsDisplayName} need a node each, but are pinned to ${pinnedNode}.`
  if (nodeCount === null)
    return () => t`${replicas} ${podsDisplayName} need ${replicas} nodes: with fewer, some stay Pending.`
  const nodeFit = computeHostNodeFit(context, workload)
  // A cluster autoscaler leaves no sign on the nodes that were read.
  const effect = nodeFit ? ` ${t`Pods stay Pending unless nodes are added.`}` : ''
  if (!nodeFit || nodeFit.unfitNodesByReason.size === 0)
    return () =>
      t`${replicas} ${podsDisplayName} need a node each, but the host cluster has only ${nodeCount}.` + effect

  const pool = findSelectedPool(context, workload)
  const reasons = describeUnfitNodes(nodeFit, pool)
  const count = reasons === '' ? nodeCount : `${nodeCount} (${reasons})`
  return (pods) =>
    (pool
      ? t`The ${pods} need ${replicas} nodes, but the pool ${formatPoolName(pool)} offers only ${count}.`
      : t`The ${pods} need ${replicas} nodes, but can use only ${count}.`) + effect
}

function checkZoneCount(context: RuleContext, { workload, path }: AffinityTerm): readonly PodsFinding[] {
  const zoneCount = countFittingZones(context, workload)
  // The count is 0 both if the host cluster has no zones, and if their number is unknown.
  const hasKnownZones = zoneCount > 0
  if (!hasKnownZones || zoneCount >= workload.replicas) return []
  // The term does not limit the pods on a node without a zone label.
  const hasNodeWithoutZone = computeHostNodeFit(context, workload)?.fitting.some(({ zone }) => !zone)
  if (hasNodeWithoutZone) return []

  const describe = describeZoneShortage(context, workload, { neededCount: workload.replicas, zoneCount })
  return [{ workload, paths: [path, workload.replicasPath], describe }]
}

function checkUpdateOnSingleNode(context: RuleContext): readonly RawFinding[] {
  const { topology, cluster } = context
  const isSinglePodDeployment =
    topology.controlPlaneKind === 'Deployment' && topology.controlPlaneReplicas === 1
  const hasSingleNode = cluster.nodes === 1
  if (!isSinglePodDeployment || !hasSingleNode) return []
  return listRequiredAntiAffinity(context, hostnameKey)
    .filter(({ workload }) => workload.name === 'control plane')
    .map((term) => ({
      paths: [term.path],
      message: t`With a single node, the new pod of an upgrade stays Pending while the old one runs.`,
      fix: buildMakePreferredFix(context, term),
    }))
}

function checkSpareNodes(context: RuleContext): readonly RawFinding[] {
  if (hasAutomaticNodeProvisioning(context.host)) return []
  return listRequiredAntiAffinity(context, hostnameKey)
    .filter(({ workload }) => hasExactlyOneNodePerReplica(context, workload))
    .map(({ workload, path }) => ({
      paths: [path, workload.replicasPath],
      message: t`${workload.replicas} ${workload.podsDisplayName} on ${workload.replicas} nodes: draining a node leaves one of them Pending.`,
    }))
}

function hasExactlyOneNodePerReplica(context: RuleContext, workload: WorkloadWithPaths): boolean {
  if (workload.replicas <= 1) return false
  // Unlike `checkNodeCount`, this check ignores whether the pods are pinned to one node.
  const fittingRealNodes = computeHostNodeFit(context, workload)?.fitting
  const nodeCount = fittingRealNodes?.length ?? context.cluster.nodes
  return workload.replicas === nodeCount
}

// Builders for the examples of the rules.

function podPerNodeExample({ replicas }: { replicas: number }): RuleExample {
  return controlPlaneAffinityExample(buildRequiredAntiAffinity(controlPlaneExampleLabels), { replicas })
}

function podPerZoneExample({ nodeZones }: { nodeZones: readonly string[] }): RuleExample {
  return {
    ...controlPlaneAffinityExample(buildRequiredAntiAffinity(controlPlaneExampleLabels, zoneKey)),
    host: { nodes: buildExampleNodePerZone(...nodeZones) },
  }
}

function etcdMemberPerNodeExample({ replicas }: { replicas: number }): RuleExample {
  return etcdAntiAffinityExample(buildRequiredAntiAffinity({ app: 'vcluster-etcd' }), { replicas })
}
