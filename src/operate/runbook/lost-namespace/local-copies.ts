import { t } from '../../../i18n/index.ts'
import { sha256 } from '../../../core/text/go/encodings.ts'
import { buildShellCommand, type PrintedCommand, type ShellWord } from '../../../core/text/shell/command.ts'
import { assignShellVariable, buildShellAssertion, shellCode } from '../../../core/text/shell/compose.ts'
import type { RunbookContext } from '../runbook-context.ts'
import type { BackupBucket, BackupLocation } from './backup-location.ts'

// The copies of scheduled backups on the user's machine: `./NAMESPACE-backups/SOURCE/FILE`. Staging and
// production may name their backups alike, so each bucket URL and each volume has a folder of its own.

export const getCopiesFolder = ({ config }: RunbookContext): string => `./${config.release.namespace}-backups`

/** The hash tells servers apart, and URLs that differ only in case or punctuation. */
export function getBucketCopiesFolder(context: RunbookContext, { url, endpoint }: BackupBucket): string {
  const source = [endpoint, url].map((address) => address.replace(/\/$/, '')).join(' ')
  const words = url.slice(0, 60).match(/\w+/g) ?? []
  return `${getCopiesFolder(context)}/${[...words, sha256(source).slice(0, 8)].join('-')}`
}

/** Prints the other files in the folders, and then the backups of this release, with the newest last. */
export function buildListCopiesCommands(
  { config }: RunbookContext,
  folders: ShellWord,
  failureHint: string,
): readonly PrintedCommand[] {
  const name = config.release.name.replaceAll('.', '[.]')
  const findFiles = shellCode`${buildShellCommand('find', folders)} -type f | sort -t / -k 4`
  return [
    assignShellVariable('copies', findFiles),
    assignShellVariable('pattern', `([^/]+/){3}${name}-[0-9]{8}-[0-9]{6}[.](db|tar[.]gz)`),
    shellCode`printf %s "$copies" | grep -Evx "$pattern" | sed 's/^/Other file: /' || true`,
    buildShellAssertion(
      shellCode`printf %s "$copies" | grep -Ex "$pattern"`,
      `no backup was found. ${failureHint}`,
    ),
  ]
}

/** Says which file to put into `$BACKUP`. */
export function describeFileToRestore(context: RunbookContext, location: BackupLocation | null): string {
  const file = `${context.config.release.name}-DATE-TIME${context.topology.store === 'sqlite' ? '.tar.gz' : '.db'}`
  const describeCopy = (folder: string): string =>
    t`Replace NAME with a path that step 1 printed: the newest ${`${folder}/${file}`} from before the deletion. Its time is in UTC. The file of a manual backup works too.`
  if (location?.kind === 'volume') return describeCopy(`${getCopiesFolder(context)}/VOLUME`)
  if (location?.kind === 'bucket' && location.url !== '')
    return describeCopy(getBucketCopiesFolder(context, location))
  return t`Replace NAME with the path of your newest backup from before the deletion, such as ${`./${file}`}.`
}
