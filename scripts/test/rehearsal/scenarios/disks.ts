import { deepStrictEqual, match, strictEqual } from 'node:assert/strict'
import { readdirSync } from 'node:fs'
import { printedByDiagnose } from '../printed.ts'
import { outputOf, retry, waitFor } from '../programs.ts'
import type { Scenario, Stage } from '../stage.ts'
import { type Etcd, memberName } from '../stores/etcd.ts'
import { stopMembers } from './etcd-faults.ts'

/** The verdict depends on the disk of this machine. */
const judgedPattern = /^(?:no sign of trouble so far|slow|stalls)\. Syncs: \d+, .* leader changes: \d+$/

export const diskScenarios: readonly Scenario<Etcd>[] = (['bash', 'zsh'] as const).map((shell) => ({
  id: `disks-${shell}`,
  shell,
  async play(stage) {
    const { store, terminal } = stage
    const block = await readBlock(stage)
    const tooEarly = /^not checked: fewer than 500 syncs|^stalls/
    await expectVerdicts(stage, block, [tooEarly, tooEarly, tooEarly])

    // A follower may sync several writes at once, so 500 would be too few.
    for (let count = 0; count < 1500; count++)
      await retry(() => store.write({ removed: [], written: [['key', Buffer.from('value')]] }))
    await expectVerdicts(stage, block, [judgedPattern, judgedPattern, judgedPattern])

    const interrupted = terminal.paste(block)
    await waitFor('a port-forward', async () => (await listForwards(stage)).length > 0)
    terminal.pressCtrlC()
    strictEqual((await interrupted).status, 130)
    await expectNothingLeft(stage)

    await stopMembers(stage, 1)
    await expectVerdicts(stage, block, [judgedPattern, /^not checked: no answer\. \S/, judgedPattern])
  },
}))

async function readBlock({ release, terminal }: Stage): Promise<string> {
  const log = `$ kubectl logs ${memberName(release, 0)} -n ${release.namespace}\nslow fdatasync\n`
  const [block = ''] = await printedByDiagnose(release, terminal, log)
  return block
}

async function expectVerdicts(stage: Stage, block: string, patterns: readonly RegExp[]): Promise<void> {
  const { output } = await stage.terminal.paste(block)
  const lines = output.trim().split('\n')
  strictEqual(lines.length, patterns.length, output)
  for (const [ordinal, pattern] of patterns.entries())
    match(lines[ordinal]?.replace(`${memberName(stage.release, ordinal)}: `, '') ?? '', pattern)
  await expectNothingLeft(stage)
}

async function expectNothingLeft(stage: Stage): Promise<void> {
  await retry(async () => deepStrictEqual(await listForwards(stage), []), 3)
  deepStrictEqual(
    [stage.directory, stage.backups].flatMap((folder) => readdirSync(folder)),
    ['.gitignore'],
  )
}

async function listForwards({ release }: Stage): Promise<readonly string[]> {
  const processes = (await outputOf(['ps', '-eww', '-o', 'args'])).split('\n')
  return processes.filter((line) => line.includes('port-forward') && line.includes(release.namespace))
}
