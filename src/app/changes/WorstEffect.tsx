import { useMemo } from 'react'
import { buildChangeRows, type ChangeAnalysis, isProblemGroup } from '../../core/cluster/changes/index.ts'
import type { Config } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { StatusText } from '../../ui/Panel.tsx'
import { outlinePlan } from './page-plan.ts'

interface WorstEffectProps {
  readonly analysis: ChangeAnalysis
  readonly config: Config
}

/** Shows the reader of a link the headline of Changes, if the link changes the running cluster. */
export default function WorstEffect({ analysis, config }: WorstEffectProps): React.JSX.Element | null {
  const planOutline = useMemo(() => outlinePlan(analysis, config), [analysis, config])
  const { runningRelease, newRelease, effects, hasMissingValues } = analysis
  // Each row describes one change and its effect. The rows are sorted with the worst effect first.
  const [worstRow] = buildChangeRows(runningRelease, newRelease, effects)
  if (!worstRow) return null
  const isHarmful = isProblemGroup(worstRow.group)
  // If the link leaves values out, a mild effect may not be the worst one, and naming it would mislead.
  if (hasMissingValues && !isHarmful) return null
  return (
    <p>
      <StatusText tone={isHarmful ? 'error' : 'plain'}>
        {analysis.describeWorstEffect(planOutline).title}
      </StatusText>{' '}
      <a href="#start">{t`Show the effects`}</a>
      {isHarmful && worstRow.explanation !== '' && (
        <>
          <br />
          {worstRow.explanation}
        </>
      )}
    </p>
  )
}
