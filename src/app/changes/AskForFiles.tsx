import { useState } from 'react'
import { buildPreviousRelease } from '../../core/cluster/changes/index.ts'
import { resolveInstaller, type RunningReleaseState } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { NamedFile } from '../../repositories/index.ts'
import { Button } from '../../ui/Button.tsx'
import { FileChooser } from '../../ui/FileChooser.tsx'
import { Panel } from '../../ui/Panel.tsx'
import { fillSecretPlaceholdersInConfig } from '../../wizard/summary/keep-secrets.ts'
import { runKeepingFocus } from '../base/components/keep-focus.ts'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { dispatch, dispatchEdit } from '../base/state/dispatch.ts'
import { setUserFiles } from '../base/state/user-files.ts'
import { getWizardState } from '../base/state/store.ts'
import { readChosenFilesOrFolder } from '../import/many-files.ts'
import styles from './UpgradePane.module.css'

// The page can offer a change to a running virtual cluster as a patch for the user's files. After a reload or
// from a link, the page has only the values and not the files. This panel then asks for the files.

interface AskForFilesProps {
  readonly runningRelease: RunningReleaseState
}

export function AskForFiles({ runningRelease }: AskForFilesProps): React.JSX.Element {
  const [hasWrongFiles, setHasWrongFiles] = useState(false)
  // The label identifies the release within a folder, so it is set only if a folder was opened.
  const wasOpenedFromFolder = runningRelease.label !== undefined

  async function handlePickedFiles(pickedFiles: readonly File[]): Promise<void> {
    const files = await readChosenFilesOrFolder(pickedFiles)
    if (!files) return
    try {
      const hasMatchingCluster = await tryOpenUserFiles(files)
      setHasWrongFiles(!hasMatchingCluster)
    } catch (error) {
      reportLoadFailure(error)
    }
  }

  return (
    <Panel className={styles['ask']}>
      <p>
        {wasOpenedFromFolder
          ? t`Choose your folder again to get a patch. The page never stores your files.`
          : t`Choose your files to get a patch. Without them, the steps say what to change manually.`}
      </p>
      <div>
        <FileChooser label={t`Choose a folder`} onChoose={handlePickedFiles} shouldChooseFolder />
        <FileChooser label={t`Choose files`} onChoose={handlePickedFiles} />
        {wasOpenedFromFolder && (
          <Button variant="link" onClick={() => runKeepingFocus(() => detachFromFolder(runningRelease))}>
            {t`Continue without them`}
          </Button>
        )}
      </div>
      {hasWrongFiles && (
        <p role="alert">
          {t`These files do not contain this virtual cluster, or not with the version and values that it runs.`}{' '}
          <a href="#open">{t`Open existing`}</a>
        </p>
      )}
    </Panel>
  )
}

/** Makes the release forget that it came from a folder, so that the page stops waiting for that folder. */
function detachFromFolder(runningRelease: RunningReleaseState): void {
  dispatchEdit({ cluster: { previous: { ...runningRelease, label: undefined } } })
}

/**
 * Looks for the running virtual cluster in the files. If its names, version and values match, stores the
 * files, updates the config from them and returns true. Otherwise, changes nothing and returns false.
 */
async function tryOpenUserFiles(files: readonly NamedFile[]): Promise<boolean> {
  const { findRunningClusterInFiles } = await import('../../repositories/edit/file-change.ts')
  const clusterInFiles = await findRunningClusterInFiles(files, getWizardState().config)
  // The config is read again, because the user may have edited it during the search.
  const { config } = getWizardState()
  const runningRelease = config.cluster.previous
  if (!clusterInFiles || !runningRelease) return false

  // Only the installer and the values are taken from the files. If the files do not state a detail of the
  // installer, the current release and installer fill it in.
  const fallbackInstallerId = resolveInstaller(config).tool
  const { installer, values: valuesInFiles } = buildPreviousRelease(
    clusterInFiles.importedRelease,
    runningRelease.chart,
    config.release,
    fallbackInstallerId,
  )
  const previous = { ...runningRelease, installer, values: valuesInFiles, label: clusterInFiles.uniqueLabel }

  // A config from a link or a draft has placeholders instead of secrets. Fill in the real secrets from the
  // files.
  const sourceOfSecrets = { ...config, overrides: valuesInFiles }
  const { overrides } = fillSecretPlaceholdersInConfig(config, sourceOfSecrets)

  setUserFiles(files)
  // As whenever a file is opened, no other settings are adapted to this edit.
  dispatch({ type: 'edit-without-follow-ups', patch: { overrides, cluster: { previous } } })
  return true
}
