import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { useGeneratedFiles } from '../export/generated-files.ts'
import { messages as exportMessages } from '../export/messages.ts'
import { startDownload } from '../export/save.ts'
import { downloadChangedUserFiles, downloadUserFilePatches } from './upgrade-files.ts'
import type { FileChangePlan } from '../../repositories/edit/file-change.ts'
import { offersFileFirst, useUserFileChangePlan } from './use-file-change.ts'
import { doCommandsUseGeneratedValues } from './plan-input.ts'

// The download button in the footer of "Apply", the last step of the wizard when the user changes a running
// virtual cluster.

/**
 * Offers the patches for the user's files if those are open, and otherwise the values file that the commands
 * read.
 */
export default function ApplyFooter(): React.JSX.Element | null {
  // The plan is undefined while it is computed, and null if the user has no files open.
  const fileChangePlan = useUserFileChangePlan()
  const { files, problem, request } = useGeneratedFiles('installer-files')
  if (fileChangePlan && fileChangePlan.patches.length > 0) {
    const download = offersFileFirst(fileChangePlan) ? downloadChangedUserFiles : downloadUserFilePatches
    return (
      <Button variant="primary" icon="download" onClick={() => void download()}>
        {formatPatchesLabel(fileChangePlan)}
      </Button>
    )
  }
  const shouldOfferValuesFile = fileChangePlan === null && doCommandsUseGeneratedValues(request.config)
  if (!shouldOfferValuesFile) return null
  const canDownload = problem === null
  return (
    <Button icon="download" disabled={!canDownload} onClick={downloadFiles}>
      {canDownload ? exportMessages.download(files) : t`Download the files`}
    </Button>
  )
}

function downloadFiles(): void {
  // The step already shows the options for secrets, so the download need not ask for them.
  void startDownload('installer-files', { areSecretOptionsShown: true })
}

function formatPatchesLabel(fileChange: FileChangePlan): string {
  const { patches, isPasted } = fileChange
  if (offersFileFirst(fileChange)) return exportMessages.download(patches.flatMap(({ files }) => files))
  // No patch would fit a pasted text, so its "patches" are whole new files.
  if (isPasted) return exportMessages.download(patches)
  return patches.length > 1 ? t`Download ${patches.length} patches` : t`Download the patch`
}
