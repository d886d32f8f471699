import { missingNodesRuleId, type Finding } from '../../core/index.ts'
import { findVisibleFieldLocations, findStepForFinding } from '../base/routing/step-of-finding.ts'
import { useLastFocusedField } from '../base/state/last-focused-field.ts'
import type { WizardState } from '../base/state/store.ts'

// Decides at which form field each finding is shown. An "anchor" is the ID of a field's row, usually the
// dotted path of its setting.

/**
 * The anchor for findings whose field is hidden. They are shown at the end of the step, so that they do not
 * push other fields down when they appear.
 */
export const endOfStepAnchor = 'end'

/** Stands in for the ID of a step in the view "All settings", which lists every setting of the chart. */
export const allSettingsViewId = 'settings'

interface PlacedFinding {
  readonly finding: Finding
  readonly anchor: string
}

interface StepPlacement {
  readonly view: WizardState['view']
  readonly stepId: string
  readonly placedFindings: readonly PlacedFinding[]
}

/**
 * The latest result of `listPlacedFindings`, which alone reads and writes it. It has two uses:
 * - Until the next edit creates a new `view`, it is the cached answer for all fields of the step.
 * - After an edit, it says where each finding was, so that the finding does not jump to another field.
 */
let lastPlacement: StepPlacement | undefined

/**
 * Lists the findings to show at the fields with these anchors. In a step, a finding appears at one field.
 * Under "All settings", it appears at each of its fields.
 */
export function listFieldFindings(
  state: WizardState,
  anchors: readonly string[],
  stepId: string,
): readonly Finding[] {
  if (stepId === allSettingsViewId) {
    return state.view.findings.filter((finding) => anchors.some((anchor) => concernsSetting(finding, anchor)))
  }
  const placedHere = listPlacedFindings(state, stepId).filter(({ anchor }) => anchors.includes(anchor))
  return placedHere.map(({ finding }) => finding)
}

/** Whether a finding is about this setting, or about one inside it. */
function concernsSetting(finding: Finding, settingPath: string): boolean {
  return finding.paths.some((path) => {
    const findingPath = path.join('.')
    return findingPath === settingPath || findingPath.startsWith(`${settingPath}.`)
  })
}

/** Lists the findings that a step shows, each with its anchor. The result is cached. */
function listPlacedFindings(state: WizardState, stepId: string): readonly PlacedFinding[] {
  const lastPlacementOfStep = lastPlacement?.stepId === stepId ? lastPlacement : undefined
  if (lastPlacementOfStep?.view === state.view) return lastPlacementOfStep.placedFindings
  const focusedAnchor = useLastFocusedField.getState().anchor
  const placedFindings = placeFindings(state, stepId, focusedAnchor, lastPlacementOfStep?.placedFindings)
  lastPlacement = { view: state.view, stepId, placedFindings }
  return placedFindings
}

/**
 * Assigns each finding of a step to one field. A finding about several fields stays where it was before. A
 * new one appears at the focused field, or else at its first field, which is the most relevant.
 */
export function placeFindings(
  state: WizardState,
  stepId: string,
  focusedAnchor: string | null,
  earlierPlacedFindings: readonly PlacedFinding[] = [],
): readonly PlacedFinding[] {
  const placedFindings: PlacedFinding[] = []
  for (const finding of state.view.findings) {
    if (isShownElsewhere(finding, stepId, state)) continue
    const preferredAnchor = findEarlierAnchor(finding, earlierPlacedFindings) ?? focusedAnchor
    const possibleAnchors = listPossibleAnchors(finding, stepId, state)
    const anchor = possibleAnchors.find((candidate) => candidate === preferredAnchor) ?? possibleAnchors[0]
    if (anchor !== undefined) placedFindings.push({ finding, anchor })
  }
  return placedFindings
}

function isShownElsewhere(finding: Finding, stepId: string, { view }: WizardState): boolean {
  const isOnlyOnFindingsPage = finding.severity === 'info' && !finding.isShownAtField
  if (isOnlyOnFindingsPage) return true
  // An empty field shows its own hint, but one with the placeholder of a secret looks complete.
  if (finding.isValueToFill) return finding.rule !== 'secret-placeholder-left'
  // If adding nodes would help, the row "Available nodes" already reports the missing nodes.
  // `neededNodeCount` is null if no number of nodes would help.
  const wouldMoreNodesHelp = typeof view.nodeShortage?.neededNodeCount === 'number'
  const hasAvailableNodesRow = stepId === 'high-availability' && wouldMoreNodesHelp
  return hasAvailableNodesRow && finding.rule === missingNodesRuleId
}

function findEarlierAnchor(
  finding: Finding,
  earlierPlacedFindings: readonly PlacedFinding[],
): string | undefined {
  const key = buildStableFindingKey(finding)
  return earlierPlacedFindings.find((earlier) => buildStableFindingKey(earlier.finding) === key)?.anchor
}

/**
 * Lists the anchors of a finding's visible fields in a step. If there are none, but the finding belongs to
 * that step, it can go to the end.
 */
function listPossibleAnchors(finding: Finding, stepId: string, state: WizardState): readonly string[] {
  const fieldsInStep = findVisibleFieldLocations(finding, state).filter((field) => field.stepId === stepId)
  if (fieldsInStep.length > 0) return fieldsInStep.map((field) => field.anchor)
  const belongsToStep = finding.paths.length > 0 && findStepForFinding(finding, state) === stepId
  return belongsToStep ? [endOfStepAnchor] : []
}

/** Builds a key for a finding that, unlike its message, stays the same while the user edits the value. */
export function buildStableFindingKey({ rule, paths }: Finding): string {
  return `${rule} ${paths[0]?.join('.')}`
}
