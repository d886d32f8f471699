import type { Release } from '../../../config.ts'
import { extractValidHost } from '../../../text/formats/host-name.ts'
import type { JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { parseDatabaseAddress } from '../data-source.ts'
import { type Destination, createNetworkEndpoint, parseNetworkEndpoint } from './network-endpoint.ts'
import { valuePaths } from '../paths.ts'
import { splitCommaSeparatedList } from '../env-variables.ts'

// Lists the etcd servers or the database in which the control plane keeps its state, each with the egress
// rule and the NO_PROXY entry that the connection needs. `requiredEgressRule` is null if the chart's network
// policy already allows the connection.

type ReleaseNames = Pick<Release, 'name' | 'namespace'>

const etcdClientPort = 2379
const etcdPeerPort = 2380
const mysqlPort = 3306
const postgresPort = 5432

/** The host of an endpoint whose address is missing or cannot be read. */
const unknownHost = ''

/** Matches everything up to the end of the login, such as `postgres://admin:secret@`. */
const upToLoginEndPattern = /.*@/
/** Matches the port in `host:5432/db` or `tcp(host:3306)/db`. */
const databasePortPattern = /:(?<port>\d{1,5})\)?(?:[/?]|$)/

/**
 * Lists deployed and embedded etcd. Source: loft-sh/vcluster pkg/etcd/client.go and pkg/certs/ensure.go at
 * v0.36.1.
 */
export function listInternalEtcdDestinations(
  values: JsonObject,
  release: ReleaseNames,
): readonly Destination[] {
  const destinations: Destination[] = []
  const isEmbedded = read.isTrue(values, valuePaths.embeddedEtcdEnabled)
  // Embedded etcd connects to deployed etcd only while it migrates from it.
  const deployedEtcdSwitchPath = isEmbedded
    ? valuePaths.migrateFromDeployedEtcd
    : valuePaths.deployedEtcdEnabled
  if (read.isTrue(values, deployedEtcdSwitchPath)) {
    const serviceName = getEtcdServiceName(values, release.name)
    destinations.push({
      kind: 'deployed-etcd',
      path: deployedEtcdSwitchPath,
      host: serviceName,
      port: etcdClientPort,
      proxyVariableName: 'HTTPS_PROXY',
      noProxyEntry: serviceName,
      requiredEgressRule: null,
    })
  }
  if (isEmbedded) destinations.push(buildEmbeddedEtcdDestination(release))
  return destinations
}

/**
 * Lists the servers of an external etcd, or the external database. An address that is still missing is
 * assumed to have the standard port.
 */
export function listExternalStoreDestinations(values: JsonObject): readonly Destination[] {
  if (read.isTrue(values, valuePaths.externalEtcdEnabled)) return listExternalEtcdDestinations(values)
  if (read.isTrue(values, valuePaths.externalDatabaseEnabled)) return [buildDatabaseDestination(values)]
  return []
}

function getEtcdServiceName(values: JsonObject, releaseName: string): string {
  const serviceEnabledPath = splitDottedPath('controlPlane.backingStore.etcd.deploy.service.enabled')
  const hasOnlyHeadlessService = read.switchAsString(values, serviceEnabledPath) === 'false'
  return hasOnlyHeadlessService ? `${releaseName}-etcd-headless` : `${releaseName}-etcd`
}

/** The members of embedded etcd reach each other by names without `.svc`. */
function buildEmbeddedEtcdDestination({ name, namespace }: ReleaseNames): Destination {
  const memberDnsSuffix = `.${name}-headless.${namespace}`
  return {
    kind: 'embedded-etcd',
    path: valuePaths.embeddedEtcdEnabled,
    host: `${name}-0${memberDnsSuffix}`,
    port: etcdPeerPort,
    proxyVariableName: 'HTTPS_PROXY',
    noProxyEntry: memberDnsSuffix,
    requiredEgressRule: null,
  }
}

function listExternalEtcdDestinations(values: JsonObject): readonly Destination[] {
  const path = [...valuePaths.externalEtcd, 'endpoint']
  const urls = splitCommaSeparatedList(read.string(values, path))
  const endpoints = urls
    .map((url) => parseNetworkEndpoint(url, etcdClientPort))
    .filter((endpoint) => endpoint !== null)
  if (endpoints.length === 0) endpoints.push(createNetworkEndpoint(unknownHost, etcdClientPort))
  return endpoints.map((endpoint): Destination => ({
    ...endpoint,
    kind: 'external-etcd',
    path,
    proxyVariableName: 'HTTPS_PROXY',
    noProxyEntry: endpoint.host === unknownHost ? null : endpoint.host,
  }))
}

function buildDatabaseDestination(values: JsonObject): Destination {
  const dataSource = read.string(values, valuePaths.externalDataSource)
  const host = extractValidHost(parseDatabaseAddress(dataSource)?.host ?? '')
  const endpoint = createNetworkEndpoint(host ?? unknownHost, readDatabasePort(dataSource))
  return {
    ...endpoint,
    kind: 'database',
    path: valuePaths.externalDataSource,
    // The database client uses no HTTP proxy. Its host is still listed when we write a complete NO_PROXY.
    proxyVariableName: null,
    noProxyEntry: host,
  }
}

function readDatabasePort(dataSource: string): number {
  const afterLogin = dataSource.replace(upToLoginEndPattern, '')
  const writtenPort = databasePortPattern.exec(afterLogin)?.groups?.['port']
  if (writtenPort !== undefined) return Number(writtenPort)
  return dataSource.startsWith('mysql') ? mysqlPort : postgresPort
}
