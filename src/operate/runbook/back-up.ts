import { t } from '../../i18n/index.ts'
import {
  type BackupMethod,
  chooseBackupMethod,
  describeRestoreNeeds,
} from '../../core/cluster/topology/backup-method.ts'
import {
  getInstallerOperations,
  getConfiguredInstaller,
  findHelmRecordNamespace,
} from '../../core/exchange/installers/tools.ts'
import type { PrintedCommand } from '../../core/text/shell/command.ts'
import { buildFailFastSubshell } from '../../core/text/shell/compose.ts'
import { addKubeContextGuards } from './host-guard.ts'
import { addGitOpsPause } from './installers.ts'
import { type RunbookContext, getSecretAndLeaseNames } from './runbook-context.ts'
import {
  buildScheduledBackupChecks,
  buildScheduledBackupDownload,
  findBackupCronJob,
} from './stores/backup-job.ts'
import { databaseProcedures } from './stores/database.ts'
import { etcdProcedures, buildDeployedRestoreBlocks } from './stores/etcd.ts'
import { type BackupProcedures, buildBackupNamePrompt, buildSaveValuesCommands } from './stores/procedure.ts'
import { buildMoveDatabaseScript } from './stores/damaged-database.ts'
import { buildSaveCertificatesBlock } from './stores/saved-certificates.ts'
import { snapshotProcedures } from './stores/snapshots.ts'
import { volumeProcedures } from './stores/volumes.ts'
import { buildRetainedVolumeBlocks } from './stores/workload-volumes.ts'
import {
  listProgramCalls,
  buildReleaseHelmCommand,
  type RunbookBlock,
  type RunbookSection,
  runbookBlock,
  buildGetIfExistsCommand,
  scalesToZero,
} from './write.ts'
import { buildSqliteFileRestoreBlocks } from './stores/sqlite-file.ts'
import { chooseChartLabelSource } from './deployed-version.ts'
import { hasPrivateNodes, valuePaths } from '../../core/cluster/topology/paths.ts'
import { read } from '../../core/text/values/tree.ts'
import { listOtherEtcdServers } from '../../core/cluster/topology/store-flags.ts'

// The runbook's sections on backup and restore. This file chooses the procedure that fits the backing store;
// the folder `stores` has the procedures.

export function buildBackupSection(context: RunbookContext): RunbookSection {
  const blocks = [...buildScheduledBackupChecks(context), ...buildDataBackupBlocks(context)]
  return { id: 'back-up', title: t`Back up`, blocks }
}

/** Returns null if there is no persistent storage. */
export function buildRestoreSection(context: RunbookContext): RunbookSection | null {
  const restoreBlocks = buildDataRestoreBlocks(context)
  if (restoreBlocks.length === 0) return null
  const scheduledBlocks = hasScheduledSqliteBackups(context)
    ? [
        runbookBlock.text(
          t`These steps are for a manual backup. For one of the CronJob, see "Restore a scheduled backup".`,
        ),
      ]
    : buildScheduledBackupDownload(context)
  return { id: 'restore', title: t`Restore`, blocks: frameRestore([...scheduledBlocks, ...restoreBlocks]) }
}

/** Only SQLite needs this section: the manual and the scheduled backups of etcd are restored alike. */
export function buildScheduledRestoreSection(context: RunbookContext): RunbookSection | null {
  if (!hasScheduledSqliteBackups(context)) return null
  const restoreBlocks = addRestoreSafeguards(context, buildFileRestoreBlocks(context))
  if (restoreBlocks.length === 0) return null
  return {
    id: 'restore-scheduled',
    title: t`Restore a scheduled backup`,
    blocks: frameRestore([
      ...buildScheduledBackupDownload(context),
      buildBackupNamePrompt(),
      ...restoreBlocks,
    ]),
  }
}

const hasScheduledSqliteBackups = (context: RunbookContext): boolean =>
  context.topology.store === 'sqlite' && findBackupCronJob(context) !== undefined

const frameRestore = (blocks: readonly RunbookBlock[]): readonly RunbookBlock[] => [
  runbookBlock.warning(
    t`A restore replaces all data of the virtual cluster. Back up the current state first if you can: each backup gets a new name.`,
  ),
  ...blocks,
  runbookBlock.text(t`Afterwards, check that all your objects are there.`),
]

/**
 * Explains how to restore over a damaged database: `vcluster restore` reads the latest revision from the old
 * database, and fails if it cannot. Measured with 0.35.3 and 0.36.1.
 */
export function buildDamagedDatabaseSection(context: RunbookContext): RunbookSection | null {
  if (chooseProcedures(context) !== snapshotProcedures && !findBackupCronJob(context)) return null
  const moveDatabaseScript = buildMoveDatabaseScript(context)
  if (!moveDatabaseScript) return null
  return {
    id: 'damaged-database',
    title: t`If a damaged database blocks the restore`,
    blocks: [
      runbookBlock.introduction(
        t`Only if the restore has failed with "failed to get latest revision from database", move the database into another folder of its volume:`,
      ),
      runbookBlock.titledCommand(
        t`Move the damaged database`,
        moveDatabaseScript,
        t`Then repeat the restore. Do not start the control plane before: with an empty store, it deletes all workloads.`,
      ),
    ],
  }
}

/**
 * Returns the instructions to back up the data. They also save the Helm values, unless the installer keeps
 * them in the user's own files.
 */
export function buildDataBackupBlocks(context: RunbookContext): readonly RunbookBlock[] {
  const saveValuesCommands = buildValuesBackupCommands(context)
  const storeBlocks = chooseProcedures(context).backUp(context, saveValuesCommands)
  const blocks = [
    ...explainOtherStore(context),
    ...explainMissingSnapshot(context),
    ...(scalesToZero(storeBlocks) ? warnAboutOrderedReady(context) : []),
    ...addPauseIfNeeded(context, storeBlocks),
  ]

  // The store's backup script also saves the values. Without such a script, they need a block of their own.
  const hasBackupScript = listProgramCalls(storeBlocks).length > 0
  if (!hasBackupScript && saveValuesCommands.length > 0) {
    blocks.push(
      runbookBlock.titledCommand(t`Save the Helm values`, buildFailFastSubshell(...saveValuesCommands)),
    )
  }
  return [...blocks, ...explainBackupLimits(context)]
}

function warnAboutOrderedReady({ topology, view }: RunbookContext): readonly RunbookBlock[] {
  const policy = read.string(view.effectiveValues, valuePaths.controlPlanePodManagement)
  const needsQuorum = topology.store === 'embedded-etcd' && topology.controlPlaneReplicas > 1
  if (!needsQuorum || policy !== 'OrderedReady') return []
  return [
    runbookBlock.warning(
      t`With OrderedReady, embedded etcd may not start again after this backup, because only the first member starts, and waits for a quorum. Run the backup only once podManagementPolicy is Parallel: if your plan makes that change, back up after its upgrade.`,
    ),
  ]
}

/** Returns only the backup of the store, without the values and certificates. */
export const buildStoreBackupBlocks = (context: RunbookContext): readonly RunbookBlock[] =>
  addPauseIfNeeded(context, chooseProcedures(context).backUp(context, []))

/** Returns the instructions to restore a backup; empty if there is no persistent storage. */
export function buildDataRestoreBlocks(context: RunbookContext): readonly RunbookBlock[] {
  return addRestoreSafeguards(context, buildStoreRestoreBlocks(context))
}

/** Returns the restore of a manual backup, still without guards and without the pause of a GitOps tool. */
export const buildStoreRestoreBlocks = (context: RunbookContext): readonly RunbookBlock[] =>
  context.dataVolume?.kind === 'emptyDir' ? [] : chooseProcedures(context).restore(context)

/** Returns the same for the backup of SQLite or deployed etcd in the file `$BACKUP`. */
export function buildFileRestoreBlocks(context: RunbookContext): readonly RunbookBlock[] {
  return context.topology.store === 'sqlite'
    ? buildSqliteFileRestoreBlocks(context)
    : buildDeployedRestoreBlocks(context)
}

function addRestoreSafeguards(
  context: RunbookContext,
  storeBlocks: readonly RunbookBlock[],
): readonly RunbookBlock[] {
  if (storeBlocks.length === 0) return []

  const guardedBlocks = addKubeContextGuards(context, storeBlocks)
  const restoreBlocks = [...explainOtherStore(context), ...addPauseIfNeeded(context, guardedBlocks)]
  if (hasPrivateNodes(context.view.effectiveValues)) {
    return [...restoreBlocks, runbookBlock.text(describeRestoredPrivateNodes())]
  }
  return [
    runbookBlock.warning(
      t`Volume claims of workloads that are not in the backup will be deleted. To keep their data, the restore first sets their volumes to Retain, which needs permission to read and patch PersistentVolumes.`,
    ),
    ...restoreBlocks,
    ...buildRetainedVolumeBlocks(context),
  ]
}

export const describeRestoredPrivateNodes = (): string =>
  t`Private nodes are part of the data. Delete those that no longer exist with kubectl delete node. To rejoin those that were added later, end the join command with: sh -s -- --force-join`

/**
 * Chooses the backup and restore procedures for the backing store. Plans, the runbook and repairs all use
 * this choice.
 */
function chooseProcedures(context: RunbookContext): BackupProcedures {
  const method = getBackupMethod(context)
  if (method === 'snapshot') return canRunVclusterSnapshot(context) ? snapshotProcedures : volumeProcedures
  if (method === 'volume') return volumeProcedures
  // With any other method, the store is backed up with its own tools.
  return context.topology.store === 'external-database' ? databaseProcedures : etcdProcedures
}

export const usesVolumeSnapshots = (context: RunbookContext): boolean =>
  chooseProcedures(context) === volumeProcedures

function getBackupMethod({ topology, view, minor }: RunbookContext): BackupMethod {
  return chooseBackupMethod(topology.store, view.effectiveValues, minor)
}

/**
 * `vcluster snapshot` reads Helm's record in the namespace of the release, and stops without it. Sources:
 * loft-sh/vcluster pkg/cli/snapshot_helm.go@v0.24.0,v0.37.0-rc.1, and issue 3061.
 */
function canRunVclusterSnapshot({ config }: RunbookContext): boolean {
  const installer = getConfiguredInstaller(config)
  return findHelmRecordNamespace(installer, config.release) === config.release.namespace
}

/** vCluster keeps its own records in the backing store, so a backup without any object passes our checks. */
function explainOtherStore({ view, topology, distro }: RunbookContext): readonly RunbookBlock[] {
  const servers = listOtherEtcdServers({ ...view, topology }, distro)
  if (servers.length === 0) return []
  return [
    runbookBlock.warning(
      t`With --etcd-servers, the API server keeps its objects at ${servers.join(', ')}. Unless that is the backing store, the commands below do not cover them: back up and restore that store with its own tools.`,
    ),
  ]
}

/** Returns a warning if `vcluster snapshot`, which the user would expect, cannot be used here. */
function explainMissingSnapshot(context: RunbookContext): readonly RunbookBlock[] {
  const method = getBackupMethod(context)
  if (method === 'etcdctl')
    return [runbookBlock.warning(t`vcluster snapshot does not support deployed etcd.`)]
  if (method !== 'snapshot' || canRunVclusterSnapshot(context)) return []
  return [
    runbookBlock.warning(
      t`vcluster snapshot cannot work here: it needs a Helm release in the namespace of the virtual cluster.`,
    ),
  ]
}

/** Says what the backup does not protect. */
function explainBackupLimits(context: RunbookContext): readonly RunbookBlock[] {
  const blocks: RunbookBlock[] = []
  if (context.dataVolume?.kind === 'emptyDir') {
    blocks.push(
      runbookBlock.warning(
        t`The data is in an emptyDir: it is lost with the pod, and a backup cannot be restored. Use a persistent volume before you store anything important.`,
      ),
    )
  }
  blocks.push(runbookBlock.text(t`Volumes of workloads are not part of this backup.`))
  const restoreNeeds = describeRestoreNeeds(context.view.effectiveValues, {
    usesVclusterRestore:
      chooseProcedures(context) === snapshotProcedures || hasScheduledSqliteBackups(context),
  })
  if (restoreNeeds !== '' && context.dataVolume?.kind !== 'emptyDir')
    blocks.push(runbookBlock.text(restoreNeeds))
  if (context.distro === 'k8s') {
    const { certificatesSecret } = getSecretAndLeaseNames(context)
    blocks.push(
      runbookBlock.text(
        t`Also keep a private copy of the Secret ${certificatesSecret}. If it is lost with the namespace, existing kubeconfigs and tokens stop working.`,
      ),
      buildSaveCertificatesBlock(context),
    )
  }
  return blocks
}

/**
 * Returns the commands that save the Helm values. There are none for installers that take no values file,
 * such as Flux, because the values are in the user's own files then.
 */
function buildValuesBackupCommands(context: RunbookContext): readonly PrintedCommand[] {
  const installer = getConfiguredInstaller(context.config)
  if (!getInstallerOperations(installer).takesValuesFile) return []
  const printValuesCommand = buildReleaseHelmCommand(context, 'get values', ['--output', 'yaml'])
  // The version is read from the cluster, because a saved runbook outlives upgrades.
  const printChartLabelCommand = buildGetIfExistsCommand(
    context,
    chooseChartLabelSource(context).kindAndName,
    'jsonpath={.metadata.labels.chart}',
  )
  return buildSaveValuesCommands(context, printValuesCommand, printChartLabelCommand)
}

/** Adds steps that pause and resume a GitOps tool, unless the caller has paused it already. */
export function addPauseIfNeeded(
  { config, isGitOpsPaused }: RunbookContext,
  blocks: readonly RunbookBlock[],
): readonly RunbookBlock[] {
  if (isGitOpsPaused) return blocks
  return addGitOpsPause(blocks, getConfiguredInstaller(config))
}
