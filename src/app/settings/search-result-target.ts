import { resolveDeploymentMode, type Path } from '../../core/index.ts'
import type { FieldEntry, FormState } from '../../wizard/form/step.ts'
import type { SearchEntry } from '../../wizard/search/search-entries.ts'
import { wizardStepOutlines } from '../../wizard/steps/index.ts'
import {
  listRelatedQuestionLocations,
  type FormLocation,
  findFormLocations,
  lensFieldsByElementId,
} from '../../wizard/steps/field-index.ts'
import { isFormLocationShown } from '../base/state/visible-entries.ts'

// Decides where a click on a search result leads: to a form field in a step of the wizard or, if no such
// field is visible, to the setting in the view "All settings".
//
// There are three kinds of results:
// - A setting, such as `sync.toHost.ingresses.enabled`.
// - A section of settings, such as `sync.toHost.ingresses`. Its "switch" is its setting `enabled`.
// - A "lens field": a form field that edits only a part of a setting, such as one flag in a list of
//   arguments.

interface SearchResultTarget {
  /** It is null if no step shows a field for the result. */
  readonly formLocation: FormLocation | null
  /** The setting to open in "All settings" if there is no form location. */
  readonly settingPath: Path
}

/** Returns the lens field that a result stands for. Returns undefined for a setting or a section. */
export function findLensField(result: SearchEntry): FieldEntry | undefined {
  // One flag in a list has no path in the values. So the search uses the field's element ID as its path.
  return lensFieldsByElementId.get(result.pathText)?.field
}

export function findSearchResultTarget(result: SearchEntry, formState: FormState): SearchResultTarget {
  const visibleLocation = listCandidateLocations(result).find(
    (location) => !isInSkippedStep(location, formState) && isFormLocationShown(location, formState),
  )
  // "All settings" has no lens fields, so it opens the whole setting of which a lens field edits a part.
  const wholeSettingPath = findLensField(result)?.path.split('.')
  return { formLocation: visibleLocation ?? null, settingPath: wholeSettingPath ?? result.path }
}

/** Lists the fields in the steps that a result could lead to, best first. */
function listCandidateLocations(result: SearchEntry): readonly FormLocation[] {
  // The selected chart version does not have the setting, so no field shows it.
  if (result.onlyInOtherVersions) return []

  // These fields edit the result itself. If there are none, they edit a path above or below the result.
  const nearestLocations = findFormLocations(result.path)
  if (findLensField(result)) return addRevealingQuestions(nearestLocations)
  const hasSwitch = result.editedPath.length > result.path.length
  return hasSwitch ? listSectionLocations(result, nearestLocations) : nearestLocations
}

/**
 * Appends the questions that reveal the fields. For example, while the field "Bucket URL" is hidden, the
 * result leads to the question "Backups".
 */
function addRevealingQuestions(fieldLocations: readonly FormLocation[]): readonly FormLocation[] {
  return [...fieldLocations, ...fieldLocations.flatMap(listRelatedQuestionLocations)]
}

/** Lists the fields for a section that has a switch. `editedPath` is the path of that switch. */
function listSectionLocations(
  section: SearchEntry,
  nearestLocations: readonly FormLocation[],
): readonly FormLocation[] {
  const switchLocations = findFormLocations(section.editedPath)

  // A field for the whole section comes first, because that field can do more than the switch. The element ID
  // (`anchor`) of such a field is the dotted path of the section.
  const hasFieldForWholeSection = nearestLocations[0]?.anchor === section.pathText
  if (hasFieldForWholeSection) return [...nearestLocations, ...switchLocations]

  // If a step edits the switch, the search shows the title of that step next to the result. A click must then
  // lead to that step, and to no other.
  const isSwitchEditedInStep = section.stepTitle !== null
  return isSwitchEditedInStep ? switchLocations : [...nearestLocations, ...switchLocations]
}

/** Standalone and Docker have no host cluster, so the steps that need one are skipped. */
function isInSkippedStep({ stepId }: FormLocation, { config }: FormState): boolean {
  const hasHostCluster = resolveDeploymentMode(config) === null
  if (hasHostCluster) return false
  return wizardStepOutlines.some((step) => step.id === stepId && step.needsHostCluster)
}
