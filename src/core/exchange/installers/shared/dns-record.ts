import { t } from '../../../../i18n/index.ts'
import type { ListFromValues, PostInstallStep } from '../../../cluster/needs/prerequisites.ts'
import { type ApiDnsName, findApiDnsName } from '../../../cluster/topology/network/api-name.ts'
import type { Release } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'

/** The full name is needed, because Istio has a kind of the same name. */
const gatewayResource = 'gateways.gateway.networking.k8s.io'

/**
 * Returns the install step in which the user creates a DNS record, if the API server has a host name. The
 * command of the step only shows the address of the load balancer, Ingress or Gateway that exposes the API
 * server.
 */
export const buildDnsRecordSteps: ListFromValues<PostInstallStep> = (effectiveValues, { release }) => {
  const apiDnsName = findApiDnsName(effectiveValues)
  if (!apiDnsName) return []
  const { name: hostname, exposedBy } = apiDnsName
  const addressColumn = exposedBy === 'load-balancer' ? 'EXTERNAL-IP' : 'ADDRESS'
  const note = t`Wait until ${addressColumn} shows an address, then point ${hostname} to it at your DNS provider: an A record for an IP address, or a CNAME record for a host name, as on EKS.`
  const commands = [formatAddressCommand(exposedBy, effectiveValues, release)]
  return [{ id: 'dns', title: t`Create the DNS record`, note, commands, runsInVirtualCluster: false }]
}

function formatAddressCommand(
  exposedBy: ApiDnsName['exposedBy'],
  effectiveValues: JsonObject,
  { name, namespace }: Release,
): string {
  if (exposedBy === 'gateway') return formatGetGatewayCommand(effectiveValues, namespace)
  const kind = exposedBy === 'ingress' ? 'ingress' : 'service'
  return formatCommandText('kubectl get', `${kind}/${name}`, ['--namespace', namespace])
}

/**
 * Formats the command that shows the first Gateway of the TLSRoute, or all Gateways if the values name none.
 */
function formatGetGatewayCommand(effectiveValues: JsonObject, releaseNamespace: string): string {
  const [gatewayRef] = read.objectList(effectiveValues, splitDottedPath('controlPlane.tlsRoute.parentRefs'))
  const gatewayName = read.string(gatewayRef, ['name'])
  if (gatewayName === '') return formatCommandText('kubectl get', gatewayResource, ['--all-namespaces'])
  const gatewayNamespace = read.string(gatewayRef, ['namespace']) || releaseNamespace
  return formatCommandText('kubectl get', `${gatewayResource}/${gatewayName}`, [
    '--namespace',
    gatewayNamespace,
  ])
}
