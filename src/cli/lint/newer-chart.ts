import { fileRuleIds } from '../../core/checks/team/index.ts'
import type { Finding } from '../../core/index.ts'
import { describeHowToFetch } from '../input/built-in-charts.ts'

/** These notes are always printed, because a report without them would look as if everything had passed. */
export const isAboutNewerChart = ({ rule }: Finding): boolean =>
  rule === fileRuleIds.chartNewerThanRules || rule === fileRuleIds.valueNotChecked

/** Completes the note on a newer chart. The core cannot, because it does not know the folder of packages. */
export function addNewerChartAdvice(finding: Finding, missingChartVersion: string | undefined): Finding {
  if (finding.rule !== fileRuleIds.chartNewerThanRules) return finding
  const advice = missingChartVersion
    ? describeHowToFetch(missingChartVersion)
    : `Release notes: ${finding.docs[0]}`
  return { ...finding, message: `${finding.message} ${advice}` }
}
