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
  const wholeSettingPath = findLensField(result)?.path.split('.')
  return { formLocation: visibleLocation ?? null, settingPath: wholeSettingPath ?? result.path }
}

/** Lists the fields in the steps that a result could lead to, best first. */
function listCandidateLocations(result: SearchEntry): readonly FormLocation[] {
  // The selected chart version does not have the setting, so no field shows it.
  if (result.onlyInOtherVersions) return []
  const pathLocations = findFormLocations(result.path)
  if (findLensField(result)) {
    // While a field such as "Bucket URL" is hidden, the result leads to the question that reveals it, such as
    // "Backups".
    return [...pathLocations, ...pathLocations.flatMap(listRelatedQuestionLocations)]
  }
  return listSettingLocations(result, pathLocations)
}

/**
 * Lists the fields for a result that is a setting, or a section of settings. Such a result has two paths. For
 * the section `sync.toHost.ingresses`, `path` is the section itself, and `editedPath` is its switch
 * `sync.toHost.ingresses.enabled`. Without such a switch, both paths are the same.
 * @param pathLocations the fields that edit `result.path`, or else a path above or below it
 */
function listSettingLocations(
  result: SearchEntry,
  pathLocations: readonly FormLocation[],
): readonly FormLocation[] {
  const editedPathLocations = findFormLocations(result.editedPath)
  // A field for exactly the result's path can do more than a switch, so it comes first. The `anchor` of a
  // field is its dotted path.
  const hasFieldForExactPath = pathLocations[0]?.anchor === result.pathText
  // The search shows `stepTitle` next to the result. It is the step that edits `editedPath`, so a click must
  // lead there.
  const showsStepTitle = result.stepTitle !== null
  if (showsStepTitle && !hasFieldForExactPath) return editedPathLocations
  return [...pathLocations, ...editedPathLocations]
}

/**
 * Returns the field of a result that is only a part of a setting, such as one flag in a list of arguments.
 * Returns undefined for any other result.
 */
export function findLensField(result: SearchEntry): FieldEntry | undefined {
  // A part of a setting has no path of its own, so its `pathText` is the ID of its field's element.
  return lensFieldsByElementId.get(result.pathText)?.entry
}

/** Standalone and Docker have no host cluster, so the steps that need one are skipped. */
function isInSkippedStep({ stepId }: FormLocation, { config }: FormState): boolean {
  const hasHostCluster = resolveDeploymentMode(config) === null
  if (hasHostCluster) return false
  return wizardStepOutlines.some((step) => step.id === stepId && step.needsHostCluster)
}
