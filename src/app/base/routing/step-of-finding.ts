import { type Finding, listActionableFindings, type Path, storeEnabledPaths } from '../../../core/index.ts'
import type { FormState } from '../../../wizard/form/step.ts'
import { namespacesLensName } from '../../../wizard/steps/isolation/network.ts'
import {
  type FormLocation,
  findFormLocations,
  listStepFields,
  valueEditingSteps,
  lensFieldsByElementId,
} from '../../../wizard/steps/field-index.ts'
import type { RecentAnswer } from '../state/recent-answers.ts'
import { isPlaceShown } from '../state/visible-entries.ts'

// Maps a finding to the steps and fields of the form in which the user can fix it. A finding names the values
// that it is about in `paths`, or another part of the config, such as the chart version, in `field`.

/**
 * Returns the ID of the step where a finding can be fixed, usually the step with its field. A finding without
 * paths belongs to `distro` if it is about the chart version, otherwise to `start`. The fallback is
 * `install`.
 */
export function findStepForFinding(finding: Finding, input: FormState): string {
  const paths = listFormPaths(finding)
  const { configField } = finding
  if (paths.length === 0) return configField === 'chart' ? 'distro' : 'start'
  for (const path of paths) {
    const places = findFormLocations(path)
    // Prefer a switch that is on and has written the value: for example, "FIPS images" writes the image
    // repository.
    const switchPlace = places.find(({ entry }) => {
      if (!entry || !('questionId' in entry)) return false
      const [mainPath] = entry.paths
      return mainPath === path.join('.') && entry.read(input) === 'on'
    })
    const place = switchPlace ?? places[0]
    if (place) return place.stepId
  }
  return findStepByParentSection(finding) ?? 'install'
}

/**
 * Places an error at a key without a field, such as a typo. Returns the step that has the fields of the
 * nearest parent section; null if several steps have them.
 */
function findStepByParentSection({ severity, paths: [path = []] }: Finding): string | null {
  if (severity !== 'error') return null
  for (let length = path.length - 1; length > 0; length--) {
    const section = `${path.slice(0, length).join('.')}.`
    const [firstStep, secondStep] = valueEditingSteps.filter((page) =>
      listStepFields(page).some((field) => field.path.startsWith(section)),
    )
    if (firstStep) return secondStep ? null : firstStep.id
  }
  return null
}

/**
 * The paths that locate a finding in the form. A finding about the default store has none, so it gets the
 * path of SQLite's switch.
 */
const listFormPaths = ({ paths, configField, skipIfAmbiguous }: Finding): readonly Path[] =>
  paths.length === 0 && !configField && skipIfAmbiguous === 'store' ? [storeEnabledPaths.sqlite] : paths

/**
 * The fields for a path. A field for part of a value, such as one key of a map, comes before that for the
 * whole.
 */
function findFields(path: Path): readonly FormLocation[] {
  // A field for part of a value (a "lens") has the anchor `<dotted path of the value>/<name of the part>`.
  const partAnchors = [
    `${path.slice(0, -1).join('.')}/${path.at(-1)}`,
    `${path.join('.')}/${namespacesLensName}`,
  ]
  return [
    ...partAnchors.filter((anchor) => lensFieldsByElementId.has(anchor)).map((anchor) => [anchor]),
    path,
  ].flatMap(findFormLocations)
}

/** The visible fields that a finding is about, on all steps, the most relevant first. */
export const findVisibleFields = (finding: Finding, input: FormState): readonly FormLocation[] =>
  listFormPaths(finding)
    .flatMap(findFields)
    .filter((field) => isPlaceShown(field, input))

/** The IDs of the steps that show a finding: its own step, and every step with one of its fields. */
export function listStepsShowing(finding: Finding, input: FormState): readonly string[] {
  const steps = findVisibleFields(finding, input).map(({ stepId }) => stepId)
  return [...new Set([findStepForFinding(finding, input), ...steps])]
}

const hasRule = ({ view }: FormState, id: string): boolean => view.findings.some(({ rule }) => rule === id)

/** Lists the errors and warnings that a choice on `step` has caused, and that only other steps would show. */
export function findCausedFindings(
  { before, after }: RecentAnswer,
  step: string,
  state: FormState,
): readonly Finding[] {
  // Before the rules had loaded there were no findings, so there is nothing to compare with.
  if (!before.areRulesLoaded) return []
  return listActionableFindings(state.view).filter(
    (finding) =>
      finding.severity !== 'info' &&
      finding.paths.length > 0 &&
      hasRule(after, finding.rule) &&
      !hasRule(before, finding.rule) &&
      !listStepsShowing(finding, state).includes(step),
  )
}
