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

export function findSearchResultTarget(result: SearchEntry, formState: FormState): SearchResultTarget {
  const visibleLocation = listCandidateLocations(result).find(
    (location) => !isInSkippedStep(location, formState) && isFormLocationShown(location, formState),
  )
  return { formLocation: visibleLocation ?? null, settingPath: getSettingPath(result) }
}

/** Returns the lens field that a result stands for. Returns undefined for a setting or a section. */
export function findLensField(result: SearchEntry): FieldEntry | undefined {
  // The search identifies a lens field by the ID of its element in the page.
  const possibleElementId = result.pathText
  return lensFieldsByElementId.get(possibleElementId)?.field
}

function getSettingPath(result: SearchEntry): Path {
  const lensField = findLensField(result)
  if (!lensField) return result.path
  // "All settings" has no lens fields, so it opens the whole setting, such as the list of arguments.
  const dottedSettingPath = lensField.path
  return dottedSettingPath.split('.')
}

/** Lists the fields in the steps that a result could lead to, best first. */
function listCandidateLocations(result: SearchEntry): readonly FormLocation[] {
  // The selected chart version does not have the setting, so no field shows it.
  if (result.onlyInOtherVersions) return []

  // If no field edits the result itself, the lookup settles for a related field. For a section, that can be
  // the field of any setting in the section.
  const nearestLocations = findFormLocations(result.path)

  if (findLensField(result)) {
    // A lens field may be hidden until a question is answered. For example, while the field "Bucket URL" is
    // hidden, the result leads to the question "Backups".
    const questionLocations = nearestLocations.flatMap(listRelatedQuestionLocations)
    return [...nearestLocations, ...questionLocations]
  }

  // For a section with a switch, `editedPath` is the section's path plus `enabled`. For any other result, it
  // equals `path`.
  const isSectionWithSwitch = result.editedPath.length > result.path.length
  if (!isSectionWithSwitch) return nearestLocations

  const switchLocations = findFormLocations(result.editedPath)
  if (mustLeadToSwitch(result, nearestLocations)) return switchLocations
  return [...nearestLocations, ...switchLocations]
}

/** Checks whether the result for a section may lead only to the section's switch. */
function mustLeadToSwitch(section: SearchEntry, nearestLocations: readonly FormLocation[]): boolean {
  // A field that edits the whole section can do more than the switch, so it is the better target. A field's
  // `anchor` is the ID of its element, which is the dotted path of what the field edits.
  const hasFieldForWholeSection = nearestLocations[0]?.anchor === section.pathText
  if (hasFieldForWholeSection) return false

  // If a step has a field for the switch, the search shows that step's title next to the result. A click must
  // then lead to that step. The field of another setting in the section could be in a different step.
  const showsStepOfSwitch = section.stepTitle !== null
  return showsStepOfSwitch
}

/** Standalone and Docker have no host cluster, so the steps that need one are skipped. */
function isInSkippedStep({ stepId }: FormLocation, { config }: FormState): boolean {
  const hasHostCluster = resolveDeploymentMode(config) === null
  if (hasHostCluster) return false
  return wizardStepOutlines.some((step) => step.id === stepId && step.needsHostCluster)
}
