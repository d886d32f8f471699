import type { ConfigWithView } from '../../form/step.ts'
import {
  type JsonObject,
  type MemoryEstimate,
  type Path,
  bytesPerGibibyte,
  estimateMemory,
  getAtPath,
  listControlPlaneEnvVariables,
  measuredMemory,
  quantityToNumber,
  readEnvList,
  resolveDeploymentMode,
} from '../../../core/index.ts'
import { podComponentPaths } from '../../form/pod-components.ts'

// A "size" is a number of pods for which the wizard offers memory requests and limits.

export const smallestSize = 250
export const sizes: readonly number[] = [smallestSize, 1000, 2500, measuredMemory.maxPods]

/** The limits of "Highly available". */
const minLimitGi = { controlPlane: 4, etcd: 2 }

const memoryPaths = [podComponentPaths.controlPlane, podComponentPaths.etcd].flatMap((path) => [
  `${path}.resources.requests.memory`,
  `${path}.resources.limits.memory`,
])

export const isSizedSetting = (path: Path): boolean => memoryPaths.includes(path.join('.'))

export interface SizedSetting {
  readonly component: MemoryEstimate['component']
  readonly path: Path
  readonly quantity: string
  /** The setting is a limit that stays as it is, because `quantity` would not be above GOMEMLIMIT. */
  readonly isKept?: boolean
}

export function listMemoryEstimates({ config, view }: ConfigWithView): readonly MemoryEstimate[] {
  const values = view.effectiveValues
  return estimateMemory({
    values,
    topology: view.topology,
    deploymentMode: resolveDeploymentMode(config),
  })
}

/** The request covers a rollout, and is rounded up to half a Gi. The limit is at least twice the request. */
export function recommendMemory(
  { component, toBytes }: MemoryEstimate,
  size: number,
): { readonly request: string; readonly limit: string } {
  const peakGi = ((toBytes(size) ?? 0) * measuredMemory.rolloutFactor) / bytesPerGibibyte
  const requestGi = Math.ceil(peakGi * 2) / 2
  return {
    request: requestGi < 1 ? '512Mi' : `${requestGi}Gi`,
    limit: `${Math.max(2 * requestGi, minLimitGi[component])}Gi`,
  }
}

export const readMemoryBytes = ({ view }: ConfigWithView, path: Path): number | null =>
  quantityToNumber(getAtPath(view.effectiveValues, path))

export function listSizedSettings(state: ConfigWithView, size: number): readonly SizedSetting[] {
  return listMemoryEstimates(state).flatMap((estimate) => {
    const { component, requestPath, limitPath } = estimate
    const { request, limit } = recommendMemory(estimate, size)
    const limitBytes = quantityToNumber(limit) ?? 0
    // Kubernetes treats 0 as no limit.
    const isLowered = limitBytes < (readMemoryBytes(state, limitPath) || Infinity)
    const isKept = isLowered && limitBytes <= readGoMemoryLimit(state.view.effectiveValues, component)
    return [
      { component, path: requestPath, quantity: request },
      { component, path: limitPath, quantity: limit, isKept },
    ]
  })
}

/** Returns 0 if GOMEMLIMIT restricts nothing, and Infinity if its amount cannot be read from the values. */
function readGoMemoryLimit(values: JsonObject, component: SizedSetting['component']): number {
  const variables =
    component === 'etcd'
      ? readEnvList(values, `${podComponentPaths.etcd}.env`.split('.'))
      : listControlPlaneEnvVariables(values)
  const variable = variables.findLast(({ name }) => name === 'GOMEMLIMIT')
  if (!variable || variable.value === '' || variable.value === 'off') return 0
  const followsContainer =
    getAtPath(values, [...variable.path, 'valueFrom', 'resourceFieldRef']) !== undefined
  // Go writes `6000MiB` where Kubernetes writes `6000Mi`.
  return followsContainer ? 0 : (quantityToNumber(variable.value?.replace(/B$/, '')) ?? Infinity)
}

/** Another spelling of the same amount, such as `1024Mi`, needs no change. */
export function listSettingsToChange(state: ConfigWithView, size: number): readonly SizedSetting[] {
  return listSizedSettings(state, size).filter(
    ({ path, quantity, isKept }) => !isKept && readMemoryBytes(state, path) !== quantityToNumber(quantity),
  )
}

/** Returns null if the values fit no size. */
export function readSize(state: ConfigWithView): number | null {
  if (listMemoryEstimates(state).length === 0) return null
  // A change of the store leaves a single etcd member with the chart defaults, which hold the smallest size.
  const isEtcdDefault = ({ component, path }: SizedSetting): boolean =>
    component === 'etcd' && getAtPath(state.config.overrides, path) === undefined
  const fits = (size: number): boolean =>
    listSettingsToChange(state, size).every((setting) => size === smallestSize && isEtcdDefault(setting))
  return sizes.find(fits) ?? null
}
