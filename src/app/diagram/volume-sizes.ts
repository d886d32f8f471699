import { computeFootprint, type Footprint } from '../../core/index.ts'
import { createSharedSelector } from '../base/state/store.ts'
import { formatShortBytes } from './format-footprint.ts'

// Reads the sizes of the volumes that the diagram shows. They are part of the "footprint": the resources that
// a virtual cluster needs from the host cluster.

export const selectResourceFootprint = createSharedSelector(({ view }) =>
  computeFootprint(view.manifests, view.effectiveValues),
)

/**
 * Returns the total size of the volumes of one pod, such as `{ etcd: '5 Gi' }`. Workloads without volumes are
 * left out.
 */
export function formatVolumeSizesByWorkload({ workloads }: Footprint): Readonly<Record<string, string>> {
  const workloadsWithVolumes = workloads.filter(({ claims }) => claims.length > 0)
  return Object.fromEntries(
    workloadsWithVolumes.map(({ name, claims }) => {
      const bytesPerPod = claims.reduce((sum, { size }) => sum + size, 0)
      return [name, formatShortBytes(bytesPerPod)]
    }),
  )
}
