import { expect, test } from 'vitest'
import { nestedValues } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import {
  applyPatch,
  defaultConfig,
  type JsonObject,
  emptyStartingPoint,
  type ConfigPatch,
  type Config,
} from '../../../core/index.ts'
import { listRequiredCharts } from '../../actions/perform.ts'
import { environment, clicked, firstVisit, inputOf } from '../../actions/wander.fixture.ts'
import { getDottedValue } from '../../form/conditions.ts'
import { hasDisruptionBudgets } from '../high-availability/budgets.ts'
import { distributionQuestion, describeDistroAndVersion, findOlderChartObstacleId } from './distribution.ts'
import { chartAndDistroQuestion } from './version.ts'

const file = (settings: JsonObject, patch: ConfigPatch = {}): Config =>
  applyPatch(defaultConfig, { start: emptyStartingPoint, overrides: nestedValues(settings), ...patch })
const running = (chart: string, values: JsonObject = {}): ConfigPatch => ({
  chart,
  cluster: { previous: { chart, values } },
})

test.each([
  [['distro: k3s'], 'k3s@0.32'],
  [['chart: 0.30', 'distro: k3s'], 'k3s@0.30'],
  [['chart: 0.36', 'distro: k3s', 'distro: k8s'], 'k8s@0.36'],
  [['chart: 0.30', 'distro: k0s', 'distro: k3s'], 'k3s@0.30'],
  [['chart: 0.30', 'distro: k3s', 'distro: k0s', 'distro: k3s'], 'k3s@0.30'],
  // The user has chosen these charts, so they stay.
  [['distro: k3s', 'chart: 0.30', 'distro: k8s'], 'k8s@0.30'],
  [['distro: k3s', 'chart: 0.30', 'chart: 0.32', 'distro: k8s'], 'k8s@0.32'],
])('%j gives %s', (clicks, answer) =>
  expect(chartAndDistroQuestion.read(inputOf(clicked(file({}), ...clicks)))).toBe(answer),
)

test('only the chosen distribution has settings', () => {
  const k0s = clicked(file({ 'controlPlane.distro.k8s.image.tag': 'v1.30.2' }), 'distro: k3s', 'distro: k0s')
  expect(k0s.overrides).toEqual(nestedValues({ 'controlPlane.distro.k0s.enabled': true }))
  expect(distributionQuestion.read(inputOf(k0s))).toBe('k0s')
  expect(distributionQuestion.answers(inputOf(k0s)).map(({ value }) => value)).toEqual(['k8s', 'k3s', 'k0s'])
})

test('an action names every chart that it reads', () => {
  const config = clicked(file({}), 'chart: 0.36')
  expect([
    listRequiredCharts(config, { type: 'answer', question: 'distro', answer: 'k3s' }),
    listRequiredCharts(config, { type: 'edit', patch: () => ({ chart: '0.30' }) }),
    listRequiredCharts(config, { type: 'fix', patch: { chart: 'mine@1.0' } }),
    listRequiredCharts(config, { type: 'edit', patch: {} }),
    listRequiredCharts(config, { type: 'answer', question: 'store', answer: 'sqlite' }),
  ]).toEqual([...['0.32', '0.30', 'mine@1.0'].map((chart) => ['0.36', chart, defaultConfig.chart]), [], []])
})

test.each([
  ['policies.networkPolicy.workload.ingress', [{}], false],
  ['my.typo', true, true],
  ['privateNodes.enabled', true, true],
  ['controlPlane.standalone.enabled', true, true],
  ['controlPlane.backingStore.etcd.external.enabled', true, true],
])('on an older chart, %s stays only if its error must be seen', (path, value, stays) => {
  const write = (config: Config) =>
    chartAndDistroQuestion.applyAnswer(inputOf(config), 'k8s@0.24', environment)
  expect(getDottedValue(write(file({ [path]: value })).overrides, path) !== undefined).toBe(stays)
})

test('a running cluster loses no setting on an older chart', () => {
  const gateway = clicked(file({}), 'api-access: gateway').overrides
  const config = applyPatch(file({}, running('0.38', gateway)), { overrides: gateway })
  expect(clicked(config, 'chart: 0.30').overrides).toEqual(gateway)
  expect(clicked(applyPatch(file({}), { overrides: gateway }), 'chart: 0.37').overrides).toEqual(gateway)
})

test.each(['on', 'off'])('disruption budgets stay %s on another chart', (answer) => {
  const config = clicked(firstVisit(), `disruption-budgets: ${answer}`, 'chart: 0.30')
  expect(hasDisruptionBudgets(config.overrides)).toBe(answer === 'on')
})

test.each([
  [file({}), null],
  [file({}, running('0.32')), null],
  [file({}, running('0.33')), 'downgrade'],
  [file({}, { release: { isUpgrade: true } }), 'downgrade'],
  [file({ 'controlPlane.standalone.enabled': true }), 'no-host'],
])('chart 0.32 is an option unless it is a downgrade, or there is no host cluster (%#)', (config, obstacle) =>
  expect(findOlderChartObstacleId('0.32', config)).toBe(obstacle),
)

test.each([
  [
    { 'controlPlane.distro.k8s.version': 'v1.29.4', 'controlPlane.distro.k8s.image.tag': 'v1.30.2' },
    'k8s 1.29',
  ],
  [{ 'controlPlane.distro.k8s.image.tag': 'v10.30.2' }, 'k8s 10.30'],
  [{ 'controlPlane.distro.k3s.enabled': true, 'controlPlane.distro.k3s.image.tag': '' }, 'k3s'],
])('%j is listed as %s', (settings, text) =>
  expect(describeDistroAndVersion(inputOf(file(settings, { chart: '0.30' })))).toBe(text),
)
