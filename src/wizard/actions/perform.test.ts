import { expect, test } from 'vitest'
import {
  applyPatch,
  defaultConfig,
  emptyStartingPoint,
  type Config,
  type Platform,
} from '../../core/index.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../form/conditions.ts'
import { filledIn } from '../steps/access/access.fixture.ts'
import { proxyUrlInput } from '../steps/start/proxy.ts'
import type { Action } from './action.ts'
import { listSavedAnswers } from './saved-answers.ts'
import type { Question } from './question-input.ts'
import { changeAnswer } from './change-answer.ts'
import { performAction } from './perform.ts'
import {
  acted,
  environment,
  clicked,
  controlsOf,
  faultsOf,
  firstVisit,
  resultOf,
  typed,
  typedText,
  viewOf,
} from './wander.fixture.ts'

const at = ({ overrides }: Config, path: string) => getDottedValue(overrides, path)
const startOf = (config: Config) => controlsOf(config).find(({ name }) => name === 'preset')
const behindProxy = (config: Config): Config => typedText(config, proxyUrlInput, proxyUrlInput.example)
const replicas = 'controlPlane.statefulSet.highAvailability.replicas'

test('the fix for SQLite with several replicas takes NO_PROXY and the volume along', () => {
  const small = typed(behindProxy(clicked(firstVisit(), 'store: sqlite')), replicas, 3)
  const { patch = {} } = viewOf(small).findings.find(({ severity }) => severity === 'error')?.fix ?? {}
  const fixed = acted(small, { type: 'fix', patch })
  expect(JSON.stringify(at(fixed, 'controlPlane.statefulSet.env'))).toContain('my-vcluster-etcd,')
  expect(faultsOf(fixed).filter((rule) => !faultsOf(small).includes(rule))).toEqual([])
})

test('what was set aside returns in the form of the present chart', () => {
  const old = clicked(firstVisit(), 'chart: 0.30', 'network-isolation: on')
  const own = typed(old, 'policies.networkPolicy.outgoingConnections.ipBlock.except', ['10.0.0.0/8'])
  const back = clicked(own, 'network-isolation: off', 'chart: 0.38', 'network-isolation: on')
  expect(resultOf(back)).toEqual(resultOf(clicked(own, 'chart: 0.38')))
  const newer = typed(back, 'policies.networkPolicy.workload.ingress', [{}])
  const off = clicked(newer, 'network-isolation: off', 'chart: 0.30')
  expect(viewOf(clicked(off, 'network-isolation: on')).helmRejections).toEqual([])
  expect(resultOf(clicked(off, 'chart: 0.38', 'network-isolation: on'))).toEqual(resultOf(newer))
})

test('what was set aside gets what a later set-up needs', () => {
  const endpoint = 'controlPlane.backingStore.etcd.external.endpoint'
  const own = typed(clicked(firstVisit(), 'store: external-etcd'), endpoint, 'db.example:2379')
  const back = clicked(behindProxy(clicked(own, 'store: embedded-etcd')), 'store: external-etcd')
  expect(resultOf(back)).toEqual(resultOf(behindProxy(own)))
})

test('a starting point keeps the list items that it did not write', () => {
  const persistence = {
    addVolumes: [{ name: 'mine', configMap: { name: 'mine' } }],
    addVolumeMounts: [{ name: 'mine', mountPath: '/etc/mine' }],
  }
  const extraArgs = [
    '--audit-policy-file=/etc/mine/policy.yaml',
    '--audit-log-path=-',
    '--max-requests-inflight=1',
  ]
  const overrides = {
    controlPlane: { distro: { k8s: { apiServer: { extraArgs } } }, statefulSet: { persistence } },
  }
  const file = { ...defaultConfig, start: emptyStartingPoint, overrides }
  const database = clicked(file, 'preset: own-database')
  expect(faultsOf(database)).not.toContain('flag-file-missing')
  expect(at(database, 'controlPlane.statefulSet.persistence.addVolumes')).toHaveLength(2)
  const flags = at(clicked(file, 'preset: large'), 'controlPlane.distro.k8s.apiServer.extraArgs')
  expect(flags).toEqual(expect.arrayContaining([extraArgs[0], '--max-requests-inflight=800']))
  expect(flags).not.toContain(extraArgs[2])
})

test('a document of a set-up returns beside those that were added since', () => {
  const manifests = 'experimental.deploy.vcluster.manifests'
  const bound = filledIn(clicked(firstVisit(), 'oidc: on'), { 'Group of administrators': 'ops' })
  const own = 'kind: Namespace\nmetadata:\n  name: shop\n'
  const back = clicked(typed(clicked(bound, 'oidc: off'), manifests, own), 'oidc: on')
  expect(at(back, manifests)).toBe(`${own}---\n${at(bound, manifests) as string}`)
})

test.each(['store: sqlite', 'nodes-etcd: if-possible', 'nodes-control-plane: none'])(
  'after "%s", the values are an answer of their own, and the card gives what it says',
  (click) => {
    const own = clicked(firstVisit(), click)
    expect(startOf(own)?.chosen).toBe('own:ha')
    const again = clicked(own, 'preset: try-out', 'preset: ha')
    expect([again, clicked(own, 'preset: ha')].map(resultOf)).toEqual(
      [firstVisit(), firstVisit()].map(resultOf),
    )
    expect(resultOf(clicked(again, 'preset: own:ha'))).toEqual(resultOf(own))
  },
)

const viaDocker = (config: Config): Config =>
  acted(
    clicked(config, 'platform: kind'),
    { type: 'answer', question: 'mode', answer: 'docker' },
    { type: 'answer', question: 'platform', answer: 'eks' },
  )

test.each([[[]], [['preset: try-out']]])('a visit to Docker changes no starting point: %j', (clicks) => {
  const start = clicked(firstVisit(), ...clicks)
  expect(resultOf(viaDocker(start))).toEqual(resultOf(clicked(start, 'platform: eks')))
})

test.each([
  ['size', '50Gi'],
  ['storageClass', 'fast'],
  ['retentionPolicy', 'Delete'],
])('the %s of the volume follows the data to another store', (key, value) => {
  const claim = `statefulSet.persistence.volumeClaim.${key}`
  const etcd = typed(firstVisit(), `controlPlane.backingStore.etcd.deploy.${claim}`, value)
  expect(at(clicked(etcd, 'store: sqlite'), `controlPlane.${claim}`)).toBe(value)
})

test.each([
  ['ha', 'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.enabled', false],
  ['ha', 'controlPlane.coredns.deployment.replicas', 1],
  ['try-out', 'controlPlane.statefulSet.persistence.volumeClaim.enabled', false],
  ['try-out', replicas, 0],
  ['throw-away', 'controlPlane.statefulSet.persistence.volumeClaim.enabled', true],
])('%s does not keep its promise if %s is %s', (preset, path, value) => {
  const chosen = clicked(firstVisit(), `preset: ${preset}`)
  expect(startOf(typed(chosen, path, value))?.chosen).toBe(`own:${preset}`)
})

test('a typed value that equals its default is not kept', () =>
  expect(at(typed(firstVisit(), replicas, 1), replicas)).toBeUndefined())

const flags = 'controlPlane.backingStore.etcd.deploy.statefulSet.extraArgs'
const namesEtcd = (config: Config) =>
  JSON.stringify(at(config, 'controlPlane.statefulSet.env')).includes('-etcd')

test('set-ups follow an edit and a field, but not typed text', () => {
  const before = behindProxy(clicked(firstVisit(), 'store: sqlite'))
  const edits = [buildSetOrUnsetEdit('controlPlane.backingStore.etcd.deploy.enabled', true)]
  const actions: Action[] = [
    { type: 'edit', patch: { edits } },
    { type: 'field', edits: () => [...edits, buildSetOrUnsetEdit(flags, ['--a'])] },
    { type: 'edit-without-follow-ups', patch: () => ({ edits }) },
  ]
  const results = actions.map((action) => acted(before, action))
  expect(results.map(namesEtcd)).toEqual([true, true, false])
  expect(results.map((config) => at(config, flags))).toEqual([undefined, ['--a'], undefined])
})

test('a new name reaches the namespace and the selectors', () => {
  const named = acted(firstVisit(), { type: 'name', name: 'shop' })
  expect(named.release).toMatchObject({ name: 'shop', namespace: 'vcluster-shop' })
  expect(JSON.stringify(named.overrides)).not.toContain('my-vcluster')
})

test('an edit of the chart equals the answer', () =>
  expect(resultOf(acted(firstVisit(), { type: 'edit', patch: { chart: '0.30' } }))).toEqual(
    resultOf(clicked(firstVisit(), 'chart: 0.30')),
  ))

test.each([false, undefined])(
  'a switch that questions depend on is rebased when it is set back to %s',
  (off) => {
    const path = 'controlPlane.coredns.embedded'
    const back = typed(clicked(typed(firstVisit(), path, true), 'failures: two'), path, off)
    expect(resultOf(back)).toEqual(resultOf(clicked(firstVisit(), 'failures: two')))
  },
)

test('the backup job follows the store, also with edits that are no answers', () => {
  const job = clicked(firstVisit(), 'etcd-backups: volume')
  const withEtcd = (config: Config, isOn: boolean) =>
    acted(config, {
      type: 'edit',
      patch: { edits: [buildSetOrUnsetEdit('controlPlane.backingStore.etcd.deploy.enabled', isOn)] },
    })
  const without = withEtcd(job, false)
  expect(JSON.stringify(without.overrides)).toContain('vcluster-sqlite-backup')
  expect(withEtcd(without, true)).toMatchObject({ overrides: job.overrides, aside: job.aside })
})

test('an answer that is given again changes nothing, and each earlier answer is saved once', () => {
  const config = clicked(firstVisit(), 'store: sqlite', 'store: embedded-etcd', 'store: sqlite')
  expect(clicked(config, 'store: sqlite')).toBe(config)
  expect(listSavedAnswers(config, 'store').map(({ answer }) => answer)).toEqual([
    'embedded-etcd',
    'deployed-etcd',
  ])
})

test('the known nodes return with their platform', () => {
  const known = acted(clicked(firstVisit(), 'platform: eks'), {
    type: 'edit',
    patch: { cluster: { nodes: 6, zones: 3 } },
  })
  const back = clicked(known, 'platform: kind', 'platform: eks')
  expect(back.cluster).toMatchObject({ nodes: 6, zones: 3 })
})

test('facts about the host cluster return with the answer that had them', () => {
  const place: Question = {
    id: 'place',
    read: ({ config }) => config.cluster.platform,
    applyAnswer: ({ config }, platform) =>
      applyPatch(config, { cluster: { platform: platform as Platform, nodes: null } }),
  }
  const known = applyPatch(defaultConfig, { cluster: { platform: 'eks', nodes: 6 } })
  const away = changeAnswer(known, place, 'kind', environment)
  expect([away, changeAnswer(away, place, 'eks', environment)].map(({ cluster }) => cluster.nodes)).toEqual([
    null,
    6,
  ])
})

test('after a reload, taking an answer back leaves the chart alone, because the earlier one is not loaded', () => {
  const config = clicked(firstVisit(), 'fips: on', 'chart: 0.33')
  const reloaded = { ...environment, getCatalog: () => environment.getCatalog('0.33') }
  const back = performAction(config, { type: 'answer', question: 'fips', answer: 'off' }, reloaded)
  expect([back.chart, JSON.stringify(back.overrides).includes('fips'), viewOf(back).helmRejections]).toEqual([
    '0.33',
    false,
    [],
  ])
})
