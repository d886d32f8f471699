import { beforeEach, expect, test } from 'vitest'
import { defaultConfig } from '../../../core/index.ts'
import { loadActionsModule, initialiseState } from './dispatch.ts'
import { handleEditorTextChange } from './edit-values.ts'
import { getWizardState, loadRulesAndTemplates } from './store.ts'

const text = 'telemetry:\n  enabled: false\nlogging:\n  encoding: json\n'
const presetId = (): string | null => getWizardState().config.start.presetId

beforeEach(async () => {
  await initialiseState({ ...defaultConfig, start: { presetId: 'small', presetOptions: [], text: '' } })
  await Promise.all([loadRulesAndTemplates(), loadActionsModule()])
})

test('a pasted file is no longer the chosen starting point', () => {
  handleEditorTextChange(text)
  expect(presetId()).toBeNull()
})

test('typing keeps the starting point', () => {
  for (let end = 1; end <= text.length; end++) handleEditorTextChange(text.slice(0, end))
  expect(getWizardState().config.overrides).toEqual({
    telemetry: { enabled: false },
    logging: { encoding: 'json' },
  })
  expect(presetId()).toBe('small')
})
