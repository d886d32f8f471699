import { computeFootprint, type DerivedView } from '../../core/index.ts'
import { listFootprintFigures } from '../diagram/figures.ts'

/**
 * Formats the resources that `count` identical virtual clusters need together: `24 pods`, `6.4 CPU`. Returns
 * an empty list without manifests.
 */
export function formatTotalFootprint(
  { manifests, effective }: DerivedView,
  count: number,
): readonly string[] {
  if (count === 0 || manifests.length === 0) return []
  const perCluster = computeFootprint(manifests, effective)
  const { pods, cpu, memory, storage } = perCluster
  const total = {
    ...perCluster,
    pods: pods * count,
    cpu: cpu * count,
    memory: memory * count,
    storage: storage * count,
  }
  return listFootprintFigures(total).map(({ value, unit }) => `${value} ${unit}`.trim())
}
