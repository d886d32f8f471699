import { createInstallStep, type InstallStep } from '../../core/exchange/installers/index.ts'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { StatusText } from '../../ui/Panel.tsx'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import type { InstallGuide } from '../../wizard/delivery/guides.ts'
import { chooseCommandForm } from '../export/generated-files.ts'
import { startDownload } from '../export/save.ts'
import { useDownloadStatus } from '../export/saved-files.ts'
import styles from './InstallSteps.module.css'

// The step "Save your values", for tools whose install command reads a values file.

interface GuideProps {
  readonly guide: InstallGuide
}

export const saveStepId = 'save'

/**
 * Adds the step before the first one that needs the values. It stays if the command contains them, so that
 * the choice below it does not move.
 */
export function listShownSteps(guide: InstallGuide): readonly InstallStep[] {
  const { steps, valuesFileReason, canInlineValues } = guide
  if (valuesFileReason === null && !canInlineValues) return steps
  const title = valuesFileReason === null ? t`Save your values (optional)` : t`Save your values`
  const index = steps.findIndex(({ id, readsFiles }) => readsFiles || id === 'install')
  return steps.toSpliced(index, 0, createInstallStep({ id: saveStepId, title }, [], 'posix'))
}

/**
 * Downloads the files for the selected installer. The page already asks how to handle secrets, so no dialog
 * needs to ask again.
 */
export function downloadInstallFiles(): void {
  void startDownload('installer-files', { areSecretOptionsShown: true })
}

export function SaveValues({ guide: { files, valuesFileReason } }: GuideProps): React.JSX.Element {
  const isCurrent = ['current', 'replaced'].includes(useDownloadStatus(files))
  return (
    <>
      <div className={styles['save']}>
        <div>
          <code>{files.map(({ name }) => name).join(', ')}</code>{' '}
          <output>{isCurrent && <small>{t`Downloaded`}</small>}</output>
          <p>
            {files.length === 1
              ? t`Keep it: later changes and upgrades start from this file.`
              : t`Unpack the zip, and keep it: later changes and upgrades start from these files.`}
          </p>
        </div>
        <Button onClick={downloadInstallFiles}>{t`Download`}</Button>
      </div>
      {valuesFileReason === 'secret' && <p>{t`A file keeps your secrets out of the shell's history.`}</p>}
      {valuesFileReason === 'unsuitable' && (
        <p>{t`A terminal would change these values if you pasted them.`}</p>
      )}
      <OutdatedDownloadWarning files={files} />
    </>
  )
}

/** The warning about the name outlasts the second download, which is when it matters. */
export function OutdatedDownloadWarning({ files }: Pick<InstallGuide, 'files'>): React.JSX.Element {
  const status = useDownloadStatus(files)
  const onlyName = files.length === 1 ? files[0]?.name : undefined
  const nameWarning = onlyName
    ? t`Your browser may give the new file another name, such as ${onlyName.replace(/\.\w+$/, ' (1)$&')}. Replace the old ${onlyName} with it.`
    : t`Your browser may give the new download another name. Replace the old files with the new ones.`
  return (
    <output className={styles['outdated']}>
      {status === 'outdated' && (
        <StatusText tone="warning">{t`Your configuration has changed since the download. Download it again.`}</StatusText>
      )}
      {(status === 'outdated' || status === 'replaced') && <span>{nameWarning}</span>}
    </output>
  )
}

export function CommandFormChoice({ guide }: GuideProps): React.JSX.Element {
  return (
    <SegmentedControl
      name="command-form"
      label={t`How to pass the values`}
      options={[
        { value: 'file', label: t`With the file` },
        { value: 'inline', label: t`As one command` },
      ]}
      value={guide.valuesFileReason === null ? 'inline' : 'file'}
      onChange={(form) => chooseCommandForm(form === 'file' ? 'file' : 'inline')}
    />
  )
}
