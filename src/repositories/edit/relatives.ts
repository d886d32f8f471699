import { replaceName } from '../../core/cluster/assumptions/fleet.ts'
import {
  applyEditToValues,
  isSameJson,
  getAtPath,
  type Json,
  type JsonObject,
  type PathChange,
  toSetOrUnsetEdit,
  type Release,
} from '../../core/index.ts'
import { listClusterFilePaths } from '../trace/traced-cluster.ts'
import { getTracedValue } from '../trace/traced.ts'
import type { ImportedCluster } from '../import/imported-cluster.ts'

// Applies a change of one virtual cluster to its relatives: the other virtual clusters of the same installer
// that share a file with it, such as the overlays of one Kustomize base.

/** A virtual cluster, with the name and namespace of its release. */
export interface ClusterWithRelease {
  readonly cluster: ImportedCluster
  readonly release: Release
}

interface RelativeChangeRequest {
  /** The changes that the user has made to the edited cluster. */
  readonly changes: readonly PathChange[]
  readonly relative: ClusterWithRelease
  /** The edited cluster comes first. The whole list tells which files `relative` shares with others. */
  readonly editedClusterAndRelatives: readonly ClusterWithRelease[]
}

interface ReleaseRenaming {
  readonly oldRelease: Release
  readonly newRelease: Release
}

/** Returns `cluster`, followed by its relatives. */
export function listClusterAndRelatives(
  clusters: readonly ImportedCluster[],
  cluster: ImportedCluster,
): readonly ImportedCluster[] {
  const ownFilePaths = new Set(listDefiningFilePaths(cluster))
  const relatives = clusters.filter((other) => {
    if (other === cluster) return false
    // A cluster that nothing in the repository installs is no relative of a cluster that may be installed.
    // `isInstallerFound` is null if we cannot tell.
    if (other.isInstallerFound === false && cluster.isInstallerFound !== false) return false
    const hasSameInstaller = other.tracedCluster?.tool === cluster.tracedCluster?.tool
    return hasSameInstaller && listDefiningFilePaths(other).some((filePath) => ownFilePaths.has(filePath))
  })
  return [cluster, ...relatives]
}

/**
 * Returns the values of a relative after the changes that the user has made to another virtual cluster. As
 * with an edit of the shared file, a setting that the relative overrides for itself stays.
 */
export function applyChangesToRelative(request: RelativeChangeRequest): JsonObject {
  const { changes, relative, editedClusterAndRelatives } = request
  const [editedCluster] = editedClusterAndRelatives
  let { values } = relative.cluster.importedRelease
  if (!editedCluster) return values

  const renaming = { oldRelease: editedCluster.release, newRelease: relative.release }
  for (const change of changes) {
    if (isOverriddenByRelative(change, request, renaming)) continue
    const edit = toSetOrUnsetEdit({ path: change.path, after: renameReleaseInValue(change.after, renaming) })
    values = applyEditToValues(values, edit)
  }
  return values
}

/**
 * Lists the files that contribute to a cluster, and the file of the nearest Flux or Argo CD object that
 * installs it.
 */
function listDefiningFilePaths({ tracedCluster }: ImportedCluster): readonly string[] {
  if (!tracedCluster) return []
  const filePaths = [...listClusterFilePaths(tracedCluster), ...(tracedCluster.gitOpsValuesFiles ?? [])]
  const [nearestOwner] = tracedCluster.gitOpsOwners ?? []
  if (nearestOwner) filePaths.push(nearestOwner.file)
  return filePaths
}

/** Checks whether the relative has its own value for a changed setting. */
function isOverriddenByRelative(
  { path, before: oldValueOfEditedCluster }: PathChange,
  { relative: { cluster }, editedClusterAndRelatives }: RelativeChangeRequest,
  renaming: ReleaseRenaming,
): boolean {
  const settingLocation = getTracedValue(cluster.tracedCluster?.values, path)?.location
  // The relative does not set this value at all.
  if (!settingLocation) return false

  // The relative may have had the same value, either literally or with its own name: `release: blue` where
  // the edited cluster had `release: red`.
  const value = getAtPath(cluster.importedRelease.values, path)
  const oldValueWithOwnName = renameReleaseInValue(oldValueOfEditedCluster, renaming)
  const hasSameOldValue = isSameJson(value, oldValueWithOwnName) || isSameJson(value, oldValueOfEditedCluster)
  if (hasSameOldValue) return false

  // A change replaces a list as a whole, so the items in which the relative differs would be lost.
  if (Array.isArray(value)) return true
  // A different value is not the relative's own if it comes from a shared file. For example, the edited
  // cluster may override a value of the base, which the relative only inherits.
  const isSetInSharedFile = editedClusterAndRelatives.some(
    ({ cluster: other }) => other !== cluster && usesFile(other, settingLocation.file),
  )
  return !isSetInSharedFile
}

function usesFile({ tracedCluster }: ImportedCluster, filePath: string): boolean {
  return tracedCluster !== null && listClusterFilePaths(tracedCluster).includes(filePath)
}

/** Adapts all texts in a value to another release: `release: red` in a selector becomes `release: blue`. */
function renameReleaseInValue(value: Json | undefined, renaming: ReleaseRenaming): Json | undefined {
  if (value === undefined) return undefined
  // `JSON.parse` calls this function for each nested value, with its key.
  const renameIfText = (key: string, nestedValue: Json): Json =>
    typeof nestedValue === 'string' ? renameReleaseInText(key, nestedValue, renaming) : nestedValue
  return JSON.parse(JSON.stringify(value), renameIfText) as Json
}

function renameReleaseInText(key: string, text: string, { oldRelease, newRelease }: ReleaseRenaming): string {
  // A text that equals the release name may mean something else. For example, both the release and a storage
  // class may be called "prod". So such a text is replaced only under the key `release`.
  if (text === oldRelease.name) return key === 'release' ? newRelease.name : text

  // A service hostname such as `red.team-a.svc` contains both the name and the namespace.
  const isServiceHostname = text.includes(`.${oldRelease.namespace}`)
  if (!isServiceHostname) return text
  // The namespace may contain the name, as `vcluster-red` does. So the name is replaced only outside of the
  // namespace.
  const partsAroundNamespace = text.split(oldRelease.namespace)
  const renamedParts = partsAroundNamespace.map((part) => replaceName(part, oldRelease.name, newRelease.name))
  return renamedParts.join(newRelease.namespace)
}
