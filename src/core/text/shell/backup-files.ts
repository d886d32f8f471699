import {
  buildShellCommand,
  concatShellWords,
  type PrintedCommand,
  type ShellWord,
  toInputFileArgument,
  toOutputFileArgument,
  wordWithShellVariables,
} from './command.ts'
import {
  assignShellVariable,
  buildExitTrap,
  buildFailFastSubshell,
  buildShellAssertion,
  joinCommandLines,
  shellCode,
} from './compose.ts'

// Shell commands that write a file in a temporary "work folder", and then give it the name of a backup.

export const newBackupVariable = wordWithShellVariables('$backup')

export const currentTimeWord = wordWithShellVariables('$(date +%Y%m%d-%H%M%S)')

/**
 * Sets `$backup` to the prefix, the current time, and the suffix. The time keeps the names of backups apart.
 */
export function buildSetBackupNameCommand(prefix: ShellWord, suffix: ShellWord = ''): PrintedCommand {
  const nameParts: ShellWord[] = [prefix, currentTimeWord]
  if (suffix !== '') nameParts.push(suffix)
  return assignShellVariable('backup', concatShellWords(...nameParts))
}

export const buildPrintBackupNameCommand = (label = 'Backup'): PrintedCommand =>
  shellCode`echo ${wordWithShellVariables(`${label}: $backup`)}`

/** Returns the path of a file in the work folder. */
export const getWorkFilePath = (name: string): ShellWord => wordWithShellVariables(`$work/${name}`)

/**
 * Holds all files with keys or Secrets. The current directory is often a Git repository, where `git add`
 * would stage them, and `git clean` would delete them even if they are ignored.
 */
export const backupsFolder = '$HOME/vcluster-backups'

/** The path may contain spaces and commas. kubectl splits `--filename` at commas, so use standard input. */
export const getBackupsPath = (name: string): ShellWord => wordWithShellVariables(`${backupsFolder}/${name}`)

const folder = wordWithShellVariables(backupsFolder)

/** The home may be a repository too. */
export const createBackupsFolder = joinCommandLines(
  shellCode`mkdir -p ${folder}`,
  shellCode`chmod 700 ${folder}`,
  shellCode`echo '*' >| ${getBackupsPath('.gitignore')}`,
)

/** It is beside the backups, so that moving a file out of it cannot fail half-way. */
export const createWorkFolder = joinCommandLines(
  createBackupsFolder,
  shellCode`work=$(mktemp -d ${getBackupsPath('work.XXXXXX')})`,
)
export const removeWorkFolder = shellCode`rm -rf "$work"`

/** Runs commands with a private work folder, which is removed afterwards. */
export const runWithWorkFolder = (...commands: readonly PrintedCommand[]): PrintedCommand =>
  buildFailFastSubshell(createWorkFolder, buildExitTrap(removeWorkFolder), ...commands)

/**
 * Moves a verified file out of the work folder, and names it as a backup. This comes last, so that a failed
 * run leaves no file that could be mistaken for a backup.
 */
export const buildRenameToBackupCommands = (
  releaseName: string,
  file: ShellWord,
  extension: string,
  label?: string,
): readonly PrintedCommand[] => [
  buildSetBackupNameCommand(concatShellWords(getBackupsPath(''), `${releaseName}-`), extension),
  // If the name is taken, `mv -n` does nothing but may still succeed. The script would then print the older
  // file as the new backup.
  buildShellAssertion(
    shellCode`test ! -e ${newBackupVariable}`,
    'a backup of this name exists. Run the block again.',
  ),
  buildShellCommand('chmod', '600', file),
  buildShellCommand('mv -n', toInputFileArgument(file), toOutputFileArgument(newBackupVariable)),
  buildPrintBackupNameCommand(label),
]
