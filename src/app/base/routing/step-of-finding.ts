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

// Maps a finding to the steps and fields of the form in which the user can fix it. A finding names the values
// that it is about in `paths`, or another part of the config, such as the chart version, in `configField`.

/**
 * Returns the ID of the step where a finding can be fixed, usually the step with its field. A finding without
 * paths belongs to `distro` if it is about the chart version, otherwise to `start`. The fallback is
 * `install`.
 */
export function findStepForFinding(finding: Finding, state: FormState): string {
  const paths = listFormPaths(finding)
  if (paths.length === 0) return finding.configField === 'chart' ? 'distro' : 'start'
  for (const path of paths) {
    const locations = findFormLocations(path)
    // If an active switch has written the value, its step is preferred. For example, the switch "FIPS images"
    // writes the image repository.
    const switchLocation = locations.find((location) => isActiveSwitchForPath(location, path, state))
    const bestLocation = switchLocation ?? locations[0]
    if (bestLocation) return bestLocation.stepId
  }
  return findStepByParentSection(finding) ?? 'install'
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
 * Lists the errors and warnings that an answer on a step has caused, and that only other steps would show.
 */
export function listFindingsCausedOnOtherSteps(
  { stateBefore, stateAfter }: RecentAnswer,
  stepId: string,
  state: FormState,
): readonly Finding[] {
  // Before the rules had loaded there were no findings, so there is nothing to compare with.
  if (!stateBefore.areOutputsReady) return []
  return listActionableFindings(state.view).filter((finding) => {
    const isProblemWithValues = finding.severity !== 'info' && finding.paths.length > 0
    if (!isProblemWithValues) return false
    const isCausedByAnswer =
      hasFindingOfRule(stateAfter, finding.rule) && !hasFindingOfRule(stateBefore, finding.rule)
    return isCausedByAnswer && !listStepsShowingFinding(finding, state).includes(stepId)
  })
}

function hasFindingOfRule({ view }: FormState, ruleId: string): boolean {
  return view.findings.some(({ rule }) => rule === ruleId)
}

/**
 * Returns the paths that locate a finding in the form. A finding about the default backing store has no
 * paths, so it gets the path that enables SQLite.
 */
function listFormPaths({ paths, configField, skipIfAmbiguous: decidingChoice }: Finding): readonly Path[] {
  const dependsOnBackingStore = decidingChoice === 'store'
  const isAboutDefaultStore = dependsOnBackingStore && paths.length === 0 && !configField
  return isAboutDefaultStore ? [storeEnabledPaths.sqlite] : paths
}

/**
 * Checks whether a location has a question that is answered with `on`, and whose main setting is at `path`.
 */
function isActiveSwitchForPath({ entry }: FormLocation, path: Path, state: FormState): boolean {
  const isQuestion = entry !== undefined && 'questionId' in entry
  if (!isQuestion) return false
  const [mainPath] = entry.paths
  return mainPath === path.join('.') && entry.read(state) === 'on'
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
 * Finds the fields for a path. A lens, which is a field for only part of a value (such as one key of a map),
 * comes before the field for the whole value.
 */
function findLensAndFieldLocations(path: Path): readonly FormLocation[] {
  // The lens for the key `team` of `statefulSet.labels` would have the ID `statefulSet.labels/team`.
  const parentPath = path.slice(0, -1)
  const lastKeyLensId = `${parentPath.join('.')}/${path.at(-1)}`
  // A list of network policy rules has a field that edits only the namespaces which the rules admit.
  const namespacesLensId = `${path.join('.')}/${namespacesLensName}`
  const lensIds = [lastKeyLensId, namespacesLensId].filter((id) => lensFieldsByElementId.has(id))
  // `findFormLocations` joins the keys of a path with dots, and looks the result up. A lens ID already has
  // that form, so it is passed as a path with one key.
  const lensLocations = lensIds.flatMap((id) => findFormLocations([id]))
  return [...lensLocations, ...findFormLocations(path)]
}
