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
import { read, getAtPath } from '../../../text/values/tree.ts'
import { isPolicyRendered, policyEnabledPaths, containerResourceNames } from './resources.ts'
import type { Workload } from '../workloads.ts'
import { listBackupVolumeClaims } from '../host-manifests.ts'
import { readExactAmounts, readPodResources } from './pod-resources.ts'
import type { ReleasePart } from './part-settings.ts'
import { countObjectsForQuota } from '../../../text/kubernetes/object-usage.ts'
import { listHostPods } from '../pods/host-pods.ts'
import { isInQuotaScope } from './pod-quota.ts'

// The pods and volume claims of the virtual cluster itself count against the ResourceQuota of its namespace.
// This file computes how much of the quota they use.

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
  defaults: UsageDefaults = { limitRanges: readChartLimitRanges(values), className: '' },
): ReadonlyMap<string, number> {
  const consumers = listQuotaConsumers(renderedObjects, values, namespace).filter(({ workload }) =>
    isInQuotaScope(values, workload?.podSpec),
  )
  const totals = sumConsumerUsage(consumers, defaults)
  return new Map(Object.entries(totals).map(([key, amount]) => [key, convertBillionthsToNumber(amount)]))
}

/** What the API server adds to containers without amounts, and to claims without a class. */
export interface UsageDefaults {
  readonly limitRanges: readonly LimitRangeAmounts[]
  readonly className: string
}

/** A workload with its claim templates, or a single claim. */
export interface QuotaConsumer {
  readonly part: ReleasePart
  readonly name: string
  readonly workload: Workload | null
  readonly claims: readonly JsonObject[]
  readonly replicas: number
  readonly isEstimated?: boolean
}

export function listQuotaConsumers(
  renderedObjects: readonly JsonObject[],
  values: JsonObject,
  namespace: string,
): readonly QuotaConsumer[] {
  const objects = renderedObjects.filter((object) => isInReleaseNamespace(object, namespace))
  // Jobs count as running, because Kubernetes rejects their pods if the quota has no room for them. The
  // number of a DaemonSet's pods is unknown.
  const pods = listHostPods(objects, values).filter(({ workload }) => workload.kind !== 'DaemonSet')
  // The name of the backup claim does not matter here.
  const anyReleaseName = ''
  return [
    ...pods.map(({ part, workload, isEstimated }) => ({
      part,
      isEstimated,
      name: workload.name,
      workload,
      claims: workload.claimTemplates,
      // The API server rejects any other number of replicas.
      replicas: Number.isInteger(workload.replicas) ? workload.replicas : 0,
    })),
    ...objects
      .filter(({ kind }) => kind === 'PersistentVolumeClaim')
      .map((claim) => toClaimConsumer('other', claim)),
    ...listBackupVolumeClaims(values, anyReleaseName).map((claim) => toClaimConsumer('backup', claim)),
  ]
}

function toClaimConsumer(part: ReleasePart, claim: JsonObject): QuotaConsumer {
  return {
    part,
    name: `claim/${read.scalarAsString(claim, ['metadata', 'name'])}`,
    workload: null,
    claims: [claim],
    replicas: 1,
  }
}

export function sumConsumerUsage(
  consumers: readonly QuotaConsumer[],
  { limitRanges, className }: UsageDefaults,
): BillionthsByResource {
  const usages = consumers.map(({ workload, claims, replicas }) => {
    const claimUsages = claims.map((claim) => computeClaimUsage(claim, className))
    const podUsage = workload ? computeSinglePodUsage(workload, limitRanges) : {}
    return multiplyResourceUsage(sumResourceUsages([podUsage, ...claimUsages]), replicas)
  })
  return sumResourceUsages(usages)
}

/** Counts the rendered Services with their node ports, Secrets and ConfigMaps, under the long keys. */
export function countRenderedObjects(
  objects: readonly JsonObject[],
  namespace: string,
): BillionthsByResource {
  const countedObjects = objects
    .filter((object) => isInReleaseNamespace(object, namespace) && object['kind'] !== 'PersistentVolumeClaim')
    .map((object) => ({
      kind: read.string(object, ['kind']),
      spec: { ...read.object(object, ['spec']), ports: read.objectList(object, ['spec', 'ports']) },
    }))
  return Object.fromEntries(
    Object.entries(countObjectsForQuota(countedObjects)).map(([key, count]) => [
      normaliseQuotaKey(key),
      count,
    ]),
  )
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

function computeSinglePodUsage(
  workload: Workload,
  limitRanges: readonly LimitRangeAmounts[],
): BillionthsByResource {
  const podUsage = computePodUsage(readPodResources(workload, limitRanges))
  return sumResourceUsages([
    { 'count/pods': billionthsPerUnit },

    ...containerQuotaKeys.map((key) => ({ [key]: podUsage[key] ?? 0n })),
  ])
}

/** A quota can limit the claims of all storage classes, and those of one class. */
function computeClaimUsage(claim: JsonObject, defaultClassName: string): BillionthsByResource {
  const { storage = 0n } = readExactAmounts(claim, ['spec', 'resources', 'requests'])
  // An empty name asks for no class at all.
  const className = getAtPath(claim, ['spec', 'storageClassName'])
  const classPrefix = `${typeof className === 'string' ? className : defaultClassName}.storageclass.storage.k8s.io/`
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
