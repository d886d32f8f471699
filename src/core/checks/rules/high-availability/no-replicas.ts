import { pluralSuffix, t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { type WorkloadWithPaths, listWorkloadsWithPaths } from '../../../cluster/topology/scheduling.ts'
import type { Edit } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { corednsExample } from '../dns/coredns.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { buildScaleUpEdits } from '../scheduling/keep-apart.ts'
import type { RuleExample, Fix, Rule, RuleContext } from '../../engine/rule.ts'

// These rules report the control plane, etcd or CoreDNS when it is scaled to zero. That is a way to pause it,
// so it is a warning and not an error.

const findStoppedWorkloads = (
  context: RuleContext,
  name: WorkloadWithPaths['name'],
): readonly WorkloadWithPaths[] =>
  listWorkloadsWithPaths(context).filter((workload) => workload.name === name && workload.replicas <= 0)

/**
 * Builds a fix that scales the workload up and spreads its pods. If there are too few nodes for that, the fix
 * uses one replica.
 */
function buildScaleUpFix(context: RuleContext, workload: WorkloadWithPaths, replicas: number): Fix {
  const edits = replicas > 1 ? buildScaleUpEdits(context, workload, replicas) : null
  if (!edits) return fix.safe(formatFixTitle(workload, 1), editValue.set(workload.replicasPath, 1))
  const dnsEdits = workload.name === 'control plane' ? buildSecondDnsPodEdits(context) : []
  const allEdits = [...edits, ...dnsEdits]
  const createFix = allEdits.length > 1 ? fix.toConfirm : fix.safe
  return createFix(formatFixTitle(workload, replicas), ...allEdits)
}

/** Several control-plane replicas need a second CoreDNS pod. */
function buildSecondDnsPodEdits(context: RuleContext): readonly Edit[] {
  const dns = listWorkloadsWithPaths(context).find(
    (workload) => workload.name === 'CoreDNS' && workload.replicas === 1,
  )
  return (dns && buildScaleUpEdits(context, dns, 2)) ?? []
}

function formatFixTitle({ name }: WorkloadWithPaths, count: number): string {
  if (name === 'CoreDNS') return count === 1 ? t`Use 1 CoreDNS replica` : t`Use 2 CoreDNS replicas`
  return name === 'etcd'
    ? t`Use ${count} etcd member${pluralSuffix(count)}`
    : t`Use ${count} replica${pluralSuffix(count)}`
}

/**
 * Checks whether the store allows several control-plane replicas, and another setting suggests that the user
 * wants them.
 */
function intendsSeveralReplicas(context: RuleContext): boolean {
  const { store, dataVolumeKind, hasEtcdStatefulSet, etcdReplicas } = context.topology
  const hasSingleDataVolume = dataVolumeKind === 'volume'
  const hasSingleEtcdMember = hasEtcdStatefulSet && etcdReplicas <= 1
  if (store === 'sqlite' || hasSingleDataVolume || hasSingleEtcdMember) return false
  const hasBudget = read.isTrue(context.values, [...paths.podDisruptionBudget, 'enabled'])
  return hasBudget || listWorkloadsWithPaths(context).some(({ replicas }) => replicas > 1)
}

const buildReplicaSettings = (replicas: number): JsonObject => ({ highAvailability: { replicas } })
const replicasExample = (replicas: number, members: number, dnsReplicas = 1): RuleExample =>
  corednsExample(
    { deployment: { replicas: dnsReplicas } },
    {
      statefulSet: buildReplicaSettings(replicas),
      backingStore: { etcd: { deploy: { enabled: true, statefulSet: buildReplicaSettings(members) } } },
    },
  )

export const zeroReplicaRules: readonly Rule[] = [
  {
    id: 'coredns-replicas-zero',
    severity: 'warning',
    title: 'DNS is down',
    why: 'Workloads find Services through CoreDNS. To run a DNS server of your own, disable CoreDNS instead.',
    docs: ['loft-sh/vcluster-docs configure/vcluster-yaml/control-plane/components/coredns.mdx'],
    check: (context) =>
      findStoppedWorkloads(context, 'CoreDNS').map((workload) => ({
        paths: [paths.corednsReplicas],
        message: t`CoreDNS has ${workload.replicas} replicas, so Service names do not resolve.`,
        fix: buildScaleUpFix(context, workload, context.topology.controlPlaneReplicas > 1 ? 2 : 1),
      })),
    examples: {
      bad: [corednsExample({ deployment: { replicas: 0 } }), replicasExample(3, 3, 0)],
      good: [{}, corednsExample({ enabled: false, deployment: { replicas: 0 } })],
    },
  },
  {
    id: 'etcd-replicas-zero',
    severity: ({ topology }) => (topology.etcdReplicas < 0 ? 'error' : 'warning'),
    skipIfAmbiguous: 'store',
    title: 'No etcd members',
    why: 'The control plane waits 10 minutes for etcd and then exits. Kubernetes rejects negative numbers.',
    docs: ['loft-sh/vcluster pkg/etcd/util.go@v0.36.1'],
    check: (context) =>
      findStoppedWorkloads(context, 'etcd').map((workload) => ({
        paths: [paths.etcdReplicas],
        message: t`With ${workload.replicas} members, the control plane has no backing store, so the API is down.`,
        fix: buildScaleUpFix(
          context,
          workload,
          context.cluster.intent === 'development' && context.topology.controlPlaneReplicas <= 1 ? 1 : 3,
        ),
      })),
    examples: {
      bad: [
        replicasExample(1, 0),
        { ...replicasExample(1, -1), cluster: { intent: 'production' } },
        replicasExample(3, 0),
      ],
      good: [replicasExample(1, 1)],
    },
  },
  {
    id: 'ha-replicas-zero',
    severity: 'warning',
    title: 'No control-plane replicas',
    why: 'Without a replica there is no API, and nothing is synced. Use 0 replicas only to pause the virtual cluster.',
    docs: ['loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'],
    check: (context) =>
      findStoppedWorkloads(context, 'control plane').map((workload) => ({
        paths: [paths.controlPlaneReplicas],
        message: t`With 0 replicas, the API is down and nothing is synced.`,
        fix: buildScaleUpFix(context, workload, intendsSeveralReplicas(context) ? 3 : 1),
      })),
    examples: {
      bad: [
        ruleExample.statefulSet(buildReplicaSettings(0)),
        replicasExample(0, 3),
        { ...replicasExample(0, 3, 2), cluster: { nodes: 2 } },
      ],
      good: [{}],
    },
  },
]
