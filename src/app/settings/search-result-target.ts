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
// A result is a setting, a section of settings, or a part of a setting, such as one flag in a list of
// arguments. A field that edits only such a part is a "lens field".

interface SearchResultTarget {
  /** It is null if no step shows a field for the result. */
  readonly formLocation: FormLocation | null
  /** The setting to open in "All settings" if there is no form location. */
  readonly settingPath: Path
}

/** Returns the lens field of a result that is a part of a setting. Returns undefined for any other result. */
export function findLensField(result: SearchEntry): FieldEntry | undefined {
  // `pathText` is usually the dotted path. A part of a setting has no path, and has the ID of its field
  // there.
  return lensFieldsByElementId.get(result.pathText)?.entry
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
  if (!findLensField(result)) return listSettingLocations(result)
  const fieldLocations = findFormLocations(result.path)
  // While a field such as "Bucket URL" is hidden, the result leads to the question that reveals it, such as
  // "Backups".
  return [...fieldLocations, ...fieldLocations.flatMap(listRelatedQuestionLocations)]
}

/** Lists the fields for a result that is a setting, or a section of settings. */
function listSettingLocations(result: SearchEntry): readonly FormLocation[] {
  // These fields edit the path itself. If there are none, they edit a path above or below it.
  const pathLocations = findFormLocations(result.path)
  // For a section such as `sync.toHost.ingresses`, `editedPath` is its switch
  // `sync.toHost.ingresses.enabled`. For a result without a switch, `editedPath` equals `path`.
  const switchLocations = findFormLocations(result.editedPath)

  // A field for the whole section can do more than the switch, so it comes first.
  const firstFieldPathText = pathLocations[0]?.anchor
  if (firstFieldPathText === result.pathText) return [...pathLocations, ...switchLocations]

  // The search may show the title of the step with the switch next to the result. A click must then lead to
  // that step.
  const showsStepTitle = result.stepTitle !== null
  return showsStepTitle ? switchLocations : [...pathLocations, ...switchLocations]
}

/** Standalone and Docker have no host cluster, so the steps that need one are skipped. */
function isInSkippedStep({ stepId }: FormLocation, { config }: FormState): boolean {
  const hasHostCluster = resolveDeploymentMode(config) === null
  if (hasHostCluster) return false
  return wizardStepOutlines.some((step) => step.id === stepId && step.needsHostCluster)
}
