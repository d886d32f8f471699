import { t } from '../../../../i18n/index.ts'
import { type WorkloadWithPaths, listWorkloadsWithPaths } from '../../../cluster/topology/scheduling.ts'
import { hasNodesOnDemand, summariseHostCluster } from '../../../cluster/host/host-cluster.ts'
import type { HostNode } from '../../../cluster/host/host-facts.ts'
import { findFittingNodes, hasContradictoryNodeRules, type NodeFit } from '../../../cluster/needs/node-fit.ts'
import { getDnsLocation } from '../../../cluster/topology/workloads.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// This file finds out which nodes of the host cluster can run a workload (the control plane, etcd or
// CoreDNS), and has the rule that reports when none can. The nodes are read from the output of kubectl.

/**
 * Checks whether the pods of a workload run on the host cluster. All do, except CoreDNS when it runs on
 * private nodes.
 */
export const runsOnHost = ({ values }: RuleContext, { name }: WorkloadWithPaths): boolean =>
  name !== 'CoreDNS' || getDnsLocation(values) === 'pods'

/**
 * Divides the nodes of the host cluster into those that can run a workload and the others. Returns null if
 * the nodes were not read or are created on demand, if the user stated a different node count, or if the
 * workload does not run on the host cluster.
 */
export function matchHostNodes(context: RuleContext, workload: WorkloadWithPaths): NodeFit | null {
  const { host, cluster } = context
  if (!host?.nodes || hasNodesOnDemand(host)) return null
  const contradictsStatedCount = cluster.nodes !== null && cluster.nodes !== summariseHostCluster(host).nodes
  return contradictsStatedCount || !runsOnHost(context, workload) ? null : findFittingNodes(host, workload)
}

/**
 * Returns the zone of a node: null if it has none, undefined if zones were not read. AKS labels nodes without
 * a zone as `0`.
 */
export const readNodeZone = ({ host }: RuleContext, { zone }: HostNode): HostNode['zone'] =>
  zone === null && host?.platform === 'aks' ? '0' : zone

/** Lists the zones of the nodes that can run a workload. Returns null if they are not known. */
export function listFittingZones(
  context: RuleContext,
  workload: WorkloadWithPaths,
): readonly string[] | null {
  const zones = matchHostNodes(context, workload)?.fitting.map((hostNode) => readNodeZone(context, hostNode))
  if (!zones || zones.includes(undefined)) return null
  return [...new Set(zones.flatMap((zone) => zone ?? []))].toSorted()
}

const maxListedNodes = 4

/** Returns a text such as `worker-01, worker-02`. */
export function formatNodeNames(nodes: readonly HostNode[]): string {
  const names = nodes
    .slice(0, maxListedNodes)
    .map(({ name }) => name)
    .join(', ')
  return nodes.length > maxListedNodes ? t`${names} and ${nodes.length - maxListedNodes} more` : names
}

/** Says why nodes cannot run the pods: `cordoned: worker-02; not ready: worker-03`. */
export const describeUnfitNodes = ({ unfitNodesByReason }: NodeFit): string =>
  [...unfitNodesByReason].map(([reason, nodes]) => `${reason}: ${formatNodeNames(nodes)}`).join('; ')

const buildNode = (fields: Partial<HostNode> = {}): HostNode => ({
  name: 'worker-1',
  ready: true,
  schedulable: true,
  runsControlPlane: true,
  isControlPlane: false,
  taints: [],
  os: 'linux',
  arch: 'arm64',
  cpu: '4',
  memory: '8Gi',
  ...fields,
})
/** Builds one node in each zone, for the examples of rules. */
export const buildZonalExampleNodes = (...zones: readonly string[]): readonly HostNode[] =>
  zones.map((zone, index) => buildNode({ name: `worker-${index + 1}`, zone }))
const nodesExample = (
  nodes: readonly HostNode[],
  statefulSet: NonNullable<RuleExample['overrides']>,
): RuleExample => ({
  ...ruleExample.statefulSet(statefulSet),
  host: { nodes },
})
const amd64Only = { scheduling: { nodeSelector: { 'kubernetes.io/arch': 'amd64' } } }
const amd64WithToleration = {
  scheduling: { ...amd64Only.scheduling, tolerations: [{ key: 'dedicated', operator: 'Exists' }] },
}
const taintedNode = buildNode({ taints: [{ key: 'dedicated', effect: 'NoSchedule' }] })

export const noNodeFitsRules: readonly Rule[] = [
  {
    id: 'no-node-fits',
    severity: 'error',
    requiredHostFacts: ['nodes'],
    title: 'No node can run these pods',
    why: 'They stay Pending until a node accepts them and has enough CPU and memory.',
    docs: ['https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/'],
    check: (context) =>
      listWorkloadsWithPaths(context).flatMap((workload) => {
        const fit = matchHostNodes(context, workload)
        if (!fit || fit.fitting.length > 0 || workload.replicas === 0) return []
        // Another rule reports settings that no node could ever satisfy.
        if (hasContradictoryNodeRules(workload)) return []
        const selectorPath = [...workload.schedulingPath, 'nodeSelector']
        const hasUserSelector = getAtPath(context.overrides, selectorPath) !== undefined
        const { nodeSelector: _, ...podWithoutSelector } = workload.podSpec
        const fitWithoutSelector =
          context.host && hasUserSelector
            ? findFittingNodes(context.host, { ...workload, podSpec: podWithoutSelector })
            : null
        const fitsWithoutSelector = (fitWithoutSelector?.fitting.length ?? 0) > 0
        return [
          {
            paths: [hasUserSelector ? selectorPath : workload.schedulingPath],
            message: t`No node can run the ${workload.podsDisplayName} (${describeUnfitNodes(fit)}).`,
            // Only a warning for CoreDNS, because the API starts without DNS.
            ...(workload.name === 'CoreDNS' && { severity: 'warning' as const }),
            ...(fitsWithoutSelector && {
              fix: fix.toConfirm(t`Remove the node selector`, editValue.unset(selectorPath)),
            }),
          },
        ]
      }),
    examples: {
      bad: [
        nodesExample([buildNode()], amd64Only),
        nodesExample([taintedNode], {}),
        nodesExample([buildNode()], { resources: { requests: { cpu: '8' } } }),
        ...[4, 5].map((length) =>
          nodesExample(
            Array.from({ length }, (_, index) => buildNode({ name: `worker-${index + 1}` })),
            amd64Only,
          ),
        ),
      ],
      good: [
        nodesExample([buildNode({ arch: 'amd64' })], amd64Only),
        nodesExample([buildNode(), { ...taintedNode, arch: 'amd64' }], amd64WithToleration),
        ruleExample.statefulSet(amd64Only),
      ],
    },
  },
]
