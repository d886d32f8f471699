import { t } from '../../i18n/index.ts'
import { jsonDefinesVcluster, hasVclusterWord } from './about-vcluster.ts'
import type { Repository } from './repository.ts'
import { toPlainJson, type TracedMap, type TracedString } from './traced.ts'

/**
 * Reports a chart that is not in the repository, if its name or values suggest that it installs virtual
 * clusters.
 */
export function reportExternalChartIfRelevant(
  { reportGap }: Repository,
  chart: TracedString,
  values: TracedMap,
): void {
  const chartName = chart.value.replace(/^.*\//, '')
  // A chart that has vCluster as a dependency takes its values under the key `vcluster`.
  const mayInstallVcluster =
    hasVclusterWord(chartName) || values.entries.has('vcluster') || jsonDefinesVcluster(toPlainJson(values))
  if (!mayInstallVcluster) return
  reportGap({
    ...chart.location,
    isAboutVcluster: true,
    isOurLimitation: true,
    reason: t`The chart ${chart.value} is not in this repository. It may install virtual clusters.`,
  })
}
