import { t } from '../../../../i18n/index.ts'
import { canNamePool, spotLabels } from '../../../chart/facts/node-labels.ts'
import type { LabelRequirement } from '../../../cluster/needs/check.ts'
import { hasContradictoryNodeRules } from '../../../cluster/needs/node-fit.ts'
import {
  formatLabelSelector,
  isNodeAffinityTooLarge,
  listNodeRequirements,
  labelsToRequirements,
} from '../../../cluster/needs/nodes.ts'
import { affinityListKeys } from '../../../cluster/topology/anti-affinity.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { type WorkloadWithPaths, listWorkloadsWithPaths } from '../../../cluster/topology/scheduling.ts'
import { tenantNodeSelectorPath } from '../../../cluster/topology/workloads.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { read, setAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { runsOnHost } from '../host-cluster/host-nodes.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'

// These rules check the node pools that the control plane, etcd and CoreDNS are confined to. A
// `LabelRequirement` is one requirement on a node label, from a node selector or from node affinity.

const controlPlaneSchedulingPath = [...paths.controlPlaneStatefulSet, 'scheduling']
const etcdSchedulingPath = [...paths.etcdStatefulSet, 'scheduling']

const requiresSpotNodes = ({ key, operator, values }: LabelRequirement): boolean =>
  operator === 'In' && values.length > 0 && values.every((value) => value === spotLabels.get(key))

const requiresNodePool = ({ key, operator }: LabelRequirement): boolean =>
  (operator === 'In' || operator === 'Exists') && canNamePool(key)

/**
 * Returns the path of the `nodeSelector` or `affinity` below `path` that confines pods to certain nodes, such
 * as spot nodes. `matches` recognizes the requirement for those nodes. Returns null if the pods can also run
 * elsewhere.
 */
export function findConfiningSetting(
  values: JsonObject,
  path: Path,
  matches: (need: LabelRequirement) => boolean,
): Path | null {
  const selectorPath = [...path, 'nodeSelector']
  if (labelsToRequirements(read.object(values, selectorPath)).some(matches)) return selectorPath
  // A node must match only one of the terms, so each of them must confine the pods.
  const terms = listNodeRequirements({ affinity: read.object(values, [...path, 'affinity']) })
  return terms.every((term) => term.some(matches)) ? [...path, 'affinity'] : null
}

const placementExample = (scheduling: JsonObject, etcdScheduling?: JsonObject): RuleExample => ({
  cluster: { intent: 'production' },
  ...ruleExample.controlPlane({
    statefulSet: { scheduling },
    ...(etcdScheduling && {
      backingStore: { etcd: { deploy: { enabled: true, statefulSet: { scheduling: etcdScheduling } } } },
    }),
  }),
})
const systemPoolSelector = { nodeSelector: { pool: 'system' } }
const spotSelector = { nodeSelector: { 'cloud.google.com/gke-spot': 'true' } }

function buildCapacityAffinity(operator: string, ...values: readonly string[]): JsonObject {
  const nodeSelectorTerms = [{ matchExpressions: [{ key: 'karpenter.sh/capacity-type', operator, values }] }]
  return { affinity: { nodeAffinity: { [affinityListKeys.required]: { nodeSelectorTerms } } } }
}

const spotCapacity = { 'karpenter.sh/capacity-type': 'spot' }

const tenantPoolExample = (labels: JsonObject, deployment: JsonObject): RuleExample => ({
  overrides: setAtPath({ controlPlane: { coredns: { deployment } } }, tenantNodeSelectorPath, labels),
})

/**
 * Reports a node selector that contradicts the node affinity, or, for CoreDNS, the node selector of the
 * tenants' pods.
 */
function checkNodeRuleConflict({ values }: RuleContext, workload: WorkloadWithPaths): readonly RawFinding[] {
  const selectorPath = [...workload.schedulingPath, 'nodeSelector']
  const affinityPath = [...workload.schedulingPath, 'affinity', 'nodeAffinity']
  const isDns = workload.name === 'CoreDNS'
  const tenantNeeds = isDns
    ? labelsToRequirements(read.object(values, tenantNodeSelectorPath)).filter(requiresNodePool)
    : []
  const tenantSelectorText = t`CoreDNS also gets the tenants’ node selector, ${formatLabelSelector(tenantNeeds)}.`
  if (hasContradictoryNodeRules(workload)) {
    const message = t`No node can match both the selector and the affinity, so the ${workload.podsDisplayName} stay Pending.`
    return [
      {
        paths: [affinityPath, selectorPath],
        message: tenantNeeds.length > 0 ? `${tenantSelectorText} ${message}` : message,
        severity: isDns ? 'warning' : 'error',
        fix: fix.toConfirm(t`Remove the node affinity`, editValue.unset(affinityPath)),
      },
    ]
  }
  // With the same key, the tenants' value replaces that of CoreDNS.
  const replacedKeys = new Set(tenantNeeds.map(({ key }) => key))
  const corednsNeeds = labelsToRequirements(read.object(values, selectorPath)).filter(
    (need) => requiresNodePool(need) && !replacedKeys.has(need.key),
  )
  if (tenantNeeds.length === 0 || corednsNeeds.length === 0) return []
  return [
    {
      paths: [selectorPath, tenantNodeSelectorPath],
      title: t`CoreDNS needs a node of two pools`,
      message: `${tenantSelectorText} ${t`It stays Pending unless those nodes have ${formatLabelSelector(corednsNeeds)} too.`}`,
      fix: fix.toConfirm(t`Run CoreDNS on the tenants’ nodes`, editValue.unset(selectorPath)),
    },
  ]
}

/** Reports a node affinity that the rules for nodes leave out, so that it does not seem to have passed. */
function reportUncheckedAffinity({
  podSpec,
  podsDisplayName,
  schedulingPath,
}: WorkloadWithPaths): readonly RawFinding[] {
  if (!isNodeAffinityTooLarge(podSpec)) return []
  return [
    {
      paths: [
        [...schedulingPath, 'affinity', 'nodeAffinity'],
        [...schedulingPath, 'nodeSelector'],
      ],
      title: t`Node affinity not checked`,
      message: t`The node affinity of the ${podsDisplayName} was not checked: together with the node selector, it is too large. Use fewer labels or terms, or confirm that a node matches both.`,
    },
  ]
}

export const nodePoolRules: readonly Rule[] = [
  {
    id: 'etcd-outside-pool',
    severity: 'info',
    skipIfAmbiguous: 'store',
    title: 'etcd is outside the node pool',
    why: 'etcd does not inherit the node selector, affinity or tolerations of the control plane.',
    docs: ['loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1'],
    check({ values, topology }) {
      const path = findConfiningSetting(values, controlPlaneSchedulingPath, requiresNodePool)
      if (
        !topology.hasEtcdStatefulSet ||
        !path ||
        findConfiningSetting(values, etcdSchedulingPath, requiresNodePool)
      )
        return []
      const message = t`The control plane runs on selected nodes, but etcd may run on other nodes or stay Pending. Give etcd a node selector and tolerations too.`
      return [{ paths: [[...etcdSchedulingPath, 'nodeSelector'], path], message }]
    },
    examples: {
      bad: [
        placementExample(systemPoolSelector, {}),
        placementExample(buildCapacityAffinity('In', 'on-demand'), {}),
      ],
      good: [
        placementExample(systemPoolSelector, systemPoolSelector),
        placementExample(systemPoolSelector),
        placementExample({ nodeSelector: { 'kubernetes.io/os': 'linux' } }, {}),
      ],
    },
  },
  {
    id: 'node-rules-conflict',
    severity: 'warning',
    title: 'The rules for nodes exclude each other',
    why: 'A pod needs one node that matches its selector and its affinity. CoreDNS also gets the node selector of the tenants’ pods.',
    docs: ['loft-sh/vcluster pkg/controllers/resources/pods/syncer.go@v0.36.1'],
    check: (context) =>
      listWorkloadsWithPaths(context)
        .filter((workload) => workload.replicas > 0 && runsOnHost(context, workload))
        .flatMap((workload) => [
          ...checkNodeRuleConflict(context, workload),
          ...reportUncheckedAffinity(workload),
        ]),
    examples: {
      bad: [
        placementExample({ ...buildCapacityAffinity('NotIn', 'spot'), nodeSelector: spotCapacity }),
        tenantPoolExample(spotCapacity, buildCapacityAffinity('NotIn', 'spot')),
        tenantPoolExample({ team: 'a' }, { nodeSelector: { 'karpenter.sh/nodepool': 'system' } }),
      ],
      good: [
        placementExample({ ...buildCapacityAffinity('In', 'spot', 'on-demand'), nodeSelector: spotCapacity }),
        tenantPoolExample({ team: 'a' }, buildCapacityAffinity('NotIn', 'spot')),
        tenantPoolExample({ pool: 'tenants' }, systemPoolSelector),
        tenantPoolExample({ 'kubernetes.io/os': 'linux' }, systemPoolSelector),
      ],
    },
  },
  {
    id: 'store-on-spot-nodes',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'The backing store runs on spot nodes',
    why: 'A cloud can reclaim several spot nodes at once, regardless of disruption budgets.',
    docs: ['https://cloud.google.com/kubernetes-engine/docs/concepts/spot-vms'],
    check({ values, topology, cluster }) {
      if (cluster.intent !== 'production' || topology.store.startsWith('external')) return []
      const path = findConfiningSetting(
        values,
        topology.hasEtcdStatefulSet ? etcdSchedulingPath : controlPlaneSchedulingPath,
        requiresSpotNodes,
      )
      const message = t`The API will be unavailable when these spot nodes are reclaimed. Use on-demand nodes in production.`
      return path ? [{ paths: [path], message }] : []
    },
    examples: {
      bad: [
        placementExample(spotSelector),
        placementExample({}, spotSelector),
        placementExample(buildCapacityAffinity('In', 'spot')),
      ],
      good: [
        placementExample(systemPoolSelector),
        placementExample(spotSelector, {}),
        placementExample(buildCapacityAffinity('NotIn', 'spot')),
        { ...placementExample(spotSelector), cluster: { intent: 'staging' } },
        {
          ...placementExample(spotSelector),
          ...ruleExample.externalDatabase({}, { scheduling: spotSelector }),
        },
      ],
    },
  },
]
