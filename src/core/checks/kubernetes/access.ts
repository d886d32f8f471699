import type * as Networking from 'kubernetes-types/networking/v1'
import type { ClusterRole, PolicyRule, RoleRef, Subject } from 'kubernetes-types/rbac/v1'
import { t } from '../../../i18n/index.ts'
import { isInside, parseIpAddress, parseRange } from '../../text/formats/ip.ts'
import { cidr } from './addresses.ts'
import type { ChecksByType, ReportFault } from './checks.ts'
import type { Decoded } from './decode.ts'
import {
  type FormatContext,
  hostName,
  pathSegment,
  portName,
  portNumber,
  serviceName,
  subdomain,
} from './formats.ts'
import { exactlyOneReason, needed, notWith, onlyWith, useOne } from './reasons.ts'

/** Who may reach or do what: Ingresses, network policies and roles. */

const group = 'rbac.authorization.k8s.io'

function checkBackend(
  { service, resource }: Decoded<Networking.IngressBackend>,
  field: string,
  reportFault: ReportFault,
  context: FormatContext,
): void {
  if (!service === !resource) reportFault(exactlyOneReason(['service', 'resource']), field)
  if (!service) return
  const { name, number } = service.port ?? {}
  reportFault(service.name ? serviceName(service.name, context) : '', field, 'service', 'name')
  const ofPort =
    !name === !number ? exactlyOneReason(['name', 'number']) : name ? portName(name) : portNumber(number ?? 0)
  reportFault(ofPort, field, 'service', 'port')
}

const ofIngresses: ChecksByType = {
  IngressSpec({ rules = [], defaultBackend }: Decoded<Networking.IngressSpec>, reportFault, context) {
    if (rules.length === 0 && !defaultBackend) reportFault(needed(), 'rules')
    if (defaultBackend) checkBackend(defaultBackend, 'defaultBackend', reportFault, context)
  },
  IngressRule({ host = '' }: Decoded<Networking.IngressRule>, reportFault) {
    reportFault(
      parseIpAddress(host) ? t`use a DNS name instead of an IP address` : host && hostName(host),
      'host',
    )
  },
  HTTPIngressPath(
    { path = '', pathType, backend = {} }: Decoded<Networking.HTTPIngressPath>,
    reportFault,
    context,
  ) {
    if (pathType === undefined) return
    const isFree = !['Exact', 'Prefix'].includes(pathType)
    if (!path.startsWith('/') && (path || !isFree)) reportFault(t`the path must start with "/"`, 'path')
    else if (!isFree && /\/\/|\/\.\.?(\/|$)|%2f/i.test(path))
      reportFault(t`the path contains "//", "/./", "/../" or "%2f"`, 'path')
    checkBackend(backend, 'backend', reportFault, context)
  },
  Ingress({ metadata, spec }: Decoded<Networking.Ingress>, reportFault) {
    const old = metadata?.annotations?.['kubernetes.io/ingress.class']
    if (old !== undefined && spec?.ingressClassName !== undefined && old !== spec.ingressClassName)
      reportFault(
        t`it must be equal to ingressClassName`,
        'metadata',
        'annotations',
        'kubernetes.io/ingress.class',
      )
  },
}

const ofNetworkPolicies: ChecksByType = {
  NetworkPolicySpec({ policyTypes = [] }: Decoded<Networking.NetworkPolicySpec>, reportFault) {
    if (policyTypes.length > 2) reportFault(useOne(['Ingress', 'Egress']), 'policyTypes')
  },
  NetworkPolicyPeer(
    { ipBlock, podSelector, namespaceSelector }: Decoded<Networking.NetworkPolicyPeer>,
    reportFault,
  ) {
    if (!ipBlock && !podSelector && !namespaceSelector) reportFault(needed())
    if (ipBlock && (podSelector || namespaceSelector))
      reportFault(t`ipBlock cannot be combined with selectors`)
  },
  IPBlock({ cidr: whole = '', except = [] }: Decoded<Networking.IPBlock>, reportFault, context) {
    const outer = parseRange(whole)
    if (whole) reportFault(cidr(whole, context), 'cidr')
    for (const [index, text] of except.entries()) {
      const inner = parseRange(text)
      const reason = cidr(text, context)
      if (reason) reportFault(reason, 'except', String(index))
      else if (inner && outer && !isInside(inner, outer))
        reportFault(t`${text} must be a smaller range inside ${whole}`, 'except', String(index))
    }
  },
  NetworkPolicyPort({ port, endPort }: Decoded<Networking.NetworkPolicyPort>, reportFault) {
    if (endPort === undefined) return
    if (typeof port !== 'number') reportFault(t`port must be a number`, 'endPort')
    else if (endPort < port || portNumber(endPort))
      reportFault(t`use a port from ${port} to 65535`, 'endPort')
  },
}

const ofRoles: ChecksByType = {
  PolicyRule(
    { apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] }: Decoded<PolicyRule>,
    reportFault,
    { isNamespaced },
  ) {
    if (nonResourceURLs.length === 0) {
      if (apiGroups.length === 0) reportFault(t`a value is required, "" for the core API`, 'apiGroups')
      else if (resources.length === 0) reportFault(needed(), 'resources')
      return
    }
    if (isNamespaced) reportFault(onlyWith('kind: ClusterRole'), 'nonResourceURLs')
    if (apiGroups.length + resources.length + resourceNames.length > 0)
      reportFault(notWith('resources'), 'nonResourceURLs')
  },
  ClusterRole({ aggregationRule }: Decoded<ClusterRole>, reportFault) {
    if (aggregationRule && !aggregationRule.clusterRoleSelectors?.length)
      reportFault(needed(), 'aggregationRule')
  },
  RoleRef({ apiGroup, name = '' }: Decoded<RoleRef>, reportFault) {
    if (apiGroup && apiGroup !== group) reportFault(useOne([group]), 'apiGroup')
    reportFault(pathSegment(name), 'name')
  },
  Subject(
    { apiGroup = '', kind = '', name = '', namespace }: Decoded<Subject>,
    reportFault,
    { isNamespaced },
  ) {
    if (kind !== 'ServiceAccount') {
      if (apiGroup && apiGroup !== group) reportFault(useOne([group]), 'apiGroup')
    } else if (apiGroup) reportFault(notWith('kind: ServiceAccount'), 'apiGroup')
    else if (subdomain(name)) reportFault(subdomain(name), 'name')
    else if (!isNamespaced && !namespace) reportFault(needed(), 'namespace')
  },
}

export const ofAccess: ChecksByType = { ...ofIngresses, ...ofNetworkPolicies, ...ofRoles }
