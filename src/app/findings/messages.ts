import { pluralSuffix, t } from '../../i18n/index.ts'

// The texts of the Findings page.

export const findingsPageMessages = {
  title: () => t`Findings`,
  documentTitle: () => `${t`Findings`} - vCluster Wizard`,
  headingsBySeverity: {
    error: (count: number) => t`${count} error${pluralSuffix(count)}`,
    warning: (count: number) => (count === 1 ? t`1 warning` : t`${count} warnings`),
    info: (count: number) => (count === 1 ? t`1 note` : t`${count} notes`),
  },
  valuesToFillIn: (count: number) => (count === 1 ? t`1 value to fill in` : t`${count} values to fill in`),
  fillIn: () => t`Fill it in`,
  allSettings: () => t`All settings`,
  goToStep: (stepTitle: string) => t`Go to ${stepTitle}`,
  lineNumber: (line: number) => t`Line ${line}`,
  fixSeveral: (fixedCount: number, totalCount: number) => t`Fix ${fixedCount} of ${totalCount}`,
  fixedFindings: (titles: string) => t`This fixes: ${titles}`,
  /** Two steps of the form have another title while the user changes a running virtual cluster. */
  stepTitlesWhenRunning: { start: () => t`Changes`, install: () => t`Apply` } as Readonly<
    Partial<Record<string, () => string>>
  >,
  allRulesChecked: (chartMinor: string, teamRuleCount: number) =>
    teamRuleCount === 0
      ? t`All rules for chart ${chartMinor} were checked.`
      : t`All rules for chart ${chartMinor} and ${teamRuleCount} of your team were checked.`,
  unmetRequirement: () => t`This is required, but the pasted output shows that it is not so.`,
  showRequirement: () => t`Show the requirements`,
  checkHostCluster: () => t`Check the host cluster`,
}

export const acceptMessages = {
  listHeading: () => t`Accepted`,
  untilDate: (date: string) => t`until ${date}`,
  acceptedByTeam: () => t`Accepted by your team`,
  /** The list also shows the user's decision to start with fewer nodes than all pods need. */
  initialNodeCount: (nodeCount: number) =>
    nodeCount === 1 ? t`You start with 1 node.` : t`You start with ${nodeCount} nodes.`,
  noCurrentFindings: () => t`No findings at the moment.`,
  reportAgainButton: () => t`Report again`,
  reportAgainAriaLabel: (findingTitle: string) => t`Report again: ${findingTitle}`,
}
