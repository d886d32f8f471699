import { describe, expect, it, test } from 'vitest'
import { loadCatalog } from '../../core/chart/catalog/load-catalog.ts'
import { type KnownSettingsTree, loadKnownSettingsTree } from '../../core/chart/catalog/lifetimes.ts'
import { findChildForSegment } from '../../core/text/values/pattern-tree.ts'
import type { Json, JsonObject, Path } from '../../core/text/json.ts'
import { isSameJson, getAtPath, setAtPath } from '../../core/text/values/tree.ts'
import { convertWholeLegacyFile, type ConvertedValues } from './convert-legacy.ts'
import { listPossibleDistros } from './legacy-format.ts'
import defaults from './defaults.json' with { type: 'json' }
import { flagRows } from './flag-rows.ts'
import { legacyConversions, type LegacyDistro } from '../../core/chart/legacy/row.ts'
import { legacyKeyMappings } from '../../core/chart/legacy/rows.ts'

async function convert(old: JsonObject, distro: LegacyDistro, minor: string): Promise<ConvertedValues> {
  const [catalog, tree] = await Promise.all([loadCatalog(minor), loadKnownSettingsTree()])
  if (!catalog) throw new Error(`no chart ${minor}`)
  return convertWholeLegacyFile(old, distro, catalog, tree)
}

const settingAt = (tree: KnownSettingsTree, path: Path): KnownSettingsTree | undefined =>
  path.reduce<KnownSettingsTree | undefined>((node, key) => node && findChildForSegment(node, key), tree)

/** Maps without defined settings allow any key. */
const isSetting = (tree: KnownSettingsTree, place: string): boolean => {
  const path = place.replace('{distro}', 'k3s').split('.')
  const depth = path.findIndex((_, index) => settingAt(tree, path.slice(0, index + 1)) === undefined)
  return depth < 0 || settingAt(tree, path.slice(0, depth))?.children.size === 0
}

describe('the tables', () => {
  it('map to settings that a chart has', async () => {
    const tree = await loadKnownSettingsTree()
    const places = [
      ...legacyKeyMappings.flatMap(({ to = [] }) =>
        to.map((place) => (typeof place === 'string' ? place : place[0])),
      ),
      ...flagRows.flatMap(({ to = [], alsoSets = [], alsoEnables, alsoDisables }) => [
        ...to,
        ...alsoSets,
        alsoEnables,
        alsoDisables,
      ]),
    ].filter((place) => place !== undefined)
    expect(places.filter((place) => !isSetting(tree, place))).toEqual([])
  })

  it('cover each key', () =>
    expect(
      legacyKeyMappings.filter(({ to, dropReason }) => !to && !dropReason).map(({ from }) => from),
    ).toEqual([]))

  it('cover each flag', () =>
    expect(flagRows.filter(({ kind, to, dropReason }) => (kind && to) === undefined && !dropReason)).toEqual(
      [],
    ))
})

/** Sample values, of which at least one fits each row. */
const samples: readonly Json[] = [
  true,
  false,
  3,
  'example.com:5000/a/b:v1.30.2',
  'a=b,c=d',
  'version: v1',
  { cpu: '1' },
  [{ name: 'x' }],
]

const rows = legacyKeyMappings
  .filter(({ to }) => to)
  .flatMap((row) => (row.distros ?? ['k3s']).slice(0, 1).map((distro) => [row.from, distro, row] as const))

test.each(rows)('%s of %s is converted or reported', async (from, distro, row) => {
  const path = from.split('.')
  const value = samples.find((sample) => {
    const turned = row.to?.map(
      (place) => (typeof place === 'string' ? row.convert : place[1])?.(sample) ?? sample,
    )
    const isDefault = [getAtPath(defaults as Json, path)].flat().some((item) => isSameJson(item, sample))
    return turned?.every((item) => item !== null) && !isSameJson(sample, row.oldDefault) && !isDefault
  })
  const old = row.condition ? setAtPath({}, row.condition.path.split('.'), row.condition.requiredValue) : {}
  const { notes } = await convert(
    setAtPath(old, path, value ?? null),
    distro,
    distro === 'k0s' ? '0.25' : '0.27',
  )
  const own = notes.find((note) => isSameJson(note.path, path) || from.startsWith(`${note.path.join('.')}.`))
  const staysPut = row.to?.includes(from)
  expect(own !== undefined || staysPut).toBe(true)
})

describe('one setting', () => {
  test.each<[string, JsonObject, LegacyDistro, string, Path, Json | undefined]>([
    [
      'an image',
      { syncer: { image: 'r.io/a/b:1' } },
      'k3s',
      '0.30',
      ['controlPlane', 'statefulSet', 'image'],
      { registry: 'r.io', repository: 'a/b', tag: '1' },
    ],
    [
      'a licence',
      { proLicenseSecret: 'ns/name' },
      'k8s',
      '0.36',
      ['platform', 'apiKey'],
      { secretName: 'name', namespace: 'ns' },
    ],
    [
      'a licence before',
      { proLicenseSecret: 'name' },
      'k8s',
      '0.30',
      ['external', 'platform', 'apiKey'],
      { secretName: 'name' },
    ],
    [
      'no licence yet',
      { proLicenseSecret: 'name' },
      'k8s',
      '0.20',
      ['external', 'platform', 'apiKey'],
      { secretName: 'name' },
    ],
    [
      'a text for a boolean',
      { telemetry: { disabled: 'true' } },
      'k3s',
      '0.30',
      ['telemetry', 'enabled'],
      false,
    ],
    [
      'a false that says nothing',
      { telemetry: { disabled: false } },
      'k3s',
      '0.30',
      ['telemetry'],
      undefined,
    ],
    ['dashes', { init: { manifests: '---' } }, 'k3s', '0.30', ['experimental'], undefined],
    [
      'one metrics proxy',
      { proxy: { metricsServer: { pods: { enabled: true } } } },
      'k3s',
      '0.30',
      ['integrations', 'metricsServer'],
      { enabled: true, pods: true, nodes: false },
    ],
    [
      'no metrics proxy',
      { proxy: { metricsServer: { pods: { enabled: false } } } },
      'k3s',
      '0.30',
      ['integrations'],
      undefined,
    ],
    [
      'isolation',
      { isolation: { enabled: true } },
      'k3s',
      '0.30',
      ['policies', 'podSecurityStandard'],
      'baseline',
    ],
    [
      'no isolation',
      { isolation: { podSecurityStandard: 'restricted' } },
      'k3s',
      '0.30',
      ['policies'],
      undefined,
    ],
    [
      'a balancer only',
      { service: { loadBalancerIP: '192.0.2.1' } },
      'k3s',
      '0.30',
      ['controlPlane', 'service'],
      undefined,
    ],
    [
      'the store',
      {},
      'k8s',
      '0.36',
      ['controlPlane', 'backingStore'],
      { etcd: { deploy: { enabled: true } } },
    ],
    ['no store of its own', {}, 'k3s', '0.30', ['controlPlane', 'backingStore'], undefined],
    [
      'generic sync',
      { sync: { generic: { config: 'version: v1beta1\nexport: []' } } },
      'k3s',
      '0.27',
      ['experimental', 'genericSync'],
      { version: 'v1beta1', export: [] },
    ],
  ])('%s', async (_, old, distro, minor, path, expected) => {
    expect(getAtPath((await convert(old, distro, minor)).values, path)).toEqual(expected)
  })

  test.each<[string, JsonObject, Path]>([
    ['of the wrong type', { syncer: { image: 5 } }, ['syncer', 'image']],
    [
      'that is no label',
      { sync: { nodes: { nodeSelector: 'a in (b)' } } },
      ['sync', 'nodes', 'nodeSelector'],
    ],
    ['that is no map', { sync: { generic: { config: '[1]' } } }, ['sync', 'generic', 'config']],
    ['of another distribution', { k3sToken: 'x' }, ['k3sToken']],
    ['of no chart', { 'a.b': 1 }, ['a.b']],
  ])('%s is reported', async (_, old, path) => {
    const { notes } = await convert(old, 'k8s', '0.30')
    expect(notes).toContainEqual(expect.objectContaining({ kind: 'not-converted', path }))
  })
})

describe('arguments of the syncer', () => {
  const nodes = { fromHost: { nodes: { selector: { all: true } } } }
  test.each<[readonly string[], string, Json]>([
    [['--sync-all-nodes'], 'sync', nodes],
    [['--sync-all-nodes=true'], 'sync', nodes],
    [['--sync-all-nodes', 'true'], 'sync', nodes],
    [['--tls-san=a,b', '--tls-san', 'c'], 'controlPlane', { proxy: { extraSANs: ['a', 'b', 'c'] } }],
    [
      ['--node-selector=a=b'],
      'sync',
      { fromHost: { nodes: { enabled: true, selector: { labels: { a: 'b' } } } } },
    ],
    [
      ['--disable-fake-kubelets'],
      'networking',
      { advanced: { proxyKubelets: { byHostname: false, byIP: false } } },
    ],
    [
      ['--service-account=x'],
      'controlPlane',
      { advanced: { workloadServiceAccount: { name: 'x', enabled: false } } },
    ],
    [['--lease-duration=60'], 'controlPlane', { statefulSet: { highAvailability: { leaseDuration: 60 } } }],
    [['--set-owner=false'], 'experimental', { syncSettings: { setOwner: false } }],
    [['--enable-scheduler'], 'controlPlane', { distro: { k8s: { scheduler: { enabled: true } } } }],
  ])('%j', async (extraArgs, key, expected) => {
    const { values } = await convert({ syncer: { extraArgs } }, 'k8s', '0.30')
    expect(values[key]).toMatchObject(expected as object)
  })

  test.each(['--name=x', '--lease-duration=soon', '--tls-san', '--node-selector=a', '--unheard-of', 'stray'])(
    '%s is named',
    async (argument) => {
      const { notes } = await convert({ syncer: { extraArgs: [argument] } }, 'k8s', '0.30')
      expect(notes.filter(({ kind }) => kind === 'not-converted')).toHaveLength(1)
    },
  )
})

test.each<[JsonObject, string | null, readonly LegacyDistro[]]>([
  [{ vcluster: { image: 'rancher/k3s:v1' } }, null, ['k3s']],
  [{ vcluster: { command: ['/binaries/k0s'] } }, null, ['k0s']],
  [{ vcluster: {} }, null, ['k3s', 'k0s']],
  [{ vcluster: {} }, 'vcluster', ['k3s']],
  [{ k3sToken: '' }, null, ['k3s']],
  [{ etcd: {} }, null, ['k8s']],
  [{ etcd: {} }, 'vcluster', ['k8s']],
  [{ api: { image: 'public.ecr.aws/eks-distro/kubernetes/kube-apiserver:v1' } }, null, ['eks']],
  [{ syncer: {} }, 'vcluster-k0s', ['k0s']],
  [{ syncer: {} }, 'constructor', ['k3s', 'k8s', 'k0s', 'eks']],
])('%j of chart %s is for %j', (values, chart, distros) =>
  expect(listPossibleDistros(values, chart)).toEqual(distros),
)

test.each<[string, JsonObject]>([
  ['a:1', { registry: '', repository: 'a', tag: '1' }],
  ['localhost/a', { registry: 'localhost', repository: 'a' }],
  ['r.io:5000/a/b:c', { registry: 'r.io:5000', repository: 'a/b', tag: 'c' }],
  ['docker.io/library/a', { registry: 'docker.io', repository: 'a' }],
])('image %s', (image, parts) => expect(legacyConversions.splitImage(image)).toEqual(parts))

describe('defaults of the old charts are dropped', () => {
  /** A copy of an old chart's values file: the first or the last default of each setting. */
  const copyOf = (node: object, pick: 0 | -1): JsonObject =>
    Object.fromEntries(
      Object.entries(node).map(([key, value]: [string, Json]) => [
        key,
        Array.isArray(value) ? ((value as readonly Json[]).at(pick) ?? null) : copyOf(value as object, pick),
      ]),
    )

  test.each([
    ['k3s', 0, '0.32'],
    ['k8s', 0, '0.36'],
    ['k8s', -1, '0.36'],
    ['k0s', -1, '0.25'],
  ] as const)('a copied values file of %s leaves nothing but what it is', async (distro, pick, minor) => {
    const { values } = await convert(copyOf(defaults, pick), distro, minor)
    expect(values).toEqual({
      controlPlane: {
        distro: { [distro]: { enabled: true } },
        statefulSet: { scheduling: { podManagementPolicy: 'OrderedReady' } },
        ...(distro === 'k8s' && { backingStore: { etcd: { deploy: { enabled: true } } } }),
      },
    })
  })

  it('but an image, a size and a switch that the user set are kept', async () => {
    const old = {
      ...copyOf(defaults, -1),
      vcluster: { image: 'example.com/k3s:v1.31.0-k3s1' },
      storage: { size: '20Gi' },
      isolation: { enabled: true, resourceQuota: { quota: { 'count/pods': 20 } } },
    }
    const { values } = await convert(old, 'k3s', '0.32')
    expect(values).toMatchObject({
      controlPlane: {
        distro: { k3s: { image: { registry: 'example.com', repository: 'k3s', tag: 'v1.31.0-k3s1' } } },
        statefulSet: { persistence: { volumeClaim: { size: '20Gi' } } },
      },
      policies: { resourceQuota: { enabled: true, quota: { 'count/pods': 20 } } },
    })
  })
})

describe('types', () => {
  it.each<[string, Json, string, Json]>([
    ['sync.ingresses.enabled', 'true', 'sync.toHost.ingresses.enabled', true],
    ['sync.ingresses.enabled', 'false', 'sync.toHost.ingresses.enabled', true],
    ['embeddedEtcd.enabled', 'true', 'controlPlane.backingStore.etcd.embedded.enabled', true],
    ['syncer.replicas', '3', 'controlPlane.statefulSet.highAvailability.replicas', 3],
    ['ingress.host', 1, 'controlPlane.ingress.host', '1'],
  ])('%s: %j', async (from, value, to, wanted) => {
    const { values, notes } = await convert(setAtPath({}, from.split('.'), value), 'k3s', '0.20')
    expect(getAtPath(values, to.split('.'))).toBe(wanted)
    expect(notes.some(({ message }) => message.includes('in quotes'))).toBe(value === 'false')
  })

  it('leaves out and reports a value that cannot have the type', async () => {
    const { values, notes } = await convert({ syncer: { replicas: 'many' } }, 'k3s', '0.20')
    expect(getAtPath(values, ['controlPlane', 'statefulSet', 'highAvailability'])).toBeUndefined()
    expect(notes).toContainEqual(
      expect.objectContaining({ kind: 'not-converted', path: ['syncer', 'replicas'] }),
    )
  })
})
