import { gkeIdentityEgress, eksPodIdentityEgress } from '../../../chart/facts/cloud-networks.ts'
import type { Platform } from '../../../chart/facts/platform.ts'
import type { Release } from '../../../config.ts'
import { extractValidHost } from '../../../text/formats/host-name.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { doesAccountHaveGkeIdentity, findSettingNeedingPodIdentity } from '../cloud-use.ts'
import { hostApiAddressVariable } from '../env-variables.ts'
import { createNetworkEndpoint, type Destination } from './network-endpoint.ts'
import { listExternalStoreDestinations, listInternalEtcdDestinations } from './store-destinations.ts'
import { clusterDnsSuffixes, listProxyAndWebDestinations } from './web-destinations.ts'

// Lists everything that the control plane connects to, such as etcd, a database or a bucket. A network policy
// must allow these destinations, and with an HTTP proxy, some of them must be entries of NO_PROXY.

interface InstallationContext {
  readonly release: Pick<Release, 'name' | 'namespace'>
  readonly platform: Platform | null
}

const linkLocalRange = '169.254.0.0/16'
const localHostEntries = ['localhost', '127.0.0.1']
/** Pods and Services usually have private addresses. */
const localRanges = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', linkLocalRange]

// The identity agents of the clouds hand out tokens at a link-local address, without TLS.
const gkeMetadataServerAddress = '169.254.169.254'
const eksPodIdentityAgentAddress = '169.254.170.23'
const identityAgentPort = 80

const httpsPort = 443

/**
 * The API server of the host cluster. No setting names its address, so its `host` and the `path` of its
 * setting are empty.
 */
const hostApiServer: Destination = {
  ...createNetworkEndpoint('', httpsPort),
  kind: 'host-api',
  path: [],
  proxyVariableName: 'HTTPS_PROXY',
  noProxyEntry: hostApiAddressVariable,
}

/** Lists everything that the control plane must reach. The values need not include the chart defaults. */
export function listEgressDestinations(
  values: JsonObject,
  { release, platform }: InstallationContext,
): readonly Destination[] {
  return [
    ...listInternalEtcdDestinations(values, release),
    ...listIdentityDestinations(values, platform),
    ...listExternalStoreDestinations(values),
    ...listProxyAndWebDestinations(values),
    hostApiServer,
  ]
}

/** Lists the entries of NO_PROXY for everything that the control plane must reach directly. */
export function listRequiredNoProxyEntries(
  values: JsonObject,
  release: InstallationContext['release'],
): readonly string[] {
  const generalEntries = listGeneralNoProxyEntries(values)
  const specificEntries: string[] = []
  // The platform only adds an identity agent, whose address the general entries cover anyway.
  for (const { noProxyEntry } of listEgressDestinations(values, { release, platform: null })) {
    if (noProxyEntry !== null && !generalEntries.includes(noProxyEntry)) specificEntries.push(noProxyEntry)
  }
  return [...new Set([...specificEntries, ...generalEntries])]
}

function listGeneralNoProxyEntries(values: JsonObject): readonly string[] {
  const clusterDomain = extractValidHost(read.string(values, ['networking', 'advanced', 'clusterDomain']))
  const clusterDomainEntries = clusterDomain === null ? [] : [`.${clusterDomain}`]
  return [...localHostEntries, ...clusterDnsSuffixes, ...clusterDomainEntries, ...localRanges]
}

/** Lists the agent from which the control plane gets its cloud identity on GKE or EKS, if it uses one. */
function listIdentityDestinations(values: JsonObject, platform: Platform | null): readonly Destination[] {
  // `serviceAccount` is the account of the control plane, as opposed to `workloadServiceAccount`.
  const isControlPlaneBoundToGke = doesAccountHaveGkeIdentity(values, 'serviceAccount')
  if (isControlPlaneBoundToGke) return [buildGkeIdentityDestination()]
  const settingPath = platform === 'eks' ? findSettingNeedingPodIdentity(values) : null
  return settingPath ? [buildEksIdentityDestination(settingPath)] : []
}

function buildGkeIdentityDestination(): Destination {
  return {
    kind: 'identity',
    path: splitDottedPath('controlPlane.advanced.serviceAccount.annotations'),
    host: gkeMetadataServerAddress,
    port: identityAgentPort,
    // Google's client libraries never use a proxy for this server.
    proxyVariableName: null,
    noProxyEntry: linkLocalRange,
    requiredEgressRule: gkeIdentityEgress,
  }
}

function buildEksIdentityDestination(settingPath: Path): Destination {
  return {
    kind: 'identity',
    path: settingPath,
    host: eksPodIdentityAgentAddress,
    port: identityAgentPort,
    proxyVariableName: 'HTTP_PROXY',
    noProxyEntry: linkLocalRange,
    requiredEgressRule: eksPodIdentityEgress,
  }
}
