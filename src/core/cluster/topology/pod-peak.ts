import type { Json, JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import type { Workload } from './workloads.ts'

// Computes how much of a resource, such as CPU or memory, Kubernetes counts for a pod with several
// containers.

/** `init` ends before the main containers start; a `sidecar` is an init container that keeps running. */
export type ContainerRole = 'main' | 'init' | 'sidecar'

export const getContainerRole = (container: Json, isInit: boolean): ContainerRole => {
  if (!isInit) return 'main'
  return read.string(container, ['restartPolicy']) === 'Always' ? 'sidecar' : 'init'
}

/**
 * Returns the highest total of the containers that run at the same time, or null if a container has no value.
 * An init container only matters if it needs more than the main ones
 * (kubernetes.io/docs/concepts/workloads/pods/init-containers, "Resource sharing within containers").
 */
export function computeContainerPeak<Container extends { readonly role: ContainerRole }>(
  containers: readonly Container[],
  getAmount: (container: Container) => number | null,
): number | null {
  let runningTotal = 0
  let peak = 0
  for (const container of containers) {
    const containerAmount = getAmount(container)
    if (containerAmount === null) return null
    if (container.role === 'init') peak = Math.max(peak, runningTotal + containerAmount)
    else runningTotal += containerAmount
  }
  return Math.max(peak, runningTotal)
}

const assignRoles = (specs: readonly JsonObject[], { isInit }: { readonly isInit: boolean }) =>
  specs.map((spec) => ({ spec, role: getContainerRole(spec, isInit) }))

/** The most that the containers of a pod take of one resource at the same time. */
export function computePodPeak(pod: Workload, getAmount: (container: JsonObject) => number): number {
  const containers = [
    ...assignRoles(pod.initContainers, { isInit: true }),
    ...assignRoles(pod.containers, { isInit: false }),
  ]
  return computeContainerPeak(containers, ({ spec }) => getAmount(spec)) ?? 0
}
