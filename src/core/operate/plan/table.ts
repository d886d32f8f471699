import { t } from '../../../i18n/index.ts'
import { findEtcdChange, findKubernetesChange } from '../../cluster/changes/image-versions.ts'
import { readKubernetesTag } from '../../cluster/changes/versions.ts'
import { isGitOps } from '../../exchange/installers/tools.ts'
import { findDuplicateIndexes } from '../../text/values/group-by.ts'
import { isSameJson } from '../../text/values/tree.ts'
import { requiredShellVariable } from '../../text/shell/command.ts'
import { assignShellVariable } from '../../text/shell/compose.ts'
import { listProgramCalls, type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import { commandTakesValuesFile } from './files.ts'
import type { PlanInput, PlannedUpgrade, PlanStep } from './input.ts'
import { describeVersionChange, markStepOptional, type UpgradeStep, type Variables } from './upgrade-steps.ts'
import { formatPlanEdit } from './upgrades.ts'

// A plan across many chart versions repeats the same commands for each upgrade. For display, this file merges
// such steps into a table with one row for each upgrade, followed by the commands with shell variables such
// as $VERSION. An upgrade with an `edit` changes only the Kubernetes version; the others change the chart.

/** With fewer upgrades, a table is not shorter. */
const minRows = 3

/** An upgrade in a table. */
interface Row {
  readonly upgrade: PlannedUpgrade
  /** The number of the backup step to repeat before this upgrade; null if there is none. */
  readonly backup: number | null
}

/** Consecutive upgrades with the same commands. */
interface Table {
  /** The step of the first row, which gives the table its ID. */
  readonly first: UpgradeStep
  readonly rows: Row[]
  readonly commands: readonly RunbookBlock[]
}

/** A numbered step of the displayed plan. */
type Entry = UpgradeStep | Table

const isTable = (entry: Entry): entry is Table => 'rows' in entry

type TableKind = 'chart' | 'kubernetes'

/** Returns the commands of the blocks as one string, so that they can be compared. */
const serializeCommands = (blocks: readonly RunbookBlock[]): string =>
  JSON.stringify(blocks.flatMap((block) => (block.kind === 'command' ? [block.text] : [])))

/**
 * Returns the kind of table that a step can be a row of. Returns null for an upgrade to a patch release,
 * which is a preparation and stays a step of its own.
 */
function getTableKind({ row }: UpgradeStep): TableKind | null {
  if (!row) return null
  const { kubernetesOnlyEdit, from, to } = row.upgrade
  if (kubernetesOnlyEdit) return 'kubernetes'
  return from.catalog.minor === to.catalog.minor ? null : 'chart'
}

/**
 * Returns the shell variables that the steps need to share one set of commands: VERSION, KUBERNETES and FILE,
 * each only if it varies and the commands use it.
 */
function chooseVariables(steps: readonly UpgradeStep[]): Variables {
  const rows = steps.flatMap(({ row }) => row ?? [])
  const lastRow = rows.at(-1)
  function isNeeded(variables: Variables, readValue: (upgrade: PlannedUpgrade) => string): boolean {
    const varies = new Set(rows.map(({ upgrade }) => readValue(upgrade))).size > 1
    if (!varies || !lastRow) return false
    // The commands use a variable if they differ with and without it.
    return serializeCommands(lastRow.commands(variables)) !== serializeCommands(lastRow.commands({}))
  }
  const [version, file] = [
    { version: requiredShellVariable('VERSION') },
    { file: requiredShellVariable('FILE') },
  ]
  const isKubernetes = rows.every(({ upgrade }) => upgrade.kubernetesOnlyEdit)
  return {
    ...(isKubernetes && { kubernetes: requiredShellVariable('KUBERNETES') }),
    ...(isNeeded(version, ({ to }) => to.catalog.chartVersion) && version),
    ...(isNeeded(file, (upgrade) => upgrade.file) && file),
  }
}

/** Returns the assignments that the reader pastes before the commands of a row, such as `VERSION=0.31.0`. */
const formatAssignments = ({ version, kubernetes, file }: Variables, upgrade: PlannedUpgrade): string =>
  [
    ...(version ? [assignShellVariable('VERSION', upgrade.to.catalog.chartVersion)] : []),
    ...(kubernetes ? [assignShellVariable('KUBERNETES', readKubernetesTag(upgrade.to))] : []),
    ...(file ? [assignShellVariable('FILE', upgrade.file)] : []),
  ]
    .map(({ text }) => text)
    .join(' ')

function describePreparation({ upgrade, backup }: Row): string {
  const repeatBackup = backup === null ? '' : t`Repeat step ${backup}.`
  return upgrade.undoMethod.kind === 'roll-back'
    ? repeatBackup
    : `${t`Point of no return.`} ${repeatBackup}`.trim()
}

function describeValueChange(
  input: PlanInput,
  { from, to, kubernetesOnlyEdit, addedFileName }: PlannedUpgrade,
): string {
  if (kubernetesOnlyEdit) return formatPlanEdit(input, kubernetesOnlyEdit)
  if (commandTakesValuesFile(input) || isSameJson(from.overrides, to.overrides)) return ''
  return addedFileName ?? t`new values`
}

function buildTableBlock(input: PlanInput, rows: readonly Row[], variables: Variables): RunbookBlock {
  const columns: readonly (readonly [head: string, cell: (row: Row) => string])[] = [
    [
      t`Version`,
      ({ upgrade }) =>
        upgrade.kubernetesOnlyEdit || variables.version
          ? upgrade.targetVersionLabel
          : upgrade.to.catalog.chartVersion,
    ],
    [
      'Kubernetes',
      ({ upgrade: { kubernetesOnlyEdit, from, to } }) =>
        kubernetesOnlyEdit ? '' : (findKubernetesChange(from, to)?.after ?? ''),
    ],
    ['etcd', ({ upgrade: { from, to } }) => findEtcdChange(from, to)?.after ?? ''],
    [t`Before`, describePreparation],
    [t`Values`, ({ upgrade }) => describeValueChange(input, upgrade)],
    [t`Variables`, ({ upgrade }) => formatAssignments(variables, upgrade)],
  ]
  const filledColumns = columns.filter(([, cell]) => rows.some((row) => cell(row) !== ''))
  return runbookBlock.table(
    filledColumns.map(([head]) => head),
    rows.map((row) => filledColumns.map(([, cell]) => cell(row))),
  )
}

/** Lists the notes of all rows. Each is listed once, with the name of the first upgrade that has it. */
function collectNotes(rows: readonly Row[]): readonly string[] {
  const rowNotes = rows.flatMap(({ upgrade: { targetVersionLabel, notes, changes } }) =>
    [...notes, ...changes].map((text) => ({ name: targetVersionLabel, text })),
  )
  const repeatedIndexes = findDuplicateIndexes(rowNotes, ({ text }) => text)
  return rowNotes
    .filter((_, index) => !repeatedIndexes.has(index))
    .map(({ name, text }) => `${name}: ${text}`)
}

/**
 * @param earlierStepNumber the number of an earlier step with the same commands, which are then not printed
 *   again; 0 if there is none
 */
function buildTableStep(
  input: PlanInput,
  { first, rows, commands }: Table,
  variables: Variables,
  earlierStepNumber: number,
): PlanStep {
  const names = rows.map(({ upgrade }) => upgrade.targetVersionLabel)
  const title =
    rows.length > 1
      ? t`Upgrade to ${names[0] ?? ''}, and row by row to ${names.at(-1) ?? ''}`
      : t`Upgrade to ${names[0] ?? ''}`
  const hasEdit = getTableKind(first) === 'chart' && !commandTakesValuesFile(input)
  const instructions = [
    t`For each row:`,
    ...(hasEdit
      ? [
          describeVersionChange(input, t`your file`, 'VERSION'),
          t`Keep the values unless the row changes them.`,
        ]
      : []),
    ...(getTableKind(first) === 'kubernetes' ? [t`Make its change in the values.`] : []),
    ...(Object.keys(variables).length > 0 ? [t`Paste its variables into your shell.`] : []),
    ...(isGitOps(input.installer) ? [t`Commit each row on its own.`] : []),
    earlierStepNumber > 0 ? t`Then continue as in step ${earlierStepNumber}.` : t`Then continue as follows.`,
  ]
  const step = {
    id: first.id,
    title,
    blocks: [
      buildTableBlock(input, rows, variables),
      ...runbookBlock.list(collectNotes(rows)),
      runbookBlock.introduction(instructions.join(' ')),
      ...(earlierStepNumber > 0 ? [] : commands),
    ],
  }
  return first.isOptional ? markStepOptional(step) : step
}

/**
 * Returns the steps for display: upgrades that differ only in their version become one table with one
 * procedure, and each backup is printed once.
 */
export function mergeUpgradesIntoTables(
  input: PlanInput,
  steps: readonly UpgradeStep[],
): readonly PlanStep[] {
  const variablesByKind = new Map<TableKind | null, Variables>()
  for (const kind of ['chart', 'kubernetes'] as const) {
    const stepsOfKind = steps.filter((step) => getTableKind(step) === kind)
    if (stepsOfKind.length >= minRows) variablesByKind.set(kind, chooseVariables(stepsOfKind))
  }
  const entries = groupIntoTables(steps, variablesByKind)
  return entries.map((entry, index) => {
    if (!isTable(entry)) return entry
    const firstNumber = findStepNumber(entries, entry.commands)
    const variables = variablesByKind.get(getTableKind(entry.first)) ?? {}
    // Step numbers start at 1, so this entry has the number `index + 1`.
    const earlierStepNumber = firstNumber <= index ? firstNumber : 0
    return buildTableStep(input, entry, variables, earlierStepNumber)
  })
}

/**
 * Returns the number (from 1) of the first entry that has the same commands as `blocks`, or 0 if there is
 * none.
 */
function findStepNumber(entries: readonly Entry[], blocks: readonly RunbookBlock[]): number {
  const commands = serializeCommands(blocks)
  return (
    entries.findIndex(
      (entry) => serializeCommands(isTable(entry) ? entry.commands : entry.blocks) === commands,
    ) + 1
  )
}

/**
 * Turns upgrade steps into rows of tables. A repeated backup before a row is dropped, and the row refers to
 * the earlier backup step.
 * @param variablesByKind has an entry for each kind of upgrade that is shown as a table
 */
function groupIntoTables(
  steps: readonly UpgradeStep[],
  variablesByKind: ReadonlyMap<TableKind | null, Variables>,
): readonly Entry[] {
  const entries: Entry[] = []
  let backup: number | null = null
  for (const [index, step] of steps.entries()) {
    const variables = variablesByKind.get(getTableKind(step))
    if (step.row && variables) {
      addRow(entries, step, { upgrade: step.row.upgrade, backup }, step.row.commands(variables))
      backup = null
      continue
    }
    const nextStep = steps[index + 1]
    const precedesRow = nextStep !== undefined && variablesByKind.has(getTableKind(nextStep))
    const isBackupForRow = step.isBackup && precedesRow && listProgramCalls(step.blocks).length > 0
    const earlierBackup = isBackupForRow ? findStepNumber(entries, step.blocks) : 0
    if (earlierBackup > 0) backup = earlierBackup
    else entries.push(step)
  }
  return entries
}

/**
 * Adds a row to the last entry if that is a table with the same kind and commands. Otherwise, starts a new
 * table.
 */
function addRow(entries: Entry[], step: UpgradeStep, row: Row, commands: readonly RunbookBlock[]): void {
  const lastEntry = entries.at(-1)
  const fitsLastTable =
    lastEntry &&
    isTable(lastEntry) &&
    getTableKind(lastEntry.first) === getTableKind(step) &&
    serializeCommands(lastEntry.commands) === serializeCommands(commands)
  if (fitsLastTable) lastEntry.rows.push(row)
  else entries.push({ first: step, rows: [row], commands })
}
