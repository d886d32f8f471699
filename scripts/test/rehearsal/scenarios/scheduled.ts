import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Job } from 'kubernetes-types/batch/v1.js'
import {
  type BackupJob,
  buildBackupJobManifest,
  defaultBackupJob,
} from '../../../../src/core/chart/generators/backup-job.ts'
import { runbookCase } from '../../../../src/core/operate/runbook/runbook-case.fixture.ts'
import { buildRunbook } from '../../../../src/core/operate/runbook/runbook.ts'
import { setUps } from '../../../../src/wizard/set-ups/index.ts'
import type { JsonObject } from '../../../../src/core/text/json.ts'
import type { State } from '../judge.ts'
import { retry, waitFor } from '../programs.ts'
import type { Scenario, Stage } from '../stage.ts'
import { type Bucket, bucketKeys, type BucketRules, withBucket } from '../stores/bucket.ts'
import { type Etcd, memberName } from '../stores/etcd.ts'
import { lastLines } from '../terminal.ts'
import { followBlocks } from '../user.ts'
import { expectIntact, expectRestored } from './actions.ts'
import { inBashAndZsh, interruptEachCall } from './ctrl-c.ts'

// The command line prints no runbook, so these scenarios take its blocks and those of Install from the
// sources, as the page does.

interface Run {
  readonly hasSucceeded: boolean
  /** The log of the container that stores the backup. */
  readonly log: string
}

/** Runs one job of the CronJob under restricted Pod Security. Its schedule takes up to a minute. */
async function runJob(
  { release, settings, terminal }: Stage,
  when: 'now' | 'on schedule' = 'now',
): Promise<Run> {
  const cronJob = `cronjob/${release.name}-backup`
  const list = () => settings.client.list<Job>(`/apis/batch/v1/namespaces/${release.namespace}/jobs`)
  const known = new Set((await list()).map(({ metadata }) => metadata.uid))
  const started = async () => {
    const job = (await list()).find(({ metadata }) => !known.has(metadata.uid))
    if (!job) throw new Error('the CronJob started no job')
    return job
  }
  const patch = (spec: object) => release.kubectl('patch', cronJob, `--patch=${JSON.stringify({ spec })}`)
  const enforce = (level: string) =>
    release.kubectl(
      'label',
      `namespace/${release.namespace}`,
      '--overwrite',
      `pod-security.kubernetes.io/enforce=${level}`,
    )
  await enforce('restricted')
  if (when === 'now') await release.kubectl('create', 'job', `backup-${Date.now()}`, `--from=${cronJob}`)
  else await patch({ schedule: '* * * * *', suspend: false })
  const { metadata } = await retry(started, 90)
  await patch({ suspend: true })
  const end = await retry(async () => {
    const { conditions = [] } = (await started()).status
    const last = conditions.find(({ type }) => type === 'Complete' || type === 'Failed')
    if (!last) throw new Error('the job does not end')
    return last.type
  }, 150)
  await enforce('privileged')
  const { output } = await terminal.paste(
    `kubectl logs job/${metadata.name} --namespace ${release.namespace}`,
  )
  return { hasSucceeded: end === 'Complete', log: output }
}

/** Installs a job that keeps one backup. Returns the runbook's ways to list, download and restore. */
async function installJob(stage: Stage<Etcd>, job: Partial<BackupJob>) {
  const { release, store, terminal, judge } = stage
  store.manifests = buildBackupJobManifest({ ...defaultBackupJob, keep: '1', schedule: '0 0 29 2 *', ...job })
  await stage.upgrade()
  const { name, namespace } = release
  const input = await runbookCase(stage.chart, {
    release: { name, namespace },
    overrides: store.values as JsonObject,
  })
  const preparation = setUps
    .flatMap(({ listHostChecks }) => listHostChecks?.(input.view.effectiveValues, input.config) ?? [])
    .flatMap(({ help }) =>
      help?.kind === 'preparation'
        ? help.text.replace('YOUR_KEY_ID', bucketKeys.id).replace('YOUR_KEY', bucketKeys.key)
        : [],
    )
  const { failure } = await followBlocks(terminal, preparation)
  if (failure) throw new Error(`the preparation failed with ${failure}`)
  const [list = '', ...blocks] = (
    buildRunbook(input).sections.find(({ id }) => id === 'restore')?.blocks ?? []
  ).flatMap((block) => (block.kind === 'command' ? block.text : []))
  const stored = async (): Promise<readonly string[]> =>
    (await terminal.paste(list)).output.match(/^\S+\.db$/gm) ?? []
  async function restore(backup: string, state: State): Promise<void> {
    await judge.change('later')
    judge.takeStarts()
    const outcome = await followBlocks(terminal, blocks, backup)
    await expectRestored(stage, `after restoring the ${state.name} backup`, state, outcome)
  }
  const untilDownload = blocks.slice(0, blocks.findIndex((block) => block.includes('/download')) + 1)
  const download = (backup: string) => followBlocks(terminal, [list, ...untilDownload], backup)
  return { stored, download, restore }
}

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
  const file = join(stage.directory, name)
  await restore(name, state)
  const bytes = readFileSync(file)
  rmSync(file)
  for await (const when of interruptEachCall(stage, () => download(name))) {
    const { failure } = await download(name)
    if (failure) throw new Error(`${when}, the second run failed with ${failure}`)
    expectIntact(`${when} and a second run`, { name, file, bytes, state })
    rmSync(file)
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
