import { expect, test } from 'vitest'
import { secretObjectsFile } from '../../../core/exchange/installers/shared/private-files.ts'
import { commandsIn, wordsIn } from '../../runbook/stores/stand-ins.fixture.ts'
import type { RunbookBlock } from '../../runbook/write.ts'
import { inputBetween, upgradeIn } from '../plan-between.fixture.ts'
import type { PlanInput, UpgradePatch } from '../plan.ts'
import {
  buildCommentPatchBlocks,
  buildEditFilesSteps,
  buildPatchCheckBlocks,
  buildReversePatchBlocks,
} from './patch-steps.ts'

const usual = await inputBetween(['0.36', {}], ['0.36', {}], 'flux')
const upgrade = upgradeIn(usual, { id: '0' })

const withPatches = (...patches: readonly Partial<UpgradePatch>[]): PlanInput => ({
  ...usual,
  patchesByUpgradeId: new Map(
    patches.map((patch, index) => [
      String(index),
      { name: `${index}.patch`, files: ['a.yaml'], instructions: [], ...patch },
    ]),
  ),
})
const editFiles = (input: PlanInput) => buildEditFilesSteps(input, upgrade)[0]?.blocks ?? []
const listLines = (blocks: readonly RunbookBlock[]) =>
  commandsIn(blocks).flatMap((text) => text.split(/(?: &&)?\n/))

const commit = expect.stringMatching(/^git commit --message='\w/)
const chart = { folder: '.', lockFile: 'Chart.lock', hasPackedDependencies: false }
const secrets = `app/${secretObjectsFile}`

test.each([
  { patch: {}, lines: ['git apply 0.patch', 'git add a.yaml', commit] },
  { patch: { files: [secrets] }, lines: ['git apply 0.patch -p1', `kubectl apply --filename=${secrets}`] },
  {
    patch: { files: ['a.yaml', 'do-not-commit/b'] },
    lines: ['git apply 0.patch -p1', 'git add a.yaml', commit],
  },
  {
    patch: { lockedCharts: [chart] },
    lines: ['git apply 0.patch', 'helm dependency update .', 'git add a.yaml Chart.lock', commit],
  },
])('a patch with $patch is applied and committed without private files', ({ patch, lines }) => {
  expect(listLines(editFiles(withPatches(patch)))).toEqual(lines)
})

test('with Helm, a patch is neither committed nor applied to the cluster', () => {
  const input = withPatches({ files: ['a.yaml', secrets] })
  expect(listLines(editFiles({ ...input, installer: { ...input.installer, tool: 'helm' } }))).toEqual([
    'git apply 0.patch -p1',
  ])
})

test.each([
  { patch: {}, title: /a\.yaml/, hints: [] },
  { patch: { warning: 'Careful.' }, title: /a\.yaml/, hints: ['Careful.'] },
  { patch: { name: null, instructions: ['Edit it.'] }, title: /your files/, hints: ['Edit it.'] },
  { patch: { files: ['a', 'b/Chart.yaml'] }, title: /2 files/, hints: ['Chart.lock'] },
  {
    patch: { files: ['Chart.yaml'], lockedCharts: [chart, { ...chart, hasPackedDependencies: true }] },
    title: /Chart/,
    hints: ['archives'],
  },
])('the step of a patch mentions $hints', ({ patch, title, hints }) => {
  const [step] = buildEditFilesSteps(withPatches(patch), upgrade)
  expect(step?.title).toMatch(title)
  expect(step?.blocks.filter(({ kind }) => kind !== 'command').map((block) => wordsIn([block]))).toEqual(
    hints.map((hint) => expect.stringContaining(hint)),
  )
})

test('a commit names the new version, if there is one', () => {
  const [step] = buildEditFilesSteps(withPatches({}), { ...upgrade, targetVersionLabel: '0.37' })
  expect(listLines(step?.blocks ?? []).at(-1)).toContain('0.37')
  expect(listLines(editFiles(withPatches({}))).at(-1)).not.toContain('Upgrade')
})

test('a patch of only a comment has no step of its own', () => {
  const input = withPatches({ isCommentOnly: true })
  expect(listLines(buildCommentPatchBlocks(input, upgrade))).toContain('git apply 0.patch')
  expect([editFiles(input), buildCommentPatchBlocks(withPatches({}), upgrade)]).toEqual([[], []])
})

test('the first patch is checked in the folder above its files', () => {
  const blocks = buildPatchCheckBlocks(withPatches({ files: ['apps/a.yaml'] }, {}))
  expect(listLines(blocks)).toEqual(['git apply --check 0.patch -p1'])
  expect(wordsIn(blocks)).toContain(' apps,')
  expect(buildPatchCheckBlocks(withPatches({ name: null }))).toEqual([])
})

test.each([
  { second: { name: null }, download: /^Download a\.yaml/ },
  { second: {}, download: / 0\/a\.yaml / },
])('a replaced file needs no git apply: $download', ({ second, download }) => {
  const input = { ...withPatches({}, second), replacesFile: true }
  expect(wordsIn(editFiles(input))).toMatch(download)
  expect([buildPatchCheckBlocks(input), buildReversePatchBlocks(input, [], '')]).toEqual([[], null])
})

test('patches are reversed last first, unless one was made by hand', () => {
  const unpatched = ['0.37', '0.38'].map((targetVersionLabel) => upgradeIn(usual, { targetVersionLabel }))
  const blocks =
    buildReversePatchBlocks(withPatches({}, { files: ['b'] }), [upgrade, ...unpatched], 'Use:') ?? []
  expect(wordsIn(blocks)).toMatch(/no patch.* for 0\.37, 0\.38\.\nUse: 1.patch, 0.patch\n/)
  expect(listLines(blocks)).toEqual([
    "PATCH='FILE'",
    'git apply --reverse "$PATCH"',
    'git add a.yaml b',
    commit,
  ])
  expect(wordsIn(buildReversePatchBlocks(withPatches({}), [upgrade], '') ?? [])).not.toContain('no patch')
  expect(buildReversePatchBlocks(withPatches({}, { name: null }), [], '')).toBeNull()
})
