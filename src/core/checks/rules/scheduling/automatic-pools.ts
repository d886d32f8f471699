import { t } from '../../../../i18n/index.ts'
import { cloudDiskDrivers } from '../../../chart/facts/disks.ts'
import { getPoolLabel } from '../../../chart/facts/node-labels.ts'
import type { LabelRequirement } from '../../../cluster/needs/check.ts'
import { isTolerated } from '../../../cluster/needs/node-fit.ts'
import { listNodeRequirements } from '../../../cluster/needs/nodes.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { type WorkloadWithPaths, listWorkloadsWithPaths } from '../../../cluster/topology/scheduling.ts'
import { getDnsLocation, tenantNodeSelectorPath } from '../../../cluster/topology/workloads.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read, setAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editList, editValue, fix } from '../../engine/fixes.ts'
import type { RawFinding, Rule, RuleContext, RuleExample } from '../../engine/rule.ts'
import { corednsExample } from '../dns/coredns.ts'
import { runsOnHost } from '../host-cluster/host-nodes.ts'
import { findConfiningSetting } from './node-pools.ts'

// EKS Auto Mode and GKE Autopilot create nodes themselves. These rules check what their node pools and
// compute classes require of the pods that select them.

const autoModePoolLabel = getPoolLabel('eks', { isAutoMode: true })
const computeClassLabel = getPoolLabel('gke', { isAutoMode: true })

const systemPoolTaint = { key: 'CriticalAddonsOnly', effect: 'NoSchedule' }
const systemPoolToleration = { ...systemPoolTaint, operator: 'Exists' }

const requiresSystemPool = ({ key, operator, values }: LabelRequirement): boolean =>
  key === autoModePoolLabel && operator === 'In' && values.length === 1 && values[0] === 'system'

function checkSystemPool(context: RuleContext, workload: WorkloadWithPaths): readonly RawFinding[] {
  const isConfined = listNodeRequirements(workload.podSpec).every((term) => term.some(requiresSystemPool))
  if (!isConfined || isTolerated(systemPoolTaint, read.objectList(workload.podSpec, ['tolerations'])))
    return []
  // CoreDNS also gets the node selector of the tenants' pods.
  const causePath =
    findConfiningSetting(context.values, workload.schedulingPath, requiresSystemPool) ??
    tenantNodeSelectorPath
  const canTolerate = workload.name !== 'CoreDNS' || context.chartMinor >= 21
  const tolerationEdit = editList.append(
    context,
    [...workload.schedulingPath, 'tolerations'],
    systemPoolToleration,
  )
  return [
    {
      paths: [causePath],
      message: t`With EKS Auto Mode, the ${workload.podsDisplayName} stay Pending: they do not tolerate CriticalAddonsOnly. Choose another pool, or tolerate the taint.`,
      ...(context.cluster.platform === null && { missingFact: 'platform' as const }),
      ...(canTolerate && { fix: fix.toConfirm(t`Tolerate the taint`, tolerationEdit) }),
    },
  ]
}

const systemPool = { nodeSelector: { [autoModePoolLabel]: 'system' } }
const eksExample = (scheduling: JsonObject): RuleExample => ({
  ...ruleExample.statefulSet({ scheduling }),
  cluster: { platform: 'eks' },
})

const systemPoolRule: Rule = {
  id: 'eks-system-pool-tainted',
  severity: ({ cluster }) => (cluster.platform === 'eks' ? 'warning' : 'info'),
  title: 'The node pool "system" has a taint',
  why: 'EKS Auto Mode reserves its built-in pool "system" for critical add-ons. A Karpenter pool of your own with that name may have no taint.',
  docs: ['https://docs.aws.amazon.com/eks/latest/userguide/set-builtin-node-pools.html'],
  check(context) {
    const mayBeEks = (context.cluster.platform ?? 'eks') === 'eks'
    // Auto Mode is recognised by its disk driver, if the drivers were read.
    const mayBeAutoMode = context.host?.csiDrivers?.includes(cloudDiskDrivers.ebsAutoMode) ?? true
    if (!mayBeEks || !mayBeAutoMode) return []
    return listWorkloadsWithPaths(context)
      .filter((workload) => workload.replicas > 0 && runsOnHost(context, workload))
      .flatMap((workload) => checkSystemPool(context, workload))
  },
  examples: {
    bad: [
      eksExample(systemPool),
      ruleExample.etcdStatefulSet({
        scheduling: { ...systemPool, tolerations: [{ key: 'a', operator: 'Exists' }] },
      }),
      corednsExample({ deployment: systemPool }),
    ],
    good: [
      eksExample({ ...systemPool, tolerations: [systemPoolToleration] }),
      eksExample({ ...systemPool, tolerations: [{ operator: 'Exists' }] }),
      eksExample({ nodeSelector: { [autoModePoolLabel]: 'general-purpose' } }),
      eksExample({ nodeSelector: { 'eks.amazonaws.com/nodegroup': 'system' } }),
      { ...eksExample(systemPool), cluster: { platform: 'aks' } },
      { ...eksExample(systemPool), host: { csiDrivers: [cloudDiskDrivers.ebsAddOn] } },
    ],
  },
}

const dnsSelectorPath = [...paths.coredns, 'deployment', 'nodeSelector']
const computeClassExample = (name: string): RuleExample =>
  corednsExample({ deployment: { nodeSelector: { [computeClassLabel]: name } } })

const computeClassRule: Rule = {
  id: 'gke-compute-class-coredns',
  severity: 'warning',
  title: 'GKE may reject the CoreDNS pods',
  why: 'vCluster adds kubernetes.io/os to the node selector of CoreDNS. According to a report about another chart, GKE rejects that label beside a custom compute class.',
  docs: [
    'https://github.com/newrelic/newrelic-prometheus-configurator/issues/472',
    'loft-sh/vcluster pkg/coredns/template.go@v0.36.1',
  ],
  check({ values }) {
    // The node selector of the tenants' pods wins over that of CoreDNS.
    const path = [tenantNodeSelectorPath, dnsSelectorPath]
      .map((selectorPath) => [...selectorPath, computeClassLabel])
      .find((labelPath) => read.string(values, labelPath) !== '')
    const hasOwnManifests = read.string(values, [...paths.coredns, 'overwriteManifests']) !== ''
    if (!path || hasOwnManifests || getDnsLocation(values) !== 'pods') return []
    const className = read.string(values, path)
    // Only the predefined classes, such as Balanced, start with a capital. The report is not about them.
    const isPredefined = /^[A-Z]/.test(className)
    const isOwnSelector = path[0] === 'controlPlane'
    return [
      {
        paths: [path],
        message: t`CoreDNS selects both the compute class ${className} and kubernetes.io/os. If GKE rejects that, Service names do not resolve.`,
        ...(isPredefined && { severity: 'info' as const }),
        ...(isOwnSelector && { fix: fix.toConfirm(t`Remove it`, editValue.unset(path)) }),
      },
    ]
  },
  examples: {
    bad: [
      computeClassExample('vclusters'),
      computeClassExample('Balanced'),
      { overrides: setAtPath({}, tenantNodeSelectorPath, { [computeClassLabel]: 'tenants' }) },
    ],
    good: [
      {},
      ruleExample.statefulSet({ scheduling: { nodeSelector: { [computeClassLabel]: 'vclusters' } } }),
    ],
  },
}

export const automaticPoolRules: readonly Rule[] = [systemPoolRule, computeClassRule]
