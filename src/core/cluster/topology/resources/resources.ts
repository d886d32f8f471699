import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { Json, Path } from '../../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { valuePaths } from '../paths.ts'
import type { ValuesContext } from '../topology.ts'
import { hasSeparateCorednsPods } from '../workloads.ts'

// Reads the resource requests and limits that the values set for the containers of the virtual cluster
// itself.

/** A container whose resources can be set in the values. */
export interface ContainerWithResources {
  readonly componentName: 'control plane' | 'etcd' | 'init container' | 'CoreDNS'
  /** The path of its `resources` in the values. */
  readonly path: Path
}

/** One request or limit of a container. */
interface ResourceSetting {
  readonly path: Path
  /** The quantity as it is written, such as `512Mi`. It is undefined if the setting is missing or null. */
  readonly rawValue: Json | undefined
  /** The quantity in bytes or cores, or null if it is invalid. */
  readonly amount: number | null
}

type ResourceName = 'cpu' | 'memory' | 'ephemeral-storage'
export const containerResourceNames: readonly ResourceName[] = ['cpu', 'memory', 'ephemeral-storage']

export const policyEnabledPaths = {
  resourceQuota: splitDottedPath('policies.resourceQuota.enabled'),
  limitRange: splitDottedPath('policies.limitRange.enabled'),
}

/** Lists the containers of the virtual cluster itself, without those of its tenants. */
export function listContainersWithResources({
  values,
  topology,
}: ValuesContext): readonly ContainerWithResources[] {
  const containers: ContainerWithResources[] = [
    { componentName: 'control plane', path: [...valuePaths.controlPlaneStatefulSet, 'resources'] },
    { componentName: 'init container', path: [...valuePaths.k8sDistro, 'resources'] },
  ]
  if (topology.hasEtcdStatefulSet)
    containers.push({ componentName: 'etcd', path: [...valuePaths.etcdStatefulSet, 'resources'] })
  if (hasSeparateCorednsPods(values)) {
    containers.push({
      componentName: 'CoreDNS',
      path: splitDottedPath('controlPlane.coredns.deployment.resources'),
    })
  }
  return containers
}

export function readResourceAmount(
  { values }: ValuesContext,
  container: ContainerWithResources,
  kind: 'requests' | 'limits',
  resource: string,
): ResourceSetting {
  const path = [...container.path, kind, resource]
  const rawValue = getAtPath(values, path) ?? undefined
  return { path, rawValue, amount: quantityToNumber(rawValue) }
}

/**
 * Checks whether the chart renders a policy: the ResourceQuota or the LimitRange. `enabledPath` is one of
 * `policyEnabledPaths`. Enabling one policy also renders the second, unless the second is explicitly
 * disabled.
 */
export function isPolicyRendered({ values }: Pick<ValuesContext, 'values'>, enabledPath: Path): boolean {
  // Each switch is `true`, `false` or `auto`, as a boolean or a string.
  const isQuotaEnabled = read.switchAsString(values, policyEnabledPaths.resourceQuota) === 'true'
  const isLimitRangeEnabled = read.switchAsString(values, policyEnabledPaths.limitRange) === 'true'
  const isDisabled = read.switchAsString(values, enabledPath) === 'false'
  return (isQuotaEnabled || isLimitRangeEnabled) && !isDisabled
}
