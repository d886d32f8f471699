import type { ImportedRelease } from '../../import/index.ts'
import { describeHowToFetch } from '../input/built-in-charts.ts'

/** Names each newer version that these releases state and whose package we lack, and says how to fetch it. */
export function describeMissingPackages(releases: readonly ImportedRelease[]): readonly string[] {
  const versions = releases.flatMap(
    ({ missingChartVersion }) => missingChartVersion?.replace(/\.x$/, '') ?? [],
  )
  return [...new Set(versions)].map(
    (version) =>
      `Chart ${version} is not built in, so the effects are unknown. ${describeHowToFetch(version)}`,
  )
}
