import type * as Core from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import { checkIpAddressFormat } from './addresses.ts'
import {
  type ChecksByKubernetesType,
  findFirstFormatFault,
  hasDuplicateKeys,
  isExactlyOneSet,
  validateLabels,
} from './checks.ts'
import { validatePodContainers, type DecodedPod } from './containers.ts'
import type { ApiServerDecoded } from './decode.ts'
import type { FaultReporter } from './fault-reporter.ts'
import { type ValidationContext, checkSearchDomain, checkDnsSubdomain } from './formats.ts'
import {
  explainDuplicateValue,
  explainExactlyOneRequired,
  explainValueIsRequired,
  explainAlsoRequired,
  explainNotAllowedWith,
  explainOnlyAllowedWith,
  explainAllowedValues,
} from './reasons.ts'
import { isHugePagesResource, validatePodOverhead } from './resources.ts'

// Repeats the Kubernetes API server's validation of a pod's spec, including its DNS settings, resources and
// security.

const maxNameServers = 3
const maxSearchDomains = 32
const maxSearchListLength = 2048

/** Older versions ignore resource claims unless a feature gate is on. */
const firstKubeMinorWithResourceClaims = 34

/** Matches a sysctl of the network namespace, such as `net.core.somaxconn`. */
const networkSysctlPattern = /^net[./]/
/** Matches a sysctl of the IPC namespace, such as `kernel.shmmax` or `fs.mqueue.msg_max`. */
const ipcSysctlPattern = /^(kernel[./](shm|msg|sem)|fs[./]mqueue[./])/

export const podChecksByType: ChecksByKubernetesType = {
  PodSpec: validatePodSpec,
  SeccompProfile: validateLocalhostProfile,
  AppArmorProfile: validateAppArmorProfile,
  PodResourceClaim: validateResourceClaim,
}

function validatePodSpec(pod: DecodedPod, reporter: FaultReporter, context: ValidationContext): void {
  validatePodContainers(pod, reporter, context)
  validateNameServers(pod, reporter, context)
  validateSearchDomains(pod, reporter, context)
  validateHostNamespaces(pod, reporter)
  validateSysctls(pod, reporter)
  validateProcMounts(pod, reporter)
  validatePodLevelResources(pod, reporter)
  validateOldServiceAccountField(pod, reporter)
  if (pod.overhead) validatePodOverhead(pod.overhead, reporter.forField('overhead'))
  validateLabels(pod.nodeSelector, reporter.forField('nodeSelector'))
  rejectDuplicateListItems(pod, reporter)
}

function validateNameServers(pod: DecodedPod, reporter: FaultReporter, context: ValidationContext): void {
  const addresses = pod.dnsConfig?.nameservers ?? []
  if (pod.dnsPolicy === 'None' && addresses.length === 0) {
    reporter.reject(explainAlsoRequired('dnsConfig.nameservers'), 'dnsPolicy')
  }
  if (addresses.length > maxNameServers) {
    reporter.reject(t`a pod can have at most ${maxNameServers} name servers`, 'dnsConfig', 'nameservers')
  }
  const formatFault = findFirstFormatFault(addresses, (address) => checkIpAddressFormat(address, context))
  reporter.rejectIfInvalid(formatFault, 'dnsConfig', 'nameservers')
}

function validateSearchDomains(pod: DecodedPod, reporter: FaultReporter, context: ValidationContext): void {
  const domains = pod.dnsConfig?.searches ?? []
  const formatFault = findFirstFormatFault(domains, (domain) => checkSearchDomain(domain, context))
  const isListTooLong = domains.length > maxSearchDomains || domains.join(' ').length > maxSearchListLength
  if (formatFault) {
    reporter.reject(formatFault, 'dnsConfig', 'searches')
  } else if (isListTooLong) {
    reporter.reject(t`a pod can have at most ${maxSearchDomains} search domains`, 'dnsConfig', 'searches')
  }
}

function validateHostNamespaces(pod: DecodedPod, reporter: FaultReporter): void {
  if (pod.hostUsers === false) {
    for (const field of ['hostNetwork', 'hostPID', 'hostIPC'] as const) {
      if (pod[field]) reporter.reject(explainNotAllowedWith('hostUsers: false'), field)
    }
  }
  if (pod.hostPID && pod.shareProcessNamespace) {
    reporter.reject(explainNotAllowedWith('hostPID: true'), 'shareProcessNamespace')
  }
}

/** A pod must not set a sysctl twice, or in a namespace that it shares with the node. */
function validateSysctls(pod: DecodedPod, podReporter: FaultReporter): void {
  const sysctls = pod.securityContext?.sysctls ?? []
  const reporter = podReporter.forField('securityContext', 'sysctls')
  if (hasDuplicateKeys(sysctls, ({ name }) => name)) reporter.reject(explainDuplicateValue())
  for (const { name = '' } of sysctls) {
    if (pod.hostNetwork && networkSysctlPattern.test(name))
      reporter.reject(explainNotAllowedWith('hostNetwork: true'))
    if (pod.hostIPC && ipcSysctlPattern.test(name)) reporter.reject(explainNotAllowedWith('hostIPC: true'))
  }
}

function validateProcMounts(
  { hostUsers, containers = [], initContainers = [] }: DecodedPod,
  reporter: FaultReporter,
): void {
  if (hostUsers === false) return
  const allContainers = [...containers, ...initContainers]
  if (allContainers.some(({ securityContext }) => securityContext?.procMount === 'Unmasked')) {
    reporter.reject(t`procMount: Unmasked is only possible with hostUsers: false`, 'containers')
  }
}

/**
 * The limit of a pod must be at least the limit of each container. The request of a pod must be at least the
 * sum of the containers' requests.
 */
function validatePodLevelResources(
  { resources = {}, containers = [] }: DecodedPod,
  reporter: FaultReporter,
): void {
  for (const field of ['limits', 'requests'] as const) {
    for (const [resourceName, podAmount] of Object.entries(resources[field] ?? {})) {
      const amountReporter = reporter.forField('resources', field, resourceName)
      const isSupported = ['cpu', 'memory'].includes(resourceName) || isHugePagesResource(resourceName)
      if (!isSupported) amountReporter.reject(explainAllowedValues(['cpu', 'memory']))
      const containerAmounts = containers.map(
        (container) => container.resources?.[field]?.[resourceName] ?? 0n,
      )
      const isTooSmall =
        field === 'limits'
          ? containerAmounts.some((amount) => amount > podAmount)
          : sumAmounts(containerAmounts) > podAmount
      if (isTooSmall) amountReporter.reject(t`it is less than what the containers need`)
    }
  }
}

function sumAmounts(amounts: readonly bigint[]): bigint {
  return amounts.reduce((sum, amount) => sum + amount, 0n)
}

/** `serviceAccount` is the old name of `serviceAccountName`. It is ignored if `serviceAccountName` is set. */
function validateOldServiceAccountField(pod: DecodedPod, reporter: FaultReporter): void {
  if (pod.serviceAccount && !pod.serviceAccountName) {
    reporter.rejectIfInvalid(checkDnsSubdomain(pod.serviceAccount), 'serviceAccount')
  }
}

function rejectDuplicateListItems(pod: DecodedPod, reporter: FaultReporter): void {
  const { volumes = [], schedulingGates = [], topologySpreadConstraints = [] } = pod
  if (hasDuplicateKeys(volumes, (volume) => volume?.name)) reporter.reject(explainDuplicateValue(), 'volumes')
  if (hasDuplicateKeys(schedulingGates, ({ name }) => name)) {
    reporter.reject(explainDuplicateValue(), 'schedulingGates')
  }
  const hasDuplicateConstraint = hasDuplicateKeys(
    topologySpreadConstraints,
    (constraint) => `${constraint.topologyKey} ${constraint.whenUnsatisfiable}`,
  )
  if (hasDuplicateConstraint) reporter.reject(explainDuplicateValue(), 'topologySpreadConstraints')
}

/** In a seccomp or AppArmor profile, `type: Localhost` and `localhostProfile` need each other. */
function validateLocalhostProfile(
  { type, localhostProfile }: ApiServerDecoded<Core.SeccompProfile>,
  reporter: FaultReporter,
): void {
  if (type === 'Localhost' && localhostProfile === undefined) {
    reporter.reject(explainAlsoRequired('localhostProfile'), 'type')
  }
  if (type !== 'Localhost' && localhostProfile !== undefined) {
    reporter.reject(explainOnlyAllowedWith('type: Localhost'), 'localhostProfile')
  }
}

function validateAppArmorProfile(
  profile: ApiServerDecoded<Core.AppArmorProfile>,
  reporter: FaultReporter,
): void {
  validateLocalhostProfile(profile, reporter)
  if (profile.type === 'Localhost' && profile.localhostProfile === '') {
    reporter.reject(explainValueIsRequired(), 'localhostProfile')
  }
}

function validateResourceClaim(
  { resourceClaimName, resourceClaimTemplateName }: Readonly<Record<string, string>>,
  reporter: FaultReporter,
  { kubeMinor }: ValidationContext,
): void {
  if (kubeMinor < firstKubeMinorWithResourceClaims) return
  if (!isExactlyOneSet(resourceClaimName, resourceClaimTemplateName)) {
    reporter.reject(explainExactlyOneRequired(['resourceClaimName', 'resourceClaimTemplateName']))
  }
}
