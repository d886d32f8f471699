import { expect, test } from 'vitest'
import { nestedValues } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import {
  applyPatch,
  disruptionBudgetComponents,
  buildDisruptionBudgetManifest,
  defaultConfig,
  type JsonObject,
  emptyStartingPoint,
} from '../../../core/index.ts'
import { clicked, inputOf, typed } from '../../actions/wander.fixture.ts'
import { getDottedValue } from '../../form/conditions.ts'
import { describePartialBudgets, disruptionBudgetsSwitch } from './budgets.ts'

const budget = 'controlPlane.advanced.podDisruptionBudget'
const manifests = 'experimental.deploy.host.manifestsTemplate'
const dns = (replicas: number) => ({ 'controlPlane.coredns.deployment.replicas': replicas })
const etcd = { 'controlPlane.backingStore.etcd.deploy.enabled': true }
const usual = { enabled: true, maxUnavailable: 1 }
const mine = 'kind: ConfigMap\nmetadata: {name: mine}\n'

const file = (chart: string, settings: JsonObject) =>
  applyPatch(defaultConfig, { chart, start: emptyStartingPoint, overrides: nestedValues(settings) })

test.each<[string, JsonObject, JsonObject | undefined, string[]]>([
  ['0.31', dns(1), usual, []],
  ['0.30', {}, undefined, ['vcluster']],
  ['0.38', { ...etcd, ...dns(2) }, usual, ['vcluster-etcd', 'coredns']],
  ['0.22', { ...etcd, ...dns(2) }, undefined, ['vcluster', 'vcluster-etcd', 'coredns']],
  ['0.21', dns(2), undefined, ['vcluster']],
  ['0.38', { ...dns(2), 'privateNodes.enabled': true }, usual, []],
  ['0.38', { [`${budget}.minAvailable`]: 2 }, { enabled: true, minAvailable: 2 }, []],
  ['0.38', { [`${budget}.maxUnavailable`]: 2 }, { enabled: true, maxUnavailable: 2 }, []],
])('on %s with %j, the switch writes the budgets that can work', (chart, settings, own, apps) => {
  const on = clicked(file(chart, { ...settings, [manifests]: mine }), 'disruption-budgets: on')
  const added = disruptionBudgetComponents
    .filter((app) => apps.includes(app))
    .map(buildDisruptionBudgetManifest)
  expect(getDottedValue(on.overrides, budget)).toEqual(own)
  expect(getDottedValue(on.overrides, manifests)).toBe([mine, ...added].join('---\n'))
  expect(disruptionBudgetsSwitch.read(inputOf(on))).toBe('on')
  const off = clicked(applyPatch(on, { aside: [] }), 'disruption-budgets: off')
  expect([budget, manifests].map((path) => getDottedValue(off.overrides, path))).toEqual([undefined, mine])
})

test.each<[JsonObject, string, number | undefined, JsonObject]>([
  [{ maxUnavailable: 1 }, 'minAvailable', 2, { maxUnavailable: 1, minAvailable: 2 }],
  [usual, 'maxUnavailable', undefined, { enabled: true }],
  [{ enabled: true, minAvailable: 2 }, 'maxUnavailable', 1, { ...usual, minAvailable: 2 }],
  [
    { enabled: true, minAvailable: 2, maxUnavailable: 3 },
    'minAvailable',
    undefined,
    { ...usual, maxUnavailable: 3 },
  ],
])('in %j, typing %s changes no other limit', (before, key, value, after) =>
  expect(
    getDottedValue(typed(file('0.38', { [budget]: before }), `${budget}.${key}`, value).overrides, budget),
  ).toEqual(after),
)

const etcdBudget = buildDisruptionBudgetManifest('vcluster-etcd')

test.each<{ about: string; settings: JsonObject; text: string | null }>([
  { about: 'none', settings: {}, text: null },
  { about: 'one for etcd', settings: { [manifests]: etcdBudget }, text: 'etcd only' },
  { about: 'both', settings: { [manifests]: etcdBudget, [budget]: usual }, text: null },
  {
    about: 'both, but two CoreDNS pods',
    settings: { [manifests]: etcdBudget, [budget]: usual, ...dns(2) },
    text: 'Control plane and etcd only',
  },
  {
    about: "the chart's, and the user's own for etcd",
    settings: { [manifests]: etcdBudget.replace('maxUnavailable: 1', 'minAvailable: 2'), [budget]: usual },
    text: null,
  },
])('the components are named if only some have a budget: $about', ({ settings, text }) =>
  expect(describePartialBudgets(inputOf(file('0.38', { ...etcd, ...settings })))).toBe(text),
)
