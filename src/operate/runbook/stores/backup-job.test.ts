import { createHash } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import {
  type BackupJob,
  buildBackupJobManifest,
  defaultBackupJob,
} from '../../../core/chart/generators/backup-job.ts'
import { nestedValues } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import { shellQuote } from '../../../core/text/shell/command.ts'
import { backupsInHome, scratchMachine, type Texts } from '../../../core/text/shell/scratch-machine.setup.ts'
import { getAtPath, splitDottedPath, read } from '../../../core/text/values/tree.ts'
import { readObjectName } from '../runbook-context.ts'
import { chaptersOf, data, storePrograms } from './stand-ins.fixture.ts'
import { listImagePrograms } from '../../../core/chart/facts/image-programs.ts'
import { chartMinorsNewestFirst } from '../../../core/index.ts'

/** etcd ends a snapshot with its SHA-256. */
const sum = createHash('sha256').update('data').digest()
const escapedSum = [...sum].map((byte) => `\\${byte.toString(8).padStart(3, '0')}`).join('')

async function scheduled(job: Partial<BackupJob>, chart?: string) {
  const chapters = await chaptersOf(
    nestedValues({
      'controlPlane.backingStore.etcd.deploy': {
        enabled: true,
        statefulSet: { highAvailability: { replicas: 3 } },
      },
      'experimental.deploy.host.manifests': 'apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: other}',
      'experimental.deploy.host.manifestsTemplate': buildBackupJobManifest({
        ...defaultBackupJob,
        keep: '3',
        ...job,
      }),
    }),
    chart,
  )
  const cronJob = chapters.view.manifests
    .map(({ object }) => object ?? {})
    .find((object) => readObjectName(object) === 'shop-backup')
  const pod = read.object(cronJob, splitDottedPath('spec.jobTemplate.spec.template.spec'))
  // The first container only provides the shell.
  const containers = [
    ...read.objectList(pod, ['initContainers']).slice(1),
    ...read.objectList(pod, ['containers']),
  ]
  const steps = containers.map((container) => {
    const variables = (getAtPath(container, ['env']) as { name: string; value?: string }[]).map(
      ({ name, value = 'ca' }) => `export ${name}=${shellQuote(value)};`,
    )
    return `(${variables.join(' ')} sh ${(getAtPath(container, ['command']) as string[]).slice(1).map(shellQuote).join(' ')})`
  })
  return {
    ...chapters,
    pod,
    job: `export SUM='${escapedSum}'; rooted rm -rf /scratch; rooted mkdir /scratch; ${steps.join(' && ')}`,
  }
}

const ofDays = (...days: readonly string[]): Texts =>
  Object.fromEntries(
    days.map((day) => [
      `shop-202701${day}-030000.db`,
      day === '10' ? `data${sum.toString()}` : `data of ${day}`,
    ]),
  )
const { etcdctl, rclone, kubectl } = storePrograms
const foreign = {
  'notes.txt': 'mine',
  'my-shop-20200101-030000.db': 'mine',
  'shop-2-20200101-030000.db': 'mine',
  'shop-20200101-030000.db.keep': 'mine',
}
const earlier = { ...foreign, ...ofDays('06', '07', '08', '09') }
const afterwards = { ...foreign, ...ofDays('08', '09', '10') }

test('the job for S3 uploads nothing without a bucket', async () => {
  const { job } = await scheduled({ storage: 's3' })
  const { ok, err, calls } = scratchMachine({}, { etcdctl, rclone }).run(job)
  expect([ok, err, calls.join()]).toEqual([
    false,
    expect.stringContaining('BUCKET'),
    expect.not.stringContaining('rclone'),
  ])
})

describe.each([
  ['backups', { storage: 'volume' }],
  ['s3/company/etcd/team', { storage: 's3', bucket: 's3://company/etcd/' }],
] as const)('the job that writes to %s', (folder, settings) => {
  function withBackups(backups: Texts, more: Texts = {}) {
    const placed = Object.entries(backups).map(([name, text]) => [`${folder}/${name}`, text])
    const given = {
      [`${folder}/`]: '',
      ...Object.fromEntries(placed),
    }
    const machine = scratchMachine(given, { etcdctl, rclone, kubectl, ...more })
    // backup-scripts.test.ts covers the host tags.
    const files = (path: string) =>
      Object.fromEntries(Object.entries(machine.files(path)).filter(([name]) => !name.includes('.host-')))
    return { ...machine, files }
  }

  test.each([
    ['stores the first backup', '3', {}, ofDays('10')],
    ['deletes only the oldest of its own backups', '3', earlier, afterwards],
    ['keeps the new backup although a wrong clock dated others later', '1', ofDays('11', '12'), ofDays('10')],
  ])('%s', async (_, keep, before, after) => {
    const machine = withBackups(before)
    const { job } = await scheduled({ ...settings, keep })
    expect(machine.run(job)).toMatchObject({ ok: true, out: 'Backup: shop-20270110-030000.db\n' })
    expect(machine.files(folder)).toEqual(after)
  })

  test('asks the next member if one is down', async () => {
    const machine = withBackups(earlier)
    machine.run((await scheduled(settings)).job, { DOWN: 'shop-etcd-0' })
    expect(machine.files(folder)).toEqual(afterwards)
  })

  test.each<[string, Texts, Texts?]>([
    ['no member answers', { DOWN: 'shop' }],
    ['the snapshot is damaged', { DATA: 'noise' }],
    ['the copy is damaged', { NOISE: '?' }, { cp: 'echo noise > "$2"' }],
  ])('fails and changes no backup if %s', async (_, variables, programs) => {
    const machine = withBackups(earlier, programs)
    expect(machine.run((await scheduled(settings)).job, variables).ok).toBe(false)
    expect({ ...machine.files(folder), '.partial': undefined }).toEqual(earlier)
  })

  test('succeeds with a warning if it may not delete', async () => {
    const { job } = await scheduled(settings)
    const FAILING =
      withBackups(earlier)
        .run(job)
        .calls.find((call) => call.endsWith('0107-030000.db')) ?? ''
    expect(withBackups(earlier).run(job, { FAILING })).toMatchObject({
      ok: true,
      err: expect.stringContaining('not deleted'),
    })
  })

  test.runIf(settings.storage === 's3')(
    'deletes nothing if it may not read, and still compares the size',
    async () => {
      const [machine, { job }] = [withBackups(earlier), await scheduled(settings)]
      expect(machine.run(job, { NO_READ: '1' })).toMatchObject({
        ok: true,
        err: expect.stringContaining('read back'),
      })
      expect(machine.files(folder)).toEqual({ ...earlier, ...ofDays('10') })
      expect(machine.run(job, { NO_READ: '1', NOISE: '?' }).ok).toBe(false)
    },
  )

  test('deletes nothing without a new backup, whichever command fails, and recovers in the next run', async () => {
    const { job } = await scheduled(settings)
    for (const FAILING of withBackups(earlier).run(job).calls) {
      const machine = withBackups(earlier)
      const isStored = machine.run(job, { FAILING }).ok || 'shop-20270110-030000.db' in machine.files(folder)
      expect(machine.files(folder), `after ${FAILING}`).toMatchObject(isStored ? afterwards : earlier)
      machine.run(job)
      expect(machine.files(folder), `again after ${FAILING}`).toEqual(afterwards)
    }
  })

  test('has backups that the runbook lists and downloads, and leaves no file after an error', async () => {
    const [list = '', , download = ''] = (await scheduled(settings)).restore.commands
    const machine = withBackups({ ...ofDays('09'), empty: '' })
    const [, BACKUP = ''] = machine.run(list).out.split('\n')
    const copy = `download-20270110-030000/${BACKUP}`
    const results = [BACKUP, `${backupsInHome}/${copy}`, 'empty', 'missing'].map((name) =>
      machine.run(download, { BACKUP: name }),
    )
    expect(results).toMatchObject([
      { ok: true, out: `Backup: ${backupsInHome}/${copy}\n` },
      { ok: true },
      { ok: false, err: expect.stringContaining('download is empty') },
      { ok: false },
    ])
    expect(machine.files(backupsInHome)).toEqual({ [copy]: 'data of 09' })
    expect(machine.permissions(`${backupsInHome}/${copy}`)).toBe('600')
  })

  test('lends its access to a reader that needs neither etcd nor its certificates', async () => {
    const { restore, pod } = await scheduled(settings)
    const calls = withBackups({})
      .run(restore.commands[0] ?? '')
      .calls.filter((call) => call.startsWith('kubectl'))
    expect(calls.map((call) => call.split(' ')[1])).toEqual(['delete', 'run', 'wait', 'exec', 'delete'])
    const { metadata, spec } = JSON.parse(/(?<=--overrides=)\{.*\}/.exec(calls[1] ?? '')?.[0] ?? '')
    const [store] = read.objectList(pod, ['containers'])
    expect(calls[0]).toContain('delete pod/shop-backup-reader --ignore-not-found')
    expect(calls[1]).toContain(`run shop-backup-reader --image=${read.string(store, ['image'])} `)
    expect(restore.words.includes('a role that may read')).toBe(settings.storage === 's3')
    expect(spec.containers[0].image).toContain(settings.storage === 's3' ? 'rclone' : 'busybox')
    expect(restore.script).toMatch(/run shop-etcd-restore[^|]*--image=docker.io\/library\/busybox/)
    expect(read.objectList(store, ['volumeMounts']).map(({ name }) => name)).toEqual(
      read.objectList(spec, ['volumes']).map(({ name }) => name),
    )
    expect(spec.securityContext.runAsUser).toBeGreaterThan(0)
    expect(metadata.labels.release).toBe('shop')
    expect(spec).toEqual({
      ...pod,
      initContainers: undefined,
      terminationGracePeriodSeconds: 1,
      containers: [{ ...store, command: ['sleep', expect.stringMatching(/^\d+$/)] }],
      volumes: read.objectList(pod, ['volumes']).filter(({ name }) => name !== 'pki'),
    })
  })
})

test.each([
  ['Complete', true],
  ['SuccessCriteriaMet', true],
  ['FailureTarget', false],
  ['', false],
])(
  'the trial replaces the last one and prints its log; with the condition %j, its success is %s',
  async (condition, ok) => {
    const { backUp } = await scheduled({})
    const jobStandIn = `case "$*" in *.type*) echo ${condition} ;; logs*) echo denied; false ;; *) echo found ;; esac`
    const result = scratchMachine({}, { kubectl: jobStandIn }).run(backUp.scriptOf('Run the backup job now'))
    expect(result).toMatchObject({ ok, out: expect.stringContaining('denied') })
    expect(result.calls.join('\n')).toMatch(
      /delete job.*--from=cronjob\/shop-backup.*wait .*conditions\[0\]\.status/s,
    )
  },
)

test('on every chart, the job calls only the programs of its images', async () => {
  const programs = { etcdctl, rclone }
  for (const [index, chart] of chartMinorsNewestFirst.entries()) {
    const { job, pod } = await scheduled(index % 2 ? { storage: 's3', bucket: 's3://ab' } : {}, chart)
    const offered = ['initContainers', 'containers']
      .flatMap((key) => read.objectList(pod, [key]))
      .flatMap((object) => listImagePrograms(read.string(object, ['image'])) ?? [])
    const standIns = Object.fromEntries(Object.entries(programs).filter(([name]) => offered.includes(name)))
    expect(scratchMachine({ 'backups/': '' }, standIns).run(job), `chart ${chart}`).toMatchObject({
      ok: true,
      err: '',
    })
  }
})

test('a restore does not rely on etcdctl in an image of the user', async () => {
  const { restore } = await chaptersOf(
    nestedValues({
      'controlPlane.backingStore.etcd.deploy': {
        enabled: true,
        statefulSet: { image: { repository: 'corp/store' } },
      },
    }),
  )
  const { err, calls } = scratchMachine(
    { NAME: data, 'data-shop-etcd-0/var/lib/etcd/': '' },
    { ...storePrograms, mktemp: 'real mktemp "$@"' },
  ).run(restore.script)
  expect([err, calls.filter((call) => call.includes('etcdctl'))]).toEqual([
    '',
    [expect.stringMatching(/^etcdctl endpoint health/)],
  ])
})
