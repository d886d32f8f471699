import { resolveHostlessMode, type Path } from '../../core/index.ts'
import type { FieldEntry, FormState } from '../../wizard/form/step.ts'
import type { SearchEntry } from '../../wizard/search/search-entries.ts'
import { wizardStepOutlines } from '../../wizard/steps/index.ts'
import {
  listRelatedQuestionLocations,
  type FormLocation,
  findFormLocations,
  lensFieldsByElementId,
} from '../../wizard/steps/field-index.ts'
import { isFormLocationShown } from '../form/shown.ts'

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
  if (result.onlyInOtherVersions) return []
  const pathLocations = findFormLocations(result.path)
  if (findLensField(result)) {
    // While a field such as "Bucket URL" is hidden, the result leads to the question that reveals it, such as
    // "Backups".
    return [...pathLocations, ...pathLocations.flatMap(listRelatedQuestionLocations)]
  }

  // For a section with an `enabled` switch, `editedPath` is that switch. For any other result, it equals
  // `path`.
  const switchLocations = findFormLocations(result.editedPath)
  // A result that is listed under a step leads only to the switch, unless a field edits the whole section.
  const isListedUnderStep = result.stepTitle !== null
  const firstFieldId = pathLocations[0]?.anchor
  const hasFieldForWholeSection = firstFieldId === result.pathText
  if (isListedUnderStep && !hasFieldForWholeSection) return switchLocations
  // A field for the whole section can do more than the switch, so it comes first.
  return [...pathLocations, ...switchLocations]
}

/**
 * If the result is a field that edits only a part of a setting, such as one flag in a list of arguments, this
 * returns that field. Such a result has the ID of the field's element in place of a path.
 */
export function findLensField(result: SearchEntry): FieldEntry | undefined {
  return lensFieldsByElementId.get(result.pathText)?.entry
}

/** Standalone and Docker have no host cluster, so the steps that need one are skipped. */
function isInSkippedStep({ stepId }: FormLocation, { config }: FormState): boolean {
  const hasHostCluster = resolveHostlessMode(config) === null
  if (hasHostCluster) return false
  return wizardStepOutlines.some((step) => step.id === stepId && step.needsHostCluster)
}
