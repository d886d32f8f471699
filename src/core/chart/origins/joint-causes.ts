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

/** A computation that yields null after each render, so that the page can respond in between. */
type Pausable<Result> = Generator<null, Result>

/**
 * Finds the causes of each field that changes or disappears when all of the user's settings are reset. It
 * also yields null after each render, so that the page can respond in between.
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
  const trials = new CachedTrials(runTrial, overrides)
  for (const difference of [...alterations, ...alterations.flatMap(splitIntoRbacRules)]) {
    if (isExplained(difference.path)) continue
    const settings = yield* findMinimalGroup(trials, difference.path, userSettings)
    yield { difference, settings: settings ?? [] }
  }
}

function resetSettings(overrides: JsonObject, settings: readonly Path[]): JsonObject {
  return settings.reduce((values, setting) => unsetAtPath(values, setting), overrides)
}

function isAlteration({ kind }: TrialDifference): boolean {
  return kind === 'changed' || kind === 'gone'
}

/**
 * A whole Role or ClusterRole that disappears is a single difference, but each of its rules can have other
 * causes. Returns one difference for each rule, and none if the altered field has no list `rules`.
 */
function splitIntoRbacRules(difference: TrialDifference): readonly TrialDifference[] {
  // `realValue` is the content of the field in the real manifests.
  const rbacRules = read.list(difference.realValue, ['rules'])
  return rbacRules.map((rbacRule, index): TrialDifference => ({
    path: [...difference.path, 'rules', String(index)],
    kind: 'gone',
    realValue: rbacRule,
  }))
}

/** What a trial did to a field. */
type Outcome = 'altered' | 'same' | 'unknown' | 'no-trials-left'

/**
 * Runs trials. Each group is rendered only once, because the searches for different fields try the same
 * groups.
 */
class CachedTrials {
  private readonly runTrial: RunTrial
  private readonly overrides: JsonObject
  private readonly resultByGroup = new Map<string, TrialResult>()

  constructor(runTrial: RunTrial, overrides: JsonObject) {
    this.runTrial = runTrial
    this.overrides = overrides
  }

  /** Tells what resetting a group of settings does to a field. */
  *tryReset(group: readonly Path[], fieldPath: Path): Pausable<Outcome> {
    if (group.length === 0) return 'same'
    const groupKey = JSON.stringify(group)
    const cachedResult = this.resultByGroup.get(groupKey)
    if (cachedResult) return findOutcome(cachedResult, fieldPath)
    if (this.resultByGroup.size >= maxJointTrials) return 'no-trials-left'

    const differences = this.runTrial(resetSettings(this.overrides, group))
    const result = differences === null ? 'rejected-by-chart' : indexDifferences(differences)
    this.resultByGroup.set(groupKey, result)
    yield null
    return findOutcome(result, fieldPath)
  }
}

type TrialResult = DifferenceIndex | 'rejected-by-chart'

/** The differences of one trial, prepared for looking up many fields. */
interface DifferenceIndex {
  readonly alteredFields: PathSet
  /** List items that have an equal twin. The trial has removed one of the twins, but we cannot tell which. */
  readonly ambiguousItems: PathSet
  /** List items that contain a difference. Each path is stored as JSON text. */
  readonly itemsWithDifference: ReadonlySet<string>
}

function indexDifferences(differences: readonly TrialDifference[]): DifferenceIndex {
  const ambiguousDifferences = differences.filter(({ kind }) => kind === 'ambiguous')
  const itemPaths = differences.flatMap(({ path }) => listEnclosingItemPaths(path))
  return {
    alteredFields: new PathSet(differences.filter(isAlteration).map(({ path }) => path)),
    ambiguousItems: new PathSet(ambiguousDifferences.map(({ path }) => path)),
    itemsWithDifference: new Set(itemPaths.map((path) => JSON.stringify(path))),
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

function findOutcome(result: TrialResult, fieldPath: Path): Outcome {
  if (result === 'rejected-by-chart') return 'unknown'
  if (result.alteredFields.hasPathOrAncestor(fieldPath)) return 'altered'
  if (result.ambiguousItems.hasPathOrAncestor(fieldPath)) return 'unknown'
  // If the verbs of `rules.0` differ, that rule may have changed. But it may also be gone, with the next rule
  // in its place. So the outcome for `rules.0` as a whole is unknown.
  return result.itemsWithDifference.has(JSON.stringify(fieldPath)) ? 'unknown' : 'same'
}

/**
 * Shrinks a group of settings whose reset alters a field. It tries to drop each half of the group, then each
 * quarter, and so on. Returns null unless each remaining setting is proven to be needed.
 */
function* findMinimalGroup(
  trials: CachedTrials,
  fieldPath: Path,
  userSettings: readonly Path[],
): Pausable<readonly Path[] | null> {
  let group = userSettings
  let chunkSize = group.length
  // Dropping one setting can make another one needless, even if an earlier round had to keep it. So the
  // rounds go on until one of them has tried each single setting and dropped none.
  while (true) {
    chunkSize = Math.ceil(Math.min(chunkSize, group.length) / 2)
    const round = yield* dropNeedlessChunks(trials, fieldPath, group, chunkSize)
    if (!round) return null
    const isMinimal = chunkSize === 1 && round.keptSettings.length === group.length
    if (isMinimal) return round.hasUnknownOutcome ? null : group
    group = round.keptSettings
  }
}

/**
 * Splits a group into chunks, and runs a trial for the group without each chunk in turn. If the rest of the
 * group still alters the field, the chunk is needless and is dropped. Returns null if no trials are left.
 */
function* dropNeedlessChunks(
  trials: CachedTrials,
  fieldPath: Path,
  group: readonly Path[],
  chunkSize: number,
): Pausable<{ keptSettings: readonly Path[]; hasUnknownOutcome: boolean } | null> {
  const keptSettings: Path[] = []
  let hasUnknownOutcome = false
  for (let start = 0; start < group.length; start += chunkSize) {
    const chunk = group.slice(start, start + chunkSize)
    const groupWithoutChunk = [...keptSettings, ...group.slice(start + chunkSize)]
    const outcome = yield* trials.tryReset(groupWithoutChunk, fieldPath)
    if (outcome === 'no-trials-left') return null
    if (outcome === 'unknown') hasUnknownOutcome = true
    const isChunkNeedless = outcome === 'altered'
    if (!isChunkNeedless) keptSettings.push(...chunk)
  }
  return { keptSettings, hasUnknownOutcome }
}
