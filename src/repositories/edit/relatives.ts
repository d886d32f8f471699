import { replaceName } from '../../core/cluster/assumptions/fleet.ts'
import {
  applyEdit,
  equals,
  get,
  type Json,
  type JsonObject,
  type Path,
  type PathChange,
  toEdit,
} from '../../core/index.ts'
import { listClusterPaths } from '../evaluate/traced-cluster.ts'
import { type FileLine, getTraced } from '../evaluate/traced.ts'
import type { ImportedCluster } from '../upgrades/imported-cluster.ts'
import type { Release } from '../../core/config.ts'

// Applies a change of one virtual cluster to its "relatives": the other virtual clusters of the
// same tool that share a file with it, such as the overlays of one Kustomize base.

/**
 * Lists the files that contribute to a cluster, and the file of the nearest Flux or Argo CD object that
 * installs it.
 */
function listDefiningPaths({ traced }: ImportedCluster): readonly string[] {
  if (!traced) return []
  const [nearestOwner] = traced.chain ?? []
  return [
    ...listClusterPaths(traced),
    ...(traced.gitOpsValuesFiles ?? []),
    ...(nearestOwner ? [nearestOwner.file] : []),
  ]
}

/**
 * Returns `cluster`, followed by its relatives. A release for which we found no installer is only related to
 * others of that kind.
 */
export function listClusterAndRelatives(
  clusters: readonly ImportedCluster[],
  cluster: ImportedCluster,
): readonly ImportedCluster[] {
  const clusterFilePaths = new Set(listDefiningPaths(cluster))
  const isRelated = (other: ImportedCluster): boolean =>
    other !== cluster &&
    (other.isInstalled !== false || cluster.isInstalled === false) &&
    other.traced?.tool === cluster.traced?.tool &&
    listDefiningPaths(other).some((path) => clusterFilePaths.has(path))
  return [cluster, ...clusters.filter(isRelated)]
}

/**
 * Adapts a value from the release `from` to the release `to`: `release: red` in a selector becomes
 * `release: blue`.
 */
function adaptToRelease(value: Json | undefined, from: Release, to: Release): Json | undefined {
  // A name such as "prod" may also be the name of a storage class, so a value that is only that name is left
  // alone.
  if (value === undefined || value === from.name) return value
  const replaceNameAndNamespace = (text: string): string =>
    text
      .split(from.namespace)
      .map((part) => replaceName(part, from.name, to.name))
      .join(to.namespace)
  const adaptString = (key: string, text: string): string => {
    if (text === from.name) return key === 'release' ? to.name : text
    // An address such as `red.team-a.svc` contains both.
    return text.includes(`.${from.namespace}`) ? replaceNameAndNamespace(text) : text
  }
  return JSON.parse(JSON.stringify(value), (key, nestedValue: Json) =>
    typeof nestedValue === 'string' ? adaptString(key, nestedValue) : nestedValue,
  ) as Json
}

/** A virtual cluster that takes part in a change. */
export interface Relative {
  readonly cluster: ImportedCluster
  readonly release: Release
}

const findSettingLine = ({ traced }: ImportedCluster, path: Path): FileLine | undefined =>
  getTraced(traced?.values, path)?.at

/**
 * Returns the values of a relative after the changes that the user has made to another virtual cluster. As
 * with an edit of the shared file, a setting that the relative overrides for itself stays.
 * @param participants all virtual clusters of the change, starting with the one that the user has edited
 */
export function applyChangesToRelative(
  changes: readonly PathChange[],
  participants: readonly Relative[],
  relative: Relative,
): JsonObject {
  const { cluster, release } = relative
  const { values } = cluster.input
  const editedRelease = participants[0]?.release
  if (!editedRelease) return values

  const isSharedFile = (filePath: string): boolean =>
    participants.some(
      ({ cluster: other }) =>
        other !== cluster && other.traced && listClusterPaths(other.traced).includes(filePath),
    )

  const isOverriddenByRelative = ({ path, before }: PathChange): boolean => {
    const value = get(values, path)
    const line = findSettingLine(cluster, path)
    if (!line) return false
    const hasSameOldValue =
      equals(value, adaptToRelease(before, editedRelease, release)) || equals(value, before)
    if (hasSameOldValue) return false
    return Array.isArray(value) || !isSharedFile(line.file)
  }

  return changes
    .filter((change) => !isOverriddenByRelative(change))
    .map(({ path, after }) => toEdit({ path, after: adaptToRelease(after, editedRelease, release) }))
    .reduce(applyEdit, values)
}
