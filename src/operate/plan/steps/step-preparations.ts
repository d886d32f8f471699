import { t } from '../../../i18n/index.ts'
import { describeRestartAfterOrphaning } from '../../../core/cluster/changes/rows.ts'
import type { RemedyStepId } from '../../../core/cluster/changes/remedy-steps.ts'
import { getInstallerOperations } from '../../../core/exchange/installers/tools.ts'
import { type RunbookBlock, runbookBlock } from '../../runbook/write.ts'
import { doesCommandTakeValuesFile } from '../files.ts'
import { getInstallerForCommands, type PlanInput, type PlannedUpgrade, type PlanStep } from '../input.ts'
import { buildEditFilesSteps } from './patch-steps.ts'
import { buildPointOfNoReturnWarning } from '../recovery/recovery-steps.ts'

// An upgrade has a main step, which applies the new chart and values, and may have manual steps around it.
// Some of these steps need a preparation. There are two preparations: pausing the GitOps tool, and updating
// the user's files. Each is made once, before the first step that needs it.
//
// For example, the steps "delete the StatefulSet" and "upgrade" become "pause Flux", "patch the files",
// "delete the StatefulSet" and "upgrade".

export const mainStepId = 'upgrade'

interface Preparation {
  /** The first step that needs the preparation; undefined if no step does. */
  readonly forStepId: RemedyStepId | undefined
  /** The steps that carry out the preparation, such as "pause Flux". They come before that step. */
  readonly extraSteps: readonly PlanStep[]
  /** Hints and warnings that are put at the top of that step. */
  readonly notices: readonly RunbookBlock[]
}

/** Returns the extra steps and the notices that one step gets from the preparations. */
export function collectPreparationsForStep(
  stepId: RemedyStepId,
  preparations: readonly Preparation[],
): Omit<Preparation, 'forStepId'> {
  const duePreparations = preparations.filter(({ forStepId }) => forStepId === stepId)
  return {
    extraSteps: duePreparations.flatMap(({ extraSteps }) => extraSteps),
    notices: duePreparations.flatMap(({ notices }) => notices),
  }
}

/** These steps change the cluster by hand. A GitOps tool would undo such a change unless it is paused. */
const stepsThatDepartFromGit: ReadonlySet<RemedyStepId> = new Set([
  'move-data-first',
  'retain-claims',
  'expand-claims',
  'orphan-statefulset',
  'orphan-service',
  'stop-first',
])

/**
 * Plans to pause the GitOps tool before the first change by hand. That is also the last moment to tell the
 * user of a coming restart, while the cluster is still untouched.
 */
export function planGitOpsPause(
  stepIds: readonly RemedyStepId[],
  input: PlanInput,
  upgrade: PlannedUpgrade,
  { isAlreadyPaused }: { readonly isAlreadyPaused: boolean | undefined },
): Preparation {
  const forStepId = stepIds.find((stepId) => stepsThatDepartFromGit.has(stepId))
  if (forStepId === undefined) return { forStepId, extraSteps: [], notices: [] }
  const extraSteps = isAlreadyPaused ? [] : buildGitOpsPauseSteps(input)
  return { forStepId, extraSteps, notices: buildRestartHint(upgrade) }
}

/** Returns nothing if the installer needs no pause, as with Helm. */
function buildGitOpsPauseSteps(input: PlanInput): readonly PlanStep[] {
  const installer = getInstallerForCommands(input)
  const { pauseAndResume } = getInstallerOperations(installer)
  if (!pauseAndResume) return []
  const { text, commands, note } = pauseAndResume.pause(installer)
  return [{ id: 'pause', title: text, blocks: [runbookBlock.titledCommand(text, commands, note)] }]
}

/**
 * An `orphan-…` step deletes a StatefulSet or Service, but leaves the pods running. This hint tells the user
 * in advance that the upgrade will restart the pods all the same.
 */
function buildRestartHint({ effects }: PlannedUpgrade): readonly RunbookBlock[] {
  const text = describeRestartAfterOrphaning(effects)
  return text === null ? [] : [runbookBlock.text(text)]
}

/**
 * The user's files must have the new values before these steps. The manual steps in this list stop or delete
 * something that only the main step brings back, so there is no time to edit files after them.
 */
const stepsThatNeedNewFiles: ReadonlySet<RemedyStepId> = new Set([
  'move-data-first',
  'orphan-statefulset',
  'orphan-service',
  'stop-first',
  mainStepId,
])

/** Plans to update the user's files before the first step that needs the new files. */
export function planFileUpdate(
  stepIds: readonly RemedyStepId[],
  input: PlanInput,
  upgrade: PlannedUpgrade,
): Preparation {
  const forStepId = stepIds.find((stepId) => stepsThatNeedNewFiles.has(stepId))
  const isForManualStep = forStepId !== mainStepId
  return {
    forStepId,
    extraSteps: buildGitPatchSteps(input, upgrade),
    notices: isForManualStep ? buildPrepareFilesWarning(input) : [],
  }
}

/**
 * Returns the step that applies a Git patch to the user's files, if there is a patch. If the upgrade cannot
 * be undone, the step starts with a warning. The main step would be too late for that, because a GitOps tool
 * may upgrade as soon as the files are committed.
 */
export function buildGitPatchSteps(input: PlanInput, upgrade: PlannedUpgrade): readonly PlanStep[] {
  return buildEditFilesSteps(input, upgrade).map((step) => ({
    ...step,
    blocks: [...buildPointOfNoReturnWarning(upgrade), ...step.blocks],
  }))
}

/**
 * Asks the user to have the changed files ready. Returns nothing if the plan takes care of the files: with a
 * Git patch, with a known file of new values, or with a command such as `helm upgrade` that takes a values
 * file.
 */
function buildPrepareFilesWarning(input: PlanInput): readonly RunbookBlock[] {
  const areFilesReady =
    input.patchesByUpgradeId !== undefined ||
    input.files?.newStateFile !== undefined ||
    doesCommandTakeValuesFile(input)
  if (areFilesReady) return []
  return [runbookBlock.warning(t`Have the changed files ready first: the upgrade must follow at once.`)]
}
