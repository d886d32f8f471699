import { t } from '../../../../i18n/index.ts'
import { cloudDiskDrivers } from '../../../chart/facts/disks.ts'
import { getPoolLabel } from '../../../chart/facts/node-labels.ts'
import type { Taint } from '../../../cluster/host/host-facts.ts'
import { buildToleration } from '../../../cluster/host/node-pools.ts'
import type { LabelRequirement } from '../../../cluster/needs/check.ts'
import { isTolerated } from '../../../cluster/needs/node-fit.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import {
  type WorkloadWithPaths,
  listWorkloadsWithPaths,
} from '../../../cluster/topology/scheduling/scheduling.ts'
import { getDnsLocation, tenantNodeSelectorPath } from '../../../cluster/topology/workloads.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { read, setAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { nameAffectedPods, type PodsFinding } from '../../engine/same-cause.ts'
import type { Fix, RawFinding, Rule, RuleContext, RuleExample } from '../../engine/rule.ts'
import { corednsExample } from '../dns/coredns.ts'
import { runsOnHost } from '../host-cluster/host-nodes.ts'
import { findConfiningSettingPath } from './node-pools.ts'
import { listNodeLabelAlternatives } from '../../../cluster/needs/label-requirements.ts'

// EKS Auto Mode and GKE Autopilot create nodes themselves. These rules check what their node pools and
// compute classes require of the pods that select them.

const autoModePoolLabel = getPoolLabel('eks', { isAutoMode: true })
const computeClassLabel = getPoolLabel('gke', { isAutoMode: true })
const corednsSelectorPath = [...valuePaths.coredns, 'deployment', 'nodeSelector']

const systemPoolTaint = { key: 'CriticalAddonsOnly', effect: 'NoSchedule' }
const firstMinorWithCorednsTolerations = 21
/** Only the predefined compute classes, such as `Balanced`, start with a capital. */
const predefinedClassPattern = /^[A-Z]/

// Data for the examples of the rules.
const systemPoolScheduling = { nodeSelector: { [autoModePoolLabel]: 'system' } }

const systemPoolRule: Rule = {
  id: 'eks-system-pool-tainted',
  severity: ({ cluster }) => (cluster.platform === 'eks' ? 'warning' : 'info'),
  title: 'The node pool "system" has a taint',
  why: 'EKS Auto Mode reserves its built-in pool "system" for critical add-ons. A Karpenter pool of your own with that name may have no taint.',
  docs: ['https://docs.aws.amazon.com/eks/latest/userguide/set-builtin-node-pools.html'],
  check: (context) =>
    nameAffectedPods(
      listWorkloadsWithPaths(context)
        .filter((workload) => workload.replicas > 0 && runsOnHost(context, workload))
        .flatMap((workload) => checkSystemPool(context, workload)),
    ),
  examples: {
    bad: [
      eksExample(systemPoolScheduling),
      ruleExample.etcdStatefulSet({
        scheduling: { ...systemPoolScheduling, tolerations: [{ key: 'a', operator: 'Exists' }] },
      }),
      corednsExample({ deployment: systemPoolScheduling }),
    ],
    good: [
      eksExample({ ...systemPoolScheduling, tolerations: [buildToleration(systemPoolTaint)] }),
      eksExample({ ...systemPoolScheduling, tolerations: [{ operator: 'Exists' }] }),
      eksExample({ nodeSelector: { [autoModePoolLabel]: 'general-purpose' } }),
      eksExample({ nodeSelector: { 'eks.amazonaws.com/nodegroup': 'system' } }),
      { ...eksExample(systemPoolScheduling), cluster: { platform: 'aks' } },
      { ...eksExample(systemPoolScheduling), host: { csiDrivers: [cloudDiskDrivers.ebsAddOn] } },
    ],
  },
}

const computeClassRule: Rule = {
  id: 'gke-compute-class-coredns',
  severity: 'warning',
  title: 'GKE may reject the CoreDNS pods',
  why: 'vCluster adds kubernetes.io/os to the node selector of CoreDNS. According to a report about another chart, GKE rejects that label beside a custom compute class.',
  docs: [
    'https://github.com/newrelic/newrelic-prometheus-configurator/issues/472',
    'loft-sh/vcluster pkg/coredns/template.go@v0.36.1',
  ],
  check: checkCorednsComputeClass,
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

/** Checks whether a workload can run only in a pool that may be the pool `system` of EKS Auto Mode. */
export function isInEksSystemPool({ cluster, host }: RuleContext, { podSpec }: WorkloadWithPaths): boolean {
  const mayBeEks = (cluster.platform ?? 'eks') === 'eks'
  // Auto Mode is recognised by its disk driver, if the drivers were read.
  const mayBeAutoMode = host?.csiDrivers?.includes(cloudDiskDrivers.ebsAutoMode) ?? true
  // Each alternative is the node selector together with one term of the node affinity. A node must meet all
  // requirements of one alternative. There is always at least one alternative.
  const alternatives = listNodeLabelAlternatives(podSpec)
  return mayBeEks && mayBeAutoMode && alternatives.every((labels) => labels.some(requiresSystemPool))
}

/** Reports a workload that can run only in the pool `system`, but does not tolerate its taint. */
function checkSystemPool(context: RuleContext, workload: WorkloadWithPaths): readonly PodsFinding[] {
  if (!isInEksSystemPool(context, workload)) return []
  const tolerations = read.objectList(workload.podSpec, ['tolerations'])
  if (isTolerated(systemPoolTaint, tolerations)) return []

  const ownSettingPath = findConfiningSettingPath(context.values, workload.schedulingPath, requiresSystemPool)
  const tolerateFix = buildTolerateFix(context, workload, systemPoolTaint)
  return [
    {
      workload,
      // If no setting of its own confines the workload, it is CoreDNS, which also gets the node selector of
      // the tenants' pods.
      paths: [ownSettingPath ?? tenantNodeSelectorPath],
      fieldPath: [...workload.schedulingPath, 'tolerations', 'TAINT'],
      describe: (pods) =>
        t`With EKS Auto Mode, the ${pods} stay Pending: they do not tolerate CriticalAddonsOnly. Choose another pool, or tolerate the taint.`,
      ...(context.cluster.platform === null && { missingFact: 'platform' }),
      ...(tolerateFix && { fix: tolerateFix }),
    },
  ]
}

/** Returns null if the chart has no tolerations for the workload. */
export function buildTolerateFix(
  context: RuleContext,
  workload: WorkloadWithPaths,
  taint: Taint,
): Fix | null {
  if (workload.name === 'CoreDNS' && context.chartMinor < firstMinorWithCorednsTolerations) return null
  const path = [...workload.schedulingPath, 'tolerations']
  // The form takes the first toleration for that of the pool.
  const tolerations = [buildToleration(taint), ...read.list(context.values, path)]
  return fix.toConfirm(t`Tolerate the taint`, editValue.set(path, tolerations))
}

function requiresSystemPool({ key, operator, values }: LabelRequirement): boolean {
  const allowsOnlySystem = operator === 'In' && values.length === 1 && values[0] === 'system'
  return key === autoModePoolLabel && allowsOnlySystem
}

function checkCorednsComputeClass({ values }: RuleContext): readonly RawFinding[] {
  const tenantLabelPath = [...tenantNodeSelectorPath, computeClassLabel]
  const corednsLabelPath = [...corednsSelectorPath, computeClassLabel]
  // The node selector of the tenants' pods wins over that of CoreDNS.
  const isSelectedForTenants = read.string(values, tenantLabelPath) !== ''
  const labelPath: Path = isSelectedForTenants ? tenantLabelPath : corednsLabelPath
  const className = read.string(values, labelPath)
  if (className === '') return []
  const hasCustomManifests = read.string(values, [...valuePaths.coredns, 'overwriteManifests']) !== ''
  if (hasCustomManifests || getDnsLocation(values) !== 'pods') return []

  let finding: RawFinding = {
    paths: [labelPath],
    message: t`CoreDNS selects both the compute class ${className} and kubernetes.io/os. If GKE rejects that, Service names do not resolve.`,
  }
  // The report that this rule is based on is not about the predefined classes.
  if (predefinedClassPattern.test(className)) finding = { ...finding, severity: 'info' }
  // Removing the label from the tenants' selector would move all their pods too, so that is not offered.
  if (isSelectedForTenants) return [finding]
  return [{ ...finding, fix: fix.toConfirm(t`Remove it`, editValue.unset(labelPath)) }]
}

// Builders for the examples of the rules.

function eksExample(scheduling: JsonObject): RuleExample {
  return { ...ruleExample.statefulSet({ scheduling }), cluster: { platform: 'eks' } }
}

function computeClassExample(className: string): RuleExample {
  return corednsExample({ deployment: { nodeSelector: { [computeClassLabel]: className } } })
}
