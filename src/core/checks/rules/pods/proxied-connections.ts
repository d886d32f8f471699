import { listEgressDestinations } from '../../../cluster/topology/network/destinations.ts'
import { type EnvVariable, findProxyVariable } from '../../../cluster/topology/env-variables.ts'
import type { Destination } from '../../../cluster/topology/network/network-endpoint.ts'
import { isExemptFromProxy, couldEntryMatchHostApi } from '../../../cluster/topology/network/no-proxy.ts'
import type { Release } from '../../../config.ts'
import { isReleaseNameOnlyDefault } from '../../engine/fix-safety.ts'
import type { RuleContext } from '../../engine/rule.ts'
import { releaseNameVariable } from './expand-variables.ts'

// Finds the connections of the control plane that must be direct, but go through an HTTP proxy because the
// variable NO_PROXY lacks an entry for them.
//
// Some entries contain the release name, as `shop-etcd` does. If the user has not told us that name, we work
// with a default name, and the real name may differ. That has two consequences:
// - An existing entry counts whichever release name it has.
// - A new entry refers to the chart's variable for the release name: `$(VCLUSTER_NAME)-etcd`.

/** A connection that must be direct, but goes through a proxy. */
interface ProxiedConnection {
  readonly destination: Destination
  /** The variable that names the proxy: HTTP_PROXY or HTTPS_PROXY. */
  readonly proxyVariable: EnvVariable
  /** The entry that NO_PROXY needs for the connection. */
  readonly missingEntry: string
}

/** Returns the release, with the name that new entries of NO_PROXY should use. */
export function getReleaseForNewEntries(context: RuleContext): Release {
  return isReleaseNameOnlyDefault(context)
    ? { ...context.release, name: `$(${releaseNameVariable})` }
    : context.release
}

/** @param existingEntries the entries that NO_PROXY has now */
export function findProxiedConnections(
  context: RuleContext,
  variables: readonly EnvVariable[],
  existingEntries: readonly string[],
): readonly ProxiedConnection[] {
  const listDestinations = (release: Release): readonly Destination[] =>
    listEgressDestinations(context.values, { release, platform: context.cluster.platform })
  const destinations = listDestinations(context.release)
  // This has the entry to add for each destination, in the same order.
  const newEntries = listDestinations(getReleaseForNewEntries(context)).map(
    ({ noProxyEntry }) => noProxyEntry,
  )

  const connections: ProxiedConnection[] = []
  for (const [index, destination] of destinations.entries()) {
    const newEntry = newEntries[index] ?? null
    const mayUseProxy = newEntry === null
    if (mayUseProxy) continue
    if (isCoveredByEntries(context, destination, existingEntries)) continue
    // For embedded etcd, the destination is the other members. A single member has nobody to connect to.
    const isOnlyEtcdMember =
      destination.kind === 'embedded-etcd' && context.topology.controlPlaneReplicas === 1
    if (isOnlyEtcdMember) continue

    const proxyVariable = findProxyOfDestination(destination, variables)
    if (proxyVariable) connections.push({ destination, proxyVariable, missingEntry: newEntry })
  }
  return connections
}

/** These patterns match the entries of NO_PROXY for etcd, whatever the release is called. */
const etcdEntryPatterns: Partial<Record<Destination['kind'], RegExp>> = {
  // For example `shop-etcd`, `shop-etcd-headless` or `shop-etcd:2379`.
  'deployed-etcd': /^[^.*]+-etcd(?:-headless)?(?::2379)?$/,
  // For example `.shop-headless.team`.
  'embedded-etcd': /-headless\.[^.]+$/,
}

/** Checks whether the entries of NO_PROXY let the connection to a destination bypass the proxy. */
function isCoveredByEntries(
  context: RuleContext,
  { kind, host, port }: Destination,
  entries: readonly string[],
): boolean {
  if (kind === 'host-api') {
    // We do not know the address of the host cluster's API, so any entry that could match it counts.
    return entries.some((entry) => couldEntryMatchHostApi(entry, context.cluster.platform))
  }
  if (isExemptFromProxy(entries, host, port)) return true
  const etcdEntryPattern = etcdEntryPatterns[kind]
  if (etcdEntryPattern && isReleaseNameOnlyDefault(context)) {
    return entries.some((entry) => etcdEntryPattern.test(entry))
  }
  return false
}

/** Returns the variable with the proxy that the client for a destination uses; undefined if it uses none. */
function findProxyOfDestination(
  destination: Destination,
  variables: readonly EnvVariable[],
): EnvVariable | undefined {
  const variableName = destination.proxyVariableName
  const doesClientIgnoreProxies = variableName === null
  return doesClientIgnoreProxies ? undefined : findProxyVariable(variables, variableName)
}
