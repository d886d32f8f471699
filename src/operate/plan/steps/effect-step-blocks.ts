import { t } from '../../../i18n/index.ts'
import type { ChangeEffect } from '../../../core/cluster/changes/effect.ts'
import type { RemedyStepId } from '../../../core/cluster/changes/remedy-steps.ts'
import type { PrintedCommand } from '../../../core/text/shell/command.ts'
import { formatPath, read } from '../../../core/text/values/tree.ts'
import { type ChangeToApply, buildApplyAndVerifyBlocks } from '../../runbook/installers.ts'
import {
  listVolumeClaimRefs,
  type NamedWorkload,
  type RunbookContext,
} from '../../runbook/runbook-context.ts'
import { databaseProcedures } from '../../runbook/stores/database.ts'
import { buildStopWorkloadCommands, buildWaitForNoPodsCommand } from '../../runbook/stores/procedure.ts'
import { type RunbookBlock, kubectl, runbookBlock } from '../../runbook/write.ts'
import { readBackupJobSettings } from '../../../core/cluster/topology/host-manifests.ts'
import { hasPrivateNodes, valuePaths } from '../../../core/cluster/topology/paths.ts'

// Builds the commands and warnings of the longer steps in effect-steps.ts, and finds the effects and
// workloads that a step applies to.

/**
 * Input for the steps of one upgrade. `ChangeToApply` adds `contextAfterChange`, the installation after the
 * upgrade.
 */
export interface StepWriterInput extends ChangeToApply {
  /** The installation that runs before the upgrade. */
  readonly contextBeforeChange: RunbookContext
  readonly effects: readonly ChangeEffect[]
  /** The instructions to roll the upgrade back; empty if only a restore of the backup can undo it. */
  readonly rollback: readonly RunbookBlock[]
}

export const etcdPath = 'controlPlane.backingStore.etcd'

export function listEffectsNeedingStep(
  effects: readonly ChangeEffect[],
  stepId: RemedyStepId,
): readonly ChangeEffect[] {
  return effects.filter(({ remedySteps }) => remedySteps.includes(stepId))
}

function needsStep(effects: readonly ChangeEffect[], stepId: RemedyStepId): boolean {
  return listEffectsNeedingStep(effects, stepId).length > 0
}

/** Lists the running workloads (control plane, etcd) that a step applies to. */
export function findAffectedWorkloads(
  { contextBeforeChange, effects }: StepWriterInput,
  stepId: RemedyStepId,
): readonly NamedWorkload[] {
  // An effect that names no component concerns the control plane.
  const components = listEffectsNeedingStep(effects, stepId).map(
    ({ affectedComponent }) => affectedComponent ?? 'control-plane',
  )
  const workloads: NamedWorkload[] = []
  if (components.includes('control-plane')) workloads.push(contextBeforeChange.controlPlane)
  if (components.includes('etcd') && contextBeforeChange.deployedEtcd)
    workloads.push(contextBeforeChange.deployedEtcd)
  return workloads
}

export function buildStopControlPlaneBlock(installation: RunbookContext): RunbookBlock {
  return runbookBlock.titledCommand(
    t`Stop the control plane`,
    buildStopWorkloadCommands(installation, installation.controlPlane),
  )
}

export function buildMoveDataBlocks({ contextBeforeChange }: StepWriterInput): readonly RunbookBlock[] {
  const blocks = [buildStopControlPlaneBlock(contextBeforeChange)]
  if (contextBeforeChange.topology.store === 'external-database') {
    // A backup can also save the Helm values. This step needs only the database, so it passes no commands for
    // that.
    const saveValuesCommands: readonly PrintedCommand[] = []
    blocks.push(...databaseProcedures.backUp(contextBeforeChange, saveValuesCommands))
  }
  blocks.push(
    runbookBlock.text(
      t`Copy the data to the new store with the tools of the database or of etcd. Do not start the control plane before the upgrade: with an empty store, it deletes all workloads.`,
    ),
  )
  return blocks
}

/** Returns the commands that give each volume claim of a workload its new size. */
export function buildExpandCommands(
  context: StepWriterInput,
  workload: NamedWorkload,
): readonly PrintedCommand[] {
  const sizesByTemplateName = readNewClaimSizes(context, workload)
  const commands: PrintedCommand[] = []
  for (const podName of workload.pods) {
    for (const [templateName, size] of sizesByTemplateName) {
      const patch = JSON.stringify({ spec: { resources: { requests: { storage: size } } } })
      commands.push(
        kubectl(context.contextBeforeChange, 'patch', `pvc/${templateName}-${podName}`, ['--patch', patch]),
      )
    }
  }
  return commands
}

/** Returns the new claim sizes of a workload, by the name of the claim template. */
function readNewClaimSizes(
  { contextAfterChange }: StepWriterInput,
  { name }: NamedWorkload,
): ReadonlyMap<string, string> {
  const newWorkload = [contextAfterChange.controlPlane, contextAfterChange.deployedEtcd].find(
    (workload) => workload?.name === name,
  )
  const templates = newWorkload?.claimTemplates ?? []
  return new Map(
    templates.map((template) => [
      read.scalarAsString(template, ['metadata', 'name']),
      read.scalarAsString(template, ['spec', 'resources', 'requests', 'storage']),
    ]),
  )
}

export function buildDeleteServiceBlocks({ contextBeforeChange }: StepWriterInput): readonly RunbookBlock[] {
  const deleteBlock = runbookBlock.titledCommand(
    t`Delete the Service`,
    kubectl(contextBeforeChange, 'delete', `service/${contextBeforeChange.config.release.name}`, [
      '--cascade',
      'orphan',
    ]),
    t`Without --cascade=orphan, Kubernetes would delete all synced objects. A later uninstall leaves existing ones behind: delete them manually.`,
  )
  if (hasPrivateNodes(contextBeforeChange.view.effectiveValues)) return [deleteBlock]
  const lostPodsWarning = runbookBlock.warning(
    t`Upgrade at once: until the control plane has restarted, Kubernetes deletes every new workload pod. Pods without a controller are lost in the virtual cluster as well.`,
  )
  return [deleteBlock, lostPodsWarning]
}

/** Returns the instructions for the upgrade itself, followed by a restart if the Service was recreated. */
export function buildApplyAndRestartBlocks(context: StepWriterInput): readonly RunbookBlock[] {
  const applyBlocks = buildApplyAndVerifyBlocks(context)
  if (!needsStep(context.effects, 'orphan-service')) return applyBlocks
  const restartBlock = runbookBlock.titledCommand(
    t`Restart the control plane`,
    kubectl(
      context.contextAfterChange,
      'rollout restart',
      context.contextAfterChange.controlPlane.kindAndName,
    ),
    t`Skip this if the upgrade has already restarted the control plane. It reads the new Service only when it starts.`,
  )
  return [...applyBlocks, restartBlock]
}

/**
 * Helm deletes the old workload only after everything else was accepted, so a rejected change leaves two
 * control planes. Neither a rollback nor an upgrade with the old values deletes the new one.
 */
export function buildTwoControlPlanesWarning({
  contextBeforeChange,
  contextAfterChange,
}: StepWriterInput): readonly RunbookBlock[] {
  if (contextBeforeChange.controlPlane.kind === contextAfterChange.controlPlane.kind) return []
  return [
    runbookBlock.warning(
      t`The old and the new control plane then both keep running. Finish the upgrade at once, or delete ${contextAfterChange.controlPlane.kindAndName} before you roll back.`,
    ),
  ]
}

/**
 * A rollback fails once an object has been recreated: to restore the old value of an immutable field is
 * another change, which Kubernetes rejects too. Measured with Kubernetes 1.34 and Helm 4.
 */
export function buildRecreatedObjectsWarning({
  effects,
}: Pick<StepWriterInput, 'effects'>): readonly RunbookBlock[] {
  const recreatesObject = needsStep(effects, 'orphan-statefulset') || needsStep(effects, 'orphan-service')
  if (!recreatesObject) return []
  return [
    runbookBlock.text(
      t`If the upgrade has already recreated a deleted object, the rollback is rejected as well. Repeat the step that deletes it first.`,
    ),
  ]
}

/**
 * Finishes the migration from deployed to embedded etcd. The first upgrade has kept the deployed etcd to copy
 * its data, and this second one removes it.
 */
export function buildRemoveMigrationFlagBlocks({
  contextAfterChange,
  installer,
  valuesFile,
}: StepWriterInput): readonly RunbookBlock[] {
  const installationWithoutEtcd = { ...contextAfterChange, deployedEtcd: null }
  const etcdObjects = contextAfterChange.view.manifests
    .filter(({ source }) => source.includes('templates/etcd-'))
    .map(({ object }) => object)
    .filter((object) => object !== null)
  return [
    runbookBlock.text(
      t`Remove ${`${etcdPath}.embedded.migrateFromDeployedEtcd`} and ${`${etcdPath}.deploy`} from the values. The upgrade deletes the old etcd.`,
    ),
    ...(readBackupJobSettings(contextAfterChange.view.effectiveValues)
      ? [
          runbookBlock.text(
            t`Also remove the CronJob of the backup job from ${formatPath(valuePaths.hostManifestsTemplate)}. Keep its volume claim, if it has one, while you need the old backups.`,
          ),
        ]
      : []),
    ...buildApplyAndVerifyBlocks({
      contextAfterChange: installationWithoutEtcd,
      installer,
      valuesFile,
      isInstallerPaused: false,
      shouldCheckPodAge: true,
      lacksProof: true,
      obsoleteObjects: etcdObjects,
    }),
  ]
}

export function buildDeleteEtcdClaimsBlocks({
  contextBeforeChange,
}: StepWriterInput): readonly RunbookBlock[] {
  const oldEtcd = contextBeforeChange.deployedEtcd
  if (!oldEtcd) return []
  return [
    runbookBlock.titledCommand(
      t`Delete the claims of the old etcd`,
      [
        buildWaitForNoPodsCommand(contextBeforeChange, oldEtcd),
        kubectl(contextBeforeChange, 'delete', ...listVolumeClaimRefs(oldEtcd)),
      ],
      t`This deletes the old data. Make sure that the migration worked.`,
    ),
  ]
}
