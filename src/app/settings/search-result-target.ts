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
// - A part of a setting, such as one flag in a list of arguments. A "lens field" edits such a part.
//
// A result has its path in two forms: `path` is a list of keys, and `pathText` is the dotted text. For a part
// of a setting, both contain the element ID of the lens field instead.

interface SearchResultTarget {
  /** It is null if no step shows a field for the result. */
  readonly formLocation: FormLocation | null
  /** The setting to open in "All settings" if there is no form location. */
  readonly settingPath: Path
}

/** Returns the lens field of a result that is a part of a setting. Returns undefined for any other result. */
export function findLensField(result: SearchEntry): FieldEntry | undefined {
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
  const isPartOfSetting = findLensField(result) !== undefined
  return isPartOfSetting ? listLensFieldLocations(result) : listSettingLocations(result)
}

function listLensFieldLocations(result: SearchEntry): readonly FormLocation[] {
  // This lookup accepts an element ID as well as the path of a setting.
  const fieldLocations = findFormLocations(result.path)
  // While a field such as "Bucket URL" is hidden, the result leads to the question that reveals it, such as
  // "Backups".
  return [...fieldLocations, ...fieldLocations.flatMap(listRelatedQuestionLocations)]
}

/** Lists the fields for a result that is a setting or a section. */
function listSettingLocations(result: SearchEntry): readonly FormLocation[] {
  // These fields edit the result itself. If there are none, they edit a path above or below the result.
  const nearestLocations = findFormLocations(result.path)
  // `editedPath` is the switch of a section. For a result without a switch, both lists are the same.
  const switchLocations = findFormLocations(result.editedPath)

  // The element ID (`anchor`) of an ordinary field is the dotted path that the field edits.
  const hasOwnField = nearestLocations[0]?.anchor === result.pathText
  // The list of results shows the title of the step that edits the switch, if there is such a step.
  const showsStepOfSwitch = result.stepTitle !== null
  // A click must lead to the step that the list shows. Only a field for the whole section takes priority,
  // because that field can do more than the switch.
  if (showsStepOfSwitch && !hasOwnField) return switchLocations
  return [...nearestLocations, ...switchLocations]
}

/** Standalone and Docker have no host cluster, so the steps that need one are skipped. */
function isInSkippedStep({ stepId }: FormLocation, { config }: FormState): boolean {
  const hasHostCluster = resolveDeploymentMode(config) === null
  if (hasHostCluster) return false
  return wizardStepOutlines.some((step) => step.id === stepId && step.needsHostCluster)
}
