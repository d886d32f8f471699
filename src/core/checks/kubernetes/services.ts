import type { Service, ServicePort, ServiceSpec } from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import { isUnspecifiedLoopbackOrLinkLocal, parseIpAddress } from '../../text/formats/ip.ts'
import { checkIpAddressFormat, checkCidrFormat } from './addresses.ts'
import {
  type ChecksByKubernetesType,
  findFirstFormatFault,
  hasDuplicateKeys,
  validateLabels,
} from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import type { FaultReporter } from './fault-reporter.ts'
import {
  type ValidationContext,
  checkLabelKeyFormat,
  createRangeCheck,
  checkDnsSubdomain,
} from './formats.ts'
import {
  explainDuplicateValue,
  explainValueIsRequired,
  explainNotAllowedWith,
  explainOnlyAllowedWith,
} from './reasons.ts'

// Repeats the Kubernetes API server's validation of Services: their addresses, ports and load balancer
// settings.

type Spec = ApiServerDecoded<ServiceSpec>
type Port = ApiServerDecoded<ServicePort>

const sourceRangesAnnotationKey = 'service.beta.kubernetes.io/load-balancer-source-ranges'
const oneDaySeconds = 86_400
const firstNodePort = 30_000
const lastNodePort = 32_767
const checkAffinityTimeout = createRangeCheck(1, oneDaySeconds)
const checkNodePort = createRangeCheck(firstNodePort, lastNodePort)

export const serviceChecksByType: ChecksByKubernetesType = {
  ServiceSpec: validateServiceSpec,
  Service: validateSourceRangesAnnotation,
}

function validateServiceSpec(spec: Spec, reporter: FaultReporter, context: ValidationContext): void {
  validateTypeRequirements(spec, reporter)
  if (getServiceType(spec) === 'ExternalName') {
    validateExternalName(spec, reporter)
  } else {
    validateClusterIps(spec, reporter, context)
    validateIpFamilies(spec, reporter)
  }
  validateLabels(spec.selector, reporter.forField('selector'))
  validatePorts(spec, reporter)
  validateExternalTraffic(spec, reporter)
  validateLoadBalancerFields(spec, reporter, context)
  validateSessionAffinity(spec, reporter)
  validateExternalIps(spec, reporter, context)
}

function getServiceType(spec: Spec): string {
  return spec.type || 'ClusterIP'
}

function listClusterIps({ clusterIP, clusterIPs }: Spec): readonly string[] {
  if (clusterIPs) return clusterIPs
  return clusterIP ? [clusterIP] : []
}

function isHeadless(spec: Spec): boolean {
  return listClusterIps(spec)[0] === 'None'
}

/** The type of a Service decides whether it needs ports, and whether it can be headless. */
function validateTypeRequirements(spec: Spec, reporter: FaultReporter): void {
  const { ports = [] } = spec
  const type = getServiceType(spec)
  const arePortsOptional = type === 'ExternalName' || (type === 'ClusterIP' && isHeadless(spec))
  if (ports.length === 0 && !arePortsOptional) reporter.reject(explainValueIsRequired(), 'ports')
  const needsClusterIp = type === 'LoadBalancer' || type === 'NodePort'
  if (needsClusterIp && isHeadless(spec)) reporter.reject(explainNotAllowedWith(`type: ${type}`), 'clusterIP')
}

function validateExternalName(spec: Spec, reporter: FaultReporter): void {
  const { externalName, ipFamilies = [], ipFamilyPolicy } = spec
  const conflictReason = explainNotAllowedWith('type: ExternalName')
  if (listClusterIps(spec).length > 0) reporter.reject(conflictReason, 'clusterIP')
  if (ipFamilies.length > 0) reporter.reject(conflictReason, 'ipFamilies')
  if (ipFamilyPolicy !== undefined) reporter.reject(conflictReason, 'ipFamilyPolicy')
  if (!externalName) {
    reporter.reject(explainValueIsRequired(), 'externalName')
    return
  }
  const nameWithoutFinalDot = externalName.replace(/\.$/, '')
  reporter.rejectIfInvalid(checkDnsSubdomain(nameWithoutFinalDot), 'externalName')
}

function validateClusterIps(spec: Spec, reporter: FaultReporter, context: ValidationContext): void {
  const clusterIps = listClusterIps(spec)
  if (clusterIps.length > 0 && clusterIps[0] !== (spec.clusterIP ?? '')) {
    reporter.reject(t`clusterIP must be set to the first of clusterIPs`, 'clusterIPs')
  }
  // A headless Service has only the entry `None`. Any other has at most one address of each family.
  const maxEntryCount = isHeadless(spec) ? 1 : 2
  // The entry `None` is not an address, so it is skipped.
  const addresses = isHeadless(spec) ? clusterIps.slice(1) : clusterIps
  const formatFault = findFirstFormatFault(addresses, (address) => checkIpAddressFormat(address, context))
  const addressField = spec.clusterIPs ? 'clusterIPs' : 'clusterIP'
  if (formatFault) {
    reporter.reject(formatFault, addressField)
  } else if (clusterIps.length > maxEntryCount) {
    reporter.reject(t`there are too many addresses`, 'clusterIPs')
  } else if (!matchesIpFamilies(addresses, spec.ipFamilies ?? [])) {
    reporter.reject(t`the addresses do not match ipFamilies`, addressField)
  }
}

/** Each address must belong to the family at the same position, if one is given there. */
function matchesIpFamilies(addresses: readonly string[], ipFamilies: readonly string[]): boolean {
  return addresses.every((address, index) => {
    const expectedFamily = ipFamilies[index]
    const actualFamily = address.includes(':') ? 'IPv6' : 'IPv4'
    return !expectedFamily || expectedFamily === actualFamily
  })
}

function validateIpFamilies(spec: Spec, reporter: FaultReporter): void {
  const { ipFamilies = [] } = spec
  if (hasDuplicateKeys(ipFamilies, (family) => family)) reporter.reject(explainDuplicateValue(), 'ipFamilies')
  if (!isSingleStack(spec)) return
  const dualStackReason = explainOnlyAllowedWith('ipFamilyPolicy: PreferDualStack')
  if (ipFamilies.length > 1) {
    reporter.reject(dualStackReason, 'ipFamilies')
  } else if (listClusterIps(spec).length > 1) {
    reporter.reject(dualStackReason, 'clusterIPs')
  }
}

/** The default policy is SingleStack, except for a headless Service without a selector. */
function isSingleStack(spec: Spec): boolean {
  if (spec.ipFamilyPolicy !== undefined) return spec.ipFamilyPolicy === 'SingleStack'
  const isHeadlessWithoutSelector = isHeadless(spec) && !spec.selector
  return !isHeadlessWithoutSelector
}

function validatePorts(spec: Spec, reporter: FaultReporter): void {
  const { ports = [] } = spec
  const type = getServiceType(spec)
  for (const [index, { name, nodePort }] of ports.entries()) {
    if (ports.length > 1 && !name)
      reporter.reject(t`each of several ports needs a name`, 'ports', index, 'name')
    if (!nodePort || type === 'ExternalName') continue
    if (type === 'ClusterIP') {
      reporter.reject(explainOnlyAllowedWith('type: NodePort'), 'ports', index, 'nodePort')
    } else {
      reporter.rejectIfInvalid(checkNodePort(nodePort), 'ports', index, 'nodePort')
    }
  }
  if (hasDuplicatePorts(ports) || hasNodePortForTwoPorts(ports))
    reporter.reject(explainDuplicateValue(), 'ports')
}

/** Names must be unique. Port numbers and node ports must be unique for each protocol. */
function hasDuplicatePorts(ports: readonly Port[]): boolean {
  return (
    hasDuplicateKeys(ports, ({ name }) => name || undefined) ||
    hasDuplicateKeys(ports, ({ protocol, port }) => formatPortKey(protocol, port)) ||
    hasDuplicateKeys(ports, ({ protocol, nodePort }) => formatPortKey(protocol, nodePort))
  )
}

/** Returns a key such as `TCP/443`, or undefined if the port is not set. */
function formatPortKey(protocol: string | undefined, portNumber: number | undefined): string | undefined {
  return portNumber ? `${protocol || 'TCP'}/${portNumber}` : undefined
}

/** Two protocols can share a node port only if they also share the port number. */
function hasNodePortForTwoPorts(ports: readonly Port[]): boolean {
  const portsWithNodePort = ports.filter(({ nodePort }) => nodePort)
  return portsWithNodePort.some((first) =>
    portsWithNodePort.some((second) => first.nodePort === second.nodePort && first.port !== second.port),
  )
}

function validateExternalTraffic(spec: Spec, reporter: FaultReporter): void {
  const { externalIPs = [], externalTrafficPolicy } = spec
  const type = getServiceType(spec)
  const isExternallyReachable =
    type === 'LoadBalancer' || type === 'NodePort' || (type === 'ClusterIP' && externalIPs.length > 0)
  if (externalTrafficPolicy && !isExternallyReachable) {
    reporter.reject(explainOnlyAllowedWith('type: LoadBalancer'), 'externalTrafficPolicy')
  }
  const hasHealthCheck = type === 'LoadBalancer' && externalTrafficPolicy === 'Local'
  if (spec.healthCheckNodePort && !hasHealthCheck) {
    reporter.reject(
      explainOnlyAllowedWith('type: LoadBalancer, externalTrafficPolicy: Local'),
      'healthCheckNodePort',
    )
  }
}

function validateLoadBalancerFields(spec: Spec, reporter: FaultReporter, context: ValidationContext): void {
  const { loadBalancerClass, loadBalancerSourceRanges = [] } = spec
  if (spec.type === 'LoadBalancer') {
    if (loadBalancerClass !== undefined) {
      reporter.rejectIfInvalid(checkLabelKeyFormat(loadBalancerClass), 'loadBalancerClass')
    }
  } else {
    const reason = explainOnlyAllowedWith('type: LoadBalancer')
    if (loadBalancerSourceRanges.length > 0) reporter.reject(reason, 'loadBalancerSourceRanges')
    if (loadBalancerClass !== undefined) reporter.reject(reason, 'loadBalancerClass')
    if (spec.allocateLoadBalancerNodePorts !== undefined)
      reporter.reject(reason, 'allocateLoadBalancerNodePorts')
  }
  for (const [index, cidr] of loadBalancerSourceRanges.entries()) {
    reporter.rejectIfInvalid(checkCidrFormat(cidr.trim(), context), 'loadBalancerSourceRanges', index)
  }
}

function validateSessionAffinity(spec: Spec, reporter: FaultReporter): void {
  const timeoutSeconds = spec.sessionAffinityConfig?.clientIP?.timeoutSeconds
  if (spec.sessionAffinity !== 'ClientIP' || timeoutSeconds === undefined) return
  reporter.rejectIfInvalid(
    checkAffinityTimeout(timeoutSeconds),
    'sessionAffinityConfig',
    'clientIP',
    'timeoutSeconds',
  )
}

function validateExternalIps(
  { externalIPs = [] }: Spec,
  reporter: FaultReporter,
  context: ValidationContext,
): void {
  for (const [index, addressText] of externalIPs.entries()) {
    const formatFault = checkIpAddressFormat(addressText, context)
    const address = parseIpAddress(addressText)
    const isLoopbackOrLinkLocal = address !== null && isUnspecifiedLoopbackOrLinkLocal(address)
    if (formatFault) {
      reporter.reject(formatFault, 'externalIPs', index)
    } else if (isLoopbackOrLinkLocal) {
      reporter.reject(t`this address is only valid on one machine`, 'externalIPs', index)
    }
  }
}

/**
 * The annotation has ranges separated by commas. It counts only if the field `loadBalancerSourceRanges` is
 * empty.
 */
function validateSourceRangesAnnotation(
  { metadata, spec }: ApiServerDecoded<Service>,
  serviceReporter: FaultReporter,
  context: ValidationContext,
): void {
  const annotation = metadata?.annotations?.[sourceRangesAnnotationKey]
  const hasRangesField = Boolean(spec?.loadBalancerSourceRanges?.length)
  if (annotation === undefined || hasRangesField) return
  const reporter = serviceReporter.forField('metadata', 'annotations', sourceRangesAnnotationKey)
  if (spec?.type !== 'LoadBalancer') {
    reporter.reject(explainOnlyAllowedWith('type: LoadBalancer'))
    return
  }
  if (annotation.trim() === '') return
  const cidrs = annotation.split(',').map((cidr) => cidr.trim())
  reporter.rejectIfInvalid(findFirstFormatFault(cidrs, (cidr) => checkCidrFormat(cidr, context)))
}
