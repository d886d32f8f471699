import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { applyPatch } from '../../apply.ts'
import { defaultConfig, defaultKubeVersion, type StatedClusterFacts, type Config } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { loadChartOfMinor } from '../../chart/load-version.ts'
import type { DerivedView } from '../../derive-values.ts'
import { mergeValues } from '../../text/values/coalesce.ts'
import { buildOnePodPerNodeTerm } from '../topology/scheduling/anti-affinity.ts'
import {
  describeFailureEffects,
  type Failure,
  buildFailureTable,
  buildInstallationModel,
  predictFailureOutcome,
  judgeApiSurvival,
  placePods,
  type InstallationModel,
  buildSpreadConstraintPatch,
  listRecoverySteps,
  findUnspreadDomainKind,
  simulateUpgradeOfAllNodes,
  summariseResilience,
  judgeWorstCaseSurvival,
} from './index.ts'
import { runsOf } from '../../../testing/test-depth.setup.ts'

const version = await loadChartOfMinor('0.36')
if (!version) throw new Error('no chart 0.36')

const configOf = (overrides: JsonObject, cluster: Partial<StatedClusterFacts> = {}): Config => ({
  ...defaultConfig,
  cluster: { ...defaultConfig.cluster, ...cluster },
  overrides,
})

/** Rendering is slow, so each configuration is rendered once. */
const rendered = new Map<JsonObject, Rendered>()
function viewOf({ overrides, release }: Config): Rendered {
  const view = rendered.get(overrides) ?? render(overrides, release)
  rendered.set(overrides, view)
  return view
}

type Rendered = Pick<DerivedView, 'manifests' | 'effectiveValues'>
function render(overrides: JsonObject, release: Config['release']): Rendered {
  const { chart } = version as NonNullable<typeof version>
  const effective = chart.mergeWithDefaults(overrides)
  const result = chart.render({ values: effective, release, kubeVersion: defaultKubeVersion })
  return { manifests: result.ok ? result.manifests : [], effectiveValues: effective }
}

function planned(config: Config): InstallationModel {
  const installation = buildInstallationModel(config, viewOf(config))
  if (!installation) throw new Error('no control plane')
  return installation
}
const plan = (overrides: JsonObject, cluster?: Partial<StatedClusterFacts>): InstallationModel =>
  planned(configOf(overrides, cluster))

const deployed = (replicas: number, members: number, scheduling: JsonObject = {}): JsonObject => ({
  controlPlane: {
    statefulSet: { highAvailability: { replicas }, scheduling },
    backingStore: {
      etcd: {
        deploy: { enabled: true, statefulSet: { highAvailability: { replicas: members }, scheduling: {} } },
      },
    },
    coredns: { deployment: { replicas: 2 } },
  },
})
const embedded = (replicas: number): JsonObject => ({
  controlPlane: {
    statefulSet: { highAvailability: { replicas } },
    backingStore: { etcd: { embedded: { enabled: true } } },
  },
})

describe('the installation', () => {
  test('has the kinds, volumes and rules of the chart', () => {
    const [etcd, controlPlane, coredns] = plan(deployed(3, 3)).workloads
    expect(etcd).toMatchObject({
      name: 'my-vcluster-etcd',
      replicaCount: 3,
      isStateful: true,
      storesClusterData: true,
      persistentVolumeScope: 'zone',
    })
    expect(
      etcd?.placementRules.map(({ kind, domainKind, isRequired }) => [kind, domainKind, isRequired]),
    ).toEqual([
      ['apart', 'node', false],
      ['apart', 'zone', false],
    ])
    expect(controlPlane).toMatchObject({
      isStateful: false,
      storesClusterData: false,
      persistentVolumeScope: 'none',
      placementRules: [],
    })
    expect(coredns?.placementRules).toMatchObject([{ kind: 'spread', domainKind: 'node', isRequired: true }])
  })

  test.each([
    [{ storageClass: 'gp3' }, 'eks', 'zone'],
    [{ storageClass: 'local-path' }, null, 'node'],
    [{ storageClass: 'longhorn' }, null, 'any'],
    [{}, 'kind', 'node'],
    [{ enabled: false }, null, 'none'],
  ] as const)('a claim of %j on %s ties its pod to: %s', (volumeClaim, platform, disk) => {
    const { workloads } = plan(
      { controlPlane: { statefulSet: { persistence: { volumeClaim } } } },
      { platform },
    )
    expect(workloads[0]?.persistentVolumeScope).toBe(disk)
  })

  test.each([
    [[], 300],
    [
      [
        {
          key: 'node.kubernetes.io/unreachable',
          operator: 'Exists',
          effect: 'NoExecute',
          tolerationSeconds: 30,
        },
      ],
      30,
    ],
    [[{ operator: 'Exists' }], Infinity],
    [[{ key: 'dedicated', operator: 'Exists' }], 300],
  ])('with tolerations %j, a pod is evicted after %s s', (tolerations, seconds) =>
    expect(plan(deployed(1, 1, { tolerations })).workloads[1]?.tolerationSeconds).toBe(seconds),
  )

  test('has as many nodes as the pods need by default', () => {
    expect(plan(deployed(3, 3))).toMatchObject({
      totalNodeCount: 3,
      unstatedCountNames: ['nodes'],
      zones: [],
    })
    expect(plan({}, { nodes: 500, zones: 3 })).toMatchObject({ totalNodeCount: 500, nodes: { length: 60 } })
  })

  test('is null for values that Helm rejects', () =>
    expect(buildInstallationModel(defaultConfig, { manifests: [], effectiveValues: {} })).toBeNull())

  test('limits huge numbers', () =>
    expect(buildFailureTable(planned(configOf(deployed(1e5, 3), { nodes: 1e9, zones: 1e9 })))).not.toEqual(
      [],
    ))
})

test.each([
  ['a sandbox', {}, {}, 'until you act'],
  ['a sandbox on one node', {}, { nodes: 1 }, 'until the node is back'],
  ['three without a rule', deployed(3, 3), { nodes: 3 }, 'not after nodes are upgraded'],
  ['three without a rule on six nodes', deployed(3, 3), { nodes: 6 }, 'no rule'],
  ['three replicas before one etcd', deployed(3, 1), { nodes: 3 }, 'node 1'],
  ['three members on two nodes', embedded(3), { nodes: 2 }, 'node 1'],
  ['no control plane', deployed(0, 1), {}, '0 replicas'],
] as const)('the verdict on %s', (_, overrides, cluster, text) => {
  expect(summariseResilience(plan(overrides, cluster))).toContain(text)
})

const onePerNode = {
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { labelSelector: { matchLabels: { app: 'vcluster' } }, topologyKey: 'kubernetes.io/hostname' },
      ],
    },
  },
}
const embeddedApart = (replicas: number, dns = 3): JsonObject => ({
  controlPlane: {
    coredns: { deployment: { replicas: dns } },
    statefulSet: { highAvailability: { replicas }, scheduling: onePerNode },
    backingStore: { etcd: { embedded: { enabled: true } } },
  },
})

test.each([
  ['one replica', {}, 'plain', 'If its node fails, the API is down', 0],
  ['no rule', embedded(3), 'warning', 'The API may not survive a failed node', 3],
  [
    'a preference for etcd',
    deployed(3, 3, onePerNode),
    'warning',
    'The API may not survive a failed node',
    3,
  ],
  ['2 members', embeddedApart(2), 'warning', 'The API may not survive a failed node', 0],
  ['4 members', embeddedApart(4), 'ok', 'Survives one failed node', 0],
  ['5 members', embeddedApart(5), 'ok', 'Survives two failed nodes', 0],
  ['5 members and 2 CoreDNS pods', embeddedApart(5, 2), 'ok', 'Survives one failed node', 0],
  ['one CoreDNS pod', embeddedApart(3, 1), 'warning', 'DNS may not survive a failed node', 0],
  ['no CoreDNS pod', embeddedApart(3, 0), 'error', 'DNS is down: CoreDNS has 0 replicas', 0],
] as const)('the worst placement with %s', (_, overrides, tone, title, crowded) => {
  const worst = judgeWorstCaseSurvival(plan(overrides))
  expect([worst.tone, worst.title, worst.crowdedPodNames.length]).toEqual([tone, title, crowded])
})

test('the verdict says if pods cannot be scheduled', () => {
  const topologySpreadConstraints = [
    {
      maxSkew: 1,
      topologyKey: 'topology.kubernetes.io/zone',
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector: { matchLabels: { app: 'vcluster' } },
    },
  ]
  const overrides = deployed(3, 3, { topologySpreadConstraints })
  expect(summariseResilience(plan(overrides, { nodes: 3, zones: 0 }))).toContain('The API will not start')
  expect(plan(overrides, { nodes: 3 }).unstatedCountNames).toEqual(['zones'])
})

test('with private nodes, the host affects neither DNS nor running pods', () =>
  expect(
    describeFailureEffects(plan({ privateNodes: { enabled: true } }, { nodes: 3 }), null).map(
      ({ subject }) => subject,
    ),
  ).toEqual(['api', 'sync']))

const steps = (
  overrides: JsonObject,
  failure: Failure,
  cluster: Partial<StatedClusterFacts> = { nodes: 6, zones: 3 },
) => listRecoverySteps(plan(overrides, cluster), failure, { namespace: 'team-a' })

describe('what to do', () => {
  test('nothing if everything recovers automatically', () => {
    expect(steps(deployed(3, 3), { kind: 'restart', podNames: ['my-vcluster-0'] })).toEqual([])
    expect(steps(deployed(3, 3), { kind: 'drain', nodeName: '1' })).toEqual([])
  })

  test('the control plane is stopped before its store starts empty', () =>
    expect(steps({}, { kind: 'disks', podNames: ['my-vcluster-0'] })[0]?.command).toBe(
      'kubectl scale statefulset/NAME --replicas=0 --namespace=team-a',
    ))

  test('the leader may hang on a silent etcd member, but not on a drained one', () => {
    const installation = plan(deployed(3, 3), { nodes: 3 })
    const said = (failure: Failure) =>
      JSON.stringify([
        describeFailureEffects(installation, failure),
        listRecoverySteps(installation, failure, {}),
      ])
    expect(said({ kind: 'nodes', nodeNames: ['1'] })).toMatch(/at times all.*16 minutes.*get leases/)
    expect(said({ kind: 'drain', nodeName: '1' })).not.toMatch(/16 minutes|get leases/)
  })

  test('vcluster connect needs a ready pod only while a replica has no node', () => {
    const affinity = {
      podAntiAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: [
          buildOnePodPerNodeTerm({ matchLabels: { app: 'vcluster', release: 'my-vcluster' } }),
        ],
      },
    }
    const apart = mergeValues(deployed(3, 3), { controlPlane: { statefulSet: { scheduling: { affinity } } } })
    const needsPod = (overrides: JsonObject, failure: Failure, nodes: number) =>
      steps(overrides, failure, { nodes }).some(({ command }) => command?.endsWith('--pod=POD'))
    expect(needsPod(apart, { kind: 'nodes', nodeNames: ['1'] }, 3)).toBe(true)
    expect(needsPod(apart, { kind: 'drain', nodeName: '1' }, 3)).toBe(true)
    expect(needsPod(apart, { kind: 'drain', nodeName: '1' }, 6)).toBe(false)
    expect(needsPod({}, { kind: 'nodes', nodeNames: ['1'] }, 1)).toBe(false)
  })

  test('a lost node is taken out of service', () => {
    const [, giveUp] = steps({}, { kind: 'nodes', nodeNames: ['1'] })
    expect(giveUp?.command).toContain('node.kubernetes.io/out-of-service=nodeshutdown:NoExecute')
  })

  test('a node with a local volume is not taken out of service', () => {
    const local = {
      controlPlane: { statefulSet: { persistence: { volumeClaim: { storageClass: 'local-path' } } } },
    }
    expect(steps(local, { kind: 'nodes', nodeNames: ['1'] }).flatMap(({ command }) => command ?? [])).toEqual(
      [],
    )
  })
})

const spread = (rule: JsonObject, key = 'kubernetes.io/hostname'): JsonObject => ({
  topologySpreadConstraints: [
    {
      maxSkew: 1,
      topologyKey: key,
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector: { matchLabels: { app: 'vcluster', release: 'my-vcluster' } },
      ...rule,
    },
  ],
})
const members = (replicas: number, statefulSet: JsonObject = {}, budget: JsonObject = {}): JsonObject => ({
  controlPlane: {
    statefulSet: { highAvailability: { replicas }, ...statefulSet },
    backingStore: { etcd: { embedded: { enabled: true } } },
    advanced: { podDisruptionBudget: budget },
  },
})

/** Run with the API server, scheduler and controllers of Kubernetes 1.36.2, on simulated nodes. */
describe('as measured', () => {
  const movable = { persistence: { volumeClaim: { storageClass: 'longhorn' } } }
  test.each([
    ['members without a rule share a node', members(3), { nodes: 3 }, 'node', 'no'],
    ['a fourth node keeps them apart', members(3), { nodes: 4 }, 'node', 'as placed'],
    ['a strict rule does so as well', members(3, { scheduling: spread({}) }), { nodes: 3 }, 'node', 'always'],
    [
      'unless it leaves out drained nodes',
      members(3, { scheduling: spread({ nodeTaintsPolicy: 'Honor' }) }),
      { nodes: 3 },
      'node',
      'no',
    ],
    ['movable volumes leave a zone with one node', members(3, movable), { nodes: 4, zones: 3 }, 'zone', 'no'],
    ['volumes of a zone stay there', members(3), { nodes: 4, zones: 3 }, 'zone', 'as placed'],
  ] as const)('after an upgrade of all nodes, %s', (_, overrides, cluster, by, survives) => {
    const installation = plan(overrides, cluster)
    const { pods } = simulateUpgradeOfAllNodes(
      installation.nodes,
      placePods(installation.nodes, installation.workloads),
    )
    expect(judgeApiSurvival(by, installation, pods)).toBe(survives)
  })

  test.each([
    [{ enabled: true, minAvailable: 1 }, 1, 1],
    [{ enabled: true }, 3, 1],
    [{ enabled: true, maxUnavailable: 1 }, 1, 0],
    [{ enabled: true, minAvailable: 2 }, 3, 0],
  ])('a budget of %j for %s pods rejects %s evictions', (budget, replicas, rejected) =>
    expect(
      predictFailureOutcome(plan(members(replicas, {}, budget), { nodes: 6 }), {
        kind: 'drain',
        nodeName: '1',
      }).refused,
    ).toHaveLength(rejected),
  )

  test('a Deployment with a volume does not recover from a node failure by itself', () => {
    const dataVolume = [{ name: 'data', persistentVolumeClaim: { claimName: 'own' } }]
    const external = { enabled: true, dataSource: 'mysql://u:p@tcp(db:3306)/v' }
    const overrides = {
      controlPlane: {
        statefulSet: { persistence: { dataVolume } },
        backingStore: { database: { external } },
      },
    }
    expect(
      predictFailureOutcome(plan(overrides, { nodes: 6, zones: 3 }), { kind: 'nodes', nodeNames: ['1'] }).api
        .until,
    ).toBe('hand')
  })

  test('a strict spread constraint counts a tainted node as empty', () => {
    const overrides = members(5, { scheduling: spread({}) })
    expect(judgeApiSurvival('node', plan(overrides, { nodes: 3 }))).toBe('as placed')
    const config = configOf(overrides, { nodes: 3 })
    const known = buildInstallationModel(config, viewOf(config), { taintedNodeCount: 1 })
    expect(known && predictFailureOutcome(known, { kind: 'nodes', nodeNames: [] }).pending).toHaveLength(2)
  })

  test('a zone whose only node is replaced needs minDomains', () => {
    const zones = 'topology.kubernetes.io/zone'
    const survives = (rule: JsonObject): string =>
      judgeApiSurvival(
        'zone',
        plan(members(3, { ...movable, scheduling: spread(rule, zones) }), { nodes: 4, zones: 3 }),
      )
    expect([survives({}), survives({ minDomains: 3 })]).toEqual(['as placed', 'always'])
  })

  test('a rule for nodes alone does not keep zones apart, so the suggested one has both', () => {
    const cluster = { nodes: 6, zones: 3 }
    expect(judgeApiSurvival('zone', plan(members(3, { scheduling: spread({}) }), cluster))).toBe('no')
    const config = configOf(members(3), cluster)
    const patch = buildSpreadConstraintPatch('node', planned(config), config, viewOf(config).effectiveValues)
    expect(judgeApiSurvival('zone', planned(applyPatch(config, patch)))).toBe('as placed')
  })
})

/** Typical installations. */
const setUp = fc.record({
  overrides: fc.oneof(
    fc.constant({}),
    fc.tuple(fc.integer({ min: 1, max: 5 }), fc.constantFrom(1, 3, 5)).map((counts) => deployed(...counts)),
    fc.constantFrom(1, 2, 3, 5).map(embedded),
  ),
  nodes: fc.integer({ min: 1, max: 9 }),
  zones: fc.constantFrom(0, 1, 2, 3),
})

const states = ['works', 'partly', 'down', 'lost']
/** The worst effect of a node failure on the API. */
const worstNode = (installation: InstallationModel): number =>
  Math.max(
    ...installation.nodes.map(({ name }) =>
      states.indexOf(predictFailureOutcome(installation, { kind: 'nodes', nodeNames: [name] }).api.state),
    ),
  )

test('more nodes never make a failure worse', async () =>
  await fc.assert(
    fc.property(setUp, fc.integer({ min: 1, max: 5 }), ({ overrides, nodes }, more) => {
      const [few, many] = [plan(overrides, { nodes }), plan(overrides, { nodes: nodes + more })]
      expect(worstNode(many)).toBeLessThanOrEqual(worstNode(few))
      const words = ['no', 'as placed', 'always']
      expect(words.indexOf(judgeApiSurvival('node', many))).toBeGreaterThanOrEqual(
        words.indexOf(judgeApiSurvival('node', few)),
      )
    }),
    { numRuns: runsOf(30) },
  ))

test('the table has the same answers as a single failure', async () =>
  await fc.assert(
    fc.property(setUp, ({ overrides, nodes, zones }) => {
      const installation = plan(overrides, { nodes, zones })
      for (const { equivalentFailures, effects } of buildFailureTable(installation))
        for (const failure of equivalentFailures)
          expect(describeFailureEffects(installation, failure).map(({ jsonValue }) => jsonValue)).toEqual(
            effects.map(({ jsonValue }) => jsonValue),
          )
    }),
    { numRuns: runsOf(30) },
  ))

test('the suggested rule makes survival certain, and all pods can still be scheduled', async () =>
  await fc.assert(
    fc.property(setUp, ({ overrides, nodes, zones }) => {
      const config = configOf(overrides, { nodes, zones })
      const installation = planned(config)
      const by = findUnspreadDomainKind(installation)
      if (!by) return
      const after = planned(
        applyPatch(
          config,
          buildSpreadConstraintPatch(by, installation, config, viewOf(config).effectiveValues),
        ),
      )
      expect(judgeApiSurvival(by, after)).toBe('always')
      expect(placePods(after.nodes, after.workloads).every(({ node }) => node)).toBe(true)
    }),
    { numRuns: runsOf(30) },
  ))
