import { pluralSuffix, t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { listWorkloadsWithPaths } from '../../../cluster/topology/scheduling.ts'
import { hasNodesOnDemand } from '../../../cluster/host/host-cluster.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Fix, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { buildScaleUpEdits } from '../scheduling/keep-apart.ts'

// These rules check the number of etcd members. Embedded etcd has one member in each control-plane pod, while
// deployed etcd has its own StatefulSet. `deployed` in the context is something else: the virtual cluster
// that already runs, or null for a new one.

const docs = [
  'loft-sh/vcluster-docs configure/vcluster-yaml/control-plane/components/backing-store/etcd/embedded.mdx',
]
const replicasPath = paths.controlPlaneReplicas

const embeddedEtcdExample = (replicas: number, cluster: RuleExample['cluster'] = {}): RuleExample => ({
  ...ruleExample.storeAndStatefulSet(
    { etcd: { embedded: { enabled: true } } },
    { highAvailability: { replicas } },
  ),
  cluster,
})

/** An even number of members tolerates as many failures as one less. */
function describeEvenMemberCount(members: number): string {
  if (members === 2) return t`2 members need a quorum of 2, so etcd stops if either one fails.`
  return members === 4
    ? t`4 members survive one failure, the same as 3.`
    : t`${members} members survive ${members / 2 - 1} failures, the same as ${members - 1}.`
}

/**
 * Suggests odd numbers of members instead of an even one, the best first. One member less tolerates as many
 * failures, so it is preferred, except with 2 members, which were meant to tolerate a failure. A lower number
 * is left out if it would remove running members, which takes extra steps in etcd. A higher one is left out
 * if there is no node for it.
 */
function suggestOddMemberCounts(
  { cluster: { nodes }, host }: RuleContext,
  members: number,
  runningMembers = 0,
): readonly number[] {
  const fewer = runningMembers < members ? [members - 1] : []
  const isNodeCountFixed = nodes !== null && !hasNodesOnDemand(host)
  const more = !isNodeCountFixed || nodes > members ? [members + 1] : []
  if (members !== 2) return [...fewer, ...more]
  return more.length > 0 ? more : fewer
}

/** Builds a fix for each count. The first is the main fix, and the others are alternatives. */
const buildCountFixes = (
  counts: readonly number[],
  buildFix: (count: number) => Fix,
): Pick<RawFinding, 'fix' | 'alternatives'> => {
  const [first, ...alternatives] = counts.map((count) => ({
    ...buildFix(count),
    shortTitle: t`Use ${count}`,
  }))
  return { ...(first && { fix: first }), alternatives }
}

export const embeddedEtcdReplicaRules: readonly Rule[] = [
  {
    id: 'embedded-even-replicas',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'Even number of etcd members',
    why: 'With embedded etcd, each control-plane pod is a member. A fourth one raises the quorum from 2 to 3, so still only one may fail.',
    docs,
    check(context) {
      const { store, controlPlaneReplicas } = context.topology
      if (store !== 'embedded-etcd' || controlPlaneReplicas < 2 || controlPlaneReplicas % 2 !== 0) return []
      return [
        {
          paths: [replicasPath],
          message: describeEvenMemberCount(controlPlaneReplicas),
          ...buildCountFixes(
            suggestOddMemberCounts(
              context,
              controlPlaneReplicas,
              context.runningCluster?.topology.controlPlaneReplicas,
            ),
            (count) =>
              fix.safe(
                count === 1 ? t`Use 1 replica` : t`Use ${count} replicas`,
                editValue.set(replicasPath, count),
              ),
          ),
        },
      ]
    },
    examples: {
      bad: [
        embeddedEtcdExample(2),
        embeddedEtcdExample(4),
        embeddedEtcdExample(6),
        embeddedEtcdExample(2, { nodes: 2 }),
        embeddedEtcdExample(2, { nodes: 3 }),
        embeddedEtcdExample(4, {
          previous: { chart: '0.38', values: embeddedEtcdExample(4).overrides ?? {} },
        }),
      ],
      good: [embeddedEtcdExample(3), embeddedEtcdExample(1)],
    },
  },
  {
    id: 'embedded-helm-bootstrap',
    severity: 'info',
    skipIfAmbiguous: 'store',
    title: 'Install one replica first, then scale',
    why: 'All members start at the same time, and each may form its own etcd cluster.',
    docs: ['loft-sh/vcluster-docs deploy/control-plane/sizing-and-performance.mdx'],
    check: ({ topology, runningCluster }) =>
      topology.store === 'embedded-etcd' && topology.controlPlaneReplicas > 1 && !runningCluster
        ? [
            {
              paths: [replicasPath],
              message: t`${topology.controlPlaneReplicas} embedded etcd members that start together may not form one cluster: install with 1, then scale up.`,
            },
          ]
        : [],
    examples: {
      bad: [embeddedEtcdExample(3), embeddedEtcdExample(2)],
      good: [
        embeddedEtcdExample(1),
        embeddedEtcdExample(3, {
          previous: { chart: '0.30', values: embeddedEtcdExample(1).overrides ?? {} },
        }),
      ],
    },
  },
  {
    id: 'embedded-single',
    severity: 'info',
    skipIfAmbiguous: 'store',
    title: 'Only one etcd member',
    why: 'If its pod fails, the virtual cluster stops. You can scale to 3 members later without losing data.',
    docs,
    check: ({ topology, cluster }) =>
      topology.store === 'embedded-etcd' &&
      topology.controlPlaneReplicas === 1 &&
      cluster.intent !== 'development'
        ? [
            {
              paths: [replicasPath],
              message: t`Embedded etcd keeps a single copy of the data, and cannot fail over.`,
              // Several replicas cannot share a single data volume.
              ...(topology.dataVolumeKind === 'volume'
                ? {}
                : { fix: fix.safe(t`Use 3 replicas`, editValue.set(replicasPath, 3)) }),
            },
          ]
        : [],
    examples: {
      bad: [embeddedEtcdExample(1, { intent: 'production' })],
      good: [embeddedEtcdExample(1), embeddedEtcdExample(3, { intent: 'production' })],
    },
  },
]

const membersPath = paths.etcdReplicas
const etcdFaq = 'etcd-io/website content/en/docs/v3.6/faq.md'

const buildMemberCountFix = (replicas: number) =>
  fix.safe(t`Use ${replicas} etcd member${pluralSuffix(replicas)}`, editValue.set(membersPath, replicas))

/** Three members survive a failure only on different nodes, and a drain only with a disruption budget. */
function buildThreeMembersFix(context: RuleContext): Fix {
  const etcd = listWorkloadsWithPaths(context).find(({ name }) => name === 'etcd')
  const edits = etcd && buildScaleUpEdits(context, etcd, 3)
  return edits ? fix.toConfirm(buildMemberCountFix(3).title, ...edits) : buildMemberCountFix(3)
}

function deployedEtcdExample(replicas: number, controlPlaneReplicas = 1): RuleExample {
  const deploy = { enabled: true, statefulSet: { highAvailability: { replicas } } }
  return ruleExample.storeAndStatefulSet(
    { etcd: { deploy } },
    { highAvailability: { replicas: controlPlaneReplicas } },
  )
}

export const deployedEtcdReplicaRules: readonly Rule[] = [
  {
    id: 'etcd-replicas-even',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'Even number of etcd members',
    why: 'More than half of the members must run. A fourth member raises that quorum from 2 to 3, so it adds cost but no safety.',
    docs: [etcdFaq],
    check(context) {
      const { store, etcdReplicas: members } = context.topology
      if (store !== 'deployed-etcd' || members < 2 || members % 2 !== 0) return []
      const counts = suggestOddMemberCounts(context, members, context.runningCluster?.topology.etcdReplicas)
      return [
        {
          paths: [membersPath],
          message: describeEvenMemberCount(members),
          ...buildCountFixes(counts, buildMemberCountFix),
        },
      ]
    },
    examples: {
      bad: [deployedEtcdExample(2), deployedEtcdExample(4)],
      good: [deployedEtcdExample(3), deployedEtcdExample(1)],
    },
  },
  {
    id: 'etcd-replicas-many',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'Too many etcd members',
    why: 'Every write waits for a quorum. Five members are usually enough.',
    docs: [etcdFaq, 'loft-sh/vcluster pkg/setup/initialize.go@v0.24.2'],
    check: ({ topology }) =>
      topology.store === 'deployed-etcd' && topology.etcdReplicas > 7
        ? [
            {
              paths: [membersPath],
              message: t`${topology.etcdReplicas} etcd members slow down writes: etcd recommends 7 at most.`,
              fix: buildMemberCountFix(5),
            },
          ]
        : [],
    examples: {
      bad: [deployedEtcdExample(9), deployedEtcdExample(8)],
      good: [deployedEtcdExample(7)],
    },
  },
  {
    id: 'etcd-replicas-one',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'Single etcd member',
    why: 'All API servers depend on it, and its volume is the only copy of the data.',
    docs: ['loft-sh/vcluster-docs deploy/control-plane/kubernetes-pod/high-availability.mdx'],
    check(context) {
      const { topology, cluster, runningCluster } = context
      const { store, etcdReplicas: members, controlPlaneReplicas } = topology
      if (store !== 'deployed-etcd' || members !== 1) return []
      if (controlPlaneReplicas <= 1 && cluster.intent === 'development') return []
      return [
        {
          paths: controlPlaneReplicas > 1 ? [membersPath, paths.controlPlaneReplicas] : [membersPath],
          message:
            controlPlaneReplicas > 1
              ? t`${controlPlaneReplicas} control-plane replicas depend on one etcd member.`
              : t`Everything depends on one etcd member.`,
          ...(runningCluster ? {} : { fix: buildThreeMembersFix(context) }),
        },
      ]
    },
    examples: {
      bad: [
        deployedEtcdExample(1, 3),
        { ...deployedEtcdExample(1), cluster: { intent: 'production' } },
        deployedEtcdExample(1, 2),
      ],
      good: [deployedEtcdExample(3, 3), deployedEtcdExample(1)],
    },
  },
]
