import { copyFileSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { PersistentVolume } from 'kubernetes-types/core/v1.js'
import type { BackupJob } from '../../../../src/core/chart/generators/backup-job.ts'
import { readFileHeader } from '../../../../src/core/text/values/comments/file-header.ts'
import type { State } from '../judge.ts'
import { waitFor } from '../programs.ts'
import { removeNamespace } from '../release.ts'
import type { Scenario, Stage } from '../stage.ts'
import { withBucket } from '../stores/bucket.ts'
import { readLoadedCertificate } from '../stores/certificates.ts'
import { followBlocks } from '../user.ts'
import { installJob, readRunbook, runJob } from './backup-job.ts'
import { inBashAndZsh } from './ctrl-c.ts'
import { followSequence } from './sequence-reader.ts'
import { addWorkloadClaim, addWorkloadVolume, waitForBoundClaim } from './workload-volume.ts'

// From "Back up" to "The namespace is gone". Each name comes from the output of an earlier block.

interface Accident {
  /** Without a job, the backup is a manual one. */
  readonly job?: Partial<BackupJob>
  /** Matches the claims whose volumes have Retain. */
  readonly survivors: RegExp
  readonly lacksCertificates?: true
  /** As Argo CD or Flux would do before anyone notices. */
  readonly isReinstalled?: true
  /** The namespace and its claims stay. */
  readonly isOnlyUninstalled?: true
  readonly lacksObjects?: true
  readonly isInterrupted?: true
  readonly isDeployedMeanwhile?: true
}

const listVolumes = async ({ settings, release }: Stage) =>
  (await settings.client.list<PersistentVolume>('/api/v1/persistentvolumes')).filter(
    ({ spec }) => spec.claimRef?.namespace === release.namespace,
  )

async function keepOnly(stage: Stage, survivors: RegExp): Promise<void> {
  for (const { metadata, spec } of await listVolumes(stage)) {
    const persistentVolumeReclaimPolicy = survivors.test(spec.claimRef?.name ?? '') ? 'Retain' : 'Delete'
    await stage.settings.client.send('PATCH', `/api/v1/persistentvolumes/${metadata.name}`, {
      spec: { persistentVolumeReclaimPolicy },
    })
  }
}

async function deleteNamespace(stage: Stage, survivors: RegExp): Promise<void> {
  const { settings, release } = stage
  await keepOnly(stage, survivors)
  await removeNamespace(settings.client, release.namespace)
  await release.kubectl('wait', `namespace/${release.namespace}`, '--for=delete', '--timeout=2m')
  await waitFor('the volumes to be released or erased', async () =>
    (await listVolumes(stage)).every(
      ({ spec, status }) => survivors.test(spec.claimRef?.name ?? '') && status.phase === 'Released',
    ),
  )
}

async function uninstall({ terminal, release }: Stage): Promise<void> {
  await terminal.paste(`helm uninstall ${release.name} --namespace=${release.namespace}`)
  await release.kubectl('wait', `secret/${release.name}-certs`, '--for=delete', '--timeout=1m')
}

/** Returns the name of the manual backup, and the file with the certificates. Keeps the saved values. */
async function backUpByHand({ terminal, directory, release, chart }: Stage, blocks: readonly string[]) {
  const { backup, failure } = await followBlocks(terminal, blocks)
  if (failure) throw new Error(`the backup failed with ${failure}`)
  const transcript = readFileSync(join(release.folder, 'transcript.txt'), 'utf8')
  const [values = '', certificates = ''] = ['Values', 'Certificates'].map(
    (label) => new RegExp(`^${label}: (.+)$`, 'm').exec(transcript)?.[1],
  )
  if (statSync(certificates).mode & 0o077) throw new Error(`others can read ${certificates}`)
  const header = readFileHeader(readFileSync(values, 'utf8'))
  if (header?.namespace !== release.namespace || !header.version.startsWith(chart))
    throw new Error(`${values} lacks the namespace or the version`)
  copyFileSync(values, join(directory, 'values.yaml'))
  await release.renderChart(values, header.version)
  return { backup, certificates }
}

async function recover(first: Stage, accident: Accident): Promise<void> {
  const { release, judge } = first
  const { job, survivors, lacksCertificates = false, isReinstalled = false, isInterrupted = false } = accident
  const runbook = job ? (await installJob(first, job)).runbook : await readRunbook(first)
  const oldAuthority = readLoadedCertificate(release, 'ca.crt')
  let saved = await judge.change('manual backup')
  const { backup, certificates } = await backUpByHand(first, runbook.listCommands('back-up'))
  if (job) {
    saved = await judge.change('scheduled backup')
    if (!(await runJob(first)).hasSucceeded) throw new Error('the scheduled backup failed')
  }
  const newest = await judge.change('newer than the backup')
  const hasWorkload = survivors.test('orders')
  if (hasWorkload) await addWorkloadVolume(first)

  await (accident.isOnlyUninstalled ? uninstall(first) : deleteNamespace(first, survivors))
  const oldVolumes = (await listVolumes(first)).map(({ metadata }) => metadata.name)
  if (isReinstalled) {
    if (!accident.isOnlyUninstalled) await release.kubectl('create', 'namespace', release.namespace)
    await first.upgrade(runbook.values)
  }
  const stage = { ...first, terminal: await first.openTerminal() }
  const { lacksObjects = false } = accident
  const safetyBackup = await followSequence(stage, runbook.listBlocks('lost-namespace'), {
    backup: job ? undefined : backup,
    certificates: lacksCertificates ? undefined : certificates,
    oldVolumes,
    isInstalled: isReinstalled,
    lacksObjects,
    isInterrupted,
    isDeployedMeanwhile: accident.isDeployedMeanwhile ?? false,
  })

  const when = 'after the recovery'
  const expected = survivors.test('data-') && !lacksObjects ? newest : saved
  const empty: State = { name: 'empty', data: new Map() }
  await judge.expectData(when, expected)
  await judge.expectRunning(when)
  if (lacksObjects) judge.expectStarts(when, expected, newest)
  else judge.expectStarts(when, expected, ...(expected === saved || isReinstalled ? [empty] : []))
  if (hasWorkload) await addWorkloadClaim(stage).then(() => waitForBoundClaim(stage))
  for (const volume of oldVolumes) await release.kubectl('get', `pv/${volume}`)
  // By now, the garbage collector would have deleted a Secret that names its old owner.
  await release.kubectl('get', `secret/${release.name}-certs`)
  if (readLoadedCertificate(release, 'ca.crt').equals(oldAuthority) === lacksCertificates)
    throw new Error(`${when}, the control plane has ${lacksCertificates ? 'the old' : 'new'} certificates`)
  if (job && !(await runJob(stage)).hasSucceeded) throw new Error(`${when}, the backup job fails`)
  if (lacksObjects) {
    // The job keeps one backup and has run again, so only the local copy is left.
    const wayBack =
      job?.store === 'sqlite'
        ? runbook.listCommands('restore-scheduled').filter((script) => !script.includes('backup-reader'))
        : (await readRunbook(stage)).listCommands('restore')
    await followBlocks(stage.terminal, wayBack, safetyBackup)
    await judge.expectData('after the way back', newest)
  }
}

const nothing = /^$/

const play = (stage: Stage, accident: Accident): Promise<void> =>
  recover(stage, accident).finally(() => keepOnly(stage, nothing))

export function listLostNamespaceScenarios(store: BackupJob['store']): readonly Scenario[] {
  const job = { store }
  const accidents: Readonly<Record<string, Accident>> = {
    'with-certificates': { survivors: /orders/, isReinstalled: true },
    'without-certificates': { survivors: /orders/, lacksCertificates: true },
    'surviving-store': { job, survivors: /./ },
    'surviving-backups': { job, survivors: /-backups$/ },
    'restore-over-store': { job, survivors: /./, lacksObjects: true },
    'new-claim': { survivors: /./, isReinstalled: true },
    uninstalled: { survivors: /^data-/, isOnlyUninstalled: true, isReinstalled: true },
  }
  const interrupted: Accident = { job, survivors: /./, isReinstalled: true, isInterrupted: true }
  return [
    {
      id: 'lost-namespace/from-s3',
      play: (stage) =>
        withBucket(stage.release.folder, (bucket) =>
          play(stage, { job: { ...bucket.job, store }, survivors: nothing }),
        ),
    },
    ...Object.entries(accidents).map(([id, accident]): Scenario => ({
      id: `lost-namespace/${id}`,
      play: (stage) => play(stage, accident),
    })),
    {
      id: 'deployment/switch',
      play: (stage) => play(stage, { survivors: /./, isReinstalled: true, isDeployedMeanwhile: true }),
    },
    ...inBashAndZsh('sequence', (stage) => play(stage, interrupted)),
  ]
}
