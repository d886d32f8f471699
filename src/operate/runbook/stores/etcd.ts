import { t } from '../../../i18n/index.ts'
import { findVolumeStorage } from '../../../core/cluster/topology/workloads.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  wordWithShellVariables,
  toInputFileArgument,
  concatShellWords,
  toOutputFileArgument,
  type ShellWord,
  type ShellOption,
} from '../../../core/text/shell/command.ts'
import { buildLoopOverWords, prependShellCheck, shellCode } from '../../../core/text/shell/compose.ts'
import { read } from '../../../core/text/values/tree.ts'
import {
  listNamedWorkloads,
  readContainerArgument,
  type NamedWorkload,
  type RunbookContext,
} from '../runbook-context.ts'
import { type RunbookBlock, runbookBlock, withSummary } from '../write.ts'
import {
  wrapWithEtcdConnection,
  getDeployedEtcdAccess,
  type EtcdAccess,
  findEtcdAccess,
  etcdctl,
  buildLocalEtcdctlCommand,
  buildEtcdCertificatesPrompt,
} from './etcd-access.ts'
import { buildHelperPod } from './helper-pod.ts'
import {
  type BackupProcedures,
  buildBackupNamePrompt,
  backupToRestoreVariable,
  formatBackupSafetyNote,
  requireNonEmptyBackup,
  formatRestoreRetryNote,
  type TemporaryPod,
} from './procedure.ts'
import { buildManualRestoreBlocks } from './manual-restore.ts'
import { buildUnfinishedRestoreCheck } from './restoring-mark.ts'
import {
  beginDataChange,
  buildStartControlPlaneAfterRestore,
  buildStartEtcdAfterRestore,
  buildStopForRestore,
} from './stop-for-restore.ts'
import { buildExecCommandForImage } from '../../../core/chart/facts/image-programs.ts'
import {
  buildRenameToBackupCommands,
  runWithWorkFolder,
  getWorkFilePath,
  removeWorkFolder,
} from '../../../core/text/shell/backup-files.ts'
import { prependDryRun } from './dry-run/dry-run.ts'

// The runbook's commands to back up and restore deployed or external etcd with etcdctl and etcdutl. Each
// script keeps its intermediate files in a temporary work folder.

/** Where the members of deployed etcd keep their data. */
interface MemberStorage {
  readonly claimTemplateName: string
  /** The path at which etcd's container mounts the claim. */
  readonly dataFolder: string
}

/** A restore loops over the pods of etcd, with the name of the current pod in `$member`. */
const podNameVariable = wordWithShellVariables('$member')

/** Matches the version in an image such as `etcd:3.5.21-0`. */
const etcdVersionPattern = /:v?3\.(?<minor>\d+)\.(?<patch>\d+)/

/**
 * A shell script that runs with the data folder as `$0`. etcd keeps its data in a subfolder that is literally
 * called `member`. The script renames that subfolder if it exists, and moves the folder `restored` into its
 * place.
 */
const swapDataScript =
  'cd "$0"; test ! -e member || mv member "member.before-$(date +%s)"; mv restored member'

export const findDeployedEtcdMinor = ({ deployedEtcd }: RunbookContext): string | undefined =>
  etcdVersionPattern.exec(read.scalarAsString(deployedEtcd?.container, ['image']))?.groups?.['minor']

/** Backs up and restores deployed or external etcd with its own tools. */
export const etcdProcedures: BackupProcedures = {
  backUp(context, saveValuesCommands) {
    const access = findEtcdAccess(context)
    if (!access) return []
    const script = prependShellCheck(
      buildUnfinishedRestoreCheck(context),
      buildEtcdBackupScript(access, saveValuesCommands),
    )
    return buildEtcdBackupBlocks(access, script, access.deployedContainer && findDeployedEtcdMinor(context))
  },
  restore(context) {
    if (context.topology.store === 'deployed-etcd') {
      const blocks = buildDeployedRestoreBlocks(context)
      return blocks.length > 0 ? [buildBackupNamePrompt(), ...blocks] : []
    }
    const instructions = runbookBlock.text(t`Restore your etcd cluster from the backup, with its own tools.`)
    const checks = [
      buildTrialRestore(backupToRestoreVariable),
      requireNonEmptyBackup(backupToRestoreVariable),
    ]
    return buildManualRestoreBlocks(context, { instructions, checks })
  },
}

/** Returns the instructions to save a snapshot of one member, which also works without a quorum. */
export function buildEtcdBackupBlocks(
  access: EtcdAccess,
  backupScript = buildEtcdBackupScript(access, []),
  etcdMinor?: string,
): readonly RunbookBlock[] {
  return [
    runbookBlock.text(describeEtcdPrograms(etcdMinor)),
    ...buildEtcdCertificatesPrompt(access),
    runbookBlock.titledCommand(t`Save and verify a snapshot of etcd`, backupScript, formatBackupSafetyNote()),
  ]
}

export const describeEtcdPrograms = (etcdMinor: string | undefined): string =>
  etcdMinor
    ? t`Use etcdctl and etcdutl 3.${etcdMinor}, the same minor version as etcd.`
    : t`Use etcdctl and etcdutl of the same minor version as etcd.`

export function buildEtcdBackupScript(
  access: EtcdAccess,
  finalCommands: readonly PrintedCommand[],
): PrintedCommand {
  const snapshotFile = getWorkFilePath('snapshot')
  return wrapWithEtcdConnection(
    access,
    // Without a member that answers, `snapshot save` would wait for its whole timeout.
    buildLocalEtcdctlCommand(access, 'endpoint status'),
    buildLocalEtcdctlCommand(access, 'snapshot save', toOutputFileArgument(snapshotFile), [
      '--command-timeout',
      '5m',
    ]),
    buildTrialRestore(snapshotFile),
    ...buildRenameToBackupCommands(access.config.release.name, snapshotFile, '.db'),
    ...finalCommands,
  )
}

/**
 * Builds a restore into the work folder, which verifies the SHA-256 of a snapshot. `snapshot status` would
 * accept a corrupted file.
 */
function buildTrialRestore(snapshotFile: ShellWord): PrintedCommand {
  const trialFolder = toOutputFileArgument(getWorkFilePath('trial'))
  return buildShellCommand('etcdutl snapshot restore', toInputFileArgument(snapshotFile), [
    '--data-dir',
    trialFolder,
  ])
}

/**
 * Returns the instructions that restore all members of deployed etcd from one snapshot; empty if they have no
 * claims. Source: etcd documentation, "Disaster recovery" of 3.5 and 3.6. `npm run test:rehearsal` runs these
 * commands.
 */
export function buildDeployedRestoreBlocks(context: RunbookContext): readonly RunbookBlock[] {
  const restore = buildDeployedRestore(context, { beforeCopy: [], beforeSwap: [beginDataChange] })
  if (!restore) return []
  const { etcd } = restore
  const restoreScript = runWithWorkFolder(
    ...restore.unpackCommands,
    ...buildStopForRestore(context, {
      etcd,
      claims: listMemberClaims(etcd),
      onExit: [removeWorkFolder],
      beforeUndo: restore.discardCopyCommands,
    }),
    ...restore.copyCommands,
    ...buildStartEtcdAfterRestore(context, etcd),
    restore.healthCheck,
    ...buildStartControlPlaneAfterRestore(context),
  )
  return [
    withSummary(
      t`Stops the control plane and etcd, restores the snapshot on the volume of each member, and starts both.`,
      runbookBlock.titledCommand(
        t`Stop etcd, replace its data with the snapshot, and start it`,
        prependDryRun(context, restoreScript, [restore.dryRun], listNamedWorkloads(context)),
        `${t`A damaged file changes nothing. The previous data stays on each volume, which needs space for both.`} ${formatRestoreRetryNote()}`,
      ),
    ),
  ]
}

/** Commands that run for each member: before its new data is copied, and before that replaces the old. */
interface MemberHooks {
  readonly beforeCopy: readonly PrintedCommand[]
  readonly beforeSwap: readonly PrintedCommand[]
}

/** Returns the parts of that restore, or null. */
export function buildDeployedRestore(context: RunbookContext, hooks: MemberHooks) {
  const etcdWorkload = context.deployedEtcd
  if (!etcdWorkload) return null
  const storage = findMemberStorage(etcdWorkload)
  // The runbook context lists at most 20 pods of a workload, and the script must restore every pod.
  const { pods, replicas } = etcdWorkload
  const areAllPodsListed = pods.length > 0 && pods.length >= replicas
  if (!storage || !areAllPodsListed) return null

  // The helper pods differ only in their claim, and run one after the other.
  const [firstClaim = ''] = listMemberClaims(etcdWorkload)
  const helperPod = buildHelperPod(context, etcdWorkload, firstClaim, storage.dataFolder)
  return {
    etcd: etcdWorkload,
    dryRun: helperPod.dryRun,
    // First, the snapshot is unpacked into a data folder for each pod, which proves that it is intact. The
    // next command proves that it has data. Only then is anything stopped.
    unpackCommands: [
      buildLoopOverWords('member', pods, buildUnpackCommand(etcdWorkload)),
      requireNonEmptyBackup(backupToRestoreVariable),
    ],
    copyCommands: buildCopyToVolumeCommands(context, etcdWorkload, storage, hooks),
    // A part of a copy may have filled the volume. The pod may never have started.
    discardCopyCommands: [
      shellCode`${buildRemoveCopyCommand(helperPod, storage)} 2>/dev/null || true`,
      helperPod.deleteCommand,
    ],
    healthCheck: etcdctl(getDeployedEtcdAccess(context, etcdWorkload), 'endpoint health', ['--cluster']),
  }
}

/** Lists the volume claims that have the data of the members. */
export function listMemberClaims(etcdWorkload: NamedWorkload): readonly string[] {
  const storage = findMemberStorage(etcdWorkload)
  return storage ? etcdWorkload.pods.map((pod) => `${storage.claimTemplateName}-${pod}`) : []
}

/** Returns null unless each member has a claim of its own. */
function findMemberStorage(etcdWorkload: NamedWorkload): MemberStorage | null {
  const dataFolder = readContainerArgument(etcdWorkload.container, 'data-dir')
  const mounts = read.objectList(etcdWorkload.container, ['volumeMounts'])
  const dataMount = mounts.find(({ mountPath }) => mountPath === dataFolder) ?? {}
  const volume = findVolumeStorage(etcdWorkload, read.scalarAsString(dataMount, ['name']))
  return volume?.kind === 'claims' ? { claimTemplateName: volume.templateName, dataFolder } : null
}

/**
 * Builds the command that verifies the backup, and writes the data for the current pod into the work folder.
 */
function buildUnpackCommand(etcdWorkload: NamedWorkload): PrintedCommand {
  const readFlag = (name: string): string => readContainerArgument(etcdWorkload.container, name)
  return buildShellCommand(
    'etcdutl snapshot restore',
    toInputFileArgument(backupToRestoreVariable),
    ['--name', podNameVariable],
    ['--data-dir', toOutputFileArgument(getWorkFilePath('$member'))],
    ['--initial-cluster', readFlag('initial-cluster')],
    ['--initial-cluster-token', readFlag('initial-cluster-token')],
    ['--initial-advertise-peer-urls', insertPodNameVariable(readFlag('initial-advertise-peer-urls'))],
    ...buildRevisionBumpOptions(etcdWorkload),
  )
}

/** Turns the chart's `https://$(NAME).headless:2380` into the shell word `https://$member.headless:2380`. */
function insertPodNameVariable(url: string): ShellWord {
  const [urlStart = '', ...textsAfterName] = url.split('$(NAME)')
  const words: ShellWord[] = [urlStart]
  for (const text of textsAfterName) words.push(podNameVariable, text)
  return concatShellWords(...words)
}

/**
 * Returns the options that raise the revision in a restore. Without them, the revision decreases, which
 * confuses API servers and controllers that have seen later revisions. etcdutl has these options since 3.5.10
 * (etcd-io/etcd CHANGELOG-3.5.md).
 */
function buildRevisionBumpOptions(etcdWorkload: NamedWorkload): readonly ShellOption[] {
  const image = read.scalarAsString(etcdWorkload.container, ['image'])
  const version = etcdVersionPattern.exec(image)?.groups
  if (!version) return []
  const etcdMinor = Number(version['minor'])
  const etcdPatch = Number(version['patch'])
  const canBumpRevision = etcdMinor > 5 || (etcdMinor === 5 && etcdPatch >= 10)
  return canBumpRevision ? [['--bump-revision', '1000000000'], ['--mark-compacted']] : []
}

const getStagingFolder = ({ dataFolder }: MemberStorage): string => `${dataFolder}/restored`

const buildRemoveCopyCommand = (helperPod: TemporaryPod, storage: MemberStorage): PrintedCommand =>
  helperPod.buildExecCommand(buildExecCommandForImage('busybox', 'rm', '-rf', getStagingFolder(storage)))

/**
 * Builds commands that copy the unpacked data of each pod into its volume, and put it in place only when the
 * copy is complete.
 */
function buildCopyToVolumeCommands(
  context: RunbookContext,
  etcdWorkload: NamedWorkload,
  storage: MemberStorage,
  { beforeCopy, beforeSwap }: MemberHooks,
): readonly PrintedCommand[] {
  const { claimTemplateName, dataFolder } = storage
  const claimName = concatShellWords(`${claimTemplateName}-`, podNameVariable)
  const helperPod = buildHelperPod(context, etcdWorkload, claimName, dataFolder)
  // `$member` is the name of the pod, and `member` is etcd's subfolder.
  const unpackedFolder = toInputFileArgument(getWorkFilePath('$member/member'))
  const copyLoop = buildLoopOverWords(
    'member',
    etcdWorkload.pods,
    ...beforeCopy,
    ...helperPod.startCommands,
    buildRemoveCopyCommand(helperPod, storage),
    helperPod.buildUploadCommand(unpackedFolder, getStagingFolder(storage)),
    ...beforeSwap,
    helperPod.buildExecCommand(buildExecCommandForImage('busybox', 'sh', '-ec', swapDataScript, dataFolder)),
  )
  return [copyLoop, helperPod.deleteCommand]
}
