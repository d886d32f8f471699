import { basename } from 'node:path'
import { bucketKeys } from './stores/bucket.ts'
import { account } from './stores/store.ts'
import { lastLines, type Terminal } from './terminal.ts'

export interface Outcome {
  /** The name in the last line `Backup: NAME`. */
  readonly backup: string | undefined
  /** The exit code and last lines of the first block that failed. */
  readonly failure: string | undefined
}

/** Pastes the blocks like a careless user, who fills in the placeholders but goes on after an error. */
export async function followBlocks(
  terminal: Terminal,
  blocks: readonly string[],
  chosenBackup?: string,
): Promise<Outcome> {
  let backup: string | undefined
  let failure: string | undefined
  for (const block of blocks) {
    // No workloads run here, so there is no volume to reuse or release.
    if (block.includes("VOLUME='VOLUME'")) continue
    // A download prints the path of its file.
    const name = backup ?? chosenBackup ?? 'NAME'
    const member = block.includes("MEMBER='POD'") ? newestMember(terminal.lastOutput()) : 'POD'
    // A download from a bucket keeps the name of the object.
    if (block.includes("ARCHIVE='FILE'"))
      await terminal.paste(`cp "$BUCKETS"/'${name.replace('s3://', '')}' .`)
    const filled = block
      .replace("SNAPSHOTS='oci://REGISTRY/REPOSITORY'", "SNAPSHOTS='s3://backups/shop'")
      .replace("ARCHIVE='FILE'", `ARCHIVE='${basename(name)}'`)
      .replace("HOST_CONTEXT='CONTEXT'", "HOST_CONTEXT='lab'")
      .replace('YOUR_KEY_ID', bucketKeys.id)
      .replace('YOUR_KEY', bucketKeys.key)
      .replace("DB_USER='USER'", `DB_USER='${account.user}'`)
      .replace("BACKUP='NAME'", `BACKUP='${name}'`)
      .replace("MEMBER='POD'", `MEMBER='${member}'`)
    const { status, output } = await terminal.paste(filled)
    backup = /^Backup: (.+)$/m.exec(output)?.[1] ?? backup
    if (status !== 0) failure ??= `exit code ${status}: ${lastLines(output)}`
  }
  return { backup, failure }
}

/**
 * The member with the highest revision. The output must have one revision for each member that it names, in
 * the same order.
 */
function newestMember(output: string): string {
  const members = [...new Set(output.match(/\b[\w-]+-etcd-\d+\b/g))]
  const pattern = /revision/i.test(output) ? /\brevision\W+(\d+)/gi : /-etcd-\d+\W+(\d+)$/gm
  const revisions = [...output.matchAll(pattern)].map(([, digits]) => Number(digits))
  const member = members[revisions.indexOf(Math.max(...revisions))]
  if (!member || members.length !== revisions.length)
    throw new Error(`the output does not show the revision of each member: ${lastLines(output)}`)
  return member
}
