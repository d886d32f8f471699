import type { JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'

// These helpers tell the rules which features the values turn on, and which resources are synced from the
// host cluster.

/**
 * Checks whether the section with this dotted path, such as `sync.toHost.pods`, has `enabled` set to the
 * boolean or the string `true`. The value `auto` does not count.
 */
export function isSectionSwitchedOn(values: JsonObject, dottedSectionPath: string): boolean {
  const switchPath = splitDottedPath(`${dottedSectionPath}.enabled`)
  return read.switchAsString(values, switchPath) === 'true'
}

/** Checks whether a scheduler runs in the virtual cluster. */
export const hasVirtualScheduler = (values: JsonObject): boolean =>
  [
    'controlPlane.advanced.virtualScheduler',
    'controlPlane.distro.k8s.scheduler',
    'sync.toHost.pods.hybridScheduling',
  ].some((feature) => isSectionSwitchedOn(values, feature))

/**
 * Checks whether a kind under `sync.fromHost` is synced, either explicitly or because another setting implies
 * it. Source: loft-sh/vcluster pkg/config/validation.go and pkg/util/gatewayapi/enabled.go@v0.36.1.
 */
export function isSyncedFromHost(values: JsonObject, kind: string): boolean {
  const isSyncEnabled = (syncSection: string): boolean => isSectionSwitchedOn(values, `sync.${syncSection}`)
  if (isSyncEnabled(`fromHost.${kind}`)) return true
  if (kind === 'gatewayClasses')
    return isSyncEnabled('fromHost.gateways') || isSyncEnabled('toHost.gatewayApi')
  if (kind !== 'storageClasses') return false

  // With `auto`, storage classes are synced for a virtual scheduler that has to place pods with volumes.
  const isAuto =
    read.switchAsString(values, splitDottedPath('sync.fromHost.storageClasses.enabled')) === 'auto'
  if (!isAuto || !hasVirtualScheduler(values)) return false
  return isSyncEnabled('toHost.persistentVolumeClaims') && !isSyncEnabled('toHost.storageClasses')
}
