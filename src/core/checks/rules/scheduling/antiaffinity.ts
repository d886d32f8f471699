import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { readPlacementRules } from '../../../cluster/topology/scheduling/placement.ts'
import {
  listWorkloadsWithPaths,
  type WorkloadWithPaths,
} from '../../../cluster/topology/scheduling/scheduling.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { buildKeepApartFix } from './keep-apart.ts'
import { survivesNodeFailure, describeNodeSharing } from './worst-placement.ts'
import { addEtcdWayOut } from '../release/etcd-way-out.ts'

// These rules warn if several control-plane pods or etcd members may run on the same node, so that one failed
// node takes them down together.

const hostnameKey = 'kubernetes.io/hostname'
const etcdAffinityPath = [...valuePaths.etcdStatefulSet, 'scheduling', 'affinity']
const etcdTemplateSource = 'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1'

// Data for the examples of the rules.
const threeReplicaOverrides: RuleExample['overrides'] = {
  controlPlane: {
    backingStore: { etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 3 } } } } },
    statefulSet: { highAvailability: { replicas: 3 } },
  },
}
const controlPlaneSelector = { matchLabels: { app: 'vcluster', release: 'my-vcluster' } }
const nodeAffinity = {
  requiredDuringSchedulingIgnoredDuringExecution: {
    nodeSelectorTerms: [{ matchExpressions: [{ key: 'disk', operator: 'Exists' }] }],
  },
}
const podAffinity = {
  preferredDuringSchedulingIgnoredDuringExecution: [
    { weight: 1, podAffinityTerm: { labelSelector: {}, topologyKey: hostnameKey } },
  ],
}
const podAntiAffinity = {
  requiredDuringSchedulingIgnoredDuringExecution: [
    { labelSelector: { matchLabels: { app: 'vcluster-etcd' } }, topologyKey: hostnameKey },
  ],
}

export const controlPlaneAntiAffinityRule: Rule = {
  id: 'cp-antiaffinity-missing',
  severity: 'warning',
  title: 'No anti-affinity',
  why: 'The chart spreads etcd members across nodes, but not control-plane pods. If all replicas run on one node, the API fails with it.',
  docs: ['loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'],
  check(context) {
    const workload = listWorkloadsWithPaths(context).find(({ name }) => name === 'control plane')
    if (!workload || survivesNodeFailure(context, workload)) return []
    return [
      {
        paths: [[...workload.schedulingPath, 'affinity'], valuePaths.controlPlaneReplicas],
        ...chooseSharedNodeTitleField(workload),
        message: describeNodeSharing(context, workload),
        fix: buildKeepApartFix(context, workload),
      },
    ]
  },
  examples: {
    bad: [
      { overrides: threeReplicaOverrides },
      { overrides: threeReplicaOverrides, cluster: { nodes: 3 } },
      { overrides: threeReplicaOverrides, cluster: { nodes: 2 } },
      schedulingExample({ affinity: { nodeAffinity } }),
      schedulingExample({
        topologySpreadConstraints: [
          {
            maxSkew: 1,
            topologyKey: hostnameKey,
            whenUnsatisfiable: 'ScheduleAnyway',
            labelSelector: controlPlaneSelector,
          },
        ],
      }),
      schedulingExample({
        affinity: {
          podAntiAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: [
              { labelSelector: { matchLabels: { app: 'other' } }, topologyKey: hostnameKey },
            ],
          },
        },
      }),
      schedulingExample({}, { replicas: 2 }),
      { ...schedulingExample({}, { replicas: 2 }), cluster: { nodes: 1 } },
      ...['0.24', '0.25'].map((chart) => ({ ...schedulingExample({}), chart })),
    ],
    good: [
      {},
      schedulingExample({
        affinity: {
          podAntiAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: [
              { labelSelector: controlPlaneSelector, topologyKey: hostnameKey },
            ],
          },
        },
      }),
      schedulingExample({
        topologySpreadConstraints: [
          {
            maxSkew: 1,
            topologyKey: hostnameKey,
            whenUnsatisfiable: 'DoNotSchedule',
            labelSelector: controlPlaneSelector,
          },
        ],
      }),
    ],
  },
}

export const etcdAffinityRules: readonly Rule[] = [
  {
    id: 'etcd-affinity-drops-default',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'No anti-affinity for etcd',
    why: 'The chart spreads etcd members across nodes and zones only if affinity is empty.',
    docs: [etcdTemplateSource],
    check(context) {
      const etcd = findEtcdAtRiskOfNodeFailure(context)
      if (!etcd || !hasLostDefaultAntiAffinity(context, etcd)) return []
      const finding = {
        paths: [etcdAffinityPath, valuePaths.etcdReplicas],
        message: `${describeNodeSharing(context, etcd)} ${t`Your affinity replaces the default anti-affinity.`}`,
        fix: buildKeepApartFix(context, etcd),
      }
      return [addEtcdWayOut(context, finding, { isPlacement: true })]
    },
    examples: {
      bad: [etcdAffinityExample({ podAffinity })],
      good: [
        etcdAffinityExample({}),
        etcdAffinityExample({ podAntiAffinity }),
        etcdAffinityExample({ podAffinity }, { replicas: 1 }),
      ],
    },
  },
  {
    id: 'etcd-antiaffinity-soft',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Anti-affinity of etcd is only preferred',
    why: 'The default anti-affinity is only preferred. If several members share a node, etcd can lose its quorum when that node fails.',
    docs: [etcdTemplateSource],
    check(context) {
      const etcd = findEtcdAtRiskOfNodeFailure(context)
      if (!etcd || hasLostDefaultAntiAffinity(context, etcd)) return []
      const message = describeNodeSharing(context, etcd)
      const finding = { paths: [etcdAffinityPath], message, fix: buildKeepApartFix(context, etcd) }
      return [addEtcdWayOut(context, finding, { isPlacement: true })]
    },
    examples: {
      bad: [
        etcdAffinityExample({}),
        { ...etcdAffinityExample({}), cluster: { nodes: 3 } },
        etcdAffinityExample({}, { replicas: 2 }),
        { ...etcdAffinityExample({}), cluster: { nodes: 1 } },
        { ...etcdAffinityExample({}), cluster: { nodes: 2 } },
        { ...etcdAffinityExample({}, { replicas: 5 }), cluster: { nodes: 3 } },
        { ...etcdAffinityExample({}, { replicas: 4 }), cluster: { nodes: 3 } },
        { ...etcdSpreadExample({ minDomains: 2 }), cluster: { nodes: 2 } },
      ],
      good: [
        etcdAffinityExample({ podAntiAffinity }),
        etcdAffinityExample({}, { replicas: 1 }),
        { ...etcdSpreadExample({}), cluster: { nodes: 3 } },
      ],
    },
  },
]

/**
 * Returns a more exact title for a finding about pods that may share a node, if the workload already has
 * anti-affinity or spread constraints for nodes. Otherwise returns `{}`, so that the finding keeps the title
 * of its rule.
 */
export function chooseSharedNodeTitleField(workload: WorkloadWithPaths): Pick<RawFinding, 'title'> {
  const perNodePlacements = readPlacementRules(workload).filter(({ domainKind }) => domainKind === 'node')
  if (perNodePlacements.length === 0) return {}
  const isAnyRequired = perNodePlacements.some(({ isRequired }) => isRequired)
  return { title: isAnyRequired ? t`Replicas may share a node` : t`Anti-affinity is only preferred` }
}

/** Returns the workload of deployed etcd if one failed node may cost its quorum, and otherwise null. */
function findEtcdAtRiskOfNodeFailure(context: RuleContext): WorkloadWithPaths | null {
  const etcd = listWorkloadsWithPaths(context).find(({ name }) => name === 'etcd')
  if (!etcd || context.topology.store !== 'deployed-etcd') return null
  return survivesNodeFailure(context, etcd) ? null : etcd
}

/**
 * Any affinity of the user replaces the preferred anti-affinity of the chart. This checks whether etcd is
 * left without any anti-affinity as a result.
 */
function hasLostDefaultAntiAffinity({ values }: RuleContext, etcd: WorkloadWithPaths): boolean {
  const hasCustomAffinity = Object.keys(read.object(values, etcdAffinityPath)).length > 0
  if (!hasCustomAffinity) return false
  const hasAntiAffinity = readPlacementRules(etcd).some(({ kind }) => kind === 'apart')
  return !hasAntiAffinity
}

// Builders for the examples of the rules.

function schedulingExample(scheduling: JsonObject, { replicas = 3 } = {}): RuleExample {
  return ruleExample.controlPlane({
    backingStore: { etcd: { deploy: { enabled: true } } },
    statefulSet: { highAvailability: { replicas }, scheduling },
  })
}

function etcdAffinityExample(affinity: JsonObject, { replicas = 3 } = {}): RuleExample {
  return ruleExample.etcdStatefulSet({ highAvailability: { replicas }, scheduling: { affinity } })
}

function etcdSpreadExample(constraintFields: JsonObject): RuleExample {
  const constraint = {
    maxSkew: 1,
    topologyKey: hostnameKey,
    whenUnsatisfiable: 'DoNotSchedule',
    labelSelector: { matchLabels: { app: 'vcluster-etcd' } },
    ...constraintFields,
  }
  return ruleExample.etcdStatefulSet({
    highAvailability: { replicas: 3 },
    scheduling: { topologySpreadConstraints: [constraint] },
  })
}
