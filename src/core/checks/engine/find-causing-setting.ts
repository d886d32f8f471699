import { isObject, type Json, type JsonObject, type Path, type PathValue } from '../../text/json.ts'
import type { ApiServerRejection } from '../kubernetes/validate.ts'
import { isSameJson, getAtPath } from '../../text/values/tree.ts'

// When Kubernetes would reject a rendered object, this file finds the user's setting that causes the
// rejection. It runs "trials": each renders the chart without one setting, and shows whether the rejection
// remains.

/** A function with an extra property. The number of trials for a values file is limited. */
export interface SettingTrialRunner {
  /** Runs the trial for one setting. Returns null if the chart does not render, or the limit is reached. */
  (settingPath: Path): TrialOutcome | null
  readonly isLimitReached: () => boolean
}

export interface TrialOutcome {
  readonly objects: readonly JsonObject[]
  readonly rejectionsById: RejectionsById
}

type RejectionsById = ReadonlyMap<string, readonly ApiServerRejection[]>

interface CauseSearchInput {
  /** The values that the user has set. */
  readonly overrides: JsonObject
  /** The maps, lists and scalars in the overrides, at any depth. */
  readonly allSettings: readonly PathValue[]
  readonly releaseName: string
  /** The rejections before any setting is removed. */
  readonly rejectionsById: RejectionsById
  readonly runTrial: SettingTrialRunner
}

/**
 * What happens to a rejection if a setting is removed. `object-removed` is weaker evidence than
 * `object-corrected`: the setting may merely enable an object that another setting breaks.
 */
type RemovalEffect = 'object-corrected' | 'object-removed' | 'none'

type TryRemovingSetting = (setting: PathValue) => RemovalEffect
type SortByLikelihood = (settings: readonly PathValue[]) => readonly PathValue[]

/** A trial takes milliseconds, and most rejections need only one. */
const maxTrialsPerRejection = 40
const maxLikelySettingCount = 6

/** The points that a setting gets for each way in which it resembles the rejected field. */
const similarityPoints = {
  sameValue: 5,
  /** The setting is a string that the rejected string contains. */
  partOfValue: 1,
  /** For each key that both paths end with. */
  commonLastKey: 2,
  /** For each key that both paths have anywhere. */
  commonKey: 0.5,
}

const listIndexPattern = /^\d+$/

/**
 * Returns the path of the setting that causes a rejection, or null if no setting does, as with an invalid
 * release name. It first tries the settings that most resemble the rejected field. If none of them is the
 * cause, it searches the overrides from the top down.
 */
export function findCausingSetting(rejection: ApiServerRejection, input: CauseSearchInput): Path | null {
  const tryRemoving = createRemovalTester(rejection, input)
  const sortByLikelihood = createLikelihoodSorter(rejection)

  const likelySettings = sortByLikelihood(input.allSettings).slice(0, maxLikelySettingCount)
  const provenCause = likelySettings.find((setting) => tryRemoving(setting) === 'object-corrected')
  if (provenCause) return provenCause.path
  if (input.runTrial.isLimitReached()) {
    const [bestGuess] = likelySettings
    return bestGuess?.path ?? null
  }
  if (isCausedByReleaseName(rejection, input.releaseName)) return null
  return narrowDownCause(input.overrides, sortByLikelihood, tryRemoving)
}

/**
 * If a rejected name contains the release name, we blame the release name, even if the object exists only
 * because of a setting.
 */
function isCausedByReleaseName({ object, path }: ApiServerRejection, releaseName: string): boolean {
  if (path.at(-1) !== 'name') return false
  const rejectedName = getAtPath(object, path)
  return typeof rejectedName === 'string' && rejectedName.includes(releaseName)
}

/**
 * Descends from the root of the overrides for as long as removing a child also removes the rejection, and
 * returns the deepest such path.
 */
function narrowDownCause(
  overrides: JsonObject,
  sortByLikelihood: SortByLikelihood,
  tryRemoving: TryRemovingSetting,
): Path | null {
  const findCausingChild = (parent: PathValue): PathValue | undefined => {
    const children = sortByLikelihood(listChildren(parent.value, parent.path))
    const trials = children.map((setting) => ({ setting, effect: tryRemoving(setting) }))
    const bestTrial =
      trials.find(({ effect }) => effect === 'object-corrected') ??
      trials.find(({ effect }) => effect === 'object-removed')
    return bestTrial?.setting
  }
  let causePath: Path | null = null
  let causingSetting = findCausingChild({ path: [], value: overrides })
  while (causingSetting) {
    causePath = causingSetting.path
    causingSetting = findCausingChild(causingSetting)
  }
  return causePath
}

/**
 * Creates a function that runs the trial for a setting, and tells its effect on one rejection. After too many
 * trials, it always answers `none`.
 */
function createRemovalTester(
  rejection: ApiServerRejection,
  { rejectionsById, runTrial }: CauseSearchInput,
): TryRemovingSetting {
  const rejectionId = formatRejectionId(rejection)
  const objectId = formatObjectId(rejection.object)
  const countRejections = (rejections: RejectionsById): number => rejections.get(rejectionId)?.length ?? 0
  const countBefore = countRejections(rejectionsById)
  let remainingTrialCount = maxTrialsPerRejection
  return (setting) => {
    if (remainingTrialCount === 0) return 'none'
    remainingTrialCount -= 1
    const outcome = runTrial(setting.path)
    if (!outcome || countRejections(outcome.rejectionsById) >= countBefore) return 'none'
    const isObjectStillRendered = outcome.objects.some((object) => formatObjectId(object) === objectId)
    return isObjectStillRendered ? 'object-corrected' : 'object-removed'
  }
}

/**
 * The depth of a setting adds only a fraction of a point to its score, so that the deeper setting wins a tie.
 */
const depthScoreDivisor = 100

/**
 * Creates a function that sorts settings by how much they resemble the rejected field, the most similar
 * first.
 */
function createLikelihoodSorter(rejection: ApiServerRejection): SortByLikelihood {
  const rejectedValue = findNearestValue(rejection.object, rejection.path)
  const rejectedKeys = omitListIndices(rejection.path)
  const scoreSetting = ({ path, value }: PathValue): number => {
    const keys = omitListIndices(path)
    const commonKeyCount = keys.filter((key) => rejectedKeys.includes(key)).length
    return (
      scoreValue(value, rejectedValue) +
      similarityPoints.commonLastKey * countCommonLastKeys(keys, rejectedKeys) +
      similarityPoints.commonKey * commonKeyCount +
      path.length / depthScoreDivisor
    )
  }
  return (settings) =>
    settings
      .map((setting) => ({ setting, score: scoreSetting(setting) }))
      .toSorted((a, b) => b.score - a.score)
      .map(({ setting }) => setting)
}

/** Returns the value at a path. If that is missing, it returns the nearest section around it that exists. */
function findNearestValue(object: JsonObject, path: Path): Json | undefined {
  const value = getAtPath(object, path)
  if (value !== undefined || path.length === 0) return value
  const parentPath = path.slice(0, -1)
  return findNearestValue(object, parentPath)
}

function scoreValue(value: Json, rejectedValue: Json | undefined): number {
  if (isSameJson(value, rejectedValue)) return similarityPoints.sameValue
  const isPartOfValue =
    typeof value === 'string' && typeof rejectedValue === 'string' && rejectedValue.includes(value)
  return isPartOfValue ? similarityPoints.partOfValue : 0
}

/** For example, `statefulSet.labels.team` and `metadata.labels.team` end with two common keys. */
function countCommonLastKeys(path: Path, otherPath: Path): number {
  const otherKeysFromEnd = otherPath.toReversed()
  let commonKeyCount = 0
  for (const key of path.toReversed()) {
    if (key !== otherKeysFromEnd[commonKeyCount]) break
    commonKeyCount += 1
  }
  return commonKeyCount
}

/**
 * Returns an ID by which a rejection is recognized in a trial. It leaves out list indices, which change when
 * an item is removed.
 */
export function formatRejectionId({ object, path, reason }: ApiServerRejection): string {
  return JSON.stringify([formatObjectId(object), omitListIndices(path), reason])
}

function formatObjectId(object: JsonObject): string {
  const metadata = object['metadata']
  const name = isObject(metadata) ? metadata['name'] : null
  return JSON.stringify([object['kind'], name])
}

function omitListIndices(path: Path): Path {
  return path.filter((key) => !listIndexPattern.test(key))
}

/** Lists all settings below a value, at any depth. */
export function listNestedSettings(value: Json, path: Path = []): readonly PathValue[] {
  return listChildren(value, path).flatMap((child) => [child, ...listNestedSettings(child.value, child.path)])
}

/** Lists the entries of a map or the items of a list. A scalar has none. */
function listChildren(value: Json, path: Path): readonly PathValue[] {
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value as JsonObject).map(([key, child]) => ({ path: [...path, key], value: child }))
}
