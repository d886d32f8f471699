import { existsSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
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

const helm = await printRebuild()
const application = {
  tool: 'argo-cd',
  namespace: 'argocd',
  fileName: 'application.yaml',
  areInputsKnown: true,
  isAutomatic: true,
} as const
const argo = await printRebuild(application, {
  managers: 'Apply,argocd-controller',
  tracking: 'shop:apps/Deployment:team/shop:::',
})
const terraform = await printRebuild(
  { tool: 'terraform', areInputsKnown: true },
  { managers: 'Update,terraform-provider-helm' },
)
const withOldValues = { ...rebuilt, values: 'old' }

describe('Helm', () => {
  const { rebuild, startHost } = helm

  test.each([
    ['3', { managers: 'Update,helm', method: '' }, 'helm false'],
    ['4', { managers: 'Apply,helm', method: 'ssa' }, 'helm true'],
  ])('%s gets etcd under its field manager, and deploys after the unlock', (_, state, appliedAs) => {
    const { run, readState } = startHost(state)
    const { calls } = run(rebuild)
    expect(readState()).toMatchObject({ ...rebuilt, 'applied-as': appliedAs })
    expect(calls.join('\n')).not.toMatch(/atomic|rollback/)
  })

  test('a closed terminal does not end the deployment', () => {
    const { run, readState } = startHost()
    const THEN = `if [ -n "$(get applied-as)" ]; then /bin/sh -c 'kill -s HUP $PPID'; fi; real rm host/happened`
    run(rebuild, {
      WHEN: 'upgrade*CONTEXT',
      THEN: `case "$*" in *--dry-run*) real rm host/happened ;; *) ${THEN} ;; esac`,
    })
    expect(readState()).toMatchObject(rebuilt)
  })

  test.each([
    ['failed', 'helm upgrade'],
    ['pending-upgrade', ''],
  ])('after a deployment that is %s, a second run makes the changes "%s"', (status, changes) => {
    const { run } = startHost()
    const THEN = `case "$*" in *--dry-run*) real rm host/happened ;; *) put values new; put status ${status}; exit 1 ;; esac`
    expect(run(rebuild, { WHEN: 'upgrade*', THEN }).err).toContain('Do not roll back')
    expect(listChanges(run(rebuild).calls).join().slice(0, 12)).toBe(changes)
  })

  test('a run that needs no Helm ends the outage, and the next one deploys', () => {
    const { run, readState } = startHost()
    run(rebuild, { WHEN: 'cp *', THEN: 'put file old; exit 1' })
    expect([run(rebuild).err, readState()]).toMatchObject([
      expect.stringContaining('other values'),
      withOldValues,
    ])
    const { ok } = run(rebuild, { WHEN: 'get metadata*', THEN: 'put file new' })
    expect([ok, readState()]).toMatchObject([true, rebuilt])
  })

  test.each([
    ['old', ['helm upgrade']],
    ['other', []],
  ])('if %s values are deployed after the rebuild, a second run makes the changes %j', (values, changes) => {
    const { run } = startHost()
    run(rebuild)
    const { calls } = run(rebuild, {
      WHEN: 'config*',
      THEN: `put values ${values}; put etcd old; put ready-members 0`,
    })
    expect(listChanges(calls).map((call) => call.slice(0, 12))).toEqual(changes)
  })
})

test.each([
  ['Helm', helm, 'kubectl delete statefulset/shop-etcd'],
  ['Terraform', terraform, ''],
])('%s does not just deploy if etcd has its old members again, as after a restore', (_, printed, change) => {
  const { run } = printed.startHost({ 'built-for': printed.newShortHash })
  const { calls } = run(change ? printed.rebuild : printed.listBlocks('deploy-values').join('\n'))
  expect(
    calls
      .find((call) => /^(?:kubectl delete stateful|helm up|terraform)(?!.*--dry-run)/.test(call))
      ?.slice(0, 36) ?? '',
  ).toBe(change)
})

describe('Argo CD', () => {
  const { rebuild, wayBack, listBlocks, startHost } = argo
  const [deploy = '', resume = ''] = ['deploy-values', 'automation-on'].map((id) => listBlocks(id).join('\n'))
  const afterWayBack = listBlocks('roll-back').slice(1).join('\n')

  test.for(['/bin/sh', '/bin/zsh'])(
    'in %s, a paused Application in another cluster is rebuilt, synced and resumed',
    (shell, { skip }) => {
      skip(!existsSync(shell), `${shell} is not installed`)
      const automated = '{"enabled":false,"selfHeal":true}'
      const { run, readState } = startHost({ automated, 'sync-options': '["Replace=false"]' })
      const { calls } = run(rebuild, { ARGO_CONTEXT: 'HUB' }, shell)
      expect(readState()).toMatchObject({ ...withOldValues, 'applied-as': 'argocd-controller true' })
      expect(calls.filter((call) => /^helm|application(?!.*=HUB$)/.test(call))).toEqual([])
      expect([run(deploy, {}, shell).ok, readState()]).toMatchObject([true, rebuilt])
      expect(listChanges(run(resume, {}, shell).calls)).toEqual([expect.stringContaining('apply')])
    },
  )

  test.each<[string, Texts]>([
    ['is not paused', { automated: '{"selfHeal":true}' }],
    ['Replace=true', { 'sync-options': '["Replace=true"]' }],
    ['Replace=true', { 'own-sync-options': 'Force=true' }],
    ['does not manage this release', { tracking: 'shop-staging:apps/Deployment:team/shop::shop:' }],
    ['has automatic syncs', { 'automated-in-file': '{}' }],
    ['Flux manages', { marks: '"kustomize.toolkit.fluxcd.io/name":"shop"' }],
  ])('nothing changes: "%s" with %j', (reason, state) => {
    const { err, calls } = startHost(state).run(rebuild)
    expect([err, listChanges(calls)]).toEqual([expect.stringContaining(reason), []])
  })

  test('after a resume meanwhile, neither script unlocks, or starts again', () => {
    const { run, readState } = startHost()
    run(rebuild, { WHEN: 'cp *', THEN: 'put automated {}' })
    expect(readState()).toMatchObject(locked)
    for (const script of [rebuild, wayBack]) expect(listChanges(run(script).calls)).toEqual([])
    run(`echo > host/automated\n${wayBack}`, { WHEN: 'apply*', THEN: 'put automated {}' })
    expect(readState()).toMatchObject({ ...locked, members: '2' })
  })

  test.each<[string, Texts]>([
    ['the old values, behind a stale cache', { file: 'old', rendered: 'new' }],
    ['another chart', { committed: 'new', 'chart-in-git': 'vcluster-0.37.7' }],
  ])('it is neither synced nor resumed with %s', (_, state) => {
    const { run, readState } = startHost(state)
    run(rebuild)
    expect(listChanges(run(resume).calls)).toEqual([])
    expect([run(deploy).err, readState()]).toMatchObject([
      expect.stringContaining('keep it paused'),
      withOldValues,
    ])
  })

  test('a file with automatic syncs is not applied before the sync', () => {
    const { run } = startHost()
    run(rebuild, { WHEN: 'cp *', THEN: 'put automated-in-file {}' })
    expect(listChanges(run(deploy).calls)).toEqual([])
  })

  test('the new values can be synced after the old ones have returned', () => {
    const { run, readState } = startHost()
    run(rebuild)
    const { ok } = run(deploy, { WHEN: 'config*', THEN: 'put etcd old; put members 2; put ready-members 0' })
    expect([ok, readState()]).toMatchObject([true, { values: 'new', members: '3' }])
  })

  test('the sync that the way back asks for works behind the lock, but the resume does not', async () => {
    const { listBlocks: listWithOldFile } = await printRebuild(application, {}, 'ssd', {
      allFileNames: [],
      runningStateFile: 'old/application.yaml',
    })
    const { run, readState } = startHost()
    run(rebuild, { WHEN: 'cp *', THEN: 'deploy new 3; exit 1' })
    run(wayBack)
    const { err, calls } = run(listWithOldFile('roll-back').slice(1).join('\n'))
    expect([err, listChanges(calls)]).toEqual([
      expect.stringContaining('has not finished'),
      ['argocd app sync shop'],
    ])
    expect([run(wayBack).ok, readState()]).toMatchObject([true, onOldVolumes])
  })

  test('the old values are synced after the way back, but not after the rebuild', () => {
    const { run, readState } = startHost()
    run(rebuild, failAtEmptyEtcd)
    run(wayBack)
    expect([listChanges(run(afterWayBack).calls), readState()]).toMatchObject([
      ['argocd app sync shop'],
      onOldVolumes,
    ])
    run(rebuild)
    expect(listChanges(run(afterWayBack).calls)).toEqual([])
  })
})

test('Terraform turns atomic off first, and applies in the step after the rebuild', () => {
  const { plan, rebuild, listBlocks, startHost } = terraform
  expect(plan.steps.map(({ id }) => id).join(' ')).toContain(
    'automation-off prepare-values rebuild-etcd deploy-values automation-on',
  )
  const { run, readState } = startHost()
  expect([run(rebuild).ok, readState()]).toMatchObject([true, withOldValues])
  expect(run(listBlocks('deploy-values').at(-1) ?? '').err).toContain('other values')
  expect([run(listBlocks('deploy-values').join('\n')).ok, readState()]).toMatchObject([true, rebuilt])
})

test.each([
  ['Argo CD', 'was refused', argo, failAt('get service/*')],
  ['Terraform', 'was refused', terraform, failAt('get service/*')],
  ['Terraform', 'is unfinished', terraform, failAtEmptyEtcd],
])('%s deploys nothing if the rebuild %s', (_, __, { rebuild, listBlocks, startHost }, failure) => {
  const { run, readState } = startHost({ committed: 'new' })
  run(rebuild, failure)
  run([...listBlocks('deploy-values'), ...listBlocks('automation-on')].join('\n'))
  expect(readState()['values']).toBe('old')
})
