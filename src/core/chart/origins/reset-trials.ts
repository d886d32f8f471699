import type { JsonObject, Path } from '../../text/json.ts'
import { PathSet } from '../../text/values/path-set.ts'
import { unsetAtPath } from '../../text/values/tree.ts'
import type { RunTrial, TrialDifference } from './compare.ts'

// Tells what happens to a field of the manifests if a group of the user's settings is reset to the chart
// defaults. A "trial" renders the chart with that group reset, and compares the result with the real
// manifests. A trial "alters" a field if the field changes or disappears.
//
// The path of a field starts with the index of its manifest, as in `3.rules.0.verbs`.

export function resetSettings(overrides: JsonObject, settings: readonly Path[]): JsonObject {
  return settings.reduce((values, setting) => unsetAtPath(values, setting), overrides)
}

export function isAlteration({ kind }: TrialDifference): boolean {
  return kind === 'changed' || kind === 'gone'
}

/** What a trial did to a field. */
type Outcome = 'altered' | 'same' | 'unknown'

/** Gives the outcome of one trial for any field. */
type FindOutcome = (fieldPath: Path) => Outcome

/** Runs trials. Each group is rendered only once, because the same groups are tried for many fields. */
export class ResetTrials {
  private readonly runTrial: RunTrial
  private readonly overrides: JsonObject
  private readonly maxTrials: number
  private readonly outcomesByGroup = new Map<string, FindOutcome>()

  constructor(runTrial: RunTrial, overrides: JsonObject, maxTrials: number) {
    this.runTrial = runTrial
    this.overrides = overrides
    this.maxTrials = maxTrials
  }

  /**
   * Returns what resetting a group of settings does to a field. If that takes a render, the generator pauses
   * once by yielding null, so that the page can respond.
   */
  *tryReset(group: readonly Path[], fieldPath: Path): Generator<null, Outcome | 'no-trials-left'> {
    if (group.length === 0) return 'same'
    const groupKey = JSON.stringify(group)
    const findCachedOutcome = this.outcomesByGroup.get(groupKey)
    if (findCachedOutcome) return findCachedOutcome(fieldPath)
    if (this.outcomesByGroup.size >= this.maxTrials) return 'no-trials-left'

    const findOutcome = indexOutcomes(this.runTrial(resetSettings(this.overrides, group)))
    this.outcomesByGroup.set(groupKey, findOutcome)
    yield null
    return findOutcome(fieldPath)
  }
}

/**
 * Prepares the differences of one trial for looking up many fields. They are null if the chart has rejected
 * the values of the trial.
 */
function indexOutcomes(differences: readonly TrialDifference[] | null): FindOutcome {
  if (differences === null) return () => 'unknown'
  const alteredFields = new PathSet(differences.filter(isAlteration).map(({ path }) => path))

  // If the list `[a, a]` becomes `[a]`, we cannot tell which of the two items is gone.
  const ambiguousDifferences = differences.filter(({ kind }) => kind === 'ambiguous')
  const ambiguousItems = new PathSet(ambiguousDifferences.map(({ path }) => path))

  // A difference inside a list item does not tell what happened to the item as a whole. If `rules.0.verbs`
  // differs, the first rule may have changed. But the first rule may also be gone, with the second in its
  // place.
  const enclosingItemPaths = differences.flatMap(({ path }) => listEnclosingItemPaths(path))
  const partlyDifferentItems = new Set(enclosingItemPaths.map((path) => JSON.stringify(path)))

  return (fieldPath) => {
    if (alteredFields.hasPathOrAncestor(fieldPath)) return 'altered'
    if (ambiguousItems.hasPathOrAncestor(fieldPath)) return 'unknown'
    return partlyDifferentItems.has(JSON.stringify(fieldPath)) ? 'unknown' : 'same'
  }
}

const listIndexPattern = /^\d+$/

/** Lists the list items along a path: `3.rules.0.verbs.1` gives `3.rules.0` and `3.rules.0.verbs.1`. */
function listEnclosingItemPaths(fieldPath: Path): readonly Path[] {
  const itemPaths: Path[] = []
  for (const [depth, key] of fieldPath.entries()) {
    const isManifestIndex = depth === 0
    if (!isManifestIndex && listIndexPattern.test(key)) itemPaths.push(fieldPath.slice(0, depth + 1))
  }
  return itemPaths
}
