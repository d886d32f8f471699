import { describe, expect, test } from 'vitest'
import {
  applyPatch,
  defaultConfig,
  getAtPath,
  isMinorAtLeast,
  type Json,
  type JsonObject,
  asList,
  chartMinorsNewestFirst,
  type Config,
  type Platform,
} from '../../../core/index.ts'
import { acted, clicked, viewOf, typed, firstVisit } from '../../actions/wander.fixture.ts'
import { isHardened } from './hardening.ts'
import { endsOf } from '../../../testing/test-depth.setup.ts'

const at = (value: Json | undefined, path: string) =>
  getAtPath({ value: value ?? null }, ['value', ...path.split('.')])

const objects = (config: Config, kind: string): readonly JsonObject[] =>
  viewOf(config).manifests.flatMap(({ object }) => (object?.['kind'] === kind ? [object] : []))

/** The egress rules of the policy that selects all workloads. */
const workloadEgress = (config: Config): readonly Json[] =>
  objects(config, 'NetworkPolicy')
    .filter((policy) => JSON.stringify(at(policy, 'metadata.name')).startsWith('"vc-work-'))
    .flatMap((policy) => asList(at(policy, 'spec.egress')))

const numberOf = (address: string): number =>
  address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0)

function contains(range: Json | undefined, address: string): boolean {
  if (typeof range !== 'string' || range.includes(':')) return false
  const [first = '', bits] = range.split('/')
  const offset = numberOf(address) - numberOf(first)
  return offset >= 0 && offset < 2 ** (32 - Number(bits))
}

const reaches = (config: Config, address: string, port: number): boolean =>
  workloadEgress(config).some((rule) => {
    const [peers, ports] = [asList(at(rule, 'to')), asList(at(rule, 'ports'))]
    const admits = (peer: Json): boolean =>
      contains(at(peer, 'ipBlock.cidr'), address) &&
      !asList(at(peer, 'ipBlock.except')).some((range) => contains(range, address))
    return (
      (peers.length === 0 || peers.some(admits)) &&
      (ports.length === 0 || ports.some((candidate) => at(candidate, 'port') === port))
    )
  })

/**
 * The points of the guide's baseline that a config misses. Source: vcluster-docs,
 * security/shared-nodes-hardening.mdx.
 */
function gaps(config: Config): readonly string[] {
  const { effectiveValues } = viewOf(config)
  const isOn = (path: string): boolean => at(effectiveValues, path) === true
  const points = {
    restricted: at(effectiveValues, 'policies.podSecurityStandard') === 'restricted',
    quota: objects(config, 'ResourceQuota').length === 1,
    limits: objects(config, 'LimitRange').length === 1,
    policy: workloadEgress(config).length > 0,
    internet: !reaches(config, '203.0.113.7', 443),
    metadata: !reaches(config, '169.254.169.254', 80),
    tokens: isOn('sync.toHost.pods.useSecretsForSATokens'),
    kubelets: !['byIP', 'byHostname'].some((key) => isOn(`networking.advanced.proxyKubelets.${key}`)),
    images: !isOn('sync.fromHost.nodes.enabled') || isOn('sync.fromHost.nodes.clearImageStatus'),
    namespaces: !isOn('sync.toHost.namespaces.enabled') && !isOn('experimental.multiNamespaceMode.enabled'),
    volumes: !isOn('sync.toHost.persistentVolumes.enabled'),
    priorities: !isOn('sync.toHost.priorityClasses.enabled'),
    tenantPolicies: !isOn('sync.toHost.networkPolicies.enabled'),
    kubeVirt: !isOn('integrations.kubeVirt.enabled'),
  }
  return Object.entries(points).flatMap(([point, isMet]) => (isMet ? [] : [point]))
}

const plain = (chart: string, platform: Platform | null = 'eks', overrides: JsonObject = {}): Config =>
  applyPatch(defaultConfig, { chart, cluster: { platform }, overrides })
const allOn = (config: Config): Config =>
  acted(config, { type: 'answer', question: 'hardening', answer: 'on' })
const ticked = (config: Config): Config =>
  acted(config, { type: 'answer', question: 'option.untrusted', answer: 'on' })

const latest = defaultConfig.chart
const on = { enabled: true }

describe.each(endsOf(chartMinorsNewestFirst))('with %s', (chart) => {
  test.each([
    ['"Turn on all"', allOn],
    ['the option of a starting point', ticked],
  ])('%s meets the guide', (_, harden) => {
    const config = harden(plain(chart))
    expect(gaps(config)).toEqual([])
    expect(isHardened(config, viewOf(config))).toBe(true)
    expect(viewOf(config).findings.filter(({ severity }) => severity === 'error')).toEqual([])
    // The chart itself opens this port before 0.31.
    expect(reaches(config, '8.8.8.8', 53)).toBe(!isMinorAtLeast(chart, '0.31'))
  })

  // From 0.26, the control plane has this manifest, and the chart does not render it.
  test.runIf(!isMinorAtLeast(chart, '0.26'))('CoreDNS has what Restricted requires', () => {
    const text = JSON.stringify(objects(allOn(plain(chart)), 'ConfigMap')).replaceAll(/(?:\\n| )+/g, ' ')
    for (const part of ['runAsNonRoot: true', 'Escalation: false', 'drop: - ALL', 'type: RuntimeDefault'])
      expect(text).toContain(part)
  })

  test('each answer that breaks workloads can be taken back alone', () => {
    const config = allOn(plain(chart))
    const answers = ['internet-access: on', 'kubelet-metrics: on', 'pod-security: baseline']
    const changed = answers.map((answer) => clicked(config, answer))
    expect(changed.map(gaps)).toEqual([['internet'], ['kubelets'], ['restricted']])
    expect(changed.filter((candidate) => isHardened(candidate, viewOf(candidate)))).toEqual([])
  })
})

test('"Turn on all" ends the syncs that bypass the limits', () => {
  const namespaces = { ...on, mappings: { byName: { 'a-*': 'b-*' } } }
  const before = plain(latest, null, {
    sync: {
      toHost: { namespaces, persistentVolumes: on, priorityClasses: on, networkPolicies: on },
      fromHost: { nodes: on },
    },
    integrations: { kubeVirt: on },
  })
  expect(gaps(before)).toHaveLength(12)
  expect(gaps(allOn(before))).toEqual([])
})

test.each([
  ['0.30', '0.31'],
  ['0.31', '0.30'],
])('the internet stays closed from %s to %s', (from, to) => {
  const moved = acted(allOn(plain(from)), { type: 'answer', question: 'chart', answer: to })
  expect([moved.chart, ...gaps(moved)]).toEqual([to])
  expect(at(moved.overrides, 'policies.networkPolicy')).toEqual(
    at(allOn(plain(to)).overrides, 'policies.networkPolicy'),
  )
})

test.each([
  ['eks', ['10.100.0.10', '172.20.0.10'], false],
  ['gke', ['169.254.169.254', '169.254.20.10', '34.118.224.10', '10.8.0.10'], false],
  ['aks', ['169.254.10.10', '169.254.10.11'], true],
  ['openshift', [], false],
  ['kind', [], false],
] as const)('DNS on %s reaches its resolvers', (platform, resolvers, isOpen) => {
  const config = allOn(plain(latest, platform))
  expect(resolvers.filter((address) => !reaches(config, address, 53))).toEqual([])
  expect(reaches(config, '8.8.8.8', 53)).toBe(isOpen)
  expect(viewOf(config).findings.filter(({ rule }) => /^netpol-(?:node-dns|dns-labels)/.test(rule))).toEqual(
    [],
  )
})

test('the syncs that "Turn on all" ends return with it, or each with its own switch', () => {
  const synced = ['namespaces', 'priorityClasses', 'networkPolicies'].map(
    (kind) => `synced/sync.toHost.${kind}.enabled: on`,
  )
  const before = typed(
    clicked(firstVisit(), ...synced, 'own-volumes: on', 'pod-security: baseline'),
    'sync.toHost.namespaces.mappings.byName',
    { shop: 'team-shop' },
  )
  expect(clicked(allOn(before), 'hardening: off').overrides).toEqual(before.overrides)
  expect(clicked(allOn(before), ...synced, 'own-volumes: on').overrides['sync']).toMatchObject(
    before.overrides['sync'] as object,
  )
})
