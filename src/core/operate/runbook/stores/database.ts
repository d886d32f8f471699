import { t } from '../../../../i18n/index.ts'
import { type Database, parseDatabaseAddress } from '../../../cluster/topology/data-source.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  wordWithShellVariables,
  markAsReadFile,
  redirectToFile,
  redirectFromFile,
  markAsWrittenFile,
  type ShellWord,
  type ShellOption,
} from '../../../text/shell/command.ts'
import { declarePlaceholderVariable, buildShellAssertion, pipeCommands } from '../../../text/shell/compose.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import type { RunbookContext } from '../runbook-context.ts'
import { type RunbookBlock, runbookBlock } from '../write.ts'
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
  buildStopControlPlaneForRestore,
  runWithWorkFolder,
  getWorkFilePath,
} from './procedure.ts'

// The runbook's commands to back up and restore a virtual cluster whose backing store is an external
// PostgreSQL or MySQL database. The "work folder" is a temporary folder of one procedure, and `chosenBackup`
// is the shell variable with the backup to restore.

/** The commands for one kind of database server. */
interface Engine {
  /** The file extension of a backup. */
  readonly ending: string
  /** Writes the file `dump` in the work folder. */
  readonly dump: (database: Database) => readonly PrintedCommand[]
  /** Fails for a truncated or corrupted file. */
  readonly verify: (file: ShellWord) => readonly PrintedCommand[]
  /** The SQL of the chosen backup, after `verify`: a file, or a command that prints it. */
  readonly content: ShellWord | PrintedCommand
  readonly load: (database: Database) => PrintedCommand
}

const dumpFile = getWorkFilePath('dump')
const sqlFile = getWorkFilePath('dump.sql')
const user = wordWithShellVariables('$DB_USER')

const buildServerOptions = ({ host, port }: Database): readonly ShellOption[] => [
  ['--host', host],
  ['--port', port],
]

const buildPostgresOptions = (database: Database): readonly ShellOption[] => [
  ...buildServerOptions(database),
  ['--username', user],
  ['--dbname', database.name],
]

const buildMysqlOptions = (database: Database): readonly ShellOption[] => [
  ...buildServerOptions(database),
  ['--user', user],
  ['--password'],
]

/** Sources: documentation of PostgreSQL and MySQL. `npm run test:rehearsal` runs these commands. */
const engines: Readonly<Record<Database['engine'], Engine>> = {
  postgres: {
    ending: '.dump',
    dump: (database) => [
      buildShellCommand(
        'pg_dump',
        ...buildPostgresOptions(database),
        ['--format', 'custom'],
        ['--file', markAsWrittenFile(dumpFile)],
      ),
    ],
    // Converts the whole dump and discards the output, because `--list` would read only the start of the
    // file.
    verify: (file) => [buildShellCommand('pg_restore', ['--file', '/dev/null'], markAsReadFile(file))],
    content: buildShellCommand('pg_restore', ['--file', '-'], markAsReadFile(backupToRestoreVariable)),
    load: (database) =>
      buildShellCommand(
        'pg_restore',
        ['--single-transaction'],
        ['--clean'],
        ['--if-exists'],
        ...buildPostgresOptions(database),
        markAsReadFile(backupToRestoreVariable),
      ),
  },
  mysql: {
    ending: '.sql.gz',
    // The dump is compressed because gzip adds a checksum, which plain SQL lacks.
    dump: (database) => [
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
    verify: (file) => [
      buildShellCommand('gzip -dcf', redirectFromFile(file), redirectToFile(sqlFile)),
      buildShellAssertion(
        pipeCommands(
          buildShellCommand('tail -n 1', markAsReadFile(sqlFile)),
          buildShellCommand('grep', 'Dump completed'),
        ),
        'the dump is incomplete.',
      ),
    ],
    content: sqlFile,
    load: (database) =>
      buildShellCommand('mysql', ...buildMysqlOptions(database), database.name, redirectFromFile(sqlFile)),
  },
}

function findDatabase({ view }: RunbookContext): Database | null {
  const value = getAtPath(view.effective, [
    'controlPlane',
    'backingStore',
    'database',
    'external',
    'dataSource',
  ])
  return typeof value === 'string' ? parseDatabaseAddress(value) : null
}

const askForUser = (): RunbookBlock =>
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
  backUp(facts, extraCommands) {
    const database = findDatabase(facts)
    if (!database) return [explainUnknownDatabase()]
    const engine = engines[database.engine]
    const commands = [
      ...engine.dump(database),
      ...engine.verify(dumpFile),
      ...buildRenameToBackupCommands(facts, dumpFile, engine.ending),
    ]
    return [
      askForUser(),
      runbookBlock.titledCommand(
        t`Save and verify a dump of the database`,
        runWithWorkFolder(...commands, ...extraCommands),
        formatBackupSafetyNote(),
      ),
    ]
  },
  restore(facts) {
    const database = findDatabase(facts)
    if (!database) return buildManualRestoreBlocks(facts, explainUnknownDatabase())
    const { verify, content, load } = engines[database.engine]
    const commands = [
      ...verify(backupToRestoreVariable),
      requireNonEmptyBackup(content),
      ...buildStopControlPlaneForRestore(facts),
      load(database),
      ...buildStartControlPlaneAfterRestore(facts),
    ]
    return [
      askForUser(),
      buildBackupNamePrompt(),
      runbookBlock.titledCommand(
        t`Replace the database with the dump`,
        runWithWorkFolder(...commands),
        `${t`This also replaces the tables of other virtual clusters in the same database.`} ${formatRestoreRetryNote()}`,
      ),
    ]
  },
}
