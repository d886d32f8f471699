import { t } from '../../../../i18n/index.ts'
import {
  isPolicyRendered,
  policyEnabledPaths,
  computeResourceNames,
} from '../../../cluster/topology/resources.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { Json, JsonObject } from '../../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { isFeatureEnabled, hasVirtualScheduler } from '../workloads/host-sync.ts'
import { computeChartQuotaUse, readWrittenQuota } from './quota-use.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { skipWithPrivateNodes } from '../workloads/synced-only.ts'
import { formatValueForMessage } from '../../engine/wording.ts'

// These rules report keys of the chart's ResourceQuota that do not limit what they seem to. The quota is in
// the host cluster, so it only counts the objects that vCluster syncs or creates there.

const quotaPath = splitDottedPath('policies.resourceQuota.quota')
const quotaDocs = 'https://kubernetes.io/docs/concepts/policy/resource-quotas/'

/** Returns the amounts of the quota, or an empty object if the chart does not create it. */
const readQuotaAmounts = (context: RuleContext): JsonObject =>
  isPolicyRendered(context, policyEnabledPaths.resourceQuota) ? read.object(context.values, quotaPath) : {}

const buildRenameKeyFix = (newKey: string, oldKey: string, amount: Json) =>
  fix.toConfirm(
    t`Use ${newKey}`,
    editValue.unset([...quotaPath, oldKey]),
    editValue.set([...quotaPath, newKey], amount),
  )

/**
 * Matches the quota keys of built-in kinds that stay in the virtual cluster, such as `count/jobs` or
 * `count/jobs.batch`. It captures the part after `count/`.
 */
const neverSyncedPattern =
  /^replicationcontrollers$|^count\/((?:deployments|statefulsets|daemonsets|replicasets|controllerrevisions)(?:\.apps)?|(?:cron)?jobs(?:\.batch)?|horizontalpodautoscalers(?:\.autoscaling)?|role(?:binding)?s(?:\.rbac\.authorization\.k8s\.io)?|leases\.coordination\.k8s\.io|replicationcontrollers|podtemplates|namespaces)$/

/**
 * Checks whether a key names a device, such as `nvidia.com/gpu`, in a form that Kubernetes does not count.
 */
const isUncountedDevice = (key: string): boolean =>
  key.includes('/') &&
  !/^count\/|^requests\.|\.(?:storageclass\.storage|deviceclass\.resource)\.k8s\.io\//.test(key)

const neverCountsRule: Rule = {
  id: 'quota-never-counts',
  severity: 'warning',
  title: 'This quota does not limit workloads',
  why: 'The quota is in the host cluster, which gets the pods of Deployments and Jobs but not these objects. Devices count only with the prefix "requests.".',
  docs: [quotaDocs, 'loft-sh/vcluster pkg/controllers/resources/register.go@v0.36.1'],
  check(context) {
    const amounts = readQuotaAmounts(context)
    return Object.entries(amounts).flatMap(([key, amount]): RawFinding[] => {
      if (amount === null) return []
      const path = [...quotaPath, key]
      const removeFix = fix.toConfirm(t`Remove it`, editValue.unset(path))
      if (isUncountedDevice(key)) {
        const countedKey = `requests.${key.replace(/^limits\./, '')}`
        const message = t`Kubernetes never counts ${key}, only ${countedKey}.`
        return [
          {
            paths: [path],
            message,
            fix: countedKey in amounts ? removeFix : buildRenameKeyFix(countedKey, key, amount),
          },
        ]
      }
      const kindMatch = neverSyncedPattern.exec(key)
      if (!kindMatch) return []
      const [, resource = key] = kindMatch
      const isSyncedAsCustomResource = read.isTrue(context.values, [
        'sync',
        'toHost',
        'customResources',
        resource,
        'enabled',
      ])
      if (isSyncedAsCustomResource) return []
      const message = t`${key} limits nothing in the virtual cluster, because this kind is never synced. Limit count/pods instead.`
      return [{ paths: [path], message, fix: removeFix }]
    })
  },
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

/**
 * Pairs each short key with the key in the chart defaults that limits the same thing, such as `pods` and
 * `count/pods`.
 */
const equivalentKeys = [
  ...['pods', 'services', 'secrets', 'configmaps', 'persistentvolumeclaims'].map(
    (key) => [key, `count/${key}`] as const,
  ),
  ...['cpu', 'memory', 'ephemeral-storage'].map((key) => [key, `requests.${key}`] as const),
]

const lowerDefaultRule: Rule = {
  id: 'quota-default-twin-wins',
  severity: 'warning',
  hidesSameSettingFindingsOf: ['quota-merge'],
  title: 'A lower default quota still applies',
  why: 'Helm merges your quota with the chart defaults, which limit the same thing under another key. The lower amount applies.',
  docs: ['loft-sh/vcluster chart/values.yaml@v0.36.1', quotaDocs],
  check(context) {
    const amounts = readQuotaAmounts(context)
    return equivalentKeys.flatMap(([key, defaultKey]) => {
      const userAmount = amounts[key] ?? null
      const defaultKeyAmount = amounts[defaultKey]
      const isDefault = defaultKeyAmount === getAtPath(context.catalog.defaults, [...quotaPath, defaultKey])
      const isUserAmountHigher =
        (quantityToNumber(userAmount) ?? 0) > (quantityToNumber(defaultKeyAmount) ?? Infinity)
      if (!isDefault || !isUserAmountHigher) return []
      const problem = {
        paths: [key, defaultKey].map((quotaKey) => [...quotaPath, quotaKey]),
        fix: buildRenameKeyFix(defaultKey, key, userAmount),
      }
      if (defaultKey in readWrittenQuota(context)) {
        const message = t`${key} is ${formatValueForMessage(userAmount)}, but ${defaultKey}: ${formatValueForMessage(defaultKeyAmount)} limits the same thing.`
        return [{ ...problem, title: t`The lower of two quotas applies`, message }]
      }
      const message = t`You set ${key} to ${formatValueForMessage(userAmount)}, but the default ${defaultKey}: ${formatValueForMessage(defaultKeyAmount)} still applies.`
      return [{ ...problem, message }]
    })
  },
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

/** Reports a raised quota for the requests of a resource that the quota for its limits keeps out of reach. */
function checkRequestQuota(context: RuleContext, resource: string): readonly RawFinding[] {
  const amounts = readQuotaAmounts(context)
  const isDefault = (key: string): boolean =>
    amounts[key] === getAtPath(context.catalog.defaults, [...quotaPath, key])
  const limitKey = `limits.${resource}`
  const limitAmount = quantityToNumber(amounts[limitKey]) ?? Infinity
  // `cpu` means the same as `requests.cpu`. If either is within the limits, it is the one that applies.
  const requestKeys = [`requests.${resource}`, resource].filter((key) => (amounts[key] ?? null) !== null)
  const isOutOfReach = requestKeys.every((key) => (quantityToNumber(amounts[key]) ?? 0) > limitAmount)
  const requestKey = requestKeys.find((key) => !isDefault(key))
  if (!isOutOfReach || requestKey === undefined) return []

  const requested = formatValueForMessage(amounts[requestKey])
  const limit = formatValueForMessage(amounts[limitKey])
  const problem = {
    paths: [requestKey, limitKey].map((key) => [...quotaPath, key]),
    fix: fix.toConfirm(
      t`Set ${limitKey} to ${requested}`,
      editValue.set([...quotaPath, limitKey], amounts[requestKey] ?? null),
    ),
  }
  if (isDefault(limitKey)) {
    const message = t`You set ${requestKey} to ${requested}, but the default ${limitKey}: ${limit} still applies.`
    return [{ ...problem, message }]
  }
  // The user chose both amounts, so the lower one may be intended.
  const message = t`${requestKey} is ${requested}, but ${limitKey}: ${limit} is used up first.`
  return [{ ...problem, severity: 'info', message }]
}

const cappedRequestsRule: Rule = {
  id: 'quota-requests-capped',
  severity: 'warning',
  hidesSameSettingFindingsOf: ['quota-merge'],
  title: 'The quota for limits caps the requests',
  why: 'The limit of a container is never below its request, so pods cannot request more than the quota allows for limits. Helm merges your quota with the chart defaults, which have one.',
  docs: ['loft-sh/vcluster chart/values.yaml@v0.36.1', quotaDocs],
  check: (context) => computeResourceNames.flatMap((resource) => checkRequestQuota(context, resource)),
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

const nodeSelectorPath = splitDottedPath('sync.fromHost.nodes.selector')
const proxyKubeletsByIpPath = splitDottedPath('networking.advanced.proxyKubelets.byIP')

/** A scheduler in the virtual cluster implies `selector.all`, unless labels select the nodes. */
const seesAllNodes = (values: JsonObject): boolean =>
  isFeatureEnabled(values, 'sync.fromHost.nodes') &&
  (read.isTrue(values, [...nodeSelectorPath, 'all']) ||
    (hasVirtualScheduler(values) &&
      Object.keys(read.object(values, [...nodeSelectorPath, 'labels'])).length === 0))

const nodeSyncExample = (nodeCount: number, amounts: JsonObject = {}): RuleExample => ({
  ...ruleExample.resourceQuota(amounts, {
    sync: { fromHost: { nodes: { enabled: true, selector: { all: true } } } },
  }),
  cluster: { nodes: nodeCount },
})

const nodeServicesRule: Rule = {
  id: 'quota-eaten-by-node-services',
  severity: 'warning',
  title: 'Nodes use up the Service quota',
  why: 'To reach each kubelet by IP address, vCluster creates one Service for each visible node. These count against the quota.',
  docs: ['loft-sh/vcluster pkg/controllers/resources/nodes/nodeservice/node_service.go@v0.36.1'],
  check(context) {
    const { values, cluster, host } = context
    const nodeCount = host?.nodes?.length ?? cluster.nodes
    if (nodeCount === null || !seesAllNodes(values) || !read.isTrue(values, proxyKubeletsByIpPath)) return []
    return ['count/services', 'services'].flatMap((key): RawFinding[] => {
      const allowedServices = quantityToNumber(readQuotaAmounts(context)[key])
      const chartServices = computeChartQuotaUse(context, key) ?? 0
      if (allowedServices === null || nodeCount + chartServices < allowedServices) return []
      const path = [...quotaPath, key]
      const suggestedQuota = nodeCount + chartServices + allowedServices
      return [
        {
          paths: [path, [...nodeSelectorPath, 'all'], proxyKubeletsByIpPath],
          missingFact: 'nodes',
          message: t`The quota allows ${allowedServices} Services: the nodes take ${nodeCount}, and the virtual cluster itself ${chartServices}. None is left for workloads.`,
          fix: fix.toConfirm(t`Allow ${suggestedQuota} Services`, editValue.set(path, suggestedQuota)),
          alternatives: [
            fix.toConfirm(t`Reach kubelets by host name only`, editValue.set(proxyKubeletsByIpPath, false)),
          ],
        },
      ]
    })
  },
  examples: {
    bad: [nodeSyncExample(20), nodeSyncExample(4, { 'count/services': 7 })],
    good: [nodeSyncExample(3), nodeSyncExample(30, { 'count/services': 50 })],
  },
}

export const quotaKeyRules: readonly Rule[] = [
  neverCountsRule,
  lowerDefaultRule,
  cappedRequestsRule,
  nodeServicesRule,
].map(skipWithPrivateNodes)
