import { expect, test } from 'vitest'
import { findSettingComments, defaultConfig } from '../../../core/index.ts'
import { allPresets, allPresetOptions } from './presets.ts'
import { withDetectedPreset } from './detect-preset.ts'
import { generateStartingPointFile } from './write.ts'

test.each(allPresets)('the comments of $id fit the editor', ({ id: presetId }) => {
  const { text } = generateStartingPointFile(
    { presetId, presetOptions: allPresetOptions.map(({ id }) => id) },
    defaultConfig,
  )
  // A key cannot be wrapped.
  const comments = text.split('\n').filter((line) => /^ *#/.test(line) && !line.endsWith('TO FILL IN,'))
  expect(comments.filter((line) => line.length > 56)).toEqual([])
})

test('the unwrapped comments of 1.1 do not count as edits of the user', () => {
  const presetId = allPresets.find(({ title }) => title === 'Highly available')?.id ?? null
  const { text, values } = generateStartingPointFile({ presetId, presetOptions: [] }, defaultConfig)
  const old = text.replaceAll(/(#.*)\n *#/g, '$1')
  expect(old).toContain('# etcd stores the state; more than half of its members must run')
  expect(findSettingComments(old, text)).toEqual([])
  expect(withDetectedPreset({ ...defaultConfig, text: old, overrides: values }).start.text).toBe(old)
})
