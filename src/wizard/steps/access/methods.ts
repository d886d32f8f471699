import type { JsonObject } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { getDottedValue } from '../../form/conditions.ts'

// The ways to reach the API of the virtual cluster from outside the host cluster: load balancer, Ingress,
// Gateway or node port. All paths here are dotted paths in the values.

export const apiServiceTypePath = 'controlPlane.service.spec.type'
export const apiNodePortPath = 'controlPlane.service.httpsNodePort'
export const sourceRangesPath = 'controlPlane.service.spec.loadBalancerSourceRanges'
export const fixedIpPath = 'controlPlane.service.spec.loadBalancerIP'
const kubeletPortPath = 'controlPlane.service.kubeletNodePort'
const allocateNodePortsPath = 'controlPlane.service.spec.allocateLoadBalancerNodePorts'

/** A way to reach the API from outside the host cluster. */
export interface AccessMethod {
  readonly id: string
  readonly title: () => string
  readonly help: () => string
  /** The method is in use if the setting at this path has this value. */
  readonly enabledBy: { readonly path: string; readonly value: string | boolean }
  /** The path of the DNS name of the API, if the method has a setting for it. */
  readonly hostnamePath?: string
  /** Help text for the address field. */
  readonly addressHelp: () => string
  /** Set if the chart adds the DNS name to the certificate by itself. */
  readonly isHostnameInCertificate?: true
  /**
   * Further settings that are removed when the method is turned off. A setting that the user must fill in,
   * such as `tlsRoute.parentRefs`, is listed in addition to its section, so that the summary of the settings
   * counts it.
   */
  readonly relatedPaths?: readonly string[]
}

export const accessMethods: readonly AccessMethod[] = [
  {
    id: 'load-balancer',
    title: () => t`Load balancer`,
    help: () => t`Gets its own address`,
    enabledBy: { path: apiServiceTypePath, value: 'LoadBalancer' },
    addressHelp: () => t`Enter a DNS name for the load balancer, or leave it empty.`,
    relatedPaths: [sourceRangesPath, allocateNodePortsPath, fixedIpPath, apiNodePortPath],
  },
  {
    id: 'ingress',
    title: () => t`Ingress`,
    help: () => t`Shares the address of your Ingress controller`,
    enabledBy: { path: 'controlPlane.ingress.enabled', value: true },
    hostnamePath: 'controlPlane.ingress.host',
    addressHelp: () => t`The DNS name that points to your Ingress controller, without https://`,
    isHostnameInCertificate: true,
    relatedPaths: ['controlPlane.ingress'],
  },
  {
    id: 'gateway',
    title: () => t`Gateway`,
    help: () => t`Shares the address of a Gateway`,
    enabledBy: { path: 'controlPlane.tlsRoute.enabled', value: true },
    hostnamePath: 'controlPlane.tlsRoute.host',
    addressHelp: () => t`The DNS name that points to your Gateway, without https://`,
    relatedPaths: ['controlPlane.tlsRoute.parentRefs', 'controlPlane.tlsRoute'],
  },
  {
    id: 'node-port',
    title: () => t`Node port`,
    help: () => t`Opens a port on every node`,
    enabledBy: { path: apiServiceTypePath, value: 'NodePort' },
    addressHelp: () => t`A node’s name or IP address. Add a port to pin it, such as node-1:31443.`,
    relatedPaths: [apiNodePortPath, kubeletPortPath],
  },
]

export function isAccessMethodEnabled({ enabledBy }: AccessMethod, values: JsonObject): boolean {
  return getDottedValue(values, enabledBy.path) === enabledBy.value
}

/**
 * Returns the first access method that is enabled, or undefined if the API is reachable only within the host
 * cluster.
 */
export function findAccessMethod(values: JsonObject): AccessMethod | undefined {
  return accessMethods.find((method) => isAccessMethodEnabled(method, values))
}
