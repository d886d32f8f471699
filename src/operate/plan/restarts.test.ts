import { expect, test } from 'vitest'
import type { EffectId } from '../../core/cluster/changes/effect-kinds.ts'
import { createEffect } from '../../core/cluster/changes/effect.ts'
import { buildShellCommand } from '../../core/text/shell/command.ts'
import { runbookBlock } from '../runbook/write.ts'
import { inputBetween, planBetween, upgradeIn } from './plan-between.fixture.ts'
import { describePlanRestarts } from './restarts.ts'

const available = {
  controlPlane: {
    backingStore: { etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 3 } } } } },
    statefulSet: { highAvailability: { replicas: 3 } },
  },
}

test('the sentence states the worst restart of all virtual clusters', { timeout: 60_000 }, async () => {
  const rolling = await planBetween(
    ['0.37', available],
    ['0.37', { ...available, logging: { encoding: 'json' } }],
  )
  const single = await planBetween(['0.37', {}], ['0.37', { logging: { encoding: 'json' } }])
  expect(describePlanRestarts([rolling])).toBe('The control plane restarts, and the API stays available.')
  expect(describePlanRestarts([rolling, single])).toBe(
    'The control plane restarts, and the API is unavailable meanwhile.',
  )
})

const input = await inputBetween(['0.36', {}], ['0.36', {}])

test.each<{ names: EffectId[]; sentence: RegExp }>([
  { names: [], sentence: /^Nothing/ },
  { names: ['paused', 'api-away'], sentence: /^$/ },
  { names: ['resumed'], sentence: /starts again/ },
  { names: ['services-restart'], sentence: /one at a time/ },
  { names: ['api-down'], sentence: /is unavailable/ },
  { names: ['workload-replaced'], sentence: /is unavailable/ },
  { names: ['service-restarts'], sentence: /is unavailable/ },
  { names: ['container-replaced'], sentence: /is unavailable/ },
  { names: ['etcd-away'], sentence: /^etcd.*is unavailable/ },
  { names: ['rollout-stuck', 'etcd-rolling'], sentence: /plane and etcd.*stays available/ },
])('the sentence describes $names, and ignores optional upgrades', ({ names, sentence }) => {
  const upgrades = [
    upgradeIn(input, { effects: names.map((name) => createEffect(name)) }),
    upgradeIn(input, { effects: [createEffect('api-away')], isOptional: true }),
  ]
  expect(describePlanRestarts([{ steps: [], upgrades }])).toMatch(sentence)
})

test('only a required step that scales to 0 counts as an outage', () => {
  const scaleTo = (count: string) =>
    runbookBlock.command(buildShellCommand('kubectl scale', ['--replicas', count]))
  const stop = { id: 'back-up', title: '', blocks: [scaleTo('0'), scaleTo('1')] }
  const short = { steps: [], upgrades: [], isRestartOnly: true }
  const harmless = [
    { ...stop, id: 'restore' },
    { ...stop, isOptional: true as const },
    { ...stop, blocks: [scaleTo('1')] },
  ]
  expect(describePlanRestarts([short, { steps: [stop], upgrades: [] }])).toContain('is unavailable')
  expect(describePlanRestarts([{ ...short, steps: [stop] }])).toContain('Nothing')
  expect(describePlanRestarts([{ steps: harmless, upgrades: [] }])).toContain('Nothing')
})
