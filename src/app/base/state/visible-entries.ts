import { getAtPath, explainMissingSetting } from '../../../core/index.ts'
import type { FormState, StepEntry } from '../../../wizard/form/step.ts'
import type { FormLocation } from '../../../wizard/steps/field-index.ts'
import { lookUpDottedSetting } from '../text/look-up-setting.ts'

// Decides which entries of a step (fields and multiple-choice questions) are visible for the current
// configuration.

/**
 * Whether to show an entry: its condition must be met and, for a field, the chart must have the setting and
 * accept it. A field whose setting a newer chart has dropped stays, disabled.
 */
export function isEntryShown(entry: StepEntry, formState: FormState): boolean {
  const { config, view, catalog } = formState
  const isConditionViolated = entry.when?.(config, view) === false
  if (isConditionViolated) return false
  // A question needs at least two answers to choose from.
  if ('questionId' in entry) return entry.answers(formState).length > 1
  const setting = lookUpDottedSetting(catalog, entry.path)
  if (setting === null || setting.isRejectedByChart)
    return !entry.isHiddenUnlessSet && explainMissingSetting(catalog, entry.path.split('.')) !== null
  if (!entry.isHiddenUnlessSet) return true
  return getAtPath(config.overrides, setting.path) !== undefined
}

/**
 * Whether a location in the form is visible: no condition of the groups around it is violated, and its entry,
 * if it has one, is shown.
 */
export function isFormLocationShown(
  { entry, conditions }: Pick<FormLocation, 'entry' | 'conditions'>,
  formState: FormState,
): boolean {
  const isInHiddenGroup = conditions.some(
    (condition) => condition?.(formState.config, formState.view) === false,
  )
  if (isInHiddenGroup) return false
  return !entry || isEntryShown(entry, formState)
}
