import { t } from '../../../../i18n/index.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { isSectionSwitchedOn, hasVirtualScheduler } from '../workloads/host-sync.ts'
import {
  checkEquivalentQuotaKeys,
  checkRequestQuotasAboveLimits,
  checkUncountedQuotaKeys,
  readEnabledQuota,
} from './ineffective-quota.ts'
import { computeQuotaOverhead } from './quota-overhead.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { skipWithPrivateNodes } from '../workloads/skip-with-private-nodes.ts'

// These rules report keys of the chart's ResourceQuota that do not limit what they seem to. The quota is in
// the host cluster, so it only counts the objects that vCluster syncs or creates there.

const quotaPath = splitDottedPath('policies.resourceQuota.quota')
const nodeSelectorPath = splitDottedPath('sync.fromHost.nodes.selector')
const proxyKubeletsByIpPath = splitDottedPath('networking.advanced.proxyKubelets.byIP')
const quotaDocs = 'https://kubernetes.io/docs/concepts/policy/resource-quotas/'

const uncountedKeysRule: Rule = {
  id: 'quota-never-counts',
  severity: 'warning',
  title: 'This quota does not limit workloads',
  why: 'The quota is in the host cluster, which gets the pods of Deployments and Jobs but not these objects. Devices count only with the prefix "requests.".',
  docs: [quotaDocs, 'loft-sh/vcluster pkg/controllers/resources/register.go@v0.36.1'],
  check: checkUncountedQuotaKeys,
  examples: {
    bad: [
      ruleExample.resourceQuota({ 'count/deployments.apps': 10 }),
      ruleExample.resourceQuota({ 'count/jobs.batch': 10 }),
      ruleExample.resourceQuota({ 'limits.nvidia.com/gpu': 2 }),
      ruleExample.resourceQuota({ 'nvidia.com/gpu': 2, 'requests.nvidia.com/gpu': 2 }),
    ],
    good: [
      ruleExample.resourceQuota({
        'requests.nvidia.com/gpu': 2,
        'gp3.storageclass.storage.k8s.io/requests.storage': '50Gi',
      }),
      ruleExample.resourceQuota({ 'count/ingresses.networking.k8s.io': 5 }),
    ],
  },
}

const equivalentKeysRule: Rule = {
  id: 'quota-default-twin-wins',
  severity: 'warning',
  hidesSameSettingFindingsOf: ['quota-merge'],
  title: 'A lower default quota still applies',
  why: 'Helm merges your quota with the chart defaults, which limit the same thing under another key. The lower amount applies.',
  docs: ['loft-sh/vcluster chart/values.yaml@v0.36.1', quotaDocs],
  check: checkEquivalentQuotaKeys,
  examples: {
    bad: [
      ruleExample.resourceQuota({ pods: 200 }),
      ruleExample.resourceQuota({ memory: '64Gi' }),
      ruleExample.resourceQuota({ pods: 21 }),
    ],
    good: [
      ruleExample.resourceQuota({ 'count/pods': 200 }),
      ruleExample.resourceQuota({ pods: 10 }),
      ruleExample.resourceQuota({ pods: 200, 'count/pods': 300 }),
      ruleExample.resourceQuota({ pods: 20 }),
    ],
  },
}

const cappedRequestsRule: Rule = {
  id: 'quota-requests-capped',
  severity: 'warning',
  hidesSameSettingFindingsOf: ['quota-merge'],
  title: 'The quota for limits caps the requests',
  why: 'The limit of a container is never below its request, so pods cannot request more than the quota allows for limits. Helm merges your quota with the chart defaults, which have one.',
  docs: ['loft-sh/vcluster chart/values.yaml@v0.36.1', quotaDocs],
  check: checkRequestQuotasAboveLimits,
  examples: {
    bad: [
      ruleExample.resourceQuota({ 'requests.cpu': 96, 'requests.memory': '384Gi' }),
      ruleExample.resourceQuota({ 'requests.cpu': 21 }),
      ruleExample.resourceQuota({ 'requests.ephemeral-storage': '1Ti' }),
      ruleExample.resourceQuota({ 'requests.cpu': 40, 'limits.cpu': 30 }),
    ],
    good: [
      ruleExample.resourceQuota({ 'requests.cpu': 20 }),
      ruleExample.resourceQuota({ 'requests.cpu': 96, 'limits.cpu': 96 }),
      ruleExample.resourceQuota({ 'requests.cpu': 96, 'limits.cpu': null }),
      ruleExample.resourceQuota({ 'limits.cpu': 8 }),
      ruleExample.resourceQuota({ cpu: 96 }),
    ],
  },
}

const nodeServicesRule: Rule = {
  id: 'quota-eaten-by-node-services',
  severity: 'warning',
  title: 'Nodes use up the Service quota',
  why: 'To reach each kubelet by IP address, vCluster creates one Service for each visible node. These count against the quota.',
  docs: ['loft-sh/vcluster pkg/controllers/resources/nodes/nodeservice/node_service.go@v0.36.1'],
  check(context) {
    const { values, cluster, host } = context
    const nodeCount = host?.nodes?.length ?? cluster.nodes
    const hasServicePerNode = seesAllNodes(values) && read.isTrue(values, proxyKubeletsByIpPath)
    if (nodeCount === null || !hasServicePerNode) return []
    return ['count/services', 'services'].flatMap((key) =>
      checkServiceQuotaLeavesRoom(context, key, nodeCount),
    )
  },
  examples: {
    bad: [nodeSyncExample(20), nodeSyncExample(4, { 'count/services': 7 })],
    good: [nodeSyncExample(3), nodeSyncExample(30, { 'count/services': 50 })],
  },
}

export const quotaKeyRules: readonly Rule[] = [
  uncountedKeysRule,
  equivalentKeysRule,
  cappedRequestsRule,
  nodeServicesRule,
].map(skipWithPrivateNodes)

/** Checks whether the virtual cluster shows all nodes of the host cluster. */
function seesAllNodes(values: JsonObject): boolean {
  if (!isSectionSwitchedOn(values, 'sync.fromHost.nodes')) return false
  if (read.isTrue(values, [...nodeSelectorPath, 'all'])) return true
  // A scheduler in the virtual cluster implies `selector.all`, unless labels select the nodes.
  const hasSelectorLabels = Object.keys(read.object(values, [...nodeSelectorPath, 'labels'])).length > 0
  return hasVirtualScheduler(values) && !hasSelectorLabels
}

/**
 * Reports a quota key for Services if the Services of the nodes and of the virtual cluster itself use it up.
 */
function checkServiceQuotaLeavesRoom(
  context: RuleContext,
  key: string,
  nodeCount: number,
): readonly RawFinding[] {
  const allowedServiceCount = quantityToNumber(readEnabledQuota(context)[key])
  if (allowedServiceCount === null) return []
  const overheadServiceCount = computeQuotaOverhead(context, key) ?? 0
  const takenServiceCount = nodeCount + overheadServiceCount
  if (takenServiceCount < allowedServiceCount) return []

  // The fix adds the taken Services, so that the whole current quota is left for workloads.
  const suggestedQuota = takenServiceCount + allowedServiceCount
  const keyPath = [...quotaPath, key]
  return [
    {
      paths: [keyPath, [...nodeSelectorPath, 'all'], proxyKubeletsByIpPath],
      missingFact: 'nodes',
      message: t`The quota allows ${allowedServiceCount} Services: the nodes take ${nodeCount}, and the virtual cluster itself ${overheadServiceCount}. None is left for workloads.`,
      fix: fix.toConfirm(t`Allow ${suggestedQuota} Services`, editValue.set(keyPath, suggestedQuota)),
      alternatives: [
        fix.toConfirm(t`Reach kubelets by host name only`, editValue.set(proxyKubeletsByIpPath, false)),
      ],
    },
  ]
}

function nodeSyncExample(nodeCount: number, quota: JsonObject = {}): RuleExample {
  const allNodesSync = { sync: { fromHost: { nodes: { enabled: true, selector: { all: true } } } } }
  return { ...ruleExample.resourceQuota(quota, allNodesSync), cluster: { nodes: nodeCount } }
}
