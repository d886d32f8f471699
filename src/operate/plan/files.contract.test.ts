import { expect, test } from 'vitest'
import { summariseEffect, createEffect } from '../../core/cluster/changes/effect.ts'
import { nestedValues } from '../../core/cluster/changes/rendered-release.fixture.ts'
import type { InstallerId } from '../../core/tool-names.ts'
import { commandsIn, wordsIn } from '../runbook/stores/stand-ins.fixture.ts'
import { runbookBlock } from '../runbook/write.ts'
import { blocksOfStep, type End, planBetween } from './plan-between.fixture.ts'
import type { Plan, PlanInput } from './plan.ts'

const planWith = (from: End, to: End, tool: InstallerId, more: Partial<PlanInput>) =>
  planBetween(from, to, tool, undefined, undefined, more)
const ids = ({ steps }: Plan): string => steps.map(({ id }) => id).join(' ')
const textOf = (plan: Plan, step: string): string =>
  `${wordsIn(blocksOfStep(plan, step))}\n${commandsIn(blocksOfStep(plan, step)).join('\n')}`

const usual: End = ['0.36', {}]
const changed: End = ['0.36', { telemetry: { enabled: false } }]
/** 0.36 rejects this setting, so it needs a file of its own. */
const snapshots = nestedValues({ 'deploy.volumeSnapshotController.enabled': true })
const saveFiles: NonNullable<PlanInput['buildSaveFilesBlocks']> = (files) => [
  runbookBlock.text(files.map(({ name }) => name).join()),
]
const patchesFor = (...upgrades: readonly string[]): NonNullable<PlanInput['patchesByUpgradeId']> =>
  new Map(upgrades.map((id) => [id, { name: `${id}.patch`, files: ['shop.yaml'], instructions: [] }]))

test('files that would cause damage get its reason, and no command', async () => {
  expect(
    await planWith(usual, changed, 'flux', { harmfulFileEffects: [createEffect('namespace-pruned')] }),
  ).toMatchObject({
    steps: [{ id: 'namespace-pruned', blocks: [{ text: summariseEffect('namespace-pruned') }] }],
    upgrades: [],
    effects: [],
  })
})

test('a plan without added files has nothing to save, and lists migrated values itself', async () => {
  const plan = await planWith(usual, changed, 'helm', {
    buildSaveFilesBlocks: saveFiles,
    harmfulFileEffects: [],
    migrationMessages: ['a is now b'],
  })
  expect(ids(plan)).toMatch(/^change-file check /)
  expect(wordsIn(blocksOfStep(plan, 'change-file'))).toBe('a is now b')
})

test.each(['helm', 'terraform'] as const)(
  'with %s, added files are saved first, and the last one replaces the file of the user',
  async (tool) => {
    const plan = await planWith(['0.35', snapshots], ['0.37', changed[1]], tool, {
      buildSaveFilesBlocks: saveFiles,
      migrationMessages: ['a is now b'],
    })
    expect(plan.steps[0]).toMatchObject({
      id: 'save-files',
      blocks: [{ text: 'values-0.36.yaml,values-0.37.yaml' }],
    })
    expect(textOf(plan, 'change-file')).toMatch(/^values-0.37.yaml has them/)
    expect(plan.files).toHaveLength(2)
  },
)

const files = {
  allFileNames: [],
  runningStateFile: 'old.yaml',
  newStateFile: 'new.yaml',
  secretValuesFile: 'private/secrets.yaml',
}

test('the file with the secret values follows only the new file, because the others contain them', async () => {
  const plan = await planWith(['0.35', {}], ['0.37', changed[1]], 'helm', { files })
  expect(['to-0.36', 'upgrade'].map((step) => textOf(plan, step).match(/(?<=--values=)\S+/g))).toEqual([
    ['old.yaml'],
    ['new.yaml', 'private/secrets.yaml'],
  ])
})

test.each([
  ['0.36', 'systemctl restart'],
  ['0.35', 'install-standalone.sh'],
])('Standalone %s gets the secret values merged into its only file', async (chart, action) => {
  const standalone = { controlPlane: { standalone: { enabled: true } } }
  const plan = await planWith([chart, standalone], ['0.36', { ...standalone, ...changed[1] }], 'standalone', {
    files,
  })
  const text = textOf(plan, 'upgrade')
  expect(text).toMatch(new RegExp(`Merge new.yaml, private/secrets.yaml[^]*cp \\S+ merged.yaml[^]*${action}`))
  expect(text.includes('inferred')).toBe(chart !== '0.36')
})

test('a point of no return is named before its patch is committed, and each upgrade keeps its step', async () => {
  const patches = patchesFor('to-0.35', 'to-0.36', 'upgrade')
  const plan = await planWith(['0.34', snapshots], ['0.37', changed[1]], 'flux', {
    patchesByUpgradeId: patches,
  })
  expect(ids(plan)).toContain('edit-files-0.35 to-0.35 edit-files-0.36 to-0.36 edit-files upgrade')
  expect(textOf(plan, 'edit-files-0.35')).toMatch(/^Point of no return[^]*git apply to-0.35.patch/)
  for (const step of patches.keys())
    expect(textOf(plan, step)).not.toMatch(/Point of no return|has these changes|to chart/)
  expect(plan.stepsForDisplay).toEqual(plan.steps)
  expect(textOf(plan, 'restore')).toMatch(/each patch[^]*git apply --reverse/)
  expect(textOf(plan, 'restore')).not.toContain('Revert the commits')
})

test.each([
  ['helm', 'helm rollback'],
  ['vcluster', 'git apply --reverse'],
  ['flux', 'flux reconcile'],
] as const)(
  'with %s, a patch is applied before a StatefulSet is deleted, and reversed for a rollback',
  async (tool, command) => {
    const grown = nestedValues({ 'controlPlane.statefulSet.persistence.volumeClaim.size': '20Gi' })
    const plan = await planWith(usual, ['0.36', grown], tool, { patchesByUpgradeId: patchesFor('upgrade') })
    expect(ids(plan)).toContain('expand-claims edit-files orphan-statefulset upgrade finish-or-roll-back')
    expect(plan.steps.find(({ id }) => id === 'upgrade')?.title).toBe('Apply the change')
    expect(textOf(plan, 'finish-or-roll-back')).toMatch(
      new RegExp(`(?=git apply --reverse upgrade.patch)[^]*${command}`),
    )
    expect(JSON.stringify(plan.steps)).not.toMatch(
      /Have the changed files|VALUES=|Undo the last|Revert the commit/,
    )
  },
)

test('a change by hand is also undone by hand', async () => {
  const patches = new Map([['upgrade', { name: null, files: [], instructions: ['Set a to b.'] }]])
  expect(
    textOf(await planWith(usual, changed, 'helm', { patchesByUpgradeId: patches }), 'roll-back'),
  ).toMatch(/^Undo the last[^]*helm rollback/)
})
