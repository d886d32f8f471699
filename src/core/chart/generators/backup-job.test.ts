import { expect, test } from 'vitest'
import {
  backupSettingPatterns,
  type BackupJob,
  getBackupCronJobName,
  buildBackupJobManifest,
  type BackupSettingName,
  defaultBackupJob,
} from './backup-job.ts'
import {
  isBackupJob,
  isBackupSettingUnreadable,
  readBackupJob,
  setBackupSetting,
  adaptBackupUser,
} from './backup-settings.ts'
import { buildAlertRulesManifest, defaultAlertLabels } from './alert-rules.ts'
import { disruptionBudgetComponents, buildDisruptionBudgetManifest } from './disruption-budget.ts'
import { buildEtcdSizeServiceMonitor } from './size-monitor.ts'
import { isUneditedManifest } from './unedited.ts'

const empty: BackupJob = { ...defaultBackupJob, storage: 's3' }

test.each<[BackupSettingName, string[], string[]]>([
  ['schedule', ['0 */6 * * 1-5', '@daily'], ['0 "3" *']],
  ['keep', ['1', '9999'], ['', '0', '10000', '1x', '-1']],
  [
    'bucket',
    ['s3://my.bucket', 's3://ab/one/two/'],
    ['bucket', 's3://a', 's3://-ab', 's3://a:b@c', 's3://ab/$(id)', ' s3://ab'],
  ],
  [
    'endpoint',
    ['http://minio', 'https://s3.example:9000/'],
    ['https://a:b@c', 'https://a/b', 'minio', ' http://a'],
  ],
  ['region', ['eu-central-1', 'RegionOne'], ['eu {{ 1', 'A1'.repeat(10)]],
  ['secret', ['k', 'backup.keys-1'], ['-keys', 'keys-', 'a}b']],
])(
  '%s is written, read and emptied again, and rejects what would break the job',
  (setting, valid, invalid) => {
    for (const text of valid) {
      const job = { ...empty, [setting]: text }
      const edited = setBackupSetting(buildBackupJobManifest(empty), setting, text)
      expect([edited, readBackupJob(edited)]).toEqual([buildBackupJobManifest(job), job])
      expect(setBackupSetting(edited, setting, empty[setting])).toBe(buildBackupJobManifest(empty))
    }
    const accepted = [empty[setting], ...valid]
    expect([...accepted, ...invalid].filter((text) => backupSettingPatterns[setting].test(text))).toEqual(
      accepted,
    )
  },
)

test('a size is a whole number of Gi or Ti', () => {
  const valid = ['', '1Gi', '999999Ti']
  const invalid = ['0Gi', '5', '5Mi', '1.5Gi', '5Gi\nkind: Pod', '1000000Gi']
  expect([...valid, ...invalid].filter((text) => backupSettingPatterns.size.test(text))).toEqual(valid)
})

const filled = { ...empty, secret: 'keys', bucket: 's3://ab' }
const keep = '{name: KEEP, value: "14"}'

test.each([
  ['* * *"', '* * *" # nightly'],
  ['  schedule: "0 3 * * *"', '  # schedule: "@weekly" __MASK0_\n  "schedule": 0 3 * * *'],
  ['kind: CronJob', "kind: 'CronJob'"],
  ['app: vcluster-etcd-backup', 'app: "vcluster-etcd-backup"'],
  [keep, "{ value: '14', name: KEEP }"],
  [keep, 'value: "14" # two weeks\n              name: KEEP'],
  [' [{secretRef: {name: "keys"}}]', '\n            - secretRef:\n                name: keys'],
  ['\n', '\r\n'],
])('a job with %j written as %j is read and edited, and keeps its format', (from, to) => {
  const text = buildBackupJobManifest(filled).replaceAll(from, to)
  expect([isBackupJob(text), isUneditedManifest(text)]).toEqual([true, false])
  for (const [setting, value] of [
    ['schedule', '0 * * * *'],
    ['keep', '3'],
    ['secret', 'other'],
  ] as const) {
    const edited = setBackupSetting(text, setting, value)
    expect(readBackupJob(edited)).toEqual({ ...filled, [setting]: value })
    expect(setBackupSetting(edited, setting, filled[setting])).toBe(text)
  }
})

test.each<[BackupSettingName, string, string]>([
  ['schedule', '"0 3 * * *"', '{{ .Values.global.schedule }}'],
  ['schedule', '  schedule:', '  {{ if $a }}\n  schedule: "@daily"\n  {{ else }}\n  schedule:'],
  ['keep', keep, '{name: KEEP, valueFrom: {configMapKeyRef: {name: a, key: b}}}'],
  ['keep', keep, '{name: KEEP'],
  ['secret', 'envFrom: [', 'envFrom: [{configMapRef: {name: a}}, '],
])('%s is locked if %j is written as %j', (setting, from, to) => {
  const text = buildBackupJobManifest(filled).replace(from, to)
  expect([isBackupJob(text), isBackupSettingUnreadable(text, setting)]).toEqual([true, true])
  expect(setBackupSetting(text, setting, '1')).toBe(text)
})

test.each([true, false])('a job stays unedited when its platform changes; OpenShift: %s', (isOpenShift) => {
  const moved = adaptBackupUser(buildBackupJobManifest({ ...filled, isOpenShift: !isOpenShift }), {
    isOpenShift,
  })
  expect(moved).toBe(buildBackupJobManifest({ ...filled, isOpenShift }))
  expect(isUneditedManifest(moved)).toBe(true)
})

test.each(['runAsUser', 'fsGroup'])('a job with its own %s keeps it on OpenShift', (key) => {
  const own = buildBackupJobManifest(filled).replace(`${key}: 65532`, `${key}: 1000`)
  expect(adaptBackupUser(own, { isOpenShift: true })).toBe(own)
})

test.each([
  ['', 'AWS'],
  ['http://minio', 'Other'],
  ['https://storage.googleapis.com/', 'GCS'],
  ['https://storage.googleapis.com.corp.example', 'Other'],
])('rclone is told that the server %j is of the provider %s', (endpoint, provider) => {
  expect(
    buildBackupJobManifest({ ...empty, endpoint, region: 'eu' }).match(/RCLONE_S3_(?:END|REG|PRO)[^}]*/g),
  ).toEqual([
    `RCLONE_S3_ENDPOINT, value: "${endpoint}"`,
    'RCLONE_S3_REGION, value: "eu"',
    `RCLONE_S3_PROVIDER, value: "${provider}"`,
  ])
})

test('other objects are not taken for the job', () => {
  const others = [
    'kind: CronJob',
    'kind: CronJob\nspec: {unreadable',
    'kind: CronJob # runs after vcluster-etcd-backup',
    'kind: NetworkPolicy\napp: vcluster-etcd-backup # kind: CronJob',
  ]
  expect(isBackupJob(buildBackupJobManifest(empty))).toBe(true)
  expect(others.filter(isBackupJob)).toEqual([])
})

test('the longest release name fits into the name of a CronJob', () =>
  expect(getBackupCronJobName('a'.repeat(53))).toHaveLength(52))

test('no generated manifest has syntax that Flux or Terraform replaces', () => {
  const manifests = [
    buildBackupJobManifest(defaultBackupJob),
    buildBackupJobManifest(filled),
    buildBackupJobManifest({ ...filled, store: 'sqlite' }),
    buildAlertRulesManifest({ labels: defaultAlertLabels, backupPeriod: 3600 }),
    buildEtcdSizeServiceMonitor(defaultAlertLabels),
    ...disruptionBudgetComponents.map(buildDisruptionBudgetManifest),
  ]
  expect(manifests.join('').match(/.*(?:[$%]\{|\$\$).*/g)).toBeNull()
})
