import type { Finding } from '../../../core/index.ts'
import { fieldPlaceOf } from '../../../wizard/steps/pages.ts'

/**
 * The step where a finding can be fixed: that of its field, the first step for release and cluster, or the installation if no step has the field.
 */
export function stepOfFinding({ paths, field }: Finding): string {
  if (paths.length === 0) return field === 'chart' ? 'distro' : 'start'
  for (const path of paths) {
    const place = fieldPlaceOf(path)
    if (place) return place.step
  }
  return 'install'
}
