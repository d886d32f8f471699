import { fieldsWithoutLens } from '../steps/field-index.ts'
import { formatFullPath } from './path-text.ts'
import type { SearchEntry } from './search-entries.ts'

// Decides how important each searchable setting is, whatever the query. The search multiplies the score of a
// match by this weight.

/** A guide is a result that is not a setting, such as a chapter of the runbook. */
const guideWeight = 1.6
const firstWizardFieldWeight = 3

/** Settings with longer paths, or with wildcards in them, weigh less. */
const penalties = { perKeyInWizard: 0.1, perKeyOutsideWizard: 0.08, perWildcard: 0.3 }

const otherChartVersionFactor = 0.05
const deprecatedFactor = 0.2

// Only fields that edit a whole setting count. A field with a lens edits just a part of one.
const wizardFieldCount = fieldsWithoutLens.length
const fieldPositionsByPath = indexFieldPositions()

/**
 * Returns the weight of a search entry. The wizard's fields weigh most, in their order. Other settings follow
 * by depth. Deprecated settings, and those of other chart versions, come last.
 */
export function computeSearchEntryWeight(entry: SearchEntry): number {
  if (entry.guide) return guideWeight
  const position = findPositionInWizard(entry)
  const weight = position === undefined ? weighOutsideWizard(entry) : weighInWizard(entry, position)
  if (entry.onlyInOtherVersions) return weight * otherChartVersionFactor
  return entry.isDeprecated ? weight * deprecatedFactor : weight
}

/** Returns the position of a setting among the fields of all steps, or undefined if no step edits it. */
function findPositionInWizard({ editedPath, stepTitle }: SearchEntry): number | undefined {
  // `editedPath` is the path of the entry, or the `enabled` switch of a section that has one.
  const fieldPosition = fieldPositionsByPath.get(formatFullPath(editedPath))
  if (fieldPosition !== undefined) return fieldPosition
  // A setting that a step edits without a field of its own comes after the last field.
  const isEditedByStep = stepTitle !== null
  return isEditedByStep ? wizardFieldCount : undefined
}

/** From the first field of the wizard to the last, the weight falls by 1. */
function weighInWizard({ path }: SearchEntry, position: number): number {
  const positionPenalty = position / wizardFieldCount
  return firstWizardFieldWeight - positionPenalty - penalties.perKeyInWizard * path.length
}

/** The result is at most 1. */
function weighOutsideWizard({ path }: SearchEntry): number {
  const wildcardCount = path.filter((key) => key === '[]' || key === '*').length
  return 1 / (1 + penalties.perKeyOutsideWizard * path.length + penalties.perWildcard * wildcardCount)
}

/** Numbers the wizard's fields from 0 in page order. If a setting has two fields, the first one counts. */
function indexFieldPositions(): ReadonlyMap<string, number> {
  const positionsByPath = new Map<string, number>()
  for (const [position, { path }] of fieldsWithoutLens.entries()) {
    if (!positionsByPath.has(path)) positionsByPath.set(path, position)
  }
  return positionsByPath
}
