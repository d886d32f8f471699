import { t } from '../../../../i18n/index.ts'
import { findVolumeStorage } from '../../../cluster/topology/workloads.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  wordWithShellVariables,
  markAsReadFile,
  concatShellWords,
  markAsWrittenFile,
  type ShellWord,
  type ShellOption,
} from '../../../text/shell/command.ts'
import { buildLoopOverWords } from '../../../text/shell/compose.ts'
import { read } from '../../../text/values/tree.ts'
import { readContainerArgument, type NamedWorkload, type RunbookContext } from '../runbook-context.ts'
import { kubectl, type RunbookBlock, runbookBlock } from '../write.ts'
import {
  runWithEtcdConnection,
  getDeployedEtcdAccess,
  type EtcdAccess,
  findEtcdAccess,
  etcdctl,
  localEtcdctl,
  askForEtcdCertificates,
} from './etcd-access.ts'
import { buildHelperPod } from './helper-pod.ts'
import {
  type BackupProcedures,
  buildBackupNamePrompt,
  backupToRestoreVariable,
  buildRenameToBackupCommands,
  formatBackupSafetyNote,
  requireNonEmptyBackup,
  buildManualRestoreBlocks,
  formatRestoreRetryNote,
  buildStartControlPlaneAfterRestore,
  buildStartWorkloadCommands,
  buildStopControlPlaneForRestore,
  buildStopWorkloadCommands,
  runWithWorkFolder,
  getWorkFilePath,
} from './procedure.ts'
import { buildImageCommand } from '../../../chart/facts/image-programs.ts'

// The runbook's commands to back up and restore deployed or external etcd with etcdctl and etcdutl.

/** Lets kubectl choose the etcd member. */
const anyReadyMember = null

const snapshotFile = getWorkFilePath('snapshot')

const buildTrialRestore = (file: ShellWord): PrintedCommand =>
  buildShellCommand('etcdutl snapshot restore', markAsReadFile(file), [
    '--data-dir',
    markAsWrittenFile(getWorkFilePath('trial')),
  ])

/**
 * Saves a snapshot of one member, which also works without a quorum. A trial restore verifies its SHA-256,
 * because `snapshot status` accepts a corrupted file.
 * @param member `pod/NAME`; null for any ready member
 */
export const buildEtcdBackupBlocks = (
  etcd: EtcdAccess,
  member: ShellWord | null,
  extraCommands: readonly PrintedCommand[] = [],
): readonly RunbookBlock[] => [
  runbookBlock.text(t`Use etcdctl and etcdutl of the same minor version as etcd.`),
  ...askForEtcdCertificates(etcd),
  runbookBlock.titledCommand(
    t`Save and verify a snapshot of etcd`,
    runWithEtcdConnection(
      etcd,
      member ?? etcd.ref,
      // Without a member that answers, `snapshot save` would wait for its whole timeout.
      localEtcdctl(etcd, 'endpoint status'),
      localEtcdctl(etcd, 'snapshot save', markAsWrittenFile(snapshotFile), ['--command-timeout', '5m']),
      buildTrialRestore(snapshotFile),
      ...buildRenameToBackupCommands(etcd, snapshotFile, '.db'),
      ...extraCommands,
    ),
    formatBackupSafetyNote(),
  ),
]

/** The shell variable with the pod name in the loops of a restore. */
const member = wordWithShellVariables('$member')

/**
 * Returns the options that raise the revision in a restore. Without them, the revision decreases, which
 * confuses API servers and controllers that have seen later revisions. etcdutl has these options since 3.5.10
 * (etcd-io/etcd CHANGELOG-3.5.md).
 */
function buildRevisionBumpOptions(etcd: NamedWorkload): readonly ShellOption[] {
  // Reads the version from an image such as `etcd:3.5.21-0`.
  const [, minor = 0, patch = 0] =
    /:v?3\.(\d+)\.(\d+)/.exec(read.scalarAsString(etcd.container, ['image']))?.map(Number) ?? []
  return minor > 5 || (minor === 5 && patch >= 10)
    ? [['--bump-revision', '1000000000'], ['--mark-compacted']]
    : []
}

/** Verifies the backup, and writes the data of one member into the work folder. */
function unpackSnapshot(etcd: NamedWorkload): PrintedCommand {
  const readArgument = (key: string): string => readContainerArgument(etcd.container, key)
  // The chart's URL has `$(NAME)` in place of the pod name, which `$member` replaces.
  const [urlStart = '', ...urlRest] = readArgument('initial-advertise-peer-urls').split('$(NAME)')
  return buildShellCommand(
    'etcdutl snapshot restore',
    markAsReadFile(backupToRestoreVariable),
    ['--name', member],
    ['--data-dir', markAsWrittenFile(getWorkFilePath('$member'))],
    ['--initial-cluster', readArgument('initial-cluster')],
    ['--initial-cluster-token', readArgument('initial-cluster-token')],
    [
      '--initial-advertise-peer-urls',
      concatShellWords(urlStart, ...urlRest.flatMap((text) => [member, text])),
    ],
    ...buildRevisionBumpOptions(etcd),
  )
}

/**
 * In the data directory `$0`, renames the old `member` folder and moves the restored one into its place. A
 * new volume has no old folder.
 */
const swapScript = 'cd "$0"; test ! -e member || mv member "member.before-$(date +%s)"; mv restored member'

/** Copies the data of each member into its volume, and puts it in place only when the copy is complete. */
function copyIntoVolumes(facts: RunbookContext, etcd: NamedWorkload, template: string, folder: string) {
  const {
    name: helper,
    ref,
    start: startHelper,
    remove: removeHelper,
  } = buildHelperPod(facts, etcd, concatShellWords(`${template}-`, member), folder)
  return [
    buildLoopOverWords(
      'member',
      etcd.pods,
      ...startHelper,
      kubectl(facts, 'exec', ref, buildImageCommand('busybox', 'rm', '-rf', `${folder}/restored`)),
      kubectl(facts, 'cp', markAsReadFile(getWorkFilePath('$member/member')), `${helper}:${folder}/restored`),
      kubectl(facts, 'exec', ref, buildImageCommand('busybox', 'sh', '-ec', swapScript, folder)),
    ),
    removeHelper,
  ]
}

/**
 * Restores all members of deployed etcd from one snapshot; empty if they have no claims. Source: etcd
 * documentation, "Disaster recovery" of 3.5 and 3.6. `npm run test:rehearsal` runs these commands.
 */
function restoreMembers(facts: RunbookContext, etcd: NamedWorkload): readonly RunbookBlock[] {
  const folder = readContainerArgument(etcd.container, 'data-dir')
  const mount = read
    .objectList(etcd.container, ['volumeMounts'])
    .find(({ mountPath }) => mountPath === folder)
  const volume = findVolumeStorage(etcd, read.scalarAsString(mount ?? {}, ['name']))
  // `pods` is capped, so with too many replicas it would not name all members.
  if (volume?.kind !== 'claims' || etcd.pods.length === 0 || etcd.pods.length < etcd.replicas) return []
  return [
    buildBackupNamePrompt(),
    runbookBlock.titledCommand(
      t`Stop etcd, replace its data with the snapshot, and start it`,
      runWithWorkFolder(
        buildLoopOverWords('member', etcd.pods, unpackSnapshot(etcd)),
        requireNonEmptyBackup(backupToRestoreVariable),
        ...buildStopControlPlaneForRestore(facts),
        ...buildStopWorkloadCommands(facts, etcd),
        ...copyIntoVolumes(facts, etcd, volume.templateName, folder),
        ...buildStartWorkloadCommands(facts, etcd),
        etcdctl(getDeployedEtcdAccess(facts, etcd), anyReadyMember, 'endpoint health', ['--cluster']),
        ...buildStartControlPlaneAfterRestore(facts),
      ),
      `${t`A damaged file changes nothing. The previous data stays on each volume, which needs space for both.`} ${formatRestoreRetryNote()}`,
    ),
  ]
}

/** Backs up and restores deployed or external etcd with its own tools. */
export const etcdProcedures: BackupProcedures = {
  backUp(facts, extraCommands) {
    const etcd = findEtcdAccess(facts)
    return etcd ? buildEtcdBackupBlocks(etcd, anyReadyMember, extraCommands) : []
  },
  restore(facts) {
    if (facts.topology.store === 'deployed-etcd')
      return facts.deployedEtcd ? restoreMembers(facts, facts.deployedEtcd) : []
    return buildManualRestoreBlocks(
      facts,
      runbookBlock.text(t`Restore your etcd cluster from the backup, with its own tools.`),
      [buildTrialRestore(backupToRestoreVariable), requireNonEmptyBackup(backupToRestoreVariable)],
    )
  },
}
