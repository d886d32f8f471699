import type { Job } from 'kubernetes-types/batch/v1.js'
import {
  type BackupJob,
  buildBackupJobManifest,
  defaultBackupJob,
} from '../../../../src/core/chart/generators/backup-job.ts'
import { listBackupJobChecks } from '../../../../src/core/cluster/needs/backup-job.ts'
import { runbookCase } from '../../../../src/operate/runbook/runbook-case.fixture.ts'
import { buildRunbook } from '../../../../src/operate/runbook/runbook.ts'
import type { JsonObject } from '../../../../src/core/text/json.ts'
import type { State } from '../judge.ts'
import { retry } from '../programs.ts'
import type { Stage } from '../stage.ts'
import { followBlocks } from '../user.ts'
import { expectRestored } from './actions.ts'

/** The command line prints no runbook, so its blocks come from the sources, as on the page. */
export async function readRunbook(
  { chart, release: { name, namespace }, store }: Stage,
  values = store.values,
) {
  const input = await runbookCase(chart, { release: { name, namespace }, overrides: values as JsonObject })
  const { sections } = buildRunbook(input)
  function listBlocks(section: string) {
    const blocks = sections.find(({ id }) => id === section)?.blocks
    if (!blocks) throw new Error(`the runbook has no section ${section}`)
    return blocks
  }
  const listCommands = (section: string) =>
    listBlocks(section).flatMap((block) => (block.kind === 'command' ? block.text : []))
  return { input, values, listBlocks, listCommands }
}

export interface Run {
  readonly hasSucceeded: boolean
  /** The log of the container that stores the backup. */
  readonly log: string
}

/** Runs one job of the CronJob under restricted Pod Security. Its schedule takes up to a minute. */
export async function runJob(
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
export async function installJob(stage: Stage, job: Partial<BackupJob>, otherValues = stage.store.values) {
  const { terminal, judge } = stage
  const manifestsTemplate = buildBackupJobManifest({
    ...defaultBackupJob,
    keep: '1',
    schedule: '0 0 29 2 *',
    ...job,
  })
  const values = { ...otherValues, experimental: { deploy: { host: { manifestsTemplate } } } }
  await stage.upgrade(values)
  const runbook = await readRunbook(stage, values)
  const preparation = listBackupJobChecks(runbook.input.view.effectiveValues, runbook.input.config).flatMap(
    ({ help }) => (help?.kind === 'preparation' ? help.text : []),
  )
  const { failure } = await followBlocks(terminal, preparation)
  if (failure) throw new Error(`the preparation failed with ${failure}`)
  const [list = '', ...blocks] = runbook.listCommands(
    job.store === 'sqlite' ? 'restore-scheduled' : 'restore',
  )
  const stored = async (): Promise<readonly string[]> =>
    (await terminal.paste(list)).output.match(/^\S+\.(?:db|tar\.gz)$/gm) ?? []
  async function restore(backup: string, state: State): Promise<void> {
    await judge.change('later')
    judge.takeStarts()
    const outcome = await followBlocks(terminal, blocks, backup)
    await expectRestored(stage, `after restoring the ${state.name} backup`, state, outcome)
  }
  const untilDownload = blocks.slice(0, blocks.findIndex((block) => block.includes('$work/download')) + 1)
  const download = (backup: string) => followBlocks(terminal, [list, ...untilDownload], backup)
  return { runbook, stored, download, restore, afterDownload: blocks.slice(untilDownload.length) }
}
