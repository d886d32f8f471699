import type { Json, JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import type { Workload } from './workloads.ts'

// Computes how much of a resource, such as CPU or memory, Kubernetes counts for a pod with several
// containers.

/** `init` ends before the main containers start; a `sidecar` is an init container that keeps running. */
export type ContainerRole = 'main' | 'init' | 'sidecar'

export function getContainerRole(container: Json, { isInit }: { readonly isInit: boolean }): ContainerRole {
  if (!isInit) return 'main'
  return read.string(container, ['restartPolicy']) === 'Always' ? 'sidecar' : 'init'
}

/**
 * Returns the effective request or limit of one pod of a workload. `getAmount` reads that of one container.
 */
export function computeEffectivePodAmount(
  workload: Workload,
  getAmount: (container: JsonObject) => number,
): number {
  const containers = [
    ...workload.initContainers.map((spec) => ({ spec, role: getContainerRole(spec, { isInit: true }) })),
    ...workload.containers.map((spec) => ({ spec, role: getContainerRole(spec, { isInit: false }) })),
  ]
  // The result is never null here, because each container has an amount.
  return computePeakTotalOfContainers(containers, ({ spec }) => getAmount(spec)) ?? 0
}

/**
 * Returns the highest total of the containers that run at the same time, or null if a container has no
 * amount. An init container with 3 CPUs and two main ones with 1 CPU each give 3. Source:
 * kubernetes.io/docs/concepts/workloads/pods/init-containers, "Resource sharing within containers".
 */
export function computePeakTotalOfContainers<Container extends { readonly role: ContainerRole }>(
  containersInStartOrder: readonly Container[],
  getAmount: (container: Container) => number | null,
): number | null {
  let runningTotal = 0
  let peak = 0
  for (const container of containersInStartOrder) {
    const amount = getAmount(container)
    if (amount === null) return null
    if (container.role === 'init') {
      // It runs next to the sidecars that have started so far, and then ends.
      peak = Math.max(peak, runningTotal + amount)
    } else {
      runningTotal += amount
    }
  }
  return Math.max(peak, runningTotal)
}
