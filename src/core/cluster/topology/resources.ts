import { quantityToNumber } from '../../text/formats/quantity.ts'
import type { Json, Path } from '../../text/json.ts'
import { get, splitDottedPath, read } from '../../text/values/tree.ts'
import { paths } from './paths.ts'
import type { Settings } from './topology.ts'
import { hasDnsPods } from './workloads.ts'

// Reads the resource requests and limits that the values set for the containers of the virtual cluster
// itself.

/** A container whose resources can be set in the values. */
export interface SizedContainer {
  readonly name: 'control plane' | 'etcd' | 'init container' | 'CoreDNS'
  /** The path of its `resources` in the values. */
  readonly path: Path
}

/** One request or limit of a container. */
interface ResourceSetting {
  readonly path: Path
  /** The quantity as it is written, such as `512Mi`. It is undefined if the setting is missing or null. */
  readonly configured: Json | undefined
  /** The quantity in bytes or cores, or null if it is invalid. */
  readonly amount: number | null
}

type ResourceName = 'cpu' | 'memory' | 'ephemeral-storage'
export const resourceNames: readonly ResourceName[] = ['cpu', 'memory', 'ephemeral-storage']

export const quotaSwitches = {
  quota: splitDottedPath('policies.resourceQuota.enabled'),
  limits: splitDottedPath('policies.limitRange.enabled'),
}

/** Lists the containers of the virtual cluster itself, without those of its tenants. */
export function listSizedContainers({ values, topology }: Settings): readonly SizedContainer[] {
  const containers: SizedContainer[] = [
    { name: 'control plane', path: [...paths.controlPlane, 'resources'] },
    { name: 'init container', path: [...paths.k8s, 'resources'] },
  ]
  if (topology.etcd) containers.push({ name: 'etcd', path: [...paths.etcd, 'resources'] })
  if (hasDnsPods(values)) {
    containers.push({ name: 'CoreDNS', path: splitDottedPath('controlPlane.coredns.deployment.resources') })
  }
  return containers
}

export function readResourceAmount(
  { values }: Settings,
  container: SizedContainer,
  kind: 'requests' | 'limits',
  resource: string,
): ResourceSetting {
  const path = [...container.path, kind, resource]
  const configured = get(values, path) ?? undefined
  return { path, configured, amount: quantityToNumber(configured) }
}

/**
 * Whether the chart renders the ResourceQuota or the LimitRange, given one of `policyEnabledPaths`. Each is
 * also rendered if the other is enabled, unless it is disabled itself.
 */
export function isPolicyRendered({ values }: Pick<Settings, 'values'>, enabledPath: Path): boolean {
  // Each switch is `true`, `false` or `auto`, as a boolean or a string.
  const isQuotaEnabled = read.word(values, quotaSwitches.quota) === 'true'
  const isLimitRangeEnabled = read.word(values, quotaSwitches.limits) === 'true'
  const isDisabled = read.word(values, enabledPath) === 'false'
  return (isQuotaEnabled || isLimitRangeEnabled) && !isDisabled
}
