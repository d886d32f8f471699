import { listSecrets } from '../../core/cluster/secrets/index.ts'
import { isInSecretsFolder } from '../../core/exchange/installers/index.ts'
import {
  isSameJson,
  getAtPath,
  type Json,
  type JsonObject,
  type Path,
  type PathChange,
  setAtPath,
  listUnreadableSettings,
} from '../../core/index.ts'
import { getBaseName } from '../../core/text/basics.ts'
import { PathSet } from '../../core/text/values/path-set.ts'
import { hasExternalPlaceholder } from '../../core/text/values/placeholders.ts'
import { listClusterFiles, type TracedClusterWithFiles } from '../upgrades/imported-cluster.ts'
import type { FileEdit } from './apply-edits.ts'
import type { ClusterEditTask } from './edit-task.ts'
import type { FileSharing } from './file-sharing.ts'
import { createTextToBooleanEdit, createParameterEdit } from './line-edits.ts'
import {
  parseBlockContent,
  passesAllSettingsToVcluster,
  isWritableFile,
  formatPlaceKey,
  listValuesFiles,
  listWritablePlaces,
  findPlaceOfSetting,
  type ValuesPlace,
} from './values-places.ts'
import { restoreVariablesInBackupJob } from './substituted-job.ts'

// Decides in which of the user's files a changed setting is written. A "place" is a block of YAML from which
// a virtual cluster takes values.
//
// Several virtual clusters can read the same place, such as a Kustomize base. The user may want a change for
// some of these clusters, the "intended" ones. The edit must not change the rest.

/**
 * The reason why a change must be made by hand.
 * - `secret`: it would put a secret into Git.
 * - `unreadable`: the setting may be among values that we cannot read.
 * - `shared`: the edit would also change other virtual clusters.
 * - `indirect`: there is no plain YAML to edit, as with a variable.
 */
export type EditObstacle = 'secret' | 'unreadable' | 'shared' | 'indirect'

/** One changed setting of one virtual cluster, for which a place must be chosen. */
interface EditRequest {
  readonly cluster: TracedClusterWithFiles
  readonly change: PathChange
  /** The defaults of the chart that the cluster has after the edit. */
  readonly chartDefaults: JsonObject
  /** Tells which other virtual clusters read a place. */
  readonly sharing: FileSharing
  /**
   * The number of earlier attempts to edit this cluster. After each attempt, the caller evaluates the edited
   * files. The attempt has failed if any setting has a wrong value.
   */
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
export function chooseEditInTracedFiles(request: EditRequest): FileEdit | EditObstacle {
  const { cluster, change } = request
  if (replacesVariable(change)) return 'indirect'
  const currentPlace = findPlaceOfSetting(cluster, change.path)
  const isNewSetting = change.before === undefined
  if (isNewSetting) return chooseKeyEdit(request, currentPlace)

  // An existing setting that is in no place may come from a parameter such as `--set`.
  if (!currentPlace) return createParameterEdit(cluster, change) ?? 'indirect'
  const isWrittenLiterally = isSameJson(readWrittenValue(currentPlace, change.path), change.before)
  if (!isWrittenLiterally) return editTransformedValue(cluster, currentPlace, change) ?? 'indirect'
  return chooseKeyEdit(request, currentPlace)
}

/**
 * Returns an edit that sets or removes a YAML key, in a place that is safe for the other virtual clusters.
 * @param currentPlace the place that has the setting now; null if no place has it
 */
function chooseKeyEdit(request: EditRequest, currentPlace: ValuesPlace | null): FileEdit | EditObstacle {
  const { cluster, change, sharing, failedAttemptCount } = request
  const candidatePlaces = listCandidatePlaces(cluster, change)
  const safePlaces = rankPlaces(listSafePlaces(candidatePlaces, change, sharing), request)
  const edit =
    failedAttemptCount === 0
      ? chooseFirstAttemptEdit(request, safePlaces, currentPlace)
      : chooseRetryEdit(request, safePlaces)
  if (edit) return edit
  const hasUnsafeCandidate = candidatePlaces.length > safePlaces.length
  return hasUnsafeCandidate ? 'shared' : 'indirect'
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
 * Tries the places that only this cluster reads: the best place on the first retry, the second best on the
 * second retry, and so on. The first retry may choose the same place as the first attempt.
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

const readWrittenValue = ({ block, keysAboveValues }: ValuesPlace, path: Path): Json | undefined =>
  getAtPath(parseBlockContent(block) ?? {}, [...keysAboveValues, ...path])

/**
 * Edits a value that the installer transforms, so that Helm gets something other than what the file says.
 * Usually the file has a variable that the installer fills in. An edit would overwrite that variable, so the
 * result is null. There are two exceptions.
 */
function editTransformedValue(
  cluster: TracedClusterWithFiles,
  place: ValuesPlace,
  change: PathChange,
): FileEdit | null {
  const valueInFile = readWrittenValue(place, change.path)
  // Exception 1: the file has a word such as `yes`. Our YAML parser reads that as a boolean, but Kustomize
  // passes it to Helm as a string.
  const isBooleanWord = typeof valueInFile === 'boolean' && typeof change.before === 'string'
  if (isBooleanWord) return createTextToBooleanEdit(cluster, change)

  // Exception 2: the change repairs the shell script of a job that backs up to S3. Flux has filled in
  // variables such as `${TEAM}` in that script, and we can put them back. The call returns null for any other
  // value.
  const scriptWithVariables = restoreVariablesInBackupJob(valueInFile, change)
  if (scriptWithVariables === null || !isWritableFile(place.file)) return null
  return { ...place, path: change.path, value: scriptWithVariables }
}

/**
 * Lists the places from which a setting would reach vCluster. For a secret, it lists only the places in the
 * secrets folder, if there are any. That folder is kept out of Git.
 */
function listCandidatePlaces(
  cluster: TracedClusterWithFiles,
  { path, after }: PathChange,
): readonly ValuesPlace[] {
  // If vCluster is a dependency of a wrapper chart, it gets only `global` and the values below its own key.
  const isGlobalSetting = path[0] === 'global'
  const places = listWritablePlaces(cluster).filter(
    (place) => isGlobalSetting || passesAllSettingsToVcluster(cluster, place),
  )
  const placesForSecrets = places.filter(({ file }) => isInSecretsFolder(file.name))
  const isRemoval = after === undefined
  if (placesForSecrets.length === 0 || isRemoval) return places
  const isSecret = listSecrets(setAtPath({}, path, after)).length > 0
  return isSecret ? placesForSecrets : places
}

/**
 * Keeps the places in which an edit does no harm to other virtual clusters. A "side effect" means that the
 * change also reaches clusters that are not intended to get it.
 */
function listSafePlaces(
  places: readonly ValuesPlace[],
  change: PathChange,
  sharing: FileSharing,
): readonly ValuesPlace[] {
  const canAvoidSideEffects = places.some(
    (place) => sharing.predictEditEffect(place, change).sideEffect === 'none',
  )
  return places.filter((place) => {
    const effect = sharing.predictEditEffect(place, change)
    if (effect.sideEffect === 'none') return true
    if (effect.sideEffect === 'forbidden') return false
    // The side effect is `tolerable`: the unintended clusters have no installer, so they probably do not run.
    // We accept that if this one edit serves several intended clusters, or if every place has a side effect.
    const isIntendedForSeveralClusters = effect.intendedClusterCount > 1
    return isIntendedForSeveralClusters || !canAvoidSideEffects
  })
}

/** Sorts places as the owner of the files would choose among them, the best first. */
function rankPlaces(
  places: readonly ValuesPlace[],
  { cluster, change, sharing }: EditRequest,
): readonly ValuesPlace[] {
  const valuesFiles = listValuesFiles(cluster)
  const countIntendedClusters = (place: ValuesPlace): number =>
    sharing.predictEditEffect(place, change).intendedClusterCount
  const isValuesFile = ({ file }: ValuesPlace): boolean => valuesFiles.includes(file)
  // An example is `birch.yaml` or `values-birch.yaml` for the release `birch`.
  const isNamedAfterCluster = (place: ValuesPlace): boolean =>
    isValuesFile(place) && getBaseName(place.file.name).includes(cluster.name.value)
  return sortByPreferences(places, [
    isInGit,
    countIntendedClusters,
    // Fewer readers are better.
    (place) => -sharing.listClustersUsingPlace(place).length,
    isValuesFile,
    isNamedAfterCluster,
    (place) => countExistingKeys(place, change.path),
  ])
}

/**
 * Sorts places by the first preference, with `true` and higher numbers first. Each later preference only
 * breaks ties.
 */
function sortByPreferences(
  places: readonly ValuesPlace[],
  preferences: readonly ((place: ValuesPlace) => number | boolean)[],
): readonly ValuesPlace[] {
  return places.toSorted((a, b) => {
    for (const scorePlace of preferences) {
      const difference = Number(scorePlace(b)) - Number(scorePlace(a))
      if (difference !== 0) return difference
    }
    return 0
  })
}

/** Counts the leading keys of `path` that already exist in a place: 2 for `a.b.c` if the place has `a.b`. */
const countExistingKeys = (place: ValuesPlace, path: Path): number =>
  path.filter((_, index) => readWrittenValue(place, path.slice(0, index + 1)) !== undefined).length

function isInGit({ file }: ValuesPlace): boolean {
  return !isInSecretsFolder(file.name)
}
