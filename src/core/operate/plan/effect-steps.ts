import { t } from '../../../i18n/index.ts'
import type { ChangeEffect } from '../../cluster/changes/effect.ts'
import type { RemedyStepId } from '../../cluster/changes/remedy-steps.ts'
import {
  buildShellCommand,
  type PrintedCommand,
  wordWithShellVariables,
  commandAfterDoubleDash,
} from '../../text/shell/command.ts'
import { buildConnectCommand } from '../../exchange/installers/shared/commands.ts'
import { declarePlaceholderVariable } from '../../text/shell/compose.ts'
import { read } from '../../text/values/tree.ts'
import { type ChangeToApply, buildApplyAndVerifyBlocks, getUpgradeTitle } from '../runbook/installers.ts'
import {
  listVolumeClaimRefs,
  isEffectiveSettingTrue,
  type NamedWorkload,
  type RunbookContext,
} from '../runbook/runbook-context.ts'
import { databaseProcedures } from '../runbook/stores/database.ts'
import { buildStopWorkloadCommands, buildWaitForNoPodsCommand } from '../runbook/stores/procedure.ts'
import { type RunbookBlock, kubectl, runbookBlock } from '../runbook/write.ts'
import { buildDeleteCopiesBlocks } from './synced-copies.ts'

// Some effects of an upgrade need manual work. For example, a larger disk requires that the volume claims are
// expanded first. Each effect names the steps that it needs, and this file has the title and the commands of
// each step.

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

interface StepWriter {
  readonly title: (context: StepWriterInput) => string
  readonly blocks: (context: StepWriterInput) => readonly RunbookBlock[]
}

const claimOwnerColumns = 'custom-columns=CLAIM:.metadata.name,OWNER:.metadata.ownerReferences[*].name'
const volumeZoneColumns =
  'custom-columns=CLAIM:.spec.claimRef.name,ONLY_ON:.spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*].values'

const etcdPath = 'controlPlane.backingStore.etcd'

/**
 * The title and commands of each step that the user performs in the cluster. Steps that only correct the
 * values are not included. Sources of the commands: documentation of Kubernetes, Helm, Flux, Argo CD and
 * vCluster.
 */
export const effectStepWriters: Readonly<Partial<Record<RemedyStepId, StepWriter>>> = {
  'check-zones': {
    title: () => t`Check that nodes match the volumes`,
    blocks: () => [
      runbookBlock.titledCommand(
        t`List the zones of the volumes`,
        buildShellCommand('kubectl get', 'persistentvolumes', ['--output', volumeZoneColumns]),
        t`You should see only zones in which the new rules allow nodes. Otherwise, the pod stays Pending.`,
      ),
    ],
  },
  'check-data-node': {
    title: () => t`Keep the pod on the node with the data`,
    blocks: ({ contextBeforeChange }) => [
      runbookBlock.titledCommand(
        t`Show the node of each pod`,
        kubectl(
          contextBeforeChange,
          'get',
          'pods',
          ['--selector', `release=${contextBeforeChange.config.release.name}`],
          ['--output', 'wide'],
        ),
        t`Select the NODE of the store with kubernetes.io/hostname in the node selector of the new values.`,
      ),
    ],
  },
  'convert-before-033': {
    title: () => t`Upgrade to 0.32 first, and convert k3s to k8s there`,
    blocks: () => [
      runbookBlock.text(
        t`With 0.25 to 0.32, set controlPlane.distro.k8s.enabled: true and remove the k3s section. This cannot be undone.`,
      ),
    ],
  },
  'newest-etcd-35-first': {
    title: () => t`Upgrade etcd to the latest 3.5 release first`,
    blocks: ({ contextBeforeChange }) => [
      runbookBlock.text(
        contextBeforeChange.deployedEtcd
          ? t`Do this in a separate upgrade with the current chart: set ${`${etcdPath}.deploy.statefulSet.image`} to the latest 3.5 release from quay.io/coreos/etcd, 3.5.26 or later. Continue when all members are healthy, and remove the setting in the next upgrade.`
          : t`Upgrade to 0.26.5, 0.27.3 or 0.28.2 first, and continue when all members are healthy.`,
      ),
    ],
  },
  'try-on-a-copy': {
    title: () => t`Try it on a copy`,
    blocks: () => [
      runbookBlock.text(
        t`Install a second virtual cluster with the current values in another namespace, restore the snapshot there, and change that one first.`,
      ),
    ],
  },
  'move-data-first': {
    title: () => t`Stop the control plane and migrate the data`,
    blocks: buildMoveDataBlocks,
  },
  'retain-claims': {
    title: () => t`Make sure that the volumes are kept`,
    blocks: (context) =>
      findAffectedWorkloads(context, 'retain-claims').map((workload) =>
        runbookBlock.titledCommand(
          t`Keep the claims of ${workload.name}`,
          [
            kubectl(
              context.contextBeforeChange,
              'patch',
              workload.kindAndName,
              ['--type', 'merge'],
              ['--patch', '{"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain"}}}'],
            ),
            kubectl(context.contextBeforeChange, 'get', ...listVolumeClaimRefs(workload), [
              '--output',
              claimOwnerColumns,
            ]),
          ],
          t`You should see <none> as the OWNER of every volume. Wait until you do.`,
        ),
      ),
  },
  'expand-claims': {
    title: () => t`Expand the volumes`,
    blocks: (context) =>
      findAffectedWorkloads(context, 'expand-claims').map((workload) =>
        runbookBlock.titledCommand(
          t`Expand the claims of ${workload.name}`,
          [
            ...buildExpandCommands(context, workload),
            kubectl(context.contextBeforeChange, 'get', ...listVolumeClaimRefs(workload)),
          ],
          t`You should see the new size under CAPACITY. Wait until you do. The storage class must allow expansion.`,
        ),
      ),
  },
  'orphan-statefulset': {
    title: () => t`Delete the StatefulSet, but not its pods`,
    blocks: (context) => [
      runbookBlock.titledCommand(
        t`Delete the StatefulSet`,
        findAffectedWorkloads(context, 'orphan-statefulset').map(({ kindAndName }) =>
          kubectl(context.contextBeforeChange, 'delete', kindAndName, ['--cascade', 'orphan']),
        ),
        t`The pods keep running. Without --cascade=orphan, Kubernetes would delete them.`,
      ),
    ],
  },
  'orphan-service': {
    title: () => t`Delete the Service, but not what it owns`,
    blocks: buildDeleteServiceBlocks,
  },
  'stop-first': {
    title: () => t`Stop the control plane, which frees its volume`,
    blocks: ({ contextBeforeChange }) => [buildStopControlPlaneBlock(contextBeforeChange)],
  },
  upgrade: {
    title: getUpgradeTitle,
    blocks: buildApplyAndRestartBlocks,
  },
  'finish-or-roll-back': {
    title: ({ rollback }) =>
      rollback.length > 0
        ? t`If it fails halfway: finish, or roll back at once`
        : t`If it fails halfway: finish at once`,
    blocks: (context) => [
      runbookBlock.text(
        t`Changes that were not rejected are applied, and a pod that restarts now may stay down.`,
      ),
      ...buildTwoControlPlanesWarning(context),
      ...buildRecreatedObjectsWarning(context),
      ...context.rollback,
    ],
  },
  'check-nodes': {
    title: () => t`Check the private nodes`,
    blocks: ({ contextAfterChange }) => [
      runbookBlock.titledCommand(
        t`List the nodes`,
        buildConnectCommand(contextAfterChange.config, commandAfterDoubleDash('kubectl', 'get', 'nodes')),
        t`You should see all nodes Ready, with the new Kubernetes version under VERSION. Wait until you do.`,
      ),
    ],
  },
  'check-copied': {
    title: () => t`Check that the data was copied`,
    blocks: ({ contextAfterChange }) => [
      runbookBlock.titledCommand(
        t`Show the log of the control plane`,
        kubectl(contextAfterChange, 'logs', `pod/${contextAfterChange.controlPlane.pods[0] ?? ''}`, [
          '--container',
          contextAfterChange.controlPlane.containerName,
        ]),
        t`You should see that the etcd database was migrated, and the virtual cluster should still have its objects. Otherwise, stop here: the old etcd still has the data.`,
      ),
    ],
  },
  'drop-flag': {
    title: () => t`Remove the flag and upgrade again`,
    blocks: buildRemoveMigrationFlagBlocks,
  },
  'delete-old-claims': {
    title: () => t`Delete the old volumes`,
    blocks: buildDeleteEtcdClaimsBlocks,
  },
  'recreate-tenant-pods': {
    title: () => t`Restart the workloads`,
    blocks: ({ contextBeforeChange }) => [
      runbookBlock.titledCommand(
        t`Restart the workloads of a namespace`,
        [
          declarePlaceholderVariable('TENANT_NAMESPACE', 'default'),
          buildConnectCommand(
            contextBeforeChange.config,
            commandAfterDoubleDash('kubectl', 'rollout', 'restart', 'deployment,statefulset,daemonset', [
              '--namespace',
              wordWithShellVariables('$TENANT_NAMESPACE'),
            ]),
          ),
        ],
        t`Run this once for each namespace in the virtual cluster.`,
      ),
    ],
  },
  'delete-copies': {
    title: () => t`Delete the copies on the host cluster`,
    blocks: ({ contextBeforeChange, effects }) => {
      const syncSwitchPaths = listEffectsNeedingStep(effects, 'delete-copies').flatMap(
        (effect) => effect.paths,
      )
      return buildDeleteCopiesBlocks(contextBeforeChange, syncSwitchPaths)
    },
  },
}

function listEffectsNeedingStep(
  effects: readonly ChangeEffect[],
  stepId: RemedyStepId,
): readonly ChangeEffect[] {
  return effects.filter(({ remedySteps }) => remedySteps.includes(stepId))
}

function needsStep(effects: readonly ChangeEffect[], stepId: RemedyStepId): boolean {
  return listEffectsNeedingStep(effects, stepId).length > 0
}

/** Lists the running workloads (control plane, etcd) that a step applies to. */
function findAffectedWorkloads(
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

function buildStopControlPlaneBlock(installation: RunbookContext): RunbookBlock {
  return runbookBlock.titledCommand(
    t`Stop the control plane`,
    buildStopWorkloadCommands(installation, installation.controlPlane),
  )
}

function buildMoveDataBlocks({ contextBeforeChange }: StepWriterInput): readonly RunbookBlock[] {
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
function buildExpandCommands(context: StepWriterInput, workload: NamedWorkload): readonly PrintedCommand[] {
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

function buildDeleteServiceBlocks({ contextBeforeChange }: StepWriterInput): readonly RunbookBlock[] {
  const deleteBlock = runbookBlock.titledCommand(
    t`Delete the Service`,
    kubectl(contextBeforeChange, 'delete', `service/${contextBeforeChange.config.release.name}`, [
      '--cascade',
      'orphan',
    ]),
    t`Without --cascade=orphan, Kubernetes would delete all synced objects. A later uninstall leaves existing ones behind: delete them manually.`,
  )
  const hasPrivateNodes = isEffectiveSettingTrue(contextBeforeChange, ['privateNodes', 'enabled'])
  if (hasPrivateNodes) return [deleteBlock]
  const lostPodsWarning = runbookBlock.warning(
    t`Upgrade at once: until the control plane has restarted, Kubernetes deletes every new workload pod. Pods without a controller are lost in the virtual cluster as well.`,
  )
  return [deleteBlock, lostPodsWarning]
}

/** Returns the instructions for the upgrade itself, followed by a restart if the Service was recreated. */
function buildApplyAndRestartBlocks(context: StepWriterInput): readonly RunbookBlock[] {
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
function buildTwoControlPlanesWarning({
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
function buildRemoveMigrationFlagBlocks({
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
    ...buildApplyAndVerifyBlocks({
      contextAfterChange: installationWithoutEtcd,
      installer,
      valuesFile,
      isInstallerPaused: false,
      shouldCheckPodAge: true,
      obsoleteObjects: etcdObjects,
    }),
  ]
}

function buildDeleteEtcdClaimsBlocks({ contextBeforeChange }: StepWriterInput): readonly RunbookBlock[] {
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
