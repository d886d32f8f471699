import { formatLocalNumber, t } from '../../../../i18n/index.ts'
import { fitPods, sumRequestsWithNextPod } from '../../../cluster/failures/choose-nodes.ts'
import { buildInstallationModel, type InstallationModel } from '../../../cluster/failures/installation.ts'
import { describeRoomlessPods } from '../../../cluster/failures/outage.ts'
import {
  hasNode,
  listNodesForNextPod,
  noNodeNames,
  type Pod,
  type SchedulableNode,
} from '../../../cluster/failures/placement.ts'
import type { RunningPod } from '../../../cluster/host/host-facts.ts'
import { type CpuAndMemory, findLackingResource, roundingError } from '../../../cluster/needs/node-size.ts'
import { adviseMachineType } from '../../../cluster/failures/worker-nodes.ts'
import { bytesPerGibibyte } from '../../../text/formats/quantity.ts'
import type { RawFinding, Rule, RuleContext, RuleExample } from '../../engine/rule.ts'
import { buildExampleNode } from './host-nodes.ts'

// Pods that find no node although each of them alone would. These are warnings, because we cannot see whether
// an autoscaler adds nodes.

const docs = ['https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/']

export const nodeRoomRules: readonly Rule[] = [
  {
    id: 'nodes-too-small',
    severity: 'warning',
    stops: 'pods',
    requiredHostFacts: ['nodes'],
    title: 'The pods do not fit the nodes',
    why: 'The requests of all pods on a node must fit into what it can allocate. Other pods of the host cluster are not counted, and leave even less room.',
    docs,
    check: checkRoom,
    examples: {
      bad: [
        { host: { nodes: [buildExampleNode({ cpu: '210m' })] } },
        { host: { nodes: [buildExampleNode({ memory: '300Mi' })] } },
      ],
      good: [
        { host: { nodes: [buildExampleNode({ cpu: '220m' })] } },
        { host: { nodes: [buildExampleNode({ cpu: null, memory: null })] } },
      ],
    },
  },
  {
    id: 'pods-unscheduled',
    severity: 'warning',
    stops: 'pods',
    requiredHostFacts: ['virtualClusters'],
    title: 'Pods had no node when the host was read',
    why: 'The scheduler also counts other pods and waits for volumes, which the output does not show. The events of a Pending pod name the reason.',
    docs,
    check: checkUnscheduledPods,
    examples: {
      bad: [runningPodExample({})],
      good: [
        runningPodExample({ node: 'worker-1' }),
        runningPodExample({ state: 'Running' }),
        { ...runningPodExample({}), release: { namespace: 'other' } },
      ],
    },
  },
]

/** Builds the model that the picture and What if use. */
export function modelInstallation(
  { catalog, cluster, host, values, renderedChart, installation }: RuleContext,
  taintedNodeCount: number | null = null,
): InstallationModel | null {
  if (installation !== undefined && taintedNodeCount === null) return installation
  return buildInstallationModel(
    { chart: catalog.minor, cluster, host: host ?? null },
    { manifests: renderedChart?.manifests ?? [], effectiveValues: values },
    { taintedNodeCount },
  )
}

function checkRoom(context: RuleContext): readonly RawFinding[] {
  const installation = modelInstallation(context)
  if (!installation) return []
  const { pods, roomlessPodCount } = fitPods(installation.nodes, installation.workloads)
  if (roomlessPodCount === 0) return []
  // CoreDNS is small and can often move, so it is counted only if the other pods do not explain the shortage.
  const apiPods = pods.filter(({ workload }) => workload.component !== 'coredns')
  const sentences = [
    describeFullNodes(installation.nodes, apiPods) ?? describeFullNodes(installation.nodes, pods),
    t`Pods stay Pending unless nodes are added.`,
    adviseMachineType(installation, context.cluster.platform),
  ]
  const message = sentences.filter(Boolean).join(' ')
  return [{ paths: [], configField: 'cluster.nodes', title: describeRoomlessPods(pods), message }]
}

/** Says what is missing on the nodes that a Pending pod could otherwise use. */
function describeFullNodes(nodes: readonly SchedulableNode[], pods: readonly Pod[]): string | null {
  for (const { workload } of pods.filter((pod) => !hasNode(pod))) {
    const ownPods = pods.filter(hasNode).filter((pod) => pod.workload === workload)
    const totals = sumRequestsWithNextPod(workload, pods)
    const gaps = listNodesForNextPod(workload, ownPods, { nodes, unusableNodeNames: noNodeNames }).flatMap(
      (node) => formatGap(node, totals.get(node)) ?? [],
    )
    const [gap] = gaps
    if (!gap) continue
    const equalGaps = gaps.filter(
      ({ needed, available }) => needed === gap.needed && available === gap.available,
    )
    return nodes.length > 1 && equalGaps.length === nodes.length
      ? t`Each node needs ${gap.needed}, but has ${gap.available}.`
      : t`The node ${gap.name} needs ${gap.needed}, but has ${gap.available}.`
  }
  return null
}

function formatGap({ name, size }: SchedulableNode, requests: CpuAndMemory | undefined) {
  if (!size || !requests) return null
  const resource = findLackingResource(requests, size)
  if (resource === null) return null
  const hundredth = (resource === 'cpu' ? 1 : bytesPerGibibyte) / 100
  // Rounding apart keeps the two figures different.
  const needed = formatLocalNumber(Math.ceil(requests[resource] / hundredth - roundingError) / 100)
  const available = formatLocalNumber(Math.floor(size[resource] / hundredth + roundingError) / 100)
  if (resource === 'cpu') return { name, needed: `${needed} CPU`, available }
  return { name, needed: t`${needed} Gi of memory`, available: `${available} Gi` }
}

function checkUnscheduledPods({ host, release }: RuleContext): readonly RawFinding[] {
  const running = host?.virtualClusters?.find(
    ({ name, namespace }) => name === release.name && namespace === release.namespace,
  )
  // A table without the column NODE shows no node for running pods either.
  const pods = running?.pods?.filter(({ node, state }) => node === null && state === 'Pending') ?? []
  if (pods.length === 0) return []
  const message = t`The output lists ${pods.map(({ name }) => name).join(', ')} as Pending, without a node. Look up the reason in the events, or read the host cluster again.`
  return [{ paths: [], configField: 'cluster.nodes', message }]
}

function runningPodExample(fields: Partial<RunningPod>): RuleExample {
  const release = { name: 'shop', namespace: 'shop' }
  const pod: RunningPod = {
    name: 'shop-0',
    role: 'control-plane',
    node: null,
    ready: false,
    state: 'Pending',
    restarts: 0,
    ...fields,
  }
  const unreadFields = {
    chart: null,
    kind: null,
    distro: null,
    kubernetes: null,
    claims: null,
    installer: null,
  }
  return {
    release,
    host: {
      virtualClusters: [{ ...release, ...unreadFields, replicas: 1, ready: 0, etcd: null, pods: [pod] }],
    },
  }
}
