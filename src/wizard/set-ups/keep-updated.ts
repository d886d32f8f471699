import {
  applyEditToValues,
  diffValues,
  isSameJson,
  getAtPath,
  type JsonObject,
  type PathChange,
  toSetOrUnsetEdit,
} from '../../core/index.ts'
import type { FormState } from '../form/step.ts'

// Keeps the values that a feature requires up to date when the user changes other settings. For example, the
// resource quota is raised when the control plane would use most of it.

/**
 * Returns the values that a feature requires in a state of the form, or null if they cannot be determined
 * now.
 */
type RequiredValuesGetter = (state: FormState) => JsonObject | null

/**
 * Receives the form before and after the user has changed something, and returns the complete new overrides.
 */
type OverridesUpdater = (oldState: FormState, newState: FormState) => JsonObject

/**
 * Creates the `updateAfterChange` function of a set-up (a feature that takes several settings). It applies
 * the differences between the old and the new required values, but never overwrites a value of the user.
 */
export function createRequiredValuesUpdater(getRequiredValues: RequiredValuesGetter): OverridesUpdater {
  return (oldState, newState) => {
    const { overrides } = newState.config
    const newRequiredValues = getRequiredValues(newState)
    if (!newRequiredValues) return overrides
    const oldRequiredValues = getRequiredValues(oldState) ?? {}
    return diffValues(oldRequiredValues, newRequiredValues)
      .filter((requirementChange) => !isSetByUser(requirementChange, oldState, newState))
      .map(toSetOrUnsetEdit)
      .reduce(applyEditToValues, overrides)
  }
}

/**
 * A value is the user's if it differs from what was required so far, or if the user has only just entered it.
 */
function isSetByUser(requirementChange: PathChange, oldState: FormState, newState: FormState): boolean {
  const { path, before: oldRequiredValue } = requirementChange
  const newValue = getAtPath(newState.config.overrides, path)
  if (newValue === undefined) return false
  const oldValue = getAtPath(oldState.config.overrides, path)
  const hasKeptOldRequiredValue =
    isSameJson(oldValue, oldRequiredValue) && isSameJson(newValue, oldRequiredValue)
  return !hasKeptOldRequiredValue
}
