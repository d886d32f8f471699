import { t } from '../../../i18n/index.ts'
import { type RemedyStepId, remedyStepIds } from '../../cluster/changes/remedy-steps.ts'
import { findObsoleteObjects } from '../../exchange/installers/shared/obsolete-objects.ts'
import type { ChangeToApply } from '../runbook/installers.ts'
import type { RunbookBlock } from '../runbook/write.ts'
import { effectStepWriters, type UpgradeContext } from './effect-steps.ts'
import {
  listRequiredStepIds,
  buildRunbookContextOfState,
  type PlanInput,
  type PlannedUpgrade,
  type PlanStep,
  getInstallerForCommands,
} from './input.ts'
import { buildRollbackBlocks } from './recovery-steps.ts'
import {
  buildPatchStepsWithWarning,
  collectPreparationsForStep,
  mainStepId,
  planFileUpdate,
  planPause,
} from './step-preparations.ts'
import { chooseDeploymentEvidence } from './upgrades.ts'
import { buildHostlessApplyBlocks } from './without-host.ts'

// Orders the steps that carry out one upgrade of a plan. The main step applies the new chart and values. The
// effects of the upgrade, such as a changed immutable field, decide which manual steps come before and after
// it.
//
// A step that deals with an effect is called a "remedy step". `remedyStepIds` lists all of these in their
// order, with the main step among them. Each step has a "writer", which returns its title and its commands.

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

/** Builds the required manual steps and the main step, each after the preparations that it needs. */
function buildStepsOnHost(input: PlanInput, upgrade: PlannedUpgrade): readonly ChangeStep[] {
  // An installation has what commands must know about a release, such as the names of its objects. It is null
  // if the control plane does not run in pods.
  const oldInstallation = buildRunbookContextOfState(input, upgrade.from)
  const newInstallation = buildRunbookContextOfState(input, upgrade.to)
  if (!oldInstallation || !newInstallation) return []

  const stepIds = listStepIdsInOrder(upgrade)
  const pause = planPause(stepIds, input, upgrade, { isAlreadyPaused: oldInstallation.isGitOpsPaused })
  const fileUpdate = planFileUpdate(stepIds, input, upgrade)
  const writerInput: UpgradeContext = {
    contextBeforeChange: oldInstallation,
    contextAfterChange: newInstallation,
    effects: upgrade.effects,
    installer: getInstallerForCommands(input),
    valuesFile: upgrade.file,
    overridingValuesFiles: listSecretValuesFiles(input, upgrade),
    // The evidence shows the user that the upgrade has arrived. It is the chart version, the Kubernetes image
    // tag, or the age of the pods.
    ...chooseDeploymentEvidence(upgrade.from, upgrade.to),
    rollback: buildRollbackIfUseful(input, upgrade),
    obsoleteObjects: findObsoleteObjects(oldInstallation.view.manifests, newInstallation.view.manifests),
    isInstallerPaused: pause.extraSteps.length > 0,
  }

  const steps: ChangeStep[] = []
  for (const stepId of stepIds) {
    const { extraSteps, notices } = collectPreparationsForStep(stepId, [pause, fileUpdate])
    steps.push(...extraSteps)
    const step = writeStep(input, stepId, writerInput)
    if (step) steps.push({ ...step, blocks: [...notices, ...step.blocks] })
  }
  return steps
}

function listStepIdsInOrder(upgrade: PlannedUpgrade): readonly RemedyStepId[] {
  const requiredStepIds = listRequiredStepIds(upgrade)
  // The step `choose-the-time` is left out, because the plan has one maintenance window for all upgrades.
  const isRequired = (stepId: RemedyStepId): boolean =>
    requiredStepIds.has(stepId) && stepId !== 'choose-the-time'
  return remedyStepIds.filter((stepId) => stepId === mainStepId || isRequired(stepId))
}

/**
 * Returns the rollback commands for the step `finish-or-roll-back` ("If it fails halfway"). Returns nothing
 * without that step, or if a rollback cannot undo the upgrade.
 */
function buildRollbackIfUseful(input: PlanInput, upgrade: PlannedUpgrade): readonly RunbookBlock[] {
  const isUseful =
    upgrade.undoMethod.kind === 'roll-back' && listRequiredStepIds(upgrade).has('finish-or-roll-back')
  return isUseful ? buildRollbackBlocks(input, [upgrade]) : []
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
function writeStep(input: PlanInput, stepId: RemedyStepId, writerInput: UpgradeContext): ChangeStep | null {
  const writer = effectStepWriters[stepId]
  if (!writer) return null
  if (stepId !== mainStepId)
    return { id: stepId, title: writer.title(writerInput), blocks: writer.blocks(writerInput) }
  const buildCommands: UpgradeCommandBuilder = (variables) => writer.blocks({ ...writerInput, ...variables })
  const isAppliedByGitPatch = input.patchesByUpgradeId !== undefined
  const title = isAppliedByGitPatch ? t`Apply the change` : writer.title(writerInput)
  return { id: stepId, title, blocks: buildCommands({}), buildCommands }
}
