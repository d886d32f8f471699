import type { Topology } from '../topology.ts'
import type { DeploymentMode } from '../without-host.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { bytesPerMebibyte } from '../../../text/formats/quantity.ts'
import { getLanguageId } from '../../../../i18n/index.ts'
import { measuredMemory } from '../../../chart/facts/memory-by-pods.ts'
import { valuePaths, hasPrivateNodes } from '../paths.ts'

export type PodEstimate = number | 'below-idle' | 'beyond-measured'

/** How the memory of one replica grows with the pods of tenants. */
export interface MemoryEstimate {
  readonly component: 'controlPlane' | 'etcd'
  readonly requestPath: Path
  readonly limitPath: Path
  /** Returns null for more pods than were measured. */
  readonly toBytes: (pods: number) => number | null
  /** Returns the rounded number of pods that use up the memory. */
  readonly toPods: (bytes: number) => PodEstimate
}

interface EstimateInput {
  readonly values: JsonObject
  readonly topology: Pick<Topology, 'store' | 'hasEtcdStatefulSet'>
  readonly deploymentMode?: DeploymentMode | null
}

/**
 * Returns the estimates for the control plane and, if it has pods, for etcd. Without shared nodes there are
 * none, because most of the measured memory went into syncing pods.
 */
export function estimateMemory({
  values,
  topology,
  deploymentMode,
}: EstimateInput): readonly MemoryEstimate[] {
  if (deploymentMode || hasPrivateNodes(values)) return []
  const { controlPlane, etcd } = measuredMemory
  // These two stores were not measured. They are assumed to need as much as deployed etcd.
  const containsStore = topology.store === 'sqlite' || topology.store === 'embedded-etcd'
  const withStore = { idle: controlPlane.idle + etcd.idle, perPod: controlPlane.perPod + etcd.perPod }
  return [
    buildEstimate('controlPlane', containsStore ? withStore : controlPlane),
    ...(topology.hasEtcdStatefulSet ? [buildEstimate('etcd', etcd)] : []),
  ]
}

function buildEstimate(
  component: MemoryEstimate['component'],
  { idle, perPod }: { readonly idle: number; readonly perPod: number },
): MemoryEstimate {
  const path = component === 'etcd' ? valuePaths.etcdStatefulSet : valuePaths.controlPlaneStatefulSet
  return {
    component,
    requestPath: [...path, 'resources', 'requests', 'memory'],
    limitPath: [...path, 'resources', 'limits', 'memory'],
    toBytes: (pods) => (pods > measuredMemory.maxPods ? null : (idle + perPod * pods) * bytesPerMebibyte),
    toPods: (bytes) => {
      const pods = (bytes / bytesPerMebibyte - idle) / perPod
      if (pods < 1) return 'below-idle'
      if (pods > measuredMemory.maxPods) return 'beyond-measured'
      return Number(pods.toPrecision(pods < 1000 ? 1 : 2))
    },
  }
}

export const formatPodCount = (count: number): string => count.toLocaleString(getLanguageId())
