import { expect, test } from 'vitest'
import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import { nestedValues } from '../../core/cluster/changes/rendered-release.fixture.ts'
import { derive } from '../../core/derive.ts'
import { type DownloadFormatId, getDownloadFormat } from '../../core/exchange/installers/index.ts'
import { buildInstallSteps } from '../../core/exchange/installers/shared/install.ts'
import {
  defaultConfig,
  type JsonObject,
  chartMinorsNewestFirst,
  type Config,
  type Platform,
} from '../../core/index.ts'
import { callFaults } from '../../core/text/shell/call-faults.fixture.ts'
import { runCommands } from '../../core/text/shell/run-commands.setup.ts'
import { joinScriptParts } from '../../core/text/shell/script.ts'
import { setUps } from './index.ts'
import { buildBackupJobManifest, defaultBackupJob } from '../../core/chart/generators/backup-job.ts'
import { endsOf } from '../../testing/test-depth.setup.ts'

/** The steps of Install. Every command in them must parse, and use only options that its program has. */
async function install(
  platform: Platform,
  places: JsonObject,
  rest: Partial<Config> = {},
  target: DownloadFormatId = 'helm',
) {
  const version = await loadChartOfMinor('0.36')
  if (!version) throw new Error('no chart')
  const config: Config = {
    ...defaultConfig,
    chart: '0.36',
    release: { name: 'dev', namespace: 'team', isUpgrade: false },
    cluster: { ...defaultConfig.cluster, platform },
    overrides: nestedValues(places),
    ...rest,
  }
  const view = derive(config, version, { setUps })
  const wanted = { ...view, config, setUps, chart: '0.36.1', files: ['values.yaml'], hasSecrets: false }
  const steps = buildInstallSteps(getDownloadFormat(target), wanted)
  const remedies = steps
    .flatMap((step) => step.checklist ?? [])
    .flatMap((row) => row.remedies)
    .flatMap(({ alternatives }) => alternatives.map(({ script }) => joinScriptParts(script)))
  const texts = [...steps.map(({ script }) => joinScriptParts(script)), ...remedies]
  const calls = runCommands(texts)
  expect(calls.flatMap(callFaults)).toEqual([])
  return {
    ids: steps.map(({ id }) => id),
    checks: view.manualHostChecks.map(({ id }) => id),
    findings: view.findings,
    calls: calls.map(({ program, args }) => [program, ...args].join(' ')),
    text: texts.join('\n'),
  }
}

const isolated = { 'policies.networkPolicy.enabled': true }

test.each<[Platform, string, string]>([
  ['eks', 'warning', 'aws eks update-addon'],
  ['eks', 'warning', 'enable-network-policy-controller=true'],
  ['gke', 'warning', '--enable-network-policy'],
  ['aks', 'warning', '--network-dataplane=cilium'],
  ['kind', 'info', 'echo BLOCKED'],
])('network policies on %s: %s, and a step with %s', async (platform, severity, part) => {
  const { ids, findings, text } = await install(platform, isolated)
  expect(findings.find(({ rule }) => rule === 'netpol-cni')?.severity).toBe(severity)
  expect(text).toContain(part)
  expect(ids.slice(-3)).toEqual(['see', 'enforcement', 'connect'])
})

test('the test connects before the policy exists, and deletes its namespace last', async () => {
  const { calls } = await install('kind', isolated)
  const verbs = calls.filter((call) => call.includes('network-policy-test')).map((call) => call.split(' ')[1])
  expect(verbs.join(' ')).toBe('create create create expose exec create exec delete')
})

test('confirming enforcement ends the warning', async () => {
  const { checks } = await install('eks', isolated)
  const { findings } = await install('eks', isolated, { confirmedChecks: checks })
  expect(findings.map(({ rule }) => rule)).not.toContain('netpol-cni')
})

const s3 = (url: string, rest: JsonObject = {}): JsonObject => ({
  'snapshots.auto': { schedule: '0 3 * * *', storage: { type: 's3', s3: { url, ...rest } } },
})
const irsa = {
  'controlPlane.advanced.serviceAccount': { annotations: { 'eks.amazonaws.com/role-arn': 'a' } },
}

test.each<[string, Platform, JsonObject, string]>([
  ['no Secret', 'eks', s3('s3://saves/dev'), 'bucket/saves snapshot-role/saves'],
  ['a Secret', 'eks', s3('s3://saves', { credential: { secretName: 'aws' } }), 'bucket/saves'],
  ['a key in the address', 'eks', s3('s3://saves?access-key-id=YQ=='), 'bucket/saves'],
  ['IRSA', 'eks', { ...s3('s3://saves'), ...irsa }, 'bucket/saves software/snapshot-identity'],
  ['another cloud', 'gke', s3('s3://saves'), 'bucket/saves software/snapshot-identity'],
  ['another provider', 'eks', s3('s3://saves?url=YQ=='), 'software/snapshot-identity'],
])('snapshots in S3 with %s', async (_, platform, places, expected) => {
  const { checks } = await install(platform, places)
  expect(checks.filter((id) => /bucket|snapshot/.test(id)).join(' ')).toBe(expected)
})

test('the backup job needs a role although the control plane has a key', async () => {
  const { checks } = await install('eks', {
    'controlPlane.backingStore.etcd.deploy.enabled': true,
    'controlPlane.statefulSet.env': [{ name: 'AWS_ACCESS_KEY_ID', value: 'a' }],
    'experimental.deploy.host.manifestsTemplate': buildBackupJobManifest({
      ...defaultBackupJob,
      storage: 's3',
      bucket: 's3://saves',
      secret: '',
    }),
  })
  expect(checks).toContain('snapshot-role/saves')
})

test('the role is for the account of the control plane, and writes only to its folder', async () => {
  const { text } = await install('eks', {
    ...s3('s3://saves/dev/'),
    'controlPlane.advanced.serviceAccount.name': 'own',
  })
  expect(text).toContain('"Resource":"arn:aws:s3:::saves/dev/*"')
  expect(text).toContain('--service-account-name=own')
})

test('the host path mapper is installed after the virtual cluster, unless it is central', async () => {
  const own = await install('kind', { 'controlPlane.hostPathMapper.enabled': true })
  expect(own.ids.slice(-3)).toEqual(['see', 'mapper', 'connect'])
  expect(own.calls.find((call) => call.startsWith('helm upgrade vcluster-hpm'))).toMatch(
    /--namespace=team --set-string=VclusterReleaseName=dev$/,
  )
  const central = await install('kind', { 'controlPlane.hostPathMapper': { enabled: true, central: true } })
  expect(central.ids).not.toContain('mapper')
  expect(central.checks).toContain('software/central-mapper')
})

test.each(endsOf(chartMinorsNewestFirst))(
  'in %s, only the central mapper is marked as licensed',
  async (minor) => {
    const marked = (await loadChartOfMinor(minor))?.catalog.pro.filter((path) =>
      path.includes('hostPathMapper'),
    )
    expect(marked).toEqual(['controlPlane.hostPathMapper.central'])
  },
)

test.each([
  ['deletion.auto.afterInactivity', true],
  ['sleep.auto.afterInactivity', false],
])('%s needs the agent: %s', async (path, isNeeded) => {
  const { checks } = await install('kind', { [path]: '24h' })
  expect(checks.includes('software/platform-agent')).toBe(isNeeded)
})

test.each([true, false])('Standalone with a licensed feature besides the store: %s', async (isLicensed) => {
  const places = {
    'controlPlane.standalone.enabled': true,
    'privateNodes.enabled': true,
    'controlPlane.advanced.kubeVip.enabled': isLicensed,
  }
  const { text } = await install('other', places, {}, 'standalone')
  expect(text.includes('--platform-access-key')).toBe(isLicensed)
})
