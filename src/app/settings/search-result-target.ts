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
  return listSettingLocations(result, pathLocations)
}

/**
 * Lists the fields for a setting or section. A section such as `sync.toHost.ingresses` is edited through its
 * `enabled` switch. For any other setting, the switch is the setting itself.
 */
function listSettingLocations(
  { editedPath: switchPath, pathText: dottedSectionPath, stepTitle }: SearchEntry,
  sectionLocations: readonly FormLocation[],
): readonly FormLocation[] {
  const switchLocations = findFormLocations(switchPath)
  const firstFieldId = sectionLocations[0]?.anchor
  const hasFieldForWholeSection = firstFieldId === dottedSectionPath
  // A field for the whole section can do more than the switch, so it comes first.
  if (hasFieldForWholeSection) return [...sectionLocations, ...switchLocations]
  // A result that names the step which edits its switch leads to that switch, and to no other field.
  const isListedUnderStep = stepTitle !== null
  return isListedUnderStep ? switchLocations : [...sectionLocations, ...switchLocations]
}

/**
 * If the result is a field that edits only a part of a setting, such as one flag in a list of arguments, this
 * returns that field.
 */
export function findLensField({ pathText: pathOrElementId }: SearchEntry): FieldEntry | undefined {
  return lensFieldsByElementId.get(pathOrElementId)?.entry
}

/** Standalone and Docker have no host cluster, so the steps that need one are skipped. */
function isInSkippedStep({ stepId }: FormLocation, { config }: FormState): boolean {
  const hasHostCluster = resolveDeploymentMode(config) === null
  if (hasHostCluster) return false
  return wizardStepOutlines.some((step) => step.id === stepId && step.needsHostCluster)
}
