import { getAtPath } from '../../../core/index.ts'
import type { FormState, StepEntry } from '../../../wizard/form/step.ts'
import type { FormLocation } from '../../../wizard/steps/field-index.ts'
import { lookUpDottedSetting } from '../text/setting-facts.ts'

// Decides which entries of a step (fields and multiple-choice questions) are visible for the current
// configuration.

/**
 * Whether to show an entry: its condition must be met and, for a field, the chart must have the setting and
 * accept it.
 */
export function isEntryShown(entry: StepEntry, state: FormState): boolean {
  const { config, view, catalog } = state
  if (entry.when?.(config, view) === false) return false
  // A question needs at least two answers to choose from.
  if ('questionId' in entry) return entry.answers(state).length > 1
  const facts = lookUpDottedSetting(catalog, entry.path)
  if (facts === null || facts.isRejectedByChart) return false
  // A rarely used setting is shown only if the user has set it.
  return !entry.isHiddenUnlessSet || getAtPath(config.overrides, facts.path) !== undefined
}

/** Like `isEntryShown`, but also checks `when`: the conditions of the sections around the entry. */
export const isPlaceShown = (
  { entry, conditions }: Pick<FormLocation, 'entry' | 'conditions'>,
  state: FormState,
): boolean =>
  conditions.every((condition) => condition?.(state.config, state.view) !== false) &&
  (!entry || isEntryShown(entry, state))
