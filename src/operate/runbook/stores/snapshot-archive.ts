import { t } from '../../../i18n/index.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  wordWithShellVariables,
  redirectFromFile,
  type ShellWord,
  toInputFileArgument,
} from '../../../core/text/shell/command.ts'
import {
  joinCommandLines,
  declarePlaceholderVariable,
  buildShellAssertion,
  pipeCommands,
} from '../../../core/text/shell/compose.ts'
import { backupsFolder } from '../../../core/text/shell/backup-files.ts'
import { type RunbookBlock, runbookBlock } from '../write.ts'
import { incompleteBackupMessage, requireNonEmptyBackup } from './procedure.ts'

// The commands that verify a snapshot of `vcluster snapshot`. The vCluster CLI never reads the content of a
// snapshot before it restores it, so we check a downloaded copy.

interface ExpectedContent {
  /**
   * Whether the snapshot should contain the keys below `vcluster/mappings/`, in which vCluster's syncer
   * records the objects that it has synced.
   */
  readonly expectsSyncerMappings: boolean
}

const archiveVariable = wordWithShellVariables('$ARCHIVE')
const archiveDeclaration = declarePlaceholderVariable('ARCHIVE', 'FILE')

/**
 * With a damaged block in SQLite, vCluster uploads a valid archive that ends early. The syncer's mappings are
 * the last keys, so they prove that it is complete. Measured with 0.36.1.
 */
export const buildSyncerMappingsTest = (archive: ShellWord): PrintedCommand =>
  pipeCommands(
    // GNU tar takes a file name with a colon, as our S3 backups have, for an address on another host.
    buildShellCommand('tar -tzf -', redirectFromFile(archive)),
    buildShellCommand('grep -c', 'vcluster/mappings/'),
  )

/**
 * Builds commands that fail if the downloaded snapshot is damaged or empty. A snapshot that ends early is
 * detected only if it should have the syncer's mappings.
 */
export function buildArchiveCheckCommands({
  expectsSyncerMappings,
}: ExpectedContent): readonly PrintedCommand[] {
  const checksumCheck = buildShellCommand('gzip -t', toInputFileArgument(archiveVariable))
  if (expectsSyncerMappings)
    return [
      checksumCheck,
      buildShellAssertion(buildSyncerMappingsTest(archiveVariable), incompleteBackupMessage),
    ]
  const printContentCommand = buildShellCommand('gzip -dc', toInputFileArgument(archiveVariable))
  return [checksumCheck, requireNonEmptyBackup(printContentCommand)]
}

export const describeOciDownload = (): string =>
  t`A snapshot contains all Secrets, so download it into ${backupsFolder}. For a registry, run "oras pull ADDRESS" in that folder, without oci:// in the address. It writes a file named etcd.`

/** Returns the instructions to download a new snapshot, and check that it is complete. */
export function buildArchiveCheckBlocks(expectedContent: ExpectedContent): readonly RunbookBlock[] {
  return [
    runbookBlock.text(describeOciDownload()),
    runbookBlock.introduction(
      t`To check the snapshot, download it from the bucket or registry, and replace FILE:`,
    ),
    runbookBlock.titledCommand(
      t`Check that the snapshot is complete`,
      [archiveDeclaration, ...buildArchiveCheckCommands(expectedContent)],
      expectedContent.expectsSyncerMappings
        ? t`You should see a number above 0. Otherwise, the snapshot is incomplete, and restoring it would delete workloads.`
        : t`Without an error, the file is intact. It may still lack objects.`,
    ),
  ]
}

/**
 * Asks for the address of the snapshot and for its downloaded file. Both are set in one block. Otherwise,
 * `$ARCHIVE` could still name the file of an earlier attempt, and the wrong snapshot would be checked.
 */
export const buildSnapshotAddressPrompt = (): RunbookBlock =>
  runbookBlock.command(
    joinCommandLines(declarePlaceholderVariable('BACKUP', 'NAME'), archiveDeclaration),
    `${t`Replace NAME with the address that the backup printed. Download that snapshot from the bucket or registry, and replace FILE.`} ${describeOciDownload()}`,
  )
