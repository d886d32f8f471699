import {
  isSameJson,
  getAtPath,
  type JsonObject,
  type PathChange,
  listUnreadableSettings,
} from '../../core/index.ts'
import { PathSet } from '../../core/text/values/path-set.ts'
import { hasExternalPlaceholder } from '../../core/text/values/placeholders.ts'
import { listClusterFiles } from '../upgrades/imported-cluster.ts'
import type { FileEdit } from './apply-edits.ts'
import type { ClusterEditTask } from './edit-task.ts'
import type { FileSharing } from './file-sharing.ts'
import { createTextToBooleanEdit, createParameterEdit } from './line-edits.ts'
import { type ClusterChange, findSafePlaces, readWrittenValue } from './safe-places.ts'
import { isWritableFile, formatPlaceKey, findPlaceOfSetting, type ValuesPlace } from './values-places.ts'
import { restoreVariablesInBackupJob } from './substituted-job.ts'

// Decides in which of the user's files a changed setting is written. A "place" is a block of YAML from which
// a virtual cluster takes values. Several virtual clusters can read the same place, such as a Kustomize base.
// A place is "safe" if editing it harms none of the other clusters.
//
// Editing can take several attempts. The caller applies the chosen edits, and then evaluates the edited
// files. If a setting still has a wrong value, for example because another place overrides it, the caller
// tries again.

/**
 * The reason why a change must be made by hand.
 * - `secret`: it would put a secret into Git.
 * - `unreadable`: the setting may be among values that we cannot read.
 * - `shared`: the edit would also change other virtual clusters.
 * - `indirect`: there is no plain YAML to edit, as with a variable.
 */
export type EditObstacle = 'secret' | 'unreadable' | 'shared' | 'indirect'

/** One changed setting of one virtual cluster, for which a place must be chosen. */
interface EditRequest extends ClusterChange {
  /** The defaults of the chart that the cluster has after the edit. */
  readonly chartDefaults: JsonObject
  readonly failedAttemptCount: number
}

/**
 * Checks whether a setting that looks new may already be among values that we cannot read, such as encrypted
 * ones.
 */
export function mayBeInUnreadableValues({ cluster }: ClusterEditTask, change: PathChange): boolean {
  const unreadableSettings = listUnreadableSettings(cluster.importedRelease, listClusterFiles(cluster))
  return (
    change.before === undefined && new PathSet(unreadableSettings).hasPathAncestorOrDescendant(change.path)
  )
}

/**
 * Checks whether a change would overwrite a variable that we could not evaluate, such as `${memory}`. The
 * variable is defined in another file, and that definition would then have no effect.
 */
export const replacesVariable = ({ path, before, after }: PathChange): boolean =>
  after !== undefined && hasExternalPlaceholder(before, path) && !hasExternalPlaceholder(after, path)

/** Chooses the edit that writes one change, or returns why it cannot be written. */
export function chooseEditForChange(request: EditRequest): FileEdit | EditObstacle {
  const { cluster, change } = request
  if (replacesVariable(change)) return 'indirect'
  const currentPlace = findPlaceOfSetting(cluster, change.path)
  const isNewSetting = change.before === undefined
  if (isNewSetting || isOldValueWrittenLiterally(currentPlace, change))
    return chooseKeyEdit(request, currentPlace)
  if (currentPlace) return editTransformedValue(request, currentPlace) ?? 'indirect'
  // An existing setting that is in no place may come from a parameter such as `--set`.
  return createParameterEdit(cluster, change) ?? 'indirect'
}

function isOldValueWrittenLiterally(place: ValuesPlace | null, { path, before }: PathChange): boolean {
  return place !== null && isSameJson(readWrittenValue(place, path), before)
}

/**
 * Returns an edit that sets or removes a YAML key in a safe place.
 * @param currentPlace the place that has the setting now; null if no place has it
 */
function chooseKeyEdit(request: EditRequest, currentPlace: ValuesPlace | null): FileEdit | EditObstacle {
  const { safePlaces, hasUnsafePlace } = findSafePlaces(request)
  const edit =
    request.failedAttemptCount === 0
      ? chooseFirstAttemptEdit(request, safePlaces, currentPlace)
      : chooseRetryEdit(request, safePlaces)
  if (edit) return edit
  return hasUnsafePlace ? 'shared' : 'indirect'
}

/** Changes the setting where it is, if that is safe. `safePlaces` is sorted with the best place first. */
function chooseFirstAttemptEdit(
  request: EditRequest,
  safePlaces: readonly ValuesPlace[],
  currentPlace: ValuesPlace | null,
): FileEdit | null {
  const { change, sharing } = request
  if (!currentPlace) {
    const [bestPlace] = safePlaces
    return bestPlace ? createOverrideEdit(request, bestPlace) : null
  }

  const safeCurrentPlace = safePlaces.find((place) => formatPlaceKey(place) === formatPlaceKey(currentPlace))
  if (safeCurrentPlace) return { ...safeCurrentPlace, path: change.path, value: change.after }

  // The current place must stay as it is, so the setting is overridden for this cluster alone.
  const bestUnsharedPlace = safePlaces.find((place) => isReadByOneCluster(place, sharing))
  return bestUnsharedPlace ? createOverrideEdit(request, bestUnsharedPlace) : null
}

/**
 * Tries another place on each retry, until one takes effect or none is left. Only the places that this
 * cluster alone reads are tried: the best one on the first retry, the second best on the second retry, and so
 * on. The first retry may choose the same place as the first attempt.
 */
function chooseRetryEdit(request: EditRequest, safePlaces: readonly ValuesPlace[]): FileEdit | null {
  const unsharedPlaces = safePlaces.filter((place) => isReadByOneCluster(place, request.sharing))
  const retryIndex = request.failedAttemptCount - 1
  const place = unsharedPlaces[retryIndex]
  return place ? createOverrideEdit(request, place) : null
}

function isReadByOneCluster(place: ValuesPlace, sharing: FileSharing): boolean {
  return sharing.listClustersUsingPlace(place).length === 1
}

/**
 * Writes the setting to `place`, while its old value may stay in another place. Leaving the key out would not
 * undo that old value, so a removal is written as the chart default.
 */
function createOverrideEdit({ change, chartDefaults }: EditRequest, place: ValuesPlace): FileEdit {
  const { path, after } = change
  const isRemoval = after === undefined
  const value = isRemoval ? (getAtPath(chartDefaults, path) ?? null) : after
  return { ...place, path, value }
}

/**
 * Edits a value that the installer transforms, so that Helm gets something other than what the file says.
 * Usually the file has a variable that the installer fills in. An edit would overwrite that variable, so the
 * result is null. Only the two cases below can be edited.
 */
function editTransformedValue({ cluster, change }: EditRequest, place: ValuesPlace): FileEdit | null {
  const valueInFile = readWrittenValue(place, change.path)
  // Case 1: the file has a word such as `yes`. Our YAML parser reads that as a boolean, but Kustomize passes
  // it to Helm as a string.
  const isBooleanWord = typeof valueInFile === 'boolean' && typeof change.before === 'string'
  if (isBooleanWord) return createTextToBooleanEdit(cluster, change)

  // Case 2: the values can contain the shell script of a job that backs up to S3, and one of our fixes
  // repairs a faulty line in that script. The fix works on the script in which Flux has filled in variables
  // such as `${TEAM}`. So the variables are put back before the script is written.
  const scriptWithVariables = restoreVariablesInBackupJob(valueInFile, change)
  const isRepairedScript = scriptWithVariables !== null
  if (isRepairedScript && isWritableFile(place.file))
    return { ...place, path: change.path, value: scriptWithVariables }
  return null
}
