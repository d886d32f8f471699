import { installerTraitsById } from '../../core/index.ts'
import type { ClusterDifference } from '../../repositories/index.ts'

/**
 * Says what happens to a virtual cluster whose files are removed from the repository. That depends on its
 * installer, and on settings that protect it from deletion.
 */
export function describeRemoval({
  state: { isInstallerFound, identity, importedRelease },
  removal,
}: ClusterDifference): string {
  if (isInstallerFound === false) return 'Its file is removed. We did not find what installed it'
  if (removal) {
    // Flux or Argo CD installs it. `by` is the object that decides the outcome, through its `setting`.
    const { kind, by, setting } = removal
    const object = `the ${by.kind} ${by.name}`
    return {
      uninstalled: `Removed: ${by.kind === 'Application' ? 'Argo CD' : 'Flux'} will uninstall it`,
      kept: `Removed, but it keeps running unless its namespace is deleted: ${object} has ${setting}`,
      'by-hand': `Removed: it is uninstalled when someone prunes ${object}`,
      'by-policy': `Removed, but it keeps running unless the controller's policy overrides ${setting} of ${object}`,
      unowned: `Removed: it is uninstalled when ${object} is deleted. These files do not show what applies that`,
    }[kind]
  }
  // `prevent_destroy` protects nothing once its block is removed (Terraform manual, "lifecycle").
  if (identity.tool === 'terraform')
    return importedRelease.installer?.isProtected
      ? 'Removed: Terraform refuses the plan while its block has prevent_destroy. Without that block or setting, it is uninstalled'
      : 'Removed: Terraform will uninstall it'
  // A script that no longer names a release leaves it running.
  return identity.tool === undefined || installerTraitsById[identity.tool].isCommand
    ? 'Removed from the repository'
    : 'Removed: its tool may uninstall it. These files do not show what applies it'
}
