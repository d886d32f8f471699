import { t } from '../../../../i18n/index.ts'
import type { ListFromValues, PostInstallStep } from '../../../cluster/needs/prerequisites.ts'
import { type ApiName, findApiDnsName } from '../../../cluster/topology/api-name.ts'
import type { Release } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'

/**
 * Returns the install step in which the user creates a DNS record, if the API server has a host name. Its
 * command only shows the address.
 */
export const buildDnsRecordSteps: ListFromValues<PostInstallStep> = (effective, { release }) => {
  const api = findApiDnsName(effective)
  if (!api) return []
  // `api.through` says how the API server is exposed: by a load balancer, an Ingress or a Gateway.
  const column = api.through === 'load-balancer' ? 'EXTERNAL-IP' : 'ADDRESS'
  const note = t`Wait until ${column} shows an address, then point ${api.name} to it at your DNS provider: an A record for an IP address, or a CNAME record for a host name, as on EKS.`
  const commands = [formatAddressCommand(api, effective, release)]
  // `isInside: false` runs the step on the host cluster, and not in the virtual cluster.
  return [{ id: 'dns', title: t`Create the DNS record`, note, commands, runsInVirtualCluster: false }]
}

/** The full name is needed, because Istio has a kind of the same name. */
const gatewayResource = 'gateways.gateway.networking.k8s.io'

const formatKubectlGet = (ref: string, namespace: string): string =>
  formatCommandText('kubectl get', ref, ['--namespace', namespace])

function formatAddressCommand(
  { through }: ApiName,
  effective: JsonObject,
  { name, namespace }: Release,
): string {
  if (through !== 'gateway')
    return formatKubectlGet(`${through === 'ingress' ? 'ingress' : 'service'}/${name}`, namespace)
  const [parent] = read.objectList(effective, splitDottedPath('controlPlane.tlsRoute.parentRefs'))
  const gateway = read.string(parent, ['name'])
  return gateway === ''
    ? formatCommandText('kubectl get', gatewayResource, ['--all-namespaces'])
    : formatKubectlGet(`${gatewayResource}/${gateway}`, read.string(parent, ['namespace']) || namespace)
}
