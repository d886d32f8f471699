import { expect, test } from 'vitest'
import { emptyHostFacts } from '../../../core/checks/engine/example-config.ts'
import { createEffect } from '../../../core/cluster/changes/effect.ts'
import { nestedValues } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import type { HostCheck } from '../../../core/cluster/needs/check.ts'
import type { InstallerDetails } from '../../../core/config.ts'
import type { JsonObject } from '../../../core/text/json.ts'
import { commandsIn, wordsIn } from '../../runbook/stores/stand-ins.fixture.ts'
import { listProgramCalls } from '../../runbook/write.ts'
import type { PlannedUpgrade } from '../input.ts'
import { inputBetween, upgradeIn } from '../plan-between.fixture.ts'
import { findNewHostChecks, buildPreparationSteps } from './preparations.ts'
import { newestOf } from '../../../testing/versions.fixture.ts'

const usual = await inputBetween(['0.36', {}], ['0.36', {}])

test.each<[Partial<InstallerDetails>, string[] | null]>([
  [{}, null],
  [{ wrapper: 'vcluster' }, ['Chart.lock']],
  [{ isRendered: true }, null],
  [{ tool: 'flux', timeoutMinutes: 10 }, null],
  [{ tool: 'flux', wrapper: 'vcluster' }, ['Chart.lock', 'spec.timeout']],
])('the check for %j mentions %j, and only reads', (installer, topics) => {
  const [check] = buildPreparationSteps({ ...usual, installer: { ...usual.installer, ...installer } }, [], [])
  const blocks = check?.blocks ?? []
  expect(wordsIn(blocks).match(/Chart.lock|spec.timeout/g)).toEqual(topics)
  expect(new Set(listProgramCalls(blocks).map(({ changeScope }) => changeScope))).toEqual(
    new Set(['nothing']),
  )
})

test.each<[string, Partial<PlannedUpgrade>, string[]]>([
  ['stops the API', { effects: [createEffect('api-away')] }, ['check', 'choose-the-time']],
  ['stops the API, but is optional', { effects: [createEffect('api-away')], isOptional: true }, ['check']],
  ['keeps the API running', { effects: [createEffect('rolling')] }, ['check']],
])('a later upgrade that %s is prepared by %j', (_, later, ids) => {
  const steps = buildPreparationSteps(usual, [upgradeIn(usual), upgradeIn(usual, later)], [])
  expect(steps.map(({ id }) => id)).toEqual(ids)
})

const secret = (name: string) => ({ name, valueFrom: { secretKeyRef: { name, key: 'a' } } })
const withSecrets = (...names: readonly string[]) => ({ 'controlPlane.statefulSet.env': names.map(secret) })
const noRole = { 'rbac.clusterRole.enabled': false, 'rbac.enableVolumeSnapshotRules.enabled': false }

test.each<[string, JsonObject, JsonObject, string[]]>([
  ['a second Secret', withSecrets('old'), withSecrets('old', 'new'), ['Secret new']],
  [
    'a ClusterRole of the user',
    noRole,
    { ...noRole, 'sync.fromHost.nodes.enabled': true },
    ['ClusterRoleBinding '],
  ],
  ['no ClusterRole', {}, noRole, []],
])('new values that need %s check only that on the host cluster', async (_, before, after, needed) => {
  const input = await inputBetween(['0.36', nestedValues(before)], ['0.36', nestedValues(after)])
  expect(
    findNewHostChecks(input, input.newRelease).map(
      ({ requiredObject }) => `${requiredObject.kind} ${requiredObject.name}`,
    ),
  ).toEqual(needed)
})

test('a class that the host cluster is known to have is not checked again', async () => {
  const input = await inputBetween(
    ['0.36', {}],
    ['0.36', nestedValues({ 'controlPlane.statefulSet.scheduling.priorityClassName': 'high' })],
  )
  const countWith = (priorityClasses: readonly string[]) =>
    findNewHostChecks(
      { ...input, config: { ...input.config, host: { ...emptyHostFacts, priorityClasses } } },
      input.newRelease,
    ).length
  expect([countWith(['high']), countWith(['low'])]).toEqual([0, 1])
})

const checkOf = (kind: 'Secret' | 'Bucket', name: string, help?: 'preparation' | 'commands'): HostCheck => ({
  id: name,
  requiredObject: { kind, name, namespace: null },
  title: name,
  command: `find ${name}`,
  expectedOutput: '',
  ...(help && { help: { kind: help, title: '', label: '', text: `create ${name}` } }),
})

test('every requirement is checked, and only prepared Secrets get a command that creates them', () => {
  const checks = [
    checkOf('Secret', 'a', 'preparation'),
    checkOf('Secret', 'b', 'commands'),
    checkOf('Secret', 'c'),
    checkOf('Bucket', 'd', 'preparation'),
  ]
  const blocks = buildPreparationSteps(usual, [], checks)[1]?.blocks ?? []
  expect(commandsIn(blocks)).toEqual(['find a', 'find b', 'find c', 'find d', 'create a'])
  expect(listProgramCalls(blocks).at(-1)?.changeScope).toBe('cluster')
  expect(wordsIn(blocks)).toContain('Secret a is missing')
})

test('only the images that an upgrade adds are copied', async () => {
  const values = nestedValues({ 'controlPlane.advanced.defaultImageRegistry': 'corp.example' })
  const input = await inputBetween(['0.35', values], ['0.36', values])
  const mirrored = (more: Partial<PlannedUpgrade>) =>
    buildPreparationSteps(input, [upgradeIn(input, { targetVersionLabel: '0.36', ...more })], []).find(
      ({ id }) => id === 'mirror',
    )?.blocks
  const blocks = mirrored({}) ?? []
  expect(commandsIn(blocks).join()).toContain(`vcluster-pro:${newestOf('0.36')}`)
  expect(commandsIn(blocks).join()).not.toContain('coredns')
  expect(listProgramCalls(blocks).map(({ changeScope }) => changeScope)).toEqual(['machine'])
  const unneeded = [
    { targetVersionLabel: '' },
    { from: input.newRelease },
    { to: { ...input.newRelease, deploymentMode: 'docker' } },
  ] as const
  expect(unneeded.map(mirrored)).toEqual([undefined, undefined, undefined])
})
