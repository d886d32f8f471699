import { inlineCommand, type Installer, toolNames } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'

/** Messages about an installed virtual cluster. */
export const messages = {
  runsNow: () => t`Open an existing virtual cluster`,
  toClusters: (count: number) => (count > 1 ? t`${count} clusters` : t`List all your virtual clusters`),
  runsNowLead: () => t`Paste values, a HelmRelease, an Application or Helm output. It stays in this browser.`,
  file: () => t`Running configuration`,
  choose: () => t`Choose a file`,
  getIt: () => t`Get it from the cluster`,
  getItCommand: () => t`command that prints the running configuration`,
  gitIsBetter: () => t`With Flux or Argo CD, use the file from Git: it keeps your comments.`,
  found: (name: string, version: string, tool: string) =>
    t`${name} runs vCluster ${version}, installed with ${tool}`,
  foundRelease: (name: string, version: string) => t`${name} runs vCluster ${version}`,
  whichVersion: () => t`Which version is running?`,
  orDrop: () => t`or drop it anywhere`,
  showLine: (line: number) => t`Show line ${line}`,
  isError: () => t`Diagnose as an error`,
  whichOne: () => t`Which one?`,
  whichDistro: () => t`Which distribution are these values for?`,
  read: (title: string, settings: string) => t`${title}, ${settings}`,
  name: () => t`Name`,
  namespace: () => t`Namespace`,
  installedBy: () => t`Installed with`,
  what: () => t`What do you want to do?`,
  upgradeTo: (version: string) => t`Upgrade to ${version}`,
  upgradeHelp: () => t`See the changes and the steps`,
  changeSettings: () => t`Change settings`,
  changeHelp: (version: string) => t`Stay on ${version} for now`,
  startAnew: () => t`Start a new cluster from it`,
  anewHelp: () => t`Another cluster, same settings`,
  takeHere: () => t`Apply the settings on this page`,
  hereHelp: () => t`Change the running cluster to match them`,

  release: () => t`Name, purpose, tool`,
  assumed: (name: string) => t`${name}, assumed`,
  changesTo: (name: string) => t`Changes to ${name}`,
  runs: (version: string, tool: string) => t`Runs <b>${version}</b>, installed with ${tool}`,
  replace: () => t`Replace`,
  goesTo: () => t`Target version`,
  loading: () => t`Calculating changes`,
  same: () => t`No changes to the running cluster`,
  sameHelp: () => t`Choose a version or change a setting to see the steps here.`,
  more: () => t`More`,
  itself: () => 'vCluster',
  becomes: () => t`becomes`,
  seeIt: () => t`Show as`,
  values: () => t`values`,
  groups: {
    'take-back': () => t`Revert`,
    refused: () => t`Rejected`,
    restarts: () => t`Restarts`,
    'at-once': () => t`Immediate`,
  },

  whichHost: () => t`Which Kubernetes version does the host cluster run?`,
  whyHost: () => t`On this upgrade path, the virtual cluster follows the host version and may be downgraded.`,
  stops: () => t`Intermediate versions`,
  theirValues: () => t`Files for each version (zip)`,
  onlyValues: () =>
    t`The values cannot be changed where they are in your file, so the zip file contains only the values.`,
  versionElsewhere: () => t`The chart version is not in your file: change it where it is.`,
  copyRequest: () => t`Copy for the pull request`,
  plainSteps: (count: number) => t`${count} routine steps`,
  otherDefaults: (version: string) => t`other changed defaults in ${version}`,
  installedBefore: () => t`Was it installed before 0.33?`,
  whyInstalled: () => t`This determines whether a different store is rejected or starts empty.`,
  yes: () => t`yes`,
  no: () => t`no`,
  nothingToDo: () => t`Nothing to do`,
  onTheLeft: () => t`The steps below depend on it.`,
}

/** Command that prints the config Secret of a release with its version, name and all values. */
export const configSecretCommand = (name: string, namespace: string): string =>
  inlineCommand('kubectl get', `secret/vc-config-${name}`, ['--output', 'yaml'], ['--namespace', namespace])

/** Name of the tool that installs a release. */
export const toolName = (installer: Pick<Installer, 'tool'> | undefined): string =>
  toolNames[installer?.tool ?? 'helm']
