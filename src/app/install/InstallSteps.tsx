import {
  findHostlessInstaller,
  type InstallStep,
  isPrivateFile,
  type TargetFile,
  type TargetId,
  getTarget,
} from '../../core/exchange/installers/index.ts'
import { getLanguageId } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { CopyButton, DownloadButton } from '../../ui/ExportButtons.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { openDialog } from '../base/state/open-dialog.ts'
import { setExportChoices, useExportChoices } from '../export/choices.ts'
import { messages as exportMessages } from '../export/messages.ts'
import { downloadParcel } from '../export/save.ts'
import styles from './InstallSteps.module.css'
import { messages, shellNames } from './messages.ts'
import { StepBody } from './StepBody.tsx'
import type { InstallGuide } from '../../wizard/delivery/guides.ts'
import { WithoutLicence } from './WithoutLicence.tsx'
import { getBaseName } from '../../core/index.ts'

// The numbered steps of the Install page, with their commands and the files that these read. `guide.inFile`
// is set if the values must be downloaded instead of pasted, and says why.

/** Returns the step whose command the footer button copies. */
export const findMainInstallStep = ({ steps }: InstallGuide): InstallStep | undefined =>
  steps.find(({ id }) => id === 'install') ?? steps.find(({ id }) => id === 'commit')

interface InstallStepsProps {
  readonly guide: InstallGuide
  readonly target: TargetId
}

export function InstallSteps({ guide, target }: InstallStepsProps): React.JSX.Element {
  const { steps, files, inFile } = guide
  const firstStepWithFiles = steps.find(({ readsFiles }) => readsFiles)
  // A file with secrets is listed in the step `secrets`. Any other goes to the first step that reads files,
  // apart from `fill-in`.
  const findStepForFile = ({ name }: TargetFile) =>
    steps.find(
      ({ id, readsFiles }) => readsFiles && id !== 'fill-in' && (id === 'secrets') === isPrivateFile(name),
    )
  const mainStep = findMainInstallStep(guide)
  const { shell } = useExportChoices()
  const hasHost = !findHostlessInstaller(getTarget(target))
  // Standalone's commands run on other machines (`saveValuesOnServerCommand`), so the visitor's shell does
  // not matter.
  const isLinux = findHostlessInstaller(getTarget(target))?.saveValuesOnServerCommand !== undefined
  return (
    <ol className={styles['steps']}>
      {steps.map((step) => (
        <li key={step.id}>
          <div className={styles['head']}>
            <h2>{step.title}</h2>
            {step.result && <small>{step.result}</small>}
            {step.id === 'check' && hasHost && (
              <Button variant="link" onClick={() => openDialog({ name: 'host' })}>
                {messages.readCluster()}
              </Button>
            )}
            {step === mainStep && !isLinux && <ShellChoice />}
          </div>
          {step === firstStepWithFiles && inFile && <p>{messages.whyFile[inFile]()}</p>}
          {step === firstStepWithFiles && inFile && <ValuesFiles files={files} />}
          {!inFile && <Files files={files.filter((file) => findStepForFile(file) === step)} />}
          <StepBody step={step} needsBash={step.script.shell !== shell && !isLinux} />
          {step.id === 'licence' && hasHost && <WithoutLicence />}
          {step === mainStep && <p>{hasHost ? messages.immutable() : messages.immutableWithoutHost()}</p>}
          {step.id === 'see' && (
            <p>
              {messages.somethingElse()} <a href="#broken">{messages.troubleshoot()}</a>
            </p>
          )}
        </li>
      ))}
    </ol>
  )
}

function ShellChoice(): React.JSX.Element {
  const { shell } = useExportChoices()
  return (
    <SegmentedControl
      name="shell"
      label={messages.shell()}
      options={Object.entries(shellNames).map(([value, label]) => ({ value, label }))}
      value={shell}
      onChange={(value) => setExportChoices({ shell: value === 'powershell' ? value : 'posix' })}
    />
  )
}

const ValuesFiles = ({ files }: Pick<InstallGuide, 'files'>): React.JSX.Element => (
  <p className={styles['file']}>
    <Icon name="file" />
    <code>{files.map(({ name }) => name).join(', ')}</code>
    <Button size="small" icon="download" onClick={() => void downloadParcel('tool', { isChoiceShown: true })}>
      {exportMessages.download(files)}
    </Button>
  </p>
)

/** The maximum number of files listed in a step. The download button in the footer saves all of them. */
const maxFiles = 6

const Files = ({ files }: Pick<InstallGuide, 'files'>): React.JSX.Element => (
  <>
    {files.slice(0, maxFiles).map((file) => (
      <FilePreview key={file.name} file={file} />
    ))}
    {files.length > maxFiles && <p>{messages.moreFiles(files.length - maxFiles)}</p>}
  </>
)

const maxListedKinds = 4

/**
 * Lists the kinds in a YAML file: `Namespace, HelmRepository and HelmRelease`. Returns an empty string for
 * more than `maxListedKinds`.
 */
function formatKinds({ text, language }: TargetFile): string {
  const kinds = language === 'yaml' ? [...text.matchAll(/^kind: (\w+)$/gm)].map(([, kind = '']) => kind) : []
  const names = [...new Set(kinds)]
  return names.length > maxListedKinds ? '' : new Intl.ListFormat(getLanguageId()).format(names)
}

/** A file that can be viewed, copied and saved. */
function FilePreview({ file }: { readonly file: TargetFile }): React.JSX.Element {
  const { name, text } = file
  const fileName = getBaseName(name)
  return (
    <details className={styles['file']}>
      <summary>
        <code>{name}</code> {formatKinds(file)}
      </summary>
      <div>
        <CopyButton getText={() => text} contentName={fileName} variant="plain" />
        <DownloadButton fileName={fileName} getText={() => text} size="small">
          {messages.download(fileName)}
        </DownloadButton>
      </div>
      <pre>{text}</pre>
    </details>
  )
}
