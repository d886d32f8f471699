import { expect, test } from 'vitest'
import { getDownloadFormat } from '../../../core/exchange/installers/index.ts'
import { buildInstallSteps } from '../../../core/exchange/installers/shared/install.ts'
import { defaultConfig, type JsonObject, chartMinorsNewestFirst, type Config } from '../../../core/index.ts'
import { joinScriptParts } from '../../../core/text/shell/script.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import { clicked, controlsOf, faultsOf, firstVisit, typed, viewOf } from '../../actions/wander.fixture.ts'
import { setUps } from '../../set-ups/index.ts'
import { buildAdministratorsLens } from './administrators.ts'
import { apiServerArgsPath } from './flags.ts'
import { filledIn } from './access.fixture.ts'
import { endsOf } from '../../../testing/test-depth.setup.ts'

const provider = {
  'Issuer URL': 'https://login.example.com',
  'Client ID': 'shop',
  'Group of administrators': 'platform: team',
}

const signedIn = (config: Config): Config => filledIn(clicked(config, 'oidc: on', 'oidc-ca: on'), provider)

test.each(endsOf(chartMinorsNewestFirst))('sign-in and audit log add no fault in %s', (chart) => {
  const plain = { ...defaultConfig, chart }
  for (const answer of ['metadata', 'own'])
    expect(faultsOf(clicked(signedIn(plain), `audit-log: ${answer}`))).toEqual(faultsOf(plain))
})

test('issuer and client are values to fill in', () => {
  const on = clicked(firstVisit(), 'oidc: on')
  expect(viewOf(on).valuesToFill.map(({ title }) => title)).toEqual(['Issuer URL', 'Client ID'])
  expect(
    viewOf(on).findings.filter(({ severity, isValueToFill }) => severity !== 'info' && !isValueToFill),
  ).toEqual([])
  expect(viewOf(filledIn(on, provider)).valuesYaml).not.toContain('TO FILL IN')
})

test('the order does not matter, and each leaves the other alone', () => {
  const start = firstVisit()
  const both = signedIn(clicked(start, 'audit-log: own'))
  expect(clicked(signedIn(start), 'audit-log: own').overrides).toEqual(both.overrides)
  expect(clicked(both, 'oidc: off', 'audit-log: off').overrides).toEqual(start.overrides)
  expect(clicked(both, 'oidc: off', 'audit-log: off', 'oidc: on').overrides).toEqual(
    signedIn(start).overrides,
  )
  expect(clicked(signedIn(start), 'oidc: off', 'audit-log: own', 'oidc: on').overrides).toEqual(
    both.overrides,
  )
})

test('audit events bypass the logger of vCluster only as root', () => {
  const flagsOf = (config: Config) =>
    (getDottedValue(config.overrides, apiServerArgsPath) as string[]).slice(1)
  const nonRoot = (config: Config) =>
    typed(config, 'controlPlane.statefulSet.security.containerSecurityContext.runAsUser', 1000)
  const on = clicked(firstVisit(), 'audit-log: metadata')
  expect(flagsOf(on)).toEqual(['--audit-log-path=/proc/1/fd/1', '--audit-log-maxsize=1000000000'])
  for (const config of [nonRoot(on), clicked(nonRoot(firstVisit()), 'audit-log: metadata')])
    expect(flagsOf(config)).toEqual(['--audit-log-path=-'])
  const saved = {
    ...on,
    overrides: withDottedValue(
      on.overrides,
      apiServerArgsPath,
      getDottedValue(nonRoot(on).overrides, apiServerArgsPath),
    ),
  }
  expect(flagsOf(clicked(saved, 'store: sqlite'))).toEqual(['--audit-log-path=-'])
})

const handWritten = (...extraArgs: readonly string[]): JsonObject => ({
  controlPlane: {
    distro: { k8s: { apiServer: { extraArgs } } },
    statefulSet: {
      persistence: {
        addVolumes: [{ name: 'files', configMap: { name: 'files' } }],
        addVolumeMounts: [{ name: 'files', mountPath: '/etc/kubernetes' }],
      },
    },
  },
})

test('a hand-written audit log is recognised, and its volume goes only if nothing else needs it', () => {
  const audit = ['--audit-policy-file', '/etc/kubernetes/a.yaml', '--audit-log-path=/dev/stdout']
  const tracing = '--tracing-config-file=/etc/kubernetes/t.yaml'
  const alone = { ...defaultConfig, overrides: handWritten(...audit) }
  expect(controlsOf(alone).find(({ name }) => name === 'audit-log')?.chosen).toBe('own')
  expect(clicked(alone, 'audit-log: off').overrides).toEqual({})
  expect(clicked(alone, 'audit-log: metadata', 'audit-log: own').overrides).toEqual(alone.overrides)
  expect(getDottedValue(clicked(alone, 'audit-log: metadata').overrides, apiServerArgsPath)).toContain(
    audit[2],
  )
  const shared = { ...defaultConfig, overrides: handWritten(tracing, ...audit) }
  expect(clicked(shared, 'audit-log: off').overrides).toEqual(handWritten(tracing))
})

test('the binding keeps other manifests and other subjects', () => {
  const lens = buildAdministratorsLens('oidc:')
  const own = '# Ours\nkind: Namespace\nmetadata: {name: a}\n'
  const bound = lens.write(lens.write(own, 'a'), 'b #')
  expect([lens.read(bound), lens.write(bound, undefined)]).toEqual(['b #', own])
  const subjects = '[{kind: User, name: ada}, {kind: Group, name: "oidc:ops"}]'
  const binding = `kind: ClusterRoleBinding\nroleRef: {name: cluster-admin}\nsubjects: ${subjects}`
  expect(lens.read(binding)).toBe('ops')
  expect(lens.write(binding, undefined)).toMatch(/name: ada\n$/)
})

test('Install creates both ConfigMaps first, and takes the CA for users from the host cluster', () => {
  const config = clicked(signedIn(firstVisit()), 'audit-log: own')
  const steps = buildInstallSteps(getDownloadFormat('helm'), {
    ...viewOf(config),
    config,
    chart: '0.36.1',
    files: [],
    hasSecrets: false,
    setUps,
  })
  const scripts = new Map(steps.map(({ id, script }) => [id, joinScriptParts(script)]))
  expect(scripts.get('prepare')).toMatch(/create namespace.*=audit-policy\.yaml.*=oidc-ca\.crt/s)
  expect(steps.slice(-2).map(({ id }) => id)).toEqual(['users', 'connect'])
  expect(scripts.get('users')).toMatch(/secret\/vc-my-vcluster.*cluster-ca\.crt &&/s)
  expect(scripts.get('users')).toContain('--exec-arg=--oidc-issuer-url=https://login.example.com')
})
