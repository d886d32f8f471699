import type * as Networking from 'kubernetes-types/networking/v1'
import { t } from '../../../i18n/index.ts'
import { parseIpAddress } from '../../text/formats/ip.ts'
import { type ChecksByKubernetesType, isExactlyOneSet } from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import type { FaultReporter } from './fault-reporter.ts'
import {
  type ValidationContext,
  checkHostNameFormat,
  checkPortName,
  checkPortNumber,
  checkServiceNameFormat,
} from './formats.ts'
import { explainExactlyOneRequired, explainValueIsRequired } from './reasons.ts'

// Repeats the Kubernetes API server's validation of Ingresses.

const classAnnotationKey = 'kubernetes.io/ingress.class'

/**
 * Matches an empty segment, a `.` or `..` segment, or an encoded slash, as in `/a//b`, `/a/..` and `/a%2Fb`.
 */
const ambiguousUrlPathPattern = /\/\/|\/\.\.?(\/|$)|%2f/i

export const ingressChecksByType: ChecksByKubernetesType = {
  Ingress: validateClassAnnotation,
  IngressSpec: validateIngressSpec,
  IngressRule: validateRuleHost,
  HTTPIngressPath: validateHttpPath,
}

function validateClassAnnotation(
  { metadata, spec }: ApiServerDecoded<Networking.Ingress>,
  reporter: FaultReporter,
): void {
  const annotatedClass = metadata?.annotations?.[classAnnotationKey]
  if (annotatedClass === undefined || spec?.ingressClassName === undefined) return
  if (annotatedClass !== spec.ingressClassName) {
    reporter.reject(t`it must be equal to ingressClassName`, 'metadata', 'annotations', classAnnotationKey)
  }
}

function validateIngressSpec(
  { rules = [], defaultBackend }: ApiServerDecoded<Networking.IngressSpec>,
  reporter: FaultReporter,
  context: ValidationContext,
): void {
  if (defaultBackend) {
    validateBackend(defaultBackend, reporter.forField('defaultBackend'), context)
  } else if (rules.length === 0) {
    reporter.reject(explainValueIsRequired(), 'rules')
  }
}

function validateRuleHost(
  { host = '' }: ApiServerDecoded<Networking.IngressRule>,
  reporter: FaultReporter,
): void {
  if (parseIpAddress(host)) {
    reporter.reject(t`use a DNS name instead of an IP address`, 'host')
  } else if (host) {
    reporter.rejectIfInvalid(checkHostNameFormat(host), 'host')
  }
}

function validateHttpPath(
  { path: urlPath = '', pathType, backend = {} }: ApiServerDecoded<Networking.HTTPIngressPath>,
  reporter: FaultReporter,
  context: ValidationContext,
): void {
  // A missing `pathType` has already been reported as a required field.
  if (pathType === undefined) return
  const isStrictPathType = pathType === 'Exact' || pathType === 'Prefix'
  const mustStartWithSlash = isStrictPathType || urlPath !== ''
  if (mustStartWithSlash && !urlPath.startsWith('/')) {
    reporter.reject(t`the path must start with "/"`, 'path')
  } else if (isStrictPathType && ambiguousUrlPathPattern.test(urlPath)) {
    reporter.reject(t`the path contains "//", "/./", "/../" or "%2f"`, 'path')
  }
  validateBackend(backend, reporter.forField('backend'), context)
}

function validateBackend(
  { service, resource }: ApiServerDecoded<Networking.IngressBackend>,
  reporter: FaultReporter,
  context: ValidationContext,
): void {
  if (!isExactlyOneSet(service, resource)) reporter.reject(explainExactlyOneRequired(['service', 'resource']))
  if (!service) return
  if (service.name) reporter.rejectIfInvalid(checkServiceNameFormat(service.name, context), 'service', 'name')
  validateBackendPort(service.port ?? {}, reporter.forField('service', 'port'))
}

function validateBackendPort(
  port: ApiServerDecoded<Networking.ServiceBackendPort>,
  reporter: FaultReporter,
): void {
  if (!isExactlyOneSet(port.name, port.number)) {
    reporter.reject(explainExactlyOneRequired(['name', 'number']))
  } else if (port.name) {
    reporter.rejectIfInvalid(checkPortName(port.name))
  } else if (port.number) {
    reporter.rejectIfInvalid(checkPortNumber(port.number))
  }
}
