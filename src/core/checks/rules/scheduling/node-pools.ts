import { t } from '../../../../i18n/index.ts'
import { canBePoolLabel, isOnDemandPoolLabel, spotLabels } from '../../../chart/facts/node-labels.ts'
import type { LabelRequirement } from '../../../cluster/needs/check.ts'
import { hasContradictoryNodeRules } from '../../../cluster/needs/node-fit.ts'
import { findSelectedPool, isPoolRequirement } from '../../../cluster/needs/node-labels.ts'
import { isSpotNode } from '../../../cluster/host/node-pools.ts'
import { affinityListKeys } from '../../../cluster/topology/scheduling/anti-affinity.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import {
  type WorkloadWithPaths,
  listWorkloadsWithPaths,
} from '../../../cluster/topology/scheduling/scheduling.ts'
import { tenantNodeSelectorPath } from '../../../cluster/topology/workloads.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { read, setAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import {
  buildExamplePool,
  computeHostNodeFit,
  formatPoolName,
  runsOnHost,
} from '../host-cluster/host-nodes.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import {
  labelsToRequirements,
  listNodeLabelAlternatives,
  isNodeAffinityTooLarge,
  formatLabelSelector,
} from '../../../cluster/needs/label-requirements.ts'

// These rules check the node selector and the node affinity, which confine the control plane, etcd and
// CoreDNS to certain pools of nodes.

const controlPlaneSchedulingPath = [...valuePaths.controlPlaneStatefulSet, 'scheduling']
const etcdSchedulingPath = [...valuePaths.etcdStatefulSet, 'scheduling']

// Data for the examples of the rules.
const systemPoolScheduling = { nodeSelector: { pool: 'system' } }
const spotScheduling = { nodeSelector: { 'cloud.google.com/gke-spot': 'true' } }
const spotPoolNodes = buildExamplePool('batch', { labels: spotScheduling.nodeSelector })
const mixedHost = { nodes: [...spotPoolNodes, ...buildExamplePool('general')] }
const karpenterSpotLabels = { 'karpenter.sh/capacity-type': 'spot' }

export const nodePoolRules: readonly Rule[] = [
  {
    id: 'etcd-outside-pool',
    severity: 'info',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'etcd is outside the node pool',
    why: 'etcd does not inherit the node selector, affinity or tolerations of the control plane.',
    docs: ['loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1'],
    check: checkEtcdOutsidePool,
    examples: {
      bad: [
        deployedEtcdExample({ controlPlane: systemPoolScheduling, etcd: {} }),
        deployedEtcdExample({ controlPlane: buildCapacityAffinity('In', 'on-demand'), etcd: {} }),
      ],
      good: [
        deployedEtcdExample({ controlPlane: systemPoolScheduling, etcd: systemPoolScheduling }),
        sqliteExample(systemPoolScheduling),
        deployedEtcdExample({ controlPlane: { nodeSelector: { 'kubernetes.io/os': 'linux' } }, etcd: {} }),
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
        .flatMap((workload) => [...checkConflicts(context, workload), ...checkAffinitySize(workload)]),
    examples: {
      bad: [
        sqliteExample({ ...buildCapacityAffinity('NotIn', 'spot'), nodeSelector: karpenterSpotLabels }),
        tenantPoolExample(karpenterSpotLabels, buildCapacityAffinity('NotIn', 'spot')),
        tenantPoolExample({ team: 'a' }, { nodeSelector: { 'karpenter.sh/nodepool': 'system' } }),
      ],
      good: [
        sqliteExample({
          ...buildCapacityAffinity('In', 'spot', 'on-demand'),
          nodeSelector: karpenterSpotLabels,
        }),
        tenantPoolExample({ team: 'a' }, buildCapacityAffinity('NotIn', 'spot')),
        tenantPoolExample({ pool: 'tenants' }, systemPoolScheduling),
        tenantPoolExample({ 'kubernetes.io/os': 'linux' }, systemPoolScheduling),
      ],
    },
  },
  {
    id: 'store-on-spot-nodes',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'The backing store runs on spot nodes',
    why: 'A cloud can reclaim several spot nodes at once, regardless of disruption budgets.',
    docs: ['https://cloud.google.com/kubernetes-engine/docs/concepts/spot-vms'],
    check: checkStoreOnSpotNodes,
    examples: {
      bad: [
        sqliteExample(spotScheduling),
        deployedEtcdExample({ controlPlane: {}, etcd: spotScheduling }),
        sqliteExample(buildCapacityAffinity('In', 'spot')),
        { ...sqliteExample({ nodeSelector: { 'cloud.google.com/gke-nodepool': 'batch' } }), host: mixedHost },
        { ...sqliteExample({}), host: { nodes: spotPoolNodes } },
      ],
      good: [
        sqliteExample(systemPoolScheduling),
        deployedEtcdExample({ controlPlane: spotScheduling, etcd: {} }),
        sqliteExample(buildCapacityAffinity('NotIn', 'spot')),
        { ...sqliteExample({}), host: mixedHost },
        { ...sqliteExample(spotScheduling), cluster: { intent: 'staging' } },
        {
          cluster: { intent: 'production' },
          ...ruleExample.externalDatabase({}, { scheduling: spotScheduling }),
        },
      ],
    },
  },
]

/**
 * Returns the path of the `nodeSelector` or `affinity` that confines pods to certain nodes, such as spot
 * nodes. `isConfining` recognizes a requirement for those nodes. Returns null if the pods can also run
 * elsewhere.
 */
export function findConfiningSettingPath(
  values: JsonObject,
  schedulingPath: Path,
  isConfining: (requirement: LabelRequirement) => boolean,
): Path | null {
  const selectorPath = [...schedulingPath, 'nodeSelector']
  const selectorRequirements = labelsToRequirements(read.object(values, selectorPath))
  if (selectorRequirements.some(isConfining)) return selectorPath

  // A node needs to meet only one alternative, so each of them must confine the pods. Without an affinity,
  // there is one alternative that requires nothing.
  const affinityPath = [...schedulingPath, 'affinity']
  const alternatives = listNodeLabelAlternatives({ affinity: read.object(values, affinityPath) })
  const isConfined = alternatives.every((requirements) => requirements.some(isConfining))
  return isConfined ? affinityPath : null
}

function checkEtcdOutsidePool({ values, topology }: RuleContext): readonly RawFinding[] {
  if (!topology.hasEtcdStatefulSet) return []
  const controlPlanePoolPath = findConfiningSettingPath(values, controlPlaneSchedulingPath, requiresNodePool)
  if (!controlPlanePoolPath) return []
  const isEtcdInPool = findConfiningSettingPath(values, etcdSchedulingPath, requiresNodePool) !== null
  if (isEtcdInPool) return []
  const message = t`The control plane runs on selected nodes, but etcd may run on other nodes or stay Pending. Give etcd a node selector and tolerations too.`
  return [{ paths: [[...etcdSchedulingPath, 'nodeSelector'], controlPlanePoolPath], message }]
}

function requiresNodePool({ key, operator }: LabelRequirement): boolean {
  const requiresLabel = operator === 'In' || operator === 'Exists'
  return requiresLabel && canBePoolLabel(key)
}

/** Reports a node selector that contradicts the node affinity. CoreDNS has a further check of its own. */
function checkConflicts({ values }: RuleContext, workload: WorkloadWithPaths): readonly RawFinding[] {
  if (workload.name === 'CoreDNS') return checkCorednsConflicts(values, workload)
  return hasContradictoryNodeRules(workload) ? [reportAffinityConflict(workload)] : []
}

function reportAffinityConflict(workload: WorkloadWithPaths): RawFinding {
  const selectorPath = [...workload.schedulingPath, 'nodeSelector']
  const affinityPath = [...workload.schedulingPath, 'affinity', 'nodeAffinity']
  return {
    paths: [affinityPath, selectorPath],
    message: t`No node can match both the selector and the affinity, so the ${workload.podsDisplayName} stay Pending.`,
    severity: workload.name === 'CoreDNS' ? 'warning' : 'error',
    stops: 'its-pod',
    fix: fix.toConfirm(t`Remove the node affinity`, editValue.unset(affinityPath)),
  }
}

/** CoreDNS runs as a synced pod, so it gets the node selector of the tenants' pods in addition to its own. */
function checkCorednsConflicts(values: JsonObject, coredns: WorkloadWithPaths): readonly RawFinding[] {
  const tenantRequirements = readPoolRequirements(values, tenantNodeSelectorPath)
  const hasTenantPool = tenantRequirements.length > 0
  const tenantSelectorText = t`CoreDNS also gets the tenants’ node selector, ${formatLabelSelector(tenantRequirements)}.`
  if (hasContradictoryNodeRules(coredns)) {
    const finding = reportAffinityConflict(coredns)
    if (!hasTenantPool) return [finding]
    return [{ ...finding, message: `${tenantSelectorText} ${finding.message}` }]
  }
  if (!hasTenantPool) return []

  // With the same key, the tenants' value replaces that of CoreDNS.
  const replacedKeys = new Set(tenantRequirements.map(({ key }) => key))
  const selectorPath = [...coredns.schedulingPath, 'nodeSelector']
  const corednsRequirements = readPoolRequirements(values, selectorPath).filter(
    ({ key }) => !replacedKeys.has(key),
  )
  if (corednsRequirements.length === 0) return []
  return [
    {
      paths: [selectorPath, tenantNodeSelectorPath],
      title: t`CoreDNS needs a node of two pools`,
      message: `${tenantSelectorText} ${t`It stays Pending unless those nodes have ${formatLabelSelector(corednsRequirements)} too.`}`,
      fix: fix.toConfirm(t`Run CoreDNS on the tenants’ nodes`, editValue.unset(selectorPath)),
    },
  ]
}

function readPoolRequirements(values: JsonObject, selectorPath: Path): readonly LabelRequirement[] {
  return labelsToRequirements(read.object(values, selectorPath)).filter(requiresNodePool)
}

/** Reports a node affinity that is too large for us to evaluate, so that it does not seem to have passed. */
function checkAffinitySize({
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

function checkStoreOnSpotNodes(context: RuleContext): readonly RawFinding[] {
  const { values, topology, cluster } = context
  if (cluster.intent !== 'production' || topology.store.startsWith('external')) return []
  const storeSchedulingPath = topology.hasEtcdStatefulSet ? etcdSchedulingPath : controlPlaneSchedulingPath
  const spotSettingPath = findConfiningSettingPath(values, storeSchedulingPath, requiresSpotNodes)
  const message = t`The API will be unavailable when these spot nodes are reclaimed. Use on-demand nodes in production.`
  if (spotSettingPath) return [{ paths: [spotSettingPath], message }]

  const storeName = topology.hasEtcdStatefulSet ? 'etcd' : 'control plane'
  const store = listWorkloadsWithPaths(context).find(({ name }) => name === storeName)
  if (!store) return []
  const pool = findSelectedPool(context, store)
  // On a host that adds nodes, only a node group keeps the kind of its present nodes.
  const groupNodes = pool && !isOnDemandPoolLabel(pool.labelKey) ? pool.nodes : []
  const nodes = computeHostNodeFit(context, store)?.fitting ?? groupNodes
  if (nodes.length === 0 || !nodes.every(isSpotNode)) return []
  const poolPath = pool && findConfiningSettingPath(values, storeSchedulingPath, isPoolRequirement)
  if (!poolPath) {
    const cause = t`Only spot nodes can run the ${store.podsDisplayName}.`
    return [{ paths: [[...storeSchedulingPath, 'nodeSelector']], message: `${cause} ${message}` }]
  }
  const cause = t`All usable nodes of the pool ${formatPoolName(pool)} are spot nodes.`
  // The field "Node pool" shows the pool of the control plane, and writes it to etcd too.
  const fieldSettingPath = [...controlPlaneSchedulingPath, 'nodeSelector']
  const isInField = read.string(values, [...fieldSettingPath, pool.labelKey]) === pool.names.join()
  const fieldPath = [...(isInField ? fieldSettingPath : poolPath), 'POOL']
  return [{ paths: [poolPath], fieldPath, message: `${cause} ${message}` }]
}

function requiresSpotNodes({ key, operator, values: allowedValues }: LabelRequirement): boolean {
  if (operator !== 'In' || allowedValues.length === 0) return false
  const spotValue = spotLabels.get(key)
  return allowedValues.every((value) => value === spotValue)
}

// Builders for the examples of the rules.

function sqliteExample(scheduling: JsonObject): RuleExample {
  return { cluster: { intent: 'production' }, ...ruleExample.statefulSet({ scheduling }) }
}

function deployedEtcdExample(scheduling: { controlPlane: JsonObject; etcd: JsonObject }): RuleExample {
  return {
    cluster: { intent: 'production' },
    ...ruleExample.controlPlane({
      statefulSet: { scheduling: scheduling.controlPlane },
      backingStore: { etcd: { deploy: { enabled: true, statefulSet: { scheduling: scheduling.etcd } } } },
    }),
  }
}

function tenantPoolExample(tenantLabels: JsonObject, corednsScheduling: JsonObject): RuleExample {
  const corednsOverrides = { controlPlane: { coredns: { deployment: corednsScheduling } } }
  return { overrides: setAtPath(corednsOverrides, tenantNodeSelectorPath, tenantLabels) }
}

function buildCapacityAffinity(operator: string, ...values: readonly string[]): JsonObject {
  const nodeSelectorTerms = [{ matchExpressions: [{ key: 'karpenter.sh/capacity-type', operator, values }] }]
  return { affinity: { nodeAffinity: { [affinityListKeys.required]: { nodeSelectorTerms } } } }
}
