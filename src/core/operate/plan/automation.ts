import { t } from '../../../i18n/index.ts'
import { getInstallerOperations } from '../../exchange/installers/tools.ts'
import { isUndoneByGitOps, type InstallerStep } from '../../exchange/installers/shared/operations.ts'
import { matchesProgramCall } from '../../text/shell/command.ts'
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

/** The name of the setting that turns an installer's automation on, and the steps that change or check it. */
type AutomationControls = NonNullable<ReturnType<typeof getInstallerOperations>['automaticRollbackOrSync']>

export interface PauseAndResumeSteps {
  /** Pauses the automation, or only verifies that there is none. */
  readonly pauseStep: PlanStep
  /** Null if there was nothing to pause. */
  readonly resumeStep: PlanStep | null
}

/** Checks whether the automation is Argo CD's automatic sync. Otherwise it is automatic rollbacks. */
function isArgoCdSync(controls: AutomationControls): boolean {
  // Only the controls of Argo CD have this flag.
  return controls.turningOffPausesInstaller === true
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
  // This is `input.installer`, with placeholders for the names that we do not know.
  const installer = getInstallerForCommands(input)
  const controls = getInstallerOperations(installer).automaticRollbackOrSync
  if (!controls) return null
  const hasIrreversibleUpgrade = upgrades.some(({ undoMethod }) => undoMethod.kind !== 'roll-back')
  const wouldSyncUndoStep = isArgoCdSync(controls) && steps.some(isStepUndoneBySync)
  const needsPause = hasIrreversibleUpgrade || wouldSyncUndoStep
  if (!needsPause) return null
  if (hasFileWithoutAutomation(input)) return buildVerifyOnlySteps(controls, installer)
  return { pauseStep: buildPauseStep(input, controls), resumeStep: buildResumeStep(input, controls) }
}

/** Builds a step that only verifies that the automation is off; null if the installer has no such check. */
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

/** Checks whether a step makes a change in the cluster that a sync would undo. */
function isStepUndoneBySync({ blocks }: PlanStep): boolean {
  return isUndoneByGitOps({ programCalls: listProgramCalls(blocks) })
}

/** Checks whether the user's file is known, and has neither automatic syncs nor automatic rollbacks. */
function hasFileWithoutAutomation(input: PlanInput): boolean {
  return input.hasInstallerFile === true && !input.installer.isAutomatic
}

function buildPauseStep(input: PlanInput, controls: AutomationControls): PlanStep {
  const isAboutRollbacks = !isArgoCdSync(controls)
  const blocks: RunbookBlock[] = []
  // Without the user's file, we do not know whether automatic rollbacks are on at all.
  const canBeSkipped = isAboutRollbacks && !input.hasInstallerFile
  if (canBeSkipped) blocks.push(runbookBlock.text(t`Skip this if your file has no ${controls.setting}.`))
  blocks.push(...convertInstallerStepsToBlocks([controls.buildTurnOffStep(getInstallerForCommands(input))]))
  const title = isAboutRollbacks ? t`Turn off automatic rollbacks` : t`Turn off automatic syncs`
  return { id: 'automation-off', title, blocks }
}

function buildResumeStep(input: PlanInput, controls: AutomationControls): PlanStep {
  const isAboutRollbacks = !isArgoCdSync(controls)
  const title = isAboutRollbacks ? t`Turn on automatic rollbacks again` : t`Turn on automatic syncs again`
  // An installer without a step of its own only needs its setting back in the user's file.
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
  const runningFileName = getRunningStateFile(input)
  const newFileName = getNewStateFile(input)
  if (runningFileName !== newFileName) {
    blocks.push(
      runbookBlock.text(
        t`If you went back, use ${runningFileName} instead: ${newFileName} would upgrade again.`,
      ),
    )
  }
  if (commands.length > 0) blocks.push(runbookBlock.titledCommand(t`Let Argo CD sync again`, commands))
  return blocks
}

/**
 * Repeats the pause before each manual change that follows a sync, because the applied file may have ended
 * the pause. For example, a rollback applies the old Application, which may still have selfHeal. Argo CD
 * would then restart the control plane in the middle of the restore, on an empty volume.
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
    // The user may skip the restore, so later steps cannot rely on a pause in it.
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
  const operations = getInstallerOperations(installer)
  const controls = operations.automaticRollbackOrSync
  if (controls === undefined || !isArgoCdSync(controls)) return null
  // The first pause of the plan comes from `controls`, and also tells the user to keep the pause in their
  // files. A repetition needs only the commands. We take them from `pauseAndResume`, which pauses an
  // installer for a repair.
  const { pauseAndResume } = operations
  if (!pauseAndResume) return null
  if (hasFileWithoutAutomation(input) && controls.buildVerifyOffStep) {
    return convertInstallerStepsToBlocks([controls.buildVerifyOffStep(installer)])
  }
  const text = t`The applied file may have turned automatic syncs on. Pause again:`
  return convertInstallerStepsToBlocks([{ ...pauseAndResume.pause(installer), text }])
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
