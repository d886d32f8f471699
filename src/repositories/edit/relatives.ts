import { replaceName } from '../../core/cluster/assumptions/fleet.ts'
import {
  applyEditToValues,
  isSameJson,
  getAtPath,
  type Json,
  type JsonObject,
  type Path,
  type PathChange,
  toSetOrUnsetEdit,
} from '../../core/index.ts'
import { listClusterFilePaths } from '../evaluate/traced-cluster.ts'
import { type FileLine, getTracedValue } from '../evaluate/traced.ts'
import type { ImportedCluster } from '../upgrades/imported-cluster.ts'
import type { Release } from '../../core/config.ts'

// Applies a change of one virtual cluster to its "relatives": the other virtual clusters of the
// same tool that share a file with it, such as the overlays of one Kustomize base.

/**
 * Lists the files that contribute to a cluster, and the file of the nearest Flux or Argo CD object that
 * installs it.
 */
function listDefiningPaths({ tracedCluster }: ImportedCluster): readonly string[] {
  if (!tracedCluster) return []
  const [nearestOwner] = tracedCluster.gitOpsOwners ?? []
  return [
    ...listClusterFilePaths(tracedCluster),
    ...(tracedCluster.gitOpsValuesFiles ?? []),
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
    (other.isInstallerFound !== false || cluster.isInstallerFound === false) &&
    other.tracedCluster?.tool === cluster.tracedCluster?.tool &&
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

const findSettingLine = ({ tracedCluster }: ImportedCluster, path: Path): FileLine | undefined =>
  getTracedValue(tracedCluster?.values, path)?.location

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
  const { values } = cluster.importedRelease
  const editedRelease = participants[0]?.release
  if (!editedRelease) return values

  const isSharedFile = (filePath: string): boolean =>
    participants.some(
      ({ cluster: other }) =>
        other !== cluster &&
        other.tracedCluster &&
        listClusterFilePaths(other.tracedCluster).includes(filePath),
    )

  const isOverriddenByRelative = ({ path, before }: PathChange): boolean => {
    const value = getAtPath(values, path)
    const line = findSettingLine(cluster, path)
    if (!line) return false
    const hasSameOldValue =
      isSameJson(value, adaptToRelease(before, editedRelease, release)) || isSameJson(value, before)
    if (hasSameOldValue) return false
    return Array.isArray(value) || !isSharedFile(line.file)
  }

  return changes
    .filter((change) => !isOverriddenByRelative(change))
    .map(({ path, after }) =>
      toSetOrUnsetEdit({ path, after: adaptToRelease(after, editedRelease, release) }),
    )
    .reduce(applyEditToValues, values)
}
