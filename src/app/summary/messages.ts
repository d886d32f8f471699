import { t } from '../../i18n/index.ts'

// The texts of the summary of a configuration, and of the comparison of two summaries.

export const messages = {
  summary: () => t`Summary`,
  change: () => t`Change`,
  changeRow: (title: string) => t`Change: ${title}`,
  lines: (count: number) => t`${count} lines`,
  outside: (count: number) =>
    count === 1 ? t`1 setting outside the steps` : t`${count} settings outside the steps`,
  copy: () => t`Copy as Markdown`,
  together: (footprint: string) => t`Together: ${footprint}`,
  needsPlatform: () => t`Needs vCluster Platform`,

  changes: () => t`Changes`,
  setting: () => t`Setting`,
  needs: (newFootprint: string, oldFootprint: string) =>
    t`It needs ${newFootprint} instead of ${oldFootprint}.`,
  nodes: (count: number) => (count === 1 ? t`1 node` : t`${count} nodes`),
  noNewWarnings: () => t`No new warnings.`,
  newFindings: (titles: string) => t`New findings: ${titles}.`,
  changedLines: () => t`The changed lines`,
  withDefaults: () => t`with chart defaults`,
  same: () => t`What stays the same`,
}
