import { applyEdit, diff, equals, get, type JsonObject, toEdit } from '../../core/index.ts'
import type { ChoiceInput } from '../form/step.ts'

/**
 * The needs of a set-up, from the values that it wants for a config; null if they cannot be known now. Only what differs is written, and
 * nothing over a value of the user: one that the set-up did not want, or that this change has just written.
 */
export const needing =
  (wanted: (input: ChoiceInput) => JsonObject | null) =>
  (before: ChoiceInput, after: ChoiceInput): JsonObject => {
    const { overrides } = after.config
    const now = wanted(after)
    return (now ? diff(wanted(before) ?? {}, now) : [])
      .filter(
        ({ path, before: was }) =>
          get(overrides, path) === undefined ||
          [overrides, before.config.overrides].every((values) => equals(get(values, path), was)),
      )
      .map(toEdit)
      .reduce(applyEdit, overrides)
  }
