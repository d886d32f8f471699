import { t } from '../../i18n/index.ts'

/** The texts of the dialog "Team rules", which shows or opens a file with a team's own rules and defaults. */
export const messages = {
  title: () => t`Team rules`,
  introduction: () =>
    t`A file with your own rules, defaults and accepted findings: vcluster-wizard.yaml. It applies until you close this page.`,
  example: () => t`Example`,
  openFile: () => t`Open a file`,
  openAnotherFile: () => t`Open another file`,
  removeFile: () => t`Remove for this visit`,
  invalidFile: (fileName: string) => t`${fileName} is not valid, so none of it is used:`,
  problemAtLine: (line: number, message: string) => t`Line ${line}: ${message}`,
  checkedRuleCount: (fileName: string, ruleCount: number) =>
    ruleCount === 1
      ? t`1 rule from ${fileName} is checked.`
      : t`${ruleCount} rules from ${fileName} are checked.`,
  documentationLink: () => t`Team documentation`,
  fileContentLabel: (fileName: string) => t`Content of ${fileName}`,
  unreadableFile: () => t`This file cannot be read.`,
}
