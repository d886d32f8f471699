import { useEffect, useState } from 'react'
import type { InstallerReport } from '../../repositories/fields/installer-report.ts'
import { trackLoad } from '../../ui/pending-loads.ts'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { mayEditFiles, useUserFiles } from '../base/state/own-files.ts'
import { getWizardState, useWizard } from '../base/state/store.ts'

/**
 * Reports how the fields of the user's installer (such as a Flux HelmRelease) affect the change to a running
 * virtual cluster. Returns null if the user's files are not open.
 */
export async function checkInstaller(files = useUserFiles.getState().files): Promise<InstallerReport | null> {
  const { config, view } = getWizardState()
  if (!view.runningChanges || !mayEditFiles(config, files)) return null
  const { checkRunningInstaller } = await import('../../repositories/fields/check-running.ts')
  return checkRunningInstaller(files, config, view.runningChanges)
}

/**
 * `checkInstaller` as a hook; undefined until the first result. Keeps the previous result while the next is
 * computed.
 */
export function useInstallerReport(): InstallerReport | null | undefined {
  const changes = useWizard(({ view }) => view.runningChanges)
  const files = useUserFiles((state) => state.files)
  const [report, setReport] = useState<InstallerReport | null>()
  useEffect(() => {
    let isCurrent = true
    if (changes)
      trackLoad(checkInstaller(files)).then((next) => {
        if (isCurrent) setReport(next)
      }, reportLoadFailure)
    return () => {
      isCurrent = false
    }
  }, [changes, files])
  return report
}
