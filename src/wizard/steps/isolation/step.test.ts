import { describe, expect, test } from 'vitest'
import {
  applyPatch,
  defaultConfig,
  getAtPath,
  isMinorAtLeast,
  type Json,
  type JsonObject,
  mergeValuesInOrder,
  chartMinorsNewestFirst,
  type Edit,
  type Config,
  type Platform,
} from '../../../core/index.ts'
import { enforcementCheckId } from '../../../core/cluster/needs/enforcement.ts'
import { getDottedValue } from '../../form/conditions.ts'
import { readDottedList, getNetworkPolicyPaths, defaultBlockedRanges } from './network.ts'
import { buildQuotaAmountLens, quotaAmountsPath, defaultQuota } from './quota.ts'
import { acted, clicked, viewOf } from '../../actions/wander.fixture.ts'
import { hasQuota } from './policies.ts'
import { allPresets } from '../start/presets.ts'
import { generateStartingPointFile } from '../start/write.ts'
import { summariseIsolation } from './step.ts'
import { endsOf, pairwise, sampleOf } from '../../../testing/test-depth.setup.ts'
import { listAllowedNamespaces, buildNamespacesLens } from './namespace-rules.ts'

function start(presetId: string, chart: string, platform: Platform | null, more: JsonObject = {}): Config {
  const cluster = { platform, nodes: 30, zones: 3, licence: 'paid' } as const
  const config = applyPatch(defaultConfig, { chart, cluster, confirmedChecks: [enforcementCheckId] })
  return applyPatch(config, {
    overrides: mergeValuesInOrder([
      generateStartingPointFile({ presetId, presetOptions: [] }, config).values,
      more,
    ]),
  })
}

const distrusting = (config: Config): Config =>
  acted(config, { type: 'answer', question: 'hardening', answer: 'on' })
const put = (path: string, value: Json): Edit => ({ op: 'set', path: path.split('.'), value })
const need = (config: Config, ...edits: readonly Edit[]): Config =>
  acted(config, { type: 'field', edits: () => edits })

const summary = (config: Config): string => summariseIsolation(viewOf(config), config)

const isolated = (platform: Platform): Config => distrusting(start('ha', defaultConfig.chart, platform))

const identity = (isOn: boolean): Edit => put('sync.toHost.serviceAccounts.enabled', isOn)

const faults = (config: Config): readonly string[] => {
  const { findings, helmRejections } = viewOf(config)
  return [
    ...helmRejections.map(({ message }) => message),
    ...findings.filter(({ severity }) => severity !== 'info').map(({ rule }) => rule),
  ]
}
const newFaults = (before: Config, after: Config): readonly string[] => {
  const known = faults(before)
  return faults(after).filter((fault) => !known.includes(fault))
}

const replicated = (from: string): Edit =>
  put('networking.replicateServices.fromHost', [{ from, to: 'default/db' }])
const needs: readonly Edit[] = [
  put('sync.toHost.ingresses.enabled', true),
  put('sync.fromHost.storageClasses.enabled', true),
  put('sync.fromHost.nodes.enabled', true),
  put('sync.fromHost.nodes.selector.all', true),
  put('integrations.metricsServer.enabled', true),
  replicated('shared/postgres'),
]

const allowFrom = put(
  'policies.networkPolicy.workload.ingress',
  buildNamespacesLens('from').write([], 'traefik') ?? [],
)

describe('hardened shared nodes', () => {
  const platforms = [null, 'eks', 'gke', 'aks', 'openshift', 'bare-metal', 'kind'] as const
  const points = allPresets.filter(
    ({ deploymentMode, id }) => deploymentMode === undefined && id !== 'own-nodes',
  )
  const cases = pairwise(points, platforms, ['0.25', '0.30', '0.31', defaultConfig.chart])
    .filter(([{ minChartMinor = '0.20' }, , chart]) => isMinorAtLeast(chart, minChartMinor))
    .map(([{ id }, platform, chart]) => ({ id, platform, chart }))

  test.each(sampleOf(cases, 11))(
    'leaves only the Ingress controller to name, for $id on $platform with $chart',
    ({ id, platform, chart }) => {
      const plain = start(id, chart, platform)
      const before = applyPatch(plain, { edits: needs })
      const after = distrusting(before)
      const expected = isMinorAtLeast(chart, '0.31') ? ['isolation-blocks-ingress'] : []
      expect([platform, ...newFaults(before, after)]).toEqual([platform, ...expected])
      expect(need(distrusting(plain), ...needs).overrides).toEqual(after.overrides)
      expect(newFaults(before, applyPatch(after, { edits: expected.map(() => allowFrom) }))).toEqual([])
    },
  )

  test('before 0.25, warns only about needs that the chart has no exceptions for', () => {
    const plain = start('ha', '0.24', 'eks')
    expect(newFaults(plain, distrusting(plain))).toEqual([])
    const before = applyPatch(plain, { edits: needs })
    expect(newFaults(before, distrusting(before)).toSorted()).toEqual([
      'isolation-blocks-host-service',
      'isolation-blocks-metrics',
    ])
  })

  test.each<JsonObject>([
    { controlPlane: { service: { spec: { type: 'NodePort' } } } },
    { controlPlane: { service: { spec: { type: 'LoadBalancer' } } } },
    { controlPlane: { statefulSet: { resources: { requests: { cpu: '12000m' } } } } },
    { controlPlane: { statefulSet: { persistence: { volumeClaim: { size: '200Gi' } } } } },
    { controlPlane: { backingStore: { etcd: { deploy: { enabled: true } } } } },
  ])('leaves room for %j', (values) => {
    const before = start('try-out', defaultConfig.chart, null, values)
    expect(newFaults(before, distrusting(before))).toEqual([])
  })

  test('is summarised', () => {
    const before = start('ha', defaultConfig.chart, null, { policies: { podSecurityStandard: 'baseline' } })
    expect(summary(distrusting(before))).toBe('Quota, restricted, network, no internet')
    expect(summary(defaultConfig)).toBe('None')
  })
})

test.each(endsOf(chartMinorsNewestFirst))('knows the defaults of %s', (chart) => {
  const { effectiveValues } = viewOf(applyPatch(defaultConfig, { chart }))
  expect(getDottedValue(effectiveValues, quotaAmountsPath)).toMatchObject(defaultQuota)
  expect(getDottedValue(effectiveValues, `${getNetworkPolicyPaths(chart).publicEgress}.except`)).toEqual(
    defaultBlockedRanges,
  )
})

describe('switches', () => {
  const before = applyPatch(start('ha', defaultConfig.chart, 'eks'), { edits: needs })

  test.each(['quota', 'default-limits', 'network-isolation'])('take back what they wrote: %s', (which) => {
    const plain = which === 'network-isolation' ? before : start('ha', defaultConfig.chart, 'eks')
    const on = clicked(plain, `${which}: on`)
    expect(on.overrides).not.toEqual(plain.overrides)
    expect(clicked(on, `${which}: off`).overrides).toEqual(plain.overrides)
  })

  test('keep a typed limit that equals the one they would write', () => {
    const overrides = {
      controlPlane: { backingStore: { etcd: { deploy: { enabled: true } } } },
      policies: { limitRange: { enabled: true } },
    }
    const limit = 'controlPlane.backingStore.etcd.deploy.statefulSet.resources.limits.memory'
    const after = need({ ...defaultConfig, overrides }, put(limit, '2Gi'))
    expect(after.overrides).toHaveProperty(limit, '2Gi')
  })

  test('default limits do not bring a quota', () => {
    const after = clicked(before, 'default-limits: on')
    expect(hasQuota(after, viewOf(after))).toBe(false)
  })

  test('set the numbers and namespaces of the user aside while they are off, without a warning', () => {
    const on = applyPatch(distrusting(before), { edits: [allowFrom] })
    const off = clicked(on, 'network-isolation: off', 'quota: off')
    expect(newFaults(before, off)).toEqual([])
    expect(distrusting(off).overrides).toEqual(on.overrides)
  })
})

describe('under network isolation', () => {
  const { workloadEgress, publicEgress } = getNetworkPolicyPaths(defaultConfig.chart)
  const except = `${publicEgress}.except`
  const admitted = ({ overrides }: Config) =>
    listAllowedNamespaces(readDottedList(overrides, workloadEgress ?? ''), 'to')

  test('the exception follows a replicated Service, but not into the namespace of the release', () => {
    const renamed = need(need(isolated('kind'), replicated('d/main')), replicated('db/main'))
    expect(admitted(renamed)).toEqual(['db'])
    expect(admitted(need(renamed, replicated(`${renamed.release.namespace}/main`)))).toEqual([])
  })

  test.each([
    ['eks', ['169.254.169.254/32']],
    ['gke', []],
  ] as const)('cloud identity gets the addresses that it needs on %s', (platform, closed) => {
    const on = need(clicked(isolated(platform), 'internet-access: on'), identity(true))
    expect(readDottedList(viewOf(on).effectiveValues, except)).toEqual([...defaultBlockedRanges, ...closed])
    expect(readDottedList(need(on, identity(false)).overrides, except)).toEqual([
      ...defaultBlockedRanges,
      '169.254.0.0/16',
    ])
  })
})

test('the list of namespaces keeps rules that say more, and leaves no rule that admits everyone', () => {
  const lens = buildNamespacesLens('from')
  const peer = { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'a' } } }
  const own = [{ from: [peer], ports: [{ port: 80 }] }, { from: [{ ...peer, podSelector: {} }] }, {}]
  const rules = lens.write(own, 'b, c b')
  expect(lens.read(rules)).toBe('b, c')
  expect(lens.write(rules, undefined)).toEqual(own)
  expect(lens.write([{ from: [peer] }], '')).toBeUndefined()
  expect([lens.findValidationError?.('a, b'), lens.findValidationError?.('a, B_')]).toEqual([
    null,
    '"B_" is not the name of a namespace.',
  ])
})

const withBalancers = (config: Config, count: string): Config => {
  const amounts = buildQuotaAmountLens('services.loadbalancers').write(
    getDottedValue(config.overrides, quotaAmountsPath),
    count,
  )
  return need(config, put(quotaAmountsPath, amounts ?? {}))
}

describe('a number of the quota', () => {
  const cpu = buildQuotaAmountLens('requests.cpu')

  test('takes its limit along, in both directions', () => {
    const raised = cpu.write(undefined, '160')
    expect(raised).toEqual({ 'requests.cpu': 160, 'limits.cpu': 320 })
    expect(cpu.write(raised, '4')).toEqual({ 'requests.cpu': 4 })
    expect(cpu.write(raised, undefined)).toBeUndefined()
    expect(buildQuotaAmountLens('requests.memory').write({}, '64Gi')).toHaveProperty(
      ['limits.memory'],
      '128Gi',
    )
  })

  test('keeps a limit of the user unless the request passes it', () => {
    expect(cpu.write({ 'limits.cpu': 50 }, '16')).toHaveProperty(['limits.cpu'], 50)
    expect(cpu.write({ 'limits.cpu': 12 }, '16')).toHaveProperty(['limits.cpu'], 32)
    expect(cpu.write({ 'limits.cpu': null }, '16')).toHaveProperty(['limits.cpu'], null)
  })

  test('for load balancers takes their node ports along, and those of the API', () => {
    const three = withBalancers(isolated('eks'), '3')
    const configs = [
      isolated('eks'),
      three,
      clicked(three, 'api-access: load-balancer'),
      withBalancers(three, '0'),
    ]
    const ports = configs.map((config) =>
      getAtPath(viewOf(config).effectiveValues, [...quotaAmountsPath.split('.'), 'services.nodeports']),
    )
    expect(ports).toEqual([2, 6, 5, 0])
  })

  test('for pods raises what each pod takes by default', () => {
    expect(buildQuotaAmountLens('count/pods').write({}, '100')).toMatchObject({
      'limits.cpu': 100,
      'limits.memory': '50Gi',
      'requests.ephemeral-storage': '300Gi',
      'limits.ephemeral-storage': '800Gi',
    })
  })
})
