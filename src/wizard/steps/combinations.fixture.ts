import { buildExampleConfig } from '../../core/checks/engine/example-config.ts'
import { buildExampleNodePerZone } from '../../core/checks/rules/host-cluster/host-nodes.ts'
import {
  affinityListKeys,
  applyPatch,
  defaultConfig,
  getCorednsLabels,
  type Json,
  type JsonObject,
  buildOnePodPerNodeTerm,
  type Edit,
  type Config,
} from '../../core/index.ts'
import type { JudgedNodes, JudgedPart } from './judge.fixture.ts'
import { generateStartingPointFile } from './start/write.ts'

const stores = {
  sqlite: {},
  'deployed etcd': null,
  'embedded etcd': { etcd: { embedded: { enabled: true } } },
  'external etcd': {
    etcd: {
      external: {
        enabled: true,
        endpoint: 'etcd.example.org:2379',
        tls: { caFile: '/tls/ca.crt', certFile: '/tls/tls.crt', keyFile: '/tls/tls.key' },
      },
    },
  },
  'external database': {
    database: { external: { enabled: true, dataSource: 'postgres://db.example.org/a?sslmode=require' } },
  },
} satisfies Record<string, JsonObject | null>

/** The zone of each node. The output of kubectl tells about the pasted ones; the user states the others. */
export const combinationHosts = {
  unknown: null,
  '1 node': ['a'],
  '2 nodes': ['a', 'b'],
  '2 pasted nodes': ['a', 'b'],
  '3 nodes': ['a', 'b', 'c'],
  '3 nodes without zones': [null, null, null],
  '6 nodes in 2 zones': ['a', 'a', 'a', 'b', 'b', 'b'],
} satisfies Record<string, JudgedNodes | null>

const [node, zone] = ['kubernetes.io/hostname', 'topology.kubernetes.io/zone']
const spreads = {
  none: null,
  'zones if possible': { topologyKey: zone, whenUnsatisfiable: 'ScheduleAnyway' },
  zones: { topologyKey: zone, whenUnsatisfiable: 'DoNotSchedule' },
  '3 zones': { topologyKey: zone, whenUnsatisfiable: 'DoNotSchedule', minDomains: 3 },
  nodes: { topologyKey: node, whenUnsatisfiable: 'DoNotSchedule' },
} satisfies Record<string, JsonObject | null>

type Pods = readonly [
  replicas: number,
  affinity: 'none' | 'preferred' | 'required',
  spread: keyof typeof spreads,
]

/** Answers to the steps from Distro to Persistence. */
export interface Combination extends Readonly<Record<JudgedPart, Pods>> {
  readonly chart: string
  readonly store: keyof typeof stores
  readonly host: keyof typeof combinationHosts
  /** The storage class of the volumes; null for none. */
  readonly disk: string | null
  /** Whether the control plane claims a volume whatever the store. */
  readonly isClaiming?: boolean
}

const keysOf = <Key extends string>(table: Record<Key, unknown>): readonly Key[] =>
  Object.keys(table) as Key[]

/** Nothing is wrong with it, as far as the nodes allow. */
export function soundCombination(
  store: Combination['store'],
  host: Combination['host'] = 'unknown',
  chart = defaultConfig.chart,
): Combination {
  const nodes = Math.min(3, combinationHosts[host]?.length ?? 3)
  const members = nodes === 3 && store !== 'sqlite' ? 3 : 1
  return {
    chart,
    store,
    host,
    disk: 'gp3',
    controlPlane: [store === 'sqlite' || store === 'embedded etcd' ? members : nodes, 'required', 'none'],
    etcd: [members, 'required', 'none'],
    coredns: [Math.min(2, nodes), 'none', 'nodes'],
  }
}

const counts = [0, 1, 2, 3, 4, 5, 6]
const allPods = counts.flatMap((count) =>
  (['none', 'preferred', 'required'] as const).flatMap((affinity) =>
    keysOf(spreads).map((spread): Pods => [count, affinity, spread]),
  ),
)

/** Where pods run does not depend on other components, so one varies at a time. */
const placements = (chart: string, host: Combination['host']): readonly Combination[] => {
  const on = (store: Combination['store']): Combination => soundCombination(store, host, chart)
  return allPods.flatMap((pods, index) => {
    // The control plane holds no data with any of these.
    const shared = (['deployed etcd', 'external etcd', 'external database'] as const)[(index % 4) % 3]
    return [
      { ...on(shared ?? 'deployed etcd'), controlPlane: pods },
      { ...on('embedded etcd'), controlPlane: pods },
      { ...on('deployed etcd'), etcd: pods },
      { ...on(index % 2 === 0 ? 'deployed etcd' : 'sqlite'), coredns: pods },
      ...(pods[2] === 'none' ? [{ ...on('sqlite'), controlPlane: pods }] : []),
    ]
  })
}

/** The numbers of replicas do depend on each other. */
const sizes = (chart: string, host: Combination['host']): readonly Combination[] =>
  keysOf(stores).flatMap((store) =>
    counts.flatMap((replicas) =>
      (store === 'deployed etcd' ? counts : [1]).flatMap((members) =>
        [0, 1, 2].map((dns): Combination => ({
          ...soundCombination(store, host, chart),
          controlPlane: [replicas, 'required', 'none'],
          etcd: [members, 'required', 'none'],
          coredns: [dns, 'none', 'nodes'],
        })),
      ),
    ),
  )

/** An SSD, a hard disk and file storage of Amazon EKS, or no volume. */
const volumes = (chart: string): readonly Combination[] =>
  keysOf(stores).flatMap((store) =>
    (['unknown', '1 node'] as const).flatMap((host) =>
      ['gp3', 'st1', 'efs-sc', null].flatMap((disk) =>
        [false, true].map((isClaiming) => ({ ...soundCombination(store, host, chart), disk, isClaiming })),
      ),
    ),
  )

/** It has no setting for a disruption budget, and other defaults. */
const oldChart = '0.25'

export const combinationCharts = [defaultConfig.chart, oldChart]

export const allCombinations: readonly Combination[] = combinationCharts.flatMap((chart) => {
  const few = ['unknown', '2 pasted nodes'] as const
  return [
    ...(chart === oldChart ? few : keysOf(combinationHosts)).flatMap((host) => placements(chart, host)),
    ...few.flatMap((host) => sizes(chart, host)),
    ...volumes(chart),
  ]
})

const controlPlane = 'controlPlane.statefulSet'
const etcd = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const coredns = 'controlPlane.coredns.deployment'

/** The dotted paths of each component's fields. */
export const combinationFields = {
  controlPlane: {
    replicas: `${controlPlane}.highAvailability.replicas`,
    scheduling: `${controlPlane}.scheduling`,
    claim: `${controlPlane}.persistence.volumeClaim`,
  },
  etcd: {
    replicas: `${etcd}.highAvailability.replicas`,
    scheduling: `${etcd}.scheduling`,
    claim: `${etcd}.persistence.volumeClaim`,
  },
  coredns: { replicas: `${coredns}.replicas`, scheduling: coredns, claim: '' },
}

const set = (path: string, value: Json): Edit => ({ op: 'set', path: path.split('.'), value })

const certificates = [
  set(`${controlPlane}.persistence.addVolumes`, [{ name: 'tls', secret: { secretName: 'tls' } }]),
  set(`${controlPlane}.persistence.addVolumeMounts`, [{ name: 'tls', mountPath: '/tls' }]),
]

function podEdits(part: JudgedPart, combination: Combination): readonly Edit[] {
  const [replicas, affinity, spread] = combination[part]
  const { scheduling, replicas: path } = combinationFields[part]
  const app = part === 'etcd' ? 'vcluster-etcd' : 'vcluster'
  const matchLabels =
    part === 'coredns' ? getCorednsLabels(Infinity) : { app, release: defaultConfig.release.name }
  const term = buildOnePodPerNodeTerm({ matchLabels }, affinity === 'preferred' ? 100 : null)
  const constraint = spreads[spread]
  return [
    set(path, replicas),
    set(
      `${scheduling}.affinity`,
      affinity === 'none' ? {} : { podAntiAffinity: { [affinityListKeys[affinity]]: [term] } },
    ),
    set(
      `${scheduling}.topologySpreadConstraints`,
      constraint ? [{ maxSkew: 1, ...constraint, labelSelector: { matchLabels } }] : [],
    ),
  ]
}

const starts = new Map<string, Config>()

/** The starting point "Highly available", whose file has comments that make promises. */
function startOn(chart: string): Config {
  const blank = applyPatch(defaultConfig, { chart, cluster: { platform: 'eks' } })
  const { text, values } = generateStartingPointFile({ presetId: 'ha', presetOptions: [] }, blank)
  const start = applyPatch(blank, { text, overrides: values })
  starts.set(chart, start)
  return start
}

/** The starting point, edited until it is the combination. */
export function configOfCombination(combination: Combination): Config {
  const { chart, store, host, disk, isClaiming } = combination
  const zones = combinationHosts[host]
  const backingStore = stores[store]
  const claim = (part: JudgedPart, more: JsonObject = {}): Edit =>
    set(
      combinationFields[part].claim,
      disk ? { size: '10Gi', storageClass: disk, ...more } : { enabled: false },
    )
  const edits = [
    ...(backingStore
      ? [set('controlPlane.backingStore', backingStore)]
      : [...podEdits('etcd', combination), claim('etcd')]),
    ...podEdits('controlPlane', combination),
    ...podEdits('coredns', combination),
    ...(store === 'sqlite' || store === 'embedded etcd' ? [claim('controlPlane')] : []),
    ...(store === 'external etcd' ? certificates : []),
    ...(isClaiming ? [claim('controlPlane', { enabled: true })] : []),
  ]
  const cluster = zones ? { nodes: zones.length, zones: new Set(zones.filter(Boolean)).size } : {}
  const config = applyPatch(starts.get(chart) ?? startOn(chart), { edits, cluster })
  if (host !== '2 pasted nodes') return config
  return {
    ...config,
    host: buildExampleConfig({}, { host: { nodes: buildExampleNodePerZone(...combinationHosts[host]) } })
      .host,
  }
}
