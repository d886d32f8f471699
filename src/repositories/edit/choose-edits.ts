import { listSecrets } from '../../core/cluster/secrets/index.ts'
import { isPrivateFile } from '../../core/exchange/installers/index.ts'
import {
  isSameJson,
  getAtPath,
  type Json,
  type Path,
  type PathChange,
  setAtPath,
  listUnreadableSettings,
} from '../../core/index.ts'
import { getBaseName } from '../../core/text/basics.ts'
import { PathSet } from '../../core/text/values/path-set.ts'
import { isPlaceholder } from '../../core/text/values/placeholders.ts'
import { listClusterFiles, type TracedClusterWithFiles } from '../upgrades/imported-cluster.ts'
import type { FileEdit } from './apply-edits.ts'
import type { ClusterEditTask } from './edit-task.ts'
import type { FileSharing } from './file-sharing.ts'
import { createBooleanWordEdit, createParameterEdit } from './line-edits.ts'
import {
  parseBlockContent,
  isBelowWrapperKey,
  isWritableFile,
  formatPlaceKey,
  listValuesFiles,
  listWritablePlaces,
  findValueBlock,
  type ValuesPlace,
} from './places.ts'
import { repairSubstitutedJob } from './substituted-job.ts'

// Decides in which of the user's files a changed setting is written. A "place" is a block of YAML from which
// a virtual cluster takes values. Several virtual clusters can read the same place, such as a Kustomize base,
// so an edit for one of them must not change the others.

/**
 * The reason why a change must be made by hand.
 * - `secret`: it would put a secret into Git.
 * - `unseen`: the setting may be among values that we cannot read.
 * - `shared`: the edit would also change other virtual clusters.
 * - `indirect`: there is no plain YAML to edit, as with a variable.
 */
export type EditObstacle = 'secret' | 'unseen' | 'shared' | 'indirect'

/**
 * Checks whether a new setting may already be among values that we cannot read. No choice of file avoids
 * that.
 */
export function mayBeInUnreadableValues({ cluster }: ClusterEditTask, change: PathChange): boolean {
  const unreadableSettings = listUnreadableSettings(cluster.importedRelease, listClusterFiles(cluster))
  return change.before === undefined && new PathSet(unreadableSettings).overlaps(change.path)
}

/**
 * Checks whether a change would overwrite a variable that we could not evaluate, such as `${memory}`. Its
 * value is set in another file, which would then have no effect.
 */
export const replacesVariable = ({ path, before, after }: PathChange): boolean =>
  after !== undefined && isPlaceholder(before, path) && !isPlaceholder(after, path)

/**
 * Chooses where to write one change, or returns why it cannot be written. An existing value is replaced where
 * it is set. A new value goes into the best place in which it suits all virtual clusters. Otherwise, it goes
 * into a place that only this cluster reads.
 * @param attempt 0 at first. After a wrong result, N selects the Nth place that only this cluster reads.
 */
export function chooseEdit(
  cluster: TracedClusterWithFiles,
  task: ClusterEditTask,
  change: PathChange,
  sharing: FileSharing,
  attempt: number,
): FileEdit | EditObstacle {
  const { path, before, after } = change
  if (replacesVariable(change)) return 'indirect'
  const currentPlace = findValueBlock(cluster, path)
  const isNewSetting = before === undefined
  if (!isNewSetting) {
    // Without a block of YAML, the value may be a parameter such as `--set`.
    if (!currentPlace) return createParameterEdit(cluster, change) ?? 'indirect'
    if (!isSameJson(readValue(currentPlace, path), before))
      return editTransformedValue(cluster, currentPlace, change) ?? 'indirect'
  }

  const allowedPlaces = listAllowedPlaces(cluster, change)
  const suitablePlaces = rankPlaces(
    cluster,
    listSuitablePlaces(allowedPlaces, change, sharing),
    change,
    sharing,
  )
  if (attempt === 0 && currentPlace) {
    const samePlace = suitablePlaces.find((place) => formatPlaceKey(place) === formatPlaceKey(currentPlace))
    if (samePlace) return { ...samePlace, path, value: after }
  }

  const unsharedPlaces = suitablePlaces.filter((place) => sharing.listReaders(place).length === 1)
  const firstChoice = currentPlace ? unsharedPlaces[0] : suitablePlaces[0]
  const newPlace = attempt === 0 ? firstChoice : unsharedPlaces[attempt - 1]
  if (!newPlace) return allowedPlaces.length > suitablePlaces.length ? 'shared' : 'indirect'
  // The old place still sets the value, so a removal is written as an override with the chart default.
  const isRemoval = after === undefined
  return { ...newPlace, path, value: isRemoval ? (getAtPath(task.defaults, path) ?? null) : after }
}

const readValue = ({ block, valuesPath }: ValuesPlace, path: Path): Json | undefined =>
  getAtPath(parseBlockContent(block) ?? {}, [...valuesPath, ...path])

/**
 * Edits a value that reaches Helm in another form than the file has. Usually the file has a variable, which
 * an edit would overwrite, and the result is null. There are two exceptions.
 */
function editTransformedValue(
  cluster: TracedClusterWithFiles,
  place: ValuesPlace,
  change: PathChange,
): FileEdit | null {
  const valueInFile = readValue(place, change.path)
  // We read `yes` as a boolean, but Kustomize keeps it as a text.
  if (typeof valueInFile === 'boolean' && typeof change.before === 'string')
    return createBooleanWordEdit(cluster, change)
  // The script of a Job has shell variables that Flux has substituted.
  const repairedText = repairSubstitutedJob(valueInFile, change)
  if (repairedText === null || !isWritableFile(place.file)) return null
  return { ...place, path: change.path, value: repairedText }
}

/**
 * Lists the places that accept a setting. A secret must go into the private folder, which is kept out of Git,
 * if the cluster has a place there.
 */
function listAllowedPlaces(
  cluster: TracedClusterWithFiles,
  { path, after }: PathChange,
): readonly ValuesPlace[] {
  const places = listWritablePlaces(cluster).filter(
    (place) => path[0] === 'global' || isBelowWrapperKey(cluster, place),
  )
  const privatePlaces = places.filter(({ file }) => isPrivateFile(file.name))
  if (privatePlaces.length === 0 || after === undefined) return places
  const isSecret = listSecrets(setAtPath({}, path, after)).length > 0
  return isSecret ? privatePlaces : places
}

/**
 * Keeps the places in which a change reaches no installed virtual cluster that should not get it. A place
 * that also reaches "bystanders" (releases without an installer, such as drafts) is kept only if the change
 * is for several clusters, or if there is no other.
 */
function listSuitablePlaces(
  places: readonly ValuesPlace[],
  change: PathChange,
  sharing: FileSharing,
): readonly ValuesPlace[] {
  const hasHarmlessPlace = places.some((place) => sharing.findReach(place, change).unintended === 'none')
  return places.filter((place) => {
    const { intendedCount, unintended } = sharing.findReach(place, change)
    return unintended === 'bystanders' ? intendedCount > 1 || !hasHarmlessPlace : unintended === 'none'
  })
}

/** Sorts places as the owner of the files would choose among them, the best first. */
function rankPlaces(
  cluster: TracedClusterWithFiles,
  places: readonly ValuesPlace[],
  change: PathChange,
  sharing: FileSharing,
): readonly ValuesPlace[] {
  const valuesFiles = listValuesFiles(cluster)
  const isValuesFile = ({ file }: ValuesPlace): boolean => valuesFiles.includes(file)
  // Such as `birch.yaml` or `values-birch.yaml` for the release `birch`.
  const isNamedAfterCluster = (place: ValuesPlace): boolean =>
    isValuesFile(place) && getBaseName(place.file.name).includes(cluster.name.value)
  // A higher score is better. Each criterion only decides if those before it are equal.
  const criteria: readonly ((place: ValuesPlace) => number)[] = [
    (place) => Number(!isPrivateFile(place.file.name)),
    (place) => sharing.findReach(place, change).intendedCount,
    (place) => -sharing.listReaders(place).length,
    (place) => Number(isValuesFile(place)),
    (place) => Number(isNamedAfterCluster(place)),
    (place) => countExistingKeys(place, change.path),
  ]
  return places.toSorted(
    (a, b) => criteria.map((score) => score(b) - score(a)).find((difference) => difference !== 0) ?? 0,
  )
}

/** Counts the leading keys of `path` that already exist in a place: 2 for `a.b.c` if the place has `a.b`. */
const countExistingKeys = (place: ValuesPlace, path: Path): number =>
  path.filter((_, index) => readValue(place, path.slice(0, index + 1)) !== undefined).length
