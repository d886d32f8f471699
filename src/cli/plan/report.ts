import {
  effectGroups,
  formatEffectGroupTitle,
  type ChangedValueRow,
} from '../../core/cluster/changes/index.ts'
import { formatPath, isOnlyForNewClusters } from '../../core/index.ts'
import type { NewWarning, PlanStep } from '../../core/operate/plan/plan.ts'
import { escapeMarkdownText } from '../../core/operate/runbook/runbook.ts'
import {
  formatChangeMarkdown,
  describeUncheckedField,
  formatFieldChange,
  formatLocation,
  getUncheckedFieldsTitle,
  formatGroupNote,
  getIncompleteValuesWarning,
  describeVersionSupport,
  formatChangeTitle,
} from '../../repositories/index.ts'
import type { PlanOutcome } from '../operations/plan.ts'
import { formatColumns, toLogSafeText, toPrintableLine } from '../safe-text.ts'
import type { ChangeDetails } from './change.ts'
import { formatReplacement } from './replacement.ts'
import { describeHeaderVersions } from './sides.ts'

// Prints the plan for one change: the changed settings with their effects, what was not checked, and the
// numbered steps.

export const formatWarning = ({ rule, chart, message }: NewWarning): string =>
  `Warning for ${chart}: ${message} (${rule})`

const hostQuestion =
  'Which Kubernetes version does the host cluster run? During this upgrade, the virtual cluster follows it, which may be a downgrade. Set it with --kube-version.'

/** Lists what the plan assumes about the running release, each with the option that sets it. */
function listAssumptions({ assumed, versionsFromComments, from, plan }: ChangeDetails): readonly string[] {
  // Names matter only for the commands of an upgrade. Standalone and Docker (`deploymentMode`) need no
  // namespace.
  const hasHostCluster = !from.deploymentMode
  const unknownNames =
    plan.upgrades.length === 0
      ? []
      : assumed.filter((part) => part === 'name' || (part === 'namespace' && hasHostCluster))
  return [
    ...describeHeaderVersions(versionsFromComments),
    ...(assumed.includes('version')
      ? [
          `The running version is not known. This plan assumes ${from.catalog.chartVersion}, and is wrong for any other. Set it with --from-chart.`,
        ]
      : []),
    ...(unknownNames.length > 0
      ? [
          `Replace ${unknownNames.map((part) => part.toUpperCase()).join(' and ')} in the commands, or set ${unknownNames.map((part) => `--${part}`).join(' and ')}.`,
        ]
      : []),
  ]
}

/** Lists the open questions of the plan, and says how long the target version is supported. */
const listPlanNotes = ({
  plan: { dependsOnHostVersion },
  from,
  to,
  newChartSupport,
}: ChangeDetails): readonly string[] => [
  ...(dependsOnHostVersion ? [hostQuestion] : []),
  ...(newChartSupport ? [describeVersionSupport(to.catalog.minor, newChartSupport)] : []),
  ...(from.catalog.minor !== to.catalog.minor && isOnlyForNewClusters(to.catalog.minor)
    ? [`vCluster ${to.catalog.minor} is recommended for new virtual clusters only.`]
    : []),
]

/** The result of `plan` as text, or as Markdown for a pull request comment; ends with a newline. */
export function formatPlan({ details }: PlanOutcome, format: 'text' | 'markdown' = 'text'): string {
  if (details.kind === 'replacement') return toLogSafeText(formatReplacement(details, format))
  return toLogSafeText(format === 'markdown' ? formatPlanMarkdown(details) : formatPlanText(details))
}

const formatPlanMarkdown = (change: ChangeDetails): string =>
  formatChangeMarkdown(change, change.file ? [change.file] : [], [
    ...listAssumptions(change),
    ...change.warnings.map((warning) => escapeMarkdownText(formatWarning(warning))),
    ...listPlanNotes(change),
  ])

/** A row without a path is about the version of vCluster. */
const formatRowPath = ({ path }: ChangedValueRow): string => (path ? formatPath(path) : 'vCluster')

function formatPlanText(change: ChangeDetails): string {
  const { plan, missing, rows, installer } = change
  const sections = effectGroups.flatMap((group) => {
    const groupRows = rows.filter((row) => row.group === group)
    if (groupRows.length === 0) return []
    return [
      `\n${formatEffectGroupTitle(group, change.effects)}. ${formatGroupNote(group, change)}`.trimEnd(),
      ...groupRows.flatMap(formatRow),
    ]
  })
  const steps = plan.stepsForDisplay.flatMap((step, index) => [
    '',
    `${index + 1}. ${toPrintableLine(step.title)}`,
    ...formatStep(step),
  ])
  return [
    ...(missing.length > 0
      ? [getIncompleteValuesWarning(), ...missing.map((note) => `  ${toPrintableLine(note)}`), '']
      : []),
    toPrintableLine(formatChangeTitle(change, rows)),
    ...listAssumptions(change).flatMap((note) => ['', note]),
    ...formatSection(
      'Installer',
      installer.changes.flatMap((field) => [
        `  ${toPrintableLine(`${formatFieldChange(field)} (${formatLocation(field)})`)}`,
        `    ${toPrintableLine(field.explanation)}`,
      ]),
    ),
    ...sections,
    ...formatSection(
      `${getUncheckedFieldsTitle()}. These fields can change how the installer applies this.`,
      installer.uncheckedFields.map((field) => `  ${toPrintableLine(describeUncheckedField(field))}`),
    ),
    ...change.warnings.flatMap((warning) => ['', toPrintableLine(formatWarning(warning))]),
    ...listPlanNotes(change).flatMap((note) => ['', note]),
    ...(steps.length > 0 ? ['\nPlan', ...steps] : []),
    '',
  ].join('\n')
}

const formatSection = (title: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : ['', title, ...lines]

function formatRow(row: ChangedValueRow): readonly string[] {
  // For a setting that the new version renames or removes, the explanation says it all.
  if (row.isMigratedSetting) return [`  ${toPrintableLine(row.explanation)}`]
  const effectTexts = [row.explanation, ...row.furtherExplanations].filter((text) => text !== '')
  return [
    `  ${toPrintableLine(`${formatRowPath(row)}: ${row.before} -> ${row.after}`)}`,
    ...effectTexts.map((text) => `    ${toPrintableLine(text)}`),
  ]
}

const formatStep = ({ blocks }: PlanStep): readonly string[] =>
  blocks.flatMap((block) => {
    if (block.kind === 'command')
      return [
        ...block.text.split('\n').map((line) => `     ${line}`),
        ...(block.note ? [`   ${toPrintableLine(block.note)}`] : []),
      ]
    if (block.kind === 'list') return block.items.map((item) => `   - ${toPrintableLine(item)}`)
    if (block.kind !== 'table') return [`   ${toPrintableLine(block.text)}`]
    // A blank first column indents the table, and its final newline is dropped.
    const indentedRows = [block.head, ...block.rows].map((row) => [' ', ...row])
    return [formatColumns(indentedRows).slice(0, -1)]
  })
