import { t } from '../../i18n/index.ts'

/** The texts of the dialog "Team rules", which shows or opens a file with a team's own rules and defaults. */
export const messages = {
  title: () => t`Team rules`,
  lead: () =>
    t`A file with your own rules, defaults and accepted findings: vcluster-wizard.yaml. It applies until you close this page.`,
  example: () => t`Example`,
  open: () => t`Open a file`,
  other: () => t`Open another file`,
  remove: () => t`Remove for this visit`,
  invalid: (fileName: string) => t`${fileName} is not valid, so none of it is used:`,
  line: (line: number, message: string) => t`Line ${line}: ${message}`,
  used: (fileName: string, ruleCount: number) =>
    ruleCount === 1
      ? t`1 rule from ${fileName} is checked.`
      : t`${ruleCount} rules from ${fileName} are checked.`,
  docs: () => t`Team documentation`,
  content: (fileName: string) => t`Content of ${fileName}`,
  unreadable: () => t`This file cannot be read.`,
}
