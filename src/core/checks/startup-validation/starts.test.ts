import { describe, expect, test } from 'vitest'
import type { Json } from '../../text/json.ts'
import { splitDottedPath, setAtPath } from '../../text/values/tree.ts'
import {
  findCreateCommandRejections,
  checkSyncedCustomResources,
  checkSyncedGateways,
  checkNamespaceMappings,
  checkObjectMappings,
  findStartupRejections,
} from './index.ts'
import type { StartupInput } from './rejection.ts'

/** What was seen with vCluster 0.36.1, unless another minor version is given. */
type Case = readonly [setting: string, value: Json, minor?: number, also?: Readonly<Record<string, Json>>]

const startOf = ([setting, value, minor = 36, also = {}]: Case): StartupInput => ({
  chartMinor: minor,
  release: { name: 'my-vcluster', namespace: 'team-x' },
  values: Object.entries({ [setting]: value, ...also }).reduce(
    (values, [path, item]) => setAtPath(values, splitDottedPath(path), item),
    {},
  ),
})

const titled = (cases: readonly Case[]): readonly { readonly title: string; readonly testCase: Case }[] =>
  cases.map((testCase) => ({
    title: `${testCase[0]}: ${JSON.stringify(testCase[1])} (0.${testCase[2] ?? 36})`,
    testCase,
  }))

const checks = [
  findStartupRejections,
  checkSyncedCustomResources,
  checkSyncedGateways,
  checkNamespaceMappings,
  checkObjectMappings,
]
const rejections = (testCase: Case): readonly string[] =>
  checks.flatMap((check) => [...check(startOf(testCase))]).map(({ path }) => path.join('.'))

const privateNodes = { 'privateNodes.enabled': true }
const namespaceMapping = (byName: Json): Json => ({ enabled: true, mappings: { byName } })

describe('the control plane', () => {
  test.each(
    titled([
      ['sleep.auto.afterInactivity', '1d'],
      ['sleepMode.autoSleep.afterInactivity', '', 31],
      ['external', { platform: 1 }, 31],
      ['sync.toHost.pods.enforceTolerations', ['a:b:c']],
      ['sync.toHost.pods.patches', [{ path: 'spec.a' }]],
      ['sync.toHost.pods.patches', [{ path: 'a', labels: {}, reference: {} }], 23],
      ['sync.toHost.namespaces', namespaceMapping({ a: '${name}-${name}' })],
      ['sync.toHost.namespaces', namespaceMapping({ 'a-*': '*' })],
      ['sync.fromHost.configMaps', namespaceMapping({ 'a/*': 'b/c' })],
      [
        'sync.fromHost.storageClasses.selector',
        { matchExpressions: [{ key: 'a', operator: 'in', values: ['b'] }] },
      ],
      ['networking.resolveDNS', [{ hostname: 'a*b', target: { hostname: '*' } }]],
      ['networking.replicateServices.fromHost', [{ from: 'a/b', to: 'c' }]],
      ['sync.toHost.pods.rewriteHosts.initContainer.resources.limits', { cpu: 1 }],
      ['exportKubeConfig.server', 'https://a b'],
      ['exportKubeConfig.server', 'https://a:1:2', 35],
      ['experimental.denyProxyRequests', [{ rules: [{ operations: ['list'] }] }]],
      ['experimental.genericSync.export', [{ kind: 'A' }], 27],
      ['deploy.volumeSnapshotController.enabled', true, 35],
      ['privateNodes.autoUpgrade.podSecurityContext', { runAsUser: '1000' }, 36, privateNodes],
      [
        'privateNodes.autoNodes',
        [{ provider: 'a', static: [{ name: 'b', quantity: -1 }] }],
        36,
        privateNodes,
      ],
      ['serviceCIDR', '10.96.0.0/12, fd00::/108'],
    ]),
  )('rejects $title', ({ testCase }) => {
    const found = rejections(testCase)
    expect(found).toHaveLength(1)
    expect(found[0]).toContain(testCase[0])
  })

  test.each(
    titled([
      ['sleep.auto.afterInactivity', ''],
      ['sleep.auto.afterInactivity', '1.5h'],
      ['sleep.auto.afterInactivity', '-2562047h47m16.854775808s'],
      ['sync.toHost.pods.enforceTolerations', ['*', 'a=b:NoSchedule', ':']],
      ['sync.toHost.pods.patches', [{ path: 'spec.a' }], 22],
      [
        'sync.toHost.pods.patches',
        [
          { path: 'a', labels: {} },
          { path: 'a', labels: {} },
        ],
        24,
      ],
      ['sync.toHost.endpointSlices.patches', [{ path: 'spec.a' }]],
      ['sync.toHost.namespaces', namespaceMapping({ '*': '${name}-*' })],
      ['sync.fromHost.configMaps', namespaceMapping({ 'a/': 'b/', '': 'c/d' })],
      ['exportKubeConfig.server', 'https://a:1:2', 34],
      ['experimental.genericSync.export', [{ kind: 'A' }], 28],
      ['networking.replicateServices.fromHost', [{ from: 'a', to: 'b/c' }]],
      ['controlPlane.endpoint', 'a:port', 36, privateNodes],
      ['serviceCIDR', '10.96.0.0/12,fd00::/108'],
    ]),
  )('accepts $title', ({ testCase }) => {
    expect(rejections(testCase)).toEqual([])
  })

  test('rejects custom resources that an integration syncs, in its direction only', () => {
    const also = {
      'integrations.certManager': {
        enabled: true,
        sync: { fromHost: { clusterIssuers: { enabled: true } } },
      },
    }
    const resources = { 'clusterissuers.cert-manager.io': { enabled: true } }
    expect(rejections(['sync.toHost.customResources', resources, 36, also])).toEqual([])
    expect(rejections(['sync.fromHost.customResources', resources, 36, also])).toHaveLength(1)
  })
})

test.each(
  titled([
    ['sync.toHost.namespaces', namespaceMapping({ 'a-*': 'team-*' })],
    ['experimental.proxy.customResources', { 'c.example.com': { targetVirtualCluster: { name: 'other' } } }],
    ['experimental.proxy.customResources', { 'c.example.com/v1': { enabled: false } }],
  ]),
)('only vcluster create rejects $title', ({ testCase }) => {
  expect(rejections(testCase)).toEqual([])
  expect(findCreateCommandRejections(startOf(testCase))).toHaveLength(1)
})
