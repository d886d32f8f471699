import { t } from '../../../i18n/index.ts'
import { sha256 } from '../../../core/text/go/encodings.ts'
import { backupsFolder, getBackupsPath } from '../../../core/text/shell/backup-files.ts'
import {
  buildShellCommand,
  concatShellWords,
  type PrintedCommand,
  type ShellWord,
} from '../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildShellAssertion,
  pipeCommands,
  shellCode,
} from '../../../core/text/shell/compose.ts'
import type { RunbookContext } from '../runbook-context.ts'
import type { BackupBucket, BackupLocation } from './backup-location.ts'

// The copies of scheduled backups on the user's machine: `NAMESPACE-backups/SOURCE/FILE` in the folder of all
// backups. Staging and production may name their backups alike, so each bucket URL and each volume is a
// source of its own.

const getCopiesFolder = ({ config }: RunbookContext): ShellWord =>
  concatShellWords(getBackupsPath(''), `${config.release.namespace}-backups/`)

export const getSourceFolder = (context: RunbookContext, source: ShellWord): ShellWord =>
  concatShellWords(getCopiesFolder(context), source)

/** The hash tells servers apart, and URLs that differ only in case or punctuation. */
export function getBucketSource({ url, endpoint }: BackupBucket): string {
  const source = [endpoint, url].map((address) => address.replace(/\/$/, '')).join(' ')
  const words = url.slice(0, 60).match(/\w+/g) ?? []
  return [...words, sha256(source).slice(0, 8)].join('-')
}

const printOtherFilesProgram = '{ print "Other file: " ENVIRON["root"] $0 }'

/** Reads backups and their tags, `BACKUP.host-ID`, and prints each after its tags. Fails without a backup. */
const printBackupsProgram = `
      { file = $0; sub(/[.]host-[^.]*$/, "", file); tag = substr($0, length(file) + 2) }
      tag == "" { files[++count] = file; is_backup[file] = 1; next }
      { tags[file] = tags[file] tag " "; tagged[$0] = file; if (seen[tag]++ == 0) hosts++ }
      END {
        for (name in tagged) if (is_backup[tagged[name]] != 1) print "Other file: " ENVIRON["root"] name
        if (hosts > 1) print "Warning: the tags differ, so some backups may be from another host cluster."
        for (at = 1; at <= count; at++) print tags[files[at]] ENVIRON["root"] files[at]
        exit (count == 0)
      }`

/**
 * Prints the other files of the sources, and then the backups of this release, with the newest last. The
 * search starts in the folder of the copies, so that it does not depend on the path of the home.
 */
export function buildListCopiesCommands(
  context: RunbookContext,
  sources: ShellWord,
  failureHint: string,
): readonly PrintedCommand[] {
  const name = context.config.release.name.replaceAll('.', '[.]')
  const findFiles = shellCode`cd "$root" >/dev/null && ${buildShellCommand('find', sources)} -type f | sort -t / -k 2`
  return [
    shellCode`export root=${getCopiesFolder(context)}`,
    assignShellVariable('copies', findFiles),
    assignShellVariable('pattern', `[^/]+/${name}-[0-9]{8}-[0-9]{6}[.](db|tar[.]gz)([.]host-[0-9a-f]+)?`),
    shellCode`printf %s "$copies" | grep -Evx "$pattern" | awk ${printOtherFilesProgram} || true`,
    buildShellAssertion(
      pipeCommands(
        shellCode`printf %s "$copies" | grep -Ex "$pattern"`,
        shellCode`awk ${printBackupsProgram}`,
      ),
      `no backup was found. ${failureHint}`,
    ),
  ]
}

/** Says which file to put into `$BACKUP`. */
export function describeFileToRestore(context: RunbookContext, location: BackupLocation | null): string {
  const file = `${context.config.release.name}-DATE-TIME${context.topology.store === 'sqlite' ? '.tar.gz' : '.db'}`
  const describeCopy = (source: string): string =>
    t`Replace NAME with a path that step 1 printed: the newest ${`${source}/${file}`} from before the deletion. Its time is in UTC. The file of a manual backup works too.`
  if (location?.kind === 'volume') return describeCopy('VOLUME')
  if (location?.kind === 'bucket' && location.url !== '') return describeCopy(getBucketSource(location))
  return t`Replace NAME with the full path of your newest backup from before the deletion, such as ${file} in ${backupsFolder}.`
}
