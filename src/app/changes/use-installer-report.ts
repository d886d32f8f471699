import { useEffect, useState } from 'react'
import type { InstallerReport } from '../../repositories/fields/installer-report.ts'
import { holdExportsDuringLoad } from '../../ui/pending-loads.ts'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { canOfferFilePatch, useUserFiles } from '../base/state/user-files.ts'
import { getWizardState, useWizard } from '../base/state/store.ts'

// Reports how the fields of the user's installer, such as those of a Flux HelmRelease, affect the change to a
// running virtual cluster. The fields are read from the user's files.

/**
 * Returns the report for the current state of the page. It keeps the previous report until a new one is
 * ready, also while the running release cannot be compared.
 * @returns null if the release does not come from the user's files, and undefined until the first report is
 *   ready
 */
export function useInstallerReport(): InstallerReport | null | undefined {
  const runningChanges = useWizard(({ view }) => view.runningChanges)
  const files = useUserFiles((state) => state.files)
  const [report, setReport] = useState<InstallerReport | null>()
  useEffect(() => {
    if (!runningChanges) return undefined
    let isLatestRequest = true
    const storeIfLatest = (newReport: InstallerReport | null): void => {
      if (isLatestRequest) setReport(newReport)
    }
    // The Copy and Download buttons wait for the report.
    holdExportsDuringLoad(buildCurrentInstallerReport(files)).then(storeIfLatest, reportLoadFailure)
    return () => {
      isLatestRequest = false
    }
  }, [runningChanges, files])
  return report
}

/**
 * Builds the report for the current state of the page. Returns null if there is no running release to
 * compare, or if that release does not come from the user's files.
 */
export async function buildCurrentInstallerReport(
  files = useUserFiles.getState().files,
): Promise<InstallerReport | null> {
  const { config, view } = getWizardState()
  if (!view.runningChanges || !canOfferFilePatch(config, files)) return null
  const { checkRunningInstaller } = await import('../../repositories/edit/check-running.ts')
  return checkRunningInstaller(files, config, view.runningChanges)
}
