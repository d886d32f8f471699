import { resolveDeploymentMode } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import type { FormState } from '../form/step.ts'
import { wizardStepOutlines } from '../steps/index.ts'
import { summariseStep } from '../steps/summaries.ts'
import type { SummaryRow } from './row.ts'

// Adds the "step rows" to the summary of a config. A step row describes one step of the wizard in a few
// words. It stands above the rows with the answers of that step.

const stepIdsWithoutStepRow: ReadonlySet<string> = new Set(['start', 'install', 'pods-and-image'])

/** Orders the answers by wizard step, and puts the step row in front of each step's answers. */
export function withStepRows(state: FormState, answerRows: readonly SummaryRow[]): readonly SummaryRow[] {
  const rows: SummaryRow[] = []
  for (const step of wizardStepOutlines) {
    const stepAnswers = answerRows.filter((row) => row.stepId === step.id)
    // Standalone and Docker have no host cluster, so a step about it gets no step row.
    const isStepIrrelevant = step.needsHostCluster && resolveDeploymentMode(state.config) !== null
    if (stepIdsWithoutStepRow.has(step.id) || isStepIrrelevant) {
      rows.push(...stepAnswers)
      continue
    }
    const stepRow = buildStepRow(step, stepAnswers, state)
    rows.push(stepRow)
    for (const row of stepAnswers) {
      // An answer that only repeats the step row is hidden.
      const isRepeatOfStepRow = row.valueText === stepRow.valueText
      rows.push(isRepeatOfStepRow ? { ...row, isImplied: true } : row)
    }
  }
  return rows
}

function buildStepRow(
  { id, title }: (typeof wizardStepOutlines)[number],
  stepAnswers: readonly SummaryRow[],
  state: FormState,
): SummaryRow {
  const valueText = summariseStep(id, state.view, state.config)
  // A question may supply a note for the row of its step, such as `Control plane × 3, etcd × 3`.
  const stepNotes = stepAnswers.map(({ summaryOptions }) => summaryOptions?.formatStepNote?.(state) ?? '')
  return {
    id: `step/${id}`,
    stepId: id,
    title: translate(title),
    valueText,
    secondaryText: stepNotes.join(''),
  }
}
