import { t } from '../../../i18n/index.ts'
import { type BackupMethod, chooseBackupMethod } from '../../cluster/topology/backup-method.ts'
import {
  getInstallerOperations,
  getInstallerOfDownload,
  findHelmRecordNamespace,
} from '../../exchange/installers/tools.ts'
import { buildFailFastSubshell } from '../../text/shell/compose.ts'
import { requireHostContext } from './host-guard.ts'
import { addGitOpsPause } from './installers.ts'
import { isEffectiveSettingTrue, type RunbookContext, getSecretAndLeaseNames } from './runbook-context.ts'
import { buildScheduledBackupChecks, buildScheduledBackupDownload } from './stores/backup-job.ts'
import { databaseProcedures } from './stores/database.ts'
import { etcdProcedures } from './stores/etcd.ts'
import { type BackupProcedures, buildSaveValuesCommands } from './stores/procedure.ts'
import { moveDatabaseAside, snapshotProcedures } from './stores/snapshots.ts'
import { volumeProcedures } from './stores/volumes.ts'
import { buildRetainedVolumeBlocks } from './stores/workload-volumes.ts'
import {
  listProgramCalls,
  buildReleaseHelmCommand,
  type RunbookBlock,
  type SectionWriter,
  runbookBlock,
} from './write.ts'

// The runbook's sections on backup and restore. This file chooses the procedure that fits the backing store;
// the folder `stores` has the procedures.

/**
 * `vcluster snapshot` reads Helm's record in the namespace of the release, and stops without it. Sources:
 * loft-sh/vcluster pkg/cli/snapshot_helm.go@v0.24.0,v0.37.0-rc.1, and issue 3061.
 */
const hasHelmRecordInNamespace = ({ config }: RunbookContext): boolean =>
  findHelmRecordNamespace(getInstallerOfDownload(config), config.release) === config.release.namespace

const getBackupMethod = ({ topology, view, minor }: RunbookContext): BackupMethod =>
  chooseBackupMethod(topology.store, view.effective, minor)

/**
 * Chooses the backup and restore procedures for the backing store. Plans, the runbook and repairs all use
 * this choice.
 */
function chooseProcedures(facts: RunbookContext): BackupProcedures {
  const method = getBackupMethod(facts)
  if (method === 'snapshot' && hasHelmRecordInNamespace(facts)) return snapshotProcedures
  if (method === 'snapshot' || method === 'volume') return volumeProcedures
  return facts.topology.store === 'external-database' ? databaseProcedures : etcdProcedures
}

/** Warns if `vcluster snapshot`, which the reader would expect, cannot be used here. */
function explainMissingSnapshot(facts: RunbookContext): readonly RunbookBlock[] {
  if (getBackupMethod(facts) === 'etcdctl')
    return [runbookBlock.warning(t`vcluster snapshot does not support deployed etcd.`)]
  return getBackupMethod(facts) === 'snapshot' && !hasHelmRecordInNamespace(facts)
    ? [
        runbookBlock.warning(
          t`vcluster snapshot cannot work here: it needs a Helm release in the namespace of the virtual cluster.`,
        ),
      ]
    : []
}

/** Pauses a GitOps tool around the blocks, unless the caller has paused it already. */
const addPauseIfNeeded = (
  { config, isGitOpsPaused }: RunbookContext,
  blocks: readonly RunbookBlock[],
): readonly RunbookBlock[] =>
  isGitOpsPaused ? blocks : addGitOpsPause(blocks, getInstallerOfDownload(config))

/**
 * Checks whether the backup also saves the Helm values. Tools that take no values file, such as Flux, have
 * them in the user's own files.
 */
const savesValues = ({ config }: RunbookContext): boolean =>
  getInstallerOperations(getInstallerOfDownload(config)).takesValuesFile

/** Returns the instructions to back up the data, and the values if only Helm has them. */
export function buildDataBackupBlocks(facts: RunbookContext): readonly RunbookBlock[] {
  const saveValuesCommands = savesValues(facts)
    ? buildSaveValuesCommands(facts, buildReleaseHelmCommand(facts, 'get values', ['--output', 'yaml']))
    : []
  const dataBlocks = chooseProcedures(facts).backUp(facts, saveValuesCommands)
  const hasCommands = listProgramCalls(dataBlocks).length > 0
  return [
    ...explainMissingSnapshot(facts),
    ...addPauseIfNeeded(facts, dataBlocks),
    ...(hasCommands || saveValuesCommands.length === 0
      ? []
      : // A store without backup commands has not run `saveValuesCommands`, so they get a block of their own.
        [runbookBlock.titledCommand(t`Save the Helm values`, buildFailFastSubshell(...saveValuesCommands))]),
    ...(facts.dataVolume?.kind === 'emptyDir'
      ? [
          runbookBlock.warning(
            t`The data is in an emptyDir: it is lost with the pod, and a backup cannot be restored. Use a persistent volume before you store anything important.`,
          ),
        ]
      : []),
    runbookBlock.text(t`Volumes of workloads are not part of this backup.`),
    ...(facts.distro === 'k8s'
      ? [
          runbookBlock.text(
            t`Also keep a private copy of the Secret ${getSecretAndLeaseNames(facts).certificatesSecret}. If it is lost with the namespace, existing kubeconfigs and tokens stop working.`,
          ),
        ]
      : []),
  ]
}

/** Returns the instructions to restore a backup; empty if there is no persistent storage. */
export function buildDataRestoreBlocks(facts: RunbookContext): readonly RunbookBlock[] {
  const storeBlocks = facts.dataVolume?.kind === 'emptyDir' ? [] : chooseProcedures(facts).restore(facts)
  if (storeBlocks.length === 0) return []
  const blocks = addPauseIfNeeded(facts, requireHostContext(facts, storeBlocks))
  if (isEffectiveSettingTrue(facts, ['privateNodes', 'enabled']))
    return [
      ...blocks,
      runbookBlock.text(
        t`Private nodes are part of the data. Delete those that no longer exist with kubectl delete node. To rejoin those that were added later, end the join command with: sh -s -- --force-join`,
      ),
    ]
  return [
    runbookBlock.warning(
      t`Volume claims of workloads that are not in the backup will be deleted. To keep their data, the restore first sets their volumes to Retain, which needs permission to read and patch PersistentVolumes.`,
    ),
    ...blocks,
    ...buildRetainedVolumeBlocks(facts),
  ]
}

export const writeBackupSection: SectionWriter = (facts) => ({
  id: 'back-up',
  title: t`Back up`,
  blocks: [...buildScheduledBackupChecks(facts), ...buildDataBackupBlocks(facts)],
})

/**
 * Explains how to restore over a damaged database: `vcluster restore` reads the latest revision from the old
 * database, and fails if it cannot. Measured with 0.35.3 and 0.36.1.
 */
export const writeDamagedDatabaseSection: SectionWriter = (facts) => {
  if (chooseProcedures(facts) !== snapshotProcedures) return null
  const moveAside = moveDatabaseAside(facts)
  if (!moveAside) return null
  return {
    id: 'damaged-database',
    title: t`If a damaged database blocks the restore`,
    blocks: [
      runbookBlock.introduction(
        t`Only if the restore has failed with "failed to get latest revision from database", move the database into another folder of its volume:`,
      ),
      runbookBlock.command(
        moveAside,
        t`Then repeat the restore. Do not start the control plane before: with an empty store, it deletes all workloads.`,
      ),
    ],
  }
}

/** Returns null if there is no persistent storage. */
export const writeRestoreSection: SectionWriter = (facts) => {
  const blocks = buildDataRestoreBlocks(facts)
  const warning = runbookBlock.warning(
    t`A restore replaces all data of the virtual cluster. Back up the current state first if you can: each backup gets a new name.`,
  )
  const verify = runbookBlock.text(t`Afterwards, check that all your objects are there.`)
  return blocks.length === 0
    ? null
    : {
        id: 'restore',
        title: t`Restore`,
        blocks: [warning, ...buildScheduledBackupDownload(facts), ...blocks, verify],
      }
}
