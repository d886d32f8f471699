import { rowsOf } from '../../core/cluster/changes/index.ts'
import { t } from '../../i18n/index.ts'
import { steps } from '../../wizard/steps/index.ts'
import { fieldPlaceOf } from '../../wizard/steps/pages.ts'
import { isEdited } from '../../wizard/steps/start/follow.ts'
import { summaryOf } from '../../wizard/steps/summaries.ts'
import { listedFindings } from '../base/state/readiness.ts'
import { changedText } from '../base/state/running-values.ts'
import { stepOfFinding } from '../base/routing/step-of-finding.ts'
import type { WizardState } from '../base/state/store.ts'

/** What the step list shows next to the title of a step. */
export interface StepStatus {
  readonly summary: string
  readonly errors: number
  readonly warnings: number
}

/** Status of each step by its id. For a running cluster, the summary is what the step changes. */
export function stepStatusesIn({ view, config, catalog }: WizardState): Readonly<Record<string, StepStatus>> {
  const homes = listedFindings(view).map((finding) => `${stepOfFinding(finding)} ${finding.severity}`)
  const count = (home: string): number => homes.filter((one) => one === home).length
  const { changes } = view
  const rows = changes ? rowsOf(changes.from, changes.to, changes.effects) : []
  return Object.fromEntries(
    steps.map(({ id }): [string, StepStatus] => {
      const changed = rows.filter(({ path }) => path && fieldPlaceOf(path)?.step === id)
      const summary =
        changes && changed.length > 0 ? changedText(changes, changed) : summaryOf(id, view, config)
      const isMarked = id === 'start' && config.start.presetId !== null && isEdited(config, catalog)
      return [
        id,
        {
          summary: isMarked ? t`Edited: ${summary}` : summary,
          errors: count(`${id} error`),
          warnings: count(`${id} warning`),
        },
      ]
    }),
  )
}
