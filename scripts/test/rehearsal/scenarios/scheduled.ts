import { readFileSync } from 'node:fs'
import type { BackupJob } from '../../../../src/core/chart/generators/backup-job.ts'
import { waitFor } from '../programs.ts'
import type { Scenario, Stage } from '../stage.ts'
import { type Bucket, bucketKeys, type BucketRules, withBucket } from '../stores/bucket.ts'
import { type Etcd, memberName } from '../stores/etcd.ts'
import { lastLines } from '../terminal.ts'
import { expectIntact } from './actions.ts'
import { installJob, type Run, runJob } from './backup-job.ts'
import { inBashAndZsh, interruptEachCall } from './ctrl-c.ts'

/** Three backups, of which the second fails, and a restore from the third. */
async function restoreThird(
  stage: Stage<Etcd>,
  job: Partial<BackupJob>,
  failing: (run: () => Promise<Run>) => Promise<Run>,
) {
  const { release, judge, kubelet } = stage
  const { stored, restore } = await installJob(stage, job)
  await judge.change('first')
  if (!(await runJob(stage, 'on schedule')).hasSucceeded) throw new Error('the first backup failed')
  const first = await stored()
  if (first.length !== 1) throw new Error(`after the first backup, the list has ${first.length}`)

  await judge.change('second')
  if ((await failing(() => runJob(stage))).hasSucceeded)
    throw new Error('the second backup claims to have worked')
  if ((await stored()).join() !== first.join()) throw new Error('the failed backup changed the stored ones')

  const state = await judge.change('third')
  kubelet.heldDown.add(memberName(release, 0))
  if (!(await runJob(stage)).hasSucceeded) throw new Error('the third backup failed without one member')
  kubelet.heldDown.clear()
  await waitFor('the member', release.isRunning)
  const [third, ...more] = await stored()
  if (!third || third === first[0] || more.length > 0)
    throw new Error('the third backup did not replace the first')
  await restore(third, state)
}

/** Two backups under the rules of a bucket, and a restore from the second by someone who may read. */
async function restoreSecond(stage: Stage<Etcd>, bucket: Bucket, rules: BucketRules) {
  const { stored, restore } = await installJob(stage, bucket.job)
  async function backUp(name: string) {
    const state = await stage.judge.change(name)
    const { hasSucceeded, log } = await runJob(stage)
    if (!hasSucceeded) throw new Error(`the ${name} backup failed: ${lastLines(log)}`)
    return { state, log }
  }
  bucket.rules = rules
  await backUp('first')
  const { state, log } = await backUp('second')
  const mayDelete = !rules.denied?.includes('delete')
  if (/^Warning: /m.test(log) === mayDelete)
    throw new Error(`the job ${mayDelete ? 'warns' : 'does not warn'}: ${lastLines(log)}`)
  const names = await stored()
  const second = names.find((name) => log.includes(`Backup: ${name}`))
  if (!second || names.length !== (mayDelete ? 1 : 2))
    throw new Error(`after the second backup, the list has: ${names.join(', ')}`)
  bucket.rules = { ...rules, denied: [] }
  await restore(second, state)
}

/** The restore that follows the download has its own scenario. */
async function interruptDownloads(stage: Stage<Etcd>): Promise<void> {
  const { stored, download, restore } = await installJob(stage, {})
  const state = await stage.judge.change('scheduled')
  if (!(await runJob(stage)).hasSucceeded) throw new Error('the backup failed')
  const [name = ''] = await stored()
  await restore(name, state)
  const bytes = readFileSync((await download(name)).backup ?? '')
  for await (const when of interruptEachCall(stage, () => download(name))) {
    const { backup: file = '', failure } = await download(name)
    if (failure) throw new Error(`${when}, the second run failed with ${failure}`)
    expectIntact(`${when} and a second run`, { name, file, bytes, state })
  }
}

const underRules = (id: string, rules: BucketRules): Scenario<Etcd> => ({
  id,
  play: (stage) => withBucket(stage.release.folder, (bucket) => restoreSecond(stage, bucket, rules)),
})

export const scheduledScenarios: readonly Scenario<Etcd>[] = [
  {
    id: 'scheduled-to-volume',
    play: (stage) =>
      restoreThird(stage, {}, async (run) => {
        // The member that is left answers, but may be behind.
        for (const ordinal of [1, 2]) stage.kubelet.heldDown.add(memberName(stage.release, ordinal))
        const result = await run()
        stage.kubelet.heldDown.clear()
        await waitFor('the members', stage.release.isRunning)
        return result
      }),
  },
  {
    id: 'scheduled-to-s3',
    async play(stage) {
      const useKey = (key: string) =>
        stage.release.kubectl(
          'patch',
          'secret/keys',
          `--patch=${JSON.stringify({ stringData: { AWS_SECRET_ACCESS_KEY: key } })}`,
        )
      await withBucket(stage.release.folder, ({ job }) =>
        restoreThird(stage, job, async (run) => {
          await useKey('revoked')
          return run().finally(() => useKey(bucketKeys.key))
        }),
      )
    },
  },
  ...inBashAndZsh('download', interruptDownloads),
  underRules('scheduled-with-kms', { hasKms: true }),
  underRules('scheduled-write-and-list', { denied: ['read', 'delete'] }),
  underRules('scheduled-without-delete', { denied: ['delete'] }),
]
