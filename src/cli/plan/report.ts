import {
  effectGroups,
  formatEffectGroupTitle,
  type ChangedValueRow,
  getChartMinor,
  describeUncheckedVersions,
} from '../../core/cluster/changes/index.ts'
import { formatPath, isInSupport, isOnlyForNewClusters } from '../../core/index.ts'
import type { PlanReportWarning, PlanStep } from '../../operate/plan/plan.ts'
import {
  formatPullRequestComment,
  collectQuotesOfChange,
  hideQuotesInStep,
  describeUncheckedField,
  formatFieldChange,
  formatLocation,
  getUncheckedFieldsTitle,
  formatGroupNote,
  getIncompleteValuesWarning,
  describeVersionSupport,
  formatPlannedChangeTitle,
} from '../../repositories/index.ts'
import { listOutdatedListRemarks } from '../input/built-in-charts.ts'
import type { PlanSuccess } from '../operations/plan.ts'
import { formatColumns, toLogSafeText, toPrintableLine } from '../safe-text.ts'
import type { ChangeDetails } from './change.ts'
import { formatReplacement } from './replacement.ts'
import { describeVersionsFromComments } from './header-comments.ts'
import { escapeMarkdownText } from '../../core/text/markdown.ts'

// Formats the result of `plan` for one change: the changed settings with their effects, what was not checked,
// and the numbered steps.

/** The lines of a paragraph in the text report. An empty paragraph is left out. */
type Paragraph = readonly string[]

/** Formats the plan as text, or as Markdown for a pull request comment. The result ends with a newline. */
export function formatPlan({ details: change }: PlanSuccess, format: 'text' | 'markdown' = 'text'): string {
  if (change.kind === 'replacement') return toLogSafeText(formatReplacement(change, format))
  const report = format === 'markdown' ? formatPlanMarkdown(change) : formatPlanText(change)
  return toLogSafeText(report)
}

function formatPlanMarkdown(change: ChangeDetails): string {
  const changedFiles = change.file ? [change.file] : []
  const warnings = change.warnings.map((warning) => escapeMarkdownText(formatWarning(warning)))
  const remarks = [
    ...describeAssumptions(change),
    ...warnings,
    ...listVersionRemarks(change),
    ...change.rebuildRemarks.map(escapeMarkdownText),
  ]
  return formatPullRequestComment(change, changedFiles, remarks)
}

function formatPlanText(change: ChangeDetails): string {
  const paragraphs: readonly Paragraph[] = [
    formatUnreadableValues(change),
    [toPrintableLine(formatPlannedChangeTitle(change, change.rows))],
    ...describeAssumptions(change).map((assumption) => [assumption]),
    formatInstallerChanges(change),
    ...effectGroups.map((group) => formatEffectGroup(group, change)),
    formatUncheckedVersions(change),
    formatUncheckedFields(change),
    ...change.warnings.map((warning) => [toPrintableLine(formatWarning(warning))]),
    ...listVersionRemarks(change).map((remark) => [remark]),
    change.rebuildRemarks.map(toPrintableLine),
  ]
  const quotes = collectQuotesOfChange(change)
  const paragraphTexts = [
    ...paragraphs.map((lines) => lines.map(quotes.hideInMessage)),
    ...formatSteps(change.plan.stepsForDisplay.map((step) => hideQuotesInStep(step, quotes))),
  ]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
  return `${paragraphTexts.join('\n\n')}\n`
}

export function formatWarning({ rule, chart, message }: PlanReportWarning): string {
  return `Warning for ${chart}: ${message} (${rule})`
}

/** Says what the plan assumes about the running release, and which option sets it. */
function describeAssumptions(change: ChangeDetails): readonly string[] {
  // A chart version may have been read from the comment at the top of a values file, which can be outdated.
  const sentences = [...describeVersionsFromComments(change.versionsFromComments)]
  // `assumed` lists what neither the files nor the options tell: the version, the name or the namespace.
  if (change.assumed.includes('version')) {
    sentences.push(
      `The running version is not known. This plan assumes ${change.from.catalog.chartVersion}, and is wrong for any other. Set it with --from-chart.`,
    )
  }
  if (change.assumed.includes('patch')) {
    sentences.push(
      `The running patch release is not known. This plan assumes ${change.from.catalog.chartVersion}. Set it with --from-chart.`,
    )
  }
  const placeholders = listPlaceholders(change)
  if (placeholders.length > 0) {
    const words = placeholders.map(({ word }) => word).join(' and ')
    const options = placeholders.map(({ option }) => option).join(' and ')
    sentences.push(`Replace ${words} in the commands, or set ${options}.`)
  }
  return sentences
}

/** A word that stands for an unknown value in the printed commands, and the option that sets the value. */
interface Placeholder {
  readonly word: string
  readonly option: string
}

function listPlaceholders({
  assumed,
  from: runningRelease,
  plan,
  isRebuild,
}: ChangeDetails): readonly Placeholder[] {
  if (plan.upgrades.length === 0 && !isRebuild) return []
  const placeholders: Placeholder[] = []
  if (assumed.includes('name')) placeholders.push({ word: 'NAME', option: '--name' })
  // Standalone and Docker run without a host cluster, and so without a namespace.
  const hasHostCluster = !runningRelease.deploymentMode
  if (assumed.includes('namespace') && hasHostCluster)
    placeholders.push({ word: 'NAMESPACE', option: '--namespace' })
  return placeholders
}

const hostVersionQuestion =
  'Which Kubernetes version does the host cluster run? During this upgrade, the virtual cluster follows it, which may be a downgrade. Set it with --kube-version.'

/** Asks for the Kubernetes version if it matters, and says how well the new chart version is supported. */
function listVersionRemarks(change: ChangeDetails): readonly string[] {
  const { from: runningRelease, to: newRelease } = change
  const runningMinor = getChartMinor(runningRelease)
  const newMinor = getChartMinor(newRelease)
  const remarks: string[] = []
  if (change.plan.dependsOnHostVersion) remarks.push(hostVersionQuestion)
  if (change.newChartSupport) remarks.push(describeVersionSupport(newMinor, change.newChartSupport))
  const isDiscouragedUpgrade = runningMinor !== newMinor && isOnlyForNewClusters(newMinor)
  if (isDiscouragedUpgrade) {
    remarks.push(
      change.newChartSupport && !isInSupport(change.newChartSupport)
        ? `vCluster ${newMinor} was released for new virtual clusters only.`
        : `vCluster ${newMinor} is recommended for new virtual clusters only.`,
    )
  }
  return [...remarks, ...listOutdatedListRemarks()]
}

/** Warns about values that a file only refers to, and that the plan could not read. */
function formatUnreadableValues({ unreadableValuesNotes }: ChangeDetails): Paragraph {
  if (unreadableValuesNotes.length === 0) return []
  return [getIncompleteValuesWarning(), ...unreadableValuesNotes.map(formatItem)]
}

function formatInstallerChanges({ installerReport }: ChangeDetails): Paragraph {
  if (installerReport.changes.length === 0) return []
  const lines = installerReport.changes.flatMap((fieldChange) => [
    formatItem(`${formatFieldChange(fieldChange)} (${formatLocation(fieldChange)})`),
    formatItemDetail(fieldChange.explanation),
  ])
  return ['Installer', ...lines]
}

/** Lists the changed values that have one kind of effect, under the title of that group. */
function formatEffectGroup(group: ChangedValueRow['group'], change: ChangeDetails): Paragraph {
  const changedValues = change.rows.filter((row) => row.group === group)
  if (changedValues.length === 0) return []
  const heading = `${formatEffectGroupTitle(group, change.effects)}. ${formatGroupNote(group, change)}`
  return [heading.trimEnd(), ...changedValues.flatMap(formatChangedValue)]
}

function formatChangedValue(row: ChangedValueRow): readonly string[] {
  // For a setting that the new version renames or removes, the explanation is enough.
  if (row.isMigratedSetting) return [formatItem(row.explanation)]
  // A row without a path is about the version of vCluster.
  const subject = row.path ? formatPath(row.path) : 'vCluster'
  const explanations = [row.explanation, ...row.furtherExplanations].filter((text) => text !== '')
  return [formatItem(`${subject}: ${row.before} -> ${row.after}`), ...explanations.map(formatItemDetail)]
}

function formatUncheckedVersions({ from, to }: ChangeDetails): Paragraph {
  const lines = describeUncheckedVersions(from, to)
  return lines.length === 0 ? [] : [getUncheckedFieldsTitle(), ...lines.map(formatItem)]
}

function formatUncheckedFields({ installerReport }: ChangeDetails): Paragraph {
  if (installerReport.uncheckedFields.length === 0) return []
  const heading = `${getUncheckedFieldsTitle()}. These fields can change how the installer applies this.`
  return [
    heading,
    ...installerReport.uncheckedFields.map((field) => formatItem(describeUncheckedField(field))),
  ]
}

function formatItem(text: string): string {
  return `  ${toPrintableLine(text)}`
}

function formatItemDetail(text: string): string {
  return `    ${toPrintableLine(text)}`
}

function formatSteps(steps: readonly PlanStep[]): readonly Paragraph[] {
  if (steps.length === 0) return []
  const stepParagraphs = steps.map(({ title, blocks }, index) => [
    `${index + 1}. ${toPrintableLine(title)}`,
    ...blocks.flatMap(formatStepBlock),
  ])
  return [['Plan'], ...stepParagraphs]
}

/** The text of a step lines up with its title, after the number. Its commands are indented further. */
const stepTextIndent = '   '
const stepCommandIndent = '     '

function formatStepBlock(block: PlanStep['blocks'][number]): readonly string[] {
  if (block.kind === 'command') {
    const lines = block.text.split('\n').map((line) => stepCommandIndent + line)
    if (block.note) lines.push(stepTextIndent + toPrintableLine(block.note))
    return lines
  }
  if (block.kind === 'list') return block.items.map((item) => `${stepTextIndent}- ${toPrintableLine(item)}`)
  if (block.kind === 'table') return [formatStepTable([block.head, ...block.rows])]
  return [stepTextIndent + toPrintableLine(block.text)]
}

function formatStepTable(rows: readonly (readonly string[])[]): string {
  // Columns are two spaces apart, so a first column of one space lines the table up with the text of the
  // step.
  const indentCell = ' '
  const table = formatColumns(rows.map((row) => [indentCell, ...row]))
  // The lines of a paragraph have no line break at their end.
  return table.replace(/\n$/, '')
}
