import type { RunbookBlock, RunbookCommandBlock } from '../../../../src/operate/runbook/write.ts'
import type { Stage } from '../stage.ts'
import { bucketKeys } from '../stores/bucket.ts'
import { followBlocks } from '../user.ts'
import { expectNoLeftovers } from './ctrl-c.ts'
import { deployDuring } from './deployment.ts'

// A reader of "The namespace is gone", who runs only its blocks, in order, and skips what its text says to.

interface Knowledge {
  /** The name of a manual backup. Otherwise, the reader takes the last one that step 1 lists. */
  backup: string | undefined
  readonly certificates: string | undefined
  /** The reader tells these from new volumes by their age. */
  readonly oldVolumes: readonly string[]
  readonly isInstalled: boolean
  /** The surviving store lacks objects that cannot be applied again. */
  readonly lacksObjects: boolean
  /** Presses Ctrl-C in each script, one change later each time, until it gets through. */
  readonly isInterrupted: boolean
  /** `helm upgrade` runs while the store gets its old volumes. */
  readonly isDeployedMeanwhile: boolean
}

const readName = (row: string) => row.split(' ')[0] ?? ''
const findNewestCopy = (output: string) => output.match(/(?<=^(?:host-\w+ )?)\/.*-backups\/.*$/gm)?.at(-1)

/** Runs each script twice, unless it is interrupted anyway. Returns the output of all runs. */
async function runBlock(stage: Stage, text: string, { backup, isInterrupted }: Knowledge): Promise<string> {
  const { terminal, interrupter } = stage
  const isScript = text.startsWith('(')
  let output = ''
  async function paste(): Promise<string | undefined> {
    const { failure } = await followBlocks(terminal, [text], backup)
    output += terminal.lastOutput()
    return failure
  }
  if (isScript && isInterrupted)
    for (let nth = 1; await interrupter.interruptAfter(nth, paste); nth++)
      expectNoLeftovers(stage, `after Ctrl-C at call ${nth}`)
  const failure = (await paste()) ?? (isScript && !isInterrupted ? await paste() : undefined)
  if (failure) throw new Error(`a block failed with ${failure}`)
  return output
}

/** Returns the name of the backup of the surviving store, if one was taken. */
export async function followSequence(
  stage: Stage,
  blocks: readonly RunbookBlock[],
  knowledge: Knowledge,
): Promise<string | undefined> {
  const { terminal } = stage
  let step = 0
  let safetyBackup: string | undefined
  let output = ''
  let rows: readonly string[] = []
  const hasStore = () => rows.some((row) => row.includes('/data-'))
  function isSkipped({ title, text }: RunbookCommandBlock): boolean {
    if (step === 2) return text.includes('VOLUMES') && rows.length === 0
    if (step === 5) return !hasStore()
    // The stand-in for the control plane has no API to list objects.
    if (step === 6) return true
    if (step === 7 || step === 8) return !knowledge.lacksObjects
    if (title === 'Restart with the old certificates') return !output.includes('Replaced:')
    if (title === 'Install the virtual cluster') return knowledge.isInstalled
    return text.includes('CERTIFICATES') && !knowledge.certificates
  }

  await terminal.paste(
    `export AWS_ACCESS_KEY_ID=${bucketKeys.id} AWS_SECRET_ACCESS_KEY=${bucketKeys.key} AWS_EC2_METADATA_DISABLED=true`,
  )
  for (const block of blocks) {
    if (block.kind === 'text') step = block.stepNumber ?? step
    if (block.kind !== 'command' || isSkipped(block)) continue
    const text = block.text
      .replace("VOLUMES='NAMES'", `VOLUMES='${rows.map(readName).join(' ')}'`)
      .replace("CERTIFICATES='FILE'", `CERTIFICATES='${knowledge.certificates}'`)
    if (step === 9 && hasStore() && !knowledge.lacksObjects) {
      // The reader overlooks that the sequence has ended. The restore must refuse.
      await followBlocks(terminal, [text], knowledge.backup)
      continue
    }
    if (step === 7) {
      const { backup, failure } = await followBlocks(terminal, [text], safetyBackup)
      if (failure) throw new Error(`the backup of the surviving store failed with ${failure}`)
      safetyBackup = findNewestCopy(terminal.lastOutput()) ?? safetyBackup ?? backup
      continue
    }
    if (text.includes('configmap/kube-root-ca.crt')) {
      const tag = `host-${(await runBlock(stage, text, knowledge)).trim()}`
      if (!output.includes(`${tag} ${knowledge.backup}`))
        throw new Error(`the backup is not listed with ${tag}`)
      continue
    }
    const run = () => runBlock(stage, text, knowledge)
    output = await (step === 5 && knowledge.isDeployedMeanwhile ? deployDuring(stage, run) : run())
    if (step === 1) knowledge.backup = findNewestCopy(output) ?? knowledge.backup
    if (block.title === 'List the volumes of the namespace')
      rows = output.split('\n').filter((row) => knowledge.oldVolumes.includes(readName(row)))
  }
  return safetyBackup
}
