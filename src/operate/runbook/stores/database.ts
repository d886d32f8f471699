import { t } from '../../../i18n/index.ts'
import { type Database, parseDatabaseAddress } from '../../../core/cluster/topology/data-source.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  wordWithShellVariables,
  toInputFileArgument,
  redirectToFile,
  redirectFromFile,
  toOutputFileArgument,
  type ShellWord,
  type ShellOption,
} from '../../../core/text/shell/command.ts'
import {
  declarePlaceholderVariable,
  buildShellAssertion,
  pipeCommands,
} from '../../../core/text/shell/compose.ts'
import { getAtPath } from '../../../core/text/values/tree.ts'
import type { RunbookContext } from '../runbook-context.ts'
import { type RunbookBlock, runbookBlock, withSummary } from '../write.ts'
import {
  type BackupProcedures,
  buildBackupNamePrompt,
  backupToRestoreVariable,
  formatBackupSafetyNote,
  requireNonEmptyBackup,
  formatRestoreRetryNote,
} from './procedure.ts'
import { buildManualRestoreBlocks } from './manual-restore.ts'
import { buildUnfinishedRestoreCheck } from './restoring-mark.ts'
import {
  beginDataChange,
  buildStartControlPlaneAfterRestore,
  buildStopForRestore,
} from './stop-for-restore.ts'
import {
  buildRenameToBackupCommands,
  runWithWorkFolder,
  getWorkFilePath,
  removeWorkFolder,
} from '../../../core/text/shell/backup-files.ts'
import { prependDryRun } from './dry-run/dry-run.ts'

// The runbook's commands to back up and restore a virtual cluster whose backing store is an external
// PostgreSQL or MySQL database. Each script keeps its intermediate files in a temporary work folder.

/** The commands for one kind of database server. */
interface EngineCommands {
  readonly fileExtension: string
  /** Builds commands that write `dumpFile`. */
  readonly buildDumpCommands: (database: Database) => readonly PrintedCommand[]
  /**
   * Builds commands that fail for a truncated or corrupted file. For MySQL, they first unpack the file to
   * `sqlFile`, where the later commands read it.
   */
  readonly buildUnpackAndVerifyCommands: (file: ShellWord) => readonly PrintedCommand[]
  /**
   * The plain SQL of the backup, to check that the backup is not empty: a file, or a command that prints the
   * SQL.
   */
  readonly backupSqlSource: ShellWord | PrintedCommand
  /** Builds the command that loads the unpacked and verified backup into the database. */
  readonly buildLoadCommand: (database: Database) => PrintedCommand
  /** A load that fails, for example on a wrong password, leaves no part of the backup in the database. */
  readonly isLoadAtomic: boolean
}

const dataSourcePath = ['controlPlane', 'backingStore', 'database', 'external', 'dataSource']

const dumpFile = getWorkFilePath('dump')
const sqlFile = getWorkFilePath('dump.sql')
const userVariable = wordWithShellVariables('$DB_USER')

const buildServerOptions = ({ host, port }: Database): readonly ShellOption[] => [
  ['--host', host],
  ['--port', port],
]

const buildPostgresOptions = (database: Database): readonly ShellOption[] => [
  ...buildServerOptions(database),
  ['--username', userVariable],
  ['--dbname', database.name],
]

const buildMysqlOptions = (database: Database): readonly ShellOption[] => [
  ...buildServerOptions(database),
  ['--user', userVariable],
  ['--password'],
]

/** Sources: documentation of PostgreSQL and MySQL. `npm run test:rehearsal` runs these commands. */
const commandsByEngine: Readonly<Record<Database['engine'], EngineCommands>> = {
  postgres: {
    fileExtension: '.dump',
    buildDumpCommands: (database) => [
      buildShellCommand(
        'pg_dump',
        ...buildPostgresOptions(database),
        ['--format', 'custom'],
        ['--file', toOutputFileArgument(dumpFile)],
      ),
    ],
    // Converts the whole dump and discards the output, because `--list` would read only the start of the
    // file.
    buildUnpackAndVerifyCommands: (file) => [
      buildShellCommand('pg_restore', ['--file', '/dev/null'], toInputFileArgument(file)),
    ],
    backupSqlSource: buildShellCommand(
      'pg_restore',
      ['--file', '-'],
      toInputFileArgument(backupToRestoreVariable),
    ),
    buildLoadCommand: (database) =>
      buildShellCommand(
        'pg_restore',
        ['--single-transaction'],
        ['--clean'],
        ['--if-exists'],
        ...buildPostgresOptions(database),
        toInputFileArgument(backupToRestoreVariable),
      ),
    isLoadAtomic: true,
  },
  mysql: {
    fileExtension: '.sql.gz',
    // The dump is compressed because gzip adds a checksum, which plain SQL lacks.
    buildDumpCommands: (database) => [
      buildShellCommand(
        'mysqldump',
        ...buildMysqlOptions(database),
        ['--single-transaction'],
        ['--no-tablespaces'],
        database.name,
        redirectToFile(sqlFile),
      ),
      buildShellCommand('gzip', redirectFromFile(sqlFile), redirectToFile(dumpFile)),
    ],
    // With -f, gzip passes on a dump that is not compressed.
    buildUnpackAndVerifyCommands: (file) => [
      buildShellCommand('gzip -dcf', redirectFromFile(file), redirectToFile(sqlFile)),
      buildShellAssertion(
        pipeCommands(
          buildShellCommand('tail -n 1', toInputFileArgument(sqlFile)),
          buildShellCommand('grep', 'Dump completed'),
        ),
        'the dump is incomplete.',
      ),
    ],
    backupSqlSource: sqlFile,
    buildLoadCommand: (database) =>
      buildShellCommand('mysql', ...buildMysqlOptions(database), database.name, redirectFromFile(sqlFile)),
    isLoadAtomic: false,
  },
}

function findDatabase({ view }: RunbookContext): Database | null {
  const dataSource = getAtPath(view.effectiveValues, dataSourcePath)
  return typeof dataSource === 'string' ? parseDatabaseAddress(dataSource) : null
}

const buildUserPrompt = (): RunbookBlock =>
  runbookBlock.command(
    declarePlaceholderVariable('DB_USER', 'USER'),
    t`Replace USER, and continue on a machine that can reach the database server. Its tools ask for the password.`,
  )

const explainUnknownDatabase = (): RunbookBlock =>
  runbookBlock.text(
    t`The database cannot be determined from the values. Use the tools of the database server, and only for the database of this virtual cluster.`,
  )

/** Backs up and restores an external database with its own tools. */
export const databaseProcedures: BackupProcedures = {
  /** @param saveValuesCommands commands that also save the Helm values, after the dump */
  backUp(context, saveValuesCommands) {
    const database = findDatabase(context)
    if (!database) return [explainUnknownDatabase()]
    const engine = commandsByEngine[database.engine]
    const commands = [
      buildUnfinishedRestoreCheck(context),
      ...engine.buildDumpCommands(database),
      ...engine.buildUnpackAndVerifyCommands(dumpFile),
      ...buildRenameToBackupCommands(context.config.release.name, dumpFile, engine.fileExtension),
    ]
    return [
      buildUserPrompt(),
      runbookBlock.titledCommand(
        t`Save and verify a dump of the database`,
        runWithWorkFolder(...commands, ...saveValuesCommands),
        formatBackupSafetyNote(),
      ),
    ]
  },
  restore(context) {
    const database = findDatabase(context)
    if (!database) return buildManualRestoreBlocks(context, { instructions: explainUnknownDatabase() })
    const engine = commandsByEngine[database.engine]
    const load = engine.buildLoadCommand(database)
    const commands = [
      ...engine.buildUnpackAndVerifyCommands(backupToRestoreVariable),
      requireNonEmptyBackup(engine.backupSqlSource),
      ...buildStopForRestore(context, { onExit: [removeWorkFolder] }),
      ...(engine.isLoadAtomic ? [load, beginDataChange] : [beginDataChange, load]),
      ...buildStartControlPlaneAfterRestore(context),
    ]
    return [
      buildUserPrompt(),
      buildBackupNamePrompt(),
      withSummary(
        t`Stops the control plane, loads the dump, and starts the control plane.`,
        runbookBlock.titledCommand(
          t`Replace the database with the dump`,
          prependDryRun(context, runWithWorkFolder(...commands)),
          `${t`This also replaces the tables of other virtual clusters in the same database.`} ${formatRestoreRetryNote()}`,
        ),
      ),
    ]
  },
}
