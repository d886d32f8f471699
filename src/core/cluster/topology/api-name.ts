import { extractHost, isHostName } from '../../text/formats/host-name.ts'
import type { JsonObject } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { isEnabledWithExampleHostname } from './missing-values.ts'

// Finds the host name under which the values expose the API server of the virtual cluster, if the user must
// create a DNS record for it.

/** A DNS name of the API server, and what it must point to. */
export interface ApiName {
  readonly name: string
  readonly through: 'load-balancer' | 'ingress' | 'gateway'
}

/** Names that the host cluster or the client's own computer resolves. */
const localNamePattern = /^[^.]+$|\.(?:svc|local|localhost)$/

/** Names that a cloud gives to a load balancer, and those that contain their IP address. */
const assignedNamePattern = /\.(?:amazonaws\.com|cloudapp\.azure\.com|nip\.io|sslip\.io)$/

const needsRecord = (name: string): boolean =>
  isHostName(name) && !localNamePattern.test(name) && !assignedNamePattern.test(name)

/** The name of the API server that needs a DNS record; null if the values have none. */
export function findApiDnsName(values: JsonObject): ApiName | null {
  const listRouteNames = (through: ApiName['through'], key: string): readonly ApiName[] => {
    const path = ['controlPlane', key]
    // `isEnabledWithExampleHostname` means that the host is still the example of the chart defaults.
    const isOn = read.isTrue(values, [...path, 'enabled']) && !isEnabledWithExampleHostname(values, path)
    return isOn ? [{ through, name: read.string(values, [...path, 'host']) }] : []
  }
  const loadBalancerNames =
    read.string(values, splitDottedPath('controlPlane.service.spec.type')) === 'LoadBalancer'
      ? [
          extractHost(read.string(values, splitDottedPath('exportKubeConfig.server'))) ?? '',
          read.string(values, splitDottedPath('controlPlane.proxy.extraSANs.0')),
        ].map((name): ApiName => ({ through: 'load-balancer', name }))
      : []
  const candidates = [
    ...listRouteNames('ingress', 'ingress'),
    ...listRouteNames('gateway', 'tlsRoute'),
    ...loadBalancerNames,
  ]
  return candidates.find(({ name }) => needsRecord(name)) ?? null
}
