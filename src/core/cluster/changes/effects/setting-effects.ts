import { supportsSetting } from '../../../chart/catalog/fields.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { getAtPath, isPathPrefix, splitDottedPath, read } from '../../../text/values/tree.ts'
import { listManifestAndChartRemovalEffects } from './removed-manifests-and-charts.ts'
import { type ChangeEffect, createEffect } from '../effect.ts'
import type { EffectId } from '../effect-kinds.ts'
import {
  type RenderedRelease,
  isSettingChanged,
  getChartMinorNumber,
  readReleaseValue,
} from '../rendered-release.ts'
import { listTenantEffects } from './tenants.ts'
import { hasPrivateNodes } from '../../topology/paths.ts'

// Lists what changed settings for nodes, networking and syncing do to a running virtual cluster.

type SyncDirection = 'toHost' | 'fromHost'

/** Settings that cannot be changed after the installation. */
interface InstallTimeSection {
  readonly effectId: EffectId
  /** The first chart that has these settings: 26 stands for 0.26. */
  readonly sinceChartMinor: number
  readonly section: string
  readonly keys: readonly string[]
}

/**
 * Helm accepts a change to these settings all the same. Only `vcluster create --upgrade` rejects it. Source:
 * pkg/cli/create_helm.go of loft-sh/vcluster.
 */
const installTimeSections: readonly InstallTimeSection[] = [
  {
    effectId: 'namespaces-fixed',
    sinceChartMinor: 26,
    section: 'sync.toHost.namespaces',
    keys: ['enabled', 'mappingsOnly', 'mappings.byName', 'patches'],
  },
  {
    effectId: 'vpn-fixed',
    sinceChartMinor: 30,
    section: 'privateNodes.vpn',
    keys: ['enabled', 'nodeToNode.enabled'],
  },
]

const gatewayApiPath = splitDottedPath('sync.toHost.gatewayApi')

export function listSettingEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const effects = installTimeSections.flatMap((section) =>
    listInstallTimeEffects(runningRelease, newRelease, section),
  )
  // Private nodes can be chosen only at the first deployment. Source: vcluster-docs high-availability.mdx.
  if (hasPrivateNodes(runningRelease.effectiveValues) !== hasPrivateNodes(newRelease.effectiveValues)) {
    effects.push(createEffect('node-mode-fixed', [splitDottedPath('privateNodes.enabled')]))
  }
  effects.push(
    ...listNetworkEffects(runningRelease, newRelease),
    ...listManifestAndChartRemovalEffects(runningRelease, newRelease),
  )
  // With private nodes, the workloads do not run on the host cluster. So it does not matter what is synced,
  // or which resources of the host cluster the tenants may use.
  if (!hasPrivateNodes(newRelease.effectiveValues)) {
    effects.push(
      ...listSyncEffects(runningRelease, newRelease),
      ...listTenantEffects(runningRelease, newRelease),
    )
  }
  return effects
}

function listInstallTimeEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
  { effectId, sinceChartMinor, section, keys }: InstallTimeSection,
): readonly ChangeEffect[] {
  const olderChartMinor = Math.min(getChartMinorNumber(runningRelease), getChartMinorNumber(newRelease))
  if (olderChartMinor < sinceChartMinor) return []
  const changedPaths = keys
    .map((key) => `${section}.${key}`)
    .filter((path) => isSettingChanged(runningRelease, newRelease, path))
  return changedPaths.length > 0 ? [createEffect(effectId, changedPaths.map(splitDottedPath))] : []
}

const clusterDomainPath = 'networking.advanced.clusterDomain'

/**
 * Warns about a changed cluster domain or Service range. The domain is part of the issuer of all tokens
 * (pkg/k8s/k8s.go), and the certificate contains the first address of the Service range (pkg/certs). Both are
 * in loft-sh/vcluster.
 */
function listNetworkEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const effects: ChangeEffect[] = []
  if (isSettingChanged(runningRelease, newRelease, clusterDomainPath)) {
    effects.push(createEffect('domain-changed', [splitDottedPath(clusterDomainPath)]))
  }
  // A change between a missing range and an empty one does not count.
  const isSetInEitherRelease = (path: string): boolean =>
    [runningRelease, newRelease].some((release) => Boolean(readReleaseValue(release, path)))
  const changedRangePaths = ['serviceCIDR', 'networking.serviceCIDR'].filter(
    (path) => isSettingChanged(runningRelease, newRelease, path) && isSetInEitherRelease(path),
  )
  if (changedRangePaths.length > 0) {
    effects.push(createEffect('service-range-changed', changedRangePaths.map(splitDottedPath)))
  }
  return effects
}

/**
 * Warns about objects that remain when syncing is turned off: vCluster does not delete them. Source:
 * pkg/setup/cleanup.go of loft-sh/vcluster, which cleans up replicated Services only.
 */
function listSyncEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const effects: ChangeEffect[] = []
  const pathsLeftOnHost = listNoLongerSyncedPaths(runningRelease, newRelease, 'toHost')
  if (pathsLeftOnHost.length > 0) {
    // The user may have turned off a Gateway API kind with `gatewayApi.enabled`, and not with the kind's own
    // setting. `fallbackSectionPath` then tells the user to revert the whole section.
    const includesGatewayKinds = pathsLeftOnHost.some((path) => isPathPrefix(gatewayApiPath, path))
    const details = includesGatewayKinds ? { fallbackSectionPath: gatewayApiPath } : {}
    effects.push(createEffect('copies-left-on-host', toEnabledPaths(pathsLeftOnHost), details))
  }
  // Syncing a custom resource to the host cluster also copies its CRD into the virtual cluster, where it
  // remains too.
  const customResourcePaths = pathsLeftOnHost.filter((path) =>
    isPathPrefix(['sync', 'toHost', 'customResources'], path),
  )
  const pathsLeftInTenant = [
    ...listNoLongerSyncedPaths(runningRelease, newRelease, 'fromHost'),
    ...customResourcePaths,
  ]
  if (pathsLeftInTenant.length > 0) {
    effects.push(createEffect('imports-left-in-tenant', toEnabledPaths(pathsLeftInTenant)))
  }
  return effects
}

function toEnabledPaths(sectionPaths: readonly Path[]): readonly Path[] {
  return sectionPaths.map((path) => [...path, 'enabled'])
}

function listNoLongerSyncedPaths(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
  direction: SyncDirection,
): readonly Path[] {
  const stillSyncedIds = new Set(listSyncedPaths(newRelease, direction).map(toResourceId))
  // A resource type that the new version does not have was not disabled by the user.
  return listSyncedPaths(runningRelease, direction).filter(
    (path) => !stillSyncedIds.has(toResourceId(path)) && supportsSetting(newRelease.catalog, path),
  )
}

/** Matches the end of the key of a custom resource, such as `/v1` in `teams.example.com/v1`. */
const apiVersionSuffixPattern = /\/.*$/

/**
 * Identifies a synced resource type without its API version, so that a new version alone is no change. The
 * keys are joined with line breaks, because they may contain dots.
 */
function toResourceId(path: Path): string {
  return path.join('\n').replace(apiVersionSuffixPattern, '')
}

/**
 * Lists the sections of the synced resource types, such as `sync.toHost.ingresses`, including one for each
 * custom resource.
 */
function listSyncedPaths({ effectiveValues }: RenderedRelease, direction: SyncDirection): readonly Path[] {
  const listChildPaths = (path: Path): readonly Path[] =>
    Object.keys(read.object(effectiveValues, path)).map((key) => [...path, key])
  const directionPath: Path = ['sync', direction]
  const resourcePaths = [
    ...listChildPaths(directionPath),
    ...listChildPaths([...directionPath, 'customResources']),
  ]
  // `gatewayApi` is not one resource type, but a section with several. They are listed separately below.
  const syncedPaths = resourcePaths.filter(
    (path) =>
      !isPathPrefix(gatewayApiPath, path) && isTrueOrAuto(getAtPath(effectiveValues, [...path, 'enabled'])),
  )
  return direction === 'toHost' ? [...syncedPaths, ...listSyncedGatewayPaths(effectiveValues)] : syncedPaths
}

function isTrueOrAuto(value: unknown): boolean {
  return value === true || value === 'true' || value === 'auto'
}

const gatewayKinds = ['gateways', 'httpRoutes', 'tlsRoutes', 'backendTLSPolicies']
/** `gatewayApi.enabled` turns these on. Source: pkg/util/gatewayapi/enabled.go of loft-sh/vcluster. */
const basicGatewayKinds = ['gateways', 'httpRoutes']

function listSyncedGatewayPaths(values: JsonObject): readonly Path[] {
  const isGatewayApiEnabled = read.isTrue(values, [...gatewayApiPath, 'enabled'])
  const isSynced = (kind: string): boolean =>
    read.isTrue(values, [...gatewayApiPath, kind, 'enabled']) ||
    (isGatewayApiEnabled && basicGatewayKinds.includes(kind))
  return gatewayKinds.filter(isSynced).map((kind) => [...gatewayApiPath, kind])
}
