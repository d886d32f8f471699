import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import {
  type WorkloadWithPaths,
  listWorkloadsWithPaths,
} from '../../../cluster/topology/scheduling/scheduling.ts'
import { getDnsLocation } from '../../../cluster/topology/workloads.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read, splitDottedPath } from '../../../text/values/tree.ts'
import { chooseSharedNodeTitleField } from '../scheduling/antiaffinity.ts'
import { runsPods, corednsExample } from '../dns/coredns.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { buildKeepApartFix, tryBuildScaleUpEdits } from '../scheduling/keep-apart.ts'
import type { Fix, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { survivesNodeFailure, describeNodeSharing } from '../scheduling/worst-placement.ts'

// These rules check that DNS in the virtual cluster survives a failed node: CoreDNS needs several pods, on
// different nodes.

const corednsManual = 'loft-sh/vcluster-docs configure/vcluster-yaml/control-plane/components/coredns.mdx'
const autoscalingPath = splitDottedPath('controlPlane.coredns.deployment.autoscaling.enabled')

// The examples share these settings.
const threeReplicaControlPlane = {
  backingStore: { etcd: { deploy: { enabled: true } } },
  statefulSet: { highAvailability: { replicas: 3 } },
}
const strictSpread = {
  maxSkew: 1,
  topologyKey: 'kubernetes.io/hostname',
  whenUnsatisfiable: 'DoNotSchedule',
  labelSelector: { matchExpressions: [{ key: 'k8s-app', operator: 'Exists' }] },
}

export const corednsReplicaRules: readonly Rule[] = [
  {
    id: 'coredns-antiaffinity-missing',
    severity: 'warning',
    title: 'No anti-affinity for CoreDNS',
    why: 'If all CoreDNS pods run on one node, DNS fails with it. Your topologySpreadConstraints replace the default one, which keeps them apart.',
    docs: [corednsManual],
    check(context) {
      const coredns = findCorednsWorkload(context)
      // On private nodes, CoreDNS has no pods in the host cluster, and we know nothing about its nodes.
      const hasPodsInHostCluster = getDnsLocation(context.values) === 'pods'
      if (!coredns || !hasPodsInHostCluster) return []
      if (survivesNodeFailure(context, coredns)) return []
      // This is `{ title }` if a more exact title applies than that of the rule, and otherwise empty.
      const titleField = chooseSharedNodeTitleField(coredns)
      return [
        {
          paths: [[...coredns.schedulingPath, 'topologySpreadConstraints'], valuePaths.corednsReplicas],
          ...titleField,
          message: describeNodeSharing(context, coredns),
          fix: buildSharedNodeFix(context, coredns),
        },
      ]
    },
    examples: {
      bad: [
        spreadExample({ replicas: 2, constraints: [] }),
        spreadExample({
          replicas: 2,
          constraints: [{ ...strictSpread, whenUnsatisfiable: 'ScheduleAnyway' }],
        }),
        spreadExample({ replicas: 2, constraints: [{ ...strictSpread, maxSkew: 2 }] }),
        { ...spreadExample({ replicas: 3, constraints: [] }), cluster: { nodes: 2 } },
        { ...spreadExample({ replicas: 2, constraints: [strictSpread] }), cluster: { nodes: 1 } },
      ],
      good: [
        spreadExample({ replicas: 1, constraints: [] }),
        corednsExample({ deployment: { replicas: 2 } }),
        spreadExample({ replicas: 3, constraints: [{ ...strictSpread, maxSkew: 2 }] }),
        { ...spreadExample({ replicas: 3, constraints: [strictSpread] }), cluster: { nodes: 2 } },
      ],
    },
  },
  {
    id: 'coredns-single',
    severity: 'warning',
    title: 'DNS depends on a single pod',
    why: 'The control plane survives the loss of a pod, but DNS is down until CoreDNS restarts.',
    docs: [corednsManual],
    check(context) {
      const { controlPlaneReplicas } = context.topology
      const coredns = findCorednsWorkload(context)
      if (coredns?.replicas !== 1 || controlPlaneReplicas <= 1) return []
      // An autoscaler sets the number of pods instead of `replicas`.
      if (read.isTrue(context.values, autoscalingPath)) return []
      // If tenants cannot run pods, nothing uses the DNS of the virtual cluster.
      const canTenantsRunPods = runsPods(context.values)
      if (!canTenantsRunPods) return []

      const finding = {
        paths: [valuePaths.corednsReplicas, valuePaths.controlPlaneReplicas],
        message: t`There are ${controlPlaneReplicas} control-plane replicas, but only one CoreDNS pod.`,
      }
      const secondPodEdits = tryBuildScaleUpEdits(context, coredns, 2)
      const lacksSecondNode = secondPodEdits === null
      if (lacksSecondNode) return [finding]
      return [{ ...finding, fix: fix.safe(t`Use 2 CoreDNS replicas`, ...secondPodEdits) }]
    },
    examples: {
      bad: [
        ruleExample.controlPlane(threeReplicaControlPlane),
        ruleExample.controlPlane({
          ...threeReplicaControlPlane,
          statefulSet: { highAvailability: { replicas: 2 } },
        }),
        corednsExample({ deployment: { topologySpreadConstraints: [] } }, threeReplicaControlPlane),
      ],
      good: [
        corednsExample({ deployment: { replicas: 2 } }, threeReplicaControlPlane),
        corednsExample({ embedded: true }, threeReplicaControlPlane),
        corednsExample({ deployment: { autoscaling: { enabled: true } } }, threeReplicaControlPlane),
        {},
      ],
    },
  },
]

function findCorednsWorkload(context: RuleContext): WorkloadWithPaths | undefined {
  return listWorkloadsWithPaths(context).find(({ name }) => name === 'CoreDNS')
}

/**
 * Builds a fix that keeps the CoreDNS pods apart. If there is only one node and one control-plane replica,
 * the fix reduces CoreDNS to one pod instead.
 */
function buildSharedNodeFix(context: RuleContext, coredns: WorkloadWithPaths): Fix {
  const isSingleNodeSetup = context.cluster.nodes === 1 && context.topology.controlPlaneReplicas <= 1
  if (!isSingleNodeSetup) return buildKeepApartFix(context, coredns)
  return fix.toConfirm(t`Use 1 CoreDNS replica`, editValue.set(valuePaths.corednsReplicas, 1))
}

function spreadExample({
  replicas,
  constraints,
}: {
  replicas: number
  constraints: readonly JsonObject[]
}): RuleExample {
  return corednsExample({ deployment: { replicas, topologySpreadConstraints: constraints } })
}
