import { listSecrets } from '../../core/cluster/secrets/index.ts'
import { isPrivate } from '../../core/exchange/installers/index.ts'
import {
  equals,
  get,
  groupBy,
  type Json,
  type JsonObject,
  type Path,
  type PathChange,
  set,
  unseenSettings,
} from '../../core/index.ts'
import { PathSet } from '../../core/text/values/path-set.ts'
import { getTraced } from '../evaluate/traced.ts'
import { filesOfCluster, type FoundInRepository, type OpenedCluster } from '../upgrades/open-clusters.ts'
import type { FileEdit } from './apply-edits.ts'
import { parameterEdit, versionPlace } from './line-edits.ts'
import { contentOfBlock, placeKey, writablePlaces, sourceOf, type ValuesPlace } from './places.ts'

/** What must change for one virtual cluster. */
export interface ClusterTask {
  readonly cluster: OpenedCluster
  readonly changes: readonly PathChange[]
  /** The values after these changes. */
  readonly values: JsonObject
  /** Null if the version stays. */
  readonly version: string | null
  /** The defaults of the new chart. */
  readonly defaults: JsonObject
  /** Texts that look like secrets, but may go into Git. */
  readonly released: readonly string[]
}

/** Why a change is left to the user. `secret`: it would put one into Git. `unseen`: it may be among values that we cannot read. */
export type EditObstacle = 'secret' | 'unseen' | 'shared' | 'indirect'

/** Tells whether an edit would reach virtual clusters that do not want it. */
export function sharingOf(clusters: readonly OpenedCluster[], tasks: readonly ClusterTask[]) {
  const evaluated = clusters.flatMap(({ found }) => found ?? [])
  const taskOf = new Map(tasks.map((task) => [task.cluster.found, task]))
  const uses = groupBy(
    evaluated.flatMap((found) => writablePlaces(found).map((place) => ({ found, place }))),
    ({ place }) => placeKey(place),
  )
  const byVersion = groupBy(evaluated, (found) => JSON.stringify(versionPlace(found)))
  const usersOf = (place: ValuesPlace): readonly FoundInRepository[] =>
    uses.get(placeKey(place))?.map(({ found }) => found) ?? []
  const answers = new Map<string, boolean>()
  return {
    usersOf,
    /** Each user of the place wants this value, or has its own somewhere else. */
    suitsAll(place: ValuesPlace, { path, after }: PathChange): boolean {
      const suits = (found: FoundInRepository): boolean => {
        const wanted = taskOf.get(found)?.changes.find((change) => equals(change.path, path))
        const source = sourceOf(found, path)
        const hasOwn =
          getTraced(found.values, path) !== undefined && (!source || placeKey(source) !== placeKey(place))
        return hasOwn || (wanted !== undefined && equals(wanted.after, after))
      }
      const key = JSON.stringify([placeKey(place), path, after])
      if (!answers.has(key)) answers.set(key, usersOf(place).every(suits))
      return answers.get(key) === true
    },
    allWantVersion: (found: FoundInRepository, version: string): boolean =>
      (byVersion.get(JSON.stringify(versionPlace(found))) ?? []).every(
        (other) => taskOf.get(other)?.version === version,
      ),
  }
}

export type Sharing = ReturnType<typeof sharingOf>

/** What no place can solve: a new secret without a private file, or a new setting beside values that we cannot read. */
export function obstacleOfChange(task: ClusterTask, change: PathChange): EditObstacle | null {
  const { cluster } = task
  const hasPrivateFile =
    cluster.found !== null && writablePlaces(cluster.found).some(({ file }) => isPrivate(file.name))
  if (addsSecret(task, change) && !hasPrivateFile) return 'secret'
  const unseen = unseenSettings(cluster.input, filesOfCluster(cluster))
  return change.before === undefined && new PathSet(unseen).overlaps(change.path) ? 'unseen' : null
}

const secretsAt = (path: Path, value: Json | undefined): readonly string[] =>
  value === undefined ? [] : listSecrets(set({}, path, value))

/** A secret that only moves, as in a migration, is in the files already. */
const addsSecret = ({ changes, released }: ClusterTask, { path, after }: PathChange): boolean =>
  secretsAt(path, after).some(
    (secret) =>
      !released.some((text) => text.includes(secret)) &&
      !changes.some((old) => secretsAt(old.path, old.before).includes(secret)),
  )

/**
 * The edit for one change. A value is replaced where it is set, and a new one goes beside its nearest relative, if that suits everybody
 * who reads the place. Otherwise, it goes into the cluster's own file.
 * @param attempt above 0 if the earlier choices gave a wrong result: the number of the own place to try
 */
export function chooseEdit(
  found: FoundInRepository,
  task: ClusterTask,
  change: PathChange,
  sharing: Sharing,
  attempt: number,
): FileEdit | EditObstacle {
  const { path, before, after } = change
  const source = sourceOf(found, path)
  if (before !== undefined) {
    if (!source) return parameterEdit(found, change) ?? 'indirect'
    // The written value has a variable, which the edit would replace with its present content.
    if (!equals(get(contentOfBlock(source.block) ?? {}, [...source.at, ...path]), before)) return 'indirect'
  }
  const places = writablePlaces(found)
  const isSecret = secretsAt(path, after).length > 0 && places.some(({ file }) => isPrivate(file.name))
  const allowed = places.filter(({ file }) => !isSecret || isPrivate(file.name))
  const ranked = allowed.toSorted(
    (a, b) =>
      Number(isPrivate(a.file.name)) - Number(isPrivate(b.file.name)) ||
      sharing.usersOf(b).length - sharing.usersOf(a).length ||
      depthIn(b, path) - depthIn(a, path),
  )
  const suitable = ranked.filter((place) => sharing.suitsAll(place, change))
  const own = suitable.filter((place) => sharing.usersOf(place).length === 1)
  const inPlace = source && suitable.find((place) => placeKey(place) === placeKey(source))
  if (attempt === 0 && inPlace) return { ...inPlace, path, value: after }
  const place = attempt > 0 ? own[attempt - 1] : source ? own[0] : suitable[0]
  if (!place) return ranked.length > suitable.length ? 'shared' : 'indirect'
  // Another file still has the setting, so only an explicit default takes it back.
  return { ...place, path, value: after === undefined ? (get(task.defaults, path) ?? null) : after }
}

/** How many keys of a path a place has already. */
const depthIn = ({ block, at }: ValuesPlace, path: Path): number =>
  path.filter(
    (_, index) => get(contentOfBlock(block) ?? {}, [...at, ...path.slice(0, index + 1)]) !== undefined,
  ).length
