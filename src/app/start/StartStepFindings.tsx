import { FindingCard, buildFindingKey } from '../base/components/FindingCard.tsx'
import { findStepForFinding } from '../base/routing/step-of-finding.ts'
import { useDeepEqualSelector } from '../base/state/store.ts'

/**
 * Shows the errors and warnings of the first step that are not about a chart setting, such as those about the
 * release name.
 */
export default function StartStepFindings(): React.JSX.Element[] {
  const findings = useDeepEqualSelector((state) =>
    state.view.findings.filter((finding) => {
      const isAboutChartSetting = finding.paths.length > 0
      if (isAboutChartSetting || finding.severity === 'info') return false
      return findStepForFinding(finding, state) === 'start'
    }),
  )
  return findings.map((finding) => <FindingCard key={buildFindingKey(finding)} finding={finding} />)
}
