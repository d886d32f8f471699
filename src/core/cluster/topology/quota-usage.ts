import { quantityToNumber } from '../../text/formats/quantity.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../text/values/tree.ts'
import { isPolicyRendered, policyEnabledPaths, containerResourceNames } from './resources.ts'
import { findCorednsSyncedToHost, readAsWorkload, type Workload } from './workloads.ts'
import { listBackupVolumeClaims } from './host-manifests.ts'
import { computeEffectivePodAmount } from './pod-peak.ts'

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

/** The two fields in the `resources` of a container. */
type ResourcesField = 'requests' | 'limits'

/** An amount that counts against one key of a quota, such as `requests.cpu`. */
interface QuotaCharge {
  readonly quotaKey: string
  readonly amount: number
}

const limitRangeDefaultPaths: Readonly<Record<ResourcesField, Path>> = {
  requests: splitDottedPath('policies.limitRange.defaultRequest'),
  limits: splitDottedPath('policies.limitRange.default'),
}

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

  return sumByQuotaKey([
    ...workloads.flatMap((workload) => listWorkloadCharges(workload, values)),
    ...claims.flatMap((claim) => listClaimCharges(claim, { claimCount: 1 })),
  ])
}

/**
 * Computes how much of a resource one container counts against a quota. A missing request equals the
 * container's limit. Only if that is missing too do the defaults of the LimitRange apply.
 */
export function computeContainerQuotaUsage(
  values: JsonObject,
  container: JsonObject,
  field: ResourcesField,
  resource: string,
): number {
  return (
    readContainerAmount(container, field, resource) ??
    readContainerAmount(container, 'limits', resource) ??
    readLimitRangeDefault(values, field, resource) ??
    readLimitRangeDefault(values, 'limits', resource) ??
    0
  )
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

function listWorkloadCharges(workload: Workload, values: JsonObject): readonly QuotaCharge[] {
  const charges: QuotaCharge[] = [{ quotaKey: 'count/pods', amount: workload.replicas }]
  for (const claimTemplate of workload.claimTemplates) {
    charges.push(...listClaimCharges(claimTemplate, { claimCount: workload.replicas }))
  }
  for (const field of ['requests', 'limits'] as const) {
    for (const resource of containerResourceNames) {
      const amountPerPod = computeEffectivePodAmount(workload, (container) =>
        computeContainerQuotaUsage(values, container, field, resource),
      )
      charges.push({ quotaKey: `${field}.${resource}`, amount: workload.replicas * amountPerPod })
    }
  }
  return charges
}

/** A quota can limit the claims of all storage classes, and those of one class. */
function listClaimCharges(
  claim: JsonObject,
  { claimCount }: { readonly claimCount: number },
): readonly QuotaCharge[] {
  const bytesPerClaim = quantityToNumber(getAtPath(claim, ['spec', 'resources', 'requests', 'storage'])) ?? 0
  const classPrefix = `${read.string(claim, ['spec', 'storageClassName'])}.storageclass.storage.k8s.io/`
  return [
    { quotaKey: 'requests.storage', amount: claimCount * bytesPerClaim },
    { quotaKey: `${classPrefix}requests.storage`, amount: claimCount * bytesPerClaim },
    { quotaKey: 'count/persistentvolumeclaims', amount: claimCount },
    { quotaKey: `${classPrefix}persistentvolumeclaims`, amount: claimCount },
  ]
}

function sumByQuotaKey(charges: readonly QuotaCharge[]): ReadonlyMap<string, number> {
  const totals = new Map<string, number>()
  for (const { quotaKey, amount } of charges) totals.set(quotaKey, (totals.get(quotaKey) ?? 0) + amount)
  return totals
}

function readContainerAmount(container: JsonObject, field: ResourcesField, resource: string): number | null {
  return quantityToNumber(getAtPath(container, ['resources', field, resource]))
}

function readLimitRangeDefault(values: JsonObject, field: ResourcesField, resource: string): number | null {
  if (!isPolicyRendered({ values }, policyEnabledPaths.limitRange)) return null
  return quantityToNumber(getAtPath(values, [...limitRangeDefaultPaths[field], resource]))
}
