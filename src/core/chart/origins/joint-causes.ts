import type { JsonObject, Path } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import type { RunTrial, TrialDifference } from './compare.ts'
import { isAlteration, resetSettings, ResetTrials } from './reset-trials.ts'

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

/** Yielded after each render. The caller can then let the page respond before it asks for more. */
type Pause = null

/**
 * Yields the causes of each field that changes or disappears when all of the user's settings are reset.
 * @param isExplained tells whether a single setting is already known to alter a field
 */
export function* findJointCauses(
  runTrial: RunTrial,
  overrides: JsonObject,
  userSettings: readonly Path[],
  isExplained: (fieldPath: Path) => boolean,
): Generator<JointCause | Pause> {
  if (userSettings.length === 0) return
  const allDifferences = runTrial(resetSettings(overrides, userSettings)) ?? []
  const alterations = allDifferences.filter(isAlteration)
  const trials = new ResetTrials(runTrial, overrides, maxJointTrials)
  for (const difference of [...alterations, ...alterations.flatMap(splitIntoRbacRules)]) {
    if (isExplained(difference.path)) continue
    const settings = yield* findMinimalGroup(trials, difference.path, userSettings)
    yield { difference, settings: settings ?? [] }
  }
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

/**
 * Shrinks a group of settings whose reset alters a field. Returns null unless each remaining setting is
 * proven to be needed.
 */
function* findMinimalGroup(
  trials: ResetTrials,
  fieldPath: Path,
  userSettings: readonly Path[],
): Generator<Pause, readonly Path[] | null> {
  let group = userSettings

  // First drop large chunks, which takes few trials: halves of the group, then quarters, and so on.
  let chunkSize = Math.ceil(group.length / 2)
  while (chunkSize > 1) {
    const round = yield* dropNeedlessChunks(trials, fieldPath, group, chunkSize)
    if (!round) return null
    group = round.keptSettings
    // The group may have become smaller than a chunk.
    chunkSize = Math.min(chunkSize, group.length)
    chunkSize = Math.ceil(chunkSize / 2)
  }

  // Then drop single settings. Dropping one setting can make another one needless, so repeat this until a
  // round drops nothing.
  for (;;) {
    const round = yield* dropNeedlessChunks(trials, fieldPath, group, 1)
    if (!round) return null
    const hasDroppedNothing = round.keptSettings.length === group.length
    if (hasDroppedNothing) return round.hasUnknownOutcome ? null : group
    group = round.keptSettings
  }
}

/**
 * Splits a group into chunks, and runs a trial for the group without each chunk in turn. If the rest of the
 * group still alters the field, the chunk is needless and is dropped. Returns null if no trials are left.
 */
function* dropNeedlessChunks(
  trials: ResetTrials,
  fieldPath: Path,
  group: readonly Path[],
  chunkSize: number,
): Generator<Pause, { keptSettings: readonly Path[]; hasUnknownOutcome: boolean } | null> {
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
