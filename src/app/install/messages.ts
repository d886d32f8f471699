import { t } from '../../i18n/index.ts'

/**
 * The texts of the wizard's last step, which is "Install" for a new virtual cluster and "Apply" for a running
 * one.
 */
export const messages = {
  install: () => t`Install`,
  apply: () => t`Apply`,
  runStepsYourself: () => t`You run these steps yourself.`,
  getTools: () => t`Get the tools`,
  diskCheckPrompt: () => t`Before you add data:`,
  checkDisks: () => t`Check the disks`,
  runbook: () => t`Runbook`,
  runbookHelp: () => t`Commands for later maintenance`,
  help: () => t`Help`,
  remainingFindingsLabel: () => t`Open errors and warnings`,
  goToSetting: () => t`Go to setting`,
  /** Precedes the fixes that replace features which need a licence from vCluster Platform. */
  freeAlternativesPrompt: () => t`No Platform?`,
  fillInBeforeInstall: () => t`Fill in before you install:`,
  hostCheckButton: () => t`Run one command and paste its output`,
  unchangeableSettings: () => t`Name, namespace, backing store and storage class cannot be changed later.`,
  unchangeableSettingsWithDeployedEtcd: () =>
    t`Name, namespace and backing store are final. A new storage class takes a rebuild.`,
  startsEmpty: () =>
    t`This second virtual cluster starts empty: nothing copies the objects or volumes of the first. Keep that one until you have migrated its workloads and their data.`,
  unchangeableSettingsWithoutHost: () => t`Name and backing store cannot be changed later.`,
  unexpectedResultPrompt: () => t`Do you see something else?`,
  troubleshoot: () => t`Troubleshoot`,

  installWith: () => t`Install with`,
  more: () => t`More`,
  moreTools: () => t`More tools`,
  shell: () => t`Shell`,
  valuesLineCount: (count: number) => t`${count} lines of values`,
  whereToSave: () => t`in the folder where you run the commands`,
  copyToServer: () => t`Copy the download to the server, and run this in its folder.`,
  copyCommand: () => t`Copy install command`,
  downloadNamedFile: (name: string) => t`Download ${name}`,
  downloadFiles: () => t`Download the files`,
  moreFiles: (count: number) =>
    count === 1 ? t`1 more file is in the download.` : t`${count} more files are in the download.`,

  operatingSystem: () => t`Operating system`,
  localClusterHeading: () => t`A Kubernetes cluster on this computer; Docker must run`,
  notesAndDownloads: () => t`Notes and other downloads`,
  noteCount: (count: number) => (count === 1 ? t`1 note` : t`${count} notes`),
  downloadManifests: () => t`All manifests in one file`,
  downloadEverything: () => t`Everything (zip)`,

  whyNoFiles: () => t`Why there are no files`,
  noFiles: () => t`Nothing to export yet`,
  findingsHelp: () =>
    t`<link>Findings</link> explain how to fix it. Tools that render the chart themselves, such as Helm, still get their files.`,
  ociChart: () => t`Chart in an OCI registry`,
  ociChartPlaceholder: () => t`none (public chart repository)`,
}

export const shellNames = { posix: 'bash', powershell: 'PowerShell' } as const

export const systemNames = { macos: 'macOS', linux: 'Linux', windows: 'Windows' } as const
