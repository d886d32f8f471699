import { t } from '../../../../i18n/index.ts'
import { normaliseQuotaKey } from '../../../cluster/topology/resources/quota-usage.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../../cluster/topology/resources/resources.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { Json, JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { toShortText } from '../../engine/wording.ts'
import { computeQuotaOverhead, countFittingTenantPods, formatQuotaAmount } from './quota-overhead.ts'
import { findQuotaOutageScope } from './quota-outage.ts'
import { hasPrivateNodes } from '../../../cluster/topology/paths.ts'

// The chart's ResourceQuota also counts the virtual cluster itself: the pods, Secrets and other objects of
// the control plane. These rules report a quota that is too small for this overhead, or that leaves nothing
// for tenants.

const quotaPath = splitDottedPath('policies.resourceQuota.quota')

// The examples share these settings.
const largeResources = { cpu: '4', memory: '8Gi' }
const twoReplicas = {
  controlPlane: {
    backingStore: { etcd: { deploy: { enabled: true } } },
    statefulSet: { highAvailability: { replicas: 2 } },
  },
}

export const quotaTooSmallRule: Rule = {
  id: 'quota-too-small',
  severity: 'error',
  hiddenIfSeveralEnabled: 'backing-stores', // Several backing stores are an error of their own.
  title: 'Quota is too small for the virtual cluster',
  why: 'Its own pods, Secrets, Services and other objects count against the quota of the namespace, in addition to the workloads. Kubernetes rejects objects that exceed it.',
  docs: ['loft-sh/vcluster chart/templates/resourcequota.yaml@v0.36.1'],
  check(context) {
    if (!isPolicyRendered(context, policyEnabledPaths.resourceQuota)) return []
    const quota = read.object(context.values, quotaPath)
    return Object.entries(quota).flatMap(([key, quantity]) => checkOverheadFits(context, key, quantity))
  },
  examples: {
    bad: [
      ruleExample.resourceQuota({ 'count/pods': 1 }),
      ruleExample.resourceQuota({ 'requests.storage': '1Gi' }),
      ruleExample.resourceQuota({ 'count/secrets': 3 }),
      ruleExample.resourceQuota({ secrets: 2 }),
      ruleExample.resourceQuota({ 'count/statefulsets.apps': 0 }),
      ruleExample.resourceQuota({ 'count/services': 2 }),
      ruleExample.resourceQuota({ 'count/configmaps': 0 }),
      ruleExample.resourceQuota({ persistentvolumeclaims: 0 }),
      ruleExample.resourceQuota(
        {},
        {
          controlPlane: {
            backingStore: { etcd: { embedded: { enabled: true } } },
            statefulSet: {
              highAvailability: { replicas: 3 },
              resources: { requests: largeResources, limits: largeResources },
            },
          },
        },
      ),
      ruleExample.resourceQuota({ 'count/serviceaccounts': 2 }),
      ruleExample.resourceQuota({ 'count/controllerrevisions.apps': 0 }),
      ruleExample.resourceQuota({ 'count/replicasets.apps': 0 }, twoReplicas),
      ruleExample.resourceQuota({ 'count/leases.coordination.k8s.io': 0 }, twoReplicas),
      {
        ...ruleExample.resourceQuota({ 'count/leases.coordination.k8s.io': 0 }),
        chart: '0.37',
        version: '0.37.7',
      },
    ],
    good: [
      ruleExample.resourceQuota({}),
      ruleExample.resourceQuota({
        'count/pods': 2,
        'count/secrets': 4,
        'count/services': 3,
        'count/statefulsets.apps': 1,
      }),
      ruleExample.resourceQuota({ 'count/deployments.apps': 0, 'count/widgets.example.com': 0 }),
      {},
      ruleExample.resourceQuota({ 'count/serviceaccounts': 3, 'count/controllerrevisions.apps': 1 }),
      {
        ...ruleExample.resourceQuota({ 'count/leases.coordination.k8s.io': 0 }),
        chart: '0.37',
        version: '0.37.6',
      },
      { ...ruleExample.resourceQuota({ 'count/configmaps': 3 }), chart: '0.36' },
      ruleExample.resourceQuota(
        { 'count/leases.coordination.k8s.io': 1, 'count/replicasets.apps': 1 },
        twoReplicas,
      ),
      { ...ruleExample.resourceQuota({ 'count/secrets': 3 }), cluster: { tool: 'argo-cd' } },
    ],
  },
}

export const quotaWithoutRoomRule: Rule = {
  id: 'quota-no-room',
  severity: 'warning',
  hiddenIfSeveralEnabled: 'backing-stores',
  stops: 'workloads',
  title: 'Quota leaves no room for tenants',
  why: 'The control plane, etcd and CoreDNS count against the quota. Kubernetes rejects a pod of a tenant that does not fit into the rest.',
  docs: ['loft-sh/vcluster chart/templates/resourcequota.yaml@v0.36.1'],
  check(context) {
    if (!isPolicyRendered(context, policyEnabledPaths.resourceQuota) || hasPrivateNodes(context.values))
      return []
    const quota = read.object(context.values, quotaPath)
    return Object.entries(quota).flatMap(([key, quantity]) => checkTenantPodFits(context, key, quantity))
  },
  examples: {
    bad: [
      ruleExample.resourceQuota({ 'limits.cpu': 2 }, buildCpuLimitOverrides('1')),
      ruleExample.resourceQuota({ 'count/pods': 2 }),
      ruleExample.resourceQuota({ pods: 2 }),
    ],
    good: [
      ruleExample.resourceQuota({ 'limits.cpu': 3 }, buildCpuLimitOverrides('1')),
      ruleExample.resourceQuota({ 'count/pods': 3 }),
      ruleExample.resourceQuota({}),
    ],
  },
}

function checkOverheadFits(context: RuleContext, key: string, quantity: Json): readonly RawFinding[] {
  const allowedAmount = quantityToNumber(quantity)
  if (allowedAmount === null) return []
  const overhead = computeQuotaOverhead(context, key)
  if (overhead === null || overhead <= allowedAmount) return []
  const message = t`The quota allows ${toShortText(quantity)} of ${key}; the virtual cluster itself needs ${formatQuotaAmount(key, overhead)}.`
  return [{ paths: [[...quotaPath, key]], message, stops: findQuotaOutageScope(context, key, allowedAmount) }]
}

function checkTenantPodFits(context: RuleContext, key: string, quantity: Json): readonly RawFinding[] {
  // A pod can run without a Service.
  if (normaliseQuotaKey(key) === 'count/services') return []
  // This is null if it is unknown. It is negative if the overhead exceeds the quota, which `quota-too-small`
  // reports.
  const fittingPodCount = countFittingTenantPods(context, key)
  const isFilledByOverhead = fittingPodCount === 0
  if (!isFilledByOverhead) return []

  const overhead = computeQuotaOverhead(context, key) ?? 0
  // The fix adds the overhead, so that the amount which the user chose is left for tenants.
  const largerQuantity = formatQuotaAmount(key, overhead + (quantityToNumber(quantity) ?? 0))
  const keyPath = [...quotaPath, key]
  const paths: Path[] = [keyPath]
  // A key such as `limits.cpu` is also a resource setting of the control plane.
  if (key.includes('.')) paths.push(splitDottedPath(`controlPlane.statefulSet.resources.${key}`))
  return [
    {
      paths,
      message: t`The virtual cluster itself takes ${formatQuotaAmount(key, overhead)} of ${toShortText(quantity)} ${key}, so no pod of a tenant fits into the quota.`,
      fix: fix.toConfirm(t`Set ${key} to ${largerQuantity}`, editValue.set(keyPath, largerQuantity)),
    },
  ]
}

function buildCpuLimitOverrides(cpu: string): JsonObject {
  return { controlPlane: { statefulSet: { resources: { limits: { cpu } } } } }
}
