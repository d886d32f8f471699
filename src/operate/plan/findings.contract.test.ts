import { expect, test } from 'vitest'
import type { Finding } from '../../core/checks/engine/rule.ts'
import { nestedValues } from '../../core/cluster/changes/rendered-release.fixture.ts'
import type { RenderedRelease } from '../../core/cluster/changes/rendered-release.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { wordsIn } from '../runbook/stores/stand-ins.fixture.ts'
import { blocksOfStep, type End, planBetween } from './plan-between.fixture.ts'
import type { Plan } from './plan.ts'

const [logging, telemetry] = [
  ['logging', 'encoding'],
  ['telemetry', 'enabled'],
]

const finding = (rule: string, severity: Finding['severity'], more: Partial<Finding> = {}): Finding => ({
  rule,
  severity,
  title: rule,
  why: '',
  docs: [],
  message: `About ${rule}.`,
  paths: [],
  ...more,
})
const removable = (rule: string, severity: Finding['severity'], path: readonly string[]): Finding =>
  finding(rule, severity, {
    paths: [path],
    fix: { kind: 'safe', title: 'Remove it', patch: { edits: [{ op: 'unset', path }] } },
  })

/** A plan for a team whose rules have exactly these findings. */
const planFinding = (from: End, to: End, findingsOf: (state: RenderedRelease) => readonly Finding[]) =>
  planBetween(from, to, 'helm', undefined, undefined, {
    getLintEnvironment: (state) => ({
      rulesToRun: [],
      team: { rules: [], applyToFindings: () => ({ findings: findingsOf(state), accepted: [] }) },
    }),
  })
const inChart =
  (minor: string, ...findings: readonly Finding[]) =>
  ({ catalog, overrides }: RenderedRelease): readonly Finding[] =>
    findings.filter(
      ({ paths }) =>
        catalog.minor === minor && paths.every((path) => getAtPath(overrides, path) !== undefined),
    )

/** The steps before the first command. */
const firstSteps = ({ steps }: Plan): readonly string[] =>
  steps
    .map(({ id }) => id)
    .join(' ')
    .replace(/ ?check .*/, '')
    .split(' ')
    .filter(Boolean)
const wordsOf = (plan: Plan, step: string): string => wordsIn(blocksOfStep(plan, step))

test.each(['0.35', '0.36'])('an error of %s that no fix removes stops the plan', async (minor) => {
  const plan = await planFinding(
    ['0.34', {}],
    ['0.36', {}],
    inChart(minor, finding('team', 'error'), finding('other', 'warning')),
  )
  expect(plan).toMatchObject({
    upgrades: [],
    steps: [
      { id: 'fix-running', title: expect.stringContaining(minor), blocks: [{}, { items: ['About team.'] }] },
    ],
  })
})

const json: JsonObject = { logging: { encoding: 'json' } }
const both: JsonObject = { ...json, telemetry: { enabled: false } }

test('the plan corrects what the new version rejects, and leaves errors of new settings to the reader', async () => {
  const findings = inChart('0.36', removable('old', 'error', logging), removable('new', 'error', telemetry))
  const plan = await planFinding(['0.35', json], ['0.36', both], findings)
  expect(firstSteps(plan)).toEqual(['fix-errors', 'correct-1'])
  expect(wordsOf(plan, 'fix-errors')).toBe('About new.')
  expect(plan.to.overrides).toEqual({ telemetry: { enabled: false } })
  expect(plan.upgrades).toHaveLength(1)
})

test('an error that a correction removes is not listed again', async () => {
  const error = { ...removable('old', 'error', logging), paths: [logging, telemetry] }
  expect(firstSteps(await planFinding(['0.35', both], ['0.36', both], inChart('0.36', error)))).toEqual([
    'correct-1',
  ])
})

test('each error of the new version gets its own correction', async () => {
  const findings = inChart('0.36', removable('a', 'error', logging), removable('b', 'error', telemetry))
  expect(firstSteps(await planFinding(['0.35', both], ['0.36', both], findings))).toEqual([
    'correct-1',
    'correct-2',
  ])
})

test('an error of the new values is not listed if their effect has a step', async () => {
  const size = 'controlPlane.statefulSet.persistence.volumeClaim.size'
  const error = finding('size', 'error', { paths: [size.split('.'), logging] })
  const plan = await planFinding(
    ['0.36', {}],
    ['0.36', nestedValues({ ...json, [size]: '20Gi' })],
    inChart('0.36', error),
  )
  expect(firstSteps(plan)).toEqual([])
})

test('a warning of a new version names its setting, and orders no edit', async () => {
  const warnings = [
    removable('a', 'warning', logging),
    finding('b', 'warning', {
      paths: [telemetry],
      fix: { kind: 'safe', title: 'Upgrade', patch: { chart: '0.37' } },
    }),
    finding('c', 'warning'),
  ]
  const plan = await planFinding(['0.35', both], ['0.36', both], inChart('0.36', ...warnings))
  expect(plan.steps.find(({ id }) => id === 'warnings')?.title).toMatch(/^Before 0.36/)
  expect(wordsOf(plan, 'warnings')).toMatch(
    /^About a.\nThe setting is logging.encoding.\nAbout b.\n.* telemetry.enabled.\nAbout c.\n.*plan again/,
  )
})

test('a warning of new values alone is reported, but gets no step', async () => {
  const plan = await planFinding(
    ['0.36', {}],
    ['0.36', json],
    inChart('0.36', removable('a', 'warning', logging)),
  )
  expect([plan.findings.warnings.length, wordsOf(plan, 'warnings')]).toEqual([1, ''])
})

test('a pinned image of the running version is corrected, with the reason', async () => {
  const pinned = nestedValues({ 'controlPlane.statefulSet.image.tag': '0.35.3' })
  const plan = await planFinding(['0.35.3', pinned], ['0.36.1', pinned], () => [])
  expect(wordsOf(plan, 'correct-1')).toMatch(/pinned[^]*image.tag: 0.36.1$/)
})

test('an error of a later Kubernetes keeps its fix only if that cannot harm what runs', async () => {
  const [tag, store] = ['controlPlane.distro.k8s.image.tag', 'controlPlane.backingStore.etcd.deploy.enabled']
  const withTag = (version: string) => nestedValues({ ...json, [store]: true, [tag]: version })
  const errors = [removable('a', 'error', logging), removable('b', 'error', store.split('.'))]
  const plan = await planFinding(
    ['0.36', withTag('v1.32.1')],
    ['0.36', withTag('v1.35.0')],
    ({ overrides }) => (JSON.stringify(overrides).includes('v1.34') ? errors : []),
  )
  const words = wordsIn(plan.steps.flatMap(({ blocks }) => blocks))
  expect(words).toContain(`logging.encoding: remove\nAbout b.\nOnly a new virtual cluster can change this`)
})

test.each([
  ['controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas', false],
  ['controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.storageClass', false],
  ['controlPlane.statefulSet.highAvailability.replicas', true],
])('a warning names %s only if a running cluster can change it: %s', async (setting, isNamed) => {
  const values = nestedValues({ 'controlPlane.backingStore.etcd.deploy.enabled': true })
  const { fix: _, ...warning } = removable('a', 'warning', setting.split('.'))
  const plan = await planFinding(['0.35', values], ['0.36', values], ({ catalog }) =>
    catalog.minor === '0.36' ? [warning] : [],
  )
  expect(wordsOf(plan, 'warnings')).toContain(isNamed ? `The setting is ${setting}.` : 'Only a new')
})

test.each([
  { server: 'https://store.data.svc:2379', isNamed: true },
  { server: 'unix:///data/kine.sock', isNamed: false },
])('the backup warns of --etcd-servers=$server: $isNamed', async ({ server, isNamed }) => {
  const values = nestedValues({ 'controlPlane.distro.k8s.apiServer.extraArgs': [`--etcd-servers=${server}`] })
  const plan = await planFinding(['0.35', values], ['0.36', values], () => [])
  expect(wordsOf(plan, 'back-up').includes('keeps its objects at')).toBe(isNamed)
})
