import type { ChangeAnalysis } from '../../core/cluster/changes/index.ts'
import { resolveInstaller, memoizeRecent, type Config } from '../../core/index.ts'
import { getDefaultInstallerFileName } from '../../operate/plan/plan.ts'
import { findRunningClusterInFiles } from './find-source.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import { compareInstallers } from '../fields/compare-installers.ts'
import { findInstallerInRepository } from '../fields/find-definition.ts'
import type { InstallerReport } from '../fields/installer-report.ts'

// Checks the fields of a release's installer, such as a Flux HelmRelease, for the virtual cluster that is
// being edited in the form.

/**
 * Wraps a text in a list of one file. The same text gives the same list, because evaluations are cached by
 * the identity of the list.
 */
const toCachedFileList = memoizeRecent((name: string, text: string): readonly NamedFile[] => [{ name, text }])

/**
 * Reports how the installer's fields affect a change in the form. Returns null if neither the opened files
 * nor the imported text have the running virtual cluster.
 */
export async function checkRunningInstaller(
  openedFiles: readonly NamedFile[],
  config: Config,
  { runningRelease, newRelease }: Pick<ChangeAnalysis, 'runningRelease' | 'newRelease'>,
): Promise<InstallerReport | null> {
  const importedFiles = wrapImportedText(config)
  for (const files of [openedFiles, importedFiles]) {
    if (!files) continue
    const cluster = await findRunningClusterInFiles(files, config)
    if (!cluster) continue
    // The form edits only the values and the version, so both sides have the same installer.
    const definition = findInstallerInRepository(cluster, files)
    return compareInstallers(
      { definition, version: runningRelease.catalog.chartVersion, values: runningRelease.overrides },
      { definition, version: newRelease.catalog.chartVersion, values: newRelease.overrides },
    )
  }
  return null
}

/**
 * Returns the text from which the user imported the running release as a list of one file, or null if there
 * is no such text.
 */
function wrapImportedText(config: Config): readonly NamedFile[] | null {
  const importedText = config.cluster.previous?.file
  if (importedText === undefined) return null
  const fileName = getDefaultInstallerFileName(resolveInstaller(config).tool)
  return toCachedFileList(fileName, importedText)
}
