import { footprint, type View } from '../../core/index.ts'
import { figuresOf } from '../diagram/figures.ts'

/** What a number of virtual clusters need together: `24 pods`, `6.4 CPU`. Empty without manifests. */
export function totalFigures({ manifests, effective }: View, count: number): readonly string[] {
  if (count === 0 || manifests.length === 0) return []
  const each = footprint(manifests, effective)
  const { pods, cpu, memory, storage } = each
  const all = {
    ...each,
    pods: pods * count,
    cpu: cpu * count,
    memory: memory * count,
    storage: storage * count,
  }
  return figuresOf(all).map(({ value, unit }) => `${value} ${unit}`.trim())
}
