import { t } from '../../../i18n/index.ts'
import type { JsonObject } from '../../../core/text/json.ts'
import {
  buildShellCommand,
  concatShellWords,
  type PrintedCommand,
  redirectToFile,
  type ShellOption,
  wordWithShellVariables,
} from '../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildFailFastSubshell,
  buildLoopOverVariable,
  buildShellAssertion,
  indentCommands,
  pipeCommands,
  prependShellCheck,
  shellCode,
} from '../../../core/text/shell/compose.ts'
import { read } from '../../../core/text/values/tree.ts'
import { buildRemainsExistGuard } from '../host-guard.ts'
import { readObjectName, type RunbookContext } from '../runbook-context.ts'
import {
  buildReaderPod,
  findBackupCronJob,
  formatRcloneFolder,
  buildVolumeReaderCommands,
} from '../stores/backup-job.ts'
import { buildCreateObjectCommand, jsonVariableSlot, toJsonWordWithVariables } from '../stores/procedure.ts'
import { buildPatchVolumeCommand, buildReadVolumeCommand } from '../stores/workload-volumes.ts'
import { kubectl, type RunbookBlock, runbookBlock } from '../write.ts'
import { buildEnsureNamespaceCommands } from './namespace.ts'
import { buildFindVolumesCommand } from './surviving-volumes.ts'
import { getWorkFilePath, runWithWorkFolder } from '../../../core/text/shell/backup-files.ts'
import {
  type BackupLocation,
  type BackupBucket,
  readBackupClaim,
  resolveVolumeJob,
} from './backup-location.ts'
import { chooseS3Provider } from '../../../core/chart/generators/backup-job.ts'
import { describeOciDownload } from '../stores/snapshot-archive.ts'

// Copies all scheduled backups to the user's machine. Nothing of the release may exist at that point, not
// even the service account of the job.

const volume = wordWithShellVariables('$volume')

export function buildCopyBackupsBlocks(
  context: RunbookContext,
  location: BackupLocation | null,
): readonly RunbookBlock[] {
  if (location?.kind === 'none')
    return [
      runbookBlock.text(
        t`There is nothing to copy. Your objects return only if the volume of the backing store survived.`,
      ),
    ]
  const warning = runbookBlock.warning(
    t`Do this first. Once you, Argo CD or Flux have installed the backup job again, it replaces these backups with those of an empty cluster.`,
  )
  const storeCheck = runbookBlock.text(
    context.topology.store === 'sqlite'
      ? t`These values use SQLite. If your backups end in .db, the lost cluster had deployed etcd: correct the values before you go on.`
      : t`These values use deployed etcd. If your backups end in .tar.gz, the lost cluster had SQLite: correct the values before you go on.`,
  )
  if (location?.kind === 'bucket') return [warning, ...buildBucketBlocks(context, location), storeCheck]
  if (location?.kind === 'volume') return [warning, ...buildVolumeBlocks(context), storeCheck]
  const copyByHand = runbookBlock.text(
    t`Find your backups from before the deletion, and keep a copy that nothing will overwrite.`,
  )
  if (location?.kind !== 'files') return findBackupCronJob(context) ? [warning, copyByHand] : [copyByHand]
  const downloadHelp = context.topology.store === 'sqlite' ? [runbookBlock.text(describeOciDownload())] : []
  return [copyByHand, ...downloadHelp, storeCheck]
}

/** Says which file to put into `$BACKUP`. */
export function describeFileToRestore(context: RunbookContext, location: BackupLocation | null): string {
  const file = `${context.config.release.name}-DATE-TIME${context.topology.store === 'sqlite' ? '.tar.gz' : '.db'}`
  return location?.kind === 'bucket' || location?.kind === 'volume'
    ? t`Replace NAME with a path that step 1 printed: the newest ${`${getLocalFolder(context)}/${file}`} from before the deletion. Its time is in UTC. The file of a manual backup works too.`
    : t`Replace NAME with the path of your newest backup from before the deletion, such as ${`./${file}`}.`
}

const getLocalFolder = ({ config }: RunbookContext): string => `./${config.release.namespace}-backups`

const buildPrivateFolderCommands = (context: RunbookContext): readonly PrintedCommand[] => [
  shellCode`umask 077`,
  buildShellCommand('mkdir -p', getLocalFolder(context)),
]

function buildListCopiesCommand(context: RunbookContext): PrintedCommand {
  const findFiles = buildShellCommand('find', getLocalFolder(context))
  return buildShellAssertion(
    pipeCommands(findFiles, shellCode`sort`, buildShellCommand('grep -E', '[.](db|tar[.]gz)$')),
    'no backup was found.',
  )
}

const buildCopyBlock = (script: PrintedCommand): RunbookBlock =>
  runbookBlock.titledCommand(
    t`Copy all scheduled backups`,
    script,
    t`You should see the copies, with the time in UTC in their names. They contain all Secrets: keep them out of Git.`,
  )

function buildBucketBlocks(
  context: RunbookContext,
  { url, endpoint, region, provider = chooseS3Provider(endpoint) }: BackupBucket,
): readonly RunbookBlock[] {
  if (url === '')
    return [
      runbookBlock.text(t`Complete the fields of the bucket to get the command that copies its backups.`),
    ]
  const serverOptions = Object.entries({ provider, endpoint, region })
    .map(([name, value]): ShellOption => [`--s3-${name}`, value])
    .filter(([, value]) => value !== '')
  const copyCommand = buildShellCommand(
    'rclone copy',
    formatRcloneFolder(url, context.config.release.namespace),
    getLocalFolder(context),
    ...serverOptions,
    ['--s3-env-auth'],
    // With KMS, an ETag is not a checksum. The restore verifies the file.
    ['--ignore-checksum'],
  )
  return [
    runbookBlock.introduction(
      t`Your machine needs rclone, and a login that may read the bucket: AWS_PROFILE, or AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Any other S3 client works too.`,
    ),
    buildCopyBlock(
      buildFailFastSubshell(
        ...buildPrivateFolderCommands(context),
        copyCommand,
        buildListCopiesCommand(context),
      ),
    ),
  ]
}

/**
 * A surviving volume is read through a claim with another name: under its old one, a waiting job would mount
 * it at once, and delete backups.
 */
function buildVolumeBlocks(context: RunbookContext): readonly RunbookBlock[] {
  const cronJob = resolveVolumeJob(context)
  const jobClaim = readBackupClaim(cronJob)
  const copyClaim = `${jobClaim}-copy`
  const podSpec = detachFromRelease(context, cronJob.podSpec)
  const reader = buildReaderPod(context, { ...cronJob, podSpec }, wordWithShellVariables('$claim'))
  const findVolumes = buildFindVolumesCommand(context, [jobClaim, copyClaim])
  const cleanUp = [
    reader.deleteCommand,
    kubectl(context, 'delete', `pvc/${copyClaim}`, ['--ignore-not-found']),
  ]
  const script = runWithWorkFolder(
    ...buildPrivateFolderCommands(context),
    ...buildEnsureNamespaceCommands(context),
    ...cleanUp,
    assignShellVariable('volumes', findVolumes),
    buildLoopOverVariable(
      'volume',
      'volumes',
      assignShellVariable('claim', buildReadVolumeCommand(context, volume, '.spec.claimRef.name')),
      assignShellVariable('phase', buildReadVolumeCommand(context, volume, '.status.phase')),
      shellCode`if test "$claim,$phase" != ${`${jobClaim},Bound`}; then${indentCommands(buildBindCommands(context, copyClaim))}fi`,
      ...reader.startCommands,
      ...buildDownloadCommands(context, reader.kindAndName),
      ...cleanUp,
    ),
    buildListCopiesCommand(context),
  )
  return [
    runbookBlock.introduction(
      t`The volume with the backups has survived only if it had Retain. This block creates the namespace, reads the volume in a temporary pod, and keeps it. If your registry needs a pull secret, first create the namespace and that Secret.`,
    ),
    buildCopyBlock(prependShellCheck(buildRemainsExistGuard(findVolumes, 'volume with backups'), script)),
  ]
}

/** Replaces the service account of the job's pod with its pull secrets, and the claim with a variable. */
function detachFromRelease(
  { rendered }: RunbookContext,
  { serviceAccountName, ...podSpec }: JsonObject,
): JsonObject {
  const account = rendered
    .ofKind('ServiceAccount')
    .find((object) => readObjectName(object) === serviceAccountName)
  const persistentVolumeClaim = { claimName: jsonVariableSlot }
  return {
    imagePullSecrets: read.list(account, ['imagePullSecrets']),
    ...podSpec,
    volumes: read
      .objectList(podSpec, ['volumes'])
      .map((item) => (item['name'] === 'backups' ? { name: 'backups', persistentVolumeClaim } : item)),
  }
}

/** Kubernetes compares neither class nor size if a volume and a claim name each other. */
function buildBindCommands(context: RunbookContext, name: string): readonly PrintedCommand[] {
  const claim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name },
    spec: {
      volumeName: jsonVariableSlot,
      storageClassName: '',
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
    },
  }
  return [
    assignShellVariable('claim', name),
    buildPatchVolumeCommand(context, volume, {
      spec: { persistentVolumeReclaimPolicy: 'Retain', claimRef: { name, uid: null } },
    }),
    buildCreateObjectCommand(context, toJsonWordWithVariables(claim, volume)),
  ]
}

function buildDownloadCommands(context: RunbookContext, pod: string): readonly PrintedCommand[] {
  const file = wordWithShellVariables('$file')
  const download = getWorkFilePath('download')
  const { listBackupsCommand, printBackupCommand } = buildVolumeReaderCommands(file)
  return [
    assignShellVariable('files', kubectl(context, 'exec', pod, listBackupsCommand)),
    buildLoopOverVariable(
      'file',
      'files',
      shellCode`case "$file" in */*) continue ;; *.db | *.tar.gz) ;; *) continue ;; esac`,
      kubectl(context, 'exec', pod, printBackupCommand, redirectToFile(download)),
      buildShellCommand('mv', download, concatShellWords(`${getLocalFolder(context)}/`, file)),
    ),
  ]
}
