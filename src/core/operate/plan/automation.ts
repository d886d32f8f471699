import { t } from '../../../i18n/index.ts'
import { getInstallerOperations } from '../../exchange/installers/tools.ts'
import { isUndoneByGitOps, type InstallerStep } from '../../exchange/installers/shared/operations.ts'
import { matchesProgramCall } from '../../text/shell/command.ts'
import {
  listProgramCalls,
  type RunbookBlock,
  convertToolStepsToBlocks,
  runbookBlock,
} from '../runbook/write.ts'
import { getRunningStateFile, getNewStateFile } from './files.ts'
import { type PlanInput, type PlannedUpgrade, type PlanStep, getInstallerForCommands } from './input.ts'

// Argo CD and Flux can sync or roll back a release by themselves. This file adds the steps to an upgrade plan
// that keep this automation from interfering with the upgrade.

/**
 * Returns the steps that turn the tool's automatic rollbacks or syncs off before `steps`, and on again
 * afterwards. They are needed if an upgrade cannot be rolled back, or if automatic syncs would undo a manual
 * step. If the user's file has no automation, at most a check remains.
 */
export function buildAutomationSteps(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
  steps: readonly PlanStep[],
): readonly [off: PlanStep, on: PlanStep] | readonly [check: PlanStep] | readonly [] {
  const installer = getInstallerForCommands(input)
  const { automaticRollbackOrSync } = getInstallerOperations(installer)
  if (!automaticRollbackOrSync) return []
  // With `turningOffPausesInstaller`, turning the automation off also pauses the tool
  // (Argo CD).
  const { setting, buildTurnOffStep, buildTurnOnStep, buildVerifyOffStep, turningOffPausesInstaller } =
    automaticRollbackOrSync
  // `back` says how an upgrade can be undone.
  const isIrreversible = upgrades.some(({ undoMethod }) => undoMethod.kind !== 'roll-back')
  const needsAutomationOff = isIrreversible || (turningOffPausesInstaller && steps.some(isUndoneBySync))
  if (!needsAutomationOff) return []
  if (hasNoAutomation(input)) {
    if (!buildVerifyOffStep) return []
    const blocks = convertToolStepsToBlocks([buildVerifyOffStep(installer)])
    return [{ id: 'automation-check', title: t`Check that Argo CD is paused`, blocks }]
  }
  const resume = buildTurnOnStep?.(installer)
  const skipHint =
    input.hasInstallerFile || turningOffPausesInstaller
      ? []
      : [runbookBlock.text(t`Skip this if your file has no ${setting}.`)]
  return [
    {
      id: 'automation-off',
      title: turningOffPausesInstaller ? t`Turn off automatic syncs` : t`Turn off automatic rollbacks`,
      blocks: [...skipHint, ...convertToolStepsToBlocks([buildTurnOffStep(installer)])],
    },
    {
      id: 'automation-on',
      title: turningOffPausesInstaller
        ? t`Turn on automatic syncs again`
        : t`Turn on automatic rollbacks again`,
      blocks: [
        runbookBlock.introduction(
          resume
            ? `${t`Wait until the virtual cluster works.`} ${resume.text}`
            : t`When the virtual cluster works, put ${setting} back, and commit that.`,
        ),
        ...(resume ? buildResumeBlocks(input, resume) : []),
      ],
    },
  ]
}

const isUndoneBySync = ({ blocks }: PlanStep): boolean =>
  isUndoneByGitOps({ programCalls: listProgramCalls(blocks) })

/** Checks whether the user's file is known, and has neither automatic syncs nor automatic rollbacks. */
const hasNoAutomation = ({ hasInstallerFile, installer }: PlanInput): boolean =>
  hasInstallerFile === true && !installer.isAutomatic

function buildResumeBlocks(input: PlanInput, { commands }: InstallerStep): readonly RunbookBlock[] {
  const [runningFileName, newFileName] = [getRunningStateFile(input), getNewStateFile(input)]
  const note = t`If you went back, use ${runningFileName} instead: ${newFileName} would upgrade again.`
  return [
    ...(runningFileName === newFileName ? [] : [runbookBlock.text(note)]),
    ...(commands.length > 0 ? [runbookBlock.titledCommand(t`Let Argo CD sync again`, commands)] : []),
  ]
}

/**
 * Repeats the pause before each manual change that follows a sync, because the applied file may have ended
 * the pause. For example, a rollback applies the old Application, which may still have selfHeal. Argo CD
 * would then restart the control plane in the middle of the restore, on an empty volume.
 */
export function repeatPauseAfterSyncs<Step extends PlanStep>(
  input: PlanInput,
  steps: readonly Step[],
): readonly Step[] {
  const installer = getInstallerForCommands(input)
  const { automaticRollbackOrSync, pauseAndResume } = getInstallerOperations(installer)
  if (!automaticRollbackOrSync?.turningOffPausesInstaller || !pauseAndResume) return steps
  const text = t`The applied file may have turned automatic syncs on. Pause again:`
  const checkStep = hasNoAutomation(input)
    ? automaticRollbackOrSync.buildVerifyOffStep?.(installer)
    : undefined
  const pauseBlocks = convertToolStepsToBlocks([checkStep ?? { ...pauseAndResume.pause(installer), text }])
  let isSurelyPaused = true
  const guardedSteps: Step[] = []
  for (const step of steps) {
    const blocks: RunbookBlock[] = []
    for (const block of step.blocks) {
      if (block.kind === 'command') {
        if (!isSurelyPaused && isUndoneByGitOps(block)) {
          blocks.push(...pauseBlocks)
          isSurelyPaused = true
        }
        if (block.programCalls.some((call) => matchesProgramCall(call, 'argocd app sync')))
          isSurelyPaused = false
      }
      blocks.push(block)
    }
    // The reader may skip the restore, so later steps cannot rely on a pause in it.
    if (step.id === 'restore') isSurelyPaused = false
    guardedSteps.push({ ...step, blocks })
  }
  return guardedSteps
}
