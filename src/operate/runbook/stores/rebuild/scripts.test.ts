import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readConfigHash } from '../../../../core/chart/render/chart.ts'
import type { Texts } from '../../../../core/text/shell/scratch-machine.setup.ts'
import { planEtcdRebuild } from '../../../plan/etcd-rebuild.ts'
import { blocksOfStep, inputBetween } from '../../../plan/plan-between.fixture.ts'
import { commandsIn, withBackupJob } from '../stand-ins.fixture.ts'
import { createHost } from './host.setup.ts'

async function printScripts(storageClass: string) {
  const buildValues = (replicas: number) => {
    const statefulSet = { highAvailability: { replicas }, persistence: { volumeClaim: { storageClass } } }
    return withBackupJob(
      {},
      { controlPlane: { backingStore: { etcd: { deploy: { enabled: true, statefulSet } } } } },
    )
  }
  const release = { name: 'shop', namespace: 'team', isUpgrade: true }
  const input = await inputBetween(['0.36', buildValues(2)], ['0.36', buildValues(3)], 'helm', release)
  const plan = planEtcdRebuild(input)
  if (!plan?.isPossible) throw new Error(JSON.stringify(plan))
  const [rebuild = '', wayBack = ''] = ['rebuild-etcd', 'roll-back'].map((id) =>
    commandsIn(blocksOfStep(plan, id)).at(-1),
  )
  const running = {
    chart: `vcluster-${input.runningRelease.catalog.chartVersion}`,
    'hash.old': readConfigHash(input.runningRelease.manifests) ?? '',
    'hash.new': readConfigHash(input.newRelease.manifests) ?? '',
  }
  return { rebuild, wayBack, startHost: (state: Texts = {}) => createHost({ ...running, ...state }) }
}

const { rebuild, wayBack, startHost } = await printScripts('ssd')
const unlocked = { faults: '', run: '', gate: '', replicas: '1', suspend: 'false' }
const rebuilt = {
  ...unlocked,
  values: 'new',
  members: '3',
  'policy.tenant': 'Retain',
  'prefix.old-1': 'outdated-',
}
const onOldVolumes = { ...unlocked, values: 'old', members: '2', 'claim.data-shop-etcd-1': 'old-1' }
const locked = { faults: '', gate: 'vcluster-wizard/restoring' }
const failAt = (WHEN: string) => ({ WHEN, THEN: 'exit 1' })
const listChanges = (calls: readonly string[]) =>
  calls.filter((call) =>
    /^(?:kubectl (?:patch|delete|scale|run|cp)|helm (?:upgrade|rollback)) (?!.*--dry-run)/s.test(call),
  )

test.for(['/bin/sh', '/bin/bash', '/bin/zsh'])(
  'in %s, etcd is rebuilt once, and not taken back',
  (shell, { skip }) => {
    skip(!existsSync(shell), `${shell} is not installed`)
    const { run, readState } = startHost()
    expect([run(rebuild, {}, shell).out, readState()]).toMatchObject([
      expect.stringContaining('Done'),
      rebuilt,
    ])
    for (const script of [rebuild, wayBack]) {
      const { ok, err, calls } = run(script, {}, shell)
      expect([ok, err, listChanges(calls)]).toEqual([false, expect.stringContaining('finished'), []])
    }
  },
)

test.each<[string, Texts, Texts?]>([
  ['Helm has deployed another', { chart: 'vcluster-0.35.0' }],
  ['Helm has other values', { 'hash.old': 'other' }],
  ['has other values than this plan was made for', { 'hash.new': 'other' }],
  ['has not succeeded', { status: 'failed' }],
  ['a restore has not finished', { marks: '"vcluster-wizard/restoring":"true"' }],
  ['paused or asleep', { marks: '"loft.sh/paused":"true"' }],
  ['paused or asleep', { marks: '"sleepmode.loft.sh/sleeping-since":"1"' }],
  ['paused or asleep', { paused: 'true' }],
  ['Flux or Argo CD', { marks: '"helm.toolkit.fluxcd.io/name":"shop"' }],
  ['Flux or Argo CD', { marks: '"argocd.argoproj.io/tracking-id":"shop"' }],
  ['not all pods of the control plane', { ready: '' }],
  ['not all members', { 'ready-members': '1' }],
  ['split into several clusters', { alone: '1' }],
  ['this member is empty', { 'data.old-1': 'empty' }],
  ['does not answer', { cut: 'yes' }],
  ['delete:persistentvolumeclaims', { denied: 'delete:persistentvolumeclaims' }],
  ['patch:deployments', { denied: 'patch:deploymentsscale' }],
  ['drops scheduling gates', { 'gates-work': '' }],
  ['the host rejects an object', { rejected: 'run' }],
  ['no rebuild is unfinished', { gate: 'vcluster-wizard/restoring' }],
  ['a restore has not finished', { gate: 'vcluster-wizard/restore' }],
  ['the gate is gone', { run: '7-a' }],
  ['a backup job is running', { active: 'job' }],
  ['does not keep the policy Retain', { 'ignores-retain': 'yes' }],
  ['', { rejected: 'delete' }],
  ['', {}, failAt('get storageclass*')],
  ['', {}, failAt('*paused=*')],
  ['', {}, { DATA: 'damaged' }],
  ['', {}, { WHEN: 'get pvc/*', THEN: 'put generation 2' }],
])('the control plane is not stopped: "%s" with %j %j', (reason, state, variables) => {
  const { run, readState } = startHost(state)
  const { ok, err } = run(rebuild, variables)
  expect([ok, err]).toEqual([false, expect.stringContaining(reason)])
  expect(readState()).toMatchObject({ faults: '', replicas: '1', members: '2', run: state['run'] ?? '' })
})

test('without a class in the values, the host needs a default one', async () => {
  const scripts = await printScripts('')
  expect(scripts.startHost().run(scripts.rebuild).err).toContain('no default storage class')
})

test('harmless annotations, an evicted pod and a suspended job are left as they are', () => {
  const { run, readState } = startHost({
    marks: '"argocd.argoproj.io/sync-wave":"1"',
    evicted: 'yes',
    suspend: 'true',
  })
  expect([run(rebuild).ok, readState()]).toMatchObject([true, { ...rebuilt, suspend: 'true' }])
})

test.each(['scale deployment/*', 'delete pvc/*-1*', 'upgrade*history*', 'cp *-1/*', 'patch*"remove"*'])(
  'after a failure of "%s", the rebuild can be repeated, or taken back',
  (call) => {
    for (const [script, result] of [
      [rebuild, rebuilt],
      [wayBack, onOldVolumes],
    ] as const) {
      const { run, readState } = startHost()
      expect([run(rebuild, failAt(call)).ok, readState()]).toMatchObject([false, locked])
      expect([run(script).ok, readState()]).toMatchObject([true, result])
    }
  },
  30_000,
)

test.each([
  ['rebuild', rebuild, rebuilt],
  ['way back', wayBack, onOldVolumes],
])('the %s sets a policy that was reset, before the StatefulSet deletes its claims', (_, script, result) => {
  const { run, readState } = startHost({ 'deletes-claims': 'yes' })
  run(rebuild, { WHEN: 'delete statefulset/*foreground*', THEN: 'put policy.old-0 Delete; exit 1' })
  expect([run(script).ok, readState()]).toMatchObject([true, result])
})

test('a claim that gets its volume during the removal is retained too', () => {
  const { run, readState } = startHost()
  const THEN = 'put claim.data-shop-etcd-4 late; put policy.late Delete'
  run(rebuild, { WHEN: 'delete statefulset/*foreground*', THEN })
  expect(readState()).toMatchObject({ ...rebuilt, 'claim.data-shop-etcd-4': '' })
})

test.each([
  ['get pv old-1*phase*', 'helm upgrade'],
  ['patch*.db*', 'kubectl delete'],
  ['get pvc --output*', 'kubectl delete'],
  ['delete pvc/*-0*', 'kubectl delete pvc/data-shop-etcd-1'],
  ['rollout status statefulset*', 'kubectl scale statefulset'],
  ['wait pod*vcluster-etcd*', 'kubectl run'],
  ['cp *', 'kubectl exec pod/shop-etcd-restore .* sh '],
  ['exec*endpoint health*', 'kubectl patch deployment.*"remove"'],
])('a run that is taken over at "%s" stops before "%s"', (WHEN, forbiddenCall) => {
  const { run, readState } = startHost()
  // The first run only locks, so that the call is one under the lock.
  run(rebuild, { FAILING: 'kubectl scale deployment/shop --replicas=0 --namespace=team --context=CONTEXT' })
  const { ok, calls } = run(rebuild, { WHEN, THEN: 'put run other' })
  expect([ok, listChanges(calls).length > 0, readState()]).toMatchObject([
    false,
    true,
    { ...locked, run: 'other' },
  ])
  expect(calls.filter((call) => new RegExp(`^${forbiddenCall}(?!.*--dry-run)`, 's').test(call))).toEqual([])
})

test('a run that is taken over after its last copy does not start etcd', () => {
  const { run } = startHost()
  const start = 'kubectl scale statefulset/shop-etcd --replicas=3 --namespace=team --context=CONTEXT'
  const THEN = 'case $(get mounted) in *-2) put run other ;; *) real rm host/happened ;; esac'
  expect(run(rebuild, { WHEN: 'exec*mv restored*', THEN }).calls).not.toContain(start)
})

test.each([
  ['get pv old-1*phase*', 'kubectl patch pv old-0 .*claimRef'],
  ['patch pv old-1*uid*', 'helm rollback'],
])('a way back that is taken over at "%s" stops before "%s"', (WHEN, forbiddenCall) => {
  const { run } = startHost()
  run(rebuild, {
    FAILING: 'kubectl scale statefulset/shop-etcd --replicas=0 --namespace=team --context=CONTEXT',
  })
  const THEN = 'case $(get members) in "") put run other ;; *) real rm host/happened ;; esac'
  const { err, calls } = run(wayBack, { WHEN, THEN })
  expect([err, calls.filter((call) => new RegExp(`^${forbiddenCall}`).test(call))]).toEqual([
    expect.stringContaining('taken over'),
    [],
  ])
})

test('the snapshot is recorded without its folder, which may have a comma', () => {
  const { run, readState } = startHost()
  run(rebuild, failAt('delete statefulset/*foreground*'))
  expect(readState()['state']).toMatch(/^[^/]*,shop-[^,]+\.db$/)
})

test('a run that is taken over during its snapshot does not record that', () => {
  const { run, readState } = startHost()
  run(rebuild, { WHEN: 'patch*.db*', THEN: 'put run other' })
  expect(readState()['state']).not.toContain('.db')
})

test('a run does not take over from one that began after its checks', () => {
  const { run, readState } = startHost()
  run(rebuild, failAt('scale deployment/*'))
  run(rebuild, { WHEN: 'get storageclass*', THEN: 'put run other' })
  expect(readState()).toMatchObject({ run: 'other', members: '2' })
})

test('the unlock itself fails if another run has just taken over', () => {
  const { run, readState } = startHost()
  run(rebuild, { WHEN: 'patch*"remove"*', THEN: 'put run other' })
  expect(readState()).toMatchObject({ ...locked, replicas: '0' })
})

test.each([
  ['the old members have different data', 'scale deployment/*', 'put data.old-1 other'],
  ['a backup job is running', 'scale deployment/*', 'put active job'],
  ['other data than the old etcd', 'exec*endpoint health*', 'put "data.$(volume_of 2)" other'],
  ['split into several clusters', 'exec*endpoint health*', 'put alone 2'],
  ['something else has deployed', 'exec*endpoint health*', 'deploy old 2'],
  ['final snapshot is missing', 'patch*.db*', 'real rm "$HOME"/*/shop-*.db'],
])('the control plane stays locked: %s', (reason, WHEN, THEN) => {
  const { run, readState } = startHost()
  expect([run(rebuild, { WHEN, THEN }).err, readState()]).toMatchObject([
    expect.stringContaining(reason),
    locked,
  ])
})

test.each([
  ['after a deployment before the snapshot', 'scale deployment/*', 'deploy new 3'],
  ['with a member that stays down', 'cp *', 'put down 0'],
])('the way back works %s', (_, WHEN, THEN) => {
  const { run, readState } = startHost({ suspend: 'true' })
  run(rebuild, { WHEN, THEN: `${THEN}; exit 1` })
  expect([run(wayBack).ok, readState()]).toMatchObject([true, { ...onOldVolumes, suspend: 'true' }])
})

test.each([
  ['an old volume is gone', "put phase.old-1 ''"],
  ["Helm's old revision is gone", 'put pruned yes'],
])('the way back deletes nothing if %s', (_, THEN) => {
  const { run } = startHost()
  run(rebuild, { WHEN: 'cp *', THEN: `${THEN}; exit 1` })
  const { ok, calls } = run(wayBack)
  expect([ok, calls.filter((call) => call.startsWith('kubectl delete'))]).toEqual([false, []])
})

test.each([
  ['a claim gets a new volume', 'put phase.old-1 Released'],
  ['no member answers', 'put cut yes'],
])('the way back does not unlock if %s', { timeout: 30_000 }, (_, THEN) => {
  const { run, readState } = startHost()
  run(rebuild, {
    FAILING: 'kubectl scale statefulset/shop-etcd --replicas=0 --namespace=team --context=CONTEXT',
  })
  expect([run(wayBack, { WHEN: 'rollback*', THEN }).ok, readState()['gate']]).toEqual([false, locked.gate])
})

test('after half of the way back, the new claims do not get the reserved volumes', () => {
  const { run, readState } = startHost()
  run(rebuild, {
    FAILING: 'kubectl scale statefulset/shop-etcd --replicas=0 --namespace=team --context=CONTEXT',
  })
  run(wayBack, failAt('rollback*'))
  expect(run(rebuild).err).toContain('Finish the way back first')
  expect([run(wayBack).ok, readState()]).toMatchObject([true, onOldVolumes])
})
