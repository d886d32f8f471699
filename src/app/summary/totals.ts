import { computeFootprint, type DerivedView } from '../../core/index.ts'
import { listFootprintFigures } from '../diagram/format-footprint.ts'

/**
 * Formats the resources that `clusterCount` identical virtual clusters need together: `24 pods`, `6.4 CPU`.
 * Returns an empty list without manifests.
 */
export function formatTotalFootprint(
  { manifests, effectiveValues }: DerivedView,
  clusterCount: number,
): readonly string[] {
  if (clusterCount === 0 || manifests.length === 0) return []
  const perCluster = computeFootprint(manifests, effectiveValues)
  const { pods, cpu, memory, storage } = perCluster
  const total = {
    ...perCluster,
    pods: pods * clusterCount,
    cpu: cpu * clusterCount,
    memory: memory * clusterCount,
    storage: storage * clusterCount,
  }
  return listFootprintFigures(total).map(({ value, label }) => `${value} ${label}`.trim())
}
