import { quantityToNumber } from '../../text/formats/quantity.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../text/values/tree.ts'
import { isPolicyRendered, policyEnabledPaths, computeResourceNames } from './resources.ts'
import { findCorednsSyncedToHost, readAsWorkload } from './workloads.ts'
import { buildBackupClaims } from './host-manifests.ts'
import { computePodPeak } from './pod-peak.ts'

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

type Bound = 'requests' | 'limits'

const limitRangeDefaults: Readonly<Record<Bound, Path>> = {
  requests: splitDottedPath('policies.limitRange.defaultRequest'),
  limits: splitDottedPath('policies.limitRange.default'),
}

/**
 * How much of a resource one container counts against a quota. A missing request equals the container's
 * limit; only if that is missing too do the defaults of the LimitRange apply.
 */
export function computeContainerQuotaUsage(
  values: JsonObject,
  container: JsonObject,
  bound: Bound,
  resource: string,
): number {
  const readContainerAmount = (key: Bound): number | null =>
    quantityToNumber(getAtPath(container, ['resources', key, resource]))
  const readLimitRangeDefault = (key: Bound): number | null =>
    isPolicyRendered({ values }, policyEnabledPaths.limitRange)
      ? quantityToNumber(getAtPath(values, [...limitRangeDefaults[key], resource]))
      : null
  return (
    readContainerAmount(bound) ??
    readContainerAmount('limits') ??
    readLimitRangeDefault(bound) ??
    readLimitRangeDefault('limits') ??
    0
  )
}

/** Whether Helm creates the object in the namespace of the release. */
export const isInReleaseNamespace = (object: JsonObject, namespace: string): boolean =>
  ['', namespace].includes(read.string(object, ['metadata', 'namespace']))

/**
 * How much of the namespace's quota the virtual cluster's own pods and volume claims use, by quota key.
 * Counts all rendered workloads, including the user's own manifests, CoreDNS, and the claim for backups.
 */
export function computeQuotaUsage(
  renderedObjects: readonly JsonObject[],
  values: JsonObject,
  namespace: string,
): ReadonlyMap<string, number> {
  const usage = new Map<string, number>()
  const add = (key: string, amount: number): void => {
    usage.set(key, (usage.get(key) ?? 0) + amount)
  }
  const addClaims = (claim: JsonObject, count: number): void => {
    const size = quantityToNumber(getAtPath(claim, ['spec', 'resources', 'requests', 'storage'])) ?? 0
    // A quota can limit the claims of all storage classes, and those of one class.
    const classPrefix = `${read.string(claim, ['spec', 'storageClassName'])}.storageclass.storage.k8s.io/`
    for (const prefix of ['', classPrefix]) add(`${prefix}requests.storage`, count * size)
    for (const prefix of ['count/', classPrefix]) add(`${prefix}persistentvolumeclaims`, count)
  }
  const objects = renderedObjects.filter((object) => isInReleaseNamespace(object, namespace))
  const workloads = objects.filter(({ kind }) => kindsWithPods.has(kind)).map(readAsWorkload)
  const coredns = findCorednsSyncedToHost(values)
  for (const workload of coredns ? [...workloads, coredns] : workloads) {
    add('count/pods', workload.replicas)
    for (const claim of workload.claimTemplates) addClaims(claim, workload.replicas)
    for (const bound of ['requests', 'limits'] as const)
      for (const resource of computeResourceNames) {
        const amountPerPod = computePodPeak(workload, (container) =>
          computeContainerQuotaUsage(values, container, bound, resource),
        )
        add(`${bound}.${resource}`, workload.replicas * amountPerPod)
      }
  }
  const claims = objects.filter(({ kind }) => kind === 'PersistentVolumeClaim')
  // The name of the backup claim does not matter here.
  const anyReleaseName = ''
  for (const claim of [...claims, ...buildBackupClaims(values, anyReleaseName)]) addClaims(claim, 1)
  return usage
}

/** Quota keys of Kubernetes without the prefix `count/`. */
const shortCountKeyPattern =
  /^(?:configmaps|persistentvolumeclaims|pods|replicationcontrollers|resourcequotas|secrets|services)$/

/** The usual spelling of a key that has two: `count/pods` for `pods`, `requests.cpu` for `cpu`. */
export const normaliseQuotaKey = (key: string): string =>
  key.replace(shortCountKeyPattern, 'count/$&').replace(/^(?:cpu|memory|ephemeral-storage)$/, 'requests.$&')
