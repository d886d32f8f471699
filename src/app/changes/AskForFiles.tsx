import { useState } from 'react'
import { buildPreviousRelease } from '../../core/cluster/changes/index.ts'
import { type Config, resolveInstaller, type RunningReleaseState } from '../../core/index.ts'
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
  // The files or the folder that the user opened may contain several releases. `label` says which of them is
  // the running release. The label survives a reload, but the files do not. A link has no label.
  const hadFilesBeforeReload = runningRelease.label !== undefined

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
        {hadFilesBeforeReload
          ? t`Choose your folder again to get a patch. The page never stores your files.`
          : t`Choose your files to get a patch. Without them, the steps say what to change manually.`}
      </p>
      <div>
        <FileChooser label={t`Choose a folder`} onChoose={handlePickedFiles} shouldChooseFolder />
        <FileChooser label={t`Choose files`} onChoose={handlePickedFiles} />
        {hadFilesBeforeReload && (
          <Button variant="link" onClick={() => runKeepingFocus(() => forgetEarlierFiles(runningRelease))}>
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

/** Removes the label of the release, so that the page stops waiting for the files from before the reload. */
function forgetEarlierFiles(runningRelease: RunningReleaseState): void {
  dispatchEdit({ cluster: { previous: { ...runningRelease, label: undefined } } })
}

/**
 * Looks for the running virtual cluster in the files. If its names, version and values match, stores the
 * files, updates the config from them and returns true. Otherwise, changes nothing and returns false.
 */
async function tryOpenUserFiles(files: readonly NamedFile[]): Promise<boolean> {
  const { findRunningClusterInFiles } = await import('../../repositories/edit/file-change.ts')
  const match = await findRunningClusterInFiles(files, getWizardState().config)
  // The config is read again, because the user may have edited it during the search.
  const { config } = getWizardState()
  const runningRelease = config.cluster.previous
  if (!match || !runningRelease) return false

  // Read the values and the installer from the files. The last two arguments are only used for details of the
  // installer that the files do not state.
  const chartMinor = runningRelease.chart
  const nameAndNamespace = config.release
  const fallbackInstallerId = resolveInstaller(config).tool
  const { installer, values } = buildPreviousRelease(
    match.importedRelease,
    chartMinor,
    nameAndNamespace,
    fallbackInstallerId,
  )
  const updatedRunningRelease = { ...runningRelease, installer, values, label: match.uniqueLabel }
  const overrides = restoreSecretsInOverrides(config, values)

  setUserFiles(files)
  // An ordinary edit would also adapt related settings. Choosing files must not have that effect.
  dispatch({
    type: 'edit-without-follow-ups',
    patch: { overrides, cluster: { previous: updatedRunningRelease } },
  })
  return true
}

/**
 * Returns the overrides of the config, with the real secrets from `valuesInFiles`. A config from a link or a
 * draft has only placeholders for its secrets.
 */
function restoreSecretsInOverrides(config: Config, valuesInFiles: Config['overrides']): Config['overrides'] {
  // The secrets are copied from one config to another, so the values are first wrapped in a config.
  const configWithSecrets = { ...config, overrides: valuesInFiles }
  return fillSecretPlaceholdersInConfig(config, configWithSecrets).overrides
}
