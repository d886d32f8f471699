import { t } from '../../i18n/index.ts'
import { getInstallerOperations } from '../../core/exchange/installers/tools.ts'
import { isUndoneByGitOps, type InstallerStep } from '../../core/exchange/installers/shared/operations.ts'
import { matchesProgramCall } from '../../core/text/shell/command.ts'
import {
  listProgramCalls,
  type RunbookBlock,
  convertInstallerStepsToBlocks,
  runbookBlock,
} from '../runbook/write.ts'
import { getRunningStateFile, getNewStateFile } from './files.ts'
import { type PlanInput, type PlannedUpgrade, type PlanStep, getInstallerForCommands } from './input.ts'

// Some installers change a release by themselves. Argo CD syncs automatically, and Flux and Terraform can
// roll back automatically. This file builds the steps of an upgrade plan that pause this automation, so that
// it does not interfere with the upgrade, and that resume it afterwards.
//
// The "installer file" is the user's Application, HelmRelease or Terraform file. A setting in that file turns
// the automation on. A plan may have been made without that file.

/**
 * How to control the automation of one installer:
 * - `isAutomaticSync` is true for the syncs of Argo CD, and missing for automatic rollbacks.
 * - `setting` is the setting in the installer file, such as `atomic = true`.
 * - `buildTurnOffStep`, `buildTurnOnStep` and `buildVerifyOffStep` return instructions for the user. Only
 *   some installers have the last two.
 */
type AutomationControls = NonNullable<ReturnType<typeof getInstallerOperations>['automaticRollbackOrSync']>

export interface PauseAndResumeSteps {
  /** Pauses the automation, or only verifies that there is none. */
  readonly pauseStep: PlanStep
  /** Null if there was nothing to pause. */
  readonly resumeStep: PlanStep | null
}

/**
 * Returns the steps that the caller must put before and after `steps`, or null if no pause is needed. A pause
 * is needed if an upgrade cannot be rolled back, or if automatic syncs would undo a manual step.
 */
export function buildPauseAndResumeSteps(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
  steps: readonly PlanStep[],
): PauseAndResumeSteps | null {
  const controls = getInstallerOperations(input.installer).automaticRollbackOrSync
  if (!controls) return null
  const hasIrreversibleUpgrade = upgrades.some(({ undoMethod }) => undoMethod.kind !== 'roll-back')
  const wouldSyncUndoStep = controls.isAutomaticSync && steps.some(isStepUndoneBySync)
  const needsPause = hasIrreversibleUpgrade || wouldSyncUndoStep
  return needsPause ? buildUnconditionalPauseSteps(input) : null
}

/** Returns null if the installer, or the user's file, has no automation. */
export function buildUnconditionalPauseSteps(input: PlanInput): PauseAndResumeSteps | null {
  const installer = getInstallerForCommands(input)
  const controls = getInstallerOperations(installer).automaticRollbackOrSync
  if (!controls) return null
  if (isAutomationOffInInstallerFile(input)) return buildVerifyOnlySteps(controls, installer)
  return { pauseStep: buildPauseStep(input, controls), resumeStep: buildResumeStep(input, controls) }
}

/** Marks the upgrades that come between a pause and its end, in the steps that the user follows. */
export function markPausedUpgrades(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
  steps: readonly PlanStep[],
): readonly PlannedUpgrade[] {
  const pauseSteps = steps.filter(({ id }) => id.startsWith('automation-off'))
  return upgrades.map((upgrade) =>
    pauseSteps.some(({ isOptional }) => isOptional === upgrade.isOptional)
      ? { ...upgrade, pausedInstaller: getInstallerForCommands(input) }
      : upgrade,
  )
}

/** Checks whether a step makes a change in the cluster that a sync would undo. */
function isStepUndoneBySync({ blocks }: PlanStep): boolean {
  return isUndoneByGitOps({ programCalls: listProgramCalls(blocks) })
}

/** Checks whether we have the installer file, and it turns on neither automatic syncs nor rollbacks. */
function isAutomationOffInInstallerFile(input: PlanInput): boolean {
  return input.hasInstallerFile === true && !input.installer.isAutomatic
}

/**
 * Builds a step that only verifies that the automation is off in the cluster too. Only Argo CD has such a
 * check, so the result is null for other installers.
 */
function buildVerifyOnlySteps(
  controls: AutomationControls,
  installer: ReturnType<typeof getInstallerForCommands>,
): PauseAndResumeSteps | null {
  if (!controls.buildVerifyOffStep) return null
  const blocks = convertInstallerStepsToBlocks([controls.buildVerifyOffStep(installer)])
  return {
    pauseStep: { id: 'automation-check', title: t`Check that Argo CD is paused`, blocks },
    resumeStep: null,
  }
}

function buildPauseStep(input: PlanInput, controls: AutomationControls): PlanStep {
  const isAboutRollbacks = !controls.isAutomaticSync
  const blocks: RunbookBlock[] = []
  // Without the installer file, we do not know whether automatic rollbacks are on at all.
  const canBeSkipped = isAboutRollbacks && !input.hasInstallerFile
  if (canBeSkipped) blocks.push(runbookBlock.text(t`Skip this if your file has no ${controls.setting}.`))
  blocks.push(...convertInstallerStepsToBlocks([controls.buildTurnOffStep(getInstallerForCommands(input))]))
  const title = isAboutRollbacks ? t`Turn off automatic rollbacks` : t`Turn off automatic syncs`
  return { id: 'automation-off', title, blocks }
}

function buildResumeStep(input: PlanInput, controls: AutomationControls): PlanStep {
  const isAboutRollbacks = !controls.isAutomaticSync
  const title = isAboutRollbacks ? t`Turn on automatic rollbacks again` : t`Turn on automatic syncs again`
  // An installer without a step of its own only needs its setting back in the installer file.
  const installerStep = controls.buildTurnOnStep?.(getInstallerForCommands(input))
  const blocks = installerStep
    ? buildResumeBlocks(input, installerStep)
    : [
        runbookBlock.introduction(
          t`When the virtual cluster works, put ${controls.setting} back, and commit that.`,
        ),
      ]
  return { id: 'automation-on', title, blocks }
}

function buildResumeBlocks(input: PlanInput, { text, commands }: InstallerStep): readonly RunbookBlock[] {
  const blocks = [runbookBlock.introduction(`${t`Wait until the virtual cluster works.`} ${text}`)]
  // The user may have the old and the new configuration in two files. A user who has undone the upgrade must
  // resume with the old file.
  const oldFileName = getRunningStateFile(input)
  const newFileName = getNewStateFile(input)
  if (oldFileName !== newFileName) {
    blocks.push(
      runbookBlock.text(t`If you went back, use ${oldFileName} instead: ${newFileName} would upgrade again.`),
    )
  }
  if (commands.length > 0) blocks.push(runbookBlock.titledCommand(t`Let Argo CD sync again`, commands))
  return blocks
}

/**
 * Returns the steps of a plan with Argo CD paused again wherever that is needed. A step that syncs an
 * installer file may end the pause, because that file may turn automatic syncs on. So the pause is repeated
 * before the next manual change.
 *
 * For example, a plan has steps for undoing a failed upgrade: sync the old Application, and then restore a
 * backup. If the old Application has automatic syncs, Argo CD would restart the control plane in the middle
 * of the restore, on an empty volume.
 */
export function keepArgoCdPaused<Step extends PlanStep>(
  input: PlanInput,
  steps: readonly Step[],
): readonly Step[] {
  const pauseBlocks = buildRepeatedPauseBlocks(input)
  if (!pauseBlocks) return steps
  const guardedSteps: Step[] = []
  let isSurelyPaused = true
  for (const step of steps) {
    const { blocks, isPausedAtEnd } = insertPauses(step.blocks, {
      pauseBlocks,
      isPausedAtStart: isSurelyPaused,
    })
    guardedSteps.push({ ...step, blocks })
    // The user may skip the step that restores a backup, so later steps cannot rely on a pause in that step.
    isSurelyPaused = isPausedAtEnd && step.id !== 'restore'
  }
  return guardedSteps
}

/**
 * Returns the blocks that pause Argo CD again, or that verify that its syncs are still off. Returns null for
 * other installers.
 */
function buildRepeatedPauseBlocks(input: PlanInput): readonly RunbookBlock[] | null {
  const installer = getInstallerForCommands(input)
  const { automaticRollbackOrSync: controls, pauseAndResume } = getInstallerOperations(installer)
  if (!controls?.isAutomaticSync || !pauseAndResume) return null
  if (isAutomationOffInInstallerFile(input) && controls.buildVerifyOffStep) {
    return convertInstallerStepsToBlocks([controls.buildVerifyOffStep(installer)])
  }
  // `controls.buildTurnOffStep` would also tell the user again to edit the installer file.
  // `pauseAndResume.pause` has only the commands.
  const pauseStep = pauseAndResume.pause(installer)
  const text = t`The applied file may have turned automatic syncs on. Pause again:`
  return convertInstallerStepsToBlocks([{ ...pauseStep, text }])
}

/**
 * Inserts `pauseBlocks` into the blocks of one step, before each manual change for which the pause may have
 * ended.
 */
function insertPauses(
  stepBlocks: readonly RunbookBlock[],
  { pauseBlocks, isPausedAtStart }: { pauseBlocks: readonly RunbookBlock[]; isPausedAtStart: boolean },
): { blocks: readonly RunbookBlock[]; isPausedAtEnd: boolean } {
  const blocks: RunbookBlock[] = []
  let isPaused = isPausedAtStart
  for (const block of stepBlocks) {
    const programCalls = listProgramCalls([block])
    if (!isPaused && isUndoneByGitOps({ programCalls })) {
      blocks.push(...pauseBlocks)
      isPaused = true
    }
    blocks.push(block)
    const startsSync = programCalls.some((call) => matchesProgramCall(call, 'argocd app sync'))
    if (startsSync) isPaused = false
  }
  return { blocks, isPausedAtEnd: isPaused }
}
