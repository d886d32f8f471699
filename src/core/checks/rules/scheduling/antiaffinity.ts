import { t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { readPlacementRules } from '../../../cluster/topology/placement.ts'
import { listWorkloadsWithPaths, type WorkloadWithPaths } from '../../../cluster/topology/scheduling.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { buildKeepApartFix } from './keep-apart.ts'
import { survivesNodeFailure, describeNodeSharing } from './worst-placement.ts'

// These rules warn if several control-plane pods or etcd members may run on the same node, so that one failed
// node takes them down together.

const hostnameKey = 'kubernetes.io/hostname'

const threeReplicas: RuleExample['overrides'] = {
  controlPlane: {
    backingStore: { etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 3 } } } } },
    statefulSet: { highAvailability: { replicas: 3 } },
  },
}
const schedulingExample = (scheduling: NonNullable<RuleExample['overrides']>, replicas = 3): RuleExample =>
  ruleExample.storeAndStatefulSet(
    { etcd: { deploy: { enabled: true } } },
    { highAvailability: { replicas }, scheduling },
  )
const selector = { matchLabels: { app: 'vcluster', release: 'my-vcluster' } }
const nodeAffinity = {
  requiredDuringSchedulingIgnoredDuringExecution: {
    nodeSelectorTerms: [{ matchExpressions: [{ key: 'disk', operator: 'Exists' }] }],
  },
}

/**
 * Returns a finding title that says why the workload's per-node placement rules are not enough. If it has no
 * such rules, the finding keeps the title of its rule.
 */
export function chooseSharedNodeTitle(workload: WorkloadWithPaths): Pick<RawFinding, 'title'> {
  const rules = readPlacementRules(workload).filter(
    ({ domainKind: topologyLevel }) => topologyLevel === 'node',
  )
  if (rules.length === 0) return {}
  return {
    title: rules.some(({ isRequired }) => isRequired)
      ? t`Replicas may share a node`
      : t`Anti-affinity is only preferred`,
  }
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
        paths: [[...workload.schedulingPath, 'affinity'], paths.controlPlaneReplicas],
        ...chooseSharedNodeTitle(workload),
        message: describeNodeSharing(context, workload),
        fix: buildKeepApartFix(context, workload),
      },
    ]
  },
  examples: {
    bad: [
      { overrides: threeReplicas },
      { overrides: threeReplicas, cluster: { nodes: 3 } },
      { overrides: threeReplicas, cluster: { nodes: 2 } },
      schedulingExample({ affinity: { nodeAffinity } }),
      schedulingExample({
        topologySpreadConstraints: [
          {
            maxSkew: 1,
            topologyKey: hostnameKey,
            whenUnsatisfiable: 'ScheduleAnyway',
            labelSelector: selector,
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
      schedulingExample({}, 2),
      { ...schedulingExample({}, 2), cluster: { nodes: 1 } },
      ...['0.24', '0.25'].map((chart) => ({ ...schedulingExample({}), chart })),
    ],
    good: [
      {},
      schedulingExample({
        affinity: {
          podAntiAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: [
              { labelSelector: selector, topologyKey: hostnameKey },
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
            labelSelector: selector,
          },
        ],
      }),
    ],
  },
}

const etcdAffinityPath = [...paths.etcdStatefulSet, 'scheduling', 'affinity']
const docs = ['loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1']

function etcdAffinityExample(affinity: JsonObject, replicas = 3): RuleExample {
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

const podAffinity = {
  preferredDuringSchedulingIgnoredDuringExecution: [
    { weight: 1, podAffinityTerm: { labelSelector: {}, topologyKey: 'kubernetes.io/hostname' } },
  ],
}
const podAntiAffinity = {
  requiredDuringSchedulingIgnoredDuringExecution: [
    { labelSelector: { matchLabels: { app: 'vcluster-etcd' } }, topologyKey: 'kubernetes.io/hostname' },
  ],
}

/**
 * Returns the etcd workload if one failed node may cost its quorum, and otherwise null. `isDropped` means
 * that the user's affinity has replaced the chart's preferred anti-affinity, and has none of its own.
 */
function findUnprotectedEtcd(
  context: RuleContext,
): { readonly workload: WorkloadWithPaths; readonly isDropped: boolean } | null {
  const { topology, values } = context
  const workload = listWorkloadsWithPaths(context).find(({ name }) => name === 'etcd')
  if (!workload || topology.store !== 'deployed-etcd' || survivesNodeFailure(context, workload)) return null
  // A placement rule of the kind `apart` is an anti-affinity term.
  const isDropped =
    Object.keys(read.object(values, etcdAffinityPath)).length > 0 &&
    !readPlacementRules(workload).some(({ kind }) => kind === 'apart')
  return { workload, isDropped }
}

export const etcdAffinityRules: readonly Rule[] = [
  {
    id: 'etcd-affinity-drops-default',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'No anti-affinity for etcd',
    why: 'The chart spreads etcd members across nodes and zones only if affinity is empty.',
    docs,
    check(context) {
      const unprotectedEtcd = findUnprotectedEtcd(context)
      if (!unprotectedEtcd?.isDropped) return []
      return [
        {
          paths: [etcdAffinityPath, paths.etcdReplicas],
          message: `${describeNodeSharing(context, unprotectedEtcd.workload)} ${t`Your affinity replaces the default anti-affinity.`}`,
          fix: buildKeepApartFix(context, unprotectedEtcd.workload),
        },
      ]
    },
    examples: {
      bad: [etcdAffinityExample({ podAffinity })],
      good: [
        etcdAffinityExample({}),
        etcdAffinityExample({ podAntiAffinity }),
        etcdAffinityExample({ podAffinity }, 1),
      ],
    },
  },
  {
    id: 'etcd-antiaffinity-soft',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'Anti-affinity of etcd is only preferred',
    why: 'The default anti-affinity is only preferred. If several members share a node, etcd can lose its quorum when that node fails.',
    docs,
    check(context) {
      const unprotectedEtcd = findUnprotectedEtcd(context)
      if (!unprotectedEtcd || unprotectedEtcd.isDropped) return []
      return [
        {
          paths: [etcdAffinityPath],
          message: describeNodeSharing(context, unprotectedEtcd.workload),
          fix: buildKeepApartFix(context, unprotectedEtcd.workload),
        },
      ]
    },
    examples: {
      bad: [
        etcdAffinityExample({}),
        { ...etcdAffinityExample({}), cluster: { nodes: 3 } },
        etcdAffinityExample({}, 2),
        { ...etcdAffinityExample({}), cluster: { nodes: 1 } },
        { ...etcdAffinityExample({}), cluster: { nodes: 2 } },
        { ...etcdAffinityExample({}, 5), cluster: { nodes: 3 } },
        { ...etcdAffinityExample({}, 4), cluster: { nodes: 3 } },
        { ...etcdSpreadExample({ minDomains: 2 }), cluster: { nodes: 2 } },
      ],
      good: [
        etcdAffinityExample({ podAntiAffinity }),
        etcdAffinityExample({}, 1),
        { ...etcdSpreadExample({}), cluster: { nodes: 3 } },
      ],
    },
  },
]
