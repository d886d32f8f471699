import {
  applyEditToValues,
  diffValues,
  isSameJson,
  getAtPath,
  type JsonObject,
  toSetOrUnsetEdit,
} from '../../core/index.ts'
import type { FormState } from '../form/step.ts'

/**
 * Builds the `needs` function of a set-up (a feature that takes several settings), which keeps its values up
 * to date when other settings change. For example, the quota is raised when the control plane would use most
 * of it.
 *
 * The function writes only those required values that the change affects. It never overwrites a value of the
 * user: one that differs from what the set-up required before, or that this change has just written.
 * @param getRequiredValues returns the values that the set-up requires for a config, or null if they cannot
 *   be determined now
 */
export const keepValuesUpdated =
  (getRequiredValues: (input: FormState) => JsonObject | null) =>
  (before: FormState, after: FormState): JsonObject => {
    const { overrides } = after.config
    const requiredValues = getRequiredValues(after)
    if (!requiredValues) return overrides
    return diffValues(getRequiredValues(before) ?? {}, requiredValues)
      .filter(({ path, before: oldRequiredValue }) => {
        const currentValue = getAtPath(overrides, path)
        if (currentValue === undefined) return true
        return (
          isSameJson(currentValue, oldRequiredValue) &&
          isSameJson(getAtPath(before.config.overrides, path), oldRequiredValue)
        )
      })
      .map(toSetOrUnsetEdit)
      .reduce(applyEditToValues, overrides)
  }
