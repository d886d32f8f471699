import { t } from '../../../i18n/index.ts'
import { findEtcdChange, findKubernetesChange } from '../../cluster/changes/image-versions.ts'
import { readKubernetesTag } from '../../cluster/changes/release-versions.ts'
import { isGitOps } from '../../exchange/installers/tools.ts'
import { findDuplicateIndexes } from '../../text/values/group-by.ts'
import { isSameJson } from '../../text/values/tree.ts'
import { requiredShellVariable } from '../../text/shell/command.ts'
import { assignShellVariable } from '../../text/shell/compose.ts'
import { listProgramCalls, type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import { doesCommandTakeValuesFile } from './files.ts'
import type { PlanInput, PlannedUpgrade, PlanStep } from './input.ts'
import type { CommandVariables } from './change-steps.ts'
import { describeVersionChange } from './main-step.ts'
import { markStepOptional, type MergeableStep, type UpgradeWithCommands } from './upgrade-steps.ts'
import { formatPlanEdit } from './upgrades.ts'

// A plan across many chart versions repeats the same commands for each upgrade. For display, this file merges
// such steps into a table with one row for each upgrade. The commands follow once, with shell variables:
//
// ```text
// Version | Before         | Variables
// 0.31    |                | VERSION=0.31.0
// 0.32    | Repeat step 2. | VERSION=0.32.0
//
// helm upgrade … --version $VERSION
// ```
//
// 1. `chooseVariablesByKind` decides which kinds of upgrades get a table, and which variables they need.
// 2. `groupIntoTables` replaces the steps of those upgrades with tables.
// 3. `buildTableStep` turns each table into one step of the plan.

/** What the upgrades in a table change: the minor version of the chart, or only the Kubernetes version. */
type TableKind = 'chart' | 'kubernetes'

interface TableRow {
  readonly upgrade: PlannedUpgrade
  /** The number of an earlier backup step that the user repeats before this upgrade. */
  readonly backupStepNumber: number | null
}

/** Consecutive upgrades with the same commands. */
interface Table {
  /** The step of the first row, which gives the table its ID. */
  readonly firstStep: MergeableStep
  readonly kind: TableKind
  readonly variables: CommandVariables
  readonly rows: TableRow[]
  /** The commands that all rows share. */
  readonly blocks: readonly RunbookBlock[]
}

/** An entry of the displayed plan. Entries are numbered from 1, and the user sees each as a step. */
type StepOrTable = MergeableStep | Table

/** Has an entry for each kind of upgrade that is shown as a table. */
type VariablesByKind = ReadonlyMap<TableKind, CommandVariables>

interface Column {
  readonly heading: string
  readonly formatCell: (row: TableRow) => string
}

/** With fewer upgrades, a table is not shorter. */
const minTableRowCount = 3

/**
 * Returns the steps for display: upgrades that differ only in their version become one table with one
 * procedure, and each backup is printed once.
 */
export function mergeUpgradesIntoTables(
  input: PlanInput,
  steps: readonly MergeableStep[],
): readonly PlanStep[] {
  const entries = groupIntoTables(steps, chooseVariablesByKind(steps))
  return entries.map((entry, index) => {
    if (!isTable(entry)) return entry
    const earlierEntries = entries.slice(0, index)
    return buildTableStep(input, entry, findIdenticalStepNumber(earlierEntries, entry.blocks))
  })
}

function isTable(entry: StepOrTable): entry is Table {
  return 'rows' in entry
}

/**
 * Returns the kind of table that an upgrade belongs in. Returns null for an upgrade to a patch release of the
 * chart, which stays a step of its own.
 */
function getTableKind({ kubernetesOnlyEdit, from, to }: PlannedUpgrade): TableKind | null {
  // An upgrade that keeps the chart and only raises the Kubernetes version has that edit in
  // `kubernetesOnlyEdit`.
  if (kubernetesOnlyEdit) return 'kubernetes'
  return from.catalog.minor === to.catalog.minor ? null : 'chart'
}

function chooseVariablesByKind(steps: readonly MergeableStep[]): VariablesByKind {
  // Only the main step of each upgrade has `appliedUpgrade`, which holds the upgrade and builds its commands.
  const appliedUpgrades = steps.flatMap((step) => step.appliedUpgrade ?? [])
  const variablesByKind = new Map<TableKind, CommandVariables>()
  for (const kind of ['chart', 'kubernetes'] as const) {
    const appliedUpgradesOfKind = appliedUpgrades.filter(({ upgrade }) => getTableKind(upgrade) === kind)
    if (appliedUpgradesOfKind.length >= minTableRowCount)
      variablesByKind.set(kind, chooseVariables(kind, appliedUpgradesOfKind))
  }
  return variablesByKind
}

/**
 * Returns the shell variables that the upgrades need to share one set of commands. Upgrades of Kubernetes
 * always need KUBERNETES. VERSION and FILE are needed if their values differ and the commands use them.
 */
function chooseVariables(kind: TableKind, appliedUpgrades: readonly UpgradeWithCommands[]): CommandVariables {
  const chartVersions = new Set(appliedUpgrades.map(({ upgrade }) => upgrade.to.catalog.chartVersion))
  const fileNames = new Set(appliedUpgrades.map(({ upgrade }) => upgrade.file))
  const version = requiredShellVariable('VERSION')
  const file = requiredShellVariable('FILE')
  let variables: CommandVariables = {}
  if (kind === 'kubernetes') variables = { kubernetesTag: requiredShellVariable('KUBERNETES') }
  if (chartVersions.size > 1 && isUsedByCommands(appliedUpgrades, { chartVersionVariable: version }))
    variables = { ...variables, chartVersionVariable: version }
  if (fileNames.size > 1 && isUsedByCommands(appliedUpgrades, { valuesFile: file }))
    variables = { ...variables, valuesFile: file }
  return variables
}

/** Checks whether a variable would appear in the commands. The last upgrade serves as a sample. */
function isUsedByCommands(
  appliedUpgrades: readonly UpgradeWithCommands[],
  candidateVariables: CommandVariables,
): boolean {
  const sample = appliedUpgrades.at(-1)
  if (!sample) return false
  const commandsWithVariable = serializeCommands(sample.buildCommands(candidateVariables))
  const commandsWithoutVariable = serializeCommands(sample.buildCommands({}))
  return commandsWithVariable !== commandsWithoutVariable
}

/** Returns the commands of the blocks as one string, so that they can be compared. */
function serializeCommands(blocks: readonly RunbookBlock[]): string {
  return JSON.stringify(blocks.filter((block) => block.kind === 'command').map(({ text }) => text))
}

/** Turns the main steps of upgrades into rows of tables, and keeps the other steps. */
function groupIntoTables(
  steps: readonly MergeableStep[],
  variablesByKind: VariablesByKind,
): readonly StepOrTable[] {
  const entries: StepOrTable[] = []
  for (const step of steps) {
    const rowData = findTableRowData(step, variablesByKind)
    if (!rowData) {
      entries.push(step)
      continue
    }
    const { kind, variables, upgrade, buildCommands } = rowData
    // If the step before this upgrade only repeats an earlier backup, that step is dropped. The row says
    // "Repeat step 2." instead.
    const backupStepNumber = findBackupRepeatedByLastEntry(entries)
    if (backupStepNumber !== null) entries.pop()
    const rows = [{ upgrade, backupStepNumber }]
    appendOrMergeTable(entries, { firstStep: step, kind, variables, rows, blocks: buildCommands(variables) })
  }
  return entries
}

/** Returns what is needed to make a step a row of a table; null if it stays a step. */
function findTableRowData(
  step: MergeableStep,
  variablesByKind: VariablesByKind,
): (UpgradeWithCommands & Pick<Table, 'kind' | 'variables'>) | null {
  if (!step.appliedUpgrade) return null
  const kind = getTableKind(step.appliedUpgrade.upgrade)
  if (kind === null) return null
  const variables = variablesByKind.get(kind)
  return variables ? { ...step.appliedUpgrade, kind, variables } : null
}

/**
 * Adds the rows of a table to the last entry if that is a table with the same kind and commands. Otherwise,
 * appends the table.
 */
function appendOrMergeTable(entries: StepOrTable[], table: Table): void {
  const lastEntry = entries.at(-1)
  const fitsLastTable =
    lastEntry &&
    isTable(lastEntry) &&
    lastEntry.kind === table.kind &&
    serializeCommands(lastEntry.blocks) === serializeCommands(table.blocks)
  if (fitsLastTable) lastEntry.rows.push(...table.rows)
  else entries.push(table)
}

/**
 * Returns the number of the earlier backup step that the last entry repeats. Returns null if the last entry
 * is no backup, or is the first backup with its commands.
 */
function findBackupRepeatedByLastEntry(entries: readonly StepOrTable[]): number | null {
  const lastEntry = entries.at(-1)
  if (!lastEntry || isTable(lastEntry) || !lastEntry.isBackup) return null
  // A backup without commands would match any other step without commands.
  if (listProgramCalls(lastEntry.blocks).length === 0) return null
  return findIdenticalStepNumber(entries.slice(0, -1), lastEntry.blocks)
}

/**
 * Returns the number, from 1, of the first entry that has the same commands as `blocks`; null if there is
 * none.
 */
function findIdenticalStepNumber(
  entries: readonly StepOrTable[],
  blocks: readonly RunbookBlock[],
): number | null {
  const commandsText = serializeCommands(blocks)
  const index = entries.findIndex((entry) => serializeCommands(entry.blocks) === commandsText)
  return index < 0 ? null : index + 1
}

/**
 * Turns a table into a step: the table, the notes of its rows, the instructions for each row, and the
 * commands.
 * @param identicalStepNumber an earlier step with the same commands, which are then not printed again
 */
function buildTableStep(input: PlanInput, table: Table, identicalStepNumber: number | null): PlanStep {
  const blocks = [
    buildTableBlock(input, table),
    ...runbookBlock.list(listNotesAndValueChanges(table)),
    runbookBlock.introduction(describeRowProcedure(input, table, identicalStepNumber)),
  ]
  if (identicalStepNumber === null) blocks.push(...table.blocks)
  const step = { id: table.firstStep.id, title: formatTableTitle(table), blocks }
  return table.firstStep.isOptional ? markStepOptional(step) : step
}

function formatTableTitle({ rows }: Table): string {
  const firstVersion = rows[0]?.upgrade.targetVersionLabel ?? ''
  const lastVersion = rows.at(-1)?.upgrade.targetVersionLabel ?? ''
  return rows.length > 1
    ? t`Upgrade to ${firstVersion}, and row by row to ${lastVersion}`
    : t`Upgrade to ${firstVersion}`
}

function describeRowProcedure(
  input: PlanInput,
  { kind, variables }: Table,
  identicalStepNumber: number | null,
): string {
  const sentences = [t`For each row:`]
  const needsManualFileEdit = kind === 'chart' && !doesCommandTakeValuesFile(input)
  if (needsManualFileEdit) {
    sentences.push(
      describeVersionChange(input, t`your file`, 'VERSION'),
      t`Keep the values unless the row changes them.`,
    )
  }
  if (kind === 'kubernetes') sentences.push(t`Make its change in the values.`)
  if (Object.keys(variables).length > 0) sentences.push(t`Paste its variables into your shell.`)
  if (isGitOps(input.installer)) sentences.push(t`Commit each row on its own.`)
  sentences.push(
    identicalStepNumber === null
      ? t`Then continue as follows.`
      : t`Then continue as in step ${identicalStepNumber}.`,
  )
  return sentences.join(' ')
}

/**
 * Lists the notes on all rows, and how their values change. Each text is listed once, with the version of the
 * first upgrade that has it.
 */
function listNotesAndValueChanges({ rows }: Table): readonly string[] {
  const rowNotes = rows.flatMap(({ upgrade: { targetVersionLabel, notes, changes } }) =>
    [...notes, ...changes].map((text) => ({ targetVersionLabel, text })),
  )
  const repeatedIndexes = findDuplicateIndexes(rowNotes, ({ text }) => text)
  return rowNotes
    .filter((_, index) => !repeatedIndexes.has(index))
    .map(({ targetVersionLabel, text }) => `${targetVersionLabel}: ${text}`)
}

/** Columns that are empty in all rows are left out. */
function buildTableBlock(input: PlanInput, { rows, variables }: Table): RunbookBlock {
  const columns: readonly Column[] = [
    { heading: t`Version`, formatCell: ({ upgrade }) => formatVersionCell(upgrade, variables) },
    { heading: 'Kubernetes', formatCell: formatKubernetesCell },
    { heading: 'etcd', formatCell: ({ upgrade }) => findEtcdChange(upgrade.from, upgrade.to)?.after ?? '' },
    { heading: t`Before`, formatCell: formatPreparationCell },
    { heading: t`Values`, formatCell: ({ upgrade }) => formatValuesCell(input, upgrade) },
    { heading: t`Variables`, formatCell: ({ upgrade }) => formatVariablesCell(upgrade, variables) },
  ]
  const filledColumns = columns.filter(({ formatCell }) => rows.some((row) => formatCell(row) !== ''))
  return runbookBlock.table(
    filledColumns.map(({ heading }) => heading),
    rows.map((row) => filledColumns.map(({ formatCell }) => formatCell(row))),
  )
}

function formatVersionCell(upgrade: PlannedUpgrade, variables: CommandVariables): string {
  if (upgrade.kubernetesOnlyEdit) return upgrade.targetVersionLabel
  // The short label is enough if the column of variables shows the exact chart version.
  return variables.chartVersionVariable ? upgrade.targetVersionLabel : upgrade.to.catalog.chartVersion
}

function formatKubernetesCell({ upgrade: { kubernetesOnlyEdit, from, to } }: TableRow): string {
  if (kubernetesOnlyEdit) return ''
  return findKubernetesChange(from, to)?.after ?? ''
}

function formatPreparationCell({ upgrade, backupStepNumber }: TableRow): string {
  const backupSentence = backupStepNumber === null ? '' : t`Repeat step ${backupStepNumber}.`
  const canBeRolledBack = upgrade.undoMethod.kind === 'roll-back'
  if (canBeRolledBack) return backupSentence
  return `${t`Point of no return.`} ${backupSentence}`.trim()
}

function formatValuesCell(
  input: PlanInput,
  { from, to, kubernetesOnlyEdit, addedFileName }: PlannedUpgrade,
): string {
  if (kubernetesOnlyEdit) return formatPlanEdit(input, kubernetesOnlyEdit)
  // If the commands pass the values file, they already name the right one, and the user need not edit
  // anything.
  if (doesCommandTakeValuesFile(input) || isSameJson(from.overrides, to.overrides)) return ''
  return addedFileName ?? t`new values`
}

/** Returns the assignments that the user pastes before the commands of a row, such as `VERSION=0.31.0`. */
function formatVariablesCell(upgrade: PlannedUpgrade, variables: CommandVariables): string {
  const assignments: string[] = []
  if (variables.chartVersionVariable)
    assignments.push(assignShellVariable('VERSION', upgrade.to.catalog.chartVersion).text)
  if (variables.kubernetesTag)
    assignments.push(assignShellVariable('KUBERNETES', readKubernetesTag(upgrade.to)).text)
  if (variables.valuesFile) assignments.push(assignShellVariable('FILE', upgrade.file).text)
  return assignments.join(' ')
}
