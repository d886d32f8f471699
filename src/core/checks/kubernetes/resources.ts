import type * as Core from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import {
  type BillionthsByResource,
  parseQuantityToBillionths,
  convertToThousandths,
} from '../../text/kubernetes/exact-quantities.ts'
import type { ChecksByKubernetesType } from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import type { FaultReporter } from './fault-reporter.ts'
import { type ValidationContext, checkLabelKeyFormat } from './formats.ts'
import { explainAlsoRequired, explainNotFound, type Reason } from './reasons.ts'

// Repeats the Kubernetes API server's validation of resource names, requests and limits. Amounts are whole
// numbers of billionths of a unit, so one CPU is 1,000,000,000.

/** The resources with which a quota limits the number of objects. */
export const objectCountResourceNames = [
  'pods',
  'resourcequotas',
  'services',
  'replicationcontrollers',
  'secrets',
  'configmaps',
  'persistentvolumeclaims',
  'services.nodeports',
  'services.loadbalancers',
]
export const computeResourceNames = ['cpu', 'memory', 'ephemeral-storage']

/** The page size follows this prefix, as in `hugepages-2Mi`. */
const hugePagesPrefix = 'hugepages-'

export const resourceChecksByType: ChecksByKubernetesType = {
  ResourceRequirements: validateResourceRequirements,
}

function validateResourceRequirements(
  { limits = {}, requests = {}, claims = [] }: ApiServerDecoded<Core.ResourceRequirements>,
  reporter: FaultReporter,
  context: ValidationContext,
): void {
  validateAmounts(limits, reporter.forField('limits'))
  validateAmounts(requests, reporter.forField('requests'))
  validateRequestsAgainstLimits(requests, limits, reporter.forField('requests'))
  rejectHugePagesAlone(Object.keys({ ...limits, ...requests }), reporter)
  for (const { name = '' } of claims) {
    const isDeclaredByPod = context.resourceClaimNames?.includes(name)
    if (!isDeclaredByPod) reporter.reject(explainNotFound(`resourceClaims "${name}"`), 'claims')
  }
}

/** The overhead of a pod follows the same rules as the limits of a container. */
export function validatePodOverhead(overhead: BillionthsByResource, reporter: FaultReporter): void {
  validateAmounts(overhead, reporter)
  rejectHugePagesAlone(Object.keys(overhead), reporter)
}

function validateAmounts(amounts: BillionthsByResource, reporter: FaultReporter): void {
  for (const [resourceName, amount] of Object.entries(amounts)) {
    const reason = checkContainerResourceName(resourceName) || checkResourceAmount(resourceName, amount)
    reporter.rejectIfInvalid(reason, resourceName)
    if (isHugePagesResource(resourceName) && !isMultipleOfPageSize(resourceName, amount)) {
      reporter.reject(t`it must be a multiple of the page size`, resourceName)
    }
  }
}

function isMultipleOfPageSize(resourceName: string, amount: bigint): boolean {
  const pageSize = parseQuantityToBillionths(resourceName.slice(hugePagesPrefix.length))
  if (pageSize === null || pageSize === 0n) return false
  return amount % pageSize === 0n
}

function validateRequestsAgainstLimits(
  requests: BillionthsByResource,
  limits: BillionthsByResource,
  reporter: FaultReporter,
): void {
  for (const [resourceName, request] of Object.entries(requests)) {
    const limit = limits[resourceName]
    if (canOvercommitResource(resourceName)) {
      // Both amounts are rounded up to thousandths first, so smaller differences do not count.
      const exceedsLimit = limit !== undefined && convertToThousandths(request) > convertToThousandths(limit)
      if (exceedsLimit) reporter.reject(t`the request is larger than the limit`, resourceName)
    } else if (limit === undefined) {
      reporter.reject(explainAlsoRequired(`limits.${resourceName}`), resourceName)
    } else if (request !== limit) {
      reporter.reject(t`request and limit must be equal`, resourceName)
    }
  }
}

/** Huge pages are only allowed together with CPU or memory. */
function rejectHugePagesAlone(resourceNames: readonly string[], reporter: FaultReporter): void {
  const hasCpuOrMemory = resourceNames.includes('cpu') || resourceNames.includes('memory')
  if (resourceNames.some(isHugePagesResource) && !hasCpuOrMemory) {
    reporter.reject(explainAlsoRequired('cpu, memory'))
  }
}

/** Returns why a container cannot use a resource of this name, or '' if it can. */
export function checkContainerResourceName(resourceName: string): Reason {
  const formatFault = checkLabelKeyFormat(resourceName)
  if (formatFault) return formatFault
  const hasDomain = resourceName.includes('/')
  const isKnown = hasDomain
    ? isNativeResource(resourceName) || isExtendedResource(resourceName)
    : computeResourceNames.includes(resourceName) || isHugePagesResource(resourceName)
  return isKnown
    ? ''
    : t`"${resourceName}" is not a resource: use cpu, memory or a name such as example.com/gpu`
}

/** Returns why an amount is invalid for a resource, or '' if it is valid. */
export function checkResourceAmount(resourceName: string, billionths: bigint): Reason {
  if (billionths < 0n) return t`it must not be negative`
  const isCount = objectCountResourceNames.includes(resourceName) || isExtendedResource(resourceName)
  const thousandths = convertToThousandths(billionths)
  const isWholeNumber = thousandths % 1000n === 0n
  return isCount && !isWholeNumber ? t`it must be a whole number` : ''
}

/**
 * Checks whether the request for a resource may be smaller than its limit. Otherwise the two must be equal.
 */
export function canOvercommitResource(resourceName: string): boolean {
  return isNativeResource(resourceName) && !isHugePagesResource(resourceName)
}

export function isHugePagesResource(resourceName: string): boolean {
  return resourceName.startsWith(hugePagesPrefix)
}

/** Kubernetes itself defines the native resources, such as `cpu`. */
function isNativeResource(resourceName: string): boolean {
  return !resourceName.includes('/') || resourceName.includes('kubernetes.io/')
}

/**
 * Third parties define the extended resources, such as `example.com/gpu`. Their name must stay valid with the
 * prefix `requests.`, which it has in a quota.
 */
function isExtendedResource(resourceName: string): boolean {
  if (isNativeResource(resourceName) || resourceName.startsWith('requests.')) return false
  const quotaNameFault = checkLabelKeyFormat(`requests.${resourceName}`)
  return quotaNameFault === ''
}
