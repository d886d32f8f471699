import { computeFootprint, type Footprint } from '../../core/index.ts'
import { createDeepEqualSelector } from '../base/state/store.ts'
import { formatShortBytes } from './figures.ts'

// Reads the sizes of the volumes that the diagram shows. They are part of the "footprint": the resources that
// a virtual cluster needs from the host cluster.

export const selectFootprint = createDeepEqualSelector(({ view }) =>
  computeFootprint(view.manifests, view.effective),
)

/** Returns the volume size per pod, by workload name. */
export const formatDiskSizes = ({ workloads }: Footprint): Readonly<Record<string, string>> =>
  Object.fromEntries(
    workloads
      .filter(({ claims }) => claims.length > 0)
      .map(({ name, claims }) => [name, formatShortBytes(claims.reduce((sum, { size }) => sum + size, 0))]),
  )
