import type { ChangeAnalysis } from '../../core/cluster/changes/index.ts'
import { resolveInstaller, memoizeRecent } from '../../core/index.ts'
import { getUsualFileName } from '../../core/operate/plan/plan.ts'
import { findConfiguredCluster } from '../edit/find-source.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import { compareInstallers } from './compare-installers.ts'
import { findDefinition } from './find-definition.ts'
import type { InstallerReport } from './installer-report.ts'
import type { Config } from '../../core/config.ts'

// Checks the fields of a release's installer, such as a Flux HelmRelease, for the virtual cluster that is
// being edited in the form.

/** Returns the same list for the same text, because evaluations are cached by the identity of the list. */
const listPastedFile = memoizeRecent((name: string, text: string): readonly NamedFile[] => [{ name, text }])

/**
 * Reports how the installer's fields affect a change in the form, which edits only values and version.
 * Returns null if neither the opened files nor the pasted text have the running virtual cluster.
 */
export async function checkRunningInstaller(
  openedFiles: readonly NamedFile[],
  config: Config,
  { runningRelease, newRelease }: Pick<ChangeAnalysis, 'runningRelease' | 'newRelease'>,
): Promise<InstallerReport | null> {
  // `previous` is the running release, and its `file` the text that the user has imported.
  const text = config.cluster.previous?.file
  const pastedFileLists =
    text === undefined ? [] : [listPastedFile(getUsualFileName(resolveInstaller(config).tool), text)]
  for (const files of [openedFiles, ...pastedFileLists]) {
    const cluster = await findConfiguredCluster(files, config)
    if (!cluster) continue
    const definition = findDefinition(cluster, files)
    return compareInstallers(
      { definition, version: runningRelease.catalog.chartVersion, values: runningRelease.overrides },
      { definition, version: newRelease.catalog.chartVersion, values: newRelease.overrides },
    )
  }
  return null
}
