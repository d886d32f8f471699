import { expect, test } from 'vitest'
import { readEmbeddedManifest } from '../../text/values/manifest-text.ts'
import { getAtPath, splitDottedPath } from '../../text/values/tree.ts'
import {
  type BackupJob,
  buildBackupJobManifest,
  type BackupSettingName,
  defaultBackupJob,
} from './backup-job.ts'
import {
  isBackupSettingUnreadable,
  findCustomSnapshotImage,
  readBackupJob,
  setBackupAffinity,
  adaptBackupScratchSpace,
  setBackupSetting,
  adaptBackupUser,
} from './backup-settings.ts'
import { setBackupLabels } from './backup-labels.ts'

const s3: BackupJob = { ...defaultBackupJob, storage: 's3', bucket: 's3://ab', secret: 'keys' }
const [toVolume, toS3] = [buildBackupJobManifest(defaultBackupJob), buildBackupJobManifest(s3)]
const inPod = (manifest: string, path: string) =>
  getAtPath(
    readEmbeddedManifest(manifest).object,
    splitDottedPath(`spec.jobTemplate.spec.template.spec.${path}`),
  )

test.each([
  ['a sidecar before the container', '- name: store', '- {name: sidecar}\n          - name: store'],
  ['a renamed container', '- name: store', '- name: upload'],
  [
    'a variable that a later one overrides',
    '- {name: NAME,',
    '- {name: KEEP, value: "1"}\n            - {name: NAME,',
  ],
  ['a ConfigMap before the Secret', 'envFrom: [', 'envFrom: [{configMapRef: {name: a}}, '],
])('the settings are found in a job with %s', (_, from, to) => {
  const text = toS3.replace(from, to)
  expect(text).toContain(to)
  expect(readBackupJob(text)).toEqual(s3)
  expect(readBackupJob(setBackupSetting(text, 'keep', '3'))).toEqual({ ...s3, keep: '3' })
})

test('a deleted variable is added after the others', () => {
  const text = toS3.replace(/ *- \{name: RCLONE_S3_REGION.*\n/, '')
  expect(readBackupJob(setBackupSetting(text, 'region', 'eu'))).toEqual({ ...s3, region: 'eu' })
  expect(setBackupSetting(text, 'region', '')).toBe(text)
})

test('the storage is known even if the job cannot be read', () => {
  expect([toVolume, toS3].map((text) => readBackupJob(`${text}{`).storage)).toEqual(['volume', 's3'])
  expect(readBackupJob(`${toVolume}# no BUCKET`)).toEqual(defaultBackupJob)
})

test.each<[string, string, BackupSettingName[]]>([
  ['nothing edited', toVolume, []],
  ['no claim', toS3, ['size']],
  ['a claim in a comment', `${toS3}  # claimName: old`, ['size']],
  ['no variables', toVolume.replace(/ *env:\n.*name: NAME.*\n.*\n/, ''), ['keep']],
  ['2 Secrets', toS3.replace('envFrom: [', 'envFrom: [{secretRef: {name: a}}, '), ['size', 'secret']],
  ['only a ConfigMap', toS3.replace('secretRef', 'configMapRef'), ['size', 'secret']],
])('a job with %s locks only what cannot be edited', (_, text, locked) => {
  const settings = ['schedule', 'keep', 'size', 'secret'] as const
  expect(settings.filter((setting) => isBackupSettingUnreadable(text, setting))).toEqual(locked)
})

test('the size is set, replaced and removed in the line of the claim', () => {
  let text = toVolume
  for (const size of ['5Gi', '100Ti', '']) {
    text = setBackupSetting(text, 'size', size)
    expect([text, readBackupJob(text).size]).toEqual([
      buildBackupJobManifest({ ...defaultBackupJob, size }),
      size,
    ])
  }
})

test.each([
  ['claimName: a #size:20Gi', '20Gi'],
  ['claimName: a # size:  20Gi for now', '20Gi'],
  ['claimName: a # size: large', ''],
  ['# claimName: old # size: 1Gi\n              claimName: a # size: 20Gi', '20Gi'],
])('the size in %j is %j', (line, size) => {
  expect(readBackupJob(toVolume.replace(/claimName.*/, line)).size).toBe(size)
})

test('another Secret keeps the options of its reference', () => {
  const text = toS3.replace('{name: "keys"}', '{name: "keys", optional: true}')
  expect(setBackupSetting(text, 'secret', 'other')).toBe(text.replace('"keys"', '"other"'))
})

test('a Secret is added to a job without envFrom, and removed from a list in block style', () => {
  const without = toS3.replace(/ *envFrom.*\n/, '')
  const inBlock = toS3.replace(/envFrom.*/, 'envFrom:\n            - secretRef: {name: keys}')
  expect(readBackupJob(setBackupSetting(without, 'secret', 'keys'))).toEqual(s3)
  expect(inPod(setBackupSetting(inBlock, 'secret', ''), 'containers.0.envFrom')).toEqual([])
})

test('a provider of the user stays when the server changes', () => {
  const own = setBackupSetting(toS3.replace('"AWS"', '"Ceph"'), 'endpoint', 'http://ceph')
  expect(own).toBe(buildBackupJobManifest({ ...s3, endpoint: 'http://ceph' }).replace('"Other"', '"Ceph"'))
})

test('a job that may run as root keeps its security context', () => {
  const own = toS3.replace('runAsNonRoot: true, ', '')
  expect(adaptBackupUser(own, { isOpenShift: true })).toBe(own)
})

test.each([
  ['image: corp/etcd:3', 'corp/etcd:3'],
  ['image: {{ .Values.global.image }}', null],
  ['imagePullPolicy: Always', null],
])('the own image of a job with %j is %j', (line, image) => {
  expect(findCustomSnapshotImage(toVolume.replace(/image: \{\{ with.*/, line))).toBe(image)
})

test('GKE gets scratch space for 2 copies of a full store, unless the user has chosen a size', () => {
  const onGke = adaptBackupScratchSpace(toVolume, 'gke')
  expect(onGke).toBe(toVolume.replace('400Mi', '4500Mi'))
  expect([adaptBackupScratchSpace(onGke, 'eks'), adaptBackupScratchSpace(toVolume, null)]).toEqual([
    toVolume,
    toVolume,
  ])
  const own = toVolume.replace('400Mi', '1Gi')
  expect(adaptBackupScratchSpace(own, 'gke')).toBe(own)
})

test('the node affinity of etcd is added once and removed again, and one of the user stays', () => {
  const on = setBackupAffinity(toVolume, { shouldFollowStore: true })
  expect(inPod(on, 'affinity')).toEqual({ nodeAffinity: expect.stringContaining('affinity.nodeAffinity') })
  expect([
    setBackupAffinity(on, { shouldFollowStore: true }),
    setBackupAffinity(on, { shouldFollowStore: false }),
  ]).toEqual([on, toVolume])
  for (const key of ['affinity', '"affinity"']) {
    const own = toVolume.replace('restartPolicy', `${key}: {}\n          restartPolicy`)
    expect(setBackupAffinity(own, { shouldFollowStore: true })).toBe(own)
  }
})

test("inherited labels never repeat the key of the user's own labels", () => {
  const own = toVolume.replace('\nspec:\n', '\n  labels: {mine: a}\nspec:\n')
  const labelled = setBackupLabels(own, { shouldInherit: true })
  expect(labelled.match(/^ {2}labels:.*/gm)).toEqual(['  labels: {mine: a}'])
  expect(labelled).toContain('nindent')
  expect(setBackupLabels(labelled, { shouldInherit: false })).toBe(own)
})
