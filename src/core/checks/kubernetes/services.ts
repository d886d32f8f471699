import type { Service, ServicePort, ServiceSpec } from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import { isLocalAddress, parseIpAddress } from '../../text/formats/ip.ts'
import { checkIpAddressFormat, checkCidrFormat } from './addresses.ts'
import { checkLabels, type ChecksByType, hasDuplicateKeys, type ReportFault } from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import {
  type ValidationContext,
  checkLabelKeyFormat,
  createRangeCheck,
  checkDnsSubdomain,
} from './formats.ts'
import {
  duplicateValueReason,
  requiredValueReason,
  conflictsReason,
  requiresConditionReason,
} from './reasons.ts'

// Repeats the API server's validation of Services: their addresses, ports and load balancer settings.
// `reportFault` ignores an empty reason, which means that the value is valid.

const listClusterIps = ({ clusterIP, clusterIPs }: ApiServerDecoded<ServiceSpec>): readonly string[] =>
  clusterIPs ?? (clusterIP ? [clusterIP] : [])

function checkExternalName(spec: ApiServerDecoded<ServiceSpec>, reportFault: ReportFault): void {
  const { externalName = '', ipFamilies = [], ipFamilyPolicy } = spec
  const conflictReason = conflictsReason('type: ExternalName')
  if (listClusterIps(spec).length > 0) reportFault(conflictReason, 'clusterIP')
  if (ipFamilies.length > 0) reportFault(conflictReason, 'ipFamilies')
  if (ipFamilyPolicy !== undefined) reportFault(conflictReason, 'ipFamilyPolicy')
  reportFault(
    externalName ? checkDnsSubdomain(externalName.replace(/\.$/, '')) : requiredValueReason(),
    'externalName',
  )
}

function checkClusterIps(
  spec: ApiServerDecoded<ServiceSpec>,
  reportFault: ReportFault,
  context: ValidationContext,
): void {
  const { clusterIP = '', ipFamilies = [], ipFamilyPolicy, selector } = spec
  const ips = listClusterIps(spec)
  const isHeadless = ips[0] === 'None'
  const field = spec.clusterIPs ? 'clusterIPs' : 'clusterIP'
  if (ips.length > 0 && ips[0] !== clusterIP)
    reportFault(t`clusterIP must be set to the first of clusterIPs`, 'clusterIPs')
  const reason = ips
    .filter((text, index) => index > 0 || text !== 'None')
    .map((text) => checkIpAddressFormat(text, context))
    .find(Boolean)
  const hasOtherFamily = (text: string, index: number): boolean =>
    Boolean(ipFamilies[index]) && ipFamilies[index] !== (text.includes(':') ? 'IPv6' : 'IPv4')
  // A Service has at most one address of each family. A headless one has only `None`.
  if (reason) reportFault(reason, field)
  else if (ips.length > (isHeadless ? 1 : 2)) reportFault(t`there are too many addresses`, 'clusterIPs')
  else if (!isHeadless && ips.some(hasOtherFamily))
    reportFault(t`the addresses do not match ipFamilies`, field)
  if (new Set(ipFamilies).size < ipFamilies.length) reportFault(duplicateValueReason(), 'ipFamilies')
  // The default policy is SingleStack, except for a headless Service without a selector.
  const policy = ipFamilyPolicy ?? (isHeadless && !selector ? '' : 'SingleStack')
  if (policy === 'SingleStack' && (ipFamilies.length > 1 || ips.length > 1))
    reportFault(
      requiresConditionReason('ipFamilyPolicy: PreferDualStack'),
      ipFamilies.length > 1 ? 'ipFamilies' : 'clusterIPs',
    )
}

const formatPortKey = (
  { protocol }: ApiServerDecoded<ServicePort>,
  portValue: number | undefined,
): string | undefined => (portValue ? `${protocol || 'TCP'}/${portValue}` : undefined)

function checkPorts(
  ports: readonly ApiServerDecoded<ServicePort>[],
  type: string,
  reportFault: ReportFault,
): void {
  const checkNodePort = createRangeCheck(30_000, 32_767)
  for (const [index, { name, nodePort }] of ports.entries()) {
    if (ports.length > 1 && !name)
      reportFault(t`each of several ports needs a name`, 'ports', String(index), 'name')
    if (!nodePort || type === 'ExternalName') continue
    const reason = type === 'ClusterIP' ? requiresConditionReason('type: NodePort') : checkNodePort(nodePort)
    reportFault(reason, 'ports', String(index), 'nodePort')
  }
  const hasDuplicate =
    hasDuplicateKeys(ports, ({ name }) => name || undefined) ||
    hasDuplicateKeys(ports, (port) => formatPortKey(port, port.port)) ||
    hasDuplicateKeys(ports, (port) => formatPortKey(port, port.nodePort)) ||
    ports.some(
      (port) =>
        port.nodePort && ports.some((other) => other.nodePort === port.nodePort && other.port !== port.port),
    )
  if (hasDuplicate) reportFault(duplicateValueReason(), 'ports')
}

function checkBalancer(
  spec: ApiServerDecoded<ServiceSpec>,
  type: string,
  reportFault: ReportFault,
  context: ValidationContext,
): void {
  const {
    externalIPs = [],
    externalTrafficPolicy = '',
    loadBalancerSourceRanges = [],
    loadBalancerClass,
  } = spec
  const isBalancer = type === 'LoadBalancer'
  const isExternallyReachable =
    isBalancer || type === 'NodePort' || (type === 'ClusterIP' && externalIPs.length > 0)
  if (externalTrafficPolicy && !isExternallyReachable)
    reportFault(requiresConditionReason('type: LoadBalancer'), 'externalTrafficPolicy')
  if (spec.healthCheckNodePort && !(isBalancer && externalTrafficPolicy === 'Local'))
    reportFault(
      requiresConditionReason('type: LoadBalancer, externalTrafficPolicy: Local'),
      'healthCheckNodePort',
    )
  if (!isBalancer) {
    if (loadBalancerSourceRanges.length > 0)
      reportFault(requiresConditionReason('type: LoadBalancer'), 'loadBalancerSourceRanges')
    for (const key of ['loadBalancerClass', 'allocateLoadBalancerNodePorts'] as const)
      if (spec[key] !== undefined) reportFault(requiresConditionReason('type: LoadBalancer'), key)
  } else if (loadBalancerClass !== undefined)
    reportFault(checkLabelKeyFormat(loadBalancerClass), 'loadBalancerClass')
  for (const [index, text] of loadBalancerSourceRanges.entries()) {
    reportFault(checkCidrFormat(text.trim(), context), 'loadBalancerSourceRanges', String(index))
  }
}

const rangesAnnotation = 'service.beta.kubernetes.io/load-balancer-source-ranges'

export const serviceChecksByType: ChecksByType = {
  ServiceSpec(spec: ApiServerDecoded<ServiceSpec>, reportFault, context) {
    const { ports = [], externalIPs = [] } = spec
    const type = spec.type || 'ClusterIP'
    const isHeadless = listClusterIps(spec)[0] === 'None'
    if (ports.length === 0 && type !== 'ExternalName' && !(isHeadless && type === 'ClusterIP'))
      reportFault(requiredValueReason(), 'ports')
    if (isHeadless && ['LoadBalancer', 'NodePort'].includes(type))
      reportFault(conflictsReason(`type: ${type}`), 'clusterIP')
    if (type === 'ExternalName') checkExternalName(spec, reportFault)
    else checkClusterIps(spec, reportFault, context)
    checkLabels(spec.selector, reportFault, 'selector')
    checkPorts(ports, type, reportFault)
    checkBalancer(spec, type, reportFault, context)
    const seconds = spec.sessionAffinityConfig?.clientIP?.timeoutSeconds
    const oneDaySeconds = 86_400
    if (seconds !== undefined && spec.sessionAffinity === 'ClientIP')
      reportFault(
        createRangeCheck(1, oneDaySeconds)(seconds),
        'sessionAffinityConfig',
        'clientIP',
        'timeoutSeconds',
      )
    for (const [index, text] of externalIPs.entries()) {
      const parsedAddress = parseIpAddress(text)
      const fault = checkIpAddressFormat(text, context)
      if (fault) reportFault(fault, 'externalIPs', String(index))
      else if (parsedAddress && isLocalAddress(parsedAddress))
        reportFault(t`this address is only valid on one machine`, 'externalIPs', String(index))
    }
  },
  Service({ metadata, spec }: ApiServerDecoded<Service>, reportFault, context) {
    // The annotation counts only if the field `loadBalancerSourceRanges` is empty.
    const text = metadata?.annotations?.[rangesAnnotation]
    if (text === undefined || spec?.loadBalancerSourceRanges?.length) return
    const faults = text.trim()
      ? text.split(',').map((cidrText) => checkCidrFormat(cidrText.trim(), context))
      : []
    const reason =
      spec?.type === 'LoadBalancer' ? faults.find(Boolean) : requiresConditionReason('type: LoadBalancer')
    reportFault(reason, 'metadata', 'annotations', rangesAnnotation)
  },
}
