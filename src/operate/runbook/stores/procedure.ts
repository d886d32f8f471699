import { t } from '../../../i18n/index.ts'
import type { Json } from '../../../core/text/json.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  wordWithShellVariables,
  toInputFileArgument,
  redirectToFile,
  concatShellWords,
  type CommandPart,
  type ShellOption,
  type ShellWord,
} from '../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  declarePlaceholderVariable,
  isCommand,
  buildShellAssertion,
  pipeCommands,
  shellCode,
} from '../../../core/text/shell/compose.ts'
import type { NamedWorkload, RunbookContext } from '../runbook-context.ts'
import { type CommandTarget, kubectl, type RunbookBlock, runbookBlock } from '../write.ts'
import {
  createBackupsFolder,
  currentTimeWord,
  getBackupsPath,
} from '../../../core/text/shell/backup-files.ts'
import { type DryRun, buildDryRunRequest, dryRunOption } from './dry-run/dry-run.ts'

// The shell commands that the backup and restore procedures of all backing stores share. A `ShellWord` is one
// argument of a shell command, which may contain variables.

/**
 * How the data of a store is saved and brought back. Either procedure can run again after an error or an
 * interruption.
 */
export interface BackupProcedures {
  /** @param extraCommands commands that save more, after the data */
  readonly backUp: (
    context: RunbookContext,
    extraCommands: readonly PrintedCommand[],
  ) => readonly RunbookBlock[]
  /**
   * Before it stops anything, the procedure checks the backup and sets the volumes of workloads to Retain. If
   * the restore fails once it has begun to change the data, the control plane stays stopped.
   */
  readonly restore: (context: RunbookContext) => readonly RunbookBlock[]
}

// Two shell variables hold the name of a backup. The user sets the uppercase `$BACKUP` to choose the backup
// to restore. A backup script sets the lowercase `$backup` to name the backup that it creates.
export const backupToRestoreVariable = wordWithShellVariables('$BACKUP')

export const buildBackupNamePrompt = (
  note = t`Replace NAME with what was printed after "Backup:".`,
): RunbookBlock => runbookBlock.command(declarePlaceholderVariable('BACKUP', 'NAME'), note)

/**
 * Saves the values of the release in a private file beside a backup, if the command that prints them
 * succeeds. Its header tells the page the name and the version, because Helm's record is lost with the
 * namespace.
 */
export const buildSaveValuesCommands = (
  { config: { release } }: CommandTarget,
  printValuesCommand: PrintedCommand,
  printChartLabelCommand: PrintedCommand,
): readonly PrintedCommand[] => [
  assignShellVariable('values', printValuesCommand),
  shellCode`test "$values" != null || values='{}'`,
  assignShellVariable('chart', printChartLabelCommand),
  assignShellVariable(
    'file',
    concatShellWords(getBackupsPath(''), `${release.name}-`, currentTimeWord, '.values.yaml'),
  ),
  createBackupsFolder,
  shellCode`umask 077`,
  buildShellCommand(
    'printf',
    String.raw`%s\n`,
    wordWithShellVariables('# Backup, vCluster ${chart#vcluster-}'),
    `# Name ${release.name}, namespace ${release.namespace}.`,
    wordWithShellVariables('$values'),
    redirectToFile(wordWithShellVariables('$file')),
  ),
  shellCode`echo "Values: $file"`,
]

export const incompleteBackupMessage =
  'the backup is empty or incomplete. Restoring it would remove workloads.'

/**
 * Counts the lines of a backup that contain `/namespaces/kube-system`, which is part of the key under which
 * the store keeps that namespace. The C locale lets grep read binary data on macOS.
 */
const buildCountSystemKeysCommand = (...files: readonly ShellWord[]): PrintedCommand =>
  shellCode`LC_ALL=C ${buildShellCommand('grep -c', '/namespaces/kube-system', ...files.map(toInputFileArgument))}`

/**
 * Stops unless the backup has the key of the namespace kube-system, which every cluster has. A backup of an
 * empty store passes all checksums.
 * @param backup an uncompressed file, or a command that prints the content
 */
export function requireNonEmptyBackup(backup: ShellWord | PrintedCommand): PrintedCommand {
  return buildShellAssertion(
    isCommand(backup)
      ? pipeCommands(backup, buildCountSystemKeysCommand())
      : buildCountSystemKeysCommand(backup),
    incompleteBackupMessage,
  )
}

export const formatBackupSafetyNote = (): string =>
  t`The backup is verified if "Backup:" and its name appear. It contains all Secrets: keep a private copy outside this cluster.`

export const formatRestoreRetryNote = (): string =>
  t`After an error or an interruption, the control plane may be stopped. Do not start it: remove the cause, and run the block again.`

/**
 * Waits until a workload has no pods left. The command also succeeds if the pods are already gone. This was
 * tested with kubectl 1.23.6, 1.30.3 and 1.34.3.
 */
export const buildWaitForNoPodsCommand = (
  target: CommandTarget,
  { selector }: NamedWorkload,
  ...options: readonly ShellOption[]
): PrintedCommand =>
  kubectl(target, 'wait', 'pod', ['--for', 'delete'], ['--selector', selector], ...options, [
    '--timeout',
    '5m',
  ])

export const buildScaleWorkloadCommand = (
  target: CommandTarget,
  { kindAndName }: NamedWorkload,
  replicas: number,
): PrintedCommand => kubectl(target, 'scale', kindAndName, ['--replicas', String(replicas)])

export const buildWaitForRolloutCommand = (
  target: CommandTarget,
  { kindAndName }: Pick<NamedWorkload, 'kindAndName'>,
): PrintedCommand => kubectl(target, 'rollout status', kindAndName, ['--timeout', '10m'])

export const buildStopWorkloadCommands = (
  target: CommandTarget,
  workload: NamedWorkload,
): readonly PrintedCommand[] => [
  buildScaleWorkloadCommand(target, workload, 0),
  buildWaitForNoPodsCommand(target, workload),
]

export const buildStartWorkloadCommands = (
  target: CommandTarget,
  workload: NamedWorkload,
): readonly PrintedCommand[] => [
  buildScaleWorkloadCommand(target, workload, workload.replicas),
  buildWaitForRolloutCommand(target, workload),
]

export const buildSendObjectCommand = (
  target: CommandTarget,
  verb: 'apply' | 'create' | 'replace',
  objectJson: ShellWord,
  ...options: readonly ShellOption[]
): PrintedCommand =>
  pipeCommands(
    buildShellCommand('printf', '%s', objectJson),
    kubectl(target, verb, ...options, ['--filename', '-']),
  )

export const buildCreateObjectCommand = (
  target: CommandTarget,
  objectJson: ShellWord,
  ...options: readonly ShellOption[]
): PrintedCommand => buildSendObjectCommand(target, 'create', objectJson, ...options)

export interface TemporaryPod {
  /** `pod/NAME`, for kubectl. */
  readonly kindAndName: string
  /** The commands that start the pod. The first one deletes a pod that a failed run has left behind. */
  readonly startCommands: readonly PrintedCommand[]
  readonly deleteCommand: PrintedCommand
  readonly dryRun: DryRun
  /** This and the next command name the container, because an injected sidecar may come first. */
  readonly buildExecCommand: (...parts: readonly CommandPart[]) => PrintedCommand
  readonly buildUploadCommand: (source: ShellWord, destination: string) => PrintedCommand
}

export function buildTemporaryPod(
  target: CommandTarget,
  name: string,
  container: { readonly name: string; readonly image: string },
  overrides: ShellWord,
): TemporaryPod {
  const kindAndName = `pod/${name}`
  const deleteCommand = kubectl(target, 'delete', kindAndName, ['--ignore-not-found'])
  const buildRunCommand = (...options: readonly ShellOption[]) =>
    kubectl(target, 'run', name, ...options, ['--image', container.image], ['--overrides', overrides])
  const containerOption: ShellOption = ['--container', container.name]
  const startCommands = [
    deleteCommand,
    buildRunCommand(),
    kubectl(target, 'wait', kindAndName, ['--for', 'condition=Ready'], ['--timeout', '5m']),
  ]
  return {
    kindAndName,
    startCommands,
    deleteCommand,
    dryRun: {
      commands: [buildDryRunRequest(buildRunCommand(dryRunOption))],
      leftoverSelector: `run=${name}`,
    },
    buildExecCommand: (...parts) => kubectl(target, 'exec', kindAndName, containerOption, ...parts),
    buildUploadCommand: (source, destination) =>
      kubectl(target, 'cp', source, `${name}:${destination}`, containerOption),
  }
}

/** Marks where `toJsonWordWithVariables` inserts a shell variable. */
export const jsonVariableSlot = '\0'

/**
 * Returns an object as JSON in one shell argument, with `variables` in place of each `jsonVariableSlot`, in
 * order. Unlike a here-document, the argument can be pasted with any indentation.
 */
export function toJsonWordWithVariables(object: Json, ...variables: readonly ShellWord[]): ShellWord {
  const slotAsJson = String.raw`\u0000`
  const [textBeforeFirstSlot = '', ...textsAfterSlots] = JSON.stringify(object).split(slotAsJson)
  const parts: ShellWord[] = [textBeforeFirstSlot]
  for (const [slotIndex, textAfterSlot] of textsAfterSlots.entries()) {
    parts.push(variables[slotIndex] ?? '', textAfterSlot)
  }
  return concatShellWords(...parts)
}
