import { t } from '../../../i18n/index.ts'
import { getConfiguredInstaller, isGitOps } from '../../exchange/installers/tools.ts'
import { buildDataRestoreBlocks, usesVolumeSnapshots } from './back-up.ts'
import { buildInstallSection } from './install.ts'
import { isEffectiveSettingTrue, type RunbookContext } from './runbook-context.ts'
import { buildWaitForRolloutCommand } from './stores/procedure.ts'
import { buildPutCertificatesBackBlocks } from './stores/saved-certificates.ts'
import { kubectlWithoutNamespace, type RunbookBlock, type RunbookSection, runbookBlock } from './write.ts'

// The runbook's section "The namespace is gone": install, put the certificates back, restore, and reuse
// volumes. What returns and what is lost was measured with vCluster 0.37.0-rc.1.

/** Returns null unless the backing store is SQLite or deployed etcd, and can be restored. */
export function buildLostNamespaceSection(context: RunbookContext): RunbookSection | null {
  const { store } = context.topology
  if (store !== 'sqlite' && store !== 'deployed-etcd') return null
  if (buildDataRestoreBlocks(context).length === 0) return null
  return {
    id: 'lost-namespace',
    title: t`The namespace is gone`,
    blocks: [
      ...explainLosses(context),
      ...buildReinstallBlocks(context),
      ...(context.distro === 'k8s' ? buildPutCertificatesBackBlocks(context) : []),
      ...buildWaitForEtcdBlocks(context),
      runbookBlock.text(t`Now follow "Restore", with a backup from before the deletion.`),
      ...buildFindVolumesBlocks(context),
    ],
  }
}

function explainLosses(context: RunbookContext): readonly RunbookBlock[] {
  return [
    ...runbookBlock.list([
      t`The objects in the backup return. Old kubeconfigs and tokens work only if you saved the certificates.`,
      t`Volumes were erased with the namespace, unless they had Retain. This includes a volume with backups.`,
      context.topology.store === 'sqlite'
        ? t`Services get new addresses. Afterwards, restart workloads that read them from their environment.`
        : t`Services get new addresses, and pods without a controller are lost.`,
    ]),
    ...(usesVolumeSnapshots(context)
      ? [
          runbookBlock.warning(
            t`The VolumeSnapshots were deleted too. You can restore only if their VolumeSnapshotContent had Retain: import that snapshot under its old name before the restore.`,
          ),
        ]
      : []),
  ]
}

function buildReinstallBlocks(context: RunbookContext): readonly RunbookBlock[] {
  const { config } = context
  const blocks = [
    runbookBlock.text(
      t`Install again with the same name, namespace, version and values. Recreate your own Secrets, such as the keys of a bucket.`,
    ),
  ]
  if (isGitOps(getConfiguredInstaller(config))) {
    blocks.push(
      runbookBlock.text(t`Argo CD or Flux may already have installed it. If so, skip the installation.`),
    )
  }
  if (!config.release.isUpgrade) {
    return [...blocks, runbookBlock.text(t`The commands are under "Before you start" and "Install".`)]
  }
  // The runbook of an existing release has no section "Install".
  const release = { ...config.release, isUpgrade: false }
  return [...blocks, ...(buildInstallSection({ ...context, config: { ...config, release } })?.blocks ?? [])]
}

/** A restore stops the control plane. If that has not issued the certificates yet, etcd can never start. */
function buildWaitForEtcdBlocks(context: RunbookContext): readonly RunbookBlock[] {
  if (!context.deployedEtcd) return []
  return [
    runbookBlock.introduction(t`Only without saved certificates, wait until etcd has started with new ones:`),
    runbookBlock.titledCommand(t`Wait for etcd`, buildWaitForRolloutCommand(context, context.deployedEtcd)),
  ]
}

function buildFindVolumesBlocks(context: RunbookContext): readonly RunbookBlock[] {
  if (isEffectiveSettingTrue(context, ['privateNodes', 'enabled'])) return []
  return [
    runbookBlock.introduction(t`The claims of workloads return as Pending. Look for their old volumes:`),
    runbookBlock.command(
      kubectlWithoutNamespace(context, 'get', 'pv'),
      t`Reuse a Released volume as described under "Restore". If there is none, delete the claim and its pod in the virtual cluster, and recreate them with an empty volume.`,
    ),
  ]
}
