import { t } from '../../../../i18n/index.ts'
import {
  computeContainerQuotaUsage,
  isInReleaseNamespace,
  computeQuotaUsage,
  normaliseQuotaKey,
} from '../../../cluster/topology/quota-share.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../../cluster/topology/resources.ts'
import { getDnsLocation } from '../../../cluster/topology/workloads.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { JsonObject } from '../../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { installerTraitsById } from '../../../tool-names.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { listRenderedObjects } from '../manifests/rendered-objects.ts'
import type { Rule, RuleContext } from '../../engine/rule.ts'
import { formatValueForMessage } from '../../engine/wording.ts'

// The chart's ResourceQuota also counts the virtual cluster itself: the pods, Secrets and other objects of
// the control plane. This file computes that share, and has the rules that report a quota which is too small
// for it.

const quotaPath = splitDottedPath('policies.resourceQuota.quota')

/** Returns the quota as written in the user's file, including amounts that repeat a chart default. */
export const readWrittenQuota = ({ overridesAsWritten, overrides }: RuleContext): JsonObject =>
  read.object(overridesAsWritten ?? overrides, quotaPath)

/** Helm creates these kinds no later than the ResourceQuota, so the quota cannot reject them. */
const isCreatedBeforeQuota = (kind: string): boolean =>
  ['Namespace', 'NetworkPolicy', 'ResourceQuota'].includes(kind)

/** Returns the name under which a quota counts such objects: `services`, `statefulsets.apps`. */
function toResourceName(object: JsonObject): string {
  const kind = read.string(object, ['kind']).toLowerCase()
  // Forms the plural: `policy` becomes `policies`, and `ingress` becomes `ingresses`.
  const stem = kind.replace(/(?<![aeiou])y$/, 'ie').replace(/s$/, 'se')
  const plural = kind === 'endpoints' ? kind : `${stem}s`
  // The core API has no group: its `apiVersion` is just `v1`.
  const [group = '', version] = read.string(object, ['apiVersion']).split('/')
  return version === undefined ? plural : `${plural}.${group}`
}

/**
 * Counts the objects that the control plane, its controllers and Kubernetes create in the namespace after the
 * installation. Sources: pkg/certs/ensure.go, pkg/setup/controllers.go and pkg/leaderelection of
 * loft-sh/vcluster v0.36.1; the others were counted with Kubernetes 1.34.3 and Helm 4.2.0.
 */
function countRuntimeObjects(context: RuleContext): readonly (readonly [resource: string, count: number])[] {
  const { values, topology, chartMinor, release, cluster } = context
  const tool = cluster.previous?.installer?.tool ?? cluster.tool
  const hasCertificateSecret =
    chartMinor >= 33 ||
    !['k3s', 'k0s'].some((name) => read.isTrue(values, ['controlPlane', 'distro', name, 'enabled']))
  const hasDns = getDnsLocation(values) !== 'none'
  const exportedSecrets = read
    .objectList(values, splitDottedPath('exportKubeConfig.additionalSecrets'))
    .filter((secret) => ['', release.namespace].includes(read.string(secret, ['namespace'])))
  const exportedNames = new Set(
    exportedSecrets.map((secret) => read.string(secret, ['name'])).filter((name) => name !== ''),
  )
  const helmSecrets = tool && installerTraitsById[tool].onlyRenders ? 0 : 1
  return [
    // The kubeconfig, the certificates, exported kubeconfigs, and Helm's release Secret, which Argo CD does
    // not create.
    ['secrets', 1 + (hasCertificateSecret ? 1 : 0) + exportedNames.size + helmSecrets],
    // The host cluster's root certificate. CoreDNS adds 2: the virtual cluster's root certificate, and its
    // configuration.
    ['configmaps', 1 + (getDnsLocation(values) === 'pods' ? 2 : 0)],
    ['serviceaccounts', 1],
    ['services', hasDns ? 1 : 0],
    ['leases.coordination.k8s.io', topology.controlPlaneReplicas > 1 ? 1 : 0],
  ]
}

/** Counts the objects of the virtual cluster itself, by resource name. */
function countChartObjects(context: RuleContext): ReadonlyMap<string, number> {
  const counts = new Map<string, number>()
  const add = (resource: string, count: number): void => {
    counts.set(resource, (counts.get(resource) ?? 0) + count)
  }
  const objects = listRenderedObjects(context).filter(
    (object) =>
      !isCreatedBeforeQuota(read.string(object, ['kind'])) &&
      isInReleaseNamespace(object, context.release.namespace),
  )
  for (const object of objects) {
    add(toResourceName(object), 1)
    if (object['kind'] === 'StatefulSet') add('controllerrevisions.apps', 1)
    if (object['kind'] === 'Deployment') add('replicasets.apps', 1)
  }
  for (const [resource, count] of countRuntimeObjects(context)) add(resource, count)
  add('endpoints', counts.get('services') ?? 0)
  add('endpointslices.discovery.k8s.io', counts.get('services') ?? 0)
  return counts
}

/**
 * Matches the quota keys that `computeQuotaUsage` computes from pods and volume claims, such as `limits.cpu`,
 * `requests.storage` and `count/pods`.
 */
const workloadKeyPattern =
  /^(?:(?:requests|limits)\.(?:cpu|memory|ephemeral-storage)|(?:.+\.storageclass\.storage\.k8s\.io\/)?requests\.storage|(?:count|.+\.storageclass\.storage\.k8s\.io)\/persistentvolumeclaims|count\/pods)$/

/**
 * Computes how much of a quota key the virtual cluster itself uses, or null if that is unknown. Both `pods`
 * and `count/pods` are accepted.
 */
export function computeChartQuotaUse(context: RuleContext, writtenKey: string): number | null {
  const key = normaliseQuotaKey(writtenKey)
  const objects = listRenderedObjects(context)
  if (objects.length === 0) return null
  if (workloadKeyPattern.test(key))
    return computeQuotaUsage(objects, context.values, context.release.namespace).get(key) ?? 0
  return key.startsWith('count/') ? (countChartObjects(context).get(key.slice('count/'.length)) ?? 0) : null
}

/**
 * Counts the tenant pods that fit into a quota key beside the virtual cluster itself. It assumes one
 * container per pod, with the LimitRange defaults. For `count/services`, it counts Services. Returns null if
 * it cannot be computed.
 */
export function countFittingTenantPods(context: RuleContext, key: string): number | null {
  const [, bound, resource = ''] =
    /^(requests|limits)\.(cpu|memory|ephemeral-storage)$/.exec(normaliseQuotaKey(key)) ?? []
  const isCount = ['count/pods', 'count/services'].includes(normaliseQuotaKey(key))
  // For any other key, the amount is 0, which stands for unknown.
  const countPerPod = isCount ? 1 : 0
  const amountPerPod =
    bound === 'requests' || bound === 'limits'
      ? computeContainerQuotaUsage(context.values, {}, bound, resource)
      : countPerPod
  const allowedAmount = quantityToNumber(getAtPath(context.values, [...quotaPath, key]) ?? undefined)
  const neededAmount = allowedAmount === null || !amountPerPod ? null : computeChartQuotaUse(context, key)
  if (allowedAmount === null || neededAmount === null) return null
  // The epsilon absorbs floating-point error in fractions of a CPU, such as 0.1.
  return Math.floor((allowedAmount - neededAmount) / amountPerPod + 1e-9)
}

/** Formats an amount: bytes in Mi or Gi, anything else with up to three decimals. */
export function formatQuotaAmount(key: string, amount: number): string {
  if (!/memory|storage$/.test(key)) return String(Math.ceil(amount * 1000) / 1000)
  const mebibytes = amount / 1024 ** 2
  return mebibytes >= 1024 ? `${Math.ceil((mebibytes / 1024) * 100) / 100}Gi` : `${Math.ceil(mebibytes)}Mi`
}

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
  skipIfAmbiguous: 'store',
  title: 'Quota is too small for the virtual cluster',
  why: 'Its own pods, Secrets, Services and other objects count against the quota of the namespace, in addition to the workloads. Kubernetes rejects objects that exceed it.',
  docs: ['loft-sh/vcluster chart/templates/resourcequota.yaml@v0.36.1'],
  check(context) {
    if (!isPolicyRendered(context, policyEnabledPaths.resourceQuota)) return []
    return Object.entries(read.object(context.values, quotaPath)).flatMap(([key, configuredAmount]) => {
      const allowedAmount = configuredAmount === null ? null : quantityToNumber(configuredAmount)
      const neededAmount = allowedAmount === null ? null : computeChartQuotaUse(context, key)
      if (allowedAmount === null || neededAmount === null || neededAmount <= allowedAmount) return []
      const message = t`The quota allows ${formatValueForMessage(configuredAmount)} of ${key}; the virtual cluster itself needs ${formatQuotaAmount(key, neededAmount)}.`
      return [{ paths: [[...quotaPath, key]], message }]
    })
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
      ruleExample.resourceQuota({
        'count/leases.coordination.k8s.io': 0,
        'count/serviceaccounts': 3,
        'count/controllerrevisions.apps': 1,
      }),
      { ...ruleExample.resourceQuota({ 'count/configmaps': 3 }), chart: '0.36' },
      ruleExample.resourceQuota(
        { 'count/leases.coordination.k8s.io': 1, 'count/replicasets.apps': 1 },
        twoReplicas,
      ),
      { ...ruleExample.resourceQuota({ 'count/secrets': 3 }), cluster: { tool: 'argo-cd' } },
    ],
  },
}

const buildCpuLimitOverrides = (cpu: string): JsonObject => ({
  controlPlane: { statefulSet: { resources: { limits: { cpu } } } },
})

export const quotaWithoutRoomRule: Rule = {
  id: 'quota-no-room',
  severity: 'warning',
  skipIfAmbiguous: 'store',
  title: 'Quota leaves no room for tenants',
  why: 'The control plane, etcd and CoreDNS count against the quota. Kubernetes rejects a pod of a tenant that does not fit into the rest.',
  docs: ['loft-sh/vcluster chart/templates/resourcequota.yaml@v0.36.1'],
  check(context) {
    if (
      !isPolicyRendered(context, policyEnabledPaths.resourceQuota) ||
      read.isTrue(context.values, splitDottedPath('privateNodes.enabled'))
    )
      return []
    return Object.entries(read.object(context.values, quotaPath)).flatMap(([key, configuredAmount]) => {
      if (normaliseQuotaKey(key) === 'count/services' || countFittingTenantPods(context, key) !== 0) return []
      const neededAmount = computeChartQuotaUse(context, key) ?? 0
      const largerQuota = formatQuotaAmount(
        key,
        neededAmount + (quantityToNumber(configuredAmount ?? undefined) ?? 0),
      )
      return {
        paths: [
          [...quotaPath, key],
          // A key such as `limits.cpu` is also a resource setting of the control plane.
          ...(key.includes('.') ? [splitDottedPath(`controlPlane.statefulSet.resources.${key}`)] : []),
        ],
        message: t`The virtual cluster itself takes ${formatQuotaAmount(key, neededAmount)} of ${formatValueForMessage(configuredAmount)} ${key}, so no pod of a tenant fits into the quota.`,
        fix: fix.toConfirm(t`Set ${key} to ${largerQuota}`, editValue.set([...quotaPath, key], largerQuota)),
      }
    })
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
