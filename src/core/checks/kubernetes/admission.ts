import type * as Core from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import {
  type BillionthsByResource,
  billionthsPerUnit,
  convertBillionthsToNumber,
} from '../../text/kubernetes/exact-quantities.ts'
import {
  type AdmittedContainer,
  applyLimitRangeDefaults,
  sumResourceUsages,
} from '../../text/kubernetes/pod-usage.ts'
import type { DecodedPod } from './containers.ts'
import type { ApiServerDecoded } from './decode.ts'
import type { FaultReporter } from './fault-reporter.ts'
import { explainAlsoRequired, explainNotFound, type Reason } from './reasons.ts'
import { countObjectsForQuota, sumWorkloadUsage, type DecodedManifest } from './resource-usage.ts'

// Simulates the admission controllers of Kubernetes for a release in an empty namespace. It finds pods and
// objects that would be rejected because of the release's own LimitRange or ResourceQuota, or because their
// service account is missing. CoreDNS is not among these objects, because the syncer creates it later.

type LimitRangeItem = ApiServerDecoded<Core.LimitRangeItem>

/** The objects of the release against which its pods are checked. */
interface NamespacePolicies {
  readonly serviceAccountNames: ReadonlySet<string | undefined>
  readonly containerLimitRanges: readonly LimitRangeItem[]
  readonly quotas: readonly DecodedManifest[]
}

/** Matches the quota entries for CPU and memory, such as `cpu` and `limits.memory`. */
const cpuOrMemoryQuotaPattern = /^((requests|limits)\.)?(cpu|memory)$/

/** Reports what admission would reject. The objects must have passed validation. */
export function simulateAdmission(
  objects: readonly DecodedManifest[],
  createReporter: (object: DecodedManifest) => FaultReporter,
): void {
  const policies = collectPolicies(objects)
  const workloadUsages: BillionthsByResource[] = []
  for (const workload of objects.filter(({ kind }) => kind === 'StatefulSet' || kind === 'Deployment')) {
    const podReporter = createReporter(workload).forField('spec', 'template', 'spec').atPodCreation()
    workloadUsages.push(admitWorkloadPods(workload, policies, podReporter))
  }
  if (policies.quotas.length === 0) return
  const totalUsage = sumResourceUsages([...workloadUsages, countObjectsForQuota(objects)])
  for (const quota of policies.quotas) {
    rejectExceededQuota(quota, totalUsage, createReporter(quota))
  }
}

function collectPolicies(objects: readonly DecodedManifest[]): NamespacePolicies {
  const listObjects = (kind: string): readonly DecodedManifest[] =>
    objects.filter((object) => object.kind === kind)
  const serviceAccountNames = listObjects('ServiceAccount').map(({ metadata }) => metadata?.name)
  const limitRangeItems = listObjects('LimitRange').flatMap(({ spec }) => spec?.limits ?? [])
  return {
    serviceAccountNames: new Set([...serviceAccountNames, 'default']),
    containerLimitRanges: limitRangeItems.filter(({ type }) => type === 'Container'),
    // A quota with a scope applies only to some pods, and is not simulated.
    quotas: listObjects('ResourceQuota').filter(({ spec }) => !spec?.scopes?.length && !spec?.scopeSelector),
  }
}

/**
 * Reports why the pods of a workload would not be created, and returns what they count against the quotas.
 */
function admitWorkloadPods(
  workload: DecodedManifest,
  policies: NamespacePolicies,
  reporter: FaultReporter,
): BillionthsByResource {
  const { serviceAccountNames, containerLimitRanges, quotas } = policies
  const pod: DecodedPod = workload.spec?.template?.spec ?? {}
  const accountName = pod.serviceAccountName || pod.serviceAccount || 'default'
  if (!serviceAccountNames.has(accountName)) {
    reporter.reject(explainNotFound(t`service account called "${accountName}"`), 'serviceAccountName')
  }
  // Without LimitRanges and quotas, nothing else can reject the pods, and their usage is not needed.
  if (containerLimitRanges.length === 0 && quotas.length === 0) return {}

  const admittedPod = applyLimitRangeDefaults(pod, containerLimitRanges)
  const allContainers = [...admittedPod.containers, ...admittedPod.initContainers]
  for (const container of allContainers) {
    const violation = findLimitRangeViolation(container, containerLimitRanges)
    if (violation) reporter.reject(`${container.name}: ${violation}`, 'containers')
  }
  const hasPods = (workload.spec?.replicas ?? 1) > 0
  // If the pod states resources for all its containers together, they need not state their own.
  const hasPodLevelResources = Boolean(pod.resources)
  if (hasPods && !hasPodLevelResources) rejectContainersWithoutResources(allContainers, quotas, reporter)
  return sumWorkloadUsage(workload, admittedPod)
}

/** Returns why a LimitRange rejects a container, or '' if none does. */
function findLimitRangeViolation(
  container: AdmittedContainer,
  limitRanges: readonly LimitRangeItem[],
): Reason {
  for (const [resourceName, request] of Object.entries(container.requests)) {
    const limit = container.limits[resourceName]
    if (limit !== undefined && request > limit) {
      return t`with the defaults of the LimitRange, the request for ${resourceName} is larger than the limit`
    }
  }
  for (const { min = {}, max = {}, maxLimitRequestRatio = {} } of limitRanges) {
    const violation =
      findMinimumViolation(container, min) ||
      findMaximumViolation(container, max) ||
      findRatioViolation(container, maxLimitRequestRatio)
    if (violation) return violation
  }
  return ''
}

/** A minimum requires a request, and also applies to the limit if there is one. */
function findMinimumViolation(
  { limits, requests }: AdmittedContainer,
  minimums: BillionthsByResource,
): Reason {
  for (const [resourceName, minimum] of Object.entries(minimums)) {
    const request = requests[resourceName]
    const limit = limits[resourceName]
    const isRequestTooSmall = request === undefined || request < minimum
    const isLimitTooSmall = limit !== undefined && limit < minimum
    if (isRequestTooSmall || isLimitTooSmall) return t`the LimitRange requires more ${resourceName}`
  }
  return ''
}

/** A maximum requires a limit, and also applies to the request. */
function findMaximumViolation(
  { limits, requests }: AdmittedContainer,
  maximums: BillionthsByResource,
): Reason {
  for (const [resourceName, maximum] of Object.entries(maximums)) {
    const request = requests[resourceName] ?? 0n
    const limit = limits[resourceName]
    const isLimitTooLarge = limit === undefined || limit > maximum
    if (isLimitTooLarge || request > maximum) return t`the LimitRange allows less ${resourceName}`
  }
  return ''
}

/** A maximum ratio requires both a limit and a request that are not zero. */
function findRatioViolation(
  { limits, requests }: AdmittedContainer,
  maxRatios: BillionthsByResource,
): Reason {
  for (const [resourceName, maxRatioBillionths] of Object.entries(maxRatios)) {
    const request = requests[resourceName]
    const limit = limits[resourceName]
    // This tests `limit / request <= maximum ratio` without a division, which would round.
    const isWithinRatio = limit && request && limit * billionthsPerUnit <= maxRatioBillionths * request
    if (isWithinRatio) continue
    const maxRatio = convertBillionthsToNumber(maxRatioBillionths)
    return explainAlsoRequired(`limits.${resourceName} / requests.${resourceName} ≤ ${maxRatio}`)
  }
  return ''
}

/** A quota for CPU or memory requires every container to state that resource. */
function rejectContainersWithoutResources(
  containers: readonly AdmittedContainer[],
  quotas: readonly DecodedManifest[],
  reporter: FaultReporter,
): void {
  const limitedResourceNames = new Set(quotas.flatMap(({ spec }) => Object.keys(spec?.hard ?? {})))
  for (const resourceName of limitedResourceNames) {
    if (!cpuOrMemoryQuotaPattern.test(resourceName)) continue
    const containerNames = containers
      .filter(({ quotaUsage }) => quotaUsage[resourceName] === undefined)
      .map(({ name }) => name)
    if (containerNames.length > 0) {
      reporter.reject(t`the quota requires ${resourceName} for ${containerNames.join(', ')}`, 'containers')
    }
  }
}

/**
 * Matches the quota entries for objects that Helm creates itself, such as `secrets` and `services.nodeports`.
 * Controllers create everything else later.
 */
const helmObjectQuotaPattern = /^(services|secrets|configmaps)/

function rejectExceededQuota(
  quota: DecodedManifest,
  totalUsage: BillionthsByResource,
  reporter: FaultReporter,
): void {
  for (const [resourceName, allowedAmount] of Object.entries(quota.spec?.hard ?? {})) {
    const usedAmount = totalUsage[resourceName] ?? 0n
    if (usedAmount <= allowedAmount) continue
    const reason = t`this release alone needs ${convertBillionthsToNumber(usedAmount)} of ${resourceName}`
    const failsInstallation = helmObjectQuotaPattern.test(resourceName)
    if (failsInstallation) reporter.reject(reason, 'spec', 'hard', resourceName)
    else reporter.atPodCreation().reject(reason, 'spec', 'hard', resourceName)
  }
}
