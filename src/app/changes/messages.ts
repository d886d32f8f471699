import { t } from '../../i18n/index.ts'

/** The texts of the Changes and Apply steps, which edit a running virtual cluster. */
export const messages = {
  // The overview of what changes, and of the effects.
  release: () => t`Name, purpose and tool`,
  unnamed: () => t`not confirmed`,
  whyNames: () => t`Until you confirm name and namespace, the commands have placeholders.`,
  confirmNames: () => t`Confirm name and namespace`,
  newFindings: () => t`New with this change`,
  upgradeTo: (version: string) => t`Upgrade to ${version}`,
  inBetween: (version: string, defect: string) => t`On the way, in ${version}: ${defect}`,
  changesTo: (name: string) => t`Changes to "${name}"`,
  runs: (version: string, tool: string) => t`It runs vCluster ${version}, installed with ${tool}.`,
  openAnother: () => t`Open another`,
  goesTo: () => t`Target version`,
  loading: () => t`Calculating changes`,
  same: () => t`No changes to the running cluster`,
  sameHelp: () => t`Choose a version or change a setting to see the steps here.`,
  unknown: () => t`Effect unknown`,
  unknownHelp: () =>
    t`Some values were left out of this URL or file, so applying it may remove them from the cluster. Use a link from Share, or start from the running values.`,
  installerClosed: (tool: string) =>
    t`Your files for ${tool} are not open. Their other fields can change how it applies this.`,
  pasteRunning: () => t`Paste the running values`,
  more: () => t`More`,
  itself: () => 'vCluster',
  becomes: () => t`becomes`,
  whatChanges: () => t`What changes`,
  showAsYaml: () => t`Show as YAML`,
  setting: () => t`Setting`,
  change: () => t`Old and new`,
  effect: () => t`Effect`,
  notKnown: () => t`Not known`,
  appliesImmediately: () => t`Applies immediately.`,
  appliesWithRestart: () => t`Applies with a restart.`,

  // The upgrade plan and its questions.
  whichHost: () => t`Which Kubernetes version does the host cluster run?`,
  whyHost: () => t`On this upgrade path, the virtual cluster follows the host version and may be downgraded.`,
  stops: () => t`Intermediate versions`,
  theirValues: () => t`Changed values (zip)`,
  saveFiles: (names: string) =>
    t`Download "Changed values" in the wizard, and unpack it in the current directory: ${names}.`,
  copyRequest: () => t`Copy for the pull request`,
  otherDefaults: (version: string) => t`Other changed defaults in ${version}`,
  installedBefore: () => t`Was it installed before 0.33?`,
  whyInstalled: () =>
    t`Older virtual clusters refuse to start with a different store. Newer ones start without their data.`,
  yes: () => t`yes`,
  no: () => t`no`,
  nothingToDo: () => t`Nothing to do`,
  onTheLeft: () => t`The steps below depend on it.`,
}
