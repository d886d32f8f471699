import {
  findHostlessInstaller,
  type InstallStep,
  isInSecretsFolder,
  type DownloadFile,
  type DownloadFormatId,
  getDownloadFormat,
} from '../../core/exchange/installers/index.ts'
import { getLanguageId } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { CopyButton, DownloadButton } from '../../ui/ExportButtons.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { openDialog } from '../base/state/open-dialog.ts'
import { setExportOptions, useExportOptions } from '../export/export-options.ts'
import { messages as exportMessages } from '../export/messages.ts'
import { startDownload } from '../export/save.ts'
import styles from './InstallSteps.module.css'
import { messages, shellNames } from './messages.ts'
import { StepBody } from './StepBody.tsx'
import type { InstallGuide } from '../../wizard/delivery/guides.ts'
import { FreeAlternativesOffer } from './FreeAlternativesOffer.tsx'
import { getBaseName } from '../../core/index.ts'

// The numbered steps of an installation, with their commands and the files that the commands read.

interface InstallStepsProps {
  readonly guide: InstallGuide
  /** The ID of the selected download format, such as Helm, Flux or plain manifests. */
  readonly formatId: DownloadFormatId
}

interface StepProps extends InstallStepsProps {
  readonly step: InstallStep
}

/** The IDs of the generated steps that get further content on the page. */
const stepIds = {
  install: 'install',
  commit: 'commit',
  checkHost: 'check',
  addLicence: 'licence',
  createSecrets: 'secrets',
  fillInSecrets: 'fill-in',
  waitUntilRunning: 'see',
} as const

/** A step previews at most this many files. The download button in the footer saves all of them. */
const maxPreviewedFiles = 6

const maxListedKinds = 4

/** Matches the kind of a Kubernetes object, such as `kind: HelmRelease`. */
const kindLinePattern = /^kind: (?<kind>\w+)$/gm

export function InstallSteps({ guide, formatId }: InstallStepsProps): React.JSX.Element {
  return (
    <ol className={styles['steps']}>
      {guide.steps.map((step) => (
        <StepItem key={step.id} step={step} guide={guide} formatId={formatId} />
      ))}
    </ol>
  )
}

/** Returns the step that installs the virtual cluster, either directly or through a Git commit. */
export function findMainInstallStep({ steps }: InstallGuide): InstallStep | undefined {
  return steps.find(({ id }) => id === stepIds.install) ?? steps.find(({ id }) => id === stepIds.commit)
}

/**
 * Downloads the files for the selected installer. The page already asks how to handle secrets, so no dialog
 * needs to ask again.
 */
export function downloadInstallFiles(): void {
  void startDownload('installer-files', { areSecretOptionsShown: true })
}

function StepItem({ step, guide, formatId }: StepProps): React.JSX.Element {
  const selectedShell = useExportOptions().shell
  const { hasHostCluster, runsInUserShell } = describeEnvironment(formatId)
  // A script that cannot be written for the selected shell is shown for Bash instead.
  const needsBash = runsInUserShell && step.script.shell !== selectedShell
  const isMainStep = step === findMainInstallStep(guide)
  const expectedResult = step.result
  return (
    <li>
      <div className={styles['head']}>
        <h2>{step.title}</h2>
        {expectedResult && <small>{expectedResult}</small>}
        {step.id === stepIds.checkHost && hasHostCluster && <PasteOutputButton />}
        {isMainStep && runsInUserShell && <ShellChoice />}
      </div>
      <StepFiles step={step} guide={guide} />
      <StepBody step={step} needsBash={needsBash} />
      {step.id === stepIds.addLicence && hasHostCluster && <FreeAlternativesOffer />}
      {isMainStep && (
        <p>{hasHostCluster ? messages.unchangeableSettings() : messages.unchangeableSettingsWithoutHost()}</p>
      )}
      {step.id === stepIds.waitUntilRunning && <TroubleshootLink />}
    </li>
  )
}

/** Says where the commands of a download format install the virtual cluster, and where they run. */
function describeEnvironment(formatId: DownloadFormatId) {
  const standaloneOrDockerInstaller = findHostlessInstaller(getDownloadFormat(formatId))
  if (!standaloneOrDockerInstaller) return { hasHostCluster: true, runsInUserShell: true }
  // Standalone has a command that saves the values on a server, and Docker has none. The commands of
  // Standalone run on that server, whatever shell the user has.
  const runsOnServer = standaloneOrDockerInstaller.saveValuesOnServerCommand !== undefined
  return { hasHostCluster: false, runsInUserShell: !runsOnServer }
}

function PasteOutputButton(): React.JSX.Element {
  return (
    <Button variant="link" onClick={() => openDialog({ name: 'host' })}>
      {messages.pasteOutputButton()}
    </Button>
  )
}

function TroubleshootLink(): React.JSX.Element {
  return (
    <p>
      {messages.unexpectedResultPrompt()} <a href="#broken">{messages.troubleshoot()}</a>
    </p>
  )
}

function ShellChoice(): React.JSX.Element {
  const { shell } = useExportOptions()
  return (
    <SegmentedControl
      name="shell"
      label={messages.shell()}
      options={Object.entries(shellNames).map(([value, label]) => ({ value, label }))}
      value={shell}
      onChange={(value) => setExportOptions({ shell: value === 'powershell' ? value : 'posix' })}
    />
  )
}

/**
 * Previews the files that belong to a step. If the values must be downloaded instead of pasted, the first
 * step that reads files says why and offers the download instead.
 */
function StepFiles({ step, guide }: Pick<StepProps, 'step' | 'guide'>): React.JSX.Element | null {
  const reasonForDownload = guide.valuesFileReason
  if (!reasonForDownload) {
    const stepFiles = guide.files.filter((file) => findStepForFile(guide.steps, file) === step)
    return <FilePreviews files={stepFiles} />
  }
  const firstStepWithFiles = guide.steps.find(({ readsFiles }) => readsFiles)
  if (step !== firstStepWithFiles) return null
  return (
    <>
      <p>{messages.downloadHintsByReason[reasonForDownload]()}</p>
      <DownloadLine files={guide.files} />
    </>
  )
}

/**
 * A file with secrets belongs to the step that creates them. Any other file belongs to the first step that
 * reads files and is not about secrets.
 */
function findStepForFile(steps: readonly InstallStep[], file: DownloadFile): InstallStep | undefined {
  const stepsWithFiles = steps.filter(({ readsFiles }) => readsFiles)
  if (isInSecretsFolder(file.name)) return stepsWithFiles.find(({ id }) => id === stepIds.createSecrets)
  return stepsWithFiles.find(({ id }) => id !== stepIds.createSecrets && id !== stepIds.fillInSecrets)
}

function DownloadLine({ files }: Pick<InstallGuide, 'files'>): React.JSX.Element {
  return (
    <p className={styles['file']}>
      <Icon name="file" />
      <code>{files.map(({ name }) => name).join(', ')}</code>
      <Button size="small" icon="download" onClick={downloadInstallFiles}>
        {exportMessages.download(files)}
      </Button>
    </p>
  )
}

function FilePreviews({ files }: Pick<InstallGuide, 'files'>): React.JSX.Element {
  const omittedFileCount = files.length - maxPreviewedFiles
  return (
    <>
      {files.slice(0, maxPreviewedFiles).map((file) => (
        <FilePreview key={file.name} file={file} />
      ))}
      {omittedFileCount > 0 && <p>{messages.moreFiles(omittedFileCount)}</p>}
    </>
  )
}

/** A collapsed file that can be viewed, copied and saved. */
function FilePreview({ file }: { readonly file: DownloadFile }): React.JSX.Element {
  const { name: filePath, text } = file
  const fileName = getBaseName(filePath)
  return (
    <details className={styles['file']}>
      <summary>
        <code>{filePath}</code> {formatObjectKinds(file)}
      </summary>
      <div>
        <CopyButton getText={() => text} contentName={fileName} variant="plain" />
        <DownloadButton fileName={fileName} getText={() => text} size="small">
          {messages.downloadNamedFile(fileName)}
        </DownloadButton>
      </div>
      <pre>{text}</pre>
    </details>
  )
}

/**
 * Returns a text such as `Namespace, HelmRepository and HelmRelease`. It is empty if the file is not YAML, or
 * has too many kinds.
 */
function formatObjectKinds({ text, language }: DownloadFile): string {
  if (language !== 'yaml') return ''
  const kindLines = [...text.matchAll(kindLinePattern)]
  const kinds = new Set(kindLines.map((match) => match.groups?.['kind'] ?? ''))
  if (kinds.size > maxListedKinds) return ''
  return new Intl.ListFormat(getLanguageId()).format(kinds)
}
