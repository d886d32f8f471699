import { applyEditToValues } from '../../apply.ts'
import { supportsSetting } from '../../chart/catalog/fields.ts'
import { validateValues } from '../../chart/catalog/validate.ts'
import type { Edit } from '../../config.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { computeEffectiveValues } from '../../text/values/coalesce.ts'
import { formatPath, unsetAtPath } from '../../text/values/tree.ts'
import { pickEditedBranches } from './edited-values.ts'
import { editValue } from './fixes.ts'
import type { RuleContext } from './rule.ts'

// Makes the edits of a fix, or a set of values, acceptable to the chart's schema.

/**
 * Adapts edits that move a value, by removing keys that are unknown at the new path. Returns null if the
 * schema would still reject the result, because a fix must not cause another error.
 * @param validOverrides the overrides without unknown keys
 */
export function tryFitEditsToSchema(
  { catalog, schemaRejections }: RuleContext,
  validOverrides: JsonObject,
  edits: readonly Edit[],
): readonly Edit[] | null {
  // Whether a setting is valid does not depend on other settings, so the rest of a long file need not be
  // validated again.
  const editedBranches = pickEditedBranches(validOverrides, edits)
  const alreadyRejectedPaths = new Set(schemaRejections.map(({ path = [] }) => formatPath(path)))
  const findNewlyRejectedPaths = (candidateEdits: readonly Edit[]): readonly Path[] => {
    const newOverrides = candidateEdits.reduce(applyEditToValues, editedBranches)
    const newRejections = validateValues(catalog, computeEffectiveValues(catalog.defaults, newOverrides))
    return newRejections
      .map(({ path = [] }) => path)
      .filter((path) => !alreadyRejectedPaths.has(formatPath(path)))
  }

  const rejectedPaths = findNewlyRejectedPaths(edits)
  if (rejectedPaths.length === 0) return edits
  const unknownPaths = rejectedPaths.filter((path) => !supportsSetting(catalog, path))
  if (unknownPaths.length === 0) return null
  const adjustedEdits = [...edits, ...unknownPaths.map((path) => editValue.unset(path))]
  return findNewlyRejectedPaths(adjustedEdits).length === 0 ? adjustedEdits : null
}

/** Removes the settings that the schema rejects, so that the chart can be rendered with the rest. */
export function removeSchemaViolations({ schemaRejections }: RuleContext, values: JsonObject): JsonObject {
  let remainingValues = values
  // Going backwards keeps the indexes of earlier list items valid.
  for (const { path = [] } of schemaRejections.toReversed()) {
    if (path.length > 0) remainingValues = unsetAtPath(remainingValues, path)
  }
  return remainingValues
}
