import { expect, test } from 'vitest'
import oldJobs from '../../core/chart/generators/backup-job-1.1.0.fixture.json' with { type: 'json' }
import untaggedJobs from '../../core/chart/generators/backup-job-1.13.0.fixture.json' with { type: 'json' }
import { buildBackupJobManifest, defaultBackupJob } from '../../core/chart/generators/backup-job.ts'
import { readBackupJob } from '../../core/chart/generators/backup-settings.ts'
import { isUneditedManifest } from '../../core/index.ts'
import { tryRun } from '../try-run.fixture.ts'

const today = buildBackupJobManifest({ ...defaultBackupJob, storage: 's3', bucket: 's3://ab' })
const untagged = untaggedJobs.s3
const oldLine = 'folder=${BUCKET:?}; folder=:s3:${folder#s3://}; folder=${folder%/}/{{ .Release.Namespace }}'
/** As 1.2.0 to 1.4.0 wrote it. */
const old = untagged.replace(/test -n "\$BUCKET".*\n.*/, () => oldLine)
const withVariable = (job: string): string => job.replace('s3://ab', () => '${URL}')

const writeRelease = (job: string, metadata = ''): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: shop${metadata}}
spec:
  chart: {spec: {chart: vcluster, version: 0.37.7}}
  values:
    controlPlane: {backingStore: {etcd: {deploy: {enabled: true}}}}
    experimental:
      deploy:
        host:
          manifestsTemplate: |
${job.replaceAll(/^(?=.)/gm, ' '.repeat(12))}`

const writeRepository = (release: string, postBuild: string) => ({
  'r/clusters/apps.yaml': `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps, namespace: flux-system}
spec: {path: ./apps, sourceRef: {kind: GitRepository, name: flux-system}, postBuild: ${postBuild}}
`,
  'r/apps/shop.yaml': release,
})

const variables = '{substitute: {URL: "s3://ab"}}'
const optional = '{substituteFrom: [{kind: ConfigMap, name: settings, optional: true}]}'
const off = ', annotations: {kustomize.toolkit.fluxcd.io/substitute: disabled}'

test.each([
  ['an old job', writeRelease(old), variables, ['error']],
  ['variables of the same names', writeRelease(old), '{substitute: {BUCKET: a, folder: b}}', ['error']],
  ['unknown variables', writeRelease(old), '{substituteFrom: [{kind: Secret, name: a}]}', ['error']],
  ['optional variables', writeRelease(old), optional, ['warning']],
  ['an annotation against it', writeRelease(old, off), optional, []],
  [
    'an annotation on another release',
    `${writeRelease(old)}---\n${writeRelease(old, off).replaceAll('shop', 'cart')}`,
    optional,
    ['warning'],
  ],
  ["today's job", writeRelease(today), variables, []],
])('postBuild with %s', async (_, release, postBuild, severities) => {
  const { out } = await tryRun(['lint', 'r', '--all'], writeRepository(release, postBuild))
  expect(out.match(/\w+(?= backup-job-broken .*postBuild)/g) ?? []).toEqual(severities)
})

test.each([
  ['of 1.4.0', old, untagged],
  ['with a variable of the user', withVariable(old), withVariable(untagged)],
  ['with an edit', `${old}# ours\n`, `${untagged}# ours\n`],
  ['of 1.1.0', oldJobs.s3, buildBackupJobManifest(readBackupJob(oldJobs.s3))],
])('--fix repairs the script of a job %s', async (_, before, after) => {
  let written = ''
  const writeFile = async (_name: string, text: string) => void (written = text)
  await tryRun(['lint', 'r', '--fix', '--write'], writeRepository(writeRelease(before), variables), {
    writeFile,
  })
  expect(written).toBe(writeRelease(after))
})

test.each(['\n', '\r\n'])(
  'a job without host tags gets a note that --fix leaves; lines end in %j',
  async (end) => {
    const files = { 'shop.yaml': writeRelease(untagged).replaceAll('\n', end) }
    let written = ''
    const writeFile = async (_name: string, text: string) => void (written = text)
    const { out } = await tryRun(['lint', 'shop.yaml', '--all', '--fix', '--write'], files, { writeFile })
    expect(out).toContain('info backup-job-untagged')
    expect(written).not.toContain('HOST_CA')
  },
)

test('an old job is ours, unless Flux has written values into it', () => {
  const substitute = (value: string): string => old.replaceAll(/\$\{[^}]*\}/g, value)
  expect([old, substitute(''), substitute('hunter2')].map(isUneditedManifest)).toEqual([true, true, false])
})
