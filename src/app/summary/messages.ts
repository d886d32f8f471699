import { pluralSuffix, t } from '../../i18n/index.ts'

// The texts of the summary of a configuration, and of the comparison of two summaries.

export const messages = {
  noBackups: () => t`No backups.`,
  noBackupsOfNamespace: () => t`No backups. Deleting the namespace loses all data.`,
  backupsInNamespace: () => t`Deleting the namespace loses all data and its backups.`,
  summary: () => t`Summary`,
  errorCount: (count: number) => t`${count} error${pluralSuffix(count)}`,
  warningCount: (count: number) => t`${count} warning${pluralSuffix(count)}`,
  changeButton: () => t`Change`,
  changeButtonLabel: (title: string) => t`Change: ${title}`,
  lineCount: (count: number) => t`${count} lines`,
  settingsOutsideSteps: (count: number) =>
    count === 1 ? t`1 setting outside the steps` : t`${count} settings outside the steps`,
  copyAsMarkdown: () => t`Copy as Markdown`,
  totalFootprint: (footprint: string) => t`Together: ${footprint}`,
  needsPlatform: () => t`Needs vCluster Platform`,

  changesCaption: () => t`Changes`,
  settingColumn: () => t`Setting`,
  footprintChange: (newFootprint: string, oldFootprint: string) =>
    t`It needs ${newFootprint} instead of ${oldFootprint}.`,
  nodeCount: (count: number) => (count === 1 ? t`1 node` : t`${count} nodes`),
  noNewWarnings: () => t`No new warnings.`,
  newFindings: (titles: string) => t`New findings: ${titles}.`,
  changedLines: () => t`The changed lines`,
  withDefaults: () => t`with chart defaults`,
  unchangedHeading: () => t`What stays the same`,
}
