import { pluralSuffix, t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import {
  type WorkloadWithPaths,
  listWorkloadsWithPaths,
} from '../../../cluster/topology/scheduling/scheduling.ts'
import type { Edit } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { corednsExample } from '../dns/coredns.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { tryBuildScaleUpEdits } from '../scheduling/keep-apart.ts'
import type { RuleExample, Fix, Rule, RuleContext } from '../../engine/rule.ts'

// These rules report the control plane, etcd or CoreDNS when it is scaled to zero. That is a way to pause it,
// so it is only a warning. A negative number of etcd members is an error.

interface ExampleCounts {
  readonly replicas: number
  readonly etcdMembers: number
  readonly dnsReplicas?: number
}

export const noReplicasRules: readonly Rule[] = [
  {
    id: 'coredns-replicas-zero',
    severity: 'warning',
    stops: 'dns',
    title: 'DNS is down',
    why: 'Workloads find Services through CoreDNS. To run a DNS server of your own, disable CoreDNS instead.',
    docs: ['loft-sh/vcluster-docs configure/vcluster-yaml/control-plane/components/coredns.mdx'],
    check: (context) =>
      findStoppedWorkloads(context, 'CoreDNS').map((workload) => ({
        paths: [valuePaths.corednsReplicas],
        message: t`CoreDNS has ${workload.replicas} replicas, so Service names do not resolve.`,
        fix: buildScaleUpFix(context, workload, suggestDnsReplicas(context)),
      })),
    examples: {
      bad: [
        corednsExample({ deployment: { replicas: 0 } }),
        buildReplicaCountsExample({ replicas: 3, etcdMembers: 3, dnsReplicas: 0 }),
      ],
      good: [{}, corednsExample({ enabled: false, deployment: { replicas: 0 } })],
    },
  },
  {
    id: 'etcd-replicas-zero',
    severity: ({ topology }) => (topology.etcdReplicas < 0 ? 'error' : 'warning'),
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'No etcd members',
    why: 'The control plane waits 10 minutes for etcd and then exits. Kubernetes rejects negative numbers.',
    docs: ['loft-sh/vcluster pkg/etcd/util.go@v0.36.1'],
    check: (context) =>
      findStoppedWorkloads(context, 'etcd').map((workload) => ({
        paths: [valuePaths.etcdReplicas],
        stops: 'api',
        message: t`With ${workload.replicas} members, the control plane has no backing store, so the API is down.`,
        fix: buildScaleUpFix(context, workload, suggestEtcdMemberCount(context)),
      })),
    examples: {
      bad: [
        buildReplicaCountsExample({ replicas: 1, etcdMembers: 0 }),
        { ...buildReplicaCountsExample({ replicas: 1, etcdMembers: -1 }), cluster: { intent: 'production' } },
        buildReplicaCountsExample({ replicas: 3, etcdMembers: 0 }),
      ],
      good: [buildReplicaCountsExample({ replicas: 1, etcdMembers: 1 })],
    },
  },
  {
    id: 'ha-replicas-zero',
    severity: 'warning',
    stops: 'api',
    title: 'No control-plane replicas',
    why: 'Without a replica there is no API, and nothing is synced. Use 0 replicas only to pause the virtual cluster.',
    docs: ['loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'],
    check: (context) =>
      findStoppedWorkloads(context, 'control plane').map((workload) => ({
        paths: [valuePaths.controlPlaneReplicas],
        message: t`With 0 replicas, the API is down and nothing is synced.`,
        fix: buildScaleUpFix(context, workload, suggestControlPlaneReplicas(context)),
      })),
    examples: {
      bad: [
        ruleExample.statefulSet(buildReplicaSettings(0)),
        buildReplicaCountsExample({ replicas: 0, etcdMembers: 3 }),
        {
          ...buildReplicaCountsExample({ replicas: 0, etcdMembers: 3, dnsReplicas: 2 }),
          cluster: { nodes: 2 },
        },
      ],
      good: [{}],
    },
  },
]

function findStoppedWorkloads(
  context: RuleContext,
  name: WorkloadWithPaths['name'],
): readonly WorkloadWithPaths[] {
  return listWorkloadsWithPaths(context).filter(
    (workload) => workload.name === name && workload.replicas <= 0,
  )
}

function suggestDnsReplicas({ topology }: RuleContext): number {
  return topology.controlPlaneReplicas > 1 ? 2 : 1
}

function suggestEtcdMemberCount({ cluster, topology }: RuleContext): number {
  const isSmallDevCluster = cluster.intent === 'development' && topology.controlPlaneReplicas <= 1
  return isSmallDevCluster ? 1 : 3
}

/** Suggests 3 replicas if the store allows that and another setting shows that the user wants several. */
function suggestControlPlaneReplicas(context: RuleContext): number {
  const { store, dataVolumeKind, hasEtcdStatefulSet, etcdReplicas } = context.topology
  // The kind `volume` means one volume for all replicas, instead of a claim for each.
  const hasSingleDataVolume = dataVolumeKind === 'volume'
  const hasSingleEtcdMember = hasEtcdStatefulSet && etcdReplicas <= 1
  if (store === 'sqlite' || hasSingleDataVolume || hasSingleEtcdMember) return 1
  const hasDisruptionBudget = read.isTrue(context.values, [...valuePaths.podDisruptionBudget, 'enabled'])
  const hasReplicatedWorkload = listWorkloadsWithPaths(context).some(({ replicas }) => replicas > 1)
  return hasDisruptionBudget || hasReplicatedWorkload ? 3 : 1
}

/**
 * Builds a fix that scales the workload up and spreads its pods. If there are too few nodes for that, the fix
 * uses one replica.
 */
function buildScaleUpFix(context: RuleContext, workload: WorkloadWithPaths, replicas: number): Fix {
  if (replicas <= 1) return buildOneReplicaFix(workload)
  const scaleUpEdits = tryBuildScaleUpEdits(context, workload, replicas)
  const hasTooFewNodes = scaleUpEdits === null
  if (hasTooFewNodes) return buildOneReplicaFix(workload)

  const edits = [...scaleUpEdits]
  if (workload.name === 'control plane') edits.push(...buildSecondDnsPodEdits(context))
  const title = formatFixTitle(workload, replicas)
  // The title names only the number of replicas, so the user must confirm any further edit.
  const changesOnlyReplicas = edits.length <= 1
  return changesOnlyReplicas ? fix.safe(title, ...edits) : fix.toConfirm(title, ...edits)
}

function buildOneReplicaFix(workload: WorkloadWithPaths): Fix {
  return fix.safe(formatFixTitle(workload, 1), editValue.set(workload.replicasPath, 1))
}

/**
 * Adds a second CoreDNS pod, if there is a node for it. With several control-plane replicas, a single CoreDNS
 * pod would be the weak point.
 */
function buildSecondDnsPodEdits(context: RuleContext): readonly Edit[] {
  const coredns = listWorkloadsWithPaths(context).find(({ name }) => name === 'CoreDNS')
  if (coredns?.replicas !== 1) return []
  return tryBuildScaleUpEdits(context, coredns, 2) ?? []
}

function formatFixTitle({ name }: WorkloadWithPaths, replicas: number): string {
  if (name === 'CoreDNS') return replicas === 1 ? t`Use 1 CoreDNS replica` : t`Use 2 CoreDNS replicas`
  if (name === 'etcd') return t`Use ${replicas} etcd member${pluralSuffix(replicas)}`
  return t`Use ${replicas} replica${pluralSuffix(replicas)}`
}

function buildReplicaCountsExample({ replicas, etcdMembers, dnsReplicas = 1 }: ExampleCounts): RuleExample {
  const controlPlane = {
    statefulSet: buildReplicaSettings(replicas),
    backingStore: { etcd: { deploy: { enabled: true, statefulSet: buildReplicaSettings(etcdMembers) } } },
  }
  return corednsExample({ deployment: { replicas: dnsReplicas } }, controlPlane)
}

function buildReplicaSettings(replicas: number): JsonObject {
  return { highAvailability: { replicas } }
}
