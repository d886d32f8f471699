import { expect, test } from 'vitest'
import {
  backupForms,
  type BackupJob,
  backupCronJob,
  backupJobManifest,
  type BackupSetting,
  isBackupJob,
  readBackupJob,
  usualBackupJob,
  withBackupSetting,
  withBackupUser,
} from './backup-job.ts'

const empty: BackupJob = { ...usualBackupJob, storage: 's3' }

test.each<[BackupSetting, string[], string[]]>([
  ['schedule', ['0 */6 * * 1-5', '@daily'], ['0 "3" *']],
  ['keep', ['1', '9999'], ['', '0', '10000', '1x', '-1']],
  ['bucket', ['s3://my.bucket', 's3://ab/one/two/'], ['bucket', 's3://a:b@c', 's3://ab/$(id)', ' s3://ab']],
  ['endpoint', ['http://minio', 'https://s3.example:9000/'], ['https://a:b@c', 'https://a/b', 'minio']],
  ['region', ['eu-central-1'], ['eu {{ 1']],
  ['secret', ['k', 'backup.keys-1'], ['-keys', 'keys-', 'a}b']],
])(
  '%s is written, read and emptied again, and rejects what would break the job',
  (setting, valid, invalid) => {
    for (const text of valid) {
      const job = { ...empty, [setting]: text }
      const edited = withBackupSetting(backupJobManifest(empty), setting, text)
      expect([edited, readBackupJob(edited)]).toEqual([backupJobManifest(job), job])
      expect(withBackupSetting(edited, setting, empty[setting])).toBe(backupJobManifest(empty))
    }
    const accepted = [empty[setting], ...valid]
    expect([...accepted, ...invalid].filter((text) => backupForms[setting].test(text))).toEqual(accepted)
  },
)

test('a job is read after the user has removed its quotation marks', () => {
  const job = { ...empty, secret: 'keys', bucket: 's3://ab' }
  expect(readBackupJob(backupJobManifest(job).replaceAll('"', ''))).toEqual(job)
  expect(readBackupJob(withBackupUser(backupJobManifest(usualBackupJob), true))).toEqual({
    ...usualBackupJob,
    isOpenShift: true,
  })
})

test.each([
  ['', 'AWS'],
  ['http://minio', 'Other'],
])('rclone is told that the server %j is of the provider %s', (endpoint, provider) => {
  expect(
    backupJobManifest({ ...empty, endpoint, region: 'eu' }).match(/RCLONE_S3_(?:END|REG|PRO)[^}]*/g),
  ).toEqual([
    `RCLONE_S3_ENDPOINT, value: "${endpoint}"`,
    'RCLONE_S3_REGION, value: "eu"',
    `RCLONE_S3_PROVIDER, value: "${provider}"`,
  ])
})

test('other objects are not taken for the job', () => {
  const others = ['kind: CronJob', 'kind: NetworkPolicy\napp: vcluster-etcd-backup # kind: CronJob']
  expect([backupJobManifest(empty), ...others].map(isBackupJob)).toEqual([true, false, false])
})

test('the longest release name fits into the name of a CronJob', () =>
  expect(backupCronJob('a'.repeat(53))).toHaveLength(52))
