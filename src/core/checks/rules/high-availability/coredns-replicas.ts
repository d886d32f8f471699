import { t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { type WorkloadWithPaths, listWorkloadsWithPaths } from '../../../cluster/topology/scheduling.ts'
import { getDnsLocation } from '../../../cluster/topology/workloads.ts'
import type { JsonObject } from '../../../text/json.ts'
import { chooseSharedNodeTitle } from '../scheduling/antiaffinity.ts'
import { runsPods, corednsExample } from '../dns/coredns.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { buildKeepApartFix, buildScaleUpEdits } from '../scheduling/keep-apart.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { survivesNodeFailure, describeNodeSharing } from '../scheduling/worst-placement.ts'

// These rules check that DNS in the virtual cluster survives a failed node: CoreDNS needs several pods, on
// different nodes.

const docs = ['loft-sh/vcluster-docs configure/vcluster-yaml/control-plane/components/coredns.mdx']

const findCorednsWorkload = (context: RuleContext): WorkloadWithPaths | undefined =>
  listWorkloadsWithPaths(context).find(({ name }) => name === 'CoreDNS')

const threeReplicaSettings = {
  backingStore: { etcd: { deploy: { enabled: true } } },
  statefulSet: { highAvailability: { replicas: 3 } },
}
const spreadExample = (replicas: number, ...constraints: readonly JsonObject[]): RuleExample =>
  corednsExample({
    deployment: {
      replicas,
      topologySpreadConstraints: constraints.map((constraintFields) => ({
        maxSkew: 1,
        topologyKey: 'kubernetes.io/hostname',
        whenUnsatisfiable: 'DoNotSchedule',
        labelSelector: { matchExpressions: [{ key: 'k8s-app', operator: 'Exists' }] },
        ...constraintFields,
      })),
    },
  })

export const corednsReplicaRules: readonly Rule[] = [
  {
    id: 'coredns-antiaffinity-missing',
    severity: 'warning',
    title: 'No anti-affinity for CoreDNS',
    why: 'If all CoreDNS pods run on one node, DNS fails with it. Your topologySpreadConstraints replace the default one, which keeps them apart.',
    docs,
    check(context) {
      const { values, cluster, topology } = context
      const workload = findCorednsWorkload(context)
      // This also skips private nodes, because we know nothing about the nodes that CoreDNS runs on there.
      if (!workload || getDnsLocation(values) !== 'pods' || survivesNodeFailure(context, workload)) return []
      const isSingleNodeSetup = cluster.nodes === 1 && topology.controlPlaneReplicas <= 1
      return [
        {
          // `workload.scheduling` is the path of the map with the scheduling settings.
          paths: [[...workload.schedulingPath, 'topologySpreadConstraints'], paths.corednsReplicas],
          ...chooseSharedNodeTitle(workload),
          message: describeNodeSharing(context, workload),
          fix: isSingleNodeSetup
            ? fix.toConfirm(t`Use 1 CoreDNS replica`, editValue.set(paths.corednsReplicas, 1))
            : buildKeepApartFix(context, workload),
        },
      ]
    },
    examples: {
      bad: [
        spreadExample(2),
        spreadExample(2, { whenUnsatisfiable: 'ScheduleAnyway' }),
        spreadExample(2, { maxSkew: 2 }),
        { ...spreadExample(3), cluster: { nodes: 2 } },
        { ...spreadExample(2, {}), cluster: { nodes: 1 } },
      ],
      good: [
        spreadExample(1),
        corednsExample({ deployment: { replicas: 2 } }),
        spreadExample(3, { maxSkew: 2 }),
        { ...spreadExample(3, {}), cluster: { nodes: 2 } },
      ],
    },
  },
  {
    id: 'coredns-single',
    severity: 'warning',
    title: 'DNS depends on a single pod',
    why: 'The control plane survives the loss of a pod, but DNS is down until CoreDNS restarts.',
    docs,
    check(context) {
      const { values, topology } = context
      const workload = findCorednsWorkload(context)
      if (workload?.replicas !== 1 || topology.controlPlaneReplicas <= 1 || !runsPods(values)) return []
      const edits = buildScaleUpEdits(context, workload, 2)
      return [
        {
          paths: [paths.corednsReplicas, paths.controlPlaneReplicas],
          message: t`There are ${topology.controlPlaneReplicas} control-plane replicas, but only one CoreDNS pod.`,
          ...(edits && { fix: fix.safe(t`Use 2 CoreDNS replicas`, ...edits) }),
        },
      ]
    },
    examples: {
      bad: [
        ruleExample.controlPlane(threeReplicaSettings),
        ruleExample.controlPlane({
          ...threeReplicaSettings,
          statefulSet: { highAvailability: { replicas: 2 } },
        }),
        corednsExample({ deployment: { topologySpreadConstraints: [] } }, threeReplicaSettings),
      ],
      good: [
        corednsExample({ deployment: { replicas: 2 } }, threeReplicaSettings),
        corednsExample({ embedded: true }, threeReplicaSettings),
        {},
      ],
    },
  },
]
