import { expect, test } from 'vitest'
import { redact } from '../../../core/cluster/secrets/redact.ts'
import { separatePossibleSecrets } from '../../../core/cluster/secrets/safe-values/possible-secrets.ts'
import { encodeLink } from '../../../core/exchange/share/index.ts'
import {
  applyPatch,
  type Config,
  defaultConfig,
  isBackupJob,
  type Json,
  listHostManifestTexts,
  readBackupJobSettings,
} from '../../../core/index.ts'
import { describeSideEffects } from '../../actions/side-effects.ts'
import {
  acted,
  clicked,
  faultsOf,
  filled,
  firstVisit,
  inputOf,
  typed,
  viewOf,
} from '../../actions/wander.fixture.ts'
import { buildSetOrUnsetEdit } from '../../form/conditions.ts'
import { manifestsPath, wrapInValues } from './backup-job-fields.ts'

const findJob = ({ overrides }: Config) => listHostManifestTexts(overrides).find(isBackupJob) ?? ''
const findFault = (config: Config) => viewOf(config).findings.find(({ rule }) => rule === 'backup-job-broken')
const addS3Job = (config: Config) => filled(clicked(config, 'etcd-backups: s3'), 'Bucket URL', 's3://ab')
const joinPreparations = (config: Config) =>
  viewOf(config)
    .manualHostChecks.map(({ help }) => help?.text)
    .join('\n')
const editFile = (config: Config, path: string, value: Json) =>
  applyPatch(config, { edits: [buildSetOrUnsetEdit(path, value)] })

const small = clicked(firstVisit(), 'preset: try-out')
const withSqlite = addS3Job(small)
const withEtcd = addS3Job(firstVisit())

test.each([false, true])('a link with the S3 job stays short; with comments: %s', (withComments) => {
  const measure = (config: Config) =>
    encodeLink({ ...config, text: viewOf(config).valuesYaml }, defaultConfig, {}, { withComments }).fragment
      .length
  expect(measure(withEtcd)).toBeLessThan(400)
  expect(measure(withSqlite)).toBeLessThan(1400)
})

test.each([
  ['store: sqlite'],
  ['preset: try-out', 'failures: one'],
  ['platform: gke', 'which-nodes: no-spot', 'store: sqlite'],
  ['platform: openshift', 'preset: own-volume'],
  ['preset: ha-embedded', 'store: sqlite'],
  ['chart: 0.23', 'store: sqlite', 'chart: 0.24'],
])('the backup job is the same if it is added before or after %s', (...clicks) => {
  expect(findJob(clicked(withEtcd, ...clicks))).toBe(findJob(addS3Job(clicked(firstVisit(), ...clicks))))
})

test.each([
  ['volume: none'],
  ['chart: 0.23'],
  ['distro: k0s'],
  ['store: embedded-etcd', 'preset: throw-away'],
])('the backup job of SQLite is set aside after %s', (...clicks) =>
  expect(findJob(clicked(withSqlite, ...clicks))).toBe(''),
)

test('a backup job that was turned off returns for the new store', () => {
  const config = clicked(withEtcd, 'etcd-backups: off', 'store: sqlite', 'etcd-backups: s3')
  expect(findJob(config)).toBe(findJob(withSqlite))
})

test('a draft of 1.6.0 with SQLite gets its backup job back with etcd', () => {
  const wanted = wrapInValues(findJob(withEtcd))
  const draft = { ...small, aside: [{ choice: 'requires.etcd-backups', answer: 'met', plain: {}, wanted }] }
  expect(findJob(clicked(draft, 'store: deployed-etcd'))).toBe(findJob(withEtcd))
})

test('an edited backup job is replaced with a notice, and returns with its store and later settings', () => {
  const edited = typed(withSqlite, manifestsPath, findJob(withSqlite).replace('Limit: 1', 'Limit: 5'))
  const moved = clicked(edited, 'store: deployed-etcd')
  const states = { stateBefore: inputOf(edited), stateAfter: inputOf(moved), currentState: inputOf(moved) }
  expect(findJob(moved)).toBe(findJob(withEtcd))
  expect(describeSideEffects({ questionId: 'store', stepId: 'backing-store', ...states })).toContain(
    'edited backup job',
  )
  expect(findJob(clicked(filled(moved, 'Region', 'eu'), 'store: sqlite'))).toBe(
    findJob(filled(edited, 'Region', 'eu')),
  )
  const onVolume = clicked(moved, 'etcd-backups: volume', 'store: sqlite')
  expect(readBackupJobSettings(onVolume.overrides)).toMatchObject({ store: 'sqlite', storage: 'volume' })
})

test.each<{ path: string; value: Json; fixedJob: string }>([
  { path: manifestsPath, value: findJob(withEtcd), fixedJob: findJob(withSqlite) },
  { path: 'privateNodes.enabled', value: true, fixedJob: '' },
  {
    path: 'controlPlane.statefulSet.persistence',
    value: { volumeClaim: { enabled: false }, dataVolume: [{ name: 'data', emptyDir: {} }] },
    fixedJob: '',
  },
])(
  'a backup job that does not fit after an edit of $path stays until it is fixed',
  ({ path, value, fixedJob }) => {
    const config = typed(editFile(withSqlite, path, value), 'telemetry.enabled', false)
    const fix = findFault(config)?.fix
    expect(fix?.kind).toBe('confirm')
    expect(findJob(acted(config, { type: 'fix', patch: fix?.patch ?? {} }))).toBe(fixedJob)
  },
)

test('the backup job of SQLite warns about a Role without pods/exec', () => {
  const allow = (resource: string) => ({
    overwriteRules: [{ apiGroups: [''], resources: [resource], verbs: ['*'] }],
  })
  const roles = [{ enabled: false }, allow('pods'), allow('*')]
  expect(roles.map((role) => findFault(editFile(withSqlite, 'rbac.role', role))?.severity)).toEqual([
    'warning',
    'warning',
    undefined,
  ])
})

test('the backup job of SQLite fits the other set-ups, and is not a secret', () => {
  const clicks = ['alerts: on', 'quota: on', 'network-isolation: on', 'which-nodes: no-spot']
  const config = clicked(withSqlite, ...clicks)
  expect(faultsOf(config)).toEqual(faultsOf(clicked(small, ...clicks)))
  const cronJob = viewOf(config).manifests.find(({ object }) => object?.['kind'] === 'CronJob')
  expect(JSON.stringify(cronJob?.object)).toContain('nodeSelectorTerms')
  expect(redact(config.overrides).redactedSecrets).toEqual([])
  expect(separatePossibleSecrets(config).omittedSettings).not.toContain(manifestsPath)
})

test('a mirror gets the images for the backup and the restore of SQLite', () => {
  const text = joinPreparations(
    typed(withSqlite, 'controlPlane.advanced.defaultImageRegistry', 'corp.example'),
  )
  expect(text).toContain('ghcr.io/loft-sh/vcluster-cli:')
  expect(text).toContain('corp.example/library/busybox:')
})

test.each([
  { size: '5Gi', claimed: '20Gi' },
  { size: '100Gi', claimed: '32Gi' },
])('SQLite on $size gets $claimed of the same class for backups', ({ size, claimed }) => {
  const config = editFile(small, 'controlPlane.statefulSet.persistence.volumeClaim', {
    size,
    storageClass: 'fast',
  })
  expect(joinPreparations(clicked(config, 'etcd-backups: volume'))).toContain(
    `"${claimed}"}},"storageClassName":"fast"`,
  )
})
