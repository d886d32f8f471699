import type { JsonObject } from '../../../text/json.ts'
import { read, splitDottedPath } from '../../../text/values/tree.ts'
import { hasVirtualScheduler, isSectionSwitchedOn } from '../workloads/host-sync.ts'

// The control plane must be able to list each resource that it syncs. It waits for those that go to the host
// cluster before it starts any syncer (`MigrateMappers`), and exits after 15 minutes without one of the
// others (`DefaultCacheSyncTimeout`). Source: loft-sh/vcluster 0.36.1.

/** These have a mapper even if their sync is off. */
export const alwaysListedResources = [
  'configmaps',
  'endpoints',
  'persistentvolumeclaims',
  'pods',
  'secrets',
  'services',
]

/** These groups reuse the names `events`, `nodes` and `pods`. */
const unsyncedGroups = new Set(['events.k8s.io', 'metrics.k8s.io'])

/** Returns null if the resource is not synced, or only by an integration, whose source is not public. */
export function findSyncDirection(
  values: JsonObject,
  apiGroup: string,
  resource: string,
): 'toHost' | 'fromHost' | null {
  const hasNoSyncers =
    isSectionSwitchedOn(values, 'privateNodes') ||
    read.isTrue(values, splitDottedPath('experimental.syncSettings.disableSync'))
  if (hasNoSyncers || unsyncedGroups.has(apiGroup)) return null
  if (apiGroup === '' && alwaysListedResources.includes(resource)) return 'toHost'

  for (const direction of ['toHost', 'fromHost'] as const) {
    if (readSwitch(values, `sync.${direction}`, resource) === 'true') return direction
    if (readSwitch(values, `sync.${direction}.customResources`, `${resource}.${apiGroup}`) === 'true')
      return direction
  }
  if (apiGroup === 'gateway.networking.k8s.io') {
    const section = 'sync.toHost.gatewayApi'
    const isImplied = isSectionSwitchedOn(values, section) && ['gateways', 'httproutes'].includes(resource)
    return isImplied || readSwitch(values, section, resource) === 'true' ? 'toHost' : null
  }
  const isSyncedForScheduler =
    readSwitch(values, 'sync.fromHost', resource) === 'auto' &&
    hasVirtualScheduler(values) &&
    isSectionSwitchedOn(values, 'sync.toHost.persistentVolumeClaims')
  return isSyncedForScheduler ? 'fromHost' : null
}

/** The keys are names of resources in camel case. That of a custom resource may end in `/VERSION`. */
function readSwitch(values: JsonObject, section: string, resource: string): string | null {
  const settings = read.object(values, splitDottedPath(section))
  const key = Object.keys(settings).find((name) => name.toLowerCase().split('/')[0] === resource)
  return key === undefined ? null : read.switchAsString(settings, [key, 'enabled'])
}
