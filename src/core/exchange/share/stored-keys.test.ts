import { expect, test } from 'vitest'
import { type Config, defaultConfig } from '../../config.ts'
import { fromStoredConfig, toStoredConfig } from './stored-keys.ts'

test('a draft has the keys that older releases read, and restores the config', () => {
  const start = { presetId: 'try-out', presetOptions: ['a'], text: '' }
  const config: Config = { ...defaultConfig, invalidText: 'a: [', confirmedChecks: ['b'], start }
  const stored = toStoredConfig(config)
  expect(stored).toMatchObject({ unread: 'a: [', ticks: ['b'], start: { card: 'try-out', boxes: ['a'] } })
  expect(fromStoredConfig(stored)).toStrictEqual(config)
})
