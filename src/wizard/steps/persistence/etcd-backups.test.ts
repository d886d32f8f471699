import { describe, expect, test } from 'vitest'
import oldJobs from '../../../core/chart/generators/backup-job-1.1.0.fixture.json' with { type: 'json' }
import { separatePossibleSecrets } from '../../../core/cluster/secrets/safe-values/possible-secrets.ts'
import { buildPrepareSteps } from '../../../core/exchange/installers/shared/host-steps.ts'
import { redact } from '../../../core/cluster/secrets/redact.ts'
import {
  readBackupJobSettings,
  getAtPath,
  type Json,
  asList,
  chartMinorsNewestFirst,
  type Config,
} from '../../../core/index.ts'
import {
  acted,
  clicked,
  faultsOf,
  firstVisit,
  inputOf,
  shownEntries,
  typed,
  viewOf,
} from '../../actions/wander.fixture.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../../form/conditions.ts'
import { endsOf } from '../../../testing/test-depth.setup.ts'

const manifests = 'experimental.deploy.host.manifestsTemplate'

function fill(config: Config, texts: Record<string, string>): Config {
  return Object.entries(texts).reduce((at, [title, text]) => {
    const entry = shownEntries(inputOf(at)).find((stepEntry) => stepEntry.title === title)
    if (!entry || !('lens' in entry)) throw new Error(`No field ${title}`)
    expect(entry.lens.findValidationError?.(text)).toBeNull()
    const whole = entry.lens.write(getDottedValue(at.overrides, manifests), text)
    return acted(at, { type: 'field', edits: () => [buildSetOrUnsetEdit(manifests, whole)] })
  }, config)
}

const objectOf = (config: Config, kind: string, name: string): Json =>
  viewOf(config).manifests.find(
    ({ object }) => object?.['kind'] === kind && getAtPath(object, ['metadata', 'name']) === name,
  )?.object ?? null
const at = (value: Json, path: string) => getAtPath(value, path.split('.'))
const jobOf = (config: Config) => objectOf(config, 'CronJob', `${config.release.name}-backup`)
const podOf = (config: Config) => at(jobOf(config), 'spec.jobTemplate.spec.template.spec') ?? null
const etcdOf = (config: Config) =>
  at(objectOf(config, 'StatefulSet', `${config.release.name}-etcd`), 'spec.template.spec') ?? null

const toVolume = clicked(firstVisit(), 'etcd-backups: volume')
const toS3 = fill(clicked(firstVisit(), 'etcd-backups: s3'), {
  'Bucket URL': 's3://backups/etcd',
  'S3 server': 'https://s3.corp.example:9000',
  'Credentials Secret': 'backup-keys',
  'Backup schedule': '0 */6 * * *',
})

describe('scheduled backups of deployed etcd', () => {
  test.each(endsOf(chartMinorsNewestFirst))(
    'use the image and the account of etcd in %s, also from a private registry',
    (chart) => {
      const config = clicked(toS3, `chart: ${chart}`)
      const mirrored = typed(config, 'controlPlane.advanced.defaultImageRegistry', 'registry.corp.example')
      for (const candidate of [config, mirrored]) {
        expect(at(podOf(candidate), 'initContainers.1.image')).toBe(
          at(etcdOf(candidate), 'containers.0.image'),
        )
        expect(at(podOf(candidate), 'serviceAccountName')).toBe(at(etcdOf(candidate), 'serviceAccountName'))
      }
      const copying = viewOf(mirrored)
        .manualHostChecks.map(({ help }) => help?.text)
        .join('\n')
      for (const name of ['rclone/rclone', 'library/busybox'])
        expect(copying).toContain(`registry.corp.example/${name}`)
      expect(faultsOf(config)).toEqual(faultsOf(clicked(firstVisit(), `chart: ${chart}`)))
    },
  )

  test('follow the name and the number of members', () => {
    const config = clicked(acted(toVolume, { type: 'name', name: 'shop' }), 'failures: two')
    expect(at(podOf(config), 'initContainers.1.env.0.value')).toBe(
      [0, 1, 2, 3, 4].map((count) => `shop-etcd-${count}.shop-etcd-headless.vcluster-shop`).join(' '),
    )
    expect(
      viewOf(config).manualHostChecks.find(({ id }) => id === 'persistentvolumeclaim/shop-backups')?.help
        ?.kind,
    ).toBe('preparation')
  })

  test('leave the user to OpenShift', () => {
    expect(at(podOf(toVolume), 'securityContext.runAsUser')).toBeGreaterThan(0)
    expect(at(podOf(clicked(toVolume, 'platform: openshift')), 'securityContext')).toEqual({
      runAsNonRoot: true,
      seccompProfile: { type: 'RuntimeDefault' },
    })
  })

  test('reach their server under network isolation', () => {
    const policy = objectOf(clicked(toS3, 'network-isolation: on'), 'NetworkPolicy', 'vc-cp-my-vcluster')
    expect(at(jobOf(toS3), 'spec.jobTemplate.spec.template.metadata.labels')).toMatchObject(
      at(policy, 'spec.podSelector.matchLabels') as object,
    )
    expect(asList(at(policy, 'spec.egress'))).toContainEqual({ ports: [{ port: 9000, protocol: 'TCP' }] })
  })

  test('ask for the bucket, and invent none', () => {
    expect(viewOf(clicked(toVolume, 'etcd-backups: s3')).valuesToFill.map(({ title }) => title)).toEqual([
      'Bucket URL',
    ])
    expect(viewOf(toS3).valuesToFill).toEqual([])
  })

  test('keep their schedule on another storage', () => {
    expect(at(jobOf(clicked(toS3, 'etcd-backups: volume')), 'spec.schedule')).toBe('0 */6 * * *')
  })

  test('return with deployed etcd in All settings too', () => {
    const enabled = 'controlPlane.backingStore.etcd.deploy.enabled'
    const off = typed(toS3, enabled, false)
    expect(readBackupJobSettings(off.overrides)?.store).toBe('sqlite')
    expect(typed(off, enabled, true).overrides).toEqual(toS3.overrides)
  })

  test('have a volume for all backups of a full store, or of the size that the user enters', () => {
    const sizeOf = (config: Config) =>
      /"storage":"(\w+)"/.exec(
        viewOf(config).manualHostChecks.find(({ id }) => id.endsWith('-backups'))?.help?.text ?? '',
      )?.[1]
    const larger = typed(toVolume, 'controlPlane.backingStore.etcd.deploy.statefulSet.extraArgs', [
      '--quota-backend-bytes=4294967296',
    ])
    const configs = [
      toVolume,
      fill(toVolume, { 'Backups to keep': '3' }),
      larger,
      fill(larger, { 'Backup volume size': '5Gi' }),
    ]
    expect(configs.map(sizeOf)).toEqual(['32Gi', '9Gi', '63Gi', '5Gi'])
  })

  test('have a to-do comment at a key that exists, until the bucket is set', () => {
    const open = clicked(toVolume, 'etcd-backups: s3')
    const saved = { ...open, text: viewOf(open).valuesYaml }
    expect(viewOf(fill(saved, { Region: 'eu' })).valuesYaml).toMatch(
      /^ +# manifestsTemplate: TO FILL IN,(?:\n +#.*)+BUCKET/m,
    )
    expect(viewOf(fill(saved, { 'Bucket URL': 's3://ab' })).valuesYaml).not.toContain('TO FILL IN')
  })

  const onChart = (answer: string) => acted(firstVisit(), { type: 'answer', question: 'chart', answer })

  test.each([
    ['0.28', 'volume', undefined, undefined],
    ['0.29', 'volume', undefined, 'error'],
    ['0.34.7', 's3', undefined, 'error'],
    ['0.34.9', 's3', undefined, 'info'],
    ['0.35', 'volume', undefined, undefined],
    ['0.35', 's3', undefined, 'info'],
    ['0.36', 'volume', '3.6.4-0', 'error'],
    ['0.36', 'volume', 'hardened', 'warning'],
  ] as const)('of 1.1.0 in %s, to %s, with the tag %s: %s', (chart, storage, tag, severity) => {
    const start = typed(onChart(chart), 'controlPlane.backingStore.etcd.deploy.statefulSet.image.tag', tag)
    const old = typed(
      start,
      manifests,
      `${getDottedValue(start.overrides, manifests) as string}---\n${oldJobs[storage]}`,
    )
    const findingOf = (config: Config) =>
      viewOf(config).findings.find(({ rule }) => rule === 'backup-job-broken')
    expect(findingOf(old)?.severity).toBe(severity)
    expect(separatePossibleSecrets(old).omittedSettings).not.toContain(manifests)
    const fixed = acted(old, { type: 'fix', patch: findingOf(old)?.fix?.patch ?? {} })
    expect(findingOf(fixed)?.severity).toBe(tag === 'hardened' ? 'info' : undefined)
    expect(readBackupJobSettings(fixed.overrides)).toEqual(readBackupJobSettings(old.overrides))
    expect(viewOf(fixed).manifests).toHaveLength(viewOf(old).manifests.length)
  })

  test.each([
    ['safe', '"7"', '"30"'],
    ['confirm', 'backoffLimit: 1', 'backoffLimit: 5'],
    ['confirm', '{name: "keys"}', '{name: "keys", optional: true}'],
  ])('of 1.1.0 have a %s fix after %s became %s', (kind, from, to) => {
    const { findings } = viewOf(typed(onChart('0.34.7'), manifests, oldJobs.s3.replace(from, to)))
    expect(findings.find(({ rule }) => rule === 'backup-job-broken')?.fix?.kind).toBe(kind)
  })

  test('survive in links and in the address bar', () => {
    for (const config of [toVolume, toS3]) {
      expect(redact(config.overrides).redactedSecrets).toEqual([])
      expect(separatePossibleSecrets(config).omittedSettings).toEqual([])
    }
    const edited = typed(toS3, manifests, `${getDottedValue(toS3.overrides, manifests) as string}# hunter2\n`)
    expect(separatePossibleSecrets(edited).omittedSettings).toEqual([manifests])
  })
})

test('an own S3 server needs a login, which fails no pipeline, and Prepare names its words', () => {
  const toOwnServer = fill(clicked(firstVisit(), 'etcd-backups: s3'), {
    'Bucket URL': 's3://backups',
    'S3 server': 'https://s3.corp.example',
  })
  const finding = viewOf(toOwnServer).findings.find(({ rule }) => rule === 'backup-login-missing')
  expect(finding?.severity).toBe('info')

  const config = fill(toOwnServer, { 'Credentials Secret': 'keys' })
  const [step] = buildPrepareSteps({ config, manualHostChecks: viewOf(config).manualHostChecks }, 'posix')
  expect(step?.note).toMatch(/^Replace YOUR_KEY_ID and YOUR_KEY\. Keep the single quotes/)
})
