import { releaseCandidateMinors } from '../catalog/catalog.ts'
import { adviseVersion, builtInFactsByMinor, collectAdvisableFacts } from '../facts/support.ts'
import { chooseChartId, listWorkingMinors } from './resolve-version.ts'

/**
 * Returns the ID of the chart for a new configuration: the built-in default while it has support, because our
 * rules cover it, and after that the newest release. Neither may be held back.
 */
export function chooseStartingChart(today: string): string {
  const factsByMinor = collectAdvisableFacts(builtInFactsByMinor)
  const { minor, isRecommended } = adviseVersion({ today }, { factsByMinor })
  if (isRecommended) return chooseChartId(minor)
  return (
    listWorkingMinors()
      .map(chooseChartId)
      .find((id) => !releaseCandidateMinors.includes(id)) ?? minor
  )
}
