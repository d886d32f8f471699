import type { DownloadFile } from '../../core/exchange/installers/index.ts'
import { getFleetIfSupported, assessReadiness } from '../../core/index.ts'
import { downloadFile } from '../../ui/ExportButtons.tsx'
import type { DeliveryRequest, DeliveryKind } from '../../wizard/delivery/request.ts'
import { revealAndListInvalidInputs } from '../base/form/form.ts'
import { notify } from '../base/state/notices.ts'
import { openDialog } from '../base/state/open-dialog.ts'
import { listFleetNames } from '../base/state/shown-cluster.ts'
import { getWizardState, waitUntilReady } from '../base/state/store.ts'
import { buildDownloadBaseName } from '../base/text/describe-config.ts'
import { confirmSecretHandling, getGeneratedFiles, type GeneratedFiles } from './generated-files.ts'
import { downloadZip } from './download-zip.ts'
import { recordDownload } from './saved-files.ts'
import { toLegacyInstallerId } from '../base/state/initial-config.ts'

// Handles the download buttons. Each offers one `DeliveryKind`: the values file, the manifests, the files for
// the selected installer, or the files for all installers.

interface DownloadOptions {
  /** True if the page already shows the ways to handle secrets, so that no dialog needs to ask. */
  readonly areSecretOptionsShown?: boolean
}

/**
 * Downloads the files. It opens a dialog instead if the values have errors, a form field has invalid text, or
 * the user has not decided how to handle secrets.
 */
export async function startDownload(kind: DeliveryKind, options: DownloadOptions = {}): Promise<void> {
  try {
    await waitUntilReady()
  } catch {
    // The page has reported what failed to load.
    return
  }
  const hasErrors = hasErrorsInValues()
  const generatedFiles = getGeneratedFiles(kind)
  const mustAskAboutSecrets = !options.areSecretOptionsShown && hasUnconfirmedSecrets(generatedFiles)
  const hasInvalidInputs = revealAndListInvalidInputs().length > 0
  if (hasErrors || mustAskAboutSecrets || hasInvalidInputs) {
    openDialog({ name: 'save', deliveryKind: kind })
    return
  }
  return downloadWithoutAsking(kind)
}

function hasErrorsInValues(): boolean {
  const { view, config } = getWizardState()
  const readiness = assessReadiness(view, config)
  const isRejectedByHelm = readiness.state === 'refused'
  const wouldNotWork = readiness.state === 'broken'
  return isRejectedByHelm || wouldNotWork
}

/** Checks whether the files have secrets, and handle them in a way to which the user has not agreed yet. */
function hasUnconfirmedSecrets(generatedFiles: GeneratedFiles): boolean {
  const { request, offeredSecretHandlings, secretChoiceKey, secretHandling: currentHandling } = generatedFiles
  const hasSecrets = offeredSecretHandlings.length > 0
  // The key identifies the current set of secrets. The user confirms how to handle each set separately.
  const confirmedHandling = request.secretChoicesByKey[secretChoiceKey]
  return hasSecrets && confirmedHandling !== currentHandling
}

/** Downloads a single file directly, and several as a zip. */
export async function downloadWithoutAsking(kind: DeliveryKind): Promise<void> {
  const generatedFiles = getGeneratedFiles(kind)
  const { request, problem, files } = generatedFiles
  if (problem !== null) return notify({ tone: 'error', text: problem })
  // Downloading confirms the current way to handle secrets, so the dialog does not ask again.
  confirmSecretHandling(generatedFiles, generatedFiles.secretHandling)
  if (kind === 'values-file' || kind === 'installer-files') recordDownload(files)

  const onlyFile = files.length === 1 ? files[0] : undefined
  if (onlyFile) {
    const fileName = kind === 'manifests' ? `${buildBaseName(request)}.yaml` : onlyFile.name
    downloadFile(fileName, onlyFile.text)
    return
  }
  const zipName = `${buildBaseName(request)}.zip`
  // Only "everything" includes runbooks. For any other download, the page lists the files beforehand, and the
  // zip must match that list.
  const runbookFiles = kind === 'everything' ? await loadRunbookFiles(request) : []
  return downloadZip(zipName, [...files, ...runbookFiles])
}

/** Returns the name of the download without an extension, such as `shop-manifests`. */
function buildBaseName(request: DeliveryRequest): string {
  const { config, kind, installerId } = request
  const hasInstallerFiles = kind === 'installer-files' || kind === 'everything'
  const isFleetDownload = hasInstallerFiles && Boolean(getFleetIfSupported(config.cluster))
  if (isFleetDownload) return 'vclusters'
  const suffixesByKind = {
    // File names use the older spelling of the installer's ID.
    'installer-files': `-${toLegacyInstallerId(installerId)}`,
    'values-file': '-values',
    manifests: '-manifests',
    everything: '',
  }
  return buildDownloadBaseName(request) + suffixesByKind[kind]
}

async function loadRunbookFiles(request: DeliveryRequest): Promise<readonly DownloadFile[]> {
  const { config } = request
  const { buildRunbookFiles, buildFleetRunbooks } = await import('../runbook/runbook-files.ts')
  return getFleetIfSupported(config.cluster)
    ? buildFleetRunbooks(listFleetNames(config))
    : buildRunbookFiles(request)
}
