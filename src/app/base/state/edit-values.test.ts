import { beforeEach, expect, test } from 'vitest'
import { defaultConfig } from '../../../core/index.ts'
import { loadActions, start } from './dispatch.ts'
import { editValues } from './edit-values.ts'
import { current, startEngine } from './store.ts'

const text = 'telemetry:\n  enabled: false\nlogging:\n  encoding: json\n'
const presetId = (): string | null => current().config.start.presetId

beforeEach(async () => {
  await start({ ...defaultConfig, start: { presetId: 'small', presetOptions: [], text: '' } })
  await Promise.all([startEngine(), loadActions()])
})

test('a pasted file is no longer the chosen starting point', () => {
  editValues(text)
  expect(presetId()).toBeNull()
})

test('typing keeps the starting point', () => {
  for (let end = 1; end <= text.length; end++) editValues(text.slice(0, end))
  expect(current().config.overrides).toEqual({ telemetry: { enabled: false }, logging: { encoding: 'json' } })
  expect(presetId()).toBe('small')
})
