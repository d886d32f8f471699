import { pluralSuffix, t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { listWorkloadsWithPaths } from '../../../cluster/topology/scheduling/scheduling.ts'
import { hasAutomaticNodeProvisioning } from '../../../cluster/host/host-cluster.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Fix, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { tryBuildScaleUpEdits } from '../scheduling/keep-apart.ts'
import { addEtcdWayOut } from '../release/etcd-way-out.ts'

// These rules check the number of etcd members. Embedded etcd has one member in each control-plane pod, while
// deployed etcd has its own StatefulSet.

interface MemberCounts {
  /** The number of members in the values that are checked. */
  readonly members: number
  /** The number of members that run now. It is 0 for a new virtual cluster. */
  readonly runningMembers: number
}

const embeddedEtcdManual =
  'loft-sh/vcluster-docs configure/vcluster-yaml/control-plane/components/backing-store/etcd/embedded.mdx'
const etcdFaq = 'etcd-io/website content/en/docs/v3.6/faq.md'
const maxRecommendedMembers = 7

export const embeddedEtcdReplicaRules: readonly Rule[] = [
  {
    id: 'embedded-even-replicas',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Even number of etcd members',
    why: 'With embedded etcd, each control-plane pod is a member. A fourth one raises the quorum from 2 to 3, so still only one may fail.',
    docs: [embeddedEtcdManual],
    check(context) {
      const { store, controlPlaneReplicas: members } = context.topology
      if (store !== 'embedded-etcd' || !isEvenMemberCount(members)) return []
      const runningMembers = context.runningCluster?.topology.controlPlaneReplicas ?? 0
      const suggestedCounts = suggestOddMemberCounts(context, { members, runningMembers })
      const fixFields = buildFixPerCount(suggestedCounts, buildEmbeddedMembersFix)
      return [
        { paths: [valuePaths.controlPlaneReplicas], message: describeEvenMemberCount(members), ...fixFields },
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
    traits: { isOnlyFact: true },
    severity: 'info',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Install one replica first, then scale',
    why: 'All members start at the same time, and each may form its own etcd cluster.',
    docs: ['loft-sh/vcluster-docs deploy/control-plane/sizing-and-performance.mdx'],
    check({ topology, runningCluster }) {
      const hasSeveralMembers = topology.store === 'embedded-etcd' && topology.controlPlaneReplicas > 1
      if (!hasSeveralMembers || runningCluster) return []
      const message = t`${topology.controlPlaneReplicas} embedded etcd members that start together may not form one cluster: install with 1, then scale up.`
      return [{ paths: [valuePaths.controlPlaneReplicas], message }]
    },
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
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Only one etcd member',
    why: 'If its pod fails, the virtual cluster stops. You can scale to 3 members later without losing data.',
    docs: [embeddedEtcdManual],
    check({ topology, cluster }) {
      const hasSingleMember = topology.store === 'embedded-etcd' && topology.controlPlaneReplicas === 1
      if (!hasSingleMember || cluster.intent === 'development') return []
      const finding = {
        paths: [valuePaths.controlPlaneReplicas],
        message: t`Embedded etcd keeps a single copy of the data, and cannot fail over.`,
      }
      // With the setting `dataVolume`, there is only one volume, which several replicas cannot share.
      const hasSingleDataVolume = topology.dataVolumeKind === 'volume'
      if (hasSingleDataVolume) return [finding]
      return [
        { ...finding, fix: fix.safe(t`Use 3 replicas`, editValue.set(valuePaths.controlPlaneReplicas, 3)) },
      ]
    },
    examples: {
      bad: [embeddedEtcdExample(1, { intent: 'production' })],
      good: [embeddedEtcdExample(1), embeddedEtcdExample(3, { intent: 'production' })],
    },
  },
]

export const deployedEtcdReplicaRules: readonly Rule[] = [
  {
    id: 'etcd-replicas-even',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Even number of etcd members',
    why: 'More than half of the members must run. A fourth member raises that quorum from 2 to 3, so it adds cost but no safety.',
    docs: [etcdFaq],
    check(context) {
      const { store, etcdReplicas: members } = context.topology
      if (store !== 'deployed-etcd' || !isEvenMemberCount(members)) return []
      const runningMembers = context.runningCluster?.topology.etcdReplicas ?? 0
      const suggestedCounts = suggestOddMemberCounts(context, { members, runningMembers })
      const fixFields = buildFixPerCount(suggestedCounts, buildDeployedMembersFix)
      const message = describeEvenMemberCount(members)
      return [addEtcdWayOut(context, { paths: [valuePaths.etcdReplicas], message, ...fixFields })]
    },
    examples: {
      bad: [deployedEtcdExample({ members: 2 }), deployedEtcdExample({ members: 4 })],
      good: [deployedEtcdExample({ members: 3 }), deployedEtcdExample({ members: 1 })],
    },
  },
  {
    id: 'etcd-replicas-many',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Too many etcd members',
    why: 'Every write waits for a quorum. Five members are usually enough.',
    docs: [etcdFaq, 'loft-sh/vcluster pkg/setup/initialize.go@v0.24.2'],
    check({ topology }) {
      const { store, etcdReplicas: members } = topology
      if (store !== 'deployed-etcd' || members <= maxRecommendedMembers) return []
      const message = t`${members} etcd members slow down writes: etcd recommends 7 at most.`
      return [{ paths: [valuePaths.etcdReplicas], message, fix: buildDeployedMembersFix(5) }]
    },
    examples: {
      bad: [deployedEtcdExample({ members: 9 }), deployedEtcdExample({ members: 8 })],
      good: [deployedEtcdExample({ members: 7 })],
    },
  },
  {
    id: 'etcd-replicas-one',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Single etcd member',
    why: 'All API servers depend on it, and its volume is the only copy of the data.',
    docs: ['loft-sh/vcluster-docs deploy/control-plane/kubernetes-pod/high-availability.mdx'],
    check(context) {
      const { topology, cluster, runningCluster } = context
      const { store, etcdReplicas: members, controlPlaneReplicas } = topology
      if (store !== 'deployed-etcd' || members !== 1) return []
      const isSmallDevCluster = controlPlaneReplicas <= 1 && cluster.intent === 'development'
      if (isSmallDevCluster) return []
      const finding = reportSingleMember(controlPlaneReplicas)
      return [
        addEtcdWayOut(context, runningCluster ? finding : { ...finding, fix: buildThreeMembersFix(context) }),
      ]
    },
    examples: {
      bad: [
        deployedEtcdExample({ members: 1, controlPlaneReplicas: 3 }),
        { ...deployedEtcdExample({ members: 1 }), cluster: { intent: 'production' } },
        deployedEtcdExample({ members: 1, controlPlaneReplicas: 2 }),
      ],
      good: [
        deployedEtcdExample({ members: 3, controlPlaneReplicas: 3 }),
        deployedEtcdExample({ members: 1 }),
      ],
    },
  },
]

function isEvenMemberCount(members: number): boolean {
  return members >= 2 && members % 2 === 0
}

/** Explains that an even number of members tolerates no more failures than one member less. */
function describeEvenMemberCount(members: number): string {
  if (members === 2) return t`2 members need a quorum of 2, so etcd stops if either one fails.`
  if (members === 4) return t`4 members survive one failure, the same as 3.`
  return t`${members} members survive ${members / 2 - 1} failures, the same as ${members - 1}.`
}

/**
 * Suggests odd numbers of members instead of an even one, the best first: `[3, 5]` for 4, and `[3]` for 2.
 */
function suggestOddMemberCounts(
  { cluster, host }: RuleContext,
  { members, runningMembers }: MemberCounts,
): readonly number[] {
  // Removing a running member takes extra steps in etcd. So we suggest one member less only if that member
  // does not run yet.
  const canRemoveMember = runningMembers < members
  const canAddMember = cluster.nodes === null || hasAutomaticNodeProvisioning(host) || cluster.nodes > members
  // Two members were meant to tolerate a failure, so a single member is only the last resort.
  if (members === 2 && canAddMember) return [members + 1]

  // One member less tolerates as many failures, so it comes first.
  const counts: number[] = []
  if (canRemoveMember) counts.push(members - 1)
  if (canAddMember) counts.push(members + 1)
  return counts
}

/** Builds a fix for each member count. The first is the main fix, and the rest are alternatives. */
function buildFixPerCount(
  counts: readonly number[],
  buildFix: (members: number) => Fix,
): Pick<RawFinding, 'fix' | 'alternatives'> {
  const [mainFix, ...alternatives] = counts.map((count) => ({
    ...buildFix(count),
    shortTitle: t`Use ${count}`,
  }))
  return mainFix ? { fix: mainFix, alternatives } : { alternatives }
}

function buildEmbeddedMembersFix(members: number): Fix {
  const title = members === 1 ? t`Use 1 replica` : t`Use ${members} replicas`
  return fix.safe(title, editValue.set(valuePaths.controlPlaneReplicas, members))
}

function buildDeployedMembersFix(members: number): Fix {
  return fix.safe(formatMembersFixTitle(members), editValue.set(valuePaths.etcdReplicas, members))
}

/**
 * Builds a fix that scales deployed etcd to three members. If there are enough nodes, the fix also keeps the
 * members apart and adds a disruption budget, so that they survive a failed node and a drain.
 */
function buildThreeMembersFix(context: RuleContext): Fix {
  const etcd = listWorkloadsWithPaths(context).find(({ name }) => name === 'etcd')
  const scaleUpEdits = etcd ? tryBuildScaleUpEdits(context, etcd, 3) : null
  if (!scaleUpEdits) return buildDeployedMembersFix(3)
  return fix.toConfirm(formatMembersFixTitle(3), ...scaleUpEdits)
}

function formatMembersFixTitle(members: number): string {
  return t`Use ${members} etcd member${pluralSuffix(members)}`
}

function reportSingleMember(controlPlaneReplicas: number): RawFinding {
  if (controlPlaneReplicas <= 1) {
    return { paths: [valuePaths.etcdReplicas], message: t`Everything depends on one etcd member.` }
  }
  return {
    paths: [valuePaths.etcdReplicas, valuePaths.controlPlaneReplicas],
    message: t`${controlPlaneReplicas} control-plane replicas depend on one etcd member.`,
  }
}

function embeddedEtcdExample(members: number, cluster: RuleExample['cluster'] = {}): RuleExample {
  const backingStore = { etcd: { embedded: { enabled: true } } }
  return {
    ...ruleExample.storeAndStatefulSet(backingStore, { highAvailability: { replicas: members } }),
    cluster,
  }
}

function deployedEtcdExample({
  members,
  controlPlaneReplicas = 1,
}: {
  members: number
  controlPlaneReplicas?: number
}): RuleExample {
  const deploy = { enabled: true, statefulSet: { highAvailability: { replicas: members } } }
  return ruleExample.storeAndStatefulSet(
    { etcd: { deploy } },
    { highAvailability: { replicas: controlPlaneReplicas } },
  )
}
