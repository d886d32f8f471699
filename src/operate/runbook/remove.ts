import { t } from '../../i18n/index.ts'
import { deletesClaimsWithStatefulSet } from '../../core/cluster/topology/workloads.ts'
import {
  getInstallerOperations,
  getConfiguredInstaller,
  installerSupportById,
} from '../../core/exchange/installers/tools.ts'
import { buildShellCommand } from '../../core/text/shell/command.ts'
import { buildFailFastSubshell } from '../../core/text/shell/compose.ts'
import { prependObjectsExistGuard, addKubeContextGuards } from './host-guard.ts'
import {
  isEffectiveSettingTrue,
  type NamedWorkload,
  listNamedWorkloads,
  type RunbookContext,
  joinAndShortenName,
  syncsNamespaces,
} from './runbook-context.ts'
import { buildWaitForNoPodsCommand, buildStopWorkloadCommands } from './stores/procedure.ts'
import {
  buildEraseVolumeScript,
  buildListRetainedVolumesCommand,
  buildRetainVolumesCommands,
} from './stores/workload-volumes.ts'
import {
  kubectl,
  type RunbookBlock,
  type RunbookSection,
  convertInstallerStepsToBlocks,
  runbookBlock,
} from './write.ts'
import { findDataLocation } from '../../core/cluster/topology/data-location.ts'
import { hasPrivateNodes } from '../../core/cluster/topology/paths.ts'

// The runbook's section "Remove": how to delete the virtual cluster, and the namespaces and volumes that
// outlive it.

export function buildRemoveSection(context: RunbookContext): RunbookSection {
  const workloadVolumes = buildWorkloadVolumeBlocks(context)
  const blocks = [
    ...workloadVolumes.first,
    ...buildProtectStoreBlocks(context),
    ...buildUninstallBlocks(context),
    buildWaitForRemovalBlock(context),
    ...buildNamespaceCleanupBlocks(context),
    ...buildClaimCleanupBlocks(context),
    ...workloadVolumes.last,
  ]
  // These guards stop a command if kubectl's context is not the one that the user has confirmed.
  return { id: 'remove', title: t`Remove`, blocks: addKubeContextGuards(context, blocks) }
}

/**
 * The Service of the release owns the claims of workloads in the host cluster, so Kubernetes deletes them
 * together with it. With private nodes, there are no such claims.
 */
function buildWorkloadVolumeBlocks(
  context: RunbookContext,
): Record<'first' | 'last', readonly RunbookBlock[]> {
  if (hasPrivateNodes(context.view.effectiveValues)) return { first: [], last: [] }
  // A cluster that loses its store with each pod is meant to be thrown away.
  if (context.dataVolume?.kind === 'emptyDir') {
    const warning = runbookBlock.warning(
      t`The volumes of workloads are deleted as well. Back up the data that you need, or set the reclaim policy of these volumes to Retain.`,
    )
    return { first: [warning], last: [] }
  }
  return {
    first: [
      runbookBlock.introduction(
        t`Without this step, the removal erases the volumes of workloads. Skip it only if you want that, or may not patch PersistentVolumes: then back up their data, or ask an administrator.`,
      ),
      runbookBlock.titledCommand(
        t`Keep the volumes of workloads`,
        buildFailFastSubshell(...buildRetainVolumesCommands(context)),
        t`If you need the data, continue only when this succeeds.`,
      ),
    ],
    last: [
      runbookBlock.introduction(t`If you kept the volumes of workloads, list them:`),
      runbookBlock.command(
        buildListRetainedVolumesCommand(context),
        t`Each costs money for its CAPACITY until you erase it. A volume that an earlier restore has kept is listed too.`,
      ),
      runbookBlock.introduction(t`Replace VOLUME with each Released volume that you no longer need:`),
      runbookBlock.titledCommand(
        t`Erase a kept volume`,
        buildEraseVolumeScript(context),
        t`The data is permanently deleted.`,
      ),
    ],
  }
}

/**
 * An uninstall first deletes the Service that owns the synced objects. A running control plane then deletes
 * them from its store too. Stopping it first was tried only with Helm, on vCluster 0.37.0-rc.1.
 */
function buildProtectStoreBlocks(context: RunbookContext): readonly RunbookBlock[] {
  if (!doesStoreOutliveRelease(context)) return []
  const { tool, isRendered } = getConfiguredInstaller(context.config)
  if (tool !== 'helm' || isRendered || syncsNamespaces(context)) {
    return [
      runbookBlock.warning(
        t`A volume or external store that is kept may be incomplete: during the removal, vCluster can delete synced Secrets, ConfigMaps, Services and claims from it. If you need the data, take a backup first.`,
      ),
    ]
  }
  return [
    runbookBlock.introduction(
      t`Stop the control plane. Otherwise, it deletes synced Secrets, ConfigMaps, Services and claims from the backing store during the uninstall.`,
    ),
    runbookBlock.titledCommand(
      t`Stop the control plane`,
      buildStopWorkloadCommands(context, context.controlPlane),
      t`If you need the data, continue only when this succeeds.`,
    ),
  ]
}

function doesStoreOutliveRelease({
  topology: { store },
  deployedEtcd,
  controlPlane,
}: RunbookContext): boolean {
  if (store === 'external-etcd' || store === 'external-database') return true
  const workload = deployedEtcd ?? controlPlane
  const { kind } = findDataLocation(workload)
  return kind === 'claims' ? !deletesClaimsWithStatefulSet(workload.object) : kind !== 'emptyDir'
}

/**
 * Checks whether the vCluster CLI may remove the release. It may if the user manages the release by hand,
 * with Helm or with the CLI itself. A release of an installer such as Flux must be removed by that installer.
 */
function canRemoveWithVclusterCli({ config }: RunbookContext): boolean {
  return getInstallerOperations(getConfiguredInstaller(config)).allowsHelmCommands === true
}

/**
 * Returns the steps that remove the release with its installer. Only the vCluster CLI deletes synced
 * namespaces. So if there are such namespaces, the steps use the CLI where that is possible.
 */
function buildUninstallBlocks(context: RunbookContext): readonly RunbookBlock[] {
  const { release } = context.config
  const installer = getConfiguredInstaller(context.config)
  const operations = getInstallerOperations(installer)
  const leavesSyncedNamespaces = syncsNamespaces(context) && !operations.removesSyncedNamespaces
  const shouldSwitchToVclusterCli = leavesSyncedNamespaces && canRemoveWithVclusterCli(context)
  if (!shouldSwitchToVclusterCli)
    return convertInstallerStepsToBlocks(operations.remove({ release, installer }))
  return [
    runbookBlock.warning(
      t`Do not use helm uninstall: synced namespaces and their workloads would keep running. Only the vCluster CLI deletes them.`,
    ),
    ...convertInstallerStepsToBlocks(installerSupportById.vcluster.operations.remove({ release, installer })),
  ]
}

/** Builds the block that waits until the pods of the control plane and of deployed etcd are gone. */
function buildWaitForRemovalBlock(context: RunbookContext): RunbookBlock {
  return runbookBlock.titledCommand(
    t`Wait until the pods are gone`,
    listNamedWorkloads(context).map((workload) => buildWaitForNoPodsCommand(context, workload)),
    t`Continue only when this succeeds. If it times out, the release still exists or a node is down: do not delete volumes.`,
  )
}

/**
 * Returns commands for the host namespaces of the tenants' pods, which outlive the release because it owns
 * nothing in them. Those of multi-namespace mode are deleted. Synced namespaces may have existed before, so
 * they are only listed (loft-sh/vcluster pkg/cli/cleanup_namespaces.go@v0.36.1).
 */
function buildNamespaceCleanupBlocks(context: RunbookContext): readonly RunbookBlock[] {
  const { name, namespace } = context.config.release
  // vCluster labels these namespaces with NAMESPACE-x-NAME of the release.
  const ownerLabel = `vcluster.loft.sh/managed-by=${joinAndShortenName(namespace, 'x', name)}`
  const listCommand = buildShellCommand('kubectl get', 'namespaces', ['--selector', ownerLabel])
  if (isEffectiveSettingTrue(context, ['experimental', 'multiNamespaceMode', 'enabled'])) {
    const deleteCommand = buildShellCommand('kubectl delete', 'namespaces', ['--selector', ownerLabel])
    return [
      runbookBlock.command(
        listCommand,
        t`You should see the namespaces of the workloads. The next command deletes them with everything in them.`,
      ),
      // This guard stops the deletion if the cluster has no such namespaces. They are the only sign of the
      // right cluster, because the release may be gone by now.
      runbookBlock.titledCommand(
        t`Delete the namespaces of the workloads`,
        prependObjectsExistGuard(listCommand, deleteCommand),
      ),
    ]
  }

  if (!syncsNamespaces(context)) return []
  // If the vCluster CLI can remove the release, the steps above have used it, so the synced namespaces are
  // gone.
  if (canRemoveWithVclusterCli(context)) return []
  return [
    runbookBlock.command(
      listCommand,
      t`You should see the synced namespaces, in which workloads keep running. Delete those that contain nothing else.`,
    ),
  ]
}

/**
 * Returns commands that list and delete the volume claims of the control plane and etcd. Leaves out the
 * claims that are deleted with their StatefulSet, or by the installer.
 */
function buildClaimCleanupBlocks(context: RunbookContext): readonly RunbookBlock[] {
  const workloadsWithClaims = listNamedWorkloads(context).filter(
    ({ object, claimTemplates }) => claimTemplates.length > 0 && !deletesClaimsWithStatefulSet(object),
  )
  if (workloadsWithClaims.length === 0) return []

  // A StatefulSet labels its claims like its pods, so the selector of the pods finds them.
  const showClaimsBlock = runbookBlock.command(
    workloadsWithClaims.map(({ selector }) => kubectl(context, 'get', 'pvc', ['--selector', selector])),
    t`You should see the volumes that remain. A new virtual cluster with the same name would reuse them, but check its objects before you rely on that.`,
  )
  const remainingClaims = findRemainingClaims(context, workloadsWithClaims)
  if (remainingClaims === null) {
    return [
      runbookBlock.text(t`Whether the volumes remain cannot be determined from these values.`),
      showClaimsBlock,
    ]
  }
  if (remainingClaims.length === 0) return [showClaimsBlock]
  const deleteCommand = kubectl(context, 'delete', ...remainingClaims.map((claim) => `pvc/${claim}`))
  return [
    showClaimsBlock,
    runbookBlock.titledCommand(
      t`Delete the volume claims`,
      deleteCommand,
      t`The data is permanently deleted.`,
    ),
  ]
}

/** Returns the names of the claims that the installer leaves behind; null if that cannot be determined. */
function findRemainingClaims(
  { config }: RunbookContext,
  workloads: readonly NamedWorkload[],
): readonly string[] | null {
  const installer = getConfiguredInstaller(config)
  const allClaims = workloads.flatMap(({ claimNamesPerPod }) => claimNamesPerPod.flat())
  const { listRemainingClaims } = installerSupportById[installer.tool].operations
  return listRemainingClaims ? listRemainingClaims(allClaims, installer) : allClaims
}
