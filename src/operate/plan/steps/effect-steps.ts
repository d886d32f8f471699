import { t } from '../../../i18n/index.ts'
import type { RemedyStepId } from '../../../core/cluster/changes/remedy-steps.ts'
import {
  buildShellCommand,
  wordWithShellVariables,
  commandAfterDoubleDash,
} from '../../../core/text/shell/command.ts'
import { declarePlaceholderVariable } from '../../../core/text/shell/compose.ts'
import { getUpgradeTitle } from '../../runbook/installers.ts'
import { listVolumeClaimRefs } from '../../runbook/runbook-context.ts'
import { type RunbookBlock, kubectl, markAsCheckpoint, runbookBlock } from '../../runbook/write.ts'
import { buildDeleteCopiesBlocks } from '../synced-copies.ts'
import {
  type StepWriterInput,
  etcdPath,
  listEffectsNeedingStep,
  findAffectedWorkloads,
  buildStopControlPlaneBlock,
  buildMoveDataBlocks,
  buildExpandCommands,
  buildDeleteServiceBlocks,
  buildApplyAndRestartBlocks,
  buildTwoControlPlanesWarning,
  buildRecreatedObjectsWarning,
  buildRemoveMigrationFlagBlocks,
  buildDeleteEtcdClaimsBlocks,
} from './effect-step-blocks.ts'
import { hostPathColumns } from '../../../core/cluster/changes/index.ts'
import { listLogOptions } from '../../../core/text/shell/log-options.ts'
import { buildConnectCommand } from '../../../core/exchange/installers/shared/connect.ts'

// Some effects of an upgrade need manual work. For example, a larger disk requires that the volume claims are
// expanded first. Each effect names the steps that it needs, and this file has the title and the commands of
// each step.

interface StepWriter {
  readonly title: (context: StepWriterInput) => string
  readonly blocks: (context: StepWriterInput) => readonly RunbookBlock[]
}

const claimOwnerColumns = 'custom-columns=CLAIM:.metadata.name,OWNER:.metadata.ownerReferences[*].name'

/**
 * The title and commands of each step that the user performs in the cluster. Steps that only correct the
 * values are not included. Sources of the commands: documentation of Kubernetes, Helm, Flux, Argo CD and
 * vCluster.
 */
export const effectStepWriters: Readonly<Partial<Record<RemedyStepId, StepWriter>>> = {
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
  'check-volume-type': {
    title: () => t`Check that the new user can use the volumes`,
    blocks: () => [
      runbookBlock.titledCommand(
        t`List the hostPath of each volume`,
        buildShellCommand('kubectl get', 'persistentvolumes', ['--output', hostPathColumns]),
        t`You should see no HOST_PATH for the claims of this release. Otherwise, keep the old user, or give those folders to the new user on their nodes, with chown -R, while the pods are stopped.`,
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
        ? t`Only if the upgrade fails halfway: finish, or roll back at once`
        : t`Only if the upgrade fails halfway: finish at once`,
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
      markAsCheckpoint(
        runbookBlock.titledCommand(
          t`Show the log of the control plane`,
          kubectl(
            contextAfterChange,
            'logs',
            `pod/${contextAfterChange.controlPlane.pods[0] ?? ''}`,
            ...listLogOptions({ container: contextAfterChange.controlPlane.containerName }),
          ),
          t`You should see that the etcd database was migrated, and the virtual cluster should still have its objects. Otherwise, stop here: the old etcd still has the data.`,
        ),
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
