import { getFolderPath } from '../../core/text/basics.ts'
import { isKustomizationFile } from '../trace/referenced-paths.ts'
import { toNormalizedPath } from '../trace/repository.ts'
import type { InstallationRoute } from '../trace/traced-cluster.ts'
import type { ClusterSnapshot, RepositorySnapshot, SnapshotPair } from './repository-snapshot.ts'

// An object can leave the host cluster although its file stays in Git. If the root that applies it is created
// elsewhere, for example by Terraform, only the entry point that leads to the object shows that.

/** Without a kustomization, only the name of a folder tells an archive from a new layout. */
const archiveFolderPattern =
  /(?:^|\/)[._]*(?:archive[ds]?|attic|backups?|decommissioned|deprecated|disabled|graveyard|inactive|old|parked|removed|retired|trash|unused)\//i

/** Says how the release stops being listed, or returns null if it is probably still applied. */
export function describeUnlistedRelease(
  before: ClusterSnapshot,
  after: ClusterSnapshot,
  snapshots: SnapshotPair,
): string | null {
  const gainsOwner = after.gitOpsOwners.length > before.gitOpsOwners.length
  if (!before.route || !after.route || gainsOwner || !becomesUnlisted(before.route, after.route, snapshots))
    return null
  const [installer] = before.gitOpsOwners
  const subject = installer ? `${installer.kind} ${installer.name}` : `Release ${before.name}`
  return before.route.entryFile === after.route.entryFile
    ? `${subject} is not listed in the new kustomization beside ${after.route.entryFile}.`
    : `${subject} leaves ${before.route.entryFile}, and we did not find what applies ${after.route.entryFile}.`
}

/** Checks whether a root that applied an object by the old route probably misses the new one. */
export function becomesUnlisted(
  { entryFile: oldFile }: InstallationRoute,
  { entryFile: newFile, isFluxRoot }: InstallationRoute,
  { oldSnapshot, newSnapshot }: SnapshotPair,
): boolean {
  if (isFluxRoot) return false
  if (isSetAside(newFile, newSnapshot) && !isSetAside(oldFile, oldSnapshot)) return true
  if (oldFile === newFile || !oldSnapshot.rootKustomizations.has(oldFile)) return false
  // A kustomization that is no longer a root is now included by another one.
  if (newSnapshot.filesByPath.has(oldFile)) return newSnapshot.rootKustomizations.has(oldFile)
  // A deleted overlay leaves its base behind. But without a kustomization, Flux applies the whole folder.
  const isInSameFolder = newFile.startsWith(oldFile.slice(0, oldFile.lastIndexOf('/') + 1))
  return oldSnapshot.filesByPath.has(newFile) && !isInSameFolder
}

/** No kustomization lists an entry file, so one in the same folder leaves it out. */
function isSetAside(entryFile: string, { filesByPath }: RepositorySnapshot): boolean {
  const isBesideKustomization = ['kustomization.yaml', 'kustomization.yml'].some((name) =>
    filesByPath.has(toNormalizedPath(getFolderPath(entryFile), name)),
  )
  return archiveFolderPattern.test(entryFile) || (isBesideKustomization && !isKustomizationFile(entryFile))
}
