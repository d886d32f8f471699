import type { TargetFile } from '../../core/exchange/installers/index.ts'
import { getActiveFleet, assessReadiness } from '../../core/index.ts'
import { downloadFile } from '../../ui/ExportButtons.tsx'
import type { DeliveryRequest, DeliveryKind } from '../../wizard/delivery/request.ts'
import { collectValuesToCorrect } from '../base/form/form.ts'
import { notify } from '../base/state/notices.ts'
import { openDialog } from '../base/state/open-dialog.ts'
import { listFleetNames } from '../base/state/shown-cluster.ts'
import { getWizardState, waitUntilReady } from '../base/state/store.ts'
import { buildDownloadBaseName } from '../base/text/describe-config.ts'
import { chooseSecrets, getCurrentDelivery } from './delivery.ts'
import { saveZip } from './save-zip.ts'
import { toLegacyInstallerId } from '../base/state/initial-config.ts'

// Handles the download buttons. A "parcel" names what to download: the values text, the manifests, the files
// for the tool, or everything.

/**
 * Downloads a parcel. Opens a dialog first if the values have errors, a form field has invalid text, or the
 * user has not decided how to handle secrets. Pass `isChoiceShown` if the page already shows the options for
 * secrets.
 */
export async function downloadParcel(parcel: DeliveryKind, { isChoiceShown = false } = {}): Promise<void> {
  try {
    await waitUntilReady()
  } catch {
    // The page has reported what failed to load.
    return
  }
  const { state } = assessReadiness(getWizardState().view, getWizardState().config)
  // `choices` are the possible ways to handle secrets, `choice` is the current one, and `answers` has those
  // that the user confirmed.
  const { choices, choice, question, request } = getCurrentDelivery(parcel)
  const isDecided = choices.length === 0 || isChoiceShown || request.answers[question] === choice
  const isComplete = collectValuesToCorrect().length === 0
  const hasErrors = state === 'refused' || state === 'broken'
  if (isDecided && isComplete && !hasErrors) return saveDelivery(parcel)
  openDialog({ name: 'save', parcel })
}

/** Saves a single file directly, and several as a zip. */
export async function saveDelivery(parcel: DeliveryKind): Promise<void> {
  const delivery = getCurrentDelivery(parcel)
  const { request, problem, files } = delivery
  if (problem !== null) return notify({ tone: 'error', text: problem })
  // Saving confirms the current way to handle secrets, so the dialog does not ask again.
  chooseSecrets(delivery, delivery.choice)
  const [firstFile, secondFile] = files
  if (!firstFile || secondFile)
    return saveZip(`${buildBaseName(request)}.zip`, [...files, ...(await loadRunbooks(request))])
  downloadFile(parcel === 'manifests' ? `${buildBaseName(request)}.yaml` : firstFile.name, firstFile.text)
}

function buildBaseName(request: DeliveryRequest): string {
  const { config, parcel, target } = request
  if ((parcel === 'tool' || parcel === 'everything') && getActiveFleet(config.cluster)) return 'vclusters'
  const suffixes = {
    tool: `-${toLegacyInstallerId(target)}`,
    text: '-values',
    manifests: '-manifests',
    everything: '',
  }
  return buildDownloadBaseName(request) + suffixes[parcel]
}

/**
 * Only the zip with everything includes runbooks. Other downloads list their files beforehand, and must
 * contain no others.
 */
async function loadRunbooks(request: DeliveryRequest): Promise<readonly TargetFile[]> {
  const { parcel, config } = request
  if (parcel !== 'everything') return []
  const { buildRunbookFiles, buildFleetRunbooks } = await import('../runbook/runbook-files.ts')
  return getActiveFleet(config.cluster)
    ? buildFleetRunbooks(listFleetNames(config))
    : buildRunbookFiles(request)
}
