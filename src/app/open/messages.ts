import { t } from '../../i18n/index.ts'

// The texts of the view "Open existing".

export const messages = {
  title: () => t`Open an existing virtual cluster`,
  lead: () => t`Check, change or upgrade it. Nothing leaves your browser.`,
  toList: (count: number) => (count === 1 ? t`1 cluster` : t`${count} clusters`),
  text: () => t`Running configuration`,
  paste: () => t`Paste values, a HelmRelease, an Application, or the output of the commands below.`,
  chooseFiles: () => t`Choose files`,
  chooseFolder: () => t`Choose a folder`,
  orDrop: () => t`or drop them anywhere. A whole Git repository works too.`,
  showLine: (line: number) => t`Show line ${line}`,
  isError: () => t`Diagnose as an error`,
  whichOne: () => t`Which one?`,
  whichDistro: () => t`Which distribution are these values for?`,

  getIt: () => t`Get it from the cluster`,
  firstCommand: () => t`The first command shows NAME and NAMESPACE. Paste its output to fill them in.`,
  listed: (count: number) =>
    count === 1
      ? t`Helm lists 1 virtual cluster. Run these two commands and paste their output.`
      : t`Helm lists ${count} virtual clusters. Choose one, run these two commands and paste their output.`,
  gitIsBetter: () => t`With Flux or Argo CD, use the file from Git: it keeps your comments.`,
  listAll: () => t`List all your virtual clusters`,

  found: (name: string, version: string) => t`${name} runs vCluster ${version}`,
  /** For example: `Flux HelmRelease team-a, 12 settings`. */
  read: (sourceTitle: string, settingCountText: string) => t`${sourceTitle}, ${settingCountText}`,
  version: () => t`Running version`,
  required: () => t`required`,
  versionHelp: () => t`The CHART column shows the running version:`,
  badVersion: (oldest: string, newest: string) =>
    t`Enter the running version, such as ${newest}.0. The wizard supports ${oldest} to ${newest}.`,
  name: () => t`Name`,
  namespace: () => t`Namespace`,
  withoutNames: () => t`Without name and namespace, the commands have placeholders.`,
  offered: () => t`Filled in from the comments of the file. Check that this is what is running.`,
  secondFile: () =>
    t`Some settings are in a second file, in do-not-commit. To plan an upgrade, paste the output of helm get values instead.`,
  installedBy: () => t`Installed with`,
  tooOld: () =>
    t`This page cannot plan an upgrade from a version before 0.20. Upgrade to 0.20 first, or start a new cluster from these values.`,
  open: () => t`Open`,
  startAnew: () => t`Start a new cluster from it`,

  drafts: () => t`Drafts in this browser`,
  draftsLead: (maxCount: number) =>
    t`Your current work stays as a draft, without detected secrets. The last ${maxCount} drafts are kept.`,
  openDraft: (release: string) => t`Open the draft of ${release}`,
  remove: () => t`Delete`,
  removeDraft: (release: string) => t`Delete the draft of ${release}`,
  removeAll: () => t`Delete all`,
  noDrafts: () => t`No drafts.`,
}
