import { expect, test } from 'vitest'
import { createEffect } from '../../../core/cluster/changes/effect.ts'
import { nestedValues } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import { type RemedyStepId, remedyStepIds } from '../../../core/cluster/changes/remedy-steps.ts'
import { commandsIn, factsOf, wordsIn } from '../../runbook/stores/stand-ins.fixture.ts'
import { listProgramCalls } from '../../runbook/write.ts'
import { effectStepWriters } from './effect-steps.ts'
import { buildRecreatedObjectsWarning, type StepWriterInput } from './effect-step-blocks.ts'

const [sqlite, deployed, embedded] = [
  await factsOf('embedded SQLite'),
  await factsOf('deployed etcd'),
  await factsOf('embedded etcd'),
]
const usual: StepWriterInput = {
  contextBeforeChange: sqlite,
  contextAfterChange: sqlite,
  installer: { tool: 'helm', name: 'shop', namespace: 'team' },
  isInstallerPaused: false,
  effects: [],
  rollback: [],
}
const blocksOf = (step: RemedyStepId, more: Partial<StepWriterInput>) =>
  effectStepWriters[step]?.blocks({ ...usual, ...more }) ?? []
const callsOf = (...step: Parameters<typeof blocksOf>): readonly string[] =>
  listProgramCalls(blocksOf(...step)).map(({ program, args }) => [program, ...args].join(' '))

test.each(remedyStepIds.filter((name) => name in effectStepWriters))(
  'the step %s has a title, and something to do',
  (name) => {
    const context = {
      ...usual,
      contextBeforeChange: deployed,
      effects: [createEffect('rolling', [], { remedySteps: [name] })],
    }
    expect(effectStepWriters[name]?.title(context)).toMatch(/^[A-Z]/)
    expect(wordsIn(blocksOf(name, context)) + commandsIn(blocksOf(name, context)).join()).toMatch(/\w+ \w+/)
  },
)

const [ofEtcd, ofControlPlane] = [
  createEffect('pod-management-fixed', [], { affectedComponent: 'etcd' }),
  createEffect('pod-management-fixed'),
]

test.each([
  ['etcd', [ofEtcd, createEffect('api-away')], ['statefulset/shop-etcd']],
  [
    'the control plane',
    [ofControlPlane, createEffect('etcd-away', [], { affectedComponent: 'etcd' })],
    ['deployment/shop'],
  ],
  ['both', [ofEtcd, ofControlPlane], ['deployment/shop', 'statefulset/shop-etcd']],
])('a step that is needed for %s leaves other workloads alone', (_, effects, refs) => {
  expect(callsOf('orphan-statefulset', { contextBeforeChange: deployed, effects })).toEqual(
    refs.map((ref) => `kubectl delete ${ref}`),
  )
})

test('the claims of etcd get the size of etcd', async () => {
  const statefulSet = { persistence: { volumeClaim: { size: '20Gi' } } }
  const after = await factsOf(
    nestedValues({ 'controlPlane.backingStore.etcd.deploy': { enabled: true, statefulSet } }),
  )
  const effects = [createEffect('claims-grow-by-hand', [], { affectedComponent: 'etcd' })]
  const script = commandsIn(
    blocksOf('expand-claims', { contextBeforeChange: deployed, contextAfterChange: after, effects }),
  ).join()
  expect(script.match(/"storage":"\w+"/g)).toEqual([0, 1, 2].map(() => '"storage":"20Gi"'))
  expect(callsOf('expand-claims', { contextBeforeChange: deployed, effects })).toEqual([
    expect.stringContaining('get pvc/'),
  ])
})

test.each([
  ['namespaces', true],
  ['persistentVolumes', true],
  ['storageClasses', true],
  ['volumeSnapshotContents', true],
  ['persistentVolumeClaims', false],
  ['namespaces.example.com', false],
  ['widgets.namespaces', false],
])('copies of %s are cluster-wide: %s', (kind, isClusterWide) => {
  const effects = [
    createEffect('copies-left-on-host', [['sync', 'toHost', kind, 'enabled']]),
    createEffect('dns-left', [['controlPlane', 'coredns', 'enabled']]),
  ]
  const place = isClusterWide ? 'team-x-shop' : 'shop --namespace=team'
  expect(
    commandsIn(blocksOf('delete-copies', { effects })).map((text) => text.replaceAll(' \\\n ', '')),
  ).toEqual(
    ['get', 'delete'].map(
      (verb) => `kubectl ${verb} ${kind.toLowerCase()} --selector=vcluster.loft.sh/managed-by=${place}`,
    ),
  )
})

test('the latest etcd 3.5 comes from an image if it is deployed, and from the chart if it is embedded', () => {
  expect(
    [deployed, embedded].map((before) =>
      wordsIn(blocksOf('newest-etcd-35-first', { contextBeforeChange: before })),
    ),
  ).toEqual([
    expect.stringContaining('controlPlane.backingStore.etcd.deploy.statefulSet.image'),
    expect.stringContaining('0.28.2'),
  ])
})

test('only a database is dumped before its data is migrated', async () => {
  expect(callsOf('move-data-first', { contextBeforeChange: await factsOf('PostgreSQL') })).toContain(
    'pg_dump',
  )
  expect(wordsIn(blocksOf('move-data-first', { contextBeforeChange: deployed }))).toMatch(
    /^Stop the control plane\nCopy the data/,
  )
})

test('pods on private nodes outlive the Service, so there is no hurry', async () => {
  expect(
    wordsIn(blocksOf('orphan-service', { contextBeforeChange: await factsOf('private nodes') })),
  ).not.toContain('at once')
})

test.each([
  ['pod-management-fixed', 1],
  ['cluster-ip-fixed', 1],
  ['half-applied', 0],
] as const)('a rollback after %s must delete an object again: %i', (name, count) => {
  expect(
    buildRecreatedObjectsWarning({ effects: [createEffect('api-away'), createEffect(name)] }),
  ).toHaveLength(count)
})

test('a failure that only a restore undoes is not offered a rollback', () => {
  expect(effectStepWriters['finish-or-roll-back']?.title(usual)).not.toContain('roll back')
})

test('the last upgrade of a migration neither waits for the old etcd nor resumes Flux again', () => {
  const installer = { ...usual.installer, tool: 'flux' } as const
  const calls = callsOf('drop-flag', {
    contextAfterChange: deployed,
    installer,
    isInstallerPaused: true,
  }).join('\n')
  expect(calls).toContain('rollout status deployment/shop')
  expect(calls).not.toMatch(/shop-etcd|flux resume/)
  expect(blocksOf('delete-old-claims', {})).toEqual([])
})

test('Argo CD prunes only the objects of the old etcd', () => {
  const installer = { ...usual.installer, tool: 'argo-cd' } as const
  const script = commandsIn(blocksOf('drop-flag', { contextAfterChange: deployed, installer })).join()
  const names = script.match(/(?<=--resource=\S*:)[\w-]+(?![\w:-])/g)
  expect(new Set(names)).toEqual(new Set(['shop-etcd', 'shop-etcd-headless']))
})
