import { expect, test } from 'vitest'
import { buildShellCommand } from '../../../core/text/shell/command.ts'
import { wordsIn } from '../../runbook/stores/stand-ins.fixture.ts'
import { runbookBlock } from '../../runbook/write.ts'
import { inputBetween } from '../plan-between.fixture.ts'
import type { PlanStep } from '../plan.ts'
import { addGuardsAndRemoveRepeats } from './finish-steps.ts'

const input = await inputBetween(['0.36', {}], ['0.36', {}])
const blocks = [
  runbookBlock.text('text'),
  runbookBlock.warning('warning'),
  runbookBlock.introduction('introduction'),
  runbookBlock.command(buildShellCommand('kubectl get'), 'note'),
]
const step = { id: 'upgrade', title: '', blocks }
const readSecond = (...steps: readonly PlanStep[]) =>
  wordsIn(addGuardsAndRemoveRepeats(input, steps)[1]?.blocks ?? []).split('\n')

test.each([
  { kind: { id: 'back-up' }, keepsTexts: false },
  { kind: { isOptional: true }, keepsTexts: false },
  { kind: { id: 'back-up', isOptional: true }, keepsTexts: true },
  { kind: { id: 'roll-back' }, keepsTexts: true },
  { kind: { id: 'restore' }, keepsTexts: true },
  { kind: { edits: [] }, keepsTexts: true },
] as const)('texts are repeated in and after a step with $kind: $keepsTexts', ({ kind, keepsTexts }) => {
  expect(readSecond(step, { ...step, ...kind })).toEqual([
    ...(keepsTexts ? ['text', 'warning'] : []),
    'introduction',
  ])
  expect(readSecond({ ...step, ...kind }, step).includes('warning')).toBe(keepsTexts)
})
