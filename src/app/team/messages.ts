import { t } from '../../i18n/index.ts'

/** The dialog with the rules of a team. */
export const messages = {
  title: () => t`Team rules`,
  lead: () =>
    t`A file with your own rules, defaults and accepted findings: vcluster-wizard.yaml. It applies until you close this page.`,
  example: () => t`Example`,
  open: () => t`Open a file`,
  other: () => t`Open another file`,
  remove: () => t`Remove for this visit`,
  invalid: (name: string) => t`${name} is not valid, so none of it is used:`,
  line: (line: number, message: string) => t`Line ${line}: ${message}`,
  used: (name: string, rules: number) =>
    rules === 1 ? t`1 rule from ${name} is checked.` : t`${rules} rules from ${name} are checked.`,
  docs: () => t`Team documentation`,
  content: (name: string) => t`Content of ${name}`,
  unreadable: () => t`This file cannot be read.`,
}
