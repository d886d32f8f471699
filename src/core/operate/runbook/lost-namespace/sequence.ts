import { t } from '../../../../i18n/index.ts'
import {
  addPauseIfNeeded,
  buildScheduledRestoreBlocks,
  buildStoreRestoreBlocks,
  describeRestoredPrivateNodes,
  usesVolumeSnapshots,
} from '../back-up.ts'
import { addKubeContextGuards } from '../host-guard.ts'
import { buildInstallSection } from '../install.ts'
import { buildRolloutWaits } from '../installers.ts'
import { isEffectiveSettingTrue, type RunbookContext } from '../runbook-context.ts'
import { buildBackupNamePrompt } from '../stores/procedure.ts'
import { buildPutCertificatesBackBlocks } from '../stores/saved-certificates.ts'
import { type RunbookBlock, type RunbookSection, runbookBlock, listProgramCalls } from '../write.ts'
import { buildCopyBackupsBlocks } from './copy-backups.ts'
import { buildRecreateNamespaceBlocks } from './namespace.ts'
import {
  addReusedStoreGuard,
  buildChooseVolumesBlocks,
  buildSwitchVolumesBlock,
} from './surviving-volumes.ts'
import { matchesProgramCall } from '../../../text/shell/command.ts'

// The runbook's section "The namespace is gone": one sequence that needs no other section. What returns and
// what is lost was measured with vCluster 0.37.0-rc.1.

/** Returns null unless the backing store is SQLite or deployed etcd, and can be restored. */
export function buildLostNamespaceSection(context: RunbookContext): RunbookSection | null {
  const { store } = context.topology
  if (store !== 'sqlite' && store !== 'deployed-etcd') return null
  const restoreBlocks = chooseRestoreBlocks(context)
  if (restoreBlocks.length === 0) return null
  const steps = [
    runbookBlock.step(1, t`Copy the backups to a safe place`),
    ...buildCopyBackupsBlocks(context),
    runbookBlock.step(2, t`Choose among the volumes that survived`),
    ...buildChooseVolumesBlocks(context),
    runbookBlock.step(3, t`Prepare the namespace`),
    ...buildRecreateNamespaceBlocks(context),
    // Before the installation, because a reused volume brings its workloads back within seconds.
    ...(context.distro === 'k8s' ? buildPutCertificatesBackBlocks(context) : []),
    runbookBlock.step(4, t`Install again`),
    ...buildReinstallBlocks(context),
    runbookBlock.step(5, t`If the backing store survived, use it`),
    ...buildReuseStoreBlocks(context),
    runbookBlock.step(6, t`Otherwise, restore a backup`),
    ...addPauseIfNeeded(context, addReusedStoreGuard(context, restoreBlocks)),
    ...buildFinalChecks(context),
  ]
  return {
    id: 'lost-namespace',
    title: t`The namespace is gone`,
    blocks: [...explainLosses(), ...addKubeContextGuards(context, steps, { isAskedFirst: true })],
  }
}

function explainLosses(): readonly RunbookBlock[] {
  return [
    ...runbookBlock.list([
      t`Volumes were erased with the namespace, unless they had Retain. This includes a volume with backups.`,
      t`Objects return from the volume of the backing store, or else from a backup. Pods without a controller may be lost, and Services get new addresses.`,
      t`Old kubeconfigs and tokens need the old certificates.`,
    ]),
    runbookBlock.text(
      t`Run the steps in order, in one terminal. They also apply after an accidental uninstall.`,
    ),
  ]
}

const createsNamespace = (block: RunbookBlock): boolean =>
  listProgramCalls([block]).some((call) => matchesProgramCall(call, 'kubectl create namespace'))

function buildReinstallBlocks(context: RunbookContext): readonly RunbookBlock[] {
  const config = { ...context.config, release: { ...context.config.release, isUpgrade: false } }
  const installBlocks = buildInstallSection({ ...context, config })?.blocks ?? []
  return [
    runbookBlock.text(
      t`Use the same name, namespace, version and values as before. If you, Argo CD or Flux have already installed it, only wait for the pods.`,
    ),
    ...installBlocks.filter((block) => !createsNamespace(block)),
    // A restore stops the control plane. If that has not issued the certificates yet, etcd can never start.
    runbookBlock.titledCommand(
      t`Wait for the pods`,
      buildRolloutWaits(context),
      t`"not found": it is not installed yet, so repeat this.`,
    ),
  ]
}

function buildReuseStoreBlocks(context: RunbookContext): readonly RunbookBlock[] {
  return [
    runbookBlock.text(
      t`Skip this step unless you chose the backing store in step 2. If a new claim already has another volume, the block stops the control plane, sets that volume to Retain and replaces the claim. Otherwise, it only checks.`,
    ),
    ...addPauseIfNeeded(context, [buildSwitchVolumesBlock(context)]),
    ...buildFinalChecks(context),
    runbookBlock.warning(
      t`If the backing store runs on its old data, the recovery ends here. Do not restore: the backup is older.`,
    ),
  ]
}

function chooseRestoreBlocks(context: RunbookContext): readonly RunbookBlock[] {
  const scheduledBlocks = buildScheduledRestoreBlocks(context)
  if (scheduledBlocks.length > 0) {
    const note = t`Replace NAME with the path of the newest copy from before the deletion, as step 1 printed it. The file of a manual backup works too.`
    return [buildBackupNamePrompt(note), ...scheduledBlocks]
  }
  const manualBlocks = buildStoreRestoreBlocks(context)
  if (manualBlocks.length === 0 || !usesVolumeSnapshots(context)) return manualBlocks
  return [
    runbookBlock.warning(
      t`The VolumeSnapshots were deleted too. You can restore only if their VolumeSnapshotContent had Retain: import that snapshot under its old name before the restore.`,
    ),
    ...manualBlocks,
  ]
}

function buildFinalChecks(context: RunbookContext): readonly RunbookBlock[] {
  const items = isEffectiveSettingTrue(context, ['privateNodes', 'enabled'])
    ? [describeRestoredPrivateNodes()]
    : [
        t`A claim stays Pending: reserve its volume as in step 2. If that is gone, delete the claim and its pod, and recreate them.`,
        t`A workload was deployed again, and has an empty volume: scale it to 0, recreate its claim, and scale it up. This erases the new volume, so first copy what you need from it.`,
        t`Restart workloads that read the addresses of Services from their environment.`,
      ]
  return [
    runbookBlock.text(t`Then connect to the virtual cluster, and check your workloads:`),
    ...runbookBlock.list(items),
  ]
}
