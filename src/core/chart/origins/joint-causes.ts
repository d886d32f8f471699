import type { JsonObject, Path } from '../../text/json.ts'
import { PathSet } from '../../text/values/path-set.ts'
import { read, unsetAtPath } from '../../text/values/tree.ts'
import type { RunTrial, TrialDifference } from './compare.ts'

// Finds the fields of the manifests that have several causes. For example, if two settings each add the same
// RBAC rule, resetting only one of them to the chart default changes nothing.
//
// A "trial" renders the chart with a group of the user's settings reset, and compares the result with the
// real manifests. A trial "alters" a field if the field changes or disappears. The search has two steps:
// 1. Reset all settings, to learn which fields they alter.
// 2. For each such field, shrink the group for as long as its trial still alters the field.
//
// The path of a field starts with the index of its manifest, as in `3.rules.0.verbs`.

/**
 * The settings that alter one field of the manifests when they are all reset. A field can also be a whole map
 * or list.
 */
export interface JointCause {
  /** How that field differs if all of the user's settings are reset. */
  readonly difference: TrialDifference
  /** Empty if the search could not prove which settings are needed. */
  readonly settings: readonly Path[]
}

/**
 * Limits the search to about 6 times as long as one full evaluation of the config (`derive`) takes. For the
 * fields that the search does not reach, it reports no settings.
 */
export const maxJointTrials = 150

/**
 * What a trial did to a field. It is `unknown` if the chart rejects the values, or if the field is a list
 * item that may or may not be gone. It is `untried` if no trials are left.
 */
type Outcome = 'altered' | 'same' | 'unknown' | 'untried'

/** A computation that yields null after each render, so that the page can respond in between. */
type Pausable<Result> = Generator<null, Result>

/** Tells what a finished trial did to a field. It does not render. */
type OutcomeLookup = (fieldPath: Path) => Outcome

/** Runs the trial that resets some settings, and tells what it did to a field of the manifests. */
type TryReset = (settings: readonly Path[], fieldPath: Path) => Pausable<Outcome>

/** The search for the causes of one field. */
interface FieldSearch {
  readonly tryReset: TryReset
  readonly fieldPath: Path
}

const listIndexPattern = /^\d+$/

/**
 * Finds the causes of each field that changes or disappears when all of the user's settings are reset.
 * It also yields null after each render, so that the page can respond in between.
 * @param isExplained tells whether a single setting is already known to alter a field
 */
export function* findJointCauses(
  runTrial: RunTrial,
  overrides: JsonObject,
  userSettings: readonly Path[],
  isExplained: (fieldPath: Path) => boolean,
): Generator<JointCause | null> {
  if (userSettings.length === 0) return
  const allDifferences = runTrial(resetSettings(overrides, userSettings)) ?? []
  const alterations = allDifferences.filter(isAlteration)
  const tryReset = createCachedTryReset(runTrial, overrides)
  for (const difference of [...alterations, ...alterations.flatMap(listGoneRbacRules)]) {
    if (isExplained(difference.path)) continue
    const settings = yield* findMinimalGroup({ tryReset, fieldPath: difference.path }, userSettings)
    yield { difference, settings: settings ?? [] }
  }
}

function isAlteration({ kind }: TrialDifference): boolean {
  return kind === 'changed' || kind === 'gone'
}

/**
 * If a whole Role or ClusterRole is gone, lists each of its rules, because they can have different causes.
 * `realValue` is the field in the real manifests. For any field without a list `rules`, the result is empty.
 */
function listGoneRbacRules(difference: TrialDifference): readonly TrialDifference[] {
  const rbacRules = read.list(difference.realValue, ['rules'])
  return rbacRules.map((rbacRule, index): TrialDifference => ({
    path: [...difference.path, 'rules', String(index)],
    kind: 'gone',
    realValue: rbacRule,
  }))
}

/**
 * Shrinks a group of settings whose reset alters a field. It tries to drop each half of the group, then each
 * quarter, and so on. Returns null unless each remaining setting is proven to be needed.
 */
function* findMinimalGroup(
  search: FieldSearch,
  userSettings: readonly Path[],
): Pausable<readonly Path[] | null> {
  let group = userSettings
  let chunkSize = group.length
  // Dropping one setting can make another one needless, even if an earlier round had to keep it. So the
  // rounds go on until one of them has tried each single setting and dropped none.
  while (true) {
    chunkSize = Math.ceil(Math.min(chunkSize, group.length) / 2)
    const round = yield* dropNeedlessChunks(search, group, chunkSize)
    if (!round) return null
    const isMinimal = chunkSize === 1 && round.neededSettings.length === group.length
    if (isMinimal) return round.hasUnknownOutcome ? null : group
    group = round.neededSettings
  }
}

/**
 * Splits a group into chunks, and runs a trial for the group without each chunk in turn. If the rest of the
 * group still alters the field, the chunk is needless and is dropped. Returns null if no trials are left.
 */
function* dropNeedlessChunks(
  { tryReset, fieldPath }: FieldSearch,
  group: readonly Path[],
  chunkSize: number,
): Pausable<{ neededSettings: readonly Path[]; hasUnknownOutcome: boolean } | null> {
  const neededSettings: Path[] = []
  let hasUnknownOutcome = false
  for (let start = 0; start < group.length; start += chunkSize) {
    const chunk = group.slice(start, start + chunkSize)
    const groupWithoutChunk = [...neededSettings, ...group.slice(start + chunkSize)]
    const outcome = yield* tryReset(groupWithoutChunk, fieldPath)
    if (outcome === 'untried') return null
    if (outcome === 'unknown') hasUnknownOutcome = true
    const mayChunkBeNeeded = outcome !== 'altered'
    if (mayChunkBeNeeded) neededSettings.push(...chunk)
  }
  return { neededSettings, hasUnknownOutcome }
}

/**
 * Creates the function that runs trials. It renders each group only once, because the searches for different
 * fields try many of the same groups.
 */
function createCachedTryReset(runTrial: RunTrial, overrides: JsonObject): TryReset {
  const lookupsByGroup = new Map<string, OutcomeLookup>()
  return function* (settings, fieldPath) {
    if (settings.length === 0) return 'same'
    const groupKey = JSON.stringify(settings)
    const cachedLookup = lookupsByGroup.get(groupKey)
    if (cachedLookup) return cachedLookup(fieldPath)

    const usedTrialCount = lookupsByGroup.size
    if (usedTrialCount >= maxJointTrials) return 'untried'
    const differences = runTrial(resetSettings(overrides, settings))
    const isRejectedByChart = differences === null
    const lookUpOutcome: OutcomeLookup = isRejectedByChart
      ? () => 'unknown'
      : createOutcomeLookup(differences)
    lookupsByGroup.set(groupKey, lookUpOutcome)
    yield null
    return lookUpOutcome(fieldPath)
  }
}

function resetSettings(overrides: JsonObject, settings: readonly Path[]): JsonObject {
  return settings.reduce((values, setting) => unsetAtPath(values, setting), overrides)
}

/**
 * Returns a function that tells what a trial did to a field. A difference in a map or list also applies to
 * all fields inside it.
 */
function createOutcomeLookup(differences: readonly TrialDifference[]): OutcomeLookup {
  const alteredPaths = new PathSet(differences.filter(isAlteration).map(({ path }) => path))
  // A list item is ambiguous if the list has equal items, and the trial has removed only some of them.
  const ambiguousPaths = new PathSet(
    differences.filter(({ kind }) => kind === 'ambiguous').map(({ path }) => path),
  )
  const differingItemPaths = differences.flatMap(({ path }) => listEnclosingItemPaths(path))
  const differingItemKeys = new Set(differingItemPaths.map((path) => JSON.stringify(path)))
  return (fieldPath) => {
    if (alteredPaths.hasPathOrAncestor(fieldPath)) return 'altered'
    if (ambiguousPaths.hasPathOrAncestor(fieldPath)) return 'unknown'
    // If the verbs of `rules.0` differ, either that rule has changed, or it is gone and the next rule has
    // moved up. So the outcome for the item as a whole is not known.
    const isItemWithInnerDifference = differingItemKeys.has(JSON.stringify(fieldPath))
    return isItemWithInnerDifference ? 'unknown' : 'same'
  }
}

/** Lists the list items along a path: `3.rules.0.verbs.1` gives `3.rules.0` and `3.rules.0.verbs.1`. */
function listEnclosingItemPaths(fieldPath: Path): readonly Path[] {
  const itemPaths: Path[] = []
  for (const [depth, key] of fieldPath.entries()) {
    const isManifestIndex = depth === 0
    if (!isManifestIndex && listIndexPattern.test(key)) itemPaths.push(fieldPath.slice(0, depth + 1))
  }
  return itemPaths
}
