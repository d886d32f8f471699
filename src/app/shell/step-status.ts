import { buildChangeRows } from '../../core/cluster/changes/index.ts'
import {
  type Finding,
  resolveInstaller,
  installerTraitsById,
  listActionableFindings,
} from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { steps } from '../../wizard/steps/index.ts'
import { findFirstFormLocation } from '../../wizard/steps/field-index.ts'
import { isStartingPointEdited } from '../../wizard/steps/start/follow.ts'
import { readStartAnswer } from '../../wizard/steps/start/promises.ts'
import { summariseStep } from '../../wizard/steps/summaries.ts'
import { summariseStepChanges } from '../base/state/running-values.ts'
import { findCausedFindings, listStepsShowing, findStepForFinding } from '../base/routing/step-of-finding.ts'
import { isAnswerInEffect, type RecentAnswer } from '../base/state/recent-answers.ts'
import type { WizardState } from '../base/state/store.ts'

// Computes what the step list shows for each step: a short summary of its settings, and how many findings and
// missing values it has.

/** Each list has a step's ID once for every finding or missing value that the step shows. */
interface StepStatuses extends Readonly<
  Record<'errors' | 'toFill' | 'warnings' | 'unlicensed', readonly string[]>
> {
  readonly summaries: Readonly<Record<string, string>>
}

/** The summary of each step. For a running cluster, it is what the step changes. */
function summariseSteps({ view, config, catalog }: WizardState): Readonly<Record<string, string>> {
  const { runningChanges } = view
  const { release, chart, cluster } = config
  const rows = runningChanges
    ? buildChangeRows(runningChanges.runningRelease, runningChanges.newRelease, runningChanges.effects)
    : []
  const getStepSummary = (id: string): string => {
    if (id === 'install') return installerTraitsById[resolveInstaller(config).tool].title
    if (id === 'start' && cluster.previous) {
      const from = cluster.previous.chart
      return from === chart ? t`${release.name}, ${from}` : t`${release.name}, ${from} to ${chart}`
    }
    const changedRows = rows.filter(({ path }) => path && findFirstFormLocation(path)?.stepId === id)
    const text =
      runningChanges && changedRows.length > 0
        ? summariseStepChanges(runningChanges, changedRows)
        : summariseStep(id, view, config)
    const isEditedStart =
      id === 'start' &&
      readStartAnswer({ config, view }) === config.start.presetId &&
      isStartingPointEdited(config, catalog)
    // "Edited" replaces the platform in the summary, so that the first edit does not add a line to the step
    // list. The part before the first comma is the starting point.
    if (!isEditedStart) return text
    const [startingPointTitle = ''] = text.split(', ')
    return t`Edited: ${startingPointTitle}`
  }
  return Object.fromEntries(steps.map(({ id }) => [id, getStepSummary(id)]))
}

export function computeStepStatuses(state: WizardState): StepStatuses {
  const { valuesToFill, licenceFindings } = state.view
  const listStepsBySeverity = (severity: Finding['severity']): readonly string[] =>
    listActionableFindings(state.view)
      .filter((finding) => finding.severity === severity)
      // The entry "Findings" of the list counts all of them.
      .flatMap((finding) => ['findings', ...listStepsShowing(finding, state)])
  return {
    summaries: summariseSteps(state),
    errors: listStepsBySeverity('error'),
    toFill: valuesToFill.map(({ path }) => findFirstFormLocation(path)?.stepId ?? 'install'),
    warnings: listStepsBySeverity('warning'),
    unlicensed: licenceFindings.map((finding) => findStepForFinding(finding, state)),
  }
}

/**
 * Lists the severities of the findings that the current step shows below its controls, although they belong
 * to other steps.
 */
export const listCausedSeverities = (
  answers: readonly RecentAnswer[],
  step: string,
  state: WizardState,
): readonly Finding['severity'][] =>
  answers
    .filter((answer) => isAnswerInEffect(answer, state))
    .flatMap((answer) => findCausedFindings(answer, step, state))
    .map(({ severity }) => severity)

/** The program with which the user applies the files, for targets that have no tool. */
export const programByTarget: Readonly<Record<string, string>> = {
  manifests: 'kubectl',
  'manifest-files': 'kubectl',
  kustomize: 'Kustomize',
}
