import { t } from '../../../../i18n/index.ts'
import type { Json } from '../../../text/json.ts'
import {
  type Command,
  command,
  interpolatedWord,
  inputFile,
  redirectToFile,
  concatShellWords,
  outputFile,
  type Word,
} from '../../../text/shell/command.ts'
import {
  assignShellVariable,
  declareUserVariable,
  isCommand,
  trapExit,
  assertOrStop,
  pipeCommands,
  procedure,
  shellCode,
} from '../../../text/shell/compose.ts'
import type { NamedWorkload, RunbookFacts } from '../runbook-context.ts'
import { type CommandTarget, kubectl, type RunbookBlock, write } from '../write.ts'
import { retainWorkloadVolumes } from './workload-volumes.ts'

// The shell commands that the backup and restore procedures of all backing stores share. A `Word` is one
// argument of a shell command, which may contain variables. The "work folder" is a temporary folder for the
// files of one procedure.

/**
 * How the data of a store is saved and brought back. Either procedure can run again after an error or an
 * interruption.
 */
export interface BackupProcedures {
  /** @param extraCommands commands that save more, after the data */
  readonly backUp: (facts: RunbookFacts, extraCommands: readonly Command[]) => readonly RunbookBlock[]
  /**
   * Checks the backup and retains the volumes of workloads before it stops anything. If the data is not
   * restored, the control plane ends up stopped.
   */
  readonly restore: (facts: RunbookFacts) => readonly RunbookBlock[]
}

/**
 * The backup that a restore reads. The user sets `$BACKUP`, whereas `$backup` in lowercase is set by a new
 * backup.
 */
export const chosenBackup = interpolatedWord('$BACKUP')

export const askForBackupName = (): RunbookBlock =>
  write.command(declareUserVariable('BACKUP', 'NAME'), t`Replace NAME with the name that the backup printed.`)

/** The name that a backup writes. It has the time in it, so it is never that of an earlier one. */
export const newBackup = interpolatedWord('$backup')

/** Sets `$backup` to a new name: the prefix, the current time, and the suffix. */
export const nameBackup = (prefix: Word, suffix: Word = ''): Command =>
  assignShellVariable(
    'backup',
    concatShellWords(prefix, interpolatedWord('$(date +%Y%m%d-%H%M%S)'), ...(suffix === '' ? [] : [suffix])),
  )

export const printBackup = shellCode`echo "Backup: $backup"`

/** Returns the path of a file in the work folder. */
export const formatWorkFile = (name: string): Word => interpolatedWord(`$work/${name}`)

/** The folder is in the current directory, so that moving a file out of it cannot fail half-way. */
export const createWorkFolder = shellCode`work=$(mktemp -d ./work.XXXXXX)`
export const removeWorkFolder = shellCode`rm -rf "$work"`

/** Runs commands with a private work folder, which is removed afterwards. */
export const runWithWorkFolder = (...commands: readonly Command[]): Command =>
  procedure(createWorkFolder, trapExit(removeWorkFolder), ...commands)

/** Gives a verified file of the work folder its final name. Until then, nothing looks like a backup. */
export const finishBackupFile = (
  { config }: CommandTarget,
  file: Word,
  extension: string,
): readonly Command[] => [
  nameBackup(`${config.release.name}-`, extension),
  // `mv -n` may succeed without moving, and the older file would be announced as this backup.
  assertOrStop(shellCode`test ! -e ${newBackup}`, 'a backup of this name exists. Run the block again.'),
  command('chmod', '600', file),
  command('mv -n', inputFile(file), outputFile(newBackup)),
  printBackup,
]

/**
 * Saves the values of the release in a private file beside a backup, if the command that prints them
 * succeeds.
 */
export const saveValuesBesideBackup = (
  { config }: CommandTarget,
  printValuesCommand: Command,
): readonly Command[] => [
  assignShellVariable('values', printValuesCommand),
  assignShellVariable(
    'file',
    concatShellWords(`${config.release.name}-`, interpolatedWord('$(date +%Y%m%d-%H%M%S)'), '.values.yaml'),
  ),
  shellCode`umask 077`,
  command('printf', String.raw`%s\n`, interpolatedWord('$values'), redirectToFile(interpolatedWord('$file'))),
  shellCode`echo "Values: $file"`,
]

export const incompleteBackupMessage =
  'the backup is empty or incomplete. Restoring it would remove workloads.'

/** The C locale lets grep read binary data on macOS. */
const countSystemKeys = (...files: readonly Word[]): Command =>
  shellCode`LC_ALL=C ${command('grep -c', '/namespaces/kube-system', ...files.map(inputFile))}`

/**
 * Stops unless the backup has the key of the namespace kube-system, which every cluster has. A backup of an
 * empty store passes all checksums.
 * @param backup an uncompressed file, or a command that prints the content
 */
export function requireNonEmptyBackup(backup: Word | Command): Command {
  return assertOrStop(
    isCommand(backup) ? pipeCommands(backup, countSystemKeys()) : countSystemKeys(backup),
    incompleteBackupMessage,
  )
}

export const formatBackupSafetyNote = (): string =>
  t`The backup is verified if "Backup:" and its name appear. It contains all Secrets: keep a private copy outside this cluster.`

export const formatRestoreRetryNote = (): string =>
  t`After an error or an interruption, the control plane may be stopped. Do not start it: remove the cause, and run the block again.`

/**
 * Waits until a workload has no pods left. Succeeds if there are none, measured with kubectl 1.23.6, 1.30.3
 * and 1.34.3.
 */
export const waitForNoPods = (target: CommandTarget, { selector }: NamedWorkload): Command =>
  kubectl(target, 'wait', 'pod', ['--for', 'delete'], ['--selector', selector], ['--timeout', '5m'])

export const scaleWorkload = (target: CommandTarget, { ref }: NamedWorkload, replicas: number): Command =>
  kubectl(target, 'scale', ref, ['--replicas', String(replicas)])

export const waitForRollout = (target: CommandTarget, { ref }: Pick<NamedWorkload, 'ref'>): Command =>
  kubectl(target, 'rollout status', ref, ['--timeout', '10m'])

export const stopWorkload = (target: CommandTarget, workload: NamedWorkload): readonly Command[] => [
  scaleWorkload(target, workload, 0),
  waitForNoPods(target, workload),
]

export const startWorkload = (target: CommandTarget, workload: NamedWorkload): readonly Command[] => [
  scaleWorkload(target, workload, workload.replicas),
  waitForRollout(target, workload),
]

/**
 * The annotation of a control plane whose restore has not finished, so that `diagnose` and a backup do not
 * start it. vCluster's own `loft.sh/restoring` is missing after an error, and in restores without its CLI.
 */
export const restoringAnnotation = 'vcluster-wizard/restoring'

export const stopForRestore = (facts: RunbookFacts): readonly Command[] => [
  ...retainWorkloadVolumes(facts),
  kubectl(facts, 'annotate', facts.controlPlane.ref, `${restoringAnnotation}=true`, ['--overwrite']),
  ...stopWorkload(facts, facts.controlPlane),
]

export const startAfterRestore = (facts: RunbookFacts): readonly Command[] => [
  // A trailing hyphen makes kubectl remove the annotation.
  kubectl(facts, 'annotate', facts.controlPlane.ref, `${restoringAnnotation}-`),
  ...startWorkload(facts, facts.controlPlane),
]

/** Marks where `toJsonWordWithVariables` inserts a shell variable. */
export const variablePlaceholder = '\0'

/**
 * Returns an object as JSON in one shell argument, with `variables` in place of its placeholders, in order.
 * Unlike a here-document, it can be pasted with any indentation.
 */
export function toJsonShellWord(object: Json, ...variables: readonly Word[]): Word {
  // JSON writes the placeholder as `\u0000`.
  const [first = '', ...others] = JSON.stringify(object).split(String.raw`\u0000`)
  return concatShellWords(first, ...others.flatMap((text, index) => [variables[index] ?? '', text]))
}

/**
 * Returns the instructions for a store whose restore commands are not known here: stop the control plane,
 * restore by hand, and start it again.
 * @param checks commands that verify the chosen backup, which may use the work folder
 */
export const buildManualRestoreBlocks = (
  facts: RunbookFacts,
  instructions: RunbookBlock,
  checks: readonly Command[] = [],
): readonly RunbookBlock[] => [
  ...(checks.length > 0
    ? [
        askForBackupName(),
        write.lead(t`Check the backup, and stop the control plane:`),
        write.command(runWithWorkFolder(...checks, ...stopForRestore(facts))),
      ]
    : [
        write.lead(t`Make sure that the backup is complete, then stop the control plane:`),
        write.command(procedure(...stopForRestore(facts))),
      ]),
  instructions,
  write.lead(
    t`Start the control plane only if the restore had no error. With an empty store, it deletes all workloads:`,
  ),
  write.command(startAfterRestore(facts)),
]
