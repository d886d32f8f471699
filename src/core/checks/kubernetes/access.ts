import type * as Networking from 'kubernetes-types/networking/v1'
import type { ClusterRole, PolicyRule, RoleRef, Subject } from 'kubernetes-types/rbac/v1'
import { t } from '../../../i18n/index.ts'
import { isProperSubrange, parseIpAddress, parseIpRange } from '../../text/formats/ip.ts'
import { checkCidrFormat } from './addresses.ts'
import type { ChecksByType, ReportFault } from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import {
  type ValidationContext,
  checkHostNameFormat,
  checkPathSegmentName,
  checkPortName,
  checkPortNumber,
  checkServiceNameFormat,
  checkDnsSubdomain,
} from './formats.ts'
import {
  exactlyOneReason,
  requiredValueReason,
  conflictsReason,
  requiresConditionReason,
  allowedValuesReason,
} from './reasons.ts'

// Repeats the API server's validation of Ingresses, network policies and RBAC objects. Each method is named
// after the Kubernetes type that it checks. `reportFault` ignores an empty reason, which means that the value
// is valid.

const rbacApiGroup = 'rbac.authorization.k8s.io'

function checkBackend(
  { service, resource }: ApiServerDecoded<Networking.IngressBackend>,
  field: string,
  reportFault: ReportFault,
  context: ValidationContext,
): void {
  const hasBothOrNeither = Boolean(service) === Boolean(resource)
  if (hasBothOrNeither) reportFault(exactlyOneReason(['service', 'resource']), field)
  if (!service) return
  const { name, number } = service.port ?? {}
  reportFault(service.name ? checkServiceNameFormat(service.name, context) : '', field, 'service', 'name')
  let portFault
  if (Boolean(name) === Boolean(number)) portFault = exactlyOneReason(['name', 'number'])
  else if (name) portFault = checkPortName(name)
  else portFault = checkPortNumber(number ?? 0)
  reportFault(portFault, field, 'service', 'port')
}

const ingressChecks: ChecksByType = {
  IngressSpec(
    { rules = [], defaultBackend }: ApiServerDecoded<Networking.IngressSpec>,
    reportFault,
    context,
  ) {
    if (rules.length === 0 && !defaultBackend) reportFault(requiredValueReason(), 'rules')
    if (defaultBackend) checkBackend(defaultBackend, 'defaultBackend', reportFault, context)
  },
  IngressRule({ host = '' }: ApiServerDecoded<Networking.IngressRule>, reportFault) {
    if (parseIpAddress(host)) reportFault(t`use a DNS name instead of an IP address`, 'host')
    else if (host) reportFault(checkHostNameFormat(host), 'host')
  },
  HTTPIngressPath(
    { path = '', pathType, backend = {} }: ApiServerDecoded<Networking.HTTPIngressPath>,
    reportFault,
    context,
  ) {
    if (pathType === undefined) return
    const allowsAnyPath = !['Exact', 'Prefix'].includes(pathType)
    const isAllowedEmptyPath = path === '' && allowsAnyPath
    if (!path.startsWith('/') && !isAllowedEmptyPath) reportFault(t`the path must start with "/"`, 'path')
    else if (!allowsAnyPath && /\/\/|\/\.\.?(\/|$)|%2f/i.test(path))
      reportFault(t`the path contains "//", "/./", "/../" or "%2f"`, 'path')
    checkBackend(backend, 'backend', reportFault, context)
  },
  Ingress({ metadata, spec }: ApiServerDecoded<Networking.Ingress>, reportFault) {
    const annotatedClass = metadata?.annotations?.['kubernetes.io/ingress.class']
    if (
      annotatedClass !== undefined &&
      spec?.ingressClassName !== undefined &&
      annotatedClass !== spec.ingressClassName
    )
      reportFault(
        t`it must be equal to ingressClassName`,
        'metadata',
        'annotations',
        'kubernetes.io/ingress.class',
      )
  },
}

const networkPolicyChecks: ChecksByType = {
  NetworkPolicySpec({ policyTypes = [] }: ApiServerDecoded<Networking.NetworkPolicySpec>, reportFault) {
    if (policyTypes.length > 2) reportFault(allowedValuesReason(['Ingress', 'Egress']), 'policyTypes')
  },
  NetworkPolicyPeer(
    { ipBlock, podSelector, namespaceSelector }: ApiServerDecoded<Networking.NetworkPolicyPeer>,
    reportFault,
  ) {
    if (!ipBlock && !podSelector && !namespaceSelector) reportFault(requiredValueReason())
    if (ipBlock && (podSelector || namespaceSelector))
      reportFault(t`ipBlock cannot be combined with selectors`)
  },
  IPBlock({ cidr: blockCidr = '', except = [] }: ApiServerDecoded<Networking.IPBlock>, reportFault, context) {
    const blockRange = parseIpRange(blockCidr)
    if (blockCidr) reportFault(checkCidrFormat(blockCidr, context), 'cidr')
    for (const [index, text] of except.entries()) {
      const exceptRange = parseIpRange(text)
      const reason = checkCidrFormat(text, context)
      if (reason) reportFault(reason, 'except', String(index))
      else if (exceptRange && blockRange && !isProperSubrange(exceptRange, blockRange))
        reportFault(t`${text} must be a smaller range inside ${blockCidr}`, 'except', String(index))
    }
  },
  NetworkPolicyPort({ port, endPort }: ApiServerDecoded<Networking.NetworkPolicyPort>, reportFault) {
    if (endPort === undefined) return
    if (typeof port !== 'number') reportFault(t`port must be a number`, 'endPort')
    else if (endPort < port || checkPortNumber(endPort))
      reportFault(t`use a port from ${port} to 65535`, 'endPort')
  },
}

const roleChecks: ChecksByType = {
  PolicyRule(
    {
      apiGroups = [],
      resources = [],
      resourceNames = [],
      nonResourceURLs = [],
    }: ApiServerDecoded<PolicyRule>,
    reportFault,
    { isNamespaced },
  ) {
    if (nonResourceURLs.length === 0) {
      if (apiGroups.length === 0) reportFault(t`a value is required, "" for the core API`, 'apiGroups')
      else if (resources.length === 0) reportFault(requiredValueReason(), 'resources')
      return
    }
    if (isNamespaced) reportFault(requiresConditionReason('kind: ClusterRole'), 'nonResourceURLs')
    if (apiGroups.length + resources.length + resourceNames.length > 0)
      reportFault(conflictsReason('resources'), 'nonResourceURLs')
  },
  ClusterRole({ aggregationRule }: ApiServerDecoded<ClusterRole>, reportFault) {
    if (aggregationRule && !aggregationRule.clusterRoleSelectors?.length)
      reportFault(requiredValueReason(), 'aggregationRule')
  },
  RoleRef({ apiGroup, name = '' }: ApiServerDecoded<RoleRef>, reportFault) {
    if (apiGroup && apiGroup !== rbacApiGroup) reportFault(allowedValuesReason([rbacApiGroup]), 'apiGroup')
    reportFault(checkPathSegmentName(name), 'name')
  },
  Subject(
    { apiGroup = '', kind = '', name = '', namespace }: ApiServerDecoded<Subject>,
    reportFault,
    { isNamespaced },
  ) {
    if (kind !== 'ServiceAccount') {
      if (apiGroup && apiGroup !== rbacApiGroup) reportFault(allowedValuesReason([rbacApiGroup]), 'apiGroup')
    } else if (apiGroup) reportFault(conflictsReason('kind: ServiceAccount'), 'apiGroup')
    else if (checkDnsSubdomain(name)) reportFault(checkDnsSubdomain(name), 'name')
    else if (!isNamespaced && !namespace) reportFault(requiredValueReason(), 'namespace')
  },
}

export const accessChecksByType: ChecksByType = { ...ingressChecks, ...networkPolicyChecks, ...roleChecks }
