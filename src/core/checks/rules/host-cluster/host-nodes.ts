import { t } from '../../../../i18n/index.ts'
import {
  type WorkloadWithPaths,
  listWorkloadsWithPaths,
} from '../../../cluster/topology/scheduling/scheduling.ts'
import { hasAutomaticNodeProvisioning, summariseHostCluster } from '../../../cluster/host/host-cluster.ts'
import type { HostNode } from '../../../cluster/host/host-facts.ts'
import { findFittingNodes, hasContradictoryNodeRules, type NodeFit } from '../../../cluster/needs/node-fit.ts'
import { getDnsLocation } from '../../../cluster/topology/workloads.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { addDefaultResources } from '../../../cluster/topology/resources/pod-resources.ts'
import { getNamespaceLimits } from '../manifests/rendered-objects.ts'
import type { Path } from '../../../text/json.ts'

// This file finds out which nodes of the host cluster can run a workload (the control plane, etcd or
// CoreDNS), and has the rule that reports when none can. The nodes are read from the output of kubectl.

const maxListedNodes = 4

// The examples of the rule share these settings. Their nodes are arm64, unless an example says otherwise.
const amd64Only = { scheduling: { nodeSelector: { 'kubernetes.io/arch': 'amd64' } } }
const amd64WithToleration = {
  scheduling: { ...amd64Only.scheduling, tolerations: [{ key: 'dedicated', operator: 'Exists' }] },
}
const dedicatedTaint = { key: 'dedicated', effect: 'NoSchedule' } as const

export const noNodeFitsRules: readonly Rule[] = [
  {
    id: 'no-node-fits',
    severity: 'error',
    requiredHostFacts: ['nodes'],
    stops: 'its-pod',
    title: 'No node can run these pods',
    why: 'They stay Pending until a node accepts them and has enough CPU and memory.',
    docs: ['https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/'],
    check: (context) =>
      listWorkloadsWithPaths(context).flatMap((workload) => checkSomeNodeFits(context, workload)),
    examples: {
      bad: [
        nodesExample([buildExampleNode()], amd64Only),
        nodesExample([buildExampleNode({ taints: [dedicatedTaint] })], {}),
        nodesExample([buildExampleNode()], { resources: { requests: { cpu: '8' } } }),
        ...[maxListedNodes, maxListedNodes + 1].map((length) =>
          nodesExample(
            Array.from({ length }, (_, index) => buildExampleNode({ name: `worker-${index + 1}` })),
            amd64Only,
          ),
        ),
      ],
      good: [
        nodesExample([buildExampleNode({ arch: 'amd64' })], amd64Only),
        nodesExample(
          [buildExampleNode(), buildExampleNode({ taints: [dedicatedTaint], arch: 'amd64' })],
          amd64WithToleration,
        ),
        ruleExample.statefulSet(amd64Only),
      ],
    },
  },
]

function checkSomeNodeFits(context: RuleContext, workload: WorkloadWithPaths): readonly RawFinding[] {
  const fit = computeHostNodeFit(context, workload)
  if (!fit || fit.fitting.length > 0 || workload.replicas === 0) return []
  // Another rule reports settings that no node could ever satisfy.
  if (hasContradictoryNodeRules(workload)) return []

  const selectorPath = [...workload.schedulingPath, 'nodeSelector']
  const hasUserSelector = getAtPath(context.overrides, selectorPath) !== undefined
  let finding: RawFinding = {
    paths: [findRequestPath(workload, fit) ?? (hasUserSelector ? selectorPath : workload.schedulingPath)],
    message: t`No node can run the ${workload.podsDisplayName} (${describeUnfitNodes(fit)}).`,
  }
  // For CoreDNS, this is only a warning, because the API starts without DNS.
  if (workload.name === 'CoreDNS') finding = { ...finding, severity: 'warning', stops: 'its-pod' }
  if (hasUserSelector && wouldFitWithoutSelector(context, workload)) {
    return [
      {
        ...finding,
        paths: [selectorPath],
        fix: fix.toConfirm(t`Remove the node selector`, editValue.unset(selectorPath)),
      },
    ]
  }
  return [finding]
}

/** If a node accepts the pods and is only too small, the request is the setting to change. */
function findRequestPath(
  { name, schedulingPath }: WorkloadWithPaths,
  { lackingResource }: NodeFit,
): Path | null {
  const workloadPath = name === 'CoreDNS' ? schedulingPath : schedulingPath.slice(0, -1)
  return lackingResource && [...workloadPath, 'resources', 'requests', lackingResource]
}

function wouldFitWithoutSelector({ host }: RuleContext, workload: WorkloadWithPaths): boolean {
  if (!host) return false
  const { nodeSelector: _, ...podSpec } = workload.podSpec
  const fittingNodes = findFittingNodes(host, { ...workload, podSpec })?.fitting ?? []
  return fittingNodes.length > 0
}

/**
 * Checks whether the pods of a workload run on the host cluster. All do, except CoreDNS when it runs on
 * private nodes.
 */
export function runsOnHost({ values }: RuleContext, { name }: WorkloadWithPaths): boolean {
  if (name !== 'CoreDNS') return true
  // The location `pods` means that CoreDNS has pods of its own on the host cluster.
  return getDnsLocation(values) === 'pods'
}

/**
 * Divides the nodes of the host cluster into those that can run a workload and those that cannot. Returns
 * null if the nodes were not read or are created on demand, if the user stated a different node count, or if
 * the workload does not run on the host cluster.
 */
export function computeHostNodeFit(context: RuleContext, workload: WorkloadWithPaths): NodeFit | null {
  const { host } = context
  if (!host?.nodes || hasAutomaticNodeProvisioning(host)) return null
  const statedNodeCount = context.cluster.nodes
  const contradictsStatedCount =
    statedNodeCount !== null && statedNodeCount !== summariseHostCluster(host).nodes
  if (contradictsStatedCount || !runsOnHost(context, workload)) return null
  return findFittingNodes(host, addDefaultResources(workload, getNamespaceLimits(context).limitRanges))
}

/** Lists the zones of the nodes that can run a workload. Returns null if the zones are not known. */
export function listFittingZones(
  context: RuleContext,
  workload: WorkloadWithPaths,
): readonly string[] | null {
  const fit = computeHostNodeFit(context, workload)
  if (!fit) return null
  const zones = new Set<string>()
  for (const { zone } of fit.fitting) {
    const wasZoneRead = zone !== undefined
    if (!wasZoneRead) return null
    const isInZone = zone !== null
    if (isInZone) {
      zones.add(zone)
    } else if (context.host?.platform === 'aks') {
      // AKS gives a node without a zone the zone label `0`. The host facts store that as null, but the
      // scheduler counts it as a zone.
      zones.add('0')
    }
  }
  return [...zones].toSorted()
}

/** Says why nodes cannot run the pods: `cordoned: worker-02; not ready: worker-03`. */
export function describeUnfitNodes({ unfitNodesByReason }: NodeFit): string {
  return [...unfitNodesByReason].map(([reason, nodes]) => `${reason}: ${formatNodeNames(nodes)}`).join('; ')
}

/** Returns a text such as `worker-01, worker-02`. */
export function formatNodeNames(nodes: readonly HostNode[]): string {
  const names = nodes
    .slice(0, maxListedNodes)
    .map(({ name }) => name)
    .join(', ')
  return nodes.length > maxListedNodes ? t`${names} and ${nodes.length - maxListedNodes} more` : names
}

/** Builds one node in each zone, for the examples of rules. */
export function buildExampleNodePerZone(...zones: readonly string[]): readonly HostNode[] {
  return zones.map((zone, index) => buildExampleNode({ name: `worker-${index + 1}`, zone }))
}

/** Builds a worker node that takes ordinary pods, such as those of a virtual cluster. */
export function buildExampleNode(fields: Partial<HostNode> = {}): HostNode {
  return {
    name: 'worker-1',
    ready: true,
    schedulable: true,
    runsControlPlane: true, // The node can run the control plane of a virtual cluster.
    isControlPlane: false, // The node is not part of the host cluster's own control plane.
    taints: [],
    os: 'linux',
    arch: 'arm64',
    cpu: '4',
    memory: '8Gi',
    ...fields,
  }
}

function nodesExample(
  nodes: readonly HostNode[],
  statefulSet: NonNullable<RuleExample['overrides']>,
): RuleExample {
  return { ...ruleExample.statefulSet(statefulSet), host: { nodes } }
}
