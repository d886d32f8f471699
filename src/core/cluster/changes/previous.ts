import type { InstallerDetails, RunningReleaseState, Release } from '../../config.ts'
import type { ImportedRelease } from '../../exchange/import/index.ts'
import type { InstallerId } from '../../tool-names.ts'
import { buildDefaultInstaller } from '../assumptions/assume.ts'

/**
 * What was read about a release: its values, exact chart version and installer. Optional are the text of its
 * `file`, the key under which a `wrapper` chart nests the values, and whether the installer has inputs that
 * we cannot see.
 */
type ReleaseSource = Pick<ImportedRelease, 'values' | 'exactChartVersion' | 'installer'> &
  Partial<Pick<ImportedRelease, 'file' | 'wrapperKey' | 'hasUnknownInputs'>>

/**
 * Converts a release that was read from the user's text or files to `config.cluster.previous`, the
 * description of the virtual cluster that is already running. `release` and `tool` apply if the text does not
 * name the installer.
 */
export function buildPreviousRelease(
  { values, exactChartVersion, installer, wrapperKey, hasUnknownInputs, file = null }: ReleaseSource,
  chart: string,
  release: Release,
  tool: InstallerId = 'helm',
): RunningReleaseState & { readonly installer: InstallerDetails } {
  // Links and drafts cannot store these two fields, so they are dropped.
  const { isProtected: _, tracksDigest: __, ...importedInstaller } = installer ?? { tool }
  return {
    chart,
    values,
    // The exact version, such as `0.35.3`, counts only if it belongs to the minor version `chart`.
    ...(exactChartVersion?.startsWith(`${chart}.`) && { version: exactChartVersion }),
    ...(file !== null && { file }),
    installer: {
      ...buildDefaultInstaller(importedInstaller.tool, release),
      ...importedInstaller,
      ...(wrapperKey !== undefined && { wrapper: wrapperKey }),
      ...(hasUnknownInputs && { areInputsKnown: false }),
    },
  }
}
