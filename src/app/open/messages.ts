import { t } from '../../i18n/index.ts'

// The texts of the view "Open existing".

export const messages = {
  title: () => t`Open an existing virtual cluster`,
  introduction: () => t`Check, change or upgrade it. Nothing leaves your browser.`,
  clusterListLink: (count: number) => (count === 1 ? t`1 cluster` : t`${count} clusters`),
  textAreaLabel: () => t`Running configuration`,
  textAreaPlaceholder: () =>
    t`Paste values, a HelmRelease, an Application, or the output of the commands below.`,
  chooseFiles: () => t`Choose files`,
  chooseFolder: () => t`Choose a folder`,
  dropHint: () => t`or drop them anywhere. A whole Git repository works too.`,
  showLine: (line: number) => t`Show line ${line}`,
  diagnoseButton: () => t`Diagnose as an error`,
  whichRelease: () => t`Which one?`,
  whichDistro: () => t`Which distribution are these values for?`,

  fromClusterHeading: () => t`Get it from the cluster`,
  pasteHelmListHint: () => t`The first command shows NAME and NAMESPACE. Paste its output to fill them in.`,
  helmListResult: (count: number) =>
    count === 1
      ? t`Helm lists 1 virtual cluster. Run these two commands and paste their output.`
      : t`Helm lists ${count} virtual clusters. Choose one, run these two commands and paste their output.`,
  preferGitFileHint: () => t`With Flux or Argo CD, use the file from Git: it keeps your comments.`,
  listAllClustersButton: () => t`List all your virtual clusters`,

  runningReleaseSummary: (name: string, version: string) => t`${name} runs vCluster ${version}`,
  /** For example: `Flux HelmRelease team-a, 12 settings`. */
  importSummary: (sourceTitle: string, settingCountText: string) => t`${sourceTitle}, ${settingCountText}`,
  versionLabel: () => t`Running version`,
  versionHelp: () => t`The CHART column shows the running version:`,
  invalidVersionError: (oldest: string, newest: string) =>
    t`Enter the running version, such as ${newest}.0. The wizard supports ${oldest} to ${newest}.`,
  nameLabel: () => t`Name`,
  namespaceLabel: () => t`Namespace`,
  missingNamesHint: () => t`Without name and namespace, the commands have placeholders.`,
  prefilledFromCommentsHint: () =>
    t`Filled in from the comments of the file. Check that this is what is running.`,
  /** `do-not-commit` is the folder for the files with secrets. */
  settingsInSecondFileWarning: () =>
    t`Some settings are in a second file, in do-not-commit. To plan an upgrade, paste the output of helm get values instead.`,
  installerLabel: () => t`Installed with`,
  versionTooOld: () =>
    t`This page cannot plan an upgrade from a version before 0.20. Upgrade to 0.20 first, or start a new cluster from these values.`,
  openButton: () => t`Open`,
  startNewClusterButton: () => t`Start a new cluster from it`,

  draftsHeading: () => t`Drafts in this browser`,
  draftsExplanation: (maxCount: number) =>
    t`Your current work stays as a draft, without detected secrets. ${maxCount} drafts are kept, edited ones first.`,
  openDraftLabel: (release: string) => t`Open the draft of ${release}`,
  deleteButton: () => t`Delete`,
  deleteDraftLabel: (release: string) => t`Delete the draft of ${release}`,
  deleteAllButton: () => t`Delete all`,
  noDrafts: () => t`No drafts.`,
}
