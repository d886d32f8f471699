import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { Texts } from '../../../../core/text/shell/scratch-machine.setup.ts'
import {
  failAt,
  failAtEmptyEtcd,
  listChanges,
  locked,
  onOldVolumes,
  printRebuild,
  rebuilt,
} from './printed.setup.ts'

const { rebuild, wayBack, startHost } = await printRebuild()

test.for(['/bin/sh', '/bin/bash', '/bin/zsh'])(
  'in %s with noclobber, the way back works, and then etcd is rebuilt once',
  (shell, { skip }) => {
    skip(!existsSync(shell), `${shell} is not installed`)
    const { run, readState } = startHost()
    run(`set -C\n${rebuild}`, failAtEmptyEtcd, shell)
    expect([run(`set -C\n${wayBack}`, {}, shell).ok, readState()]).toMatchObject([true, onOldVolumes])
    expect([run(`set -C\n${rebuild}`, {}, shell).out, readState()]).toMatchObject([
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
  ['another is deployed', { chart: 'vcluster-0.35.0' }],
  ['other values than this plan starts from', { 'hash.old': 'other' }],
  ['Deploy the old ones first', { values: 'new' }],
  ['has other values than this plan was made for', { file: 'old' }],
  ['> patched\nStopped: etcd differs', { etcd: 'patched' }],
  ['etcd differs', {}, { WHEN: 'replace*', THEN: 'real rm host/happened; exit 1' }],
  ['has no field manager', { managers: '' }],
  ['Apply,other\nStopped: etcd', { managers: 'Update,helm\nApply,other\n' }],
  ['etcd 3.7', { version: '3.7.1' }],
  ['frees too little of this quota', { 'over-quota': 'etcd-way-back', quota: '1' }],
  ['frees too little of this quota', { 'over-quota': 'etcd-new', quota: '0' }],
  ['frees too little of this quota', { 'over-quota': '"replicas":2', quota: '0' }],
  ['has not succeeded', { status: 'failed' }],
  ['a restore has not finished', { marks: '"vcluster-wizard/restoring":"true"' }],
  ['paused or asleep', { marks: '"loft.sh/paused":"true"' }],
  ['paused or asleep', { marks: '"sleepmode.loft.sh/sleeping-since":"1"' }],
  ['paused or asleep', { paused: 'true' }],
  ['Flux manages', { marks: '"helm.toolkit.fluxcd.io/name":"shop"' }],
  ['Argo CD manages', { marks: '"argocd.argoproj.io/tracking-id":"shop"' }],
  ['Argo CD manages', { managers: 'Update,argocd-controller' }],
  ['Terraform manages', { managers: 'Update,terraform-provider-helm_v3.1.2_x5' }],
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
  const scripts = await printRebuild({}, {}, '')
  expect(scripts.startHost().run(scripts.rebuild).err).toContain('no default storage class')
})

test('harmless annotations, warnings, a full quota, an evicted pod and a suspended job are no obstacles', () => {
  const { run, readState } = startHost({
    marks: '"argocd.argoproj.io/sync-wave":"1"',
    warns: 'yes',
    'over-quota': 'etcd-way-back',
    quota: '2',
    evicted: 'yes',
    suspend: 'true',
  })
  expect([run(rebuild).ok, readState()]).toMatchObject([true, { ...rebuilt, suspend: 'true' }])
})

test.each(['scale deployment/*', 'delete pvc/*-1*', 'apply*', 'cp *-1/*', 'patch*"remove"*'])(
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
  ['get pv old-1*phase*', 'kubectl apply'],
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
  ['patch pv old-1*uid*', 'kubectl apply'],
])('a way back that is taken over at "%s" stops before "%s"', (WHEN, forbiddenCall) => {
  const { run } = startHost()
  run(rebuild, failAtEmptyEtcd)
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

test.each([
  ['another run has just taken over', 'put run other'],
  ['something has just deployed', 'deploy new 3'],
])('the unlock itself fails if %s', (_, THEN) => {
  const { run, readState } = startHost()
  run(rebuild, { WHEN: 'patch*"remove"*', THEN })
  expect(readState()).toMatchObject(locked)
})

test.each([
  ['old 2', 'scale deployment/*'],
  ['new 3', 'cp *'],
])('the rebuild can be repeated after a deployment of the values and members %s', (deployed, WHEN) => {
  const { run, readState } = startHost()
  run(rebuild, { WHEN, THEN: `deploy ${deployed}; exit 1` })
  expect([run(rebuild).ok, readState()]).toMatchObject([true, rebuilt])
})

test('after a deployment of other values, a second run deletes nothing', () => {
  const { run } = startHost()
  run(rebuild, { WHEN: 'cp *', THEN: 'put values other; exit 1' })
  expect(listChanges(run(rebuild).calls)).toEqual([])
})

test.each([
  ['the old members have different data', 'scale deployment/*', 'put data.old-1 other'],
  ['a backup job is running', 'scale deployment/*', 'put active job'],
  ['other data than the old etcd', 'exec*endpoint health*', 'put "data.$(volume_of 2)" other'],
  ['split into several clusters', 'exec*endpoint health*', 'put alone 2'],
  ['something else has deployed', 'exec*endpoint health*', 'deploy new 3; put replicas 0'],
  [
    'something else has deployed',
    'get deployment/shop*generation*',
    'case $(get gate) in "") real rm host/happened ;; *) deploy old 2 ;; esac',
  ],
  ['something has changed the new etcd', 'exec*endpoint health*', 'put etcd patched'],
  ['other values than the old or the new ones', 'scale deployment/*', 'put values other'],
  ['final snapshot is missing', 'patch*.db*', 'real rm "$HOME"/*/shop-*.db'],
])('the control plane stays locked: %s', (reason, WHEN, THEN) => {
  const { run, readState } = startHost()
  expect([run(rebuild, { WHEN, THEN }).err, readState()]).toMatchObject([
    expect.stringContaining(reason),
    locked,
  ])
})

test('the way back works with a member that stays down', () => {
  const { run, readState } = startHost({ suspend: 'true' })
  run(rebuild, { WHEN: 'cp *', THEN: 'put down 0; exit 1' })
  expect([run(wayBack).ok, readState()]).toMatchObject([true, { ...onOldVolumes, suspend: 'true' }])
})

test.each([
  ['an old volume is gone', 'cp *', "put phase.old-1 ''", false],
  ['etcd is untouched', 'scale deployment/*', ':', true],
])('the way back deletes nothing if %s', (_, WHEN, THEN, isDone) => {
  const { run } = startHost()
  run(rebuild, { WHEN, THEN: `${THEN}; exit 1` })
  const { ok, calls } = run(wayBack)
  expect([ok, calls.filter((call) => call.startsWith('kubectl delete'))]).toEqual([isDone, []])
})

test('after a deployment of the new values, the way back restores etcd, and asks for the old ones', () => {
  const { run, readState } = startHost()
  run(rebuild, { WHEN: 'scale deployment/*', THEN: 'put suspend true; deploy new 3; exit 1' })
  expect([run(wayBack).err, readState()]).toMatchObject([
    expect.stringContaining('Deploy the old ones'),
    { ...locked, members: '2' },
  ])
  const { ok } = run(wayBack, { WHEN: 'get service/*', THEN: 'deploy old 2' })
  expect([ok, readState()]).toMatchObject([true, onOldVolumes])
})

test.each(['stale', 'empty'])(
  'if an old volume is %s, the way back says how to restore the final snapshot',
  (data) => {
    const { run, readState } = startHost()
    run(rebuild, { WHEN: 'cp *', THEN: `put data.old-1 ${data}; exit 1` })
    const { err } = run(wayBack, { RESTORE_SNAPSHOT: 'shop-of-an-earlier-rebuild.db' })
    expect([err, readState()]).toMatchObject([expect.stringContaining('stays locked'), locked])
    const advisedLine = /^RESTORE_SNAPSHOT=.*/m.exec(err)?.[0]
    expect([run(`${advisedLine}\n${wayBack}`).ok, readState()]).toMatchObject([true, onOldVolumes])
  },
)

test('if no old member answers, the way back names the final snapshot too', () => {
  const { run } = startHost()
  run(rebuild, { WHEN: 'cp *', THEN: 'put cut yes; exit 1' })
  expect(run(wayBack).err).toMatch(/RESTORE_SNAPSHOT='shop-.*no result/s)
}, 30_000)

test.each([
  ['a claim gets a new volume', 'put phase.old-1 Released'],
  ['no member answers', 'put cut yes'],
  ['something deploys meanwhile', 'put generation 99'],
])('the way back does not unlock if %s', { timeout: 30_000 }, (_, THEN) => {
  const { run, readState } = startHost()
  run(rebuild, failAtEmptyEtcd)
  expect([run(wayBack, { WHEN: 'apply*', THEN }).ok, readState()['gate']]).toEqual([false, locked.gate])
})

test('after half of the way back, the new claims do not get the reserved volumes', () => {
  const { run, readState } = startHost()
  run(rebuild, failAtEmptyEtcd)
  run(wayBack, failAt('apply*'))
  expect(run(rebuild).err).toContain('Finish the way back first')
  expect([run(wayBack).ok, readState()]).toMatchObject([true, onOldVolumes])
})
