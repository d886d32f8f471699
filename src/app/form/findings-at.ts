import { missingNodesRuleId, type Finding } from '../../core/index.ts'
import { findVisibleFields, findStepForFinding } from '../base/routing/step-of-finding.ts'
import { useLastFocusedField } from '../base/state/last-focused-field.ts'
import type { WizardState } from '../base/state/store.ts'

// Decides at which form field each finding is shown. An "anchor" is the ID of a field's row, usually the
// dotted path of its setting.

/**
 * Anchor for findings whose field is hidden. They are shown at the end of the step, where they move no
 * control.
 */
export const endOfStepAnchor = 'end'

interface PlacedFinding {
  readonly finding: Finding
  readonly anchor: string
}

/** A key for a finding that, unlike its message, stays the same while the user edits the value. */
export const buildStableFindingKey = ({ rule, paths }: Finding): string => `${rule} ${paths[0]?.join('.')}`

/**
 * Whether to show a finding at its field. Notes appear only on the findings page, except one that advises
 * against the field's value.
 */
const isShownAtField = ({ severity, rule }: Finding): boolean =>
  severity !== 'info' || rule === 'priorityclass-system'

/**
 * Assigns each error and warning of a step to one field. A finding about several fields stays where it was
 * before. A new one appears at the field that is being edited, or else at its first field, which is the most
 * relevant.
 */
export function placeFindings(
  state: WizardState,
  step: string,
  anchorInUse: string | null,
  previousPlacement: readonly PlacedFinding[] = [],
): readonly PlacedFinding[] {
  const { findings, nodeShortage } = state.view
  return findings.flatMap((finding) => {
    // An open finding means that a value must be filled in, for which the field shows its own hint.
    if (!isShownAtField(finding) || finding.isValueToFill) return []
    // If more nodes would help (`needed` is set), the row "Available nodes" shows the finding.
    const hasNodesRow = step === 'high-availability' && nodeShortage?.needed != null
    if (hasNodesRow && finding.rule === missingNodesRuleId) return []
    const anchors = findVisibleFields(finding, state)
      .filter((field) => field.stepId === step)
      .map((field) => field.anchor)
    const preferredAnchor =
      previousPlacement.find(
        (placed) => buildStableFindingKey(placed.finding) === buildStableFindingKey(finding),
      )?.anchor ?? anchorInUse
    const anchor = anchors.find((candidate) => candidate === preferredAnchor) ?? anchors[0]
    if (anchor !== undefined) return { finding, anchor }
    // No field of the finding is visible. If it still belongs to this step, it goes to the end.
    return finding.paths.length > 0 && findStepForFinding(finding, state) === step
      ? { finding, anchor: endOfStepAnchor }
      : []
  })
}

let cache: { view: WizardState['view']; step: string; placed: readonly PlacedFinding[] } | undefined

/** The places of the findings in the current step, computed once for all of its fields. */
export function getStepFindings(state: WizardState, step: string): readonly PlacedFinding[] {
  if (cache?.view !== state.view || cache.step !== step) {
    const previousPlacement = cache?.step === step ? cache.placed : []
    const placed = placeFindings(state, step, useLastFocusedField.getState().rowAnchor, previousPlacement)
    cache = { view: state.view, step, placed }
  }
  return cache.placed
}

/**
 * The findings to show at the fields with these anchors. Under "All settings", a finding is shown at each of
 * its fields.
 */
export function listFieldFindings(
  state: WizardState,
  anchors: readonly string[],
  step: string,
): readonly Finding[] {
  if (step === 'settings')
    return state.view.findings.filter(({ paths }) =>
      paths.some((path) => anchors.some((anchor) => `${path.join('.')}.`.startsWith(`${anchor}.`))),
    )
  return getStepFindings(state, step).flatMap(({ finding, anchor }) =>
    anchors.includes(anchor) ? finding : [],
  )
}
