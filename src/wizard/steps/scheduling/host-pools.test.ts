import { expect, test } from 'vitest'
import { parseKubectlOutput, summariseHostCluster } from '../../../core/cluster/host/index.ts'
import { printWizardTable } from '../../../core/cluster/host/outputs.fixture.ts'
import { derive } from '../../../core/derive.ts'
import { loadChartOfMinor } from '../../../core/chart/load-version.ts'
import type { Config } from '../../../core/index.ts'
import { acted, clicked, firstVisit, typed } from '../../actions/wander.fixture.ts'
import { getDottedValue } from '../../form/conditions.ts'
import { chooseHostPool, suggestHostPools } from './host-pools.ts'
import { schedulingPathByComponent } from './nodes-answer.ts'

const chart = await loadChartOfMinor(firstVisit().chart)
if (!chart) throw new Error('no chart')
const label = 'eks.amazonaws.com/nodegroup'
const schedulingPaths = Object.values(schedulingPathByComponent)
const dedicated = { TAINTS: 'dedicated', 'TAINT-VALUES': 'vc', EFFECTS: 'NoSchedule' }
const toleration = { key: 'dedicated', value: 'vc', effect: 'NoSchedule' }

const buildPool = (pool: string, length: number, fields = {}) =>
  Array.from({ length }, (_, index) => ({
    KIND: 'Node',
    NAME: `ip-10-142-${pool.length}-${100 + index}.eu-central-1.compute.internal.${pool}`,
    ZONE: `eu-central-1${'abc'[index % 3]}`,
    READY: 'True',
    OS: 'linux',
    CPU: '4',
    MEMORY: '16Gi',
    NODEGROUP: pool,
    ...fields,
  }))

const fortyNodes = [
  ...buildPool('vcluster-cp', 6, dedicated),
  ...buildPool('batch', 21, { CAPACITYTYPE: 'SPOT' }),
  ...buildPool('data', 9, { ZONE: 'eu-central-1a' }),
  ...buildPool('win', 4, { OS: 'windows' }),
]

function visitWithHost(rows = fortyNodes): Config {
  const output = parseKubectlOutput(printWizardTable('host', ...rows))
  if (!output.ok) throw new Error(output.message)
  const host = output.facts
  const visit = firstVisit()
  const config = { ...visit, host, cluster: { ...visit.cluster, ...summariseHostCluster(host) } }
  return clicked(config, 'which-nodes: pool')
}

const choose = (config: Config, name: string, oldName?: string): Config =>
  acted(config, {
    type: 'field',
    edits: (state) => chooseHostPool(state, { id: `${label}=${name}`, value: name, note: '' }, oldName),
  })
const typeName = (config: Config, name: string): Config =>
  schedulingPaths.reduce((at, path) => typed(at, `${path}.nodeSelector`, { [label]: name }), config)
const readTolerations = ({ overrides }: Config) =>
  schedulingPaths.map((path) => getDottedValue(overrides, `${path}.tolerations`))
const listFaults = (config: Config, isInWebPage = true) =>
  derive(config, chart, { isInWebPage }).findings.filter(
    ({ severity, isValueToFill }) => severity !== 'info' && !isValueToFill,
  )

test('the pools of Linux nodes are offered, spot nodes last', () =>
  expect(suggestHostPools(visitWithHost()).map(({ value, note }) => `${value}: ${note}`)).toEqual([
    'data: 9 nodes · 1 zone',
    'vcluster-cp: 6 nodes · 3 zones · tainted',
    'batch: 21 nodes · 3 zones · spot',
  ]))

test('an unfilled pool is only a value to fill in', () => {
  const view = derive(visitWithHost(buildPool('vcluster-cp', 3, dedicated).concat(buildPool('a', 3))), chart)
  expect(view).toMatchObject({ outage: null, nodeShortage: null })
  expect(listFaults(visitWithHost())).toEqual([])
})

test('a choice exchanges the taint of the pool, and keeps the tolerations of the user', () => {
  const own = { key: 'mine', operator: 'Exists' }
  const start = typed(visitWithHost(), `${schedulingPaths[0]}.tolerations`, [own])
  const tainted = choose(start, 'vcluster-cp')
  expect(readTolerations(tainted)).toEqual([[toleration, own], [toleration], [toleration]])
  expect(listFaults(tainted)).toEqual([])
  expect(readTolerations(choose(tainted, 'data', 'vcluster-cp'))).toEqual([[own], undefined, undefined])
})

test.each([
  { about: 'of another pool goes', tolerations: [toleration], expected: undefined },
  { about: 'of the user stays', tolerations: [{ ...toleration, value: 'mine' }, toleration] },
  { about: 'that the new pool needs too stays', tolerations: [toleration], pool: 'gpu' },
])('after a mistyped name, the shown taint $about', ({ tolerations, pool = 'data', ...row }) => {
  const twoTaints = { TAINTS: 'dedicated,gpu', 'TAINT-VALUES': 'vc,a', EFFECTS: 'NoSchedule,NoSchedule' }
  const start = typeName(visitWithHost([...fortyNodes, ...buildPool('gpu', 3, twoTaints)]), 'typo')
  const config = choose(typed(start, `${schedulingPaths[0]}.tolerations`, tolerations), pool, 'typo')
  expect(readTolerations(config)[0]).toEqual('expected' in row ? row.expected : tolerations)
})

test('the spot warning stands at "Node pool", unless only etcd is in that pool', () => {
  const findField = (config: Config) =>
    listFaults(config)
      .find(({ rule }) => rule === 'store-on-spot-nodes')
      ?.fieldPath?.join('.')
  const { controlPlane, etcd } = schedulingPathByComponent
  expect(findField(choose(visitWithHost(), 'batch'))).toBe(`${controlPlane}.nodeSelector.POOL`)
  const split = typed(choose(visitWithHost(), 'data'), `${etcd}.nodeSelector`, { [label]: 'batch' })
  expect(findField(split)).toBe(`${etcd}.nodeSelector.POOL`)
})

test('a typed pool with a taint gives one finding in the page, whose fix equals the choice', () => {
  const config = typeName(visitWithHost(), 'vcluster-cp')
  expect(listFaults(config, false).map(({ severity }) => severity)).toEqual(['error', 'error', 'warning'])
  const [finding, ...others] = listFaults(config)
  expect(others).toEqual([])
  expect(finding).toMatchObject({ severity: 'error', stops: 'api', fix: { kind: 'confirm' } })
  expect(finding?.message).toMatch(/6 nodes of the pool vcluster-cp .* control plane, etcd and CoreDNS/)
  const fixed = acted(config, { type: 'fix', patch: finding?.fix?.patch ?? {} })
  expect(fixed.overrides).toEqual(choose(config, 'vcluster-cp').overrides)
})

test.each([
  ['dedicated,gpu', 'NoSchedule,NoExecute'],
  ['node-role.kubernetes.io/control-plane', 'NoSchedule'],
  ['node.kubernetes.io/disk-pressure', 'NoSchedule'],
  ['ToBeDeletedByClusterAutoscaler', 'NoSchedule'],
])('%s is named, but not tolerated', (TAINTS, EFFECTS) => {
  const config = choose(visitWithHost([...buildPool('a', 3), ...buildPool('b', 3, { TAINTS, EFFECTS })]), 'b')
  expect(readTolerations(config)).toEqual([undefined, undefined, undefined])
  const [finding] = listFaults(config)
  expect(finding?.message).toContain(TAINTS.replace(/.*[,/]/, ''))
  expect(finding?.fix?.title).not.toBe('Tolerate the taint')
})

test('a drain of one node does not hide the taint of its pool', () => {
  const drained = { TAINTS: 'dedicated,node.kubernetes.io/unschedulable', EFFECTS: 'NoSchedule,NoSchedule' }
  const config = visitWithHost([
    ...buildPool('a', 3),
    ...buildPool('b', 1, { ...dedicated, ...drained }),
    ...buildPool('b', 4, dedicated).slice(1),
  ])
  expect(readTolerations(choose(config, 'b'))[0]).toEqual([toleration])
})

test.each([
  ['which-nodes: no-spot', 'the usable nodes that are not spot nodes are in only 1 (eu-central-1a)'],
  ['data', 'the usable nodes of the pool data are in only 1 (eu-central-1a)'],
])('too few zones name their cause once, and Preferred ends that: %s', (choice, cause) => {
  const spread = clicked(visitWithHost(), 'zones-controlPlane: always', 'zones-etcd: always')
  const config = choice === 'data' ? choose(spread, choice) : clicked(spread, choice)
  const [finding, ...others] = listFaults(config)
  expect([finding?.message, finding?.fix?.title, others]).toEqual([
    expect.stringContaining(cause),
    expect.stringContaining('Preferred'),
    [],
  ])
  const fixed = acted(config, { type: 'fix', patch: finding?.fix?.patch ?? {} })
  expect(listFaults(fixed).filter(({ severity }) => severity === 'error')).toEqual([])
})

test('no message grows with the host', () => {
  const troubles = [
    { READY: 'False' },
    { TAINTS: 'a', EFFECTS: 'NoSchedule' },
    { OS: 'windows' },
    { CPU: '1' },
  ]
  const rows = Array.from({ length: 40 }, (_, index) =>
    buildPool(`long-name-of-pool-${index}`, 1, { MACHINE: `m${index}`, ...troubles[index % 5] }),
  ).flat()
  const config = visitWithHost(rows)
  const selector = { 'node.kubernetes.io/instance-type': 'none' }
  const configs = [
    typeName(config, 'typo'.repeat(15)),
    typed(config, `${schedulingPaths[0]}.nodeSelector`, selector),
  ]
  const lengths = configs.flatMap((each) => listFaults(each)).map(({ message }) => message.length)
  expect(lengths).toHaveLength(2)
  expect(Math.max(...lengths)).toBeLessThanOrEqual(300)
})
