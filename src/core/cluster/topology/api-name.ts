import { hostIn, isHostName } from '../../text/formats/host-name.ts'
import type { JsonObject } from '../../text/json.ts'
import { pathOf, read } from '../../text/values/tree.ts'
import { lacksHost } from './missing-values.ts'

/** A DNS name of the API server, and what it must point to. */
export interface ApiName {
  readonly name: string
  readonly through: 'load-balancer' | 'ingress' | 'gateway'
}

/** Names that the host cluster or the client's own computer resolves. */
const resolvesItself = /^[^.]+$|\.(?:svc|local|localhost)$/

/** Names that a cloud gives to a load balancer, and those that contain their IP address. */
const isAssigned = /\.(?:amazonaws\.com|cloudapp\.azure\.com|nip\.io|sslip\.io)$/

const needsRecord = (name: string): boolean =>
  isHostName(name) && !resolvesItself.test(name) && !isAssigned.test(name)

/** The name of the API server that needs a DNS record; null if the values have none. */
export function apiNameIn(values: JsonObject): ApiName | null {
  const routed = (through: ApiName['through'], key: string): readonly ApiName[] => {
    const path = ['controlPlane', key]
    const isOn = read.flag(values, [...path, 'enabled']) && !lacksHost(values, path)
    return isOn ? [{ through, name: read.text(values, [...path, 'host']) }] : []
  }
  const balanced =
    read.text(values, pathOf('controlPlane.service.spec.type')) === 'LoadBalancer'
      ? [
          hostIn(read.text(values, pathOf('exportKubeConfig.server'))) ?? '',
          read.text(values, pathOf('controlPlane.proxy.extraSANs.0')),
        ].map((name): ApiName => ({ through: 'load-balancer', name }))
      : []
  const all = [...routed('ingress', 'ingress'), ...routed('gateway', 'tlsRoute'), ...balanced]
  return all.find(({ name }) => needsRecord(name)) ?? null
}
