import { getInstallerOperations } from '../../core/exchange/installers/index.ts'
import { standaloneDataFolder } from '../../core/exchange/installers/standalone/commands.ts'
import { isGitOps } from '../../core/exchange/installers/tools.ts'
import {
  buildDeployItYourselfStep,
  isUndoneByGitOps,
} from '../../core/exchange/installers/shared/operations.ts'
import { t, translate } from '../../i18n/index.ts'
import type { RepairStep } from '../symptoms/symptom.ts'
import { addMissingHostContext } from '../../operate/runbook/host-guard.ts'
import type { RunbookBlock } from '../../operate/runbook/runbook.ts'
import { changesCluster, matchesProgramCall, type PrintedCommand } from '../../core/text/shell/command.ts'
import { buildCommandForInstallation, type CommandContext, getRepairKubeContext } from './command-context.ts'
import { fillNamePlaceholders } from './command-placeholders.ts'
import { buildProcedureOfStep } from './repair-procedures.ts'
import { applyValuesPseudoCommand, hasKnownChartVersion } from './template-words.ts'

// Turns the repair steps for the cause of a known error into instructions for the user. A step comes from the
// symptom tables, and has command templates. An instruction has real commands for the user's installation.
//
// 1. Each step is expanded to one or more instructions. Helm changes only a release of vCluster's own chart.
// 2. If a command needs an unknown chart version, an instruction to look it up is inserted.
// 3. If Flux or Argo CD would undo a command, instructions to pause and resume that installer are added.
//
// Two kinds of steps concern the values. An "edit step" tells the user to edit the values file. An "apply
// step" has the installer apply that file to the cluster. A repair may have an edit step without an apply
// step.

/** An instruction as the user sees it. The field names are part of the JSON output. */
export interface FormattedInstruction extends Pick<RepairStep, 'control'> {
  readonly text: string
  readonly commands: readonly string[]
  /** True if one of the commands changes the cluster, so that the user should first confirm the cause. */
  readonly changes: boolean
  /** The ID of the runbook section in which the user finds the commands, if they are not printed here. */
  readonly runbook?: RepairStep['runbook']
}

/** An instruction whose commands are still objects, each with its text and with what it changes. */
interface Instruction extends Pick<RepairStep, 'runbook' | 'control'> {
  readonly text: string
  readonly commands: readonly PrintedCommand[]
}

/** The context of one repair, with the operations of its installer, such as applying values or pausing. */
interface RepairContext extends CommandContext {
  readonly installerOperations: ReturnType<typeof getInstallerOperations>
  /** Whether Flux or Argo CD would undo a command of the repair steps. */
  readonly needsGitOpsPause: boolean
  /** Whether the user will be told to apply the values, with or without an apply step. */
  readonly willApplyValues: boolean
}

/**
 * Returns the instructions for the repair steps of a cause. If the cause is not proven, the caller has
 * already removed all commands that change the cluster.
 */
export function buildRepairInstructions(
  steps: readonly RepairStep[],
  commandContext: CommandContext,
): readonly FormattedInstruction[] {
  const repairContext = buildRepairContext(steps, commandContext)
  const expanded = expandSteps(steps, repairContext)
  const instructions =
    commandContext.releaseChart === 'vcluster'
      ? insertVersionLookup(expanded, repairContext)
      : expanded.map((instruction) => leaveReleaseToUser(instruction, commandContext))
  return wrapInGitOpsPause(instructions, repairContext).map((instruction) =>
    formatInstruction(addPastedContext(instruction, commandContext)),
  )
}

function buildRepairContext(steps: readonly RepairStep[], commandContext: CommandContext): RepairContext {
  const { installer, deploymentMode } = commandContext
  // Standalone and the Docker driver act as installers themselves, so their mode is also an installer ID.
  const installerId = deploymentMode ?? installer.tool
  const installerOperations = getInstallerOperations({ ...installer, tool: installerId })
  const templates = steps.flatMap(({ commands = [] }) => commands)
  const needsGitOpsPause = templates.some((template) =>
    isUndoneByGitOps(buildCommandForInstallation(template, commandContext)),
  )
  // Applying an edit changes the cluster, so we add that only if the cause is proven.
  const willApplyValues = steps.some(isApplyStep) || (commandContext.isCauseProven && steps.some(isEditStep))
  return { ...commandContext, installerOperations, needsGitOpsPause, willApplyValues }
}

function isEditStep(step: RepairStep): boolean {
  return step.editsValuesFile === true
}

/** An apply step has the pseudo command `apply`, which stands for the commands of the user's installer. */
function isApplyStep({ commands = [] }: RepairStep): boolean {
  return commands.includes(applyValuesPseudoCommand)
}

/** Turns all steps into instructions. If an apply step is missing, this adds the instructions for it. */
function expandSteps(steps: readonly RepairStep[], repairContext: RepairContext): readonly Instruction[] {
  const expand = (step: RepairStep): readonly Instruction[] => expandStep(step, repairContext)
  const isApplyStepMissing = repairContext.willApplyValues && !steps.some(isApplyStep)
  if (!isApplyStepMissing) return steps.flatMap(expand)

  const applyInstructions = buildApplyInstructions(repairContext)
  const indexAfterLastEdit = steps.findLastIndex(isEditStep) + 1
  const instructionsUpToEdit = steps.slice(0, indexAfterLastEdit).flatMap(expand)
  const laterInstructions = steps.slice(indexAfterLastEdit).flatMap(expand)
  // The values are normally applied right after the edit. But if later steps have commands, those commands
  // prepare the cluster for the new values, and must run first.
  const hasPreparingCommands = laterInstructions.some(({ commands }) => commands.length > 0)
  if (hasPreparingCommands) return [...instructionsUpToEdit, ...laterInstructions, ...applyInstructions]
  return [...instructionsUpToEdit, ...applyInstructions, ...laterInstructions]
}

/** Returns the instructions that apply changed values with the user's installer. */
function buildApplyInstructions(repairContext: RepairContext): readonly Instruction[] {
  if (shouldOnlyCommit(repairContext)) return [{ text: t`Commit the changed values.`, commands: [] }]
  const { installer, names, installerOperations, needsGitOpsPause } = repairContext
  const [firstValuesFile, ...overridingValuesFiles] = repairContext.valuesFileNames
  // `names` has the values of the placeholders in the templates, such as `$VC` for the release name.
  const installerInstructions = installerOperations.apply({
    installer,
    release: { name: names.VC, namespace: names.NS },
    chart: names.VERSION,
    file: firstValuesFile,
    overridingValuesFiles,
    isPaused: needsGitOpsPause,
  })
  return installerInstructions.map(appendNoteToText)
}

/**
 * An instruction from the installer's operations may have a separate note. This makes the note part of the
 * text.
 */
function appendNoteToText({ text, commands, note }: Instruction & { readonly note?: string }): Instruction {
  return { text: note === undefined ? text : `${endSentence(text)} ${note}`, commands }
}

/** Checks whether the user should only commit the values, without running commands for Flux or Argo CD. */
function shouldOnlyCommit(repairContext: RepairContext): boolean {
  const { installer, deploymentMode, needsGitOpsPause, installerOperations } = repairContext
  if (deploymentMode || !isGitOps(installer)) return false
  // A paused installer does not pick up a commit, so it needs commands.
  const isPausedByRepair = needsGitOpsPause && installerOperations.pauseAndResume !== null
  if (isPausedByRepair) return false
  // If the user did not name the HelmRelease or Application, we have guessed it from the pasted output. A
  // command could then hit the wrong object, whereas a commit is safe and sufficient.
  return !repairContext.isInstallerStatedByUser
}

/**
 * Turns one step into instructions. The commands come from the first of these that fits:
 * 1. The installer, for an apply step.
 * 2. A procedure of the runbook, if the step refers to one.
 * 3. The step's own templates.
 */
function expandStep(step: RepairStep, repairContext: RepairContext): readonly Instruction[] {
  const stepText = fillNamePlaceholders(translate(step.text), repairContext.names)
  const [firstInstruction, ...laterInstructions] = isApplyStep(step)
    ? buildApplyInstructions(repairContext)
    : []
  if (firstInstruction)
    return [introduceWithStepText(firstInstruction, stepText, repairContext), ...laterInstructions]

  // A procedure of the runbook may change the cluster, so it is printed only for a proven cause.
  const procedureBlocks = repairContext.isCauseProven ? buildProcedureOfStep(step, repairContext) : []
  if (procedureBlocks.length > 0) return convertRunbookBlocks(stepText, procedureBlocks)

  const templates = (step.commands ?? []).flatMap((template) => repeatPerVolumeClaim(template, repairContext))
  const commands = templates.map((template) => buildCommandForInstallation(template, repairContext))
  const { runbook, control } = step
  return [{ text: stepText, commands, ...(runbook && { runbook }), ...(control && { control }) }]
}

/**
 * Makes the instructions of an apply step begin with the text of that step. The text goes into the first
 * instruction, so that it stands right above the first command.
 */
function introduceWithStepText(
  firstInstruction: Instruction,
  stepText: string,
  { installer }: CommandContext,
): Instruction {
  // For Flux and Argo CD, the instruction's own text asks for manual work, such as "Commit the changed
  // values.", so that text is kept. For other installers, a command says enough.
  const needsOwnText = isGitOps(installer) || firstInstruction.commands.length === 0
  const text = needsOwnText ? `${stepText} ${firstInstruction.text}` : stepText
  return { text, commands: firstInstruction.commands }
}

/**
 * Repeats a `kubectl patch pvc` command for each volume claim, because all pods of a StatefulSet need the
 * same size. Other templates stay as they are.
 */
function repeatPerVolumeClaim(template: string, { names }: CommandContext): readonly string[] {
  if (!template.startsWith('kubectl patch pvc/$PVC ')) return [template]
  return names.volumeClaims.map((claimName) => template.replace('$PVC', claimName))
}

/**
 * Makes one instruction for each command block of a runbook. The texts before the block become the text of
 * the instruction. Tables are left out.
 */
function convertRunbookBlocks(introduction: string, blocks: readonly RunbookBlock[]): readonly Instruction[] {
  const instructions: Instruction[] = []
  let pendingTexts = [introduction]
  for (const block of blocks) {
    if (block.kind === 'command') {
      if (block.note !== undefined) pendingTexts.push(block.note)
      instructions.push({ text: joinSentences(pendingTexts), commands: [block] })
      pendingTexts = []
    } else if (block.kind === 'list') {
      pendingTexts.push(...block.items)
    } else if (block.kind !== 'table') {
      pendingTexts.push(block.text)
    }
  }
  if (pendingTexts.length > 0) instructions.push({ text: joinSentences(pendingTexts), commands: [] })
  return instructions
}

/**
 * Inserts an instruction that looks up the chart version, if the version is unknown and a command installs
 * the chart. A repair must not change the version.
 */
function insertVersionLookup(
  instructions: readonly Instruction[],
  commandContext: CommandContext,
): readonly Instruction[] {
  const upgradeIndex = instructions.findIndex(({ commands }) => commands.some(installsChart))
  if (upgradeIndex < 0 || hasKnownChartVersion(commandContext.names)) return instructions
  // Source for Docker: loft-sh/vcluster cmd/vcluster/cmd/version.go.
  const lookupTemplate =
    commandContext.deploymentMode === 'docker'
      ? `docker exec vcluster.cp.$VC ${standaloneDataFolder}/bin/vcluster version`
      : 'helm history $VC --namespace=$NS'
  const lookup = {
    text: t`Look up the deployed version, and use it for VERSION in the next step.`,
    commands: [buildCommandForInstallation(lookupTemplate, commandContext)],
  }
  return [...instructions.slice(0, upgradeIndex), lookup, ...instructions.slice(upgradeIndex)]
}

/** Removes the commands that change a Helm release from an instruction. */
function leaveReleaseToUser(instruction: Instruction, { names, releaseChart }: CommandContext): Instruction {
  const { text, commands } = instruction
  // Without a version, Helm would turn the repair into an upgrade to the newest chart.
  const advice =
    releaseChart === 'unknown' && hasKnownChartVersion(names)
      ? t`If the release uses vCluster's own chart, pass ${`--version=${names.VERSION}`} to keep its version.`
      : ''
  return {
    ...instruction,
    text: commands.some(installsChart) ? joinSentences([text, buildDeployItYourselfStep(advice).text]) : text,
    commands: commands.filter((command) => !installsChart(command) && !changesHelmRelease(command)),
  }
}

function changesHelmRelease({ programCalls }: PrintedCommand): boolean {
  return programCalls.some(({ program, changeScope }) => program === 'helm' && changeScope === 'cluster')
}

function installsChart({ programCalls }: PrintedCommand): boolean {
  return programCalls.some((call) => matchesProgramCall(call, 'helm upgrade', 'vcluster create'))
}

/** Adds instructions that pause and later resume Flux or Argo CD, if that installer would undo the repair. */
function wrapInGitOpsPause(
  instructions: readonly Instruction[],
  { needsGitOpsPause, willApplyValues, installerOperations, installer }: RepairContext,
): readonly Instruction[] {
  const { pauseAndResume } = installerOperations
  if (!needsGitOpsPause || !pauseAndResume) return instructions
  const pause = appendNoteToText(pauseAndResume.pause(installer))
  // The instructions that apply the values also resume a paused installer.
  if (willApplyValues) return [pause, ...instructions]
  const resume = appendNoteToText(pauseAndResume.resume(installer))
  return [pause, ...instructions, resume]
}

/** An installer's commands name no context, so they could act on another cluster than the other steps. */
function addPastedContext(instruction: Instruction, commandContext: CommandContext): Instruction {
  const context = getRepairKubeContext(commandContext)
  if (context === undefined) return instruction
  return {
    ...instruction,
    commands: instruction.commands.map((command) => addMissingHostContext(command, context)),
  }
}

function formatInstruction({ commands, ...textAndRunbook }: Instruction): FormattedInstruction {
  return {
    ...textAndRunbook,
    commands: commands.map(({ text }) => text),
    changes: commands.some(changesCluster),
  }
}

function joinSentences(texts: readonly string[]): string {
  return texts.map(endSentence).join(' ')
}

const sentenceEndPattern = /[.:]$/

function endSentence(text: string): string {
  return sentenceEndPattern.test(text) ? text : `${text}.`
}
