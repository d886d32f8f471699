import type { JsonObject } from '../../../text/json.ts'
import {
  type BillionthsByResource,
  billionthsPerUnit,
  convertBillionthsToNumber,
} from '../../../text/kubernetes/exact-quantities.ts'
import {
  computePodUsage,
  type LimitRangeAmounts,
  multiplyResourceUsage,
  sumResourceUsages,
} from '../../../text/kubernetes/pod-usage.ts'
import { read } from '../../../text/values/tree.ts'
import { isPolicyRendered, policyEnabledPaths, containerResourceNames } from './resources.ts'
import { findCorednsSyncedToHost, readAsWorkload, type Workload } from '../workloads.ts'
import { listBackupVolumeClaims } from '../host-manifests.ts'
import { readExactAmounts, readPodResources } from './pod-resources.ts'

// The pods and volume claims of the virtual cluster itself count against the ResourceQuota of its namespace.
// This file computes how much of the quota they use.

/** Jobs count as running, because Kubernetes rejects their pods if the quota has no room for them. */
const kindsWithPods: ReadonlySet<unknown> = new Set([
  'StatefulSet',
  'Deployment',
  'ReplicaSet',
  'Pod',
  'Job',
  'CronJob',
])

const containerQuotaKeys = ['requests', 'limits'].flatMap((field) =>
  containerResourceNames.map((resource) => `${field}.${resource}`),
)

/** Matches the quota keys that Kubernetes accepts with and without the prefix `count/`. */
const shortCountKeyPattern =
  /^(?:configmaps|persistentvolumeclaims|pods|replicationcontrollers|resourcequotas|secrets|services)$/

/** Matches the quota keys that Kubernetes accepts with and without the prefix `requests.`. */
const shortRequestKeyPattern = /^(?:cpu|memory|ephemeral-storage)$/

/**
 * Computes how much of the namespace's quota the virtual cluster's own pods and volume claims use, by quota
 * key. It counts all rendered workloads, including the user's own manifests, and also CoreDNS and the claim
 * for backups.
 */
export function computeQuotaUsage(
  renderedObjects: readonly JsonObject[],
  values: JsonObject,
  namespace: string,
): ReadonlyMap<string, number> {
  const objects = renderedObjects.filter((object) => isInReleaseNamespace(object, namespace))
  const workloads = objects.filter(({ kind }) => kindsWithPods.has(kind)).map(readAsWorkload)
  const coredns = findCorednsSyncedToHost(values)
  if (coredns) workloads.push(coredns)

  const renderedClaims = objects.filter(({ kind }) => kind === 'PersistentVolumeClaim')
  // The name of the backup claim does not matter here.
  const anyReleaseName = ''
  const claims = [...renderedClaims, ...listBackupVolumeClaims(values, anyReleaseName)]

  const limitRanges = readChartLimitRanges(values)
  const totals = sumResourceUsages([
    ...workloads.map((workload) => computeWorkloadUsage(workload, limitRanges)),
    ...claims.map(computeClaimUsage),
  ])
  return new Map(Object.entries(totals).map(([key, amount]) => [key, convertBillionthsToNumber(amount)]))
}

/** Computes how much of a key such as `requests.cpu` a container uses that states no resources. */
export function computeDefaultContainerUsage(values: JsonObject, quotaKey: string): number {
  const pod = readPodResources({ containers: [{}], initContainers: [] }, readChartLimitRanges(values))
  return convertBillionthsToNumber(computePodUsage(pod)[quotaKey] ?? 0n)
}

/** Checks whether Helm creates the object in the namespace of the release. */
export function isInReleaseNamespace(object: JsonObject, releaseNamespace: string): boolean {
  const namespace = read.string(object, ['metadata', 'namespace'])
  return namespace === '' || namespace === releaseNamespace
}

/** Returns the long spelling of a key that has two: `count/pods` for `pods`, and `requests.cpu` for `cpu`. */
export function normaliseQuotaKey(key: string): string {
  if (shortCountKeyPattern.test(key)) return `count/${key}`
  if (shortRequestKeyPattern.test(key)) return `requests.${key}`
  return key
}

function computeWorkloadUsage(
  workload: Workload,
  limitRanges: readonly LimitRangeAmounts[],
): BillionthsByResource {
  const podUsage = computePodUsage(readPodResources(workload, limitRanges))
  const usagePerReplica = sumResourceUsages([
    { 'count/pods': billionthsPerUnit },
    ...workload.claimTemplates.map(computeClaimUsage),
    ...containerQuotaKeys.map((key) => ({ [key]: podUsage[key] ?? 0n })),
  ])
  // The API server rejects any other number of replicas.
  return multiplyResourceUsage(usagePerReplica, Number.isInteger(workload.replicas) ? workload.replicas : 0)
}

/** A quota can limit the claims of all storage classes, and those of one class. */
function computeClaimUsage(claim: JsonObject): BillionthsByResource {
  const { storage = 0n } = readExactAmounts(claim, ['spec', 'resources', 'requests'])
  const classPrefix = `${read.string(claim, ['spec', 'storageClassName'])}.storageclass.storage.k8s.io/`
  return {
    'requests.storage': storage,
    [`${classPrefix}requests.storage`]: storage,
    'count/persistentvolumeclaims': billionthsPerUnit,
    [`${classPrefix}persistentvolumeclaims`]: billionthsPerUnit,
  }
}

function readChartLimitRanges(values: JsonObject): readonly LimitRangeAmounts[] {
  if (!isPolicyRendered({ values }, policyEnabledPaths.limitRange)) return []
  const readField = (field: string) => readExactAmounts(values, ['policies', 'limitRange', field])
  const bounds = { min: readField('min'), max: readField('max') }
  return [
    {
      type: 'Container',
      ...bounds,
      default: readField('default'),
      defaultRequest: readField('defaultRequest'),
    },
  ]
}
