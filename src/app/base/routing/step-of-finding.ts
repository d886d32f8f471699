import { type Finding, listActionableFindings, type Path, storeEnabledPaths } from '../../../core/index.ts'
import type { FormState } from '../../../wizard/form/step.ts'
import {
  type FormLocation,
  findFormLocations,
  listStepFields,
  valueEditingSteps,
  lensFieldsByElementId,
} from '../../../wizard/steps/field-index.ts'
import type { RecentAnswer } from '../state/recent-answers.ts'
import { isFormLocationShown } from '../state/visible-entries.ts'
import { namespacesLensName } from '../../../wizard/steps/isolation/namespace-rules.ts'
import { findQuestionPath } from './question-of-finding.ts'
import type { WizardState } from '../state/store.ts'

// Maps a finding to the steps and fields of the form in which the user can fix it. A finding names the values
// that it is about in `paths`, or another part of the config, such as the chart version, in `configField`.

const startStepId = 'start'
/** The step "Distro" has the field for the chart version. */
const chartVersionStepId = 'distro'
const installStepId = 'install'

/**
 * Returns the ID of the step where a finding can be fixed, usually the step with its field. A finding that
 * fits no step of the form is shown on the step "Install".
 */
export function findStepForFinding(finding: Finding, state: FormState): string {
  const paths = listFormPaths(finding)
  if (paths.length === 0) return finding.configField === 'chart' ? chartVersionStepId : startStepId
  for (const path of paths) {
    const locations = findFormLocations(path)
    // If a switch that is on has written the value, the step of the switch is preferred. For example, the
    // switch "FIPS images" writes the image repository.
    const switchLocation = locations.find((location) => isActiveSwitchForPath(location, path, state))
    const bestLocation = switchLocation ?? locations[0]
    if (bestLocation) return bestLocation.stepId
  }
  return findStepByParentSection(finding) ?? installStepId
}

/**
 * Returns the locations of the visible fields that a finding is about, on all steps, the most relevant first.
 */
export function findVisibleFieldLocations(finding: Finding, state: FormState): readonly FormLocation[] {
  return listFormPaths(finding)
    .flatMap(findLensAndFieldLocations)
    .filter((location) => isFormLocationShown(location, state))
}

/** Returns the IDs of the steps that show a finding: its own step, and every step with one of its fields. */
export function listStepsShowingFinding(finding: Finding, state: FormState): readonly string[] {
  const fieldStepIds = findVisibleFieldLocations(finding, state).map(({ stepId }) => stepId)
  return [...new Set([findStepForFinding(finding, state), ...fieldStepIds])]
}

/**
 * Lists the current errors and warnings that an answer on a step has caused, and that only other steps would
 * show.
 */
export function listFindingsCausedOnOtherSteps(
  answer: RecentAnswer,
  stepId: string,
  currentState: WizardState,
): readonly Finding[] {
  // Before the rules had loaded there were no findings, so there is nothing to compare with.
  if (!answer.stateBefore.areOutputsReady) return []
  return listActionableFindings(currentState.view).filter((finding) => {
    const isProblemWithValues = finding.severity !== 'info' && finding.paths.length > 0
    if (!isProblemWithValues) return false
    const isCausedByAnswer =
      hasFindingOfRule(answer.stateAfter, finding.rule) && !hasFindingOfRule(answer.stateBefore, finding.rule)
    return isCausedByAnswer && !listStepsShowingFinding(finding, currentState).includes(stepId)
  })
}

function hasFindingOfRule({ view }: WizardState, ruleId: string): boolean {
  return view.findings.some(({ rule }) => rule === ruleId)
}

/**
 * Returns the paths that locate a finding in the form. A finding about the default backing store has no
 * paths, because the user has set nothing. Such a finding gets the path that enables SQLite, the default
 * store.
 */
function listFormPaths(finding: Finding): readonly Path[] {
  const questionPath = findQuestionPath(finding)
  if (questionPath) return [questionPath]
  const { paths, fieldPath, configField, hiddenIfSeveralEnabled } = finding
  if (fieldPath) return [fieldPath, ...paths]
  if (paths.length > 0 || configField) return paths
  // Findings have no field for their topic. But findings about the backing store are hidden while several
  // stores are enabled, so we recognise them by that.
  const isAboutBackingStore = hiddenIfSeveralEnabled === 'backing-stores'
  return isAboutBackingStore ? [storeEnabledPaths.sqlite] : paths
}

/**
 * Checks whether the input at a location is a switch that is on, and whose main setting is at `path`. A
 * switch is a question with the answers `on` and `off`.
 */
function isActiveSwitchForPath({ entry: input }: FormLocation, path: Path, state: FormState): boolean {
  const isQuestion = input !== undefined && 'questionId' in input
  if (!isQuestion) return false
  const [mainPath] = input.paths
  return mainPath === path.join('.') && input.read(state) === 'on'
}

/**
 * Finds a step for an error at a key without a field, such as a typo. Returns the step that has the fields of
 * the nearest parent section; null if several steps have them.
 */
function findStepByParentSection({ severity, paths }: Finding): string | null {
  if (severity !== 'error') return null
  const firstPath = paths[0] ?? []
  for (let length = firstPath.length - 1; length > 0; length--) {
    const sectionPrefix = `${firstPath.slice(0, length).join('.')}.`
    const stepIds = valueEditingSteps
      .filter((step) => listStepFields(step).some((field) => field.path.startsWith(sectionPrefix)))
      .map(({ id }) => id)
    if (stepIds.length > 1) return null
    const [onlyStepId] = stepIds
    if (onlyStepId !== undefined) return onlyStepId
  }
  return null
}

/**
 * Finds the fields that edit the value at a path. Lens fields, which edit only a part of a setting, come
 * before the field for the whole setting.
 */
function findLensAndFieldLocations(path: Path): readonly FormLocation[] {
  const parentPath = path.slice(0, -1)
  const lastKey = String(path.at(-1))
  // We try both kinds of lenses. Most paths have neither.
  return [
    // A lens for one key of a map, such as `team` in `statefulSet.labels`.
    ...findLensLocations(parentPath, lastKey),
    // A lens for the namespaces in the rules of a network policy.
    ...findLensLocations(path, namespacesLensName),
    ...findFormLocations(path),
  ]
}

/**
 * Finds the lens field that edits the named part of a setting. The list is empty if there is no such field.
 */
function findLensLocations(settingPath: Path, partName: string): readonly FormLocation[] {
  const lensId = `${settingPath.join('.')}/${partName}`
  if (!lensFieldsByElementId.has(lensId)) return []
  // `findFormLocations` joins a path with dots, and looks that text up in an index. The same index has the
  // lens IDs, so a path of only the ID finds the lens field.
  return findFormLocations([lensId])
}
