import type { JsonObject } from '../../text/json.ts'
import { read, splitDottedPath } from '../../text/values/tree.ts'
import { type HostCheck, buildKubectlGetCheck } from './check.ts'
import { t } from '../../../i18n/index.ts'

// Client certificates reach the API through an Ingress only if its controller passes TLS through.

const ingressPath = splitDottedPath('controlPlane.ingress')
const annotationPath = [...ingressPath, 'annotations', 'nginx.ingress.kubernetes.io/ssl-passthrough']

/** Matches the annotations of other controllers than nginx, such as `ingress.cilium.io/tls-passthrough`. */
const otherControllerPattern = /cilium|haproxy|traefik/

export function listPassthroughChecks(values: JsonObject): readonly HostCheck[] {
  if (!read.isTrue(values, [...ingressPath, 'enabled']) || !mayUseNginxController(values)) return []
  if (read.scalarAsString(values, annotationPath) !== 'true') return []
  return [
    {
      ...buildKubectlGetCheck(
        'tls-passthrough',
        t`The Ingress controller passes TLS through`,
        'pods',
        ['--all-namespaces'],
        ['--selector', 'app.kubernetes.io/name=ingress-nginx'],
        ['--output', 'custom-columns=ARGUMENTS:.spec.containers[*].args'],
      ),
      expectedOutput: t`For ingress-nginx, you should see --enable-ssl-passthrough. Other controllers have their own setting.`,
      ruleId: 'ingress-passthrough-flag',
    },
  ]
}

/** Guesses the controller of the Ingress from its class, or without a class from its annotations. */
function mayUseNginxController(values: JsonObject): boolean {
  const className = read.string(values, [...ingressPath, 'spec', 'ingressClassName'])
  if (className !== '') return className.includes('nginx')
  const annotationKeys = Object.keys(read.object(values, [...ingressPath, 'annotations']))
  return !annotationKeys.some((key) => otherControllerPattern.test(key))
}
