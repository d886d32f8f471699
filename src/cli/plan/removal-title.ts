import { installerSupportById } from '../../core/exchange/installers/index.ts'
import type { ClusterDifference } from '../../repositories/index.ts'

/**
 * Checks for a plain values file that the installers beside it do not read. A HelmRelease or Application is
 * never known to be unused: its root may be created elsewhere, for example by Terraform.
 */
export function isUnusedValuesFile({
  isInstallerFound,
  identity,
}: ClusterDifference['latestSnapshot']): boolean {
  return isInstallerFound === false && identity.tool === undefined
}

/**
 * Says what happens to a virtual cluster whose files are removed from the repository. That depends on its
 * installer, and on settings that protect it from deletion.
 */
export function describeRemoval({ latestSnapshot: removedRelease, removal }: ClusterDifference): string {
  if (isUnusedValuesFile(removedRelease)) return 'Its file is removed. We did not find what installed it'
  if (removal) return describeGitOpsRemoval(removal)

  const installerId = removedRelease.identity.tool
  const installer = installerId === undefined ? null : installerSupportById[installerId]
  // A release that a command has installed keeps running when the command is removed from its script.
  if (!installer || installer.traits.isCommand) return 'Removed from the repository'
  const isProtected = removedRelease.importedRelease.installer?.isProtected === true
  if (installer.describeRemoval) return installer.describeRemoval({ isProtected })
  return 'Removed: its tool may uninstall it. These files do not show what applies it'
}

/** Describes the removal of a virtual cluster that Flux or Argo CD installs. */
function describeGitOpsRemoval(removal: NonNullable<ClusterDifference['removal']>): string {
  const { decidingObject, settingText: decidingSetting } = removal
  const objectTitle = `the ${decidingObject.kind} ${decidingObject.name}`
  const installerTitle = decidingObject.kind === 'Application' ? 'Argo CD' : 'Flux'
  switch (removal.kind) {
    case 'uninstalled':
      return `Removed: ${installerTitle} will uninstall it`
    case 'kept':
      return `Removed, but it keeps running unless its namespace is deleted: ${objectTitle} has ${decidingSetting}`
    case 'by-hand':
      return `Removed: it is uninstalled when someone prunes ${objectTitle}`
    case 'by-policy':
      return `Removed, but it keeps running unless the controller's policy overrides ${decidingSetting} of ${objectTitle}`
    case 'unowned':
      return `Removed: it is uninstalled when ${objectTitle} is deleted. These files do not show what applies that`
  }
}
