import type { JsonObject, Path } from '../../text/json.ts'
import { PathSet } from '../../text/values/path-set.ts'
import { read, unsetAtPath } from '../../text/values/tree.ts'
import type { Trial, TrialDifference } from './compare.ts'

// Finds the causes that changing one setting cannot reveal. If two settings each add the same RBAC rule,
// resetting one changes nothing. So we look for a set of the user's settings that alters the rule when they
// are reset together, and that needs each of its members for that. All other values stay as the user has
// them.

/** The settings that alter one part of the manifests when they are all reset to the chart's defaults. */
export interface JointCause {
  /** How that part differs without any of the user's settings. */
  readonly difference: TrialDifference
  readonly settings: readonly Path[]
}

/**
 * Limits the search to about 6 times the time of `derive`. Parts that it does not reach get no origins of
 * their own.
 */
export const maxJointTrials = 150

/**
 * `unknown`: the chart rejects the values, or the part is a list item that may or may not be gone. `untried`:
 * no trials are left.
 */
type Outcome = 'altered' | 'same' | 'unknown' | 'untried'

/** Yields null after each render, so that the page can respond in between. */
type Search<Result> = Generator<null, Result>

/** Tells what happens to the part at `path` if some settings are reset. */
type ResetTest = (settings: readonly Path[], path: Path) => Search<Outcome>

const resetSettings = (overrides: JsonObject, settings: readonly Path[]): JsonObject =>
  settings.reduce((values, setting) => unsetAtPath(values, setting), overrides)

/** Lists the paths of the list items that contain a path, or have it. A whole object is no list item. */
const listEnclosingItems = (path: Path): readonly Path[] =>
  path.flatMap((key, depth) => (depth > 0 && /^\d+$/.test(key) ? [path.slice(0, depth + 1)] : []))

/** Returns a lookup of what a trial did to each part of the manifests. */
function createOutcomeFinder(differences: ReturnType<Trial>): (path: Path) => Outcome {
  if (!differences) return () => 'unknown'
  const collectPaths = (...kinds: readonly TrialDifference['kind'][]): PathSet =>
    new PathSet(differences.filter(({ kind }) => kinds.includes(kind)).map(({ path }) => path))
  const alteredPaths = collectPaths('changed', 'gone')
  const ambiguousPaths = collectPaths('ambiguous')
  // A list item that differs inside may be another item that took its place.
  const differingItems = new Set(
    differences.flatMap(({ path }) => listEnclosingItems(path)).map((path) => JSON.stringify(path)),
  )
  return (path) => {
    if (alteredPaths.covers(path)) return 'altered'
    return ambiguousPaths.covers(path) || differingItems.has(JSON.stringify(path)) ? 'unknown' : 'same'
  }
}

/** Each set of settings is rendered once, as the searches for different parts try many of the same sets. */
function createResetTest(trial: Trial, overrides: JsonObject): ResetTest {
  const findersBySettings = new Map<string, (path: Path) => Outcome>()
  return function* (settings, path) {
    if (settings.length === 0) return 'same'
    const key = JSON.stringify(settings)
    if (!findersBySettings.has(key) && findersBySettings.size < maxJointTrials) {
      findersBySettings.set(key, createOutcomeFinder(trial(resetSettings(overrides, settings))))
      yield null
    }
    return findersBySettings.get(key)?.(path) ?? 'untried'
  }
}

/**
 * Narrows down settings that together alter the part at `path`, by leaving out halves, then quarters, and so
 * on. Returns none unless each remaining setting is confirmed: if only the others are reset, the part stays.
 */
function* narrowSettings(test: ResetTest, allSettings: readonly Path[], path: Path): Search<readonly Path[]> {
  let settings = allSettings
  let chunkSize = settings.length
  for (;;) {
    chunkSize = Math.ceil(Math.min(chunkSize, settings.length) / 2)
    const outcomes = new Set<Outcome>()
    for (let start = 0; start < settings.length;) {
      const otherSettings = settings.toSpliced(start, chunkSize)
      const outcome = yield* test(otherSettings, path)
      if (outcome === 'untried') return []
      outcomes.add(outcome)
      if (outcome === 'altered') settings = otherSettings
      else start += chunkSize
    }
    // Leaving out one setting can make an earlier one needless: a switch only seems to matter while the
    // option that the user turned off below it is reset. So the last round must leave out nothing.
    if (chunkSize === 1 && !outcomes.has('altered')) return outcomes.has('unknown') ? [] : settings
  }
}

/** Each rule of an RBAC role that is gone counts as a part of its own. */
const listRules = ({ path, before }: TrialDifference): readonly TrialDifference[] =>
  read
    .list(before, ['rules'])
    .map((rule, index) => ({ path: [...path, 'rules', String(index)], kind: 'gone', before: rule }))

/**
 * Finds the causes of the parts that the chart does not render without the user's settings. Yields null for a
 * step without a result.
 * @param isExplained whether a single setting is already known to alter the part at a path
 */
export function* findJointCauses(
  trial: Trial,
  overrides: JsonObject,
  settings: readonly Path[],
  isExplained: (path: Path) => boolean,
): Generator<JointCause | null> {
  if (settings.length === 0) return
  const differences = (trial(resetSettings(overrides, settings)) ?? []).filter(
    ({ kind }) => kind === 'changed' || kind === 'gone',
  )
  const test = createResetTest(trial, overrides)
  for (const difference of [...differences, ...differences.flatMap(listRules)])
    if (!isExplained(difference.path))
      yield { difference, settings: yield* narrowSettings(test, settings, difference.path) }
}
