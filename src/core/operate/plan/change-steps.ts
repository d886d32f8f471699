import { t } from '../../../i18n/index.ts'
import { describeRestartAfterOrphaning } from '../../cluster/changes/rows.ts'
import { type RemedyStepId, remedyStepIds } from '../../cluster/changes/remedy-steps.ts'
import { getInstallerOperations } from '../../exchange/installers/tools.ts'
import { findObsoleteObjects } from '../../exchange/installers/shared/obsolete-objects.ts'
import type { ChangeToApply } from '../runbook/installers.ts'
import { type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import { effectStepWriters, type UpgradeContext } from './effect-steps.ts'
import { doesCommandTakeValuesFile } from './files.ts'
import {
  listRequiredStepIds,
  findRunbookContextOfRelease,
  type PlanInput,
  type PlannedUpgrade,
  type PlanStep,
  getInstallerForCommands,
} from './input.ts'
import { buildEditFilesSteps } from './patch-steps.ts'
import { buildPointOfNoReturnWarning, buildRollbackBlocks } from './recovery-steps.ts'
import { chooseDeploymentEvidence } from './upgrades.ts'
import { buildHostlessApplyBlocks } from './without-host.ts'

// Orders the steps that carry out one upgrade of a plan. The main step applies the new chart and values. The
// effects of the upgrade, such as a changed immutable field, decide which manual steps come before and after
// it.

/**
 * Shell variables that replace the versions and the file in commands, so that several upgrades can share
 * them.
 */
export type CommandVariables = Pick<ChangeToApply, 'chartVersionVariable' | 'kubernetesTag' | 'valuesFile'>

/** Writes the commands of an upgrade. Without variables, they have the real version and file. */
export type UpgradeCommandBuilder = (variables: CommandVariables) => readonly RunbookBlock[]

export interface ChangeStep extends PlanStep {
  /** Only the main step has this. */
  readonly buildCommands?: UpgradeCommandBuilder
}

const mainStepId = 'upgrade'

/** Returns the main step of an upgrade with the steps around it, in order. */
export function buildChangeSteps(input: PlanInput, upgrade: PlannedUpgrade): readonly ChangeStep[] {
  const hasHostCluster = !input.runningRelease.deploymentMode
  return hasHostCluster ? buildStepsOnHost(input, upgrade) : buildHostlessSteps(input, upgrade)
}

/** Standalone and the Docker driver have no manual steps. */
function buildHostlessSteps(input: PlanInput, upgrade: PlannedUpgrade): readonly ChangeStep[] {
  const change = { oldRelease: upgrade.from, newRelease: upgrade.to }
  const files: Pick<ChangeToApply, 'valuesFile' | 'overridingValuesFiles'> = {
    valuesFile: upgrade.file,
    overridingValuesFiles: listSecretValuesFiles(input, upgrade),
  }
  const buildCommands: UpgradeCommandBuilder = (variables) =>
    buildHostlessApplyBlocks(input, change, { ...files, ...variables })
  const mainStep = {
    id: mainStepId,
    title: t`Apply the new values`,
    blocks: buildCommands({}),
    buildCommands,
  }
  return [...buildPatchStepsWithWarning(input, upgrade), mainStep]
}

/** What the user must do or know before a certain step. */
interface Preparation {
  /** The step that needs the preparation; undefined if no step of this upgrade does. */
  readonly forStepId: RemedyStepId | undefined
  /** These steps are inserted before that step. */
  readonly extraSteps: readonly PlanStep[]
  /** That step starts with these hints and warnings. */
  readonly notices: readonly RunbookBlock[]
}

/** What the writers of the steps must know, except whether the installer gets paused. */
type UpgradeFacts = Omit<UpgradeContext, 'isInstallerPaused'>

/**
 * Builds the required manual steps and the main step. Two preparations are inserted where they are first
 * needed: pausing the GitOps tool, and updating the user's files.
 */
function buildStepsOnHost(input: PlanInput, upgrade: PlannedUpgrade): readonly ChangeStep[] {
  const facts = collectUpgradeFacts(input, upgrade)
  if (!facts) return []
  const stepIds = listStepIdsInOrder(upgrade)
  const pause = planPause(stepIds, facts, upgrade)
  const fileUpdate = planFileUpdate(stepIds, input, upgrade)
  const context = { ...facts, isInstallerPaused: pause.extraSteps.length > 0 }

  return stepIds.flatMap((stepId) => {
    const preparations = [pause, fileUpdate].filter(({ forStepId }) => forStepId === stepId)
    const extraSteps = preparations.flatMap((preparation) => preparation.extraSteps)
    const notices = preparations.flatMap((preparation) => preparation.notices)
    const step = buildStepById(input, stepId, context)
    if (!step) return extraSteps
    return [...extraSteps, { ...step, blocks: [...notices, ...step.blocks] }]
  })
}

function listStepIdsInOrder(upgrade: PlannedUpgrade): readonly RemedyStepId[] {
  const requiredStepIds = listRequiredStepIds(upgrade)
  // The step `choose-the-time` is left out, because the plan has one maintenance window for all upgrades.
  const isRequired = (stepId: RemedyStepId): boolean =>
    requiredStepIds.has(stepId) && stepId !== 'choose-the-time'
  return remedyStepIds.filter((stepId) => stepId === mainStepId || isRequired(stepId))
}

/** Returns null if the control plane does not run in pods. */
function collectUpgradeFacts(input: PlanInput, upgrade: PlannedUpgrade): UpgradeFacts | null {
  const { from, to, effects, file, undoMethod } = upgrade
  // A runbook context has what commands must know about a release, such as the names of its objects.
  const contextBeforeChange = findRunbookContextOfRelease(input, from)
  const contextAfterChange = findRunbookContextOfRelease(input, to)
  if (!contextBeforeChange || !contextAfterChange) return null
  // The rollback commands are for the step `finish-or-roll-back` ("If it fails halfway"). They help only if a
  // rollback can undo the upgrade.
  const shouldPrintRollback =
    undoMethod.kind === 'roll-back' && listRequiredStepIds(upgrade).has('finish-or-roll-back')
  return {
    before: contextBeforeChange,
    contextAfterChange,
    effects,
    installer: getInstallerForCommands(input),
    valuesFile: file,
    overridingValuesFiles: listSecretValuesFiles(input, upgrade),
    // The evidence shows the user that the upgrade has arrived. It is the chart version, the Kubernetes image
    // tag, or the age of the pods.
    ...chooseDeploymentEvidence(from, to),
    rollback: shouldPrintRollback ? buildRollbackBlocks(input, [upgrade]) : [],
    obsoleteObjects: findObsoleteObjects(
      contextBeforeChange.view.manifests,
      contextAfterChange.view.manifests,
    ),
  }
}

/**
 * Lists the user's file with the secret values, if there is one. That file completes the user's new values
 * file, so an upgrade that applies any other values file does not get it.
 */
function listSecretValuesFiles({ files }: PlanInput, upgrade: PlannedUpgrade): readonly string[] {
  if (files?.secretValuesFile === undefined) return []
  const appliesNewValuesFile = upgrade.file === files.newStateFile
  return appliesNewValuesFile ? [files.secretValuesFile] : []
}

/** Returns null for a step that another part of the plan writes, such as a backup. */
function buildStepById(input: PlanInput, stepId: RemedyStepId, context: UpgradeContext): ChangeStep | null {
  const writer = effectStepWriters[stepId]
  if (!writer) return null
  if (stepId !== mainStepId)
    return { id: stepId, title: writer.title(context), blocks: writer.blocks(context) }
  const buildCommands: UpgradeCommandBuilder = (variables) => writer.blocks({ ...context, ...variables })
  const isAppliedByGitPatch = input.patchesByUpgradeId !== undefined
  const title = isAppliedByGitPatch ? t`Apply the change` : writer.title(context)
  return { id: stepId, title, blocks: buildCommands({}), buildCommands }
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
function planPause(
  stepIds: readonly RemedyStepId[],
  facts: UpgradeFacts,
  upgrade: PlannedUpgrade,
): Preparation {
  const forStepId = stepIds.find((stepId) => stepsThatDepartFromGit.has(stepId))
  if (forStepId === undefined) return { forStepId, extraSteps: [], notices: [] }
  return { forStepId, extraSteps: buildGitOpsPauseSteps(facts), notices: buildRestartHint(upgrade) }
}

/** Returns nothing if the installer needs no pause, or is paused already. */
function buildGitOpsPauseSteps({ before, installer }: UpgradeFacts): readonly PlanStep[] {
  const { pauseAndResume } = getInstallerOperations(installer)
  if (before.isGitOpsPaused || !pauseAndResume) return []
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
function planFileUpdate(
  stepIds: readonly RemedyStepId[],
  input: PlanInput,
  upgrade: PlannedUpgrade,
): Preparation {
  const forStepId = stepIds.find((stepId) => stepsThatNeedNewFiles.has(stepId))
  const isForManualStep = forStepId !== mainStepId
  return {
    forStepId,
    extraSteps: buildPatchStepsWithWarning(input, upgrade),
    notices: isForManualStep ? buildPrepareFilesWarning(input) : [],
  }
}

/**
 * Returns the step that applies a Git patch to the user's files, if there is a patch. If the upgrade cannot
 * be undone, the step starts with a warning. The main step would be too late for that, because a GitOps tool
 * may upgrade as soon as the files are committed.
 */
function buildPatchStepsWithWarning(input: PlanInput, upgrade: PlannedUpgrade): readonly PlanStep[] {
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
