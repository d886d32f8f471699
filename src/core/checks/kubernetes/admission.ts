import { t } from '../../../i18n/index.ts'
import {
  type BillionthsByResource,
  convertBillionthsToNumber,
} from '../../text/kubernetes/exact-quantities.ts'
import { sumResourceUsages, type AdmittedPod } from '../../text/kubernetes/pod-usage.ts'
import type { DecodedPod } from './containers.ts'
import type { FaultReporter } from './fault-reporter.ts'
import { explainAlsoRequired, explainNotFound, type Reason } from './reasons.ts'
import { sumWorkloadUsage, type DecodedManifest } from './resource-usage.ts'
import {
  type LimitViolation,
  type NamedLimitRange,
  admitPod,
  listContainersWithoutAmount,
} from '../../text/kubernetes/limit-range.ts'
import { countObjectsForQuota } from '../../text/kubernetes/object-usage.ts'

// Simulates the admission controllers of Kubernetes for a release in an empty namespace. It finds pods and
// objects that would be rejected because of the release's own LimitRange or ResourceQuota, or because their
// service account is missing. CoreDNS is not among these objects, because the syncer creates it later.

/** The objects of the release against which its pods are checked. */
interface NamespacePolicies {
  readonly serviceAccountNames: ReadonlySet<string | undefined>
  readonly limitRanges: readonly NamedLimitRange[]
  readonly quotas: readonly DecodedManifest[]
}

/**
 * Reports what admission would reject. The objects must have passed validation.
 * @param hostLimitRanges add their defaults. `findHostRejections` reports their own bounds.
 */
export function simulateAdmission(
  objects: readonly DecodedManifest[],
  createReporter: (object: DecodedManifest) => FaultReporter,
  hostLimitRanges: readonly NamedLimitRange[],
): void {
  const policies = collectPolicies(objects, hostLimitRanges)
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

function collectPolicies(
  objects: readonly DecodedManifest[],
  hostLimitRanges: readonly NamedLimitRange[],
): NamespacePolicies {
  const listObjects = (kind: string): readonly DecodedManifest[] =>
    objects.filter((object) => object.kind === kind)
  const serviceAccountNames = listObjects('ServiceAccount').map(({ metadata }) => metadata?.name)
  const ownLimitRanges = listObjects('LimitRange').map(({ metadata, spec }) => ({
    name: metadata?.name ?? '',
    isFromHost: false,
    items: spec?.limits ?? [],
  }))
  return {
    serviceAccountNames: new Set([...serviceAccountNames, 'default']),
    limitRanges: [...ownLimitRanges, ...hostLimitRanges],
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
  const { serviceAccountNames, limitRanges, quotas } = policies
  const pod: DecodedPod = workload.spec?.template?.spec ?? {}
  const accountName = pod.serviceAccountName || pod.serviceAccount || 'default'
  if (!serviceAccountNames.has(accountName)) {
    reporter.reject(explainNotFound(t`service account called "${accountName}"`), 'serviceAccountName')
  }
  // Without LimitRanges and quotas, nothing else can reject the pods, and their usage is not needed.
  if (limitRanges.length === 0 && quotas.length === 0) return {}

  const { admittedPod, violations } = admitPod(pod, limitRanges)
  for (const violation of violations.filter(({ limitRange }) => !limitRange.isFromHost)) {
    reporter.reject(`${violation.containerName ?? 'Pod'}: ${explainViolation(violation)}`, 'containers')
  }
  const hasPods = (workload.spec?.replicas ?? 1) > 0
  // If the pod states resources for all its containers together, they need not state their own.
  const hasPodLevelResources = Boolean(pod.resources)
  if (hasPods && !hasPodLevelResources) rejectContainersWithoutResources(admittedPod, quotas, reporter)
  return sumWorkloadUsage(workload, admittedPod)
}

function explainViolation({ bound, resource, allowed }: LimitViolation): Reason {
  if (bound === 'min') return t`the LimitRange requires more ${resource}`
  if (bound === 'max') return t`the LimitRange allows less ${resource}`
  if (bound === 'default')
    return t`with the defaults of the LimitRange, the request for ${resource} is larger than the limit`
  return explainAlsoRequired(
    `limits.${resource} / requests.${resource} ≤ ${convertBillionthsToNumber(allowed)}`,
  )
}

function rejectContainersWithoutResources(
  pod: AdmittedPod,
  quotas: readonly DecodedManifest[],
  reporter: FaultReporter,
): void {
  const limitedResourceNames = new Set(quotas.flatMap(({ spec }) => Object.keys(spec?.hard ?? {})))
  for (const resourceName of limitedResourceNames) {
    const containerNames = listContainersWithoutAmount(pod, resourceName)
    if (containerNames.length > 0) {
      reporter.rejectMissingAmount(
        t`the quota requires ${resourceName} for ${containerNames.join(', ')}`,
        'containers',
      )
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
