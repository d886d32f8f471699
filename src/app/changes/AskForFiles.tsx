import { useState } from 'react'
import { buildPreviousRelease } from '../../core/cluster/changes/index.ts'
import { resolveInstaller } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { NamedFile } from '../../repositories/index.ts'
import { Button } from '../../ui/Button.tsx'
import { FileChooser } from '../../ui/FileChooser.tsx'
import { Panel } from '../../ui/Panel.tsx'
import { withOwnSecrets } from '../../wizard/summary/keep-secrets.ts'
import { runKeepingFocus } from '../base/components/keep-focus.ts'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { dispatch, dispatchEdit } from '../base/state/dispatch.ts'
import { setUserFiles } from '../base/state/own-files.ts'
import { getWizardState } from '../base/state/store.ts'
import { readPickedFiles } from '../import/many-files.ts'
import styles from './UpgradePane.module.css'
import type { RunningReleaseState } from '../../core/config.ts'

// To offer a patch for a running virtual cluster, the page needs the files that install it. This panel asks
// for them. `previous` describes the running release; its `label` is set if it was opened from a folder.

/**
 * Uses the chosen files as the source of the running virtual cluster. False if no cluster in them matches its
 * names, version and values.
 */
async function adoptUserFiles(files: readonly NamedFile[]): Promise<boolean> {
  const { findConfiguredCluster } = await import('../../repositories/edit/file-change.ts')
  const cluster = await findConfiguredCluster(files, getWizardState().config)
  const { config } = getWizardState()
  const { previous } = config.cluster
  if (!cluster || !previous) return false
  const { importedRelease, uniqueLabel } = cluster
  const { installer, values } = buildPreviousRelease(
    importedRelease,
    previous.chart,
    config.release,
    resolveInstaller(config).tool,
  )
  // Links and drafts have placeholders instead of secrets, so take the real ones from the files.
  const { overrides } = withOwnSecrets(config, { ...config, overrides: values })
  setUserFiles(files)
  dispatch({
    type: 'verbatim',
    patch: { overrides, cluster: { previous: { ...previous, installer, values, label: uniqueLabel } } },
  })
  return true
}

/** After a reload or from a link, the page has only the values, and not the files. */
export function AskForFiles({ previous }: { readonly previous: RunningReleaseState }): React.JSX.Element {
  const [hasWrongFiles, setHasWrongFiles] = useState(false)
  const choose = async (pickedFiles: readonly File[]): Promise<void> => {
    const files = await readPickedFiles(pickedFiles)
    if (files) await adoptUserFiles(files).then((isFound) => setHasWrongFiles(!isFound), reportLoadFailure)
  }
  return (
    <Panel className={styles['ask']}>
      <p>
        {previous.label === undefined
          ? t`Choose your files to get a patch. Without them, the steps say what to change manually.`
          : t`Choose your folder again to get a patch. The page never stores your files.`}
      </p>
      <div>
        <FileChooser title={t`Choose a folder`} onChoose={choose} isFolder />
        <FileChooser title={t`Choose files`} onChoose={choose} />
        {previous.label !== undefined && (
          <Button
            variant="link"
            onClick={() =>
              runKeepingFocus(() =>
                dispatchEdit({ cluster: { previous: { ...previous, label: undefined } } }),
              )
            }
          >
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
