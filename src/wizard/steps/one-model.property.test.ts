import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { buildInstallationModel, packWorkloadTightly } from '../../core/cluster/failures/index.ts'
import { buildExampleConfig } from '../../core/derive.ts'
import { applyPatch, defaultConfig, type Json, type JsonObject, setAtPath } from '../../core/index.ts'
import { isExhaustive } from '../../testing/test-depth.setup.ts'
import { podComponentPaths, getReplicasPath } from '../form/pod-components.ts'
import { viewOf } from '../actions/wander.fixture.ts'
import { buildExampleNodePerZone } from '../../core/checks/rules/host-cluster/host-nodes.ts'
import { placePods } from '../../core/cluster/failures/choose-nodes.ts'
import { summariseStep } from './summaries.ts'

const [hostname, zone] = ['kubernetes.io/hostname', 'topology.kubernetes.io/zone']
const required = 'requiredDuringSchedulingIgnoredDuringExecution'
const labelSelector = { matchLabels: { tier: 'own' } }
const notSpot = {
  nodeAffinity: {
    [required]: {
      nodeSelectorTerms: [{ matchExpressions: [{ key: 'spot', operator: 'NotIn', values: ['yes'] }] }],
    },
  },
}
const apart = (topologyKey: string) => ({ podAntiAffinity: { [required]: [{ labelSelector, topologyKey }] } })
const spread = (topologyKey: string, minDomains: number) => [
  { labelSelector, topologyKey, minDomains, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' },
]
const among = (...values: Json[]) => fc.constantFrom(...values)

const scheduling = fc.record({
  affinity: among({}, apart(hostname), apart(zone), notSpot),
  topologySpreadConstraints: among(
    [],
    spread(hostname, 1),
    spread(hostname, 3),
    spread(zone, 1),
    spread(zone, 3),
  ),
  nodeSelector: among({}, {}, { [hostname]: 'worker-1' }, { spot: 'yes' }, { [zone]: 'a' }),
})

const hosts = fc
  .tuple(fc.array(fc.constantFrom('a', 'b', 'c'), { minLength: 1, maxLength: 5 }), fc.boolean())
  .map(([zones, isRead]) => ({
    cluster: { nodes: zones.length, zones: new Set(zones).size },
    host: isRead ? buildExampleConfig({}, { host: { nodes: buildExampleNodePerZone(...zones) } }).host : null,
  }))

const valuesWith = (settings: JsonObject) =>
  Object.entries(settings).reduce((values, [path, value]) => setAtPath(values, path.split('.'), value), {})

test('the rules and the picture agree on what stays Pending, and on what shares a node', async () => {
  const parts = fc.constantFrom('controlPlane', 'etcd', 'coredns')
  const property = fc.property(
    parts,
    fc.constantFrom(3, 5),
    scheduling,
    hosts,
    fc.boolean(),
    (part, replicas, rules, host, isByTenants) => {
      const overrides = valuesWith({
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        [part === 'coredns' ? podComponentPaths.coredns : `${podComponentPaths[part]}.scheduling`]: {
          ...rules,
        },
        [`${podComponentPaths[part]}.pods.labels`]: labelSelector.matchLabels,
        [getReplicasPath(part)]: replicas,
        ...(part === 'coredns' &&
          isByTenants && {
            [`${podComponentPaths.coredns}.nodeSelector`]: {},
            'sync.fromHost.nodes.selector.labels': rules.nodeSelector,
          }),
      })
      const config = applyPatch(defaultConfig, { ...host, overrides })
      const view = viewOf(config)
      const { nodes = [], workloads = [] } = buildInstallationModel(config, view) ?? {}
      const says = (ids: RegExp) => view.findings.some(({ rule }) => ids.test(rule))
      const isPending = placePods(nodes, workloads).some(({ node }) => node === null)
      expect(workloads.find((workload) => workload.component === part)?.replicaCount).toBe(replicas)
      expect(says(/needs-(?:nodes|zones)|no-node-fits|node-rules-conflict|pods-pending/)).toBe(isPending)
      const isCrowded = workloads.some(
        (workload) => packWorkloadTightly(workload, nodes).crowdedPodOrdinals.length > 0,
      )
      expect(isPending || says(/antiaffinity-missing|etcd-a\w*ffinity/)).toBe(isPending || isCrowded)
    },
  )
  await fc.assert(property, { numRuns: isExhaustive ? 2000 : 150 })
}, 300_000)

const template = { metadata: { name: 'data' }, spec: { resources: { requests: { storage: '100Gi' } } } }
const ownVolume = (source: JsonObject) => ({
  volumeClaim: { enabled: false },
  dataVolume: [{ name: 'data', ...source }],
})

test.each<[JsonObject, string, boolean]>([
  [{}, '5 Gi, default class', true],
  [{ volumeClaimTemplates: [template] }, '100 Gi, default class', true],
  [ownVolume({ persistentVolumeClaim: { claimName: 'kept' } }), 'Existing claim kept', true],
  [ownVolume({ nfs: { server: 'a', path: '/' } }), 'Your own volume', true],
  [ownVolume({ emptyDir: {} }), 'No volumes', false],
  [{ volumeClaim: { enabled: false } }, 'No volumes', false],
])('the step list, the rules and What if agree on where the data is: %j', (persistence, words, lasts) => {
  const config = applyPatch(defaultConfig, { overrides: { controlPlane: { statefulSet: { persistence } } } })
  const view = viewOf(config)
  expect(
    [view, { ...view, manifests: [] }].map((shown) => summariseStep('persistence', shown, config)),
  ).toEqual([words, words])
  expect(buildInstallationModel(config, view)?.workloads[0]?.persistentVolumeScope !== 'none').toBe(lasts)
  expect(view.findings.some(({ rule }) => rule === 'persistence-off-sqlite')).toBe(!lasts)
})
