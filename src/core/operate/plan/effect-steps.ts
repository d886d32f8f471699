import { t } from '../../../i18n/index.ts'
import type { ChangeEffect } from '../../cluster/changes/effect.ts'
import type { StepName } from '../../cluster/changes/steps.ts'
import {
  buildShellCommand,
  type PrintedCommand,
  wordWithShellVariables,
  commandAfterDoubleDash,
} from '../../text/shell/command.ts'
import { buildConnectCommand } from '../../exchange/installers/shared/commands.ts'
import { declarePlaceholderVariable } from '../../text/shell/compose.ts'
import { read } from '../../text/values/tree.ts'
import { type AppliedChange, buildApplyChangeBlocks, getUpgradeTitle } from '../runbook/installers.ts'
import {
  listVolumeClaimRefs,
  isEffectiveSettingTrue,
  type NamedWorkload,
  type RunbookContext,
  joinAndShortenName,
  syncsNamespaces,
} from '../runbook/runbook-context.ts'
import { databaseProcedures } from '../runbook/stores/database.ts'
import { buildStopWorkloadCommands, buildWaitForNoPodsCommand } from '../runbook/stores/procedure.ts'
import { type RunbookBlock, kubectl, runbookBlock } from '../runbook/write.ts'

// Some effects of an upgrade need manual work. For example, a larger disk requires that the volume claims are
// expanded first. Each effect names the steps that it needs, and this file has the title and the commands of
// each step.

/** Input for the steps of one upgrade. */
export interface UpgradeContext extends AppliedChange {
  /** The running installation. */
  readonly before: RunbookContext
  readonly effects: readonly ChangeEffect[]
  /** The instructions to return to the running installation; empty if that takes a restore. */
  readonly rollback: readonly RunbookBlock[]
}

interface StepWriter {
  readonly title: (context: UpgradeContext) => string
  readonly blocks: (context: UpgradeContext) => readonly RunbookBlock[]
}

/** Lists the running workloads (control plane, etcd) that a step applies to. */
function findAffectedWorkloads(
  { before, effects }: UpgradeContext,
  step: StepName,
): readonly NamedWorkload[] {
  const askingEffects = effects.filter(({ remedySteps }) => remedySteps.includes(step))
  // An effect without a `part` concerns the control plane.
  const etcd = askingEffects.some(({ affectedComponent }) => affectedComponent === 'etcd')
    ? before.deployedEtcd
    : null
  const controlPlane = askingEffects.some(({ affectedComponent }) => affectedComponent === undefined)
    ? before.controlPlane
    : null
  return [controlPlane, etcd].filter((workload) => workload !== null)
}

/** Returns the new claim sizes of a workload, by the name of the claim template. */
function readNewClaimSizes({ after }: UpgradeContext, { name }: NamedWorkload): ReadonlyMap<string, string> {
  const newWorkload = [after.controlPlane, after.deployedEtcd].find((workload) => workload?.name === name)
  const templates = newWorkload?.claimTemplates ?? []
  return new Map(
    templates.map((template) => [
      read.scalarAsString(template, ['metadata', 'name']),
      read.scalarAsString(template, ['spec', 'resources', 'requests', 'storage']),
    ]),
  )
}

function buildExpandCommands(context: UpgradeContext, workload: NamedWorkload): readonly PrintedCommand[] {
  const sizes = readNewClaimSizes(context, workload)
  return workload.pods.flatMap((pod) =>
    [...sizes].map(([template, storage]) => {
      const patch = JSON.stringify({ spec: { resources: { requests: { storage } } } })
      return kubectl(context.before, 'patch', `pvc/${template}-${pod}`, ['--patch', patch])
    }),
  )
}

const claimOwnerColumns = 'custom-columns=CLAIM:.metadata.name,OWNER:.metadata.ownerReferences[*].name'
const volumeZoneColumns =
  'custom-columns=CLAIM:.spec.claimRef.name,ONLY_ON:.spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*].values'

/** Cluster-wide resource types. The label of their copies also contains the namespace of the release. */
const clusterWideTypes =
  /^(?:namespaces|persistentVolumes|priorityClasses|storageClasses|volumeSnapshotContents)$/

/**
 * Returns a kubectl command (`verb` is get or delete) for the host cluster's copies of each resource type
 * whose sync is turned off. Custom resources are named `certificates.cert-manager.io/v1` in the values, which
 * kubectl would read as an object called "v1". Sources: loft-sh/vcluster
 * pkg/util/translate/single_namespace.go; `scope` in config/config.go.
 */
function buildCommandsForSyncedCopies(
  { before, effects }: UpgradeContext,
  verb: string,
): readonly PrintedCommand[] {
  const { name, namespace } = before.config.release
  const paths = effects
    .filter(({ remedySteps }) => remedySteps.includes('delete-copies'))
    .flatMap((effect) => effect.paths)
  return paths.map((path) => {
    // A path has the form `sync.toHost.KIND.enabled`, or `sync.toHost.GROUP.KIND.enabled`.
    const kind = path.at(-2) ?? ''
    const scope = read.scalarAsString(before.view.effective, [...path.slice(0, -1), 'scope'])
    const isClusterWide = clusterWideTypes.test(kind) || scope === 'Cluster'
    const owner = isClusterWide ? joinAndShortenName(namespace, 'x', name) : name
    const group = path[2] === 'gatewayApi' ? '.gateway.networking.k8s.io' : ''
    const type = kind.replace(/\/.*$/, '').toLowerCase() + group
    const selector = ['--selector', `vcluster.loft.sh/managed-by=${owner}`] as const
    if (isClusterWide) return buildShellCommand(`kubectl ${verb}`, type, selector)
    // With namespace syncing, the copies are in many host namespaces. A selector for all of them would match
    // other virtual clusters with this name.
    return syncsNamespaces(before)
      ? buildShellCommand(`kubectl ${verb}`, type, selector, [
          '--namespace',
          wordWithShellVariables('$HOST_NAMESPACE'),
        ])
      : kubectl(before, verb, type, selector)
  })
}

/**
 * Helm deletes the old workload only after everything else was accepted, so a rejected change leaves two
 * control planes. Neither a rollback nor an upgrade with the old values deletes the new one.
 */
const warnOfTwoControlPlanes = ({ before, after }: UpgradeContext): readonly RunbookBlock[] =>
  before.controlPlane.kind === after.controlPlane.kind
    ? []
    : [
        runbookBlock.warning(
          t`The old and the new control plane then both keep running. Finish the upgrade at once, or delete ${after.controlPlane.kindAndName} before you roll back.`,
        ),
      ]

/**
 * Warns that a rollback fails once an object has been recreated: Kubernetes rejects the old value of an
 * immutable field like the new one. Measured with Kubernetes 1.34 and Helm 4.
 */
export const warnOfRecreatedObjects = ({
  effects,
}: Pick<UpgradeContext, 'effects'>): readonly RunbookBlock[] =>
  effects.some(
    ({ remedySteps }) => remedySteps.includes('orphan-statefulset') || remedySteps.includes('orphan-service'),
  )
    ? [
        runbookBlock.text(
          t`If the upgrade has already recreated a deleted object, the rollback is rejected as well. Repeat the step that deletes it first.`,
        ),
      ]
    : []

const listEtcdObjects = ({ view }: RunbookContext): AppliedChange['obsolete'] =>
  view.manifests.flatMap(({ source, object }) =>
    object && source.includes('templates/etcd-') ? [object] : [],
  )

const etcdSettings = 'controlPlane.backingStore.etcd'

/**
 * The title and commands of each step in the cluster; corrections of the values are not included. Sources of
 * the commands: documentation of Kubernetes, Helm, Flux, Argo CD and vCluster.
 */
export const effectStepWriters: Readonly<Partial<Record<StepName, StepWriter>>> = {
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
    blocks: ({ before }) => [
      runbookBlock.titledCommand(
        t`Show the node of each pod`,
        kubectl(
          before,
          'get',
          'pods',
          ['--selector', `release=${before.config.release.name}`],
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
    blocks: ({ before }) => [
      runbookBlock.text(
        before.deployedEtcd
          ? t`Do this in a separate upgrade with the current chart: set ${`${etcdSettings}.deploy.statefulSet.image`} to the latest 3.5 release from quay.io/coreos/etcd, 3.5.26 or later. Continue when all members are healthy, and remove the setting in the next upgrade.`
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
    blocks: ({ before }) => [
      runbookBlock.titledCommand(
        t`Stop the control plane`,
        buildStopWorkloadCommands(before, before.controlPlane),
      ),
      ...(before.topology.store === 'external-database' ? databaseProcedures.backUp(before, []) : []),
      runbookBlock.text(
        t`Copy the data to the new store with the tools of the database or of etcd. Do not start the control plane before the upgrade: with an empty store, it deletes all workloads.`,
      ),
    ],
  },
  'retain-claims': {
    title: () => t`Make sure that the volumes are kept`,
    blocks: (context) =>
      findAffectedWorkloads(context, 'retain-claims').map((workload) =>
        runbookBlock.titledCommand(
          t`Keep the claims of ${workload.name}`,
          [
            kubectl(
              context.before,
              'patch',
              workload.kindAndName,
              ['--type', 'merge'],
              ['--patch', '{"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain"}}}'],
            ),
            kubectl(context.before, 'get', ...listVolumeClaimRefs(workload), ['--output', claimOwnerColumns]),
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
            kubectl(context.before, 'get', ...listVolumeClaimRefs(workload)),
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
          kubectl(context.before, 'delete', kindAndName, ['--cascade', 'orphan']),
        ),
        t`The pods keep running. Without --cascade=orphan, Kubernetes would delete them.`,
      ),
    ],
  },
  'orphan-service': {
    title: () => t`Delete the Service, but not what it owns`,
    blocks: ({ before }) => [
      runbookBlock.titledCommand(
        t`Delete the Service`,
        kubectl(before, 'delete', `service/${before.config.release.name}`, ['--cascade', 'orphan']),
        t`Without --cascade=orphan, Kubernetes would delete all synced objects. A later uninstall leaves existing ones behind: delete them manually.`,
      ),
      ...(isEffectiveSettingTrue(before, ['privateNodes', 'enabled'])
        ? []
        : [
            runbookBlock.warning(
              t`Upgrade at once: until the control plane has restarted, Kubernetes deletes every new workload pod. Pods without a controller are lost in the virtual cluster as well.`,
            ),
          ]),
    ],
  },
  'stop-first': {
    title: () => t`Stop the control plane, which frees its volume`,
    blocks: ({ before }) => [
      runbookBlock.titledCommand(
        t`Stop the control plane`,
        buildStopWorkloadCommands(before, before.controlPlane),
      ),
    ],
  },
  upgrade: {
    title: getUpgradeTitle,
    blocks: (context) => [
      ...buildApplyChangeBlocks(context),
      ...(context.effects.some(({ remedySteps: stepNames }) => stepNames.includes('orphan-service'))
        ? [
            runbookBlock.titledCommand(
              t`Restart the control plane`,
              kubectl(context.after, 'rollout restart', context.after.controlPlane.kindAndName),
              t`Skip this if the upgrade has already restarted the control plane. It reads the new Service only when it starts.`,
            ),
          ]
        : []),
    ],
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
      ...warnOfTwoControlPlanes(context),
      ...warnOfRecreatedObjects(context),
      ...context.rollback,
    ],
  },
  'check-nodes': {
    title: () => t`Check the private nodes`,
    blocks: ({ after }) => [
      runbookBlock.titledCommand(
        t`List the nodes`,
        buildConnectCommand(after.config, commandAfterDoubleDash('kubectl', 'get', 'nodes')),
        t`You should see all nodes Ready, with the new Kubernetes version under VERSION. Wait until you do.`,
      ),
    ],
  },
  'check-copied': {
    title: () => t`Check that the data was copied`,
    blocks: ({ after }) => [
      runbookBlock.titledCommand(
        t`Show the log of the control plane`,
        kubectl(after, 'logs', `pod/${after.controlPlane.pods[0] ?? ''}`, [
          '--container',
          after.controlPlane.containerName,
        ]),
        t`You should see that the etcd database was migrated, and the virtual cluster should still have its objects. Otherwise, stop here: the old etcd still has the data.`,
      ),
    ],
  },
  'drop-flag': {
    title: () => t`Remove the flag and upgrade again`,
    blocks: ({ after, installer, file }) => [
      runbookBlock.text(
        t`Remove ${`${etcdSettings}.embedded.migrateFromDeployedEtcd`} and ${`${etcdSettings}.deploy`} from the values. The upgrade deletes the old etcd.`,
      ),
      ...buildApplyChangeBlocks({
        after: { ...after, deployedEtcd: null },
        installer,
        file,
        isPaused: false,
        keepsVersions: true,
        obsolete: listEtcdObjects(after),
      }),
    ],
  },
  'delete-old-claims': {
    title: () => t`Delete the old volumes`,
    blocks: ({ before }) =>
      before.deployedEtcd
        ? [
            runbookBlock.titledCommand(
              t`Delete the claims of the old etcd`,
              [
                buildWaitForNoPodsCommand(before, before.deployedEtcd),
                kubectl(before, 'delete', ...listVolumeClaimRefs(before.deployedEtcd)),
              ],
              t`This deletes the old data. Make sure that the migration worked.`,
            ),
          ]
        : [],
  },
  'recreate-tenant-pods': {
    title: () => t`Restart the workloads`,
    blocks: ({ before }) => [
      runbookBlock.titledCommand(
        t`Restart the workloads of a namespace`,
        [
          declarePlaceholderVariable('TENANT_NAMESPACE', 'default'),
          buildConnectCommand(
            before.config,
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
    blocks: (context) => [
      ...(syncsNamespaces(context.before)
        ? [
            runbookBlock.command(
              declarePlaceholderVariable('HOST_NAMESPACE', 'NAME'),
              t`Repeat these steps for each synced namespace.`,
            ),
          ]
        : []),
      runbookBlock.titledCommand(
        t`List the copies`,
        buildCommandsForSyncedCopies(context, 'get'),
        t`You should see only objects that you no longer need: deleting volumes deletes their data.`,
      ),
      runbookBlock.titledCommand(t`Delete the copies`, buildCommandsForSyncedCopies(context, 'delete')),
    ],
  },
}
