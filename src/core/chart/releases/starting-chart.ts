import { releaseCandidateMinors } from '../catalog/catalog.ts'
import { adviseVersion, builtInFactsByMinor } from '../facts/support.ts'
import { chooseChartId, listWorkingMinors } from './resolve-version.ts'

/**
 * Returns the ID of the chart for a new configuration: the built-in default while it has support, because our
 * rules cover it, and after that the newest release that is not held back.
 */
export function chooseStartingChart(today: string): string {
  const { minor, isRecommended } = adviseVersion({ today }, { factsByMinor: builtInFactsByMinor })
  if (isRecommended) return chooseChartId(minor)
  return (
    listWorkingMinors()
      .map(chooseChartId)
      .find((id) => !releaseCandidateMinors.includes(id)) ?? minor
  )
}
