import { t } from '../../i18n/index.ts'

// The texts of the Troubleshoot page.

export const messages = {
  /** The title never depends on what the user pasted, because browsers keep titles in their history. */
  pageTitle: () => `${t`Troubleshoot`} - vCluster Wizard`,
  title: () => t`What is broken?`,
  paste: () => t`Paste what you see`,
  stays: () => t`It stays in your browser.`,
  examples: () => t`Pods, events, a log line, or an error from Helm, Flux, Argo CD or kubectl`,
  find: () => t`Find the cause`,
  orChoose: () => t`Or choose a symptom`,

  comparedWith: (name: string) => t`Answers also use the settings of ${name}, which is open in Configure.`,

  comparedWithValues: () => t`Answers also use the values that are open in Configure.`,
  chooseFile: () => t`Choose a file`,
  reading: () => t`Reading the text…`,
  longText: (formattedCount: string) => t`${formattedCount} characters of text`,
  remove: () => t`Remove`,
  problems: {
    'too-long': () => t`The text is longer than 20 MiB. Use only its end.`,
    'too-long-together': () =>
      t`Together with the earlier text, this is longer than 20 MiB. Edit that text first.`,
    'no-text': () => t`This is not a text file.`,
    failed: () => t`The text could not be read. Reload the page, or use only the end of the text.`,
  },

  healthy: () => t`Healthy`,
  harmless: () => t`Harmless lines`,
  seeElse: () => t`Seeing something else?`,
  likely: () => t`Similar to your text`,
  chooseInstead: () => t`Or choose what you see`,

  back: () => t`Back to the question`,
  name: () => t`Name of the virtual cluster`,
  namespace: () => t`Namespace`,
  expected: (result: string) => t`Expected: ${result}`,
  confirm: () => t`To confirm, run this command.`,
  somethingElse: () => t`The command shows something else`,
  previous: () => t`Previous cause`,
  never: () => t`What not to do`,
  changesCluster: () => t`This changes the cluster. Run it only if the check above confirms the cause.`,
  toDo: () => t`What to do`,
  setting: () => t`Setting`,
  showSetting: () => t`Show the setting`,
  openSetting: (name: string, value: string) => t`${name}: ${value}. Show the setting`,
  whatIf: () => t`Show what still works`,
  inRunbook: () => t`Show the commands in the runbook`,
  openFile: () => t`Open your values file`,
  also: () => t`Also seen`,
  applied: (fixTitle: string) => t`Applied: ${fixTitle}`,
  undo: () => t`Undo`,

  runThis: () => t`Run this and paste the output`,
  addOutput: () => t`Add its output`,
  pasteError: () => t`Paste the error message`,
  output: () => t`Output`,
  noneLeft: () => t`The cause is not known yet`,
  onlyShows: (meaning: string) => t`This only shows: ${meaning}`,
  noKnown: () => t`No known error matches this message.`,
  from: (programName: string, line: number) => t`${programName}, line ${line}`,
  line: (line: number) => t`Line ${line}`,
  noneLeftHelp: () => t`The output of this command may show it.`,
}
