import { t } from '../../i18n/index.ts'
import type { OptionalFactId } from '../../core/index.ts'

// The texts of the dialog "Host cluster": for the check with kubectl, for facts that the user enters by hand,
// and for the list of requirements.

/** For checking the host cluster with pasted kubectl output. */
export const hostCheckMessages = {
  title: () => t`Host cluster`,
  titleForRunningCluster: () => t`Check the host cluster`,
  done: () => t`Done`,
  commandIsReadOnly: () => t`This command is read-only.`,
  commandsAreReadOnly: () => t`These commands are read-only.`,
  commandScopeForRunningCluster: () =>
    t`The commands read nodes, classes and namespaces, and the pods and volume claims of virtual clusters. No Secrets.`,
  runCommand: () => t`Run this against the host cluster`,
  showWholeCommand: () => t`Show the whole command`,
  showLess: () => t`Show less`,
  pasteOutput: () => t`Paste the output`,
  outputStaysInBrowser: () => t`The output stays in your browser.`,
  commandScope: () =>
    t`The command reads nodes, storage, priority, ingress and runtime classes, disk drivers, and namespaces with their quotas and limits. No Secrets, no pods.`,
  checkButton: () => t`Check the host cluster`,
  virtualClusterOutputError: () =>
    t`These are the nodes of a virtual cluster, not those of its host. Run "vcluster disconnect", then run the command again.`,

  unreadableOutputError: () =>
    t`This is not the output of the command, or a part of it is missing. Run the command again, and paste everything that it prints.`,
  checkedCluster: (cluster: string) => t`Checked: ${cluster}`,

  kubernetes: (version: string) => `Kubernetes ${version}`,
  nodes: (count: number) => (count === 1 ? t`1 node` : t`${count} nodes`),
  usableNodes: (count: number) => (count === 1 ? t`1 usable node` : t`${count} usable nodes`),
  nodesInZones: (nodesText: string, zoneCount: number) =>
    zoneCount === 1 ? t`${nodesText} in 1 zone` : t`${nodesText} in ${zoneCount} zones`,
  zones: (count: number) => (count === 1 ? t`1 zone` : t`${count} zones`),
  unnamedCluster: () => t`Host cluster`,
  checkedJustNow: () => t`checked just now`,
  checkedAgo: (when: string) => t`checked ${when}`,
  unknownFacts: (facts: string) => t`Not known: ${facts}.`,
  factNames: {
    platform: () => t`host platform`,
    zones: () => t`zones`,
  },
  notFullyRead: () => t`not fully read`,
  overriddenByAnswers: (answers: string) => t`Your own answers are used instead: ${answers}.`,
  forget: () => t`Forget`,
  forgetAll: () => t`Forget the result of the check`,
}

/** For the fields in which the user states facts by hand. */
export const manualFactMessages = {
  title: () => t`Or enter the details yourself`,
  notSure: () => t`Not sure`,
  notKnown: () => t`Not known`,
  facts: {
    platform: () => ({ title: t`Runs on`, help: t`Decides which storage classes to expect.` }),
    nodes: () => ({ title: t`Nodes`, help: t`How many can run these pods?` }),
    zones: () => ({ title: t`Zones`, help: t`Only zones in the label topology.kubernetes.io/zone count.` }),
    kubeVersion: () => ({ title: t`Kubernetes version`, help: t`"kubectl version" shows it.` }),
    licence: () => ({ title: t`Licence`, help: t`Your vCluster Platform plan.` }),
  } satisfies Record<OptionalFactId, () => { readonly title: string; readonly help: string }>,
  assumedKubeVersion: (version: string) => t`${version}, assumed`,
  virtualClusterCanMatchVersion: () => t`The virtual cluster can run the same version.`,
}

/** For the list of what the host cluster must have. */
export const hostRequirementMessages = {
  title: () => t`Requirements`,
  notChecked: () => t`Not checked`,
  confirmed: () => t`Confirmed by you`,
  found: () => t`Found`,
  largeEnough: () => t`Large enough; other pods not counted`,
  missing: () => t`Missing`,
  createdByInstall: () => t`Install creates it`,
  howToCheck: () => t`How to check it`,
  ifMissing: () => t`If it is missing:`,
  howToAdd: () => t`How to add it`,
}
