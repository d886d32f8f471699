import { t } from '../../../i18n/index.ts'
import { type ApiName, apiNameIn } from '../../cluster/topology/api-name.ts'
import type { Release } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { commandText } from '../../text/shell/command.ts'
import { pathOf, read } from '../../text/values/tree.ts'

/** The DNS record that the user must create for the API server. */
export interface DnsRecord {
  readonly title: string
  /** Shows the address, and changes nothing. */
  readonly command: string
  readonly note: string
}

/** Null if the API server has no DNS name that needs a record. */
export function dnsRecord(effective: JsonObject, release: Release): DnsRecord | null {
  const api = apiNameIn(effective)
  if (!api) return null
  const column = api.through === 'load-balancer' ? 'EXTERNAL-IP' : 'ADDRESS'
  return {
    title: t`Create the DNS record`,
    command: showAddress(api, effective, release),
    note: t`Wait until ${column} shows an address, then point ${api.name} to it at your DNS provider: an A record for an IP address, or a CNAME record for a host name, as on EKS.`,
  }
}

/** Istio has a kind of the same name. */
const gateways = 'gateways.gateway.networking.k8s.io'

function showAddress({ through }: ApiName, effective: JsonObject, { name, namespace }: Release): string {
  if (through !== 'gateway')
    return commandText('kubectl get', `${through === 'ingress' ? 'ingress' : 'service'}/${name}`, [
      '--namespace',
      namespace,
    ])
  const [parent] = read.maps(effective, pathOf('controlPlane.tlsRoute.parentRefs'))
  const gateway = read.text(parent, ['name'])
  return gateway === ''
    ? commandText('kubectl get', gateways, ['--all-namespaces'])
    : commandText('kubectl get', `${gateways}/${gateway}`, [
        '--namespace',
        read.text(parent, ['namespace']) || namespace,
      ])
}
