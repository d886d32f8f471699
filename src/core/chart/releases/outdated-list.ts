import { getSupportStatus, isInSupport, supportFactsDate } from '../facts/support.ts'
import { getListedCharts } from './chart-source.ts'
import { listOfferedChartIds } from './resolve-version.ts'

/** Returns the date of our list of versions if even its newest one has lost its support, and else null. */
export function findOutdatedListDate(today: string): string | null {
  const support = getSupportStatus(listOfferedChartIds()[0] ?? '', { today })
  if (!support || isInSupport(support)) return null
  const dates = [supportFactsDate, ...getListedCharts().flatMap(({ verified }) => verified ?? [])]
  return dates.toSorted().at(-1) ?? supportFactsDate
}
